/** What a follower removes from its log and what it copies when it fetches from its leader. */

import type { ReplicaLog, Truncation } from '../model/log';
import type { TruncationReason } from '../model/reasons';
import { commonEndOffset, epochRanges, truncateLineage } from './lineage';

/**
 * Returns a follower's log after one fetch (kafka.server.ReplicaFetcherThread). The follower truncates records that the
 * leader does not have, and appends the missing ones. It gets the high watermark that the leader had before the fetch.
 * @param deletedUpTo the offset up to which the leader has deleted segments
 */
export function truncateAndFetch(
  leader: ReplicaLog,
  follower: ReplicaLog,
  deletedUpTo = leader.firstSegment,
): ReplicaLog {
  // Records before the leader's log start cannot be fetched. The follower starts a new log there.
  const fetchOffset = Math.max(commonEndOffset(leader, follower), leader.startOffset);
  // It also starts a new log if it must truncate to before its first segment (UnifiedLog.truncateFullyAndStartAt).
  const startsNewLog = fetchOffset > follower.endOffset || fetchOffset < follower.firstSegment;
  // The follower deletes the same segments as the leader.
  const firstSegment = Math.max(startsNewLog ? fetchOffset : follower.firstSegment, deletedUpTo);
  const { endOffset } = leader;
  // A follower that was copied from a real cluster keeps its own real size if both real logs ended at the same offset.
  const { original } = follower.original?.endOffset === leader.original?.endOffset ? follower : leader;
  return {
    broker: follower.broker,
    // Only a truncation lowers its start (UnifiedLog.truncateTo), so the records that it has deleted do not come back.
    startOffset: Math.max(leader.startOffset, firstSegment, Math.min(follower.startOffset, fetchOffset)),
    endOffset,
    highWatermark: Math.min(endOffset, leader.highWatermark),
    fetchedOffset: fetchOffset,
    lineage: truncateLineage(leader.lineage, endOffset),
    firstSegment,
    cleaned: leader.cleaned,
    ...(original && { original }),
  };
}

/** A follower's log without the records that the leader does not have, before it copies the missing ones. */
export function truncateOnly(leader: ReplicaLog, follower: ReplicaLog): ReplicaLog {
  const endOffset = commonEndOffset(leader, follower);
  if (endOffset >= follower.endOffset) return follower;
  return {
    ...follower,
    startOffset: Math.min(follower.startOffset, endOffset),
    endOffset,
    highWatermark: Math.min(follower.highWatermark, endOffset),
    fetchedOffset: endOffset,
    lineage: truncateLineage(follower.lineage, endOffset),
    firstSegment: Math.min(follower.firstSegment, endOffset),
    cleaned: cleanedUpTo(follower, endOffset),
  };
}

/**
 * A truncated follower's log after a fetch that brings no records, but the leader's log start. If its log ends before
 * that start, it begins a new one there (AbstractFetcherThread.fetchOffsetAndTruncate).
 * @param deletedUpTo the offset up to which the leader has deleted segments
 */
export function followLogStart(leader: ReplicaLog, follower: ReplicaLog, deletedUpTo: number): ReplicaLog {
  const { startOffset } = leader;
  if (startOffset <= follower.startOffset) return follower;
  const raised = { ...follower, startOffset, highWatermark: Math.max(follower.highWatermark, startOffset) };
  if (startOffset <= follower.endOffset)
    return { ...raised, firstSegment: Math.max(follower.firstSegment, deletedUpTo) };
  return {
    ...raised,
    endOffset: startOffset,
    fetchedOffset: startOffset,
    lineage: truncateLineage(leader.lineage, startOffset),
    firstSegment: startOffset,
    cleaned: null,
  };
}

/** The compacted part of a log that is cut at this offset. */
export function cleanedUpTo({ cleaned }: ReplicaLog, endOffset: number): ReplicaLog['cleaned'] {
  if (!cleaned) return cleaned;
  const segments = cleaned.segments.filter((baseOffset) => baseOffset < endOffset);
  return { ...cleaned, endOffset: Math.min(cleaned.endOffset, endOffset), segments };
}

/** The records at the end of `before` that the same replica's log `after` lacks. Undefined if there are none. */
export function truncationBetween(before: ReplicaLog, after: ReplicaLog): Truncation | undefined {
  const commonEnd = commonEndOffset(after, before);
  if (commonEnd >= before.endOffset) return undefined;
  return { broker: after.broker, fromOffset: commonEnd, endOffset: before.endOffset };
}

/**
 * Why a follower's log is cut at `commonEndOffset`.
 * @param follower its log before the truncation
 * @param writerOf the leader that wrote the record with this epoch and offset, if that is known
 */
export function truncationReason(
  leader: ReplicaLog,
  follower: ReplicaLog,
  offset: number,
  writerOf: (epoch: number, offset: number) => number | undefined,
): TruncationReason {
  const writers = [];
  for (const { epoch, startOffset } of epochRanges(follower, offset)) {
    const writer = writerOf(epoch, startOffset);
    if (writer !== undefined) writers.push({ leader: writer, epoch });
  }
  const isLeaderShorter = leader.endOffset <= offset;
  return { kind: 'diverged', broker: follower.broker, leader: leader.broker, offset, isLeaderShorter, writers };
}
