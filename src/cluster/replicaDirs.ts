import { copiesOn } from '../log/dirMoves';
import type { ClusterNode, Partition } from '../model/cluster';
import { faultRecord } from '../model/faults';
import { isAlive, isBroker } from '../model/liveness';
import { logDirsOf, metadataDirOf } from '../model/logDirs';
import type { CopyProgress, FutureReplica, ReplicaLocation } from '../model/replicaDirs';
import type { ClusterView, Turn } from '../model/turn';
import { setProcess } from './processes';

/** Live brokers with several log directories. Only for these brokers do we store the directory of each replica. */
export function brokersWithDirs(view: ClusterView): readonly ClusterNode[] {
  return view.nodes().filter((node) => isBroker(node) && isAlive(node) && logDirsOf(node).length > 1);
}

/**
 * A broker creates its missing replicas. Each goes to the live directory with the fewest replicas, copies included
 * (kafka.log.LogManager.nextLogDirs).
 * @param topics ids of the changed topics; without them all replicas of the broker are checked
 */
export function createReplicas(turn: Turn, broker: ClusterNode, topics?: Iterable<string>): void {
  const places = topics
    ? [...topics].flatMap((topic) => turn.replicaPlaces(broker.id, topic))
    : turn.replicaPlaces(broker.id);
  const missing = places.filter(({ dir }) => dir === null);
  if (missing.length === 0) return;
  const failed = turn.failedDirs(broker.id);
  const countByDir = turn.replicasByDir(broker.id);
  const copies = copiesOn(turn, broker.id);
  const counts = logDirsOf(broker)
    .filter((dir) => !failed.has(dir))
    .map((dir) => ({ dir, replicas: (countByDir.get(dir) ?? 0) + copies.filter((copy) => copy.dir === dir).length }));
  const byTopicAndDir = new Map<string, ReplicaLocation[]>();
  for (const place of inCreationOrder(turn, broker.id, missing)) {
    const emptiest = counts.reduce((best, each) => (each.replicas < best.replicas ? each : best));
    emptiest.replicas++;
    const key = `${place.topicId} ${emptiest.dir}`;
    const group = byTopicAndDir.get(key);
    if (group) group.push(place);
    else byTopicAndDir.set(key, [place]);
  }
  for (const [key, group] of byTopicAndDir)
    turn.emit({
      type: 'AssignReplicasToDirsRecord',
      brokerId: broker.id,
      topicId: group[0]!.topicId,
      dir: key.slice(key.indexOf(' ') + 1),
      partitions: group.map(({ partition }) => partition),
    });
}

/** Replicas that the broker leads come first. Otherwise they have the order in which the broker learns of them. */
function inCreationOrder(turn: Turn, brokerId: number, places: readonly ReplicaLocation[]): readonly ReplicaLocation[] {
  const { orderOfMaking } = turn.controller.partitions;
  return [true, false].flatMap((leads) =>
    orderOfMaking(places.filter(({ leader }) => (leader === brokerId) === leads)),
  );
}

/**
 * Moves a replica to another directory of its broker (AlterReplicaLogDirs). The broker starts to copy the replica. If
 * it has no replica yet, it will create it there.
 * The last parameter is the state of a cancelled copy, which still counts for the broker's quota.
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
    ...(partition.replicas.includes(brokerId) && { future, begins: true }),
  });
}

/** Cancels a broker's copies. The replicas stay in their directories. */
export function cancelCopies(turn: Turn, copies: readonly FutureReplica[]): void {
  for (const { brokerId, topicId, partition } of copies) {
    const dir = turn.replicaDir(turn.partitionById(topicId, partition)!, brokerId)!;
    const record = { brokerId, topicId, dir, partitions: [partition], kept: true } as const;
    turn.emit({ type: 'AssignReplicasToDirsRecord', ...record });
  }
}

/** Cancels copies from or to a lost directory. */
export function cancelMovesOfDir(turn: Turn, brokerId: number, lostDir: string): void {
  const source = ({ topicId, partition }: FutureReplica) =>
    turn.replicaDir(turn.partitionById(topicId, partition)!, brokerId);
  cancelCopies(
    turn,
    copiesOn(turn, brokerId).filter((copy) => copy.dir === lostDir || source(copy) === lostDir),
  );
}

/**
 * A log directory of a running broker fails (ReplicaManager.handleLogDirFailure). Its replicas go offline and other
 * brokers lead. The broker continues with its other directories. Its process ends if it has none left or, in KRaft, if
 * the directory has the metadata log.
 */
export function failDir(
  turn: Turn,
  broker: ClusterNode,
  dir: string,
  kind: 'failed-dir' | 'offline-dir' = 'failed-dir',
): void {
  turn.emit(faultRecord({ kind, broker: broker.id, dir }, turn.nowMs));
  cancelMovesOfDir(turn, broker.id, dir);
  if (whyDirsAreTooFew(turn, broker) !== undefined) setProcess(turn, broker, 'killed');
  else if (turn.controller.isAvailable(turn))
    turn.controller.partitions.loseReplicas(
      turn,
      broker.id,
      (partition) => turn.replicaDir(partition, broker.id) === dir,
    );
}

/** kafka-lab's own error message if a broker cannot run with its remaining log directories. */
export function whyDirsAreTooFew(view: ClusterView, broker: ClusterNode): string | undefined {
  const failed = view.failedDirs(broker.id);
  const metadataDir = metadataDirOf(broker);
  if (metadataDir !== undefined && failed.has(metadataDir))
    return `${metadataDir}, where it keeps the metadata log, has failed`;
  return logDirsOf(broker).every((dir) => failed.has(dir)) ? 'all of its log directories have failed' : undefined;
}
