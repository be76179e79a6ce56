import { groupBy } from '../../base/protocol/perTopic';
import type { Message } from '../../base/text/phrase';
import { futureReplicasOn } from '../log/dirMoves';
import type { ClusterNode, Partition } from '../model/cluster';
import { isBroker, isConsideredAlive } from '../model/liveness';
import { logDirsOf, metadataDirOf } from '../model/logDirs';
import { faultRecord } from '../model/records';
import type { BrokerDir, CopyProgress, FutureReplica, ReplicaLocation } from '../model/replicaDirs';
import type { ClusterView, Turn } from '../model/turn';
import { cordonedDirsOf } from './cordons';
import { setProcess } from './processes';

/** Live brokers with several log directories. Only for these brokers do we store the directory of each replica. */
export function brokersWithMultipleDirs(view: ClusterView): readonly ClusterNode[] {
  return view.nodes().filter((node) => isBroker(node) && isConsideredAlive(node) && logDirsOf(node).length > 1);
}

/**
 * A broker creates its missing replicas. Each goes to the live directory with the fewest replicas
 * (kafka.log.LogManager.nextLogDirs). Future replicas count too: these are the copies of replicas that are moving to
 * the directory. A cordoned directory gets none. If all are cordoned, the first one gets them.
 * @param topicIds the topics that have changed. If it is undefined, all replicas of the broker are checked
 */
export function createReplicas(turn: Turn, broker: ClusterNode, topicIds?: Iterable<string>): void {
  const replicas = topicIds
    ? [...topicIds].flatMap((topicId) => turn.replicaLocations(broker.id, topicId))
    : turn.replicaLocations(broker.id);
  const missing = replicas.filter(({ dir }) => dir === null);
  if (missing.length === 0) return;
  const failed = turn.failedDirs(broker.id);
  const countByDir = turn.replicaCountByDir(broker.id);
  const copies = futureReplicasOn(turn, broker.id);
  const liveDirs = logDirsOf(broker).filter((dir) => !failed.has(dir));
  const cordoned = cordonedDirsOf(turn, broker);
  const openDirs = liveDirs.filter((dir) => !cordoned.includes(dir));
  const counts = (openDirs.length > 0 ? openDirs : liveDirs.slice(0, 1)).map((dir) => ({
    dir,
    replicas: (countByDir.get(dir) ?? 0) + copies.filter((copy) => copy.dir === dir).length,
  }));
  const assigned = inCreationOrder(turn, broker.id, missing).map((replica) => {
    const emptiest = counts.reduce((best, each) => (each.replicas < best.replicas ? each : best));
    emptiest.replicas++;
    return { ...replica, dir: emptiest.dir };
  });
  const topicAndDir = ({ topicId, dir }: ReplicaLocation) => `${topicId} ${dir}`;
  for (const group of groupBy(assigned, topicAndDir).values())
    turn.emit({
      type: 'AssignReplicasToDirsRecord',
      brokerId: broker.id,
      topicId: group[0]!.topicId,
      dir: group[0]!.dir,
      partitions: group.map(({ partition }) => partition),
    });
}

/** Leaders come first, then followers. The order within each of the two groups depends on the cluster's mode. */
function inCreationOrder(turn: Turn, brokerId: number, replicas: readonly ReplicaLocation[]): ReplicaLocation[] {
  const { replicaCreationOrder } = turn.controller.partitions;
  return [true, false].flatMap((isLeader) =>
    replicaCreationOrder(replicas.filter(({ leader }) => (leader === brokerId) === isLeader)),
  );
}

/**
 * Moves a replica to another directory of its broker (AlterReplicaLogDirs). The broker starts to copy the replica. If
 * it has no replica yet, it will create it there.
 * If this move replaces a cancelled one, pass the old move's progress as the last argument. The bytes that were already
 * copied still count for the throttle.
 */
export function moveReplica(
  turn: Turn,
  brokerId: number,
  partition: Partition,
  dir: string,
  { copiedMs, copiedBytes }: Omit<CopyProgress, 'endOffset'> = { copiedMs: turn.nowMs, copiedBytes: 0 },
): void {
  const { topicId, partition: partitionId } = partition;
  const future = { endOffset: 0, copiedMs, copiedBytes };
  turn.emit({
    type: 'AssignReplicasToDirsRecord',
    brokerId,
    topicId,
    dir,
    partitions: [partitionId],
    // `future` is the progress of the copy. `begins` marks the first record of the move.
    ...(partition.replicas.includes(brokerId) && { future, begins: true }),
  });
}

/** Cancels moves between a broker's directories. The replicas stay where they are. */
export function cancelReplicaMoves(turn: Turn, copies: readonly FutureReplica[]): void {
  for (const { brokerId, topicId, partition } of copies) {
    const dir = turn.replicaDir(turn.partitionById(topicId, partition)!, brokerId)!;
    // `kept` marks the record as a cancellation: `dir` is the replica's current directory.
    const record = { brokerId, topicId, dir, partitions: [partition], kept: true } as const;
    turn.emit({ type: 'AssignReplicasToDirsRecord', ...record });
  }
}

export function cancelMovesOfDir(turn: Turn, brokerId: number, lostDir: string): void {
  const source = ({ topicId, partition }: FutureReplica) =>
    turn.replicaDir(turn.partitionById(topicId, partition)!, brokerId);
  cancelReplicaMoves(
    turn,
    futureReplicasOn(turn, brokerId).filter((copy) => copy.dir === lostDir || source(copy) === lostDir),
  );
}

/**
 * A log directory of a running broker fails (ReplicaManager.handleLogDirFailure). The directory's replicas go offline,
 * and their partitions get other leaders when the controller learns of it. The broker continues with its other
 * directories. Its process ends if no directory is left, or if the failed directory has KRaft's metadata log.
 * @param kind `failed-dir` for a broken disk. `offline-dir` for a full disk; a restart of the broker ends this fault.
 */
export function failDir(
  turn: Turn,
  broker: ClusterNode,
  dir: string,
  kind: 'failed-dir' | 'offline-dir' = 'failed-dir',
): void {
  const failed = { broker: broker.id, dir };
  const isReported = canReportFailedDir(turn, broker);
  turn.emit({ ...faultRecord({ kind, ...failed }, turn.nowMs), ...(!isReported && { isUnreported: true }) });
  cancelMovesOfDir(turn, broker.id, dir);
  if (failedDirsProblem(turn, broker) !== undefined) setProcess(turn, broker, 'killed', { hasExitedWithError: true });
  else if (isReported) takeDirOffline(turn, failed);
  else turn.emit(faultRecord({ kind: 'unreported-dir', ...failed }, turn.nowMs));
}

/**
 * Whether the controller can learn of a broker's failed directory now. In KRaft, the broker names it in a heartbeat.
 * With ZooKeeper, the broker writes a znode, and the controller then asks the broker which replicas are offline.
 */
export function canReportFailedDir(view: ClusterView, broker: ClusterNode): boolean {
  const hasLinks = broker.sessionCutSinceMs === undefined && broker.metadataCutSinceMs === undefined;
  return broker.process === 'running' && hasLinks && view.controller.isAvailable(view);
}

/** The controller learns of a directory that failed while the broker could not reach it. */
export function reportFailedDir(turn: Turn, failed: BrokerDir): void {
  turn.emit({ ...faultRecord({ kind: 'unreported-dir', ...failed }, null), struck: true });
  takeDirOffline(turn, failed);
}

function takeDirOffline(turn: Turn, { broker, dir }: BrokerDir): void {
  const isInDir = (partition: Partition): boolean => turn.replicaDir(partition, broker) === dir;
  turn.controller.partitions.takeReplicasOffline(turn, broker, isInDir);
}

/** Returns an error message if a broker cannot run with its remaining log directories. */
export function failedDirsProblem(view: ClusterView, broker: ClusterNode): Message | undefined {
  const failed = view.failedDirs(broker.id);
  const metadataDir = metadataDirOf(broker);
  if (metadataDir !== undefined && failed.has(metadataDir))
    return ['{0}, where it keeps the metadata log, has failed', metadataDir];
  return logDirsOf(broker).every((dir) => failed.has(dir)) ? ['all of its log directories have failed'] : undefined;
}
