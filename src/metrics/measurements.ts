import { describeQuorum, type QuorumDescription } from '../cluster/kraft/describeQuorum';
import { checkQuorumTimeoutMs } from '../cluster/kraft/quorumTimeouts';
import { lastControllerEpoch } from '../cluster/zookeeper/sessions';
import { hasActiveLeader } from '../log/replication';
import type { ClusterNode } from '../model/cluster';
import { isAlive, isBroker, isController } from '../model/liveness';
import { emptyLog } from '../model/log';
import type { StoredCluster } from '../model/storedCluster';
import { type Mark, Meter } from './meter';
import { NodeHistory, type NodeMarks } from './nodeMarks';
import { PartitionCounts } from './partitionCounts';

/**
 * The data from which metrics are computed, at one moment of the cluster. Each part is read when a metric first needs
 * it, and is shared by all nodes.
 */
export class Measurements {
  private countedPartitions: PartitionCounts | undefined;
  private nodeHistory: NodeHistory | undefined;
  private describedQuorum: QuorumDescription | undefined;

  constructor(readonly view: StoredCluster) {}

  get partitions(): PartitionCounts {
    return (this.countedPartitions ??= new PartitionCounts(this.view));
  }

  get quorum(): QuorumDescription {
    return (this.describedQuorum ??= describeQuorum(this.view));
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

  /** The counts of all partitions, if the node reports them. */
  totalsOf(node: ClusterNode): PartitionCounts | undefined {
    return this.reportsClusterTotals(node) ? this.partitions : undefined;
  }

  /** The number of registered brokers in this state. */
  brokerCount(state: 'active' | 'fenced'): number {
    const brokers = this.view.nodes().filter((node) => isBroker(node) && node.registered);
    return brokers.filter((node) => isAlive(node) === (state === 'active')).length;
  }

  /**
   * A meter that counts events since the start of the node's process.
   * @param eventType the value of the JMX attribute EventType
   * @param marksOf selects the events to count. A mark is a number of events at one moment
   */
  meter({ id }: ClusterNode, eventType: string, marksOf: (marks: NodeMarks) => readonly Mark[]): Meter {
    const marks = (this.nodeHistory ??= new NodeHistory(this.view)).marksOfNode(id);
    return new Meter(eventType, marks.sinceMs, this.view.nowMs, marksOf(marks));
  }

  /** Partitions that the broker leads while they are reassigned. */
  reassigningCount({ id }: ClusterNode): number {
    let count = 0;
    for (const page of this.view.reassigningPartitions()) count += page.filter(({ leader }) => leader === id).length;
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

  /** The broker's largest lag in any partition: the records from its log end to the leader's high watermark. */
  maxLag({ id }: ClusterNode): number {
    const { view } = this;
    let largestLag = 0;
    // `hasNoLogs` is a shortcut for a cluster in which no record was ever written.
    for (const partition of view.hasNoLogs() ? [] : view.partitionsWithLogsOn(id)) {
      if (partition.leader === id || !hasActiveLeader(view, partition)) continue;
      const logs = view.replicaLogs(partition);
      const { highWatermark } = logs.get(partition.leader) ?? emptyLog(partition.leader);
      largestLag = Math.max(largestLag, highWatermark - (logs.get(id) ?? emptyLog(id)).endOffset);
    }
    return largestLag;
  }
}
