import { groupBy } from '../../../../base/protocol/perTopic';
import type { Phrase } from '../../../../base/text/phrase';
import { dirsWithFault } from '../../../../sim/cluster/fullDisks';
import { hasActiveLeader, isBelowMinIsr } from '../../../../sim/log/replication';
import type { ClusterNode, Partition } from '../../../../sim/model/cluster';
import { hasProcess, isBroker, isConsideredAlive, isController } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import type { ClusterView } from '../../../../sim/model/turn';
import { suggestedServer } from '../../../common/command/hints/suggestedServer';
import { creationSettings, fittingSettings } from '../../../common/findings/internalTopics';
import type { OffsetProblem } from '../../../common/findings/offsetProblems';
import { unreachableBroker } from '../../../views/description/reach';
import type { Symptom } from '../diagnosis/symptoms';
import { type TrialStep, type Words, writePlan } from '../diagnosis/trials';
import {
  additions,
  countedReplicas,
  maxAdditions,
  moreReplicas,
  planFile,
  replicaReplacement,
  underMinimumLike,
} from './reassignmentPlans';
import type { Repair } from './repair';
import { type CommandStep, commandStep, commandsOf, stepsThatStart } from './repairSteps';
import { alterTopic } from './settingRepairs';

/** Waits until the sessions of dead brokers have expired. */
export const settleCommand: Words = ['kafka-lab', 'settle'];

/** The repairs that are tried besides the removal of the causes. */
export function* repairsBesidesRestoring(
  view: StoredCluster,
  { kind, partition, topic, offsets }: Symptom,
): Iterable<Repair> {
  if (offsets) yield offsetReset(view, offsets);
  // `leaderRepairs` tries the replacement for a partition without a leader.
  const replacement = partition && hasActiveLeader(view, partition) && replicaReplacement(view, partition);
  if (replacement) yield replacement;
  const brokers = view.nodes().filter(isBroker);
  if (topic !== undefined) {
    const settings = creationSettings(view, topic);
    const [missing, fitting] = [settings.replicationFactor - brokers.length, fittingSettings(settings, brokers.length)];
    if (missing > 0 && missing < maxAdditions)
      yield { kind: 'more-brokers', text: ['Add brokers.'], commands: additions(missing), isSafe: true };
    const running = brokers.flatMap(({ id, process }) => (process === 'running' ? id : []));
    const isSafe = missing <= 0 && !(settings.minIsrSetting in fitting);
    if (Object.keys(fitting).length > 0)
      yield {
        kind: 'broker-settings',
        text: ['Change the settings of the brokers.'],
        commands: restartWith(running, fitting),
        isSafe,
      };
  }
  if (kind !== 'no-writes' || !partition || !isBelowMinIsr(view, partition)) return;
  const { leader } = partition;
  const alike = underMinimumLike(view, partition);
  const growth = moreReplicas(view, alike);
  if (growth) yield growth;
  // A weaker setting is offered only for the topic that the user has asked about.
  const ofTopic = alike.filter((each) => each.topic === partition.topic);
  const size = Math.min(...ofTopic.map((each) => countedReplicas(view, each)));
  const lowering = alterTopic(view, partition, '--add-config', `min.insync.replicas=${size}`);
  yield { kind: 'lower-min-isr', text: ['Lower min.insync.replicas.'], commands: [lowering], isSafe: false };
  // Such a broker names an old leader, or has not heard of the partition.
  const misleadsProducers = ({ id, process }: ClusterNode) =>
    process === 'running' && view.partitionKnownTo(id, partition)?.leader !== leader;
  // Only the coordinators write Kafka's own topics.
  if (isInternalTopic(partition.topic) || brokers.some(misleadsProducers)) return;
  if (unreachableBroker(view, leader).length === 0)
    yield { kind: 'acks-1', text: ['Write with acks=1.'], commands: [], isSafe: false };
}

export function stepsWithPlan({ commands, plan }: Pick<Repair, 'commands' | 'plan'>): readonly TrialStep[] {
  return plan ? [writePlan(planFile, plan), ...commands] : commands;
}

/** @param problems of one group */
function offsetReset(view: StoredCluster, problems: readonly OffsetProblem[]): Repair {
  const { group } = problems[0]!;
  const reset = [
    'kafka-consumer-groups',
    '--bootstrap-server',
    suggestedServer(view),
    '--group',
    group,
    '--reset-offsets',
  ];
  const alike = groupBy(problems, ({ topic, firstUnreadOffset }) => `${topic} ${firstUnreadOffset}`);
  const commands = [...alike.values()].map((some) => {
    const { topic, firstUnreadOffset } = some[0]!;
    const target = firstUnreadOffset === undefined ? ['--to-earliest'] : ['--to-offset', String(firstUnreadOffset)];
    return [...reset, '--topic', `${topic}:${some.map(({ partition }) => partition).join()}`, ...target, '--execute'];
  });
  const text: Phrase = ['Move the group to the first offset that it has not read. The missing records do not return.'];
  return { kind: 'reset-offset', text, commands, isSafe: true };
}

/** The commands that restart brokers with these lines in server.properties. */
export function restartWith(ids: readonly number[], settings: Readonly<Record<string, string>>): readonly Words[] {
  const options = Object.entries(settings).flatMap((entry) => ['--broker-config', entry.join('=')]);
  const names = ids.map(String);
  return [
    ['kafka-lab', 'broker', 'stop', ...names],
    ['kafka-lab', 'broker', 'start', ...names, ...options],
  ];
}

/** Empty if no link, follower or disk has a fault. */
export function faultClearing(view: ClusterView): readonly Words[] {
  const hasFault = view.faults().some(({ kind }) => ['cut', 'delay', 'slow-follower', 'full-disk'].includes(kind));
  return hasFault ? [['kafka-lab', 'fault', 'clear']] : [];
}

/** The voters that do not run. Empty if a controller is active. */
export function downVoters(view: ClusterView): readonly ClusterNode[] {
  if (view.controller.isAvailable(view)) return [];
  return view.nodes().filter((node) => isController(node) && node.process !== 'running');
}

/** Brings back these brokers with their replicas of the partition. The `downVoters` must start first. */
export function brokerRepair(
  view: ClusterView,
  partition: Partition | undefined,
  ids: readonly number[],
): readonly CommandStep[] {
  const voterIds = downVoters(view).map(({ id }) => id);
  const brokers = ids.filter((id) => !voterIds.includes(id)).flatMap((id) => view.node(id) ?? []);
  const absent = brokers.filter(
    (each) => each.process !== 'running' || (partition && view.isOffline(partition, each.id)),
  );
  // ZooKeeper refuses a broker whose old session has not expired.
  const hasOldSession =
    !view.controller.quorum.brokersUseKraft && absent.some((each) => !hasProcess(each) && isConsideredAlive(each));
  return [
    ...(hasOldSession ? [commandStep(settleCommand)] : []),
    ...absent.flatMap((broker) => diskRepair(view, partition, broker)).map(commandStep),
    ...stepsThatStart(absent),
  ];
}

/**
 * The commands that the user must run before starting the broker, so that its replica of `partition` comes online. The
 * result is empty if the broker is frozen ('paused'), or if no repair is needed.
 */
export function diskRepair(view: ClusterView, partition: Partition | undefined, broker: ClusterNode): readonly Words[] {
  const { id, process } = broker;
  if (process === 'paused' || (process === 'running' && !(partition && view.isOffline(partition, id)))) return [];
  const hasFault =
    dirsWithFault(view, 'full-disk', broker).length + dirsWithFault(view, 'failed-dir', broker).length > 0;
  return [
    ...(process === 'running' ? [['kafka-lab', 'broker', 'stop', String(id)]] : []),
    ...(hasFault ? [['kafka-lab', 'fault', 'clear', String(id)]] : []),
  ];
}

export function commandsThatStart(nodes: readonly ClusterNode[]): readonly Words[] {
  return commandsOf(stepsThatStart(nodes));
}
