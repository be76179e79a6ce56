import { unlistedRecords } from '../cluster/kraft/metadataLog';
import type { Cause, DueCause } from '../model/causes';
import { type ActiveController, noLeader } from '../model/cluster';
import type { Cut } from '../model/faults';
import type { GroupMetadata } from '../model/groups';
import { cutSinceMs, type LinkEnd } from '../model/links';
import type { PartitionChangeRecord } from '../model/records';
import type { StoredCluster } from '../model/storedCluster';
import { metadataVersionText } from '../profiles/metadataVersions';
import type { LoggedNode, LoggedPartition, LoggedTopic, Replica } from './state';
import type { LogTexts } from './texts';
import { type LineKind, type Values, Wording } from './wording';

/** A line of a node's log. */
export interface NodeLogLine extends Omit<LineKind, 'isImportant'> {
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly node: number;
  readonly message: string;
  /** The exception after the line, without its stack. Empty if there is none. */
  readonly exception: string;
}

/** Selects lines and receives them. */
export interface LogReader {
  readonly readsNode: (id: number) => boolean;
  readonly readsLine: (kind: LineKind) => boolean;
  readonly take: (line: NodeLogLine) => void;
}

/**
 * The cluster at the moment that the reader of the history has reached. It keeps only what log lines need, in plain
 * objects: a replay into tables would be too slow for 100,000 partitions.
 */
export class LoggedCluster {
  nowMs = 0;
  cause: Cause = { kind: 'command', words: [] };
  /** The cause deletes a topic. */
  removesTopic = false;
  readonly nodes = new Map<number, LoggedNode>();
  /** By id. */
  readonly topics = new Map<string, LoggedTopic>();
  topicCount = 0;
  sessionCount = 0n;
  /** Dynamic settings by "type name". */
  readonly configs = new Map<string, Map<string, string>>();
  readonly groups = new Map<string, GroupMetadata>();
  readonly cuts = new Map<string, Cut>();
  office: ActiveController = { id: noLeader, epoch: 0, sinceMs: 0, lostSinceMs: 0, unlisted: 0 };
  /** A quorum decides, not a broker. */
  hasQuorum = false;
  voterIds: readonly number[] | undefined;
  metadataRecords = 0;
  metadataLevel: number | undefined;
  /** The passages that each KRaft controller writes when it replays the metadata log. */
  readonly replayed: (readonly [string, Values])[] = [];
  /** Decisions that are read, but not logged yet. */
  created: LoggedPartition[] = [];
  readonly changes = new Map<LoggedPartition, PartitionChangeRecord[]>();
  readonly changedConfigs = new Set<string>();
  readonly newTopics = new Set<string>();
  /** Logs what the controller did about the last event. It runs once the decisions after that event are read. */
  reaction: (() => void) | undefined;
  private readonly timers: { readonly atMs: number; readonly run: () => void }[] = [];
  private readonly wordings: readonly Wording[];

  /** @param view only its profile and its batches are read, because they never change */
  constructor(
    public view: StoredCluster,
    texts: LogTexts,
    readonly reader: LogReader,
  ) {
    this.wordings = ['zk', 'kraft'].map((mode) => new Wording(texts, view.profile.toolVersion, mode, reader.readsLine));
  }

  /** Whether a passage would reach the reader. Ask this before you compute expensive values. */
  prints(node: LoggedNode, passage: string): boolean {
    return node.isRead && node.isRunning && this.wordings[Number(node.isKraft)]!.lines(passage).length > 0;
  }

  /** A node logs a passage of fixtures/logs, if its process runs. */
  write(node: LoggedNode | undefined, passage: string, ...given: Values): void {
    if (!node || !this.prints(node, passage)) return;
    const values = [...given, node, node.memory, this, this.view.profile];
    for (const form of this.wordings[Number(node.isKraft)]!.lines(passage)) {
      if (!form.holds(values)) continue;
      const { file, level, logger } = form;
      const [message, exception] = [form.message(values), form.exception(values)];
      this.reader.take({ timeMs: this.nowMs, node: node.id, file, level, logger, message, exception });
    }
  }

  /** A broker logs a passage about one of its replicas. */
  writeAbout(replica: Replica, passage: string, ...given: Values): void {
    this.write(replica.node, passage, ...given, replica.of, replica.known ?? replica.of.state, replica.log, replica);
  }

  /** Runs an action after a time (ms), unless the node's process ends before. */
  later(node: LoggedNode, ms: number, action: () => void): void {
    const { memory } = node;
    const atMs = this.nowMs + ms;
    const run = (): void => void (node.memory === memory && action());
    this.timers.splice(this.timers.findLastIndex((timer) => timer.atMs <= atMs) + 1, 0, { atMs, run });
  }

  /** Moves the time (ms) forward, and runs the actions that are due. */
  passTime(untilMs: number): void {
    while (this.timers[0] && this.timers[0].atMs <= untilMs) {
      const { atMs, run } = this.timers.shift()!;
      this.nowMs = atMs;
      run();
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }

  /** Runs an action as soon as the node hears the controller. */
  deliver(node: LoggedNode, action: () => void): void {
    if (this.hearsController(node)) action();
    else node.memory.inbox.push(action);
  }

  hearsController(node: LoggedNode): boolean {
    const { controller } = this;
    if (node.misleads.has('controller') || node.misleads.has('new-controller')) return false;
    return (
      node.isRunning && !(controller && (node.isKraft ? this.isCut(node, controller) : this.isCut(controller, node)))
    );
  }

  isCut(from: LinkEnd, to: LinkEnd): boolean {
    return this.cuts.size > 0 && cutSinceMs([...this.cuts.values()], from, to) !== undefined;
  }

  /** A node's setting as a number. @param fallback for settings that the simulation itself does not read */
  setting(node: LoggedNode, name: string, fallback = 0): number {
    const dynamic = this.configs.get(`broker ${node.id}`)?.get(name) ?? this.configs.get('broker ')?.get(name);
    return Number(dynamic ?? node.properties[name] ?? this.view.profile.defaults[name] ?? fallback);
  }

  partitionOf(place: { readonly topicId: string; readonly partitionId: number }): LoggedPartition | undefined {
    return this.topics.get(place.topicId)?.partitions[place.partitionId];
  }

  /** All partitions, or those with a replica on a broker. Topics that wait for their deletion are left out. */
  partitionsOn(broker?: LoggedNode): readonly LoggedPartition[] {
    const all = [...this.topics.values()].flatMap(({ partitions, isDeleting }) => (isDeleting ? [] : partitions));
    return broker ? all.filter(({ state }) => state.replicas.includes(broker.id)) : all;
  }

  nodesThat(test: (node: LoggedNode) => boolean): readonly LoggedNode[] {
    return [...this.nodes.values()].filter(test);
  }

  get rule(): DueCause['rule'] | undefined {
    return this.cause.kind === 'due' ? this.cause.rule : undefined;
  }
  /** The active controller. */
  get controller(): LoggedNode | undefined {
    return this.nodes.get(this.office.id);
  }
  get epoch(): number {
    return this.office.epoch;
  }
  get alive(): readonly LoggedNode[] {
    return this.nodesThat(({ isAlive }) => isAlive);
  }
  get voters(): readonly LoggedNode[] {
    return this.nodesThat(({ id, isController }) => this.voterIds?.includes(id) ?? isController);
  }
  get clusterId(): string {
    return this.view.clusterId;
  }
  get metadataOffset(): number {
    return this.metadataRecords + unlistedRecords(this.office, this.nowMs);
  }
  get metadataVersion(): string {
    const { profile } = this.view;
    return metadataVersionText(profile, this.metadataLevel ?? profile.features['metadata.version']?.initial ?? 0);
  }
}
