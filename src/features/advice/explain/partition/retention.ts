import { datedMs, isDated, type Timestamp } from '../../../../base/protocol/timestamp';
import type { Phrase } from '../../../../base/text/phrase';
import { timeText } from '../../../../base/text/timeText';
import { compactableAtMs, firstDirtyOffsetOf } from '../../../../sim/log/compaction';
import { batchesOf, leaderLog, readableEndOffset } from '../../../../sim/log/read';
import { hasActiveLeader } from '../../../../sim/log/replication';
import { activeSegment, bytesOfLog, segmentsOf } from '../../../../sim/log/segments';
import { largestTimeMs } from '../../../../sim/log/writeTimes';
import type { Partition } from '../../../../sim/model/cluster';
import { brokerSetting } from '../../../../sim/model/effectiveConfig';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import type { ReplicaLog } from '../../../../sim/model/log';
import { firstLogTaskMs, LogConfig } from '../../../../sim/model/logConfig';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { commandOrReason } from '../../../../sim/story/causeText';
import { nextTickMs } from '../../../../sim/timers/ticks';

/** Why a partition's oldest records are still there, and why earlier ones are gone. */
export interface Retention {
  /** The cluster time (ms) of the check that deletes the oldest segment, if the leader and the log stay the same. */
  readonly deletesAtMs?: number;
  readonly compaction?: Compaction;
  /** The log has lost its start, or has records that a user may expect to be gone. */
  readonly isNotable: boolean;
  readonly sentences: readonly Phrase[];
}

/** What the cleaner has done to a compacted log, and what it does next. */
interface Compaction {
  /** Before this offset, each key has one record at most. */
  readonly cleanedOffset: number;
  /** The start of the open segment. The cleaner removes nothing from here on. */
  readonly openOffset: number;
  /** The cluster time (ms) of the next compaction without further writes. Null if none comes, missing if unknown. */
  readonly cleansAtMs?: number | null;
}

/** A copy of a real cluster has no records, so it gets no sentences. */
export function retentionOf(view: StoredCluster, partition: Partition): Retention {
  const log = leaderLog(view, partition);
  if (knowledgeOf(view) || !hasActiveLeader(view, partition)) return { isNotable: false, sentences: [] };
  const config = new LogConfig(view, partition.topic, partition.leader);
  const parts = log.startOffset > 0 ? [lastDeletion(view, partition, log)] : [];
  if (log.endOffset > log.startOffset) {
    if (config.isCompacted && !brokerSetting(view, view.node(partition.leader), 'log.cleaner.enable'))
      parts.push({ isNotable: true, sentences: [['Nothing is removed, because of {0}.', 'log.cleaner.enable=false']] });
    else {
      if (config.hasDeletePolicy) parts.push(nextDeletion(view, partition, log, config));
      if (config.isCompacted) parts.push(nextCompaction(view, partition, log, config));
    }
  }
  return {
    ...Object.assign({}, ...parts),
    isNotable: parts.some(({ isNotable }) => isNotable),
    sentences: parts.flatMap(({ sentences }) => sentences),
  };
}

/** Explains a timestamp that is older than retention.ms at `atMs`, although the write is not. */
function oldTimestamp(view: StoredCluster, partition: Partition, endOffset: number, atMs: number): readonly Phrase[] {
  const limitMs = new LogConfig(view, partition.topic, partition.leader).number('retention.ms');
  const [batch] = batchesOf(view, partition, leaderLog(view, partition), endOffset - 1, endOffset);
  if (!batch || !isDated(batch.maxTimestampMs)) return [];
  if (limitMs < 0 || atMs - datedMs(batch.maxTimestampMs) <= limitMs) return [];
  return atMs - view.writeTimeMs(partition, batch) > limitMs ? [] : [timestampText(batch.maxTimestampMs)];
}

function timestampText(timestampMs: Timestamp): Phrase {
  return [
    "Retention counts from the producer's timestamp, here {0}, and not from the write.",
    timeText(datedMs(timestampMs)),
  ];
}

function lastDeletion(view: StoredCluster, partition: Partition, { startOffset }: ReplicaLog): Retention {
  let sentences: readonly Phrase[] = [];
  for (const { record, timeMs, cause } of [...view.past.recordsOfTopic(partition.topic, partition.partition)]) {
    if (record.type !== 'ReplicaLogsRecord' || record.topicId !== partition.topicId) continue;
    if (record.deletion?.endOffset !== startOffset) continue;
    const { config } = record.deletion;
    const reason = config ? `${config.name}=${config.value}` : commandOrReason(cause);
    sentences = [
      ['The records before offset {0} were deleted, last at {1} ({2}).', startOffset, timeText(timeMs), reason],
      ...(config?.name === 'retention.ms' ? oldTimestamp(view, partition, startOffset, timeMs) : []),
    ];
  }
  return { isNotable: true, sentences };
}

function nextDeletion(view: StoredCluster, partition: Partition, log: ReplicaLog, config: LogConfig): Retention {
  const [limitMs, limitBytes] = [config.number('retention.ms'), config.number('retention.bytes')];
  const [oldest] = segmentsOf(view, partition, log);
  const { bytes, endOffset, firstTimestampMs, maxTimestampMs, isActive } = oldest!;
  const size = bytesOfLog(view, partition, log);
  const isTooLarge = limitBytes >= 0 && size > limitBytes;
  const expiryMs = limitMs < 0 ? Number.POSITIVE_INFINITY : largestTimeMs(view, partition, log, oldest!) + limitMs + 1;
  const isDueBySize = limitBytes >= 0 && size - bytes >= limitBytes;
  const isDue = isDueBySize || expiryMs <= view.nowMs || (!isActive && endOffset <= log.startOffset);
  const ageLimit = `retention.ms=${limitMs}`;
  const sentences: Phrase[] = isTooLarge
    ? [['The log has {0} bytes, which exceeds retention.bytes={1}.', size, limitBytes]]
    : [];
  if (isDue && log.highWatermark < endOffset) {
    sentences.push(['The oldest segment stays until the high watermark reaches its end, offset {0}.', endOffset]);
    return { isNotable: true, sentences };
  }
  if (isDue) {
    if (expiryMs <= view.nowMs) sentences.push(['The oldest segment has expired ({0}).', ageLimit]);
    sentences.push(...oldTimestamp(view, partition, endOffset, view.nowMs));
    const { atMs, setting } = checkAfter(view, partition, config, view.nowMs);
    sentences.push(['The next check deletes the oldest segment at {0} ({1}).', timeText(atMs), setting]);
    return { deletesAtMs: atMs, isNotable: true, sentences };
  }
  const hasOldRecord = limitMs >= 0 && isDated(firstTimestampMs) && view.nowMs - datedMs(firstTimestampMs) > limitMs;
  if (isTooLarge && !isActive)
    sentences.push(['Without its oldest segment the log would be below that limit, so the segment stays.']);
  else if (isTooLarge || hasOldRecord) sentences.push(['Retention deletes only whole segments.']);
  if (isActive && (isTooLarge || hasOldRecord))
    sentences.push(['All records are in the open segment. {0}', rollRule(config)]);
  const isInFuture = limitMs >= 0 && datedMs(maxTimestampMs) > view.nowMs;
  if (isInFuture) sentences.push(timestampText(maxTimestampMs));
  if (expiryMs > lastPrintableMs) {
    sentences.push(['Records do not expire ({0}).', ageLimit]);
    return { isNotable: isTooLarge, sentences };
  }
  const { atMs, setting } = checkAfter(view, partition, config, expiryMs - 1);
  sentences.push([
    'The oldest segment expires with its newest record at {0} ({1}). The next check after that deletes it ({2}).',
    timeText(expiryMs),
    ageLimit,
    setting,
  ]);
  return { deletesAtMs: atMs, isNotable: isTooLarge || hasOldRecord || isInFuture, sentences };
}

const lastPrintableMs = Date.UTC(9999, 0);

function checkAfter(view: StoredCluster, { leader }: Partition, { isCompacted }: LogConfig, afterMs: number) {
  const broker = view.node(leader)!;
  const name = isCompacted ? 'log.cleaner.backoff.ms' : 'log.retention.check.interval.ms';
  const intervalMs = brokerSetting(view, broker, name);
  const firstMs = isCompacted ? broker.processSinceMs : firstLogTaskMs(broker.properties, broker.processSinceMs);
  return { atMs: nextTickMs(firstMs, intervalMs, afterMs), setting: `${name}=${intervalMs}` };
}

function rollRule(config: LogConfig): Phrase {
  const [bytes, ms] = [config.text('segment.bytes'), config.text('segment.ms')];
  return ['A write closes it once it exceeds segment.bytes={0} or segment.ms={1}.', bytes, ms];
}

function nextCompaction(view: StoredCluster, partition: Partition, log: ReplicaLog, config: LogConfig): Retention {
  const openOffset = activeSegment(view, partition, log).baseOffset;
  const cleanedOffset = firstDirtyOffsetOf(log);
  const dueMs = compactableAtMs(view, partition, log, config);
  const check = checkAfter(view, partition, config, Math.max(view.nowMs, dueMs - 1));
  const cleansAtMs = dueMs > lastPrintableMs ? null : check.atMs;
  // The cleaner first deletes the segments below the log's start, and that raises the dirty ratio.
  const [oldest] = segmentsOf(view, partition, log);
  const deletesFirst = !oldest!.isActive && oldest!.endOffset <= log.startOffset;
  const compaction = { cleanedOffset, openOffset, ...(!deletesFirst && !config.hasDeletePolicy && { cleansAtMs }) };
  const sentences: Phrase[] = [
    ['Compaction leaves the open segment as it is, from offset {0} on. {1}', openOffset, rollRule(config)],
  ];
  if (cleanedOffset > log.startOffset)
    sentences.unshift(['Before offset {0}, compaction has kept only the last record of each key.', cleanedOffset]);
  const stableOffset = readableEndOffset(view, partition, 'read_committed');
  const waitsFor = dueMs > lastPrintableMs ? 'min.cleanable.dirty.ratio' : 'min.compaction.lag.ms';
  const settings = ([waitsFor, 'max.compaction.lag.ms'] as const).map((name) => `${name}=${config.text(name)}`);
  const reason = dueMs <= view.nowMs || deletesFirst ? check.setting : settings.join(', ');
  if (stableOffset < openOffset)
    sentences.push(['The cleaner stops at the last stable offset, {0}. Later records are not decided.', stableOffset]);
  else if (cleanedOffset < openOffset)
    sentences.push(['The closed segments from offset {0} on wait for the cleaner ({1}).', cleanedOffset, reason]);
  return { compaction, isNotable: true, sentences };
}
