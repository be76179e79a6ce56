import { aliveBrokerIds } from '../../../sim/model/liveness';
import { emptyLog, type ReplicaLog } from '../../../sim/model/log';
import { logDirsOf } from '../../../sim/model/logDirs';
import type { Turn } from '../../../sim/model/turn';
import {
  markDirFailed,
  overwriteLogs,
  placeReplicaInDir,
  startThrottledFetch,
} from '../../../sim/operations/copiedState';
import type { SavedCluster } from './savedCluster';

// `kafka-lab init --like` copies a real cluster, the "original". A SavedCluster has all that is known about it.

/** Gives the replicas of the selected topics the offsets and sizes that they have in the original cluster. */
export function setLogs(turn: Turn, cluster: SavedCluster, isSelected: (topic: string) => boolean): void {
  const ends = logEnds(cluster);
  for (const [name, { partitions }] of cluster.topics) {
    if (!isSelected(name)) continue;
    const { topicId } = turn.topic(name)!;
    for (const [partitionId, partition] of partitions) {
      const key = `${name}-${partitionId}`;
      const { replicas, leader, isr, elr, addingReplicas } = { ...partition, ...cluster.reassignments.get(key) };
      const sizeOn = (id: number) =>
        cluster.logDirs
          .get(id)
          ?.find(({ sizes }) => sizes.has(key))
          ?.sizes.get(key);
      const fullSize = sizeOn(leader) ?? Math.max(0, ...replicas.map((id) => sizeOn(id) ?? 0));
      const startOffset = cluster.offsets.earliest.get(key) ?? 0;
      // A log with bytes has at least one record, even if its offsets are not known.
      const end = Math.max(ends.get(key) ?? 0, startOffset, Math.sign(fullSize));
      if (end === 0) continue;
      const logs = replicas.map((id): ReplicaLog => {
        const isNew = addingReplicas.includes(id) && !isr.includes(id);
        const bytes = sizeOn(id) ?? (isNew ? 0 : fullSize);
        const isBehind = !isr.includes(id) && !elr.includes(id) && bytes < fullSize;
        // Clients see only the leader's offsets. The size of a follower shows how much it has copied.
        const endOffset = isBehind ? startOffset + Math.floor(((end - startOffset) * bytes) / fullSize) : end;
        if (endOffset === 0 || (isNew && bytes === 0)) return emptyLog(id);
        return {
          ...emptyLog(id),
          startOffset,
          endOffset,
          highWatermark: endOffset,
          // The replica's end offset as the leader knows it from the last fetch.
          fetchedOffset: endOffset,
          // The base offset of the oldest segment. It must be below the end offset, or the log would count as empty.
          firstSegment: Math.min(startOffset, endOffset - 1),
          // The records are not copied. `original` keeps only the end offset and the size of the real log.
          ...(bytes > 0 && { original: { endOffset, bytes } }),
        };
      });
      overwriteLogs(turn, topicId, partitionId, logs);
    }
  }
}

/**
 * The log end offset of each partition. Both kafka-get-offsets and kafka-consumer-groups print it. If they differ, the
 * higher offset is the newer one, because a log only grows.
 */
function logEnds({ groups, offsets }: SavedCluster): ReadonlyMap<string, number> {
  const ends = new Map(offsets.latest);
  for (const { topic, partition, offset: committed = 0, endOffset } of [...groups.values()].flat()) {
    const key = `${topic}-${partition}`;
    ends.set(key, Math.max(ends.get(key) ?? 0, endOffset ?? offsets.latest.get(key) ?? committed));
  }
  return ends;
}

/** Puts replicas into the directories that they have in the original, if a broker has several directories. */
export function assignLogDirs(turn: Turn, { logDirs, topics }: SavedCluster): void {
  for (const broker of turn.nodes()) {
    const { id: brokerId } = broker;
    const dirs = logDirs.get(brokerId)?.filter(({ path }) => logDirsOf(broker).includes(path)) ?? [];
    if (dirs.length < 2) continue;
    for (const { topic, topicId, partition } of turn.replicaLocations(brokerId)) {
      // A failed directory does not list its replicas. If no directory lists this replica, its ISR state decides
      // (`hasFailed !== isInSync`): in the ISR it gets a working directory, and outside the ISR a failed one.
      const isInSync = topics.get(topic)!.partitions.get(partition)!.isr.includes(brokerId);
      const dir = (
        dirs.find(({ sizes }) => sizes.has(`${topic}-${partition}`)) ??
        dirs.find(({ hasFailed }) => hasFailed !== isInSync)
      )?.path;
      if (dir) placeReplicaInDir(turn, brokerId, topicId, partition, dir);
    }
  }
}

/**
 * Copies the failures of log directories from the original cluster. If a broker has replicas to copy under a
 * replication throttle, this function starts its next throttled fetch.
 */
export function setFailedDirsAndThrottledFetches(turn: Turn, { logDirs }: SavedCluster): void {
  for (const broker of aliveBrokerIds(turn)) {
    for (const { path: dir, hasFailed } of logDirs.get(broker) ?? [])
      if (hasFailed && logDirsOf(turn.node(broker)!).includes(dir)) markDirFailed(turn, broker, dir);
    startThrottledFetch(turn, broker);
  }
}
