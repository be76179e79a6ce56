import { toBytes, toText } from '../../base/bytes';
import { datedMs, isDated } from '../../base/protocol/timestamp';
import { logAfterAppend } from '../log/pastLogs';
import { type Segment, segmentsOf } from '../log/segments';
import { lastModifiedMs } from '../log/writeTimes';
import type { Deletion, ReplicaLog } from '../model/log';
import type { AppendRecord, ReplicaLogsRecord } from '../model/records';
import { epochAt } from '../rules/lineage';
import type { LoggedCluster } from './loggedCluster';
import { type LoggedNode, type LoggedPartition, type Replica, replicaLogOf } from './state';
import { logShrinkOfOldLeader } from './unansweredShrinks';

// What a broker logs about the files of its replicas: kafka.log.UnifiedLog. A segment is identified by its base offset.

interface SegmentFile extends Segment {
  readonly fileName: string;
  readonly modifiedMs: number;
  readonly isDated: boolean;
  readonly largestMs: number;
}

/** The segments of a replica's log. Pass `log` to get the segments of another state of that log. */
export function segmentFilesOf(cluster: LoggedCluster, replica: Replica, log = replica.log): readonly SegmentFile[] {
  return [...segmentsOf(cluster.view, replica.topicPartition, log)].map((segment) => ({
    ...segment,
    fileName: String(segment.baseOffset).padStart(20, '0'),
    modifiedMs: lastModifiedMs(cluster.view, replica.topicPartition, log, segment) ?? cluster.nowMs,
    isDated: isDated(segment.maxTimestampMs),
    largestMs: datedMs(segment.maxTimestampMs),
  }));
}

/** A leader appends a batch, which may begin a new segment. */
export function logAppend(record: AppendRecord, cluster: LoggedCluster): void {
  const partition = cluster.partitionOf(record);
  if (!partition) return;
  const { leader: writerId, leaderEpoch: epoch, baseOffset: startOffset } = record;
  const before = replicaLogOf(partition, writerId);
  const endOffset = record.lastOffset + 1;
  // Remember which replicas had the leader's whole log until this append.
  for (const id of partition.state.replicas) {
    if (replicaLogOf(partition, id).endOffset !== startOffset) continue;
    partition.caughtUpMs ??= new Map();
    partition.caughtUpMs.set(id, cluster.nowMs);
  }
  const range = { topicKey: partition.topicKey, partition: partition.partition, epoch, startOffset, endOffset };
  // The 'first' batch in `range` is the appended one. If it begins a new segment, remember its offset. `updateLog` logs
  // the roll for each replica.
  if (startOffset > before.firstSegment && cluster.view.batchPositionAt('first', range)?.segment === startOffset) {
    partition.rollOffsets ??= [];
    partition.rollOffsets.push(startOffset);
  }
  updateLog(cluster, partition, logAfterAppend(before, record));
  // The writer has missed an election, so no follower fetches from it. It tries to shrink the ISR, and fails.
  if (writerId !== partition.state.leader) logShrinkOfOldLeader(cluster, partition, writerId);
}

/** Replicas have fetched, truncated or deleted records. */
export function logReplicaLogs(record: ReplicaLogsRecord, cluster: LoggedCluster): void {
  const partition = cluster.partitionOf(record);
  if (!partition) return;
  const peer = { id: partition.state.leader };
  for (const log of record.logs) {
    const replica = cluster.nodes.get(log.broker)?.localReplicas.get(partition);
    const truncationOffset = record.truncations?.find(({ broker }) => broker === log.broker)?.fromOffset;
    // A log without records has no leader epoch to compare. The follower learns only from a failed fetch that it is
    // ahead of the leader.
    if (replica && truncationOffset !== undefined && replica.log.startOffset === replica.log.endOffset)
      cluster.writeForReplica(replica, 'ahead-of-leader', {
        peer,
        offset: log.endOffset,
        files: segmentFilesOf(cluster, replica),
      });
    else if (replica && truncationOffset !== undefined) {
      const truncatedLog = { ...replica.log, endOffset: truncationOffset };
      const truncatedSegment = segmentFilesOf(cluster, replica, truncatedLog).at(-1)!;
      // If the logs have no epoch in common, the leader answers with the epoch that the follower asked for.
      const commonEpoch = epochAt(replica.log, Math.max(0, truncationOffset - 1)) ?? replica.lastEpoch;
      const losesCommitted = replica.log.highWatermark > truncationOffset;
      const leaderWatermark = Math.min(replica.log.endOffset, replicaLogOf(partition, peer.id).highWatermark);
      const watermarkSegment = segmentFilesOf(cluster, replica, {
        ...replica.log,
        endOffset: replica.log.highWatermark,
      }).at(-1);
      // Kafka 2.8 lowers the high watermark in two steps: to the leader's value, and then to the truncation offset.
      const dropsToLeaderWatermark = leaderWatermark < replica.log.highWatermark;
      cluster.writeForReplica(replica, 'truncates', {
        peer,
        offset: truncationOffset,
        commonEpoch,
        losesCommitted,
        truncatedSegment,
        leaderWatermark,
        watermarkSegment,
        dropsToLeaderWatermark,
        dropsToTruncationOffset: leaderWatermark > truncationOffset,
      });
    }
    // `log` is the new state and `replica.log` the old one. A follower that is behind the leader's log start offset
    // deletes its whole log.
    if (replica && log.startOffset > replica.log.endOffset)
      cluster.writeForReplica(replica, 'starts-anew', {
        peer,
        offset: log.startOffset,
        files: segmentFilesOf(cluster, replica),
      });
    else if (replica && !record.compaction) logDeletion(cluster, replica, log, record.deletion);
    updateLog(cluster, partition, log);
  }
}

function updateLog(cluster: LoggedCluster, partition: LoggedPartition, log: ReplicaLog): void {
  const replica = cluster.nodes.get(log.broker)?.localReplicas.get(partition);
  for (const offset of partition.rollOffsets ?? [])
    if (replica && offset >= replica.log.endOffset && offset > log.firstSegment && offset < log.endOffset)
      cluster.writeForReplica(replica, 'rolls', { offset });
  partition.logs ??= new Map();
  partition.logs.set(log.broker, log);
}

function logDeletion(cluster: LoggedCluster, replica: Replica, log: ReplicaLog, deletion?: Deletion): void {
  // `config` is the retention setting that caused the deletion, if there is one.
  const { config } = deletion ?? {};
  const offset = log.startOffset;
  if (!config && offset > replica.log.startOffset)
    cluster.writeForReplica(replica, 'start-raised', {
      offset,
      isLeader: log.broker === replica.topicPartition.state.leader,
    });
  if (log.firstSegment <= replica.log.firstSegment) return;
  const allFiles = segmentFilesOf(cluster, replica);
  const files = allFiles.filter(({ baseOffset }) => baseOffset < log.firstSegment);
  if (files.length === allFiles.length) cluster.writeForReplica(replica, 'rolls', { offset: log.firstSegment });
  if (config) {
    let bytesLeft = allFiles.reduce((sum, { bytes }) => sum + bytes, 0);
    const retention = { limit: config.value, isSize: config.name === 'retention.bytes', offset };
    for (const file of files) {
      bytesLeft -= file.bytes;
      const progress = { bytesLeft, isFirst: file === files[0], isLast: file === files.at(-1) };
      cluster.writeForReplica(replica, 'segment-expires', { ...file, ...retention, ...progress });
    }
  } else cluster.writeForReplica(replica, 'segments-below-start', { offset, files });
  cluster.schedule(replica.node, deleteDelayMs(cluster, replica.node), () => deleteFiles(cluster, replica, files, ''));
}

/** LogManager.asyncDelete: the broker renames the folders, and deletes them later. */
export function deleteLogs(cluster: LoggedCluster, node: LoggedNode, replicas: readonly Replica[]): void {
  for (const { topicPartition } of replicas) node.localReplicas.delete(topicPartition);
  if (!cluster.wouldLog(node, 'log-renamed') && !cluster.wouldLog(node, 'file-deleted')) return;
  const renamed = replicas.map((replica) => {
    // Kafka uses a random suffix. We compute it from the topic id.
    const suffix = `.${toText(toBytes(replica.topicPartition.topicId, 'base64url'), 'hex')}-delete`;
    cluster.writeForReplica(replica, 'log-renamed', { suffix });
    return { replica, suffix, log: replica.log };
  });
  cluster.schedule(node, deleteDelayMs(cluster, node), () => {
    for (const { replica, suffix, log } of renamed) {
      const files = segmentFilesOf(cluster, replica, log);
      cluster.writeForReplica(replica, 'log-deleting', { files });
      deleteFiles(cluster, replica, files, suffix);
      cluster.writeForReplica(replica, 'log-deleted', { suffix });
    }
  });
}

/** @param suffix the end of the folder's name if the folder was renamed for deletion; otherwise empty */
function deleteFiles(cluster: LoggedCluster, replica: Replica, files: readonly SegmentFile[], suffix: string): void {
  cluster.writeForReplica(replica, 'files-deleting', { files });
  // After a roll, the new segment has no offset index file until its first record is written.
  for (const { fileName, bytes, baseOffset } of files) {
    cluster.writeForReplica(replica, 'file-deleted', { fileName, suffix, lacksIndex: bytes === 0 && baseOffset > 0 });
  }
}

function deleteDelayMs(cluster: LoggedCluster, node: LoggedNode): number {
  return cluster.numberSetting(node, 'log.segment.delete.delay.ms', 60_000);
}
