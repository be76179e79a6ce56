import { metadataVersionText } from '../../base/profiles/metadataVersions';
import { unstoredRecordCount } from '../cluster/kraft/metadataLog';
import type { Cause, DueCause } from '../model/causes';
import { type ActiveController, noLeader, type ProcessState } from '../model/cluster';
import type { Cut } from '../model/faults';
import type { GroupMetadata } from '../model/groups';
import { cutSinceMs, type LinkEnd } from '../model/links';
import type { PartitionChangeRecord } from '../model/records';
import type { StoredCluster } from '../model/storedCluster';
import type { TransactionMetadata } from '../model/transactions';
import type {
  Passage,
  PassageWithoutValues,
  ReplicaPassageWithoutValues,
  ReplicaValues,
  Values,
} from './passageValues';
import type { LoggedNode, LoggedPartition, LoggedTopic, Replica } from './state';
import { type LineKind, type LineTemplate, LogTemplates, type TemplateValues } from './templates';
import type { LogTexts } from './texts';
import type {
  ClusterValueName,
  LogValueName,
  NodeValueName,
  PartitionValueName,
  ProcessValueName,
  ProfileValueName,
  ReplicaValueName,
} from './values';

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
  readonly includesNode: (id: number) => boolean;
  readonly includesLine: (kind: LineKind) => boolean;
  /** Leaves out the lines of processes that kafka-server-start could not start, although they have the node's id. */
  readonly omitsOtherProcesses?: boolean;
  /** Receives each line that passes both filters. */
  readonly onLine: (line: NodeLogLine) => void;
}

/**
 * The state of the cluster after the history records that have been read so far. It keeps only the data that log lines
 * need. It uses plain objects, because a replay into SQLite tables would be too slow for 100,000 partitions.
 */
export class LoggedCluster {
  nowMs = 0;
  /** The command or timer that wrote the current records. */
  cause: Cause = { kind: 'command', words: [] };
  isRemovingTopic = false;
  readonly nodes = new Map<number, LoggedNode>();
  /** The key is the topic id. */
  readonly topics = new Map<string, LoggedTopic>();
  /** The number of topics that were created so far, including deleted ones. */
  topicCount = 0;
  /** The number of ZooKeeper sessions that were opened so far. */
  sessionCount = 0n;
  /** Dynamic settings by resource type and name, such as "topic orders". "broker " (no name) is for all brokers. */
  readonly configs = new Map<string, Map<string, string>>();
  /** ZooKeeper mode: the notifications of changed settings. */
  readonly settingChanges: { readonly resource: string; readonly timeMs: number }[] = [];
  readonly groups = new Map<string, GroupMetadata>();
  /** The transactional ids whose transaction is not complete. */
  readonly transactions = new Map<string, TransactionMetadata>();
  /** The number of blocks of producer ids that brokers have taken so far. */
  producerIdBlockCount = 0;
  /** The network links that are cut now. The key is the `target` text of the fault. */
  readonly cuts = new Map<string, Cut>();
  readonly zooKeeper: { process: ProcessState; isEmptied: boolean } = { process: 'running', isEmptied: false };
  /**
   * At first there is no controller. `lostSinceMs` is the time since which a KRaft quorum has had no working leader.
   * `unlisted` counts records of the metadata log that the history does not store.
   */
  lastElection: ActiveController = { id: noLeader, epoch: 0, sinceMs: 0, lostSinceMs: 0, unlisted: 0 };
  /** True if the controller is a KRaft quorum. False if it is a broker in ZooKeeper mode. */
  isControllerKraft = false;
  /** The voters of a dynamic quorum. Undefined for a static quorum, in which every controller is a voter. */
  voterIds: readonly number[] | undefined;
  /** The number of history records so far whose types belong to KRaft's metadata log. */
  metadataRecordCount = 0;
  /** The level of the feature metadata.version. Undefined until a record sets it. */
  metadataLevel: number | undefined;
  /** The caller wants the log of a KRaft controller. Otherwise `replays` stays empty, to save memory. */
  isControllerLogWanted = false;
  /** Each function writes what a KRaft controller logs when it replays one record of the metadata log. */
  readonly replays: ((controller: LoggedNode) => void)[] = [];
  /**
   * KRaft: a broker reports the new directory of a replica to the controller, and this changes the partition. A report
   * stays in this list until `applyReportedDirs` lets the nodes log the change.
   */
  readonly reportedDirs: { readonly node: LoggedNode; readonly partitions: readonly LoggedPartition[] }[] = [];
  // The next five fields collect controller decisions that were read from the history but are not logged yet.
  failedElections: LoggedPartition[] = [];
  newPartitions: LoggedPartition[] = [];
  readonly pendingChanges = new Map<LoggedPartition, PartitionChangeRecord[]>();
  readonly changedConfigs = new Set<string>();
  readonly newTopicIds = new Set<string>();
  /**
   * Logs how the controller reacted to the last event, such as the loss of a broker. NodeLogs calls this function after
   * it has read all decisions that follow the event.
   */
  logReaction: (() => void) | undefined;
  private readonly timers: { readonly atMs: number; readonly run: () => void }[] = [];
  private readonly templates: Readonly<Record<'zk' | 'kraft', LogTemplates>>;

  /** @param view shows the present state, so use it only for data that never changes: the profile and batches */
  constructor(
    public view: StoredCluster,
    texts: LogTexts,
    readonly reader: LogReader,
  ) {
    const templatesFor = (mode: string) => new LogTemplates(texts, view.profile.toolVersion, mode, reader.includesLine);
    this.templates = { zk: templatesFor('zk'), kraft: templatesFor('kraft') };
  }

  private linesOf(node: LoggedNode, passage: Passage): readonly LineTemplate[] {
    return (node.isKraft ? this.templates.kraft : this.templates.zk).lines(passage);
  }

  /**
   * Whether the node is running and the caller wants any line of this passage. Call this before you compute expensive
   * values.
   */
  wouldLog(node: LoggedNode, passage: Passage): boolean {
    return node.isLogWanted && node.isRunning && this.linesOf(node, passage).length > 0;
  }

  /** Writes a passage to a node's log, if the node is running. */
  write(node: LoggedNode | undefined, passage: PassageWithoutValues): void;
  write<P extends Passage>(node: LoggedNode | undefined, passage: P, values: Values<P>): void;
  write(node: LoggedNode | undefined, passage: Passage, values: object = {}): void {
    if (node && this.wouldLog(node, passage)) this.writeLines(node, passage, [values]);
  }

  /** Like `write`, for the replica's broker. The lines can also read the replica, its partition and its log. */
  writeForReplica(replica: Replica, passage: ReplicaPassageWithoutValues): void;
  writeForReplica<P extends Passage>(replica: Replica, passage: P, values: ReplicaValues<P>): void;
  writeForReplica(replica: Replica, passage: Passage, values: object = {}): void {
    const { node, topicPartition, appliedState = topicPartition.state } = replica;
    if (!this.wouldLog(node, passage)) return;
    this.writeLines(node, passage, [
      values,
      having<PartitionValueName>(topicPartition),
      appliedState,
      having<LogValueName>(replica.log),
      having<ReplicaValueName>(replica),
    ]);
  }

  private writeLines(node: LoggedNode, passage: Passage, givenValues: TemplateValues): void {
    const values = [
      ...givenValues,
      having<NodeValueName>(node),
      having<ProcessValueName>(node.processMemory),
      having<ClusterValueName>(this),
      having<ProfileValueName>(this.view.profile),
    ];
    for (const template of this.linesOf(node, passage)) {
      if (!template.appliesTo(values)) continue;
      const { file, level, logger } = template;
      const [message, exception] = [template.message(values), template.exception(values)];
      this.reader.onLine({ timeMs: this.nowMs, node: node.logOwnerId, file, level, logger, message, exception });
    }
  }

  /** Runs an action after a delay, unless the node's process has ended by then. */
  schedule(node: LoggedNode, delayMs: number, action: () => void): void {
    const { processMemory } = node; // Each process of a node has its own memory.
    const atMs = this.nowMs + delayMs;
    const run = (): void => void (node.processMemory === processMemory && action());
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
  runWhenReachable(node: LoggedNode, action: () => void): void {
    if (this.hasControllerLink(node)) action();
    else node.processMemory.waitingActions.push(action);
  }

  /**
   * Whether the node can receive the controller's messages: it is running, and no cut link or wrong address blocks
   * them.
   */
  hasControllerLink(node: LoggedNode): boolean {
    const { controller } = this;
    // `wrongAddressFor` lists who cannot reach the node. 'controller': no controller has reached it since its start.
    // 'new-controller': the previous controller could reach the node, but the current controller cannot.
    if (node.wrongAddressFor.has('controller') || node.wrongAddressFor.has('new-controller')) return false;
    return (
      node.isRunning && !(controller && (node.isKraft ? this.isCut(node, controller) : this.isCut(controller, node)))
    );
  }

  /** Whether the node learns of new decisions. The controller in ZooKeeper mode tells only brokers with a session. */
  getsDecisions(node: LoggedNode): boolean {
    return this.hasControllerLink(node) && (node.isKraft || node.hasSession);
  }

  isCut(from: LinkEnd, to: LinkEnd): boolean {
    return this.cuts.size > 0 && cutSinceMs([...this.cuts.values()], from, to) !== undefined;
  }

  /** @param fallback Kafka's default, for settings that have no default in the profile */
  numberSetting(node: LoggedNode, name: string, fallback = 0): number {
    const dynamic = this.configs.get(`broker ${node.id}`)?.get(name) ?? this.configs.get('broker ')?.get(name);
    return Number(dynamic ?? node.properties[name] ?? this.view.profile.defaults[name] ?? fallback);
  }

  topicNamed(name: string): LoggedTopic | undefined {
    return [...this.topics.values()].find(({ topic }) => topic === name);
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

  /** The kind of timer that caused the current records. Undefined if they have another cause, such as a command. */
  get causingTimer(): DueCause['rule'] | undefined {
    return this.cause.kind === 'due' && this.cause.rule !== 'scheduled' ? this.cause.rule : undefined;
  }
  /** The winner of the last election. Its process may be down. */
  get controller(): LoggedNode | undefined {
    return this.nodes.get(this.lastElection.id);
  }
  get epoch(): number {
    return this.lastElection.epoch;
  }
  get aliveBrokers(): readonly LoggedNode[] {
    return this.filterNodes(({ hasSession }) => hasSession);
  }
  get voters(): readonly LoggedNode[] {
    return this.filterNodes(({ id, isController }) => this.voterIds?.includes(id) ?? isController);
  }
  get clusterId(): string {
    return this.view.clusterId;
  }
  get metadataOffset(): number {
    return this.metadataRecordCount + unstoredRecordCount(this.lastElection, this.nowMs);
  }
  get metadataVersion(): string {
    const { profile } = this.view;
    return metadataVersionText(profile, this.metadataLevel ?? profile.features['metadata.version']?.initial ?? 0);
  }
}

/** Makes the compiler check that an object has the fields that the templates read by name. */
function having<Name extends string>(source: Readonly<Record<Name, unknown>>): object {
  return source;
}
