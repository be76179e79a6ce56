import { acksText } from '../../../../base/text/acksText';
import type { Phrase } from '../../../../base/text/phrase';
import { setLinks } from '../model/links';
import {
  copyOf,
  hasLateWatermark,
  idsOf,
  isDead,
  nodeOf,
  type SmallCluster,
  type SmallNode,
} from '../model/smallCluster';
import { isSilent, isZooKeeperDown, smallControllerOf } from '../model/smallControllers';
import { countsAsFailure } from '../model/transitions';
import type { AwaitedAcks } from '../terms';
import { type Episode, heldBackIds } from './episodes';
import { ScriptFaults, scriptIdOf } from './scriptFaults';
import { eventClauses, failureClause, isUsualWrite } from './story';
import { commandTimeMs, hasTimer } from './timeline';

/** A command's words need no quotes. */
export interface ScriptCommand {
  readonly command: string;
  /** `fails`: it must fail. `may-fail`: its exit code does not matter. */
  readonly outcome?: 'fails' | 'may-fail';
  /** Its output must not have this text. Some of Kafka's tools end with exit code 0 after a failure. */
  readonly lacks?: string;
}

/** A place at which a film of the script pauses. The first one ends the set-up. It prints nothing. */
export interface ScriptPause {
  /** What has happened since the previous pause. */
  readonly episodes: readonly Episode[];
  /** The followers that the script holds back now. */
  readonly heldIds: readonly number[];
}

export type ScriptLine = ScriptCommand | ScriptPause | { readonly comment: Phrase };

/** Marks the record that a consumer must miss. */
const lastValuePrefix = 777;

const sameId = (id: number): number => id;
/** A command of `kafka-lab`. */
export const lab = (command: string): ScriptCommand => ({ command: `kafka-lab ${command}` });
/** Moves the clock forward. */
export const advance = (ms: number): ScriptCommand =>
  lab(`clock advance ${ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`}`);
/** The option that sends a tool to this broker. */
export const serverOption = (id: number): string => `--bootstrap-server localhost:${9091 + id}`;

/** Turns episodes into commands. It follows the simulator's clock and its lasting faults. */
export class ScriptWriter {
  readonly lines: ScriptLine[] = [];
  private readonly faults = new ScriptFaults();
  /** The followers that the script holds back, although the model does not call them slow. */
  private heldIds: readonly number[] = [];
  private hasKilledZooKeeper = false;
  private nowMs = 0;
  private recordCount = 0;

  constructor(private readonly topic: string) {}

  get hasFaults(): boolean {
    return !this.faults.isEmpty;
  }

  comment(comment: Phrase): void {
    this.lines.push({ comment });
  }

  waitUntil(atMs: number): void {
    if (atMs > this.nowMs) this.lines.push(advance(atMs - this.nowMs));
    this.nowMs = Math.max(this.nowMs, atMs);
  }

  addEpisodes(episodes: readonly Episode[], part: 'set-up' | 'accident'): void {
    let waitsForTimer = false;
    let reactions: Episode[] = [];
    for (const [index, episode] of episodes.entries()) {
      const { transition, before, after, timeline } = episode;
      const isHeld = transition.kind === 'catch-up' && this.heldIds.includes(transition.ids[0]!);
      const isCommand = !isPlain(episode) || isHeld || !reactionsWithoutCommand.includes(transition.kind);
      // A follower is held back before the transition that would let it catch up. For a registration that is the start.
      const isFollowedByRegistration = episodes[index + 1]?.transition.kind === 'register';
      const heldIds = heldBackIds(episodes, isFollowedByRegistration ? index + 1 : index);
      if (!isCommand) {
        reactions.push(episode);
        waitsForTimer ||= transition.kind === 'expire' || transition.kind === 'elect';
        this.hold(before, heldIds, part === 'accident');
        continue;
      }
      if (waitsForTimer && part === 'accident') this.comment(['The cluster notices the failure']);
      waitsForTimer = false;
      this.waitUntil(commandTimeMs(transition, before, timeline));
      if (part === 'accident') {
        this.pause(reactions);
        this.explain(episode);
      }
      reactions = [];
      this.hold(before, heldIds, part === 'accident' && transition.kind !== 'write');
      // A write needs the followers that must have its record.
      const fetchingIds =
        transition.kind === 'write' ? idsOf(after.nodes.filter(({ record }) => record !== 'none')) : [];
      const releasedIds =
        transition.kind === 'catch-up' ? transition.ids : fetchingIds.filter((id) => !transition.ids.includes(id));
      this.heldIds = this.heldIds.filter((id) => !releasedIds.includes(id));
      const repaired = copyOf(before);
      setLinks(repaired, transition.repairs ?? [], 'repaired');
      this.changeFaults(repaired);
      this.lines.push(...this.commandsOf(episode, part, isFollowedByRegistration ? episodes[index + 1] : undefined));
      this.changeFaults(after, transition.ids);
      if (episodes[index - 1]?.transition.kind === 'last-write') this.lines.push(lab('replication settled'));
      if (transition.kind === 'shrink') this.waitUntil(timeline.nowMs);
      if (part === 'accident') this.pause([episode]);
    }
    if (waitsForTimer && part === 'accident' && episodes.at(-1)!.after.hasRecord)
      this.comment(['The cluster notices the failure']);
    if (part === 'accident' && reactions.length === episodes.length) this.pause([]);
  }

  private pause(episodes: readonly Episode[]): void {
    this.lines.push({ episodes, heldIds: this.heldIds });
  }

  private explain(episode: Episode): void {
    const { transition } = episode;
    const [effect] = eventClauses(episode, sameId);
    if (countsAsFailure(transition)) this.comment(['Failure: {0}', failureClause(episode, sameId)]);
    else if (transition.kind === 'last-write')
      this.comment(['A producer writes. Real followers learn the high watermark one fetch late']);
    else if (isUsualWrite(episode)) this.comment(['A producer writes']);
    else if (effect && transition.kind !== 'start') this.comment(['Effect: {0}', effect]);
  }

  private hold(cluster: SmallCluster, ids: readonly number[], needsComment: boolean): void {
    const newIds = ids.filter((id) => !this.heldIds.includes(id));
    if (newIds.length > 0 && needsComment) this.comment(['A follower needs a moment to catch up']);
    this.heldIds = [...this.heldIds, ...newIds];
    this.changeFaults(cluster);
  }

  private changeFaults(cluster: SmallCluster, failingIds?: readonly number[]): void {
    const slowIds = cluster.nodes.filter(({ id, isSlow }) => isSlow || this.heldIds.includes(id)).map(({ id }) => id);
    this.lines.push(...this.faults.changeTo(cluster, slowIds, failingIds).map((words) => lab(`fault ${words}`)));
    // The simulator has one ZooKeeper, which stands for the majority of the servers.
    if (isZooKeeperDown(cluster) !== this.hasKilledZooKeeper)
      this.lines.push(lab(this.hasKilledZooKeeper ? 'zookeeper start' : 'zookeeper kill'));
    this.hasKilledZooKeeper = isZooKeeperDown(cluster);
  }

  /** @param registration the next episode, if a broker registers in it */
  private commandsOf(
    { transition, before, after }: Episode,
    part: 'set-up' | 'accident',
    registration?: Episode,
  ): readonly ScriptCommand[] {
    const nodes = transition.ids.map((id) => nodeOf(before, id)!);
    const list = (some: readonly SmallNode[]): string =>
      some.flatMap((node) => scriptIdOf(before, node) ?? []).join(' ');
    const ids = list(nodes);
    const role = nodes[0]?.member.isSeparate ? 'controller' : 'broker';
    const { shape } = before.facts;
    if (nodes.length > 0 && ids === '') return [];
    switch (transition.kind) {
      case 'write':
        return [this.write(before, transition.ids[0]!, shape.acks)];
      case 'last-write':
        return [lab('replication stepwise'), this.writeThrough(transition.ids[0]!, shape.acks, lastValuePrefix)];
      case 'fill':
        return [this.write(before, transition.ids[0]!, 1)];
      case 'shrink': {
        const acks = part === 'accident' ? acksForShrink(before, transition.ids) : 0;
        return [{ ...this.write(before, before.partition.leader, acks), outcome: 'may-fail' }];
      }
      case 'prefer':
        return [preferredElection(informedBroker(before)?.id ?? 1, this.topic)];
      case 'stop-quorum':
        return [lab('controller stop 101 102')];
      case 'start-quorum':
        return [lab('controller start 101 102')];
      case 'crash':
        return [lab(`${role} kill ${ids}`)];
      case 'power':
      case 'rack':
        return [lab(`fault power-off ${ids}`)];
      case 'disk': {
        const running = list(nodes.filter((node) => !isDead(node)));
        return [...(running ? [lab(`broker kill ${running}`)] : []), lab(`fault lose-disk ${ids}`)];
      }
      case 'freeze':
        return [lab(`fault pause ${ids}`)];
      case 'resume':
        return [lab(`fault resume ${ids}`)];
      case 'stop':
        return [lab(`${role} stop ${ids}`)];
      case 'start': {
        // Without --no-wait, the command moves the clock until the broker has joined.
        if (!registration || hasTimer(after)) return [lab(`${role} start ${ids} --no-wait`)];
        this.nowMs = registration.timeline.nowMs;
        return [lab(`${role} start ${ids}`)];
      }
      default:
        return [];
    }
  }

  protected write(cluster: SmallCluster, leaderId: number, acks: AwaitedAcks | 0): ScriptCommand {
    return hasUnreliableBroker(cluster) ? this.writeThrough(leaderId, acks) : this.produce(acks);
  }

  produce(acks: AwaitedAcks | 0): ScriptCommand {
    return lab(`produce ${this.topic} record-${++this.recordCount} --acks ${acksText(acks)}`);
  }

  /** This producer needs no producer id, and asks only this broker. So it writes like one that has run all the time. */
  writeThrough(brokerId: number, acks: AwaitedAcks | 0, valuePrefix?: number): ScriptCommand {
    const prefixOption = valuePrefix ? ` --value-prefix ${valuePrefix}` : '';
    const options = `--topic ${this.topic} --max-messages 1 --acks ${acks}${prefixOption}`;
    return { command: `kafka-verifiable-producer ${serverOption(brokerId)} ${options}` };
  }

  /** A consumer that does not get the last acknowledged record. */
  failingRead(end: SmallCluster, writesNow: boolean, askedId: number): readonly ScriptCommand[] {
    const server = serverOption(askedId);
    const options = `--topic ${this.topic} --partition 0 --offset earliest --timeout-ms 20000`;
    const read = { command: `kafka-console-consumer ${server} ${options}`, outcome: 'may-fail' } as const;
    const missesLast = { ...read, lacks: `${lastValuePrefix}.0` };
    if (hasLateWatermark(end)) return [missesLast];
    if (!writesNow) return [{ ...read, lacks: 'record-1' }];
    return [this.writeThrough(end.partition.leader, end.facts.shape.acks, lastValuePrefix), missesLast];
  }
}

/** A follower lags only if it lacks a record. With acks=0 that record cannot count as lost. */
export function acksForShrink({ partition, facts }: SmallCluster, leavingIds: readonly number[]): AwaitedAcks | 0 {
  const isrSize = partition.isr.length;
  const fallsBelowMinIsr = isrSize >= facts.minIsr && isrSize - leavingIds.length < facts.minIsr;
  return fallsBelowMinIsr ? facts.shape.acks : 0;
}

const reactionsWithoutCommand: readonly string[] = ['expire', 'register', 'resign', 'elect', 'catch-up'];

/** Whether a broker that is up may give a new client old metadata, or no producer id. */
function hasUnreliableBroker(cluster: SmallCluster): boolean {
  const controller = smallControllerOf(cluster);
  const isReliable = (node: SmallNode): boolean =>
    node.hasSession && !isSilent(cluster, node) && controller.hears(cluster, node) && controller.isAvailable(cluster);
  return cluster.nodes.some((node) => !node.member.isSeparate && !isDead(node) && !isReliable(node));
}

export function preferredElection(brokerId: number, topic: string): ScriptCommand {
  const options = `--election-type preferred --topic ${topic} --partition 0`;
  return { command: `kafka-leader-election ${serverOption(brokerId)} ${options}`, outcome: 'may-fail' };
}

/** Whether a transition needs no repair. */
export function isPlain({ transition }: Episode): boolean {
  return !transition.repairs?.length;
}

/** A running broker that knows the partition as it is. */
export function informedBroker({ nodes, partition }: SmallCluster): SmallNode | undefined {
  return nodes.find((node) => node.process === 'running' && node.known === partition && !node.member.isSeparate);
}
