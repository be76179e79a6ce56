import { acksText } from '../../base/text/acksText';
import type { Phrase } from '../../base/text/phrase';
import { setLinks } from './links';
import { heldBackIds, type Scene } from './scenes';
import { ScriptFaults, scriptIdOf } from './scriptFaults';
import { copyOf, idsOf, isDead, nodeOf, type SmallCluster, type SmallNode } from './smallCluster';
import { isSilent, smallControllerOf } from './smallControllers';
import { isFailure } from './steps';
import { eventClauses, failureClause, isUsualWrite } from './story';
import type { AwaitedAcks } from './terms';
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
  readonly scenes: readonly Scene[];
  /** The followers that the script holds back now. */
  readonly heldIds: readonly number[];
}

export type ScriptLine = ScriptCommand | ScriptPause | { readonly comment: Phrase };

const sameId = (id: number): number => id;
/** A command of `kafka-lab`. */
export const lab = (command: string): ScriptCommand => ({ command: `kafka-lab ${command}` });
/** Moves the clock forward. */
export const advance = (ms: number): ScriptCommand =>
  lab(`clock advance ${ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`}`);
/** The option that sends a tool to this broker. */
export const serverOption = (id: number): string => `--bootstrap-server localhost:${9091 + id}`;

/** Turns scenes into commands. It follows the simulator's clock and its lasting faults. */
export class ScriptWriter {
  readonly lines: ScriptLine[] = [];
  private readonly faults = new ScriptFaults();
  /** The followers that the script holds back, although the model does not call them slow. */
  private heldIds: readonly number[] = [];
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

  addScenes(scenes: readonly Scene[], part: 'set-up' | 'accident'): void {
    let waitsForTimer = false;
    let reactions: Scene[] = [];
    for (const [index, scene] of scenes.entries()) {
      const { step, before, after, timeline } = scene;
      const isHeld = step.kind === 'catch-up' && this.heldIds.includes(step.ids[0]!);
      const isCommand = !isPlain(scene) || isHeld || !reactionsWithoutCommand.includes(step.kind);
      // A follower is held back before the step that would let it catch up. For a registration that is the start.
      const isFollowedByRegistration = scenes[index + 1]?.step.kind === 'register';
      const heldIds = heldBackIds(scenes, isFollowedByRegistration ? index + 1 : index);
      if (!isCommand) {
        reactions.push(scene);
        waitsForTimer ||= step.kind === 'expire' || step.kind === 'elect';
        this.hold(before, heldIds, part === 'accident');
        continue;
      }
      if (waitsForTimer && part === 'accident') this.comment(['The cluster notices the failure']);
      waitsForTimer = false;
      this.waitUntil(commandTimeMs(step, before, timeline));
      if (part === 'accident') {
        this.pause(reactions);
        this.explain(scene);
      }
      reactions = [];
      this.hold(before, heldIds, part === 'accident' && step.kind !== 'write');
      // A write needs the followers that must have its record.
      const fetchingIds = step.kind === 'write' ? idsOf(after.nodes.filter(({ record }) => record !== 'none')) : [];
      const releasedIds = step.kind === 'catch-up' ? step.ids : fetchingIds.filter((id) => !step.ids.includes(id));
      this.heldIds = this.heldIds.filter((id) => !releasedIds.includes(id));
      const repaired = copyOf(before);
      setLinks(repaired, step.repairs ?? [], 'repaired');
      this.changeFaults(repaired);
      this.lines.push(...this.commandsOf(scene, part, isFollowedByRegistration ? scenes[index + 1] : undefined));
      this.changeFaults(after, step.ids);
      if (step.kind === 'shrink') this.waitUntil(timeline.nowMs);
      if (part === 'accident') this.pause([scene]);
    }
    if (waitsForTimer && part === 'accident' && scenes.at(-1)!.after.hasRecord)
      this.comment(['The cluster notices the failure']);
    if (part === 'accident' && reactions.length === scenes.length) this.pause([]);
  }

  private pause(scenes: readonly Scene[]): void {
    this.lines.push({ scenes, heldIds: this.heldIds });
  }

  private explain(scene: Scene): void {
    const { step } = scene;
    const [effect] = eventClauses(scene, sameId);
    if (isFailure(step)) this.comment(['Failure: {0}', failureClause(scene, sameId)]);
    else if (isUsualWrite(scene)) this.comment(['A producer writes']);
    else if (effect && step.kind !== 'start') this.comment(['Effect: {0}', effect]);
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
  }

  /** @param registration the next scene, if a broker registers in it */
  private commandsOf(
    { step, before, after }: Scene,
    part: 'set-up' | 'accident',
    registration?: Scene,
  ): readonly ScriptCommand[] {
    const nodes = step.ids.map((id) => nodeOf(before, id)!);
    const list = (some: readonly SmallNode[]): string =>
      some.flatMap((node) => scriptIdOf(before, node) ?? []).join(' ');
    const ids = list(nodes);
    const role = nodes[0]?.member.isSeparate ? 'controller' : 'broker';
    const { shape } = before.facts;
    if (nodes.length > 0 && ids === '') return [];
    switch (step.kind) {
      case 'write':
        return [this.write(before, step.ids[0]!, shape.acks)];
      case 'fill':
        return [this.write(before, step.ids[0]!, 1)];
      case 'shrink': {
        const acks = part === 'accident' ? acksForShrink(before, step.ids) : 0;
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

  private write(cluster: SmallCluster, leaderId: number, acks: AwaitedAcks | 0): ScriptCommand {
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
    const prefix = 777;
    const server = serverOption(askedId);
    const options = `--topic ${this.topic} --partition 0 --offset earliest --timeout-ms 20000`;
    const read = { command: `kafka-console-consumer ${server} ${options}`, outcome: 'may-fail' } as const;
    if (!writesNow) return [{ ...read, lacks: 'record-1' }];
    return [this.writeThrough(end.partition.leader, end.facts.shape.acks, prefix), { ...read, lacks: `${prefix}.0` }];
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

/** Asks a broker for a preferred election. */
export function preferredElection(brokerId: number, topic: string): ScriptCommand {
  const options = `--election-type preferred --topic ${topic} --partition 0`;
  return { command: `kafka-leader-election ${serverOption(brokerId)} ${options}`, outcome: 'may-fail' };
}

/** Whether a step needs no repair. */
export function isPlain({ step }: Scene): boolean {
  return !step.repairs?.length;
}

/** A running broker that knows the partition as it is. */
export function informedBroker({ nodes, partition }: SmallCluster): SmallNode | undefined {
  return nodes.find(({ process, known, member }) => process === 'running' && known === partition && !member.isSeparate);
}
