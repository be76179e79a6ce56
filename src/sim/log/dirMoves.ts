import { hasOldEffect } from '../../base/oldEffects';
import type { ClusterNode } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import { reachesController } from '../model/linkedNodes';
import { isSameIncarnation } from '../model/liveness';
import { emptyLog } from '../model/log';
import type { AssignReplicasToDirsRecord } from '../model/records';
import type { FutureReplica } from '../model/replicaDirs';
import type { ClusterView, Turn } from '../model/turn';
import { allowedBurstBytes, pauseMs } from '../rules/throttle';
import { dynamicRate } from './replicationThrottle';
import { batchPositions, bytesOfLog } from './segments';

/*
 * A broker moves a replica to another log directory by copying it (KIP-113). Kafka calls the unfinished copy a future
 * replica. A quota limits the speed: replica.alter.log.dirs.io.max.bytes.per.second.
 */

/** A broker's future replicas, sorted by topic and partition. */
export function futureReplicasOn(view: ClusterView, brokerId: number): readonly FutureReplica[] {
  return view.futureReplicas().filter((copy) => copy.brokerId === brokerId);
}

/** The size of a future replica, and the number of records that still have to be copied. */
export function futureReplicaStatus(
  view: ClusterView,
  copy: FutureReplica,
): { readonly bytes: number; readonly lag: number } {
  const { partition, log } = sourceOf(view, copy);
  const endOffset = Math.min(copy.endOffset, log.endOffset);
  return { bytes: bytesOfLog(view, partition, { ...log, endOffset }), lag: log.endOffset - endOffset };
}

/**
 * The cluster time (ms) at which the quota allows the broker's next fetch for its future replicas. Undefined if the
 * broker has no future replicas or does not run. In KRaft (`tracksReplicaDirs`) it is also undefined while the broker
 * reaches no controller.
 */
export function nextCopyMs(view: ClusterView, broker: ClusterNode): number | undefined {
  const copies = futureReplicasOn(view, broker.id);
  if (copies.length === 0 || !isSameIncarnation(broker)) return undefined;
  if (view.controller.partitions.tracksReplicaDirs && !reachesController(view, broker.id)) return undefined;
  const rate = copyRate(view, broker);
  // The last fetch was at the time `copiedMs`. The quota then pauses fetching, depending on the size of that fetch.
  return Math.max(...copies.map(({ copiedMs, copiedBytes }) => copiedMs + pauseMs(copiedBytes, rate)));
}

/**
 * A broker copies replicas into other directories, one after the other, until its quota stops it
 * (kafka.server.ReplicaAlterLogDirsThread). A complete copy replaces the replica. In KRaft the broker informs the
 * controller first. It replaces the replica only at its next fetch, which the quota may delay.
 */
export function copyReplicas(turn: Turn, broker: ClusterNode): void {
  const copies = futureReplicasOn(turn, broker.id);
  const fetchMaxBytes = brokerSetting(turn, broker, 'replica.fetch.max.bytes');
  const burstBytes = allowedBurstBytes(copyRate(turn, broker));
  // Copies that have begun come first.
  const queue = [...copies].sort((a, b) => Number(b.endOffset > 0) - Number(a.endOffset > 0));
  let copiedBytes = 0;
  for (const [index, copy] of queue.entries()) {
    const { endOffset, bytes, isWhole } = fetch(turn, copy, Math.max(fetchMaxBytes, burstBytes - copiedBytes));
    copiedBytes += bytes;
    const isThrottled = !isWhole || copiedBytes > burstBytes;
    const isDone = isWhole && !(isThrottled && turn.controller.partitions.tracksReplicaDirs);
    if (isDone) replaceWithCopy(turn, copy);
    if (!isThrottled) continue;
    // The quota is for the whole broker, so the bytes that were just copied also delay the next copy.
    const next = isDone ? queue[index + 1] : { ...copy, endOffset };
    if (next) emitAssignment(turn, next, { future: { endOffset: next.endOffset, copiedMs: turn.nowMs, copiedBytes } });
    return;
  }
}

function replaceWithCopy(turn: Turn, copy: FutureReplica): void {
  const { partition, log } = sourceOf(turn, copy);
  const oldLog = turn.replicaLogs(partition).get(copy.brokerId);
  emitAssignment(turn, copy, { moved: true });
  // The copy lacks the records before the log start offset, so the base offset of its `firstSegment` may be higher.
  if (oldLog && oldLog.firstSegment < log.firstSegment)
    turn.emit({ type: 'ReplicaLogsRecord', topicId: copy.topicId, partitionId: copy.partition, logs: [log] });
}

/** Stores that the replica is now in `dir` (`moved`), or the progress of its unfinished copy (`future`). */
function emitAssignment(
  turn: Turn,
  { brokerId, topicId, dir, partition }: FutureReplica,
  fields: Pick<AssignReplicasToDirsRecord, 'moved' | 'future'>,
): void {
  turn.emit({ type: 'AssignReplicasToDirsRecord', brokerId, topicId, dir, partitions: [partition], ...fields });
}

/**
 * Fetches the next batches that fit into `maxBytes`. The first batch is fetched even if it is larger. `isWhole` is true
 * if the copy has reached the end of the log. Otherwise the fetch counts as `maxBytes` for the quota.
 */
function fetch(view: ClusterView, copy: FutureReplica, maxBytes: number) {
  const { partition, log } = sourceOf(view, copy);
  let bytes = 0;
  for (const batch of batchPositions(view, partition, log, Math.max(copy.endOffset, log.firstSegment))) {
    if (bytes > 0 && bytes + batch.bytes > maxBytes)
      return { endOffset: batch.baseOffset, bytes: maxBytes, isWhole: false };
    bytes += batch.bytes;
  }
  return { endOffset: log.endOffset, bytes, isWhole: true };
}

/**
 * The replica that is copied. In the returned log, the first segment begins at the log start offset, because earlier
 * records cannot be fetched.
 */
function sourceOf(view: ClusterView, { topicId, partition: partitionId, brokerId }: FutureReplica) {
  const partition = view.partitionById(topicId, partitionId)!;
  const log = view.replicaLogs(partition).get(brokerId) ?? emptyLog(brokerId);
  return { partition, log: { ...log, firstSegment: Math.max(log.firstSegment, log.startOffset) } };
}

const unlimitedRate = 2 ** 63;

/** The rate at which a broker may copy between its directories, bytes/s. */
function copyRate(view: ClusterView, broker: ClusterNode): number {
  const name = 'replica.alter.log.dirs.io.max.bytes.per.second';
  if (hasOldEffect(view, 'staticRateLimitsDirMoves')) return brokerSetting(view, broker, name);
  return dynamicRate(view, broker.id, name) ?? unlimitedRate;
}
