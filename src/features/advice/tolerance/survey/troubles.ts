import { unsavedRecords } from '../../../../sim/log/pageCaches';
import { isCatchingUp } from '../../../../sim/model/catchUp';
import type { ClusterNode, Partition } from '../../../../sim/model/cluster';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { isLinked } from '../../../../sim/model/linkedNodes';
import {
  isBroker,
  isConsideredAlive,
  isController,
  isHeartbeating,
  isSameIncarnation,
} from '../../../../sim/model/liveness';
import type { ReplicaLog } from '../../../../sim/model/log';
import type { ClusterView } from '../../../../sim/model/turn';
import { reachesBroker } from '../../../../sim/model/wrongAddresses';
import { commonEndOffset, epochAt } from '../../../../sim/rules/lineage';
import type { RecordPlace, SmallProcess, Trouble } from '../model/shape';
import type { AwaitedAcks } from '../terms';

/** Reads what is wrong with the nodes of a partition now, and where its records are. */
export class TroubleReader {
  readonly hasCuts: boolean;
  private readonly nodes: ReadonlyMap<number, ClusterNode>;
  private readonly isCopy: boolean;
  /** For each partition with records in a page cache, the first such offset on each broker. */
  private unsaved: ReadonlyMap<string, ReadonlyMap<number, number>> | undefined;

  constructor(private readonly view: ClusterView) {
    this.nodes = new Map(view.nodes().map((node) => [node.id, node]));
    this.hasCuts = view.cuts().length > 0;
    this.isCopy = knowledgeOf(view) !== undefined;
  }

  /** Whether the process runs, and a broker has registered since its start. */
  isServing(id: number): boolean {
    const node = this.nodes.get(id);
    return node !== undefined && (isBroker(node) ? isSameIncarnation(node) : node.process === 'running');
  }

  /** The partition as a broker knows it. */
  private viewOf(id: number, partition: Partition): Partition {
    return (this.hasCuts && this.isServing(id) && this.view.partitionKnownTo(id, partition)) || partition;
  }

  /**
   * Undefined if nothing is wrong with the node.
   * @param ids the members, in the order of their positions
   */
  troubleOf(partition: Partition, id: number, ids: readonly number[], hasReplica: boolean): Trouble | undefined {
    const node = this.nodes.get(id);
    const isServing = this.isServing(id);
    const hasSession = node !== undefined && (isBroker(node) ? isConsideredAlive(node) : isServing);
    const isInSync = partition.isr.includes(id);
    const isCutFromStore = node !== undefined && this.isCutFromStore(node);
    const cutTo = this.hasCuts ? [...ids.keys()].filter((position) => this.isCut(id, ids[position]!)) : [];
    const oldView = this.oldViewOf(partition, id, ids);
    const isCutOff = isCutFromStore || cutTo.length > 0 || oldView !== undefined;
    // A running replica that could join the ISR but has not stays behind until a repair.
    const lags = isServing && hasSession && !isInSync && !isCutOff && this.isServing(partition.leader);
    const isSlow =
      hasReplica &&
      (lags ||
        isCatchingUp(this.view, partition, id) ||
        this.view.faultSinceMs('slow-follower', String(id)) !== undefined);
    if (isServing && hasSession && isInSync === hasReplica && !isSlow && !isCutOff) return undefined;
    const outside = partition.elr.includes(id) ? 'elr' : 'none';
    return {
      process: this.processOf(node, hasSession),
      hasSession,
      silentRank: this.silentRankOf(node, ids),
      membership: isInSync ? 'isr' : outside,
      isLastKnownLeader: partition.lastKnownElr.includes(id),
      isSlow,
      oldView,
      isCutFromStore,
      cutTo,
    };
  }

  private processOf(node: ClusterNode | undefined, hasSession: boolean): SmallProcess {
    if (!node) return 'stopped';
    if (node.process === 'running') return this.isServing(node.id) ? 'running' : 'starting';
    return node.process === 'stopped' && (node.uncleanShutdown || hasSession) ? 'killed' : node.process;
  }

  private silentRankOf(node: ClusterNode | undefined, ids: readonly number[]): number {
    const isSilent = (each: ClusterNode | undefined): each is ClusterNode =>
      each !== undefined && isConsideredAlive(each) && !isHeartbeating(each);
    if (this.view.controller.quorum.brokersUseKraft || !isSilent(node)) return 0;
    const silent = ids.map((id) => this.nodes.get(id)).filter(isSilent);
    return silent.filter(({ lastContactMs }) => lastContactMs <= node.lastContactMs).length;
  }

  private oldViewOf(partition: Partition, id: number, ids: readonly number[]): Trouble['oldView'] {
    const known = this.viewOf(id, partition);
    if (known.leaderEpoch === partition.leaderEpoch) return undefined;
    const epochs = new Set(ids.map((each) => this.viewOf(each, partition).leaderEpoch));
    const age = [...epochs].filter((epoch) => epoch >= known.leaderEpoch && epoch < partition.leaderEpoch).length;
    return { age, leader: ids.indexOf(known.leader), isr: known.isr.map((each) => ids.indexOf(each)).sort() };
  }

  isCut(from: number, to: number): boolean {
    return from !== to && this.nodes.has(to) && !reachesBroker(this.view, from, to);
  }

  private isCutFromStore(node: ClusterNode): boolean {
    if (!this.hasCuts || !isBroker(node)) return false;
    const controllers = [...this.nodes.values()].filter(isController);
    if (controllers.some(isBroker)) return false;
    const reachesNone = controllers.length > 0 && !controllers.some(({ id }) => isLinked(this.view, node.id, id));
    return node.sessionCutSinceMs !== undefined || reachesNone;
  }

  /** Whether a running member of the ISR lacks the newest high watermark, and no leader can tell it. */
  lacksWatermark(partition: Partition, id: number): boolean {
    const { leader, isr, replicas } = partition;
    const isHealthy = !this.hasCuts && isr.length === replicas.length && isr.every((each) => this.isServing(each));
    if (this.isCopy || isHealthy || !isr.includes(id) || !this.isServing(id)) return false;
    const logs = this.view.replicaLogs(partition);
    const isLate = (replica: number): boolean => {
      const own = logs.get(replica);
      return (
        own !== undefined &&
        [...logs.values()].some(
          (other) => other.highWatermark > own.highWatermark && commonEndOffset(other, own) > own.highWatermark,
        )
      );
    };
    return isLate(id) && (!this.isServing(leader) || isLate(leader));
  }

  /** Where each of these replicas has the last acknowledged record. Undefined if there is none. */
  recordPlaces(partition: Partition, ids: readonly number[], acks: AwaitedAcks): readonly RecordPlace[] | undefined {
    // A copy of a real cluster does not know its records, so it assumes the worst.
    if (this.isCopy)
      return ids.map((id) => (partition.isr.includes(id) || partition.elr.includes(id) ? 'memory' : 'none'));
    const logs = this.view.replicaLogs(partition);
    // What a running leader lacks is lost already. A dead one may have lost records that the others still have.
    const leaderLog = this.isServing(partition.leader) ? [logs.get(partition.leader)] : undefined;
    const [last] = (leaderLog ?? [...logs.values()])
      .flatMap((log) => (log ? lastAcknowledged(log, acks) : []))
      .sort((one, other) => other.epoch - one.epoch || other.offset - one.offset);
    if (!last) return undefined;
    this.unsaved ??= new Map(unsavedRecords(this.view).map((each) => [keyOf(each.partition), each.firstOffsets]));
    const firstUnsavedOffsets = this.unsaved.get(keyOf(partition));
    return ids.map((id) => {
      const log = logs.get(id);
      if (!log || epochAt(log, last.offset) !== last.epoch) return 'none';
      return (firstUnsavedOffsets?.get(id) ?? Infinity) <= last.offset ? 'memory' : 'disk';
    });
  }
}

const keyOf = ({ topicId, partition }: Partition): string => `${topicId} ${partition}`;

/** With acks=1, the records above the high watermark are acknowledged too. */
function lastAcknowledged(log: ReplicaLog, acks: AwaitedAcks): readonly { epoch: number; offset: number }[] {
  const offset = (acks === 1 ? log.endOffset : log.highWatermark) - 1;
  const epoch = offset < log.startOffset ? undefined : epochAt(log, offset);
  return epoch === undefined ? [] : [{ epoch, offset }];
}
