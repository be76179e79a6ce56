import { type Acks, brokerIdList } from '../../base/protocol/fields';
import { appendTimeFlag } from '../../base/protocol/recordBatch';
import type { Timestamp } from '../../base/protocol/timestamp';
import { SmallCache } from '../../base/smallCache';
import type { ClusterNode, Partition, Topic } from '../../sim/model/cluster';
import type { CleanedLog, EpochStart, ReplicaLog, StoredBatch } from '../../sim/model/log';
import { recordsOfRecipe } from './batchRecipe';

/** Columns of a PartitionRow, from table `partition` with the alias p. */
export const partitionColumns =
  'p.topic, p.partition, p.leader, p.leader_epoch, p.partition_epoch, p.controller_epoch, p.recovering, p.replicas ' +
  "|| '|' || p.isr || '|' || p.elr || '|' || p.last_known_elr || '|' || p.adding || '|' || p.removing";

/** A partition's row. It is an array, because that is faster. `lists` has all lists of broker ids: "1,2,3|1,2|...". */
export type PartitionRow = readonly [
  topicKey: number,
  partition: number,
  leader: number,
  leaderEpoch: number,
  partitionEpoch: number,
  controllerEpoch: number,
  recovering: number,
  lists: string,
];

export interface NodeRow {
  readonly id: number;
  readonly role: ClusterNode['role'];
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly process: ClusterNode['process'];
  readonly process_since_ms: number;
  readonly last_contact_ms: number;
  readonly registered: number;
  readonly fenced: number;
  readonly broker_epoch: number;
  readonly unclean_shutdown: number;
  readonly catch_up_since_ms: number | null;
  readonly throttled_since_ms: number | null;
  readonly properties: string;
  readonly incarnation_registered: number;
  readonly directory_id: string;
}

type PartitionLists = Pick<
  Partition,
  'replicas' | 'isr' | 'elr' | 'lastKnownElr' | 'addingReplicas' | 'removingReplicas'
>;

/** Parsed lists of broker ids. Even a big cluster has few different lists. */
const listsCache = new SmallCache<string, PartitionLists>(10_000);

function listsFromText(text: string): PartitionLists {
  let lists = listsCache.get(text);
  if (lists === undefined) {
    const [replicas, isr, elr, lastKnownElr, addingReplicas, removingReplicas] = text.split('|').map(brokerIdList);
    lists = {
      replicas: replicas!,
      isr: isr!,
      elr: elr!,
      lastKnownElr: lastKnownElr!,
      addingReplicas: addingReplicas!,
      removingReplicas: removingReplicas!,
    };
    listsCache.set(text, lists);
  }
  return lists;
}

/** Converts a row to a partition. The parsed lists of ids are cached. */
export function partitionFromRow(row: PartitionRow, topic: Topic): Partition {
  const [topicKey, partition, leader, leaderEpoch, partitionEpoch, controllerEpoch, recovering, listsText] = row;
  const lists = listsFromText(listsText);
  return {
    topicKey,
    topicId: topic.topicId,
    topic: topic.name,
    partition,
    replicas: lists.replicas,
    isr: lists.isr,
    leader,
    leaderEpoch,
    partitionEpoch,
    controllerEpoch,
    elr: lists.elr,
    lastKnownElr: lists.lastKnownElr,
    addingReplicas: lists.addingReplicas,
    removingReplicas: lists.removingReplicas,
    recovering: recovering === 1,
  };
}

/** Converts a row to a broker or controller. */
export function nodeFromRow(row: NodeRow): ClusterNode {
  return {
    id: row.id,
    role: row.role,
    // The column `host` has the host name of the node's container, or 'localhost' if the node has no container.
    host: 'localhost',
    ...(row.host !== 'localhost' && { container: row.host }),
    port: row.port,
    rack: row.rack,
    process: row.process,
    processSinceMs: row.process_since_ms,
    lastContactMs: row.last_contact_ms,
    registered: row.registered === 1,
    fenced: row.fenced === 1,
    brokerEpoch: row.broker_epoch,
    uncleanShutdown: row.unclean_shutdown === 1,
    incarnationRegistered: row.incarnation_registered === 1,
    directoryId: row.directory_id,
    catchUpSinceMs: row.catch_up_since_ms,
    throttledSinceMs: row.throttled_since_ms,
    properties: JSON.parse(row.properties) as Record<string, string>,
  };
}

export type LogRow = readonly [
  broker: number,
  startOffset: number,
  endOffset: number,
  highWatermark: number,
  fetchedOffset: number,
  lineage: string,
  firstSegment: number,
  cleaned: string,
];

export interface BatchRow {
  readonly leader_epoch: number;
  readonly base_offset: number;
  readonly last_offset: number;
  readonly base_timestamp_ms: Timestamp;
  readonly max_timestamp_ms: Timestamp;
  readonly producer_id: number;
  readonly producer_epoch: number;
  readonly base_sequence: number;
  readonly transactional: number;
  readonly control: StoredBatch['control'];
  readonly acks: Acks;
  /** A text is a recipe. */
  readonly records: Uint8Array | string | null;
  readonly checksum: number;
  readonly compression: number; // The codec's id, plus the bit `appendTimeFlag`.
  readonly segment: number;
  readonly position: number;
  /** Set if log compaction has changed the batch. */
  readonly record_count?: number | null;
  readonly delete_horizon_ms?: number | null;
}

/** A log's lineage, which is each leader epoch with its first offset, as text: "0:0,3:17". */
export function lineageText(lineage: readonly EpochStart[]): string {
  return lineage.map(({ epoch, startOffset }) => `${epoch}:${startOffset}`).join();
}

/** The reverse of `lineageText`. */
function lineageFromText(text: string): EpochStart[] {
  if (text === '') return [];
  return text.split(',').map((pair) => {
    const colon = pair.indexOf(':');
    return { epoch: Number(pair.slice(0, colon)), startOffset: Number(pair.slice(colon + 1)) };
  });
}

/**
 * The text of the column `log.cleaned`. Its first part describes the log's last compaction, or is empty without one.
 * "17:4:0,3" means: the compaction ran at offset 17 of the history (`cleaning`), the first dirty offset is 4
 * (`endOffset`), and the segments below 4 start at 0 and 3. In a copy of a real cluster, the end offset and the bytes
 * of the real log (`original`) follow: "/9/700".
 */
export function cleanedText({ cleaned, original }: ReplicaLog): string {
  const text = cleaned ? `${cleaned.cleaning}:${cleaned.endOffset}:${cleaned.segments.join()}` : '';
  return original ? `${text}/${original.endOffset}/${original.bytes}` : text;
}

function cleanedFromText(text: string): CleanedLog | null {
  if (text === '') return null;
  const [cleaning, endOffset, segments = ''] = text.split(':');
  return {
    cleaning: Number(cleaning),
    endOffset: Number(endOffset),
    segments: segments === '' ? [] : segments.split(',').map(Number),
  };
}

export function logFromRow(row: LogRow): ReplicaLog {
  const [broker, startOffset, endOffset, highWatermark, fetchedOffset, lineage, firstSegment, cleanedColumn] = row;
  const [cleaned = '', originalEnd, bytes] = cleanedColumn.split('/');
  return {
    broker,
    startOffset,
    endOffset,
    highWatermark,
    fetchedOffset,
    lineage: lineageFromText(lineage),
    firstSegment,
    cleaned: cleanedFromText(cleaned),
    ...(originalEnd && { original: { endOffset: Number(originalEnd), bytes: Number(bytes) } }),
  };
}

/** Used if the column `records` has neither bytes nor a recipe, which can happen in a damaged file. */
const noBytes = new Uint8Array();

function recordsIn(column: unknown): Uint8Array | undefined {
  if (typeof column === 'string') return recordsOfRecipe(column);
  return column instanceof Uint8Array ? column : undefined;
}

export function batchFromRow(row: BatchRow): StoredBatch {
  return {
    leaderEpoch: row.leader_epoch,
    baseOffset: row.base_offset,
    lastOffset: row.last_offset,
    baseTimestampMs: row.base_timestamp_ms,
    maxTimestampMs: row.max_timestamp_ms,
    producerId: row.producer_id,
    producerEpoch: row.producer_epoch,
    baseSequence: row.base_sequence,
    isTransactional: row.transactional === 1,
    control: row.control,
    acks: row.acks,
    records: recordsIn(row.records) ?? noBytes,
    checksum: row.checksum,
    compression: row.compression & ~appendTimeFlag,
    hasAppendTime: (row.compression & appendTimeFlag) !== 0,
    recordCount: row.record_count ?? row.last_offset - row.base_offset + 1,
    deleteHorizonMs: row.delete_horizon_ms ?? null,
    segment: row.segment,
    position: row.position,
  };
}
