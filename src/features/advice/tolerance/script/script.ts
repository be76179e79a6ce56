import { profiles } from '../../../../base/profiles/profiles';
import type { Phrase } from '../../../../base/text/phrase';
import { controllerOf } from '../../../../sim/cluster/controllers';
import { elrVersion } from '../../../../sim/cluster/kraft/features';
import { answersClients, isServed, misleadingBroker } from '../model/goals';
import { type Layout, replicaIds, usesKraft } from '../model/shape';
import { actsAsLeader, isDead, nodeOf, type SmallCluster, type SmallNode } from '../model/smallCluster';
import { isZooKeeperDown } from '../model/smallControllers';
import { startsWithElr } from '../report/changes';
import type { Goal } from '../terms';
import { type Accident, momentAfter } from './episodes';
import { scriptIdOf } from './scriptFaults';
import {
  advance,
  informedBroker,
  isPlain,
  lab,
  preferredElection,
  type ScriptLine,
  ScriptWriter,
  serverOption,
} from './scriptWriter';
import { joinedEpisodes } from './story';
import { hasTimer, marginMs } from './timeline';

/** The commands that build a cluster and play an accident on it. The first one is `init`. */
export function scriptOf(accident: Accident, topic: string): readonly ScriptLine[] {
  const { goal, start } = accident;
  const { cluster: end } = momentAfter(start, accident.episodes);
  const writer = new ScriptWriter(topic);
  writer.lines.push(...clusterCommands(end.facts, topic));
  // A consumer needs a record to miss. It is written first if the leader will not take one later.
  const lastLeader = nodeOf(end, end.partition.leader);
  const takesLateRecord =
    lastLeader !== undefined && answersClients(lastLeader) && (end.facts.shape.acks === 1 || isServed(end, 'stop'));
  if (goal === 'read' && !takesLateRecord) writer.lines.push(writer.produce(1));
  addAccident(writer, accident, resultComments[goal]);
  if (goal === 'lose') return [...writer.lines, ...recoveryLines(end, topic, writer.hasFaults)];
  writer.lines.push(...outsideClientLines(end));
  const askedId = askedBrokerId(end, goal, writer);
  if (goal === 'read') return [...writer.lines, ...writer.failingRead(end, takesLateRecord, askedId)];
  const { acks } = end.facts.shape;
  if (askedId === 1 || !end.nodes.some((node) => node.process === 'running' && node.known !== end.partition))
    return [...writer.lines, { ...writer.produce(acks), outcome: 'fails' }];
  return [...writer.lines, { ...writer.writeThrough(askedId, acks), outcome: 'may-fail', lacks: 'send_success' }];
}

const resultComments: Readonly<Record<Goal, Phrase | undefined>> = {
  stop: ['The cluster has time to react, but the write fails'],
  read: ['The cluster has time to react, but the consumer gets no record'],
  lose: undefined,
};

/** Builds the present state, plays the accident, and waits until the cluster has reacted. */
export function addAccident(writer: ScriptWriter, accident: Accident, resultComment: Phrase | undefined): void {
  const { goal, start } = accident;
  const { cluster: end, timeline } = momentAfter(start, accident.episodes);
  if (start.setUp.length > 0) writer.lines.push({ comment: ['The state that the partition has now'] });
  writer.addEpisodes(start.setUp, 'set-up');
  // The write that fails also makes the ISR shrink.
  const endsWithShrink =
    goal === 'stop' && accident.episodes.at(-1)?.transition.kind === 'shrink' && isPlain(accident.episodes.at(-1)!);
  const episodes = joinedEpisodes(endsWithShrink ? accident.episodes.slice(0, -1) : accident.episodes);
  writer.addEpisodes(episodes, 'accident');
  const endMs = endsWithShrink ? momentAfter(start, episodes).timeline.nowMs : timeline.nowMs;
  const waitsForTimer = momentAfter(start, episodes).timeline.isAfterTimer && !hasTimer(end);
  if (resultComment) writer.comment(resultComment);
  writer.waitUntil(endMs + (waitsForTimer ? marginMs : 0));
}

export function outsideClientLines({ nodes }: SmallCluster): readonly ScriptLine[] {
  const cutOff = nodes.filter(({ isRackCut, member }) => isRackCut && !member.isSeparate);
  if (cutOff.length === 0) return [];
  return [
    { comment: ['The client is outside the racks that are cut off'] },
    ...cutOff.map(({ id }) => lab(`fault cut ${id} clients`)),
  ];
}

/** The broker whose clients fail. If only a replaced leader is left, the script adds a broker that knows better. */
export function askedBrokerId(end: SmallCluster, goal: 'stop' | 'read', writer: ScriptWriter): number {
  const reachable = end.nodes.filter(answersClients);
  const asked = isServed(end, goal) ? misleadingBroker(end, goal) : informedBroker({ ...end, nodes: reachable });
  if (asked || !reachable.some(actsAsLeader)) return asked?.id ?? 1;
  writer.lines.push(lab('broker add'));
  return end.nodes.filter(({ member }) => !member.isSeparate).length + 1;
}

export function* clusterCommands(
  layout: Layout,
  topic: string,
  brokerConfigs: readonly string[] = [],
): Iterable<ScriptLine> {
  const { shape } = layout;
  const { profile, members, hasElr, minInsyncReplicas, allowsUnclean, flushMessages } = shape;
  const { defaults } = profiles[profile];
  const brokerCount = members.filter(({ isSeparate }) => !isSeparate).length;
  const combinedCount = members.filter(({ isVoter, isSeparate }) => isVoter && !isSeparate).length;
  const controllerCount = usesKraft(shape) ? members.length - brokerCount : 0;
  const timeouts = Object.entries({
    [controllerOf(profiles[profile]).sessions.timeoutConfig]: shape.sessionMs,
    'replica.lag.time.max.ms': shape.lagMs,
  });
  const initOptions = [
    `--seed 7 --clock manual --profile ${profile}`,
    `--brokers ${combinedCount > 0 ? `${combinedCount} --combined` : brokerCount}`,
    ...(controllerCount > 0 ? [`--controllers ${controllerCount}`] : []),
    // An election every five minutes would move the leader in a long accident.
    '--broker-config auto.leader.rebalance.enable=false',
    ...brokerConfigs.map((line) => `--broker-config ${line}`),
    ...timeouts
      .filter(([name, ms]) => Number(defaults[name]) !== ms)
      .map(([name, ms]) => `--broker-config ${name}=${ms}`),
  ];
  yield lab(`init ${initOptions.join(' ')}`);
  for (let count = combinedCount; count > 0 && count < brokerCount; count++) yield lab('broker add');
  if (!hasElr && startsWithElr(profiles[profile]))
    yield { command: `kafka-features ${serverOption(1)} disable --feature ${elrVersion}` };
  const configs = [
    `min.insync.replicas=${minInsyncReplicas}`,
    ...(allowsUnclean ? ['unclean.leader.election.enable=true'] : []),
    ...(flushMessages === undefined ? [] : [`flush.messages=${flushMessages}`]),
  ];
  const options = [
    `--replica-assignment ${replicaIds(layout).join(':')}`,
    ...configs.map((each) => `--config ${each}`),
  ];
  yield { command: `kafka-topics ${serverOption(1)} --create --topic ${topic} ${options.join(' ')}` };
}

function* recoveryLines(end: SmallCluster, topic: string, hasFaults: boolean): Iterable<ScriptLine> {
  const { nodes, facts, isQuorumDown } = end;
  const listOf = (isWanted: (node: SmallNode) => boolean): string =>
    nodes.flatMap((node) => (isWanted(node) ? (scriptIdOf(end, node) ?? []) : [])).join(' ');
  const sessionWaitMs = facts.shape.sessionMs + marginMs;
  yield { comment: ['Everything is repaired, but the record stays lost'] };
  if (hasFaults) yield lab('fault clear');
  if (isZooKeeperDown(end)) yield lab('zookeeper start');
  const controllers = isQuorumDown ? '101 102' : listOf((node) => isDead(node) && node.member.isSeparate === true);
  if (controllers) yield lab(`controller start ${controllers}`);
  const [frozen, down] = [
    listOf(({ process }) => process === 'paused'),
    listOf((node) => isDead(node) && !node.member.isSeparate),
  ];
  if (frozen) yield lab(`fault resume ${frozen}`);
  if (listOf((node) => isDead(node) && node.hasSession)) yield advance(sessionWaitMs);
  if (down) yield lab(`broker start ${down}`);
  yield advance(sessionWaitMs);
  if (facts.usesKraft) {
    yield { comment: ['In Kafka, a replica with a new disk may wait for the next election'] };
    yield preferredElection(1, topic);
  }
  yield lab(`ledger ${topic}`);
}

/** The script for bash and `kafka-lab shell`. It ends with exit code 0 if it could create its cluster. */
export function scriptTexts(lines: readonly ScriptLine[], translate: (phrase: Phrase) => string): readonly string[] {
  return lines.flatMap((line, index) => {
    if ('episodes' in line) return [];
    if ('comment' in line) return ['', `# ${translate(line.comment)}`];
    // Without its own cluster, the script would damage the one that is there.
    if (index === 0) return [`${line.command} || exit 1`];
    return [line.outcome ? `${line.command} || true` : line.command];
  });
}
