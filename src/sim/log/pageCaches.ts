import { parseSetting } from '../../base/profiles/settingValues';
import type { Partition } from '../model/cluster';
import { emptyLog, type ReplicaLog } from '../model/log';
import { firstLogTaskMs, LogConfig } from '../model/logConfig';
import { PastConfigs } from '../model/pastConfigs';
import type { LoggedRecord, RecordOf } from '../model/records';
import type { ClusterView } from '../model/turn';
import { flushesAfterAppend, isWrittenBack, scheduledFlushMs, writeBackMs } from '../rules/flush';
import { commonEndOffset } from '../rules/lineage';
import { type LogChange, PastLogs, partitionKey } from './pastLogs';
import { activeSegment } from './segments';

type PartitionId = Pick<Partition, 'topicId' | 'partition'>;

/** One replica's log, with its writes that are not on the disk yet. */
interface CachedLog extends PartitionId {
  log: ReplicaLog;
  /** Oldest first. */
  writes: { readonly baseOffset: number; readonly atMs: number }[];
  /** Kafka's recovery point. */
  flushedOffset: number;
  lastFlushMs: number;
  /** The time up to which the flush scheduler and the write-back are applied. */
  seenMs: number;
}

interface Broker {
  process: RecordOf<'NodeProcessRecord'>['process'];
  startMs: number;
  /** The key is the result of `partitionKey`. */
  readonly logs: Map<string, CachedLog>;
}

/** Records before this offset of the history are from a release without page caches. They count as saved. */
export const savedBeforeMeta = 'savedBeforeOffset';

const writeTypes = ['AppendRecord', 'ReplicaLogsRecord'] as const;
const followedTypes = [
  ...PastLogs.recordTypes,
  ...PastConfigs.recordTypes,
  'NodeProcessRecord',
  'TopicRecord',
] as const;

/**
 * Follows the history, and knows how much of each replica's log is on its disk. Nothing is stored for this, so a write
 * costs no more because of it.
 */
export class PageCaches {
  private readonly brokers = new Map<number, Broker>();
  private readonly topics = new Map<string, { readonly name: string; readonly createdMs: number }>();
  private readonly savedBeforeOffset: number;
  private readonly configs: PastConfigs;
  private readonly logs = new PastLogs();

  /**
   * @param view has the batches of the records that will be applied
   * @param isFollowed selects partitions by the result of `partitionKey`. The others count as saved
   */
  constructor(
    private readonly view: ClusterView,
    private readonly isFollowed: (key: string) => boolean = () => true,
  ) {
    this.savedBeforeOffset = Number(view.meta(savedBeforeMeta) ?? 0);
    this.configs = new PastConfigs(view.profile);
  }

  /** The offset of the first record that the replica has only in memory. Undefined if the whole log is on the disk. */
  firstUnsavedOffset({ topicId, partition }: PartitionId, brokerId: number, nowMs: number): number | undefined {
    const cached = this.brokers.get(brokerId)?.logs.get(partitionKey({ topicId, partitionId: partition }));
    if (!cached) return undefined;
    this.letTimePass(cached, nowMs);
    const [oldest] = cached.writes;
    return oldest && Math.max(oldest.baseOffset, this.rolledOffset(cached));
  }

  apply({ record, offset, timeMs }: Omit<LoggedRecord, 'cause'>): void {
    if ('partitionId' in record && !this.isFollowed(partitionKey(record))) return;
    for (const change of this.logs.apply(record)) this.changeLog(change, offset, timeMs);
    if (record.type === 'NodeProcessRecord') this.changeProcess(record);
    else if (record.type === 'RegisterNodeRecord')
      this.brokers.set(record.id, { process: 'stopped', startMs: timeMs, logs: new Map() });
    else if (record.type === 'TopicRecord') this.topics.set(record.topicId, { name: record.name, createdMs: timeMs });
    else if (record.type === 'ConfigRecord' && record.name.includes('flush.')) {
      // The old value applies until now.
      for (const { logs } of this.brokers.values())
        for (const cached of logs.values()) this.letTimePass(cached, timeMs);
    }
    this.configs.apply(record);
  }

  private changeProcess({ id, process, sinceMs, hasExitedWithError }: RecordOf<'NodeProcessRecord'>): void {
    const broker = this.brokers.get(id)!;
    const isStart = process === 'running' && (broker.process === 'stopped' || broker.process === 'killed');
    for (const cached of broker.logs.values()) {
      this.letTimePass(cached, sinceMs);
      if (process === 'stopped' && !hasExitedWithError) flush(cached, sinceMs);
      // Recovery after a kill flushes nothing, but flush.ms counts from the start.
      if (isStart) cached.lastFlushMs = sinceMs;
    }
    if (isStart) broker.startMs = sinceMs;
    broker.process = process;
  }

  private changeLog(change: LogChange, offset: number, nowMs: number): void {
    const { broker, after } = change;
    // A log of `kafka-lab init --like` begins with offsets that have no records, and so no lineage.
    const isSaved = offset < this.savedBeforeOffset || after?.lineage.length === 0;
    if (after) this.write(this.cachedLog(change, nowMs), after, nowMs, isSaved);
    else this.brokers.get(broker)!.logs.delete(partitionKey(change));
  }

  private cachedLog(change: LogChange, nowMs: number): CachedLog {
    const { topicId, partitionId: partition, broker: brokerId } = change;
    const { logs, startMs } = this.brokers.get(brokerId)!;
    let cached = logs.get(partitionKey(change));
    if (!cached) {
      const lastFlushMs = Math.max(startMs, this.topics.get(topicId)!.createdMs);
      cached = {
        topicId,
        partition,
        log: emptyLog(brokerId),
        writes: [],
        flushedOffset: 0,
        lastFlushMs,
        seenMs: nowMs,
      };
      logs.set(partitionKey(change), cached);
    }
    return cached;
  }

  private write(cached: CachedLog, log: ReplicaLog, nowMs: number, isSaved: boolean): void {
    this.letTimePass(cached, nowMs);
    const keptOffset = commonEndOffset(log, cached.log);
    if (keptOffset < cached.log.endOffset) {
      cached.writes = cached.writes.filter(({ baseOffset }) => baseOffset < keptOffset);
      cached.flushedOffset = Math.min(cached.flushedOffset, keptOffset);
    }
    cached.log = log;
    if (keptOffset === log.endOffset) return;
    if (!isSaved && (cached.writes.at(-1)?.atMs ?? -1) < nowMs)
      cached.writes.push({ baseOffset: keptOffset, atMs: nowMs });
    const flushMessages = this.configOf(cached).number('flush.messages');
    if (flushMessages > Number.MAX_SAFE_INTEGER) return;
    if (flushesAfterAppend(log.endOffset, cached.flushedOffset, flushMessages)) flush(cached, nowMs);
    else cached.flushedOffset = Math.max(cached.flushedOffset, this.rolledOffset(cached));
  }

  private letTimePass(cached: CachedLog, nowMs: number): void {
    if (nowMs <= cached.seenMs) return;
    const broker = this.brokers.get(cached.log.broker)!;
    if (broker.process === 'running' && cached.flushedOffset < cached.log.endOffset) {
      const { properties } = this.configs.node(cached.log.broker)!;
      const interval = properties['log.flush.scheduler.interval.ms'];
      const scheduler = {
        firstRunMs: firstLogTaskMs(properties, broker.startMs),
        intervalMs: interval === undefined ? Number.MAX_SAFE_INTEGER : parseSetting.number(interval),
      };
      const flushMs = this.configOf(cached).number('flush.ms');
      const atMs = scheduledFlushMs(scheduler, { lastFlushMs: cached.lastFlushMs, flushMs }, cached.seenMs);
      if (atMs <= nowMs) flush(cached, atMs);
    }
    while (cached.writes[0] && isWrittenBack(cached.writes[0].atMs, nowMs)) cached.writes.shift();
    cached.seenMs = nowMs;
  }

  private configOf({ topicId, log }: CachedLog): LogConfig {
    return new LogConfig(this.configs, this.topics.get(topicId)!.name, log.broker);
  }

  /** Kafka flushes a segment when it rolls to the next one. */
  private rolledOffset({ topicId, partition, log }: CachedLog): number {
    const current = this.view.partitionById(topicId, partition);
    return current ? activeSegment(this.view, current, log).baseOffset : 0;
  }
}

function flush(cached: CachedLog, nowMs: number): void {
  cached.writes = [];
  cached.flushedOffset = cached.log.endOffset;
  cached.lastFlushMs = nowMs;
}

/** A partition, and for each replica with records that are only in memory, the offset of the first one. */
export interface UnsavedRecords {
  readonly partition: Partition;
  readonly firstOffsets: ReadonlyMap<number, number>;
}

/** The partitions, of one topic or of all, with records that a power failure would now remove from some replica. */
export function unsavedRecords(view: ClusterView, topicId?: string): readonly UnsavedRecords[] {
  // Only a partition with a recent write can have such records, so the rest of the history is usually not read.
  const recent = new Map<string, PartitionId>();
  for (const { record } of view.history(writeTypes, { sinceMs: view.nowMs - writeBackMs, topicId })) {
    const write = record as RecordOf<(typeof writeTypes)[number]>;
    recent.set(partitionKey(write), { topicId: write.topicId, partition: write.partitionId });
  }
  if (recent.size === 0) return [];
  const caches = new PageCaches(view, (key) => recent.has(key));
  for (const entry of view.history(followedTypes, { topicId })) caches.apply(entry);
  const unsaved: UnsavedRecords[] = [];
  for (const id of recent.values()) {
    const partition = view.partitionById(id.topicId, id.partition);
    if (!partition) continue;
    const firstOffsets = new Map<number, number>();
    for (const { broker, endOffset } of view.replicaLogs(partition).values()) {
      const offset = caches.firstUnsavedOffset(partition, broker, view.nowMs);
      if (offset !== undefined && offset < endOffset) firstOffsets.set(broker, offset);
    }
    if (firstOffsets.size > 0) unsaved.push({ partition, firstOffsets });
  }
  return unsaved;
}
