import { concatBytes, dataView } from '../../../base/bytes';
import { batchSize, encodeBatch, type RecordBatch } from '../../../base/protocol/recordBatch';
import { datedMs } from '../../../base/protocol/timestamp';
import { producersAt } from '../../log/producers';
import { type AbortedTransaction, abortedTransactions, batchesOf } from '../../log/read';
import { type Indexes, indexesOf, indexIntervalOf } from '../../log/segmentFiles';
import { type Segment, segmentsOf } from '../../log/segments';
import { asRecordBatch } from '../../log/storedBatch';
import { lastModifiedMs } from '../../log/writeTimes';
import type { ClusterNode, Partition } from '../../model/cluster';
import type { ReplicaLog } from '../../model/log';
import { LogConfig } from '../../model/logConfig';
import { metadataDirOf } from '../../model/logDirs';
import type { ClusterView } from '../../model/turn';
import { knownEpochs } from '../../rules/lineage';
import { metadataFile, metadataPaths } from '../kraft/metadataFiles';
import {
  binaryFile,
  checkpointText,
  type DiskFile,
  type DiskFolder,
  type Entries,
  folderOf,
  textFile,
  unreadableFile,
} from './entries';

/** One broker's log of a partition. */
export interface Replica {
  readonly partition: Partition;
  readonly log: ReplicaLog;
}

export const metadataFolderName = '__cluster_metadata-0';

/** The metadata log has fixed settings and a fixed topic id. */
const metadataLog = { intervalBytes: 4096, maxIndexBytes: 10 * 1024 * 1024, topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' };

/** The sizes of the parts of Kafka's binary files. */
const bytesOf = { offsetEntry: 8, timeEntry: 12, abortedTransaction: 34, snapshotHeader: 10, producer: 46 };

/** The folder of a replica, such as orders-0. */
export function partitionFolder(view: ClusterView, node: ClusterNode, replica: Replica): DiskFolder {
  const { partition, log } = replica;
  return folderOf(node.processSinceMs, () => {
    const entries: Entries = {
      'leader-epoch-checkpoint': textFile(node.processSinceMs, () => epochsText(replica)),
      'partition.metadata': partitionMetadata(node, partition.topicId),
    };
    for (const segment of segmentsOf(view, partition, log))
      for (const [suffix, file] of Object.entries(segmentFiles(view, node, replica, segment)))
        entries[`${String(segment.baseOffset).padStart(20, '0')}.${suffix}`] = file;
    return entries;
  });
}

/** The folder of a KRaft node's metadata log. */
export function metadataFolder(view: ClusterView, node: ClusterNode): DiskFolder {
  const timeMs = node.processSinceMs;
  const folder = `${metadataDirOf(node)}/${metadataFolderName}/`;
  return folderOf(timeMs, () => {
    const paths = metadataPaths(view, node).filter((path) => path.startsWith(folder));
    const segment = paths[0]!.slice(folder.length, -'.log'.length);
    const batches = () => [...(metadataFile(view, paths[0]!, node) ?? [])];
    const maxBytes = isStoppedCleanly(node) ? undefined : metadataLog.maxIndexBytes;
    const indexes = indexFiles(timeMs, 0, maxBytes, () => metadataIndexes(batches(), maxBytes === undefined));
    return {
      ...Object.fromEntries(paths.map((path) => [path.slice(folder.length), metadataFileAt(view, node, path)])),
      [`${segment}.index`]: indexes.index,
      [`${segment}.timeindex`]: indexes.timeindex,
      'leader-epoch-checkpoint': textFile(timeMs, () => epochsOfBatches(batches())),
      'partition.metadata': partitionMetadata(node, metadataLog.topicId),
      'quorum-state': unreadableFile(timeMs),
    };
  });
}

/** The metadata log, a snapshot of it, or bootstrap.checkpoint. */
export function metadataFileAt(view: ClusterView, node: ClusterNode, path: string): DiskFile {
  return binaryFile(node.processSinceMs, () => encodeBatches(metadataFile(view, path, node) ?? []));
}

/** The indexes of the metadata log's only segment. */
export function metadataIndexes(batches: readonly RecordBatch[], isClosed: boolean): Indexes {
  return indexesOf(batches.map(withSize), metadataLog.intervalBytes, isClosed);
}

/** Aborted transactions whose end marker is in a segment. */
export function abortedIn(view: ClusterView, { partition, log }: Replica, segment: Segment): AbortedTransaction[] {
  return abortedTransactions(view, partition, log, segment.baseOffset, segment.endOffset).filter(
    ({ lastOffset }) => lastOffset < segment.endOffset,
  );
}

/** Whether the node has closed its logs, which flushes them and trims their indexes. */
export function isStoppedCleanly(node: ClusterNode): boolean {
  return node.process === 'stopped' && !node.uncleanShutdown;
}

function segmentFiles(view: ClusterView, node: ClusterNode, replica: Replica, segment: Segment): Entries {
  const { partition, log } = replica;
  const { baseOffset, endOffset, isActive } = segment;
  const timeMs = lastModifiedMs(view, partition, log, segment) ?? node.processSinceMs;
  const config = new LogConfig(view, partition.topic, node.id);
  const batches = () => Array.from(batchesOf(view, partition, log, baseOffset, endOffset), asRecordBatch);
  const isClosed = !isActive || isStoppedCleanly(node);
  const indexes = () =>
    indexesOf(batches().map(withSize), indexIntervalOf(view, partition, node.id, baseOffset), isClosed);
  const snapshotBytes = () =>
    bytesOf.snapshotHeader + bytesOf.producer * producersAt(view, partition, log, baseOffset).length;
  const aborted = abortedIn(view, replica, segment).length;
  return {
    log: binaryFile(
      timeMs,
      () => encodeBatches(batches()),
      () => segment.bytes,
    ),
    ...indexFiles(timeMs, baseOffset, isClosed ? undefined : config.number('segment.index.bytes'), indexes),
    ...(baseOffset > 0 && { snapshot: unreadableFile(timeMs, snapshotBytes) }),
    ...(aborted > 0 && { txnindex: unreadableFile(timeMs, () => aborted * bytesOf.abortedTransaction) }),
  };
}

/** @param maxBytes the length of an open index, whose free space reads as zeros. Undefined for a closed one */
function indexFiles(
  timeMs: number,
  baseOffset: number,
  maxBytes: number | undefined,
  indexes: () => Indexes,
): Record<'index' | 'timeindex', DiskFile> {
  const file = <Entry>(
    entryBytes: number,
    entries: () => readonly Entry[],
    write: (to: DataView, e: Entry) => void,
  ) => {
    const size = () => (maxBytes === undefined ? entries().length : Math.floor(maxBytes / entryBytes)) * entryBytes;
    const read = () => {
      const bytes = new Uint8Array(size());
      for (const [at, entry] of entries().entries())
        if (at * entryBytes < bytes.length) write(dataView(bytes.subarray(at * entryBytes)), entry);
      return bytes;
    };
    return binaryFile(timeMs, read, size);
  };
  return {
    index: file(
      bytesOf.offsetEntry,
      () => indexes().offsets,
      (to, { offset, position }) => {
        to.setInt32(0, offset - baseOffset);
        to.setInt32(4, position);
      },
    ),
    timeindex: file(
      bytesOf.timeEntry,
      () => indexes().times,
      (to, { timestampMs, offset }) => {
        to.setBigInt64(0, BigInt(datedMs(timestampMs)));
        to.setInt32(8, offset - baseOffset);
      },
    ),
  };
}

/** A follower knows only the epochs of its records. Its file is empty until it has one. */
function epochsText({ partition, log }: Replica): string {
  const lastEpoch = partition.leader === log.broker ? partition.leaderEpoch : log.lineage.at(-1)?.epoch;
  if (lastEpoch === undefined) return '';
  return checkpointText(knownEpochs(log, lastEpoch).map(({ epoch, startOffset }) => `${epoch} ${startOffset}`));
}

function epochsOfBatches(batches: readonly RecordBatch[]): string {
  const firsts = batches.filter((batch, at) => batch.leaderEpoch !== batches[at - 1]?.leaderEpoch);
  return checkpointText(firsts.map(({ leaderEpoch, baseOffset }) => `${leaderEpoch} ${baseOffset}`));
}

function partitionMetadata(node: ClusterNode, topicId: string): DiskFile {
  return textFile(node.processSinceMs, () => `version: 0\ntopic_id: ${topicId}`);
}

function withSize(batch: RecordBatch): RecordBatch & { readonly bytes: number } {
  return { ...batch, bytes: batchSize(batch) };
}

function encodeBatches(batches: Iterable<RecordBatch>): Uint8Array {
  return concatBytes(Array.from(batches, (batch) => encodeBatch(batch, batch.checksum)));
}
