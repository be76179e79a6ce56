import { describeQuorum, type QuorumDescription } from '../cluster/kraft/describeQuorum';
import { checkQuorumTimeoutMs } from '../cluster/kraft/quorum';
import { heldEpoch } from '../cluster/zookeeper/sessions';
import { isServed } from '../log/replication';
import type { ClusterNode } from '../model/cluster';
import { isAlive, isBroker, isController } from '../model/liveness';
import { emptyLog } from '../model/log';
import type { StoredCluster } from '../model/storedCluster';
import { type Mark, Meter } from './meter';
import { NodeHistory, type NodeMarks } from './nodeMarks';
import { PartitionCounts } from './partitionCounts';

/**
 * What the metrics are computed from, at one moment of the cluster. Each part is read when a metric first needs it, and
 * serves all nodes.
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

  /** The node is the active controller: of the quorum, or the broker that ZooKeeper's brokers elected. */
  isActiveController(node: ClusterNode): boolean {
    const { view } = this;
    const { id, lostSinceMs } = isController(node) ? view.controller.quorum.leader(view) : view.activeController();
    // A KRaft leader without a majority resigns, even if no successor can be elected.
    if (isController(node) && lostSinceMs !== null && view.nowMs >= lostSinceMs + checkQuorumTimeoutMs(view))
      return false;
    // A controller without ZooKeeper does not learn that its session has expired.
    const isCutOff = node.sessionCutSinceMs !== undefined && node.incarnationRegistered && !isController(node);
    return id === node.id || (isCutOff && heldEpoch(view, node) !== undefined);
  }

  /** Whether the node reports counts of the whole cluster. With ZooKeeper only the active controller does. */
  countsCluster(node: ClusterNode): boolean {
    return isController(node) || this.isActiveController(node);
  }

  /** The counts of all partitions, if the node reports them. */
  countedBy(node: ClusterNode): PartitionCounts | undefined {
    return this.countsCluster(node) ? this.partitions : undefined;
  }

  /** Brokers that the controller knows and that are fenced, or not. */
  brokersThatAre(state: 'active' | 'fenced'): number {
    const brokers = this.view.nodes().filter((node) => isBroker(node) && node.registered);
    return brokers.filter((node) => isAlive(node) === (state === 'active')).length;
  }

  /** A meter of a node; it counts from the start of the process. */
  meter({ id }: ClusterNode, eventType: string, marksOf: (marks: NodeMarks) => readonly Mark[]): Meter {
    const marks = (this.nodeHistory ??= new NodeHistory(this.view)).of(id);
    return new Meter(eventType, marks.sinceMs, this.view.nowMs, marksOf(marks));
  }

  /** Partitions that the broker leads while they are reassigned. */
  reassigning({ id }: ClusterNode): number {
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

  /** Records up to its leader's high watermark that the broker lacks, in the partition where it lacks most. */
  maxLag({ id }: ClusterNode): number {
    const { view } = this;
    let most = 0;
    for (const partition of view.hasNoLogs() ? [] : view.partitionsWithLogsOn(id)) {
      if (partition.leader === id || !isServed(view, partition)) continue;
      const logs = view.replicaLogs(partition);
      const { highWatermark } = logs.get(partition.leader) ?? emptyLog(partition.leader);
      most = Math.max(most, highWatermark - (logs.get(id) ?? emptyLog(id)).endOffset);
    }
    return most;
  }
}
