import { metadataRecordTypes } from '../cluster/kraft/metadataLog';
import type { FailedActionEntry } from '../model/failedActions';
import type { HistoryEntry } from '../model/history';
import { isController } from '../model/liveness';
import { reportedDir } from '../model/logDirs';
import { type ClusterRecord, type RecordType, readRecord } from '../model/records';
import type { StoredCluster } from '../model/storedCluster';
import { checkConnections } from './connections';
import { sendToController } from './controllerChannels';
import { logFailedStart } from './failedStarts';
import { logQuorumDecisions } from './kraftController';
import { LoggedCluster, type LogReader } from './loggedCluster';
import { logSettings } from './processes';
import { discoverController } from './quorum';
import { logReaders, logSmallIsr } from './readers';
import { refuseFetchesWithOldEpoch } from './replicas';
import type { LogTexts } from './texts';
import { scheduleIsrCheck } from './unansweredShrinks';
import { logRequestedElections, logZooKeeperDecisions } from './zooKeeperController';

// Log lines are not stored. They are created in one pass over the history. This code makes no decisions: leaders, ISRs
// and offsets come from the records. It adds the steps that a real node logs without a record, such as the work of
// fetcher threads. A frozen or disconnected node logs the controller's decisions when it receives them. Repeated
// failures of a connection have their own timers in `LoggedCluster`, which are not due events.

/**
 * Records that make the controller decide something, such as the loss of a broker. All decisions between two of these
 * records reach the brokers together.
 */
const triggerTypes: ReadonlySet<RecordType> = new Set<RecordType>([
  'NodeProcessRecord',
  'RegisterBrokerRecord',
  'UnregisterBrokerRecord',
  'UnregisterNodeRecord',
  'BrokerRegistrationChangeRecord',
  'ControllerChangeRecord',
  'FaultRecord',
  'TopicDeletionRecord',
  'RemoveTopicRecord',
]);
/** Records of the brokers' own work. They are logged after the controller's earlier decisions reach the brokers. */
const brokerWorkTypes: ReadonlySet<RecordType> = new Set<RecordType>([
  'AppendRecord',
  'ReplicaLogsRecord',
  'RefusedWriteRecord',
  'GroupMetadataRecord',
]);

/** The first records of the requests that brokers forward to the KRaft controller. */
const forwardedTypes: ReadonlySet<RecordType> = new Set<RecordType>([
  'TopicRecord',
  'RemoveTopicRecord',
  'PartitionRecord',
  'PartitionChangeRecord',
  'ConfigRecord',
]);

/** Computes the nodes' log files from the history. Each call of `read` continues where the last call ended. */
export class NodeLogs {
  private lastReadOffset = -1;
  private historyMark = '';
  private lastFailure: FailedActionEntry | undefined;
  private readonly cluster: LoggedCluster;
  /** Records of the `brokerWorkTypes` that wait until the pending decisions are logged. */
  private readonly deferredRecords: ClusterRecord[] = [];

  constructor(view: StoredCluster, texts: LogTexts, reader: LogReader) {
    this.cluster = new LoggedCluster(view, texts, reader);
  }

  /** The offset of the last record that was read. */
  get offset(): number {
    return this.lastReadOffset;
  }

  /** Whether the cluster still has the history that was read. After an undo it does not. */
  canContinueWith(view: StoredCluster): boolean {
    const { cluster, lastFailure } = this;
    if (view.clusterId !== cluster.clusterId || view.profile !== cluster.view.profile) return false;
    if (view.past.markAt(this.offset) !== this.historyMark) return false;
    const failure = lastFailure && view.past.failedActions(lastFailure.id, 1)[0];
    return view.nowMs >= cluster.nowMs && JSON.stringify(failure) === JSON.stringify(lastFailure);
  }

  /**
   * Passes the new lines to the LogReader, up to the current time or up to `lastOffset`.
   * @param lastOffset must be the last offset of a turn (see `readTurn`)
   */
  read(view: StoredCluster, lastOffset?: number): void {
    const { cluster } = this;
    cluster.view = view;
    cluster.isControllerLogWanted = view
      .nodes()
      .some((node) => isController(node) && cluster.reader.includesNode(node.id));
    // One at a time, because a film calls this for each turn, and a client's retries can leave thousands of failures.
    const nextFailure = () => view.past.failedActions((this.lastFailure?.id ?? 0) + 1, 1)[0];
    let failure = nextFailure();
    const readFailuresBefore = (offset: number): void => {
      for (; failure && failure.nextOffset <= offset; failure = nextFailure()) this.readFailure(failure);
    };
    let turn: HistoryEntry[] = [];
    const range = { firstOffset: this.offset + 1, ...(lastOffset !== undefined && { lastOffset }) };
    for (const entry of view.past.records(range)) {
      if (turn[0] && (turn[0].cause.id !== entry.cause.id || turn[0].timeMs !== entry.timeMs)) {
        this.readTurn(turn);
        turn = [];
      }
      if (turn.length === 0) readFailuresBefore(entry.offset);
      turn.push(entry);
    }
    if (turn[0]) this.readTurn(turn);
    this.historyMark = view.past.markAt(this.offset);
    if (lastOffset !== undefined) return;
    readFailuresBefore(Number.POSITIVE_INFINITY);
    cluster.advanceTo(view.nowMs);
  }

  private readFailure(entry: FailedActionEntry): void {
    const { cluster } = this;
    const { action, timeMs } = entry;
    this.lastFailure = entry;
    cluster.advanceTo(timeMs);
    // A failed action is logged like the work of a command, but without the command's words.
    cluster.cause = { kind: 'command', words: [] };
    if (action.kind === 'start') return logFailedStart(cluster, action);
    if (action.kind === 'append') return logSmallIsr(cluster, { ...action, ...action.partitions[0]! });
    cluster.failedElections = action.partitions.flatMap((ids) => cluster.partitionOf(ids) ?? []);
    // After a partial success, the failures are logged together with the records that follow.
    if (!action.isPartial) logRequestedElections(cluster, /* successful */ [], action.electionType);
  }

  /** Logs a turn: the records that one command or timer wrote at the same time. */
  private readTurn(entries: readonly HistoryEntry[]): void {
    const { cluster } = this;
    cluster.advanceTo(entries[0]!.timeMs);
    const lastEntry = entries.at(-1)!;
    this.lastReadOffset = lastEntry.offset;
    cluster.cause = lastEntry.cause;
    cluster.isRemovingTopic = entries.some(({ record }) => record.type === 'RemoveTopicRecord');
    for (const { record } of entries) this.applyEarly(record);
    // A tool sends its request to a random broker, which forwards it to the quorum. We choose the first broker.
    const isFromTool = cluster.cause.kind === 'command' && !/^kafka-(?:lab|server-)/.test(cluster.cause.words[0] ?? '');
    if (cluster.isControllerKraft && isFromTool && forwardedTypes.has(entries[0]!.record.type))
      sendToController(cluster, cluster.aliveBrokers[0], 'forwarding');
    for (const { record } of entries) {
      if (triggerTypes.has(record.type)) this.logDecisions(record);
      const hasPendingDecisions =
        cluster.pendingChanges.size > 0 || cluster.newPartitions.length > 0 || cluster.logReaction;
      if (hasPendingDecisions && brokerWorkTypes.has(record.type)) this.deferredRecords.push(record);
      else readRecord(logReaders, record, cluster);
      if (metadataRecordTypes.has(record.type)) cluster.metadataRecordCount++;
    }
    this.logDecisions(undefined);
    for (const node of cluster.filterNodes(({ isLogWanted }) => isLogWanted)) {
      // A node that does not get the controller's decisions may fetch with an old leader epoch, which leaders refuse.
      if (node.isRunning && !cluster.getsDecisions(node)) refuseFetchesWithOldEpoch(cluster, node);
      checkConnections(cluster, node);
      scheduleIsrCheck(cluster, node);
    }
    // Run the actions that this turn has scheduled without a delay.
    cluster.advanceTo(cluster.nowMs);
  }

  /**
   * Applies new nodes, wrong addresses and replica directories at the start of a turn. The lines for earlier records of
   * the same turn already need them.
   */
  private applyEarly(record: ClusterRecord): void {
    const isWrongAddress = record.type === 'FaultRecord' && record.kind === 'wrong-address';
    if (record.type === 'RegisterNodeRecord' || isWrongAddress) readRecord(logReaders, record, this.cluster);
    // With `future`, the replicas are still being copied, so they stay in their old directory.
    if (record.type !== 'AssignReplicasToDirsRecord' || record.future) return;
    for (const partition of record.partitions)
      this.cluster.nodes
        .get(record.brokerId)
        ?.replicaDirs.set(`${record.topicId}-${partition}`, reportedDir(record.dir));
  }

  /** Logs the controller's pending decisions. `next` is the record after them, or undefined at the end of a turn. */
  private logDecisions(next: ClusterRecord | undefined): void {
    const { cluster } = this;
    for (const node of cluster.nodes.values()) {
      discoverController(cluster, node);
      if (cluster.hasControllerLink(node)) for (const action of node.processMemory.waitingActions.splice(0)) action();
    }
    cluster.logReaction?.();
    cluster.logReaction = undefined;
    (cluster.isControllerKraft ? logQuorumDecisions : logZooKeeperDecisions)(cluster, next);
    // With ZooKeeper, the settings of a new or deleted topic cause no notification.
    const notifiesBrokers = cluster.isControllerKraft || (cluster.newTopicIds.size === 0 && !cluster.isRemovingTopic);
    for (const resource of notifiesBrokers ? cluster.changedConfigs : []) {
      if (!cluster.isControllerKraft) cluster.settingChanges.push({ resource, timeMs: cluster.nowMs });
      for (const node of cluster.filterNodes(
        ({ isLogWanted, processMemory }) => isLogWanted && processMemory.hasStarted,
      ))
        cluster.runWhenReachable(node, () => logSettings(cluster, node, resource));
    }
    cluster.newPartitions = [];
    for (const collection of [cluster.pendingChanges, cluster.changedConfigs, cluster.newTopicIds]) collection.clear();
    for (const record of this.deferredRecords.splice(0)) readRecord(logReaders, record, cluster);
  }
}
