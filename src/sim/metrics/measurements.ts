import { datedMs } from '../../base/protocol/timestamp';
import { describeQuorum, type QuorumDescription } from '../cluster/kraft/describeQuorum';
import { checkQuorumTimeoutMs } from '../cluster/kraft/quorumTimeouts';
import { lastControllerEpoch } from '../cluster/zookeeper/sessions';
import { producersOn } from '../log/producers';
import { hasActiveLeader, isFetching } from '../log/replication';
import { type ClusterNode, isBeingReassigned, type Partition } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import { hasStaleMetadata, knowsEpoch } from '../model/linkedNodes';
import { isBroker, isConsideredAlive, isController } from '../model/liveness';
import { emptyLog } from '../model/log';
import type { StoredCluster } from '../model/storedCluster';
import { reachesBroker } from '../model/wrongAddresses';
import { type ClusterTotals, cutOffSinceMs, lastNewsMs, totalsAfter, totalsAt } from './lastNews';
import { type Mark, Meter } from './meter';
import { NodeHistory, type NodeMarks } from './nodeMarks';
import { type BrokerPartitions, noPartitions, PartitionCounts } from './partitionCounts';

/** A transaction is late if it stays open this long after the longest allowed timeout. */
const lateTransactionBufferMs = 5 * 60_000;

/**
 * The data from which metrics are computed, at one moment of the cluster. Each part is read when a metric first needs
 * it, and is shared by all nodes.
 */
export class Measurements {
  private countedPartitions: PartitionCounts | undefined;
  private nodeHistory: NodeHistory | undefined;
  /** By cluster time (ms): the counts of controllers that have been cut off since that time. */
  private readonly earlierTotals = new Map<number, ClusterTotals>();
  private describedQuorum: QuorumDescription | undefined;

  constructor(readonly view: StoredCluster) {}

  get partitions(): PartitionCounts {
    this.countedPartitions ??= new PartitionCounts(this.view);
    return this.countedPartitions;
  }

  get quorum(): QuorumDescription {
    this.describedQuorum ??= describeQuorum(this.view);
    return this.describedQuorum;
  }

  /** The node is the active controller: the quorum's leader, or the broker that was elected through ZooKeeper. */
  isActiveController(node: ClusterNode): boolean {
    const { view } = this;
    const { id, lostSinceMs } = isController(node) ? view.controller.quorum.leader(view) : view.activeController();
    // `isController` is true only for a node with KRaft's controller role. A quorum leader that has lost its majority
    // (at `lostSinceMs`) resigns after a timeout, even if no successor can be elected.
    if (isController(node) && lostSinceMs !== null && view.nowMs >= lostSinceMs + checkQuorumTimeoutMs(view))
      return false;
    // A controller that cannot reach ZooKeeper does not learn that its session has expired. So it still reports itself
    // as active. `incarnationRegistered` means that the broker's process has not ended since it registered.
    const isCutOff = node.sessionCutSinceMs !== undefined && node.incarnationRegistered && !isController(node);
    // `lastControllerEpoch` is defined only if the broker was the controller at its last heartbeat.
    return id === node.id || (isCutOff && lastControllerEpoch(view, node) !== undefined);
  }

  /** Every KRaft controller reports counts of the whole cluster. With ZooKeeper, only the active controller does. */
  reportsClusterTotals(node: ClusterNode): boolean {
    return isController(node) || this.isActiveController(node);
  }

  /** The counts of the whole cluster as the node knows them, if it reports them. */
  totalsOf(node: ClusterNode): ClusterTotals | undefined {
    if (!this.reportsClusterTotals(node)) return undefined;
    if (isController(node) && this.hasHeardNothing(node)) return totalsAfter([]);
    const cutMs = cutOffSinceMs(this.view, node);
    if (cutMs === undefined) return this.currentTotals();
    if (!this.earlierTotals.has(cutMs)) this.earlierTotals.set(cutMs, totalsAt(this.view, cutMs));
    return this.earlierTotals.get(cutMs);
  }

  /** Whether no leader of the quorum has reached the node since its process started. It then loads no metadata. */
  hasHeardNothing(node: ClusterNode): boolean {
    const newsMs = lastNewsMs(this.view, node);
    // `processSinceMs` is also the time at which a frozen process resumed.
    return newsMs !== undefined && node.processSinceMs > newsMs && this.marksOf(node).sinceMs > newsMs;
  }

  /** The counts of a broker's partitions. A broker that is still starting has none. */
  partitionsOf(node: ClusterNode): BrokerPartitions {
    return node.incarnationRegistered ? this.partitions.ofBroker(node.id) : noPartitions;
  }

  uncleanElections(node: ClusterNode): Meter {
    const untilMs = cutOffSinceMs(this.view, node) ?? Number.POSITIVE_INFINITY;
    return this.meter(node, 'elections', (marks) => marks.uncleanElections.filter(({ timeMs }) => timeMs <= untilMs));
  }

  /**
   * A meter that counts events since the start of the node's process.
   * @param eventType the value of the JMX attribute EventType
   * @param marksOf selects the events to count. A mark is a number of events at one moment
   */
  meter(node: ClusterNode, eventType: string, marksOf: (marks: NodeMarks) => readonly Mark[]): Meter {
    const marks = this.marksOf(node);
    return new Meter(eventType, marks.sinceMs, this.view.nowMs, marksOf(marks));
  }

  /** Partitions that the broker leads while they are reassigned, as far as it knows. */
  reassigningCount({ id, incarnationRegistered }: ClusterNode): number {
    const { view } = this;
    if (!incarnationRegistered) return 0;
    let count = 0;
    for (const page of hasStaleMetadata(view, id) ? view.partitionsOnBroker(id) : view.reassigningPartitions()) {
      for (const current of page) {
        const known = view.partitionKnownTo(id, current);
        if (known?.leader === id && isBeingReassigned(known)) count++;
      }
    }
    return count;
  }

  /** Replicas in directories of the broker that have failed. */
  offlineReplicas({ id }: ClusterNode): number {
    const { view } = this;
    if (view.failedDirs(id).size === 0) return 0;
    let count = 0;
    for (const page of view.partitionsOnBroker(id))
      count += page.filter((partition) => view.isOffline(partition, id)).length;
    return count;
  }

  /**
   * The broker's largest lag in any partition: the records from its log end to the leader's high watermark. A follower
   * learns that high watermark only from the leader's responses (AbstractFetcherThread.processFetchRequest).
   */
  maxLag({ id }: ClusterNode): number {
    const { view } = this;
    // `hasNoLogs` is a shortcut for a cluster in which no record was ever written.
    if (view.hasNoLogs() || !isFetching(view, id)) return 0;
    let largestLag = 0;
    for (const partition of view.partitionsWithLogsOn(id)) {
      if (!this.hearsFromLeader(partition, id)) continue;
      const logs = view.replicaLogs(partition);
      const { highWatermark } = logs.get(partition.leader) ?? emptyLog(partition.leader);
      largestLag = Math.max(largestLag, highWatermark - (logs.get(id) ?? emptyLog(id)).endOffset);
    }
    return largestLag;
  }

  /** Partitions that the broker leads, and whose oldest transaction is late (ProducerStateManager). */
  lateTransactionCount(node: ClusterNode): number {
    const { view } = this;
    if (view.hasNoLogs() || !node.incarnationRegistered) return 0;
    const limitMs = brokerSetting(view, node, 'transaction.max.timeout.ms') + lateTransactionBufferMs;
    let count = 0;
    for (const partition of view.partitionsWithLogsOn(node.id)) {
      if (view.partitionKnownTo(node.id, partition)?.leader !== node.id || view.isOffline(partition, node.id)) continue;
      const lastWriteMs = this.lastWriteOfOldestTransaction(partition, node.id);
      if (lastWriteMs > 0 && view.nowMs - lastWriteMs > limitMs) count++;
    }
    return count;
  }

  /** The timestamp of the last batch in a replica's oldest open transaction. -1 if no transaction is open. */
  private lastWriteOfOldestTransaction(partition: Partition, brokerId: number): number {
    // Reading the state of all producers is slow, and most partitions have no transactions.
    if (this.view.transactionalBatches(partition).length === 0) return -1;
    const [oldest] = producersOn(this.view, partition, brokerId)
      .filter(({ transactionStartOffset }) => transactionStartOffset !== undefined)
      .sort((one, other) => one.transactionStartOffset! - other.transactionStartOffset!);
    return oldest ? datedMs(oldest.lastTimestampMs) : -1;
  }

  private hearsFromLeader(partition: Partition, followerId: number): boolean {
    const { view } = this;
    if (partition.leader === followerId || view.isOffline(partition, followerId)) return false;
    if (!hasActiveLeader(view, partition)) return false;
    return reachesBroker(view, followerId, partition.leader) && knowsEpoch(view, partition, followerId);
  }

  private currentTotals(): ClusterTotals {
    const { topics, partitions, offline, withoutPreferredLeader } = this.partitions;
    const brokers = this.view.nodes().filter((node) => isBroker(node) && node.registered);
    const activeBrokers = brokers.filter(isConsideredAlive).length;
    const fencedBrokers = brokers.length - activeBrokers;
    return { topics, partitions, offline, withoutPreferredLeader, activeBrokers, fencedBrokers };
  }

  private marksOf({ id }: ClusterNode): NodeMarks {
    this.nodeHistory ??= new NodeHistory(this.view);
    return this.nodeHistory.marksOfNode(id);
  }
}
