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
import { type LineKind, LogTemplates, type Values } from './templates';
import type { LogTexts } from './texts';

/** A line of a node's log. */
export interface NodeLogLine extends Omit<LineKind, 'isImportant'> {
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly node: number;
  readonly message: string;
  /** The exception after the line, without its stack trace. Empty if there is none. */
  readonly exception: string;
}

/** The caller's filters for nodes and lines, and its callback for the result. */
export interface LogReader {
  readonly readsNode: (id: number) => boolean;
  readonly readsLine: (kind: LineKind) => boolean;
  /** Receives each line that passes both filters. */
  readonly take: (line: NodeLogLine) => void;
}

/**
 * The state of the cluster after the history records that have been read so far. It keeps only the data that log lines
 * need. It uses plain objects, because a replay into SQLite tables would be too slow for 100,000 partitions.
 */
export class LoggedCluster {
  nowMs = 0;
  cause: Cause = { kind: 'command', words: [] };
  /** The cause deletes a topic. */
  removesTopic = false;
  readonly nodes = new Map<number, LoggedNode>();
  /** The key is the topic id. */
  readonly topics = new Map<string, LoggedTopic>();
  topicCount = 0;
  sessionCount = 0n;
  /** Dynamic settings. The key is the resource's type and name, such as "topic orders". */
  readonly configs = new Map<string, Map<string, string>>();
  readonly groups = new Map<string, GroupMetadata>();
  /** The network links that are cut now. */
  readonly cuts = new Map<string, Cut>();
  /** The result of the last controller election. */
  office: ActiveController = { id: noLeader, epoch: 0, sinceMs: 0, lostSinceMs: 0, unlisted: 0 };
  /** True if the controller is a KRaft quorum. False if it is a broker in ZooKeeper mode. */
  hasQuorum = false;
  voterIds: readonly number[] | undefined;
  /** The number of metadata records that have been read so far. */
  metadataRecords = 0;
  metadataLevel: number | undefined;
  /** The passages that each KRaft controller writes when it replays the metadata log. */
  readonly replayed: (readonly [string, Values])[] = [];
  /**
   * New partitions. This field and the next three collect controller decisions that were read but are not logged yet.
   */
  created: LoggedPartition[] = [];
  readonly changes = new Map<LoggedPartition, PartitionChangeRecord[]>();
  readonly changedConfigs = new Set<string>();
  readonly newTopics = new Set<string>();
  /**
   * Logs what the controller did about the last event. It runs when all decisions that follow the event have been read.
   */
  reaction: (() => void) | undefined;
  private readonly timers: { readonly atMs: number; readonly run: () => void }[] = [];
  private readonly templatesByMode: readonly LogTemplates[];

  /** @param view only its profile and its batches are read, because they never change */
  constructor(
    public view: StoredCluster,
    texts: LogTexts,
    readonly reader: LogReader,
  ) {
    this.templatesByMode = ['zk', 'kraft'].map(
      (mode) => new LogTemplates(texts, view.profile.toolVersion, mode, reader.readsLine),
    );
  }

  /**
   * Whether the node is running and the caller wants any line of this passage. Call this before you compute expensive
   * values.
   */
  wouldLog(node: LoggedNode, passage: string): boolean {
    return node.isRead && node.isRunning && this.templatesByMode[Number(node.isKraft)]!.lines(passage).length > 0;
  }

  /** Writes a passage (a named group of lines in fixtures/logs) to a node's log, if the node is running. */
  write(node: LoggedNode | undefined, passage: string, ...extraValues: Values): void {
    if (!node || !this.wouldLog(node, passage)) return;
    const values = [...extraValues, node, node.memory, this, this.view.profile];
    for (const template of this.templatesByMode[Number(node.isKraft)]!.lines(passage)) {
      if (!template.holds(values)) continue;
      const { file, level, logger } = template;
      const [message, exception] = [template.message(values), template.exception(values)];
      this.reader.take({ timeMs: this.nowMs, node: node.id, file, level, logger, message, exception });
    }
  }

  /** A broker logs a passage about one of its replicas. */
  writeAbout(replica: Replica, passage: string, ...extraValues: Values): void {
    this.write(
      replica.node,
      passage,
      ...extraValues,
      replica.of,
      replica.known ?? replica.of.state,
      replica.log,
      replica,
    );
  }

  /** Runs an action after a delay (ms), unless the node's process has ended by then. */
  schedule(node: LoggedNode, ms: number, action: () => void): void {
    const { memory } = node;
    const atMs = this.nowMs + ms;
    const run = (): void => void (node.memory === memory && action());
    this.timers.splice(this.timers.findLastIndex((timer) => timer.atMs <= atMs) + 1, 0, { atMs, run });
  }

  /** Moves the time (ms) forward, and runs the actions that are due. */
  advanceTo(untilMs: number): void {
    while (this.timers[0] && this.timers[0].atMs <= untilMs) {
      const { atMs, run } = this.timers.shift()!;
      this.nowMs = atMs;
      run();
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }

  /** Runs an action as soon as the node can receive the controller's messages. */
  deliver(node: LoggedNode, action: () => void): void {
    if (this.hasControllerLink(node)) action();
    else node.memory.inbox.push(action);
  }

  /**
   * Whether the node can receive the controller's messages: it is running, and no cut link or wrong address blocks
   * them.
   */
  hasControllerLink(node: LoggedNode): boolean {
    const { controller } = this;
    if (node.misleads.has('controller') || node.misleads.has('new-controller')) return false;
    return (
      node.isRunning && !(controller && (node.isKraft ? this.isCut(node, controller) : this.isCut(controller, node)))
    );
  }

  isCut(from: LinkEnd, to: LinkEnd): boolean {
    return this.cuts.size > 0 && cutSinceMs([...this.cuts.values()], from, to) !== undefined;
  }

  /** A node's setting as a number. @param fallback the default for settings that the simulation itself does not read */
  setting(node: LoggedNode, name: string, fallback = 0): number {
    const dynamic = this.configs.get(`broker ${node.id}`)?.get(name) ?? this.configs.get('broker ')?.get(name);
    return Number(dynamic ?? node.properties[name] ?? this.view.profile.defaults[name] ?? fallback);
  }

  partitionOf(ids: { readonly topicId: string; readonly partitionId: number }): LoggedPartition | undefined {
    return this.topics.get(ids.topicId)?.partitions[ids.partitionId];
  }

  /** All partitions, or those with a replica on a broker. Topics that wait for their deletion are left out. */
  partitionsOn(broker?: LoggedNode): readonly LoggedPartition[] {
    const all = [...this.topics.values()].flatMap(({ partitions, isDeleting }) => (isDeleting ? [] : partitions));
    return broker ? all.filter(({ state }) => state.replicas.includes(broker.id)) : all;
  }

  filterNodes(test: (node: LoggedNode) => boolean): readonly LoggedNode[] {
    return [...this.nodes.values()].filter(test);
  }

  /** The timer that caused the current records. Undefined if they have another cause, such as a command. */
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
    return this.filterNodes(({ isAlive }) => isAlive);
  }
  get voters(): readonly LoggedNode[] {
    return this.filterNodes(({ id, isController }) => this.voterIds?.includes(id) ?? isController);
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
