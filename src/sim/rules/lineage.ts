import type { EpochStart, ReplicaLog } from '../model/log';

/*
 * Which leader epoch wrote which records, and where two logs diverge.
 *
 * A log's `lineage` is the list of its leader epochs, each with its start offset. Kafka keeps the same list in the file
 * leader-epoch-checkpoint.
 */

/** A range of a log with one leader epoch. `endOffset` is exclusive. */
export interface EpochRange extends EpochStart {
  readonly endOffset: number;
}

/** The ranges of a log between two offsets, in order. */
export function epochRanges(
  log: Pick<ReplicaLog, 'lineage' | 'endOffset'>,
  fromOffset = 0,
  toOffset = log.endOffset,
): EpochRange[] {
  return log.lineage
    .map(({ epoch, startOffset }, index) => ({
      epoch,
      startOffset: Math.max(startOffset, fromOffset),
      endOffset: Math.min(log.lineage[index + 1]?.startOffset ?? log.endOffset, log.endOffset, toOffset),
    }))
    .filter((range) => range.startOffset < range.endOffset);
}

/** Returns the lineage after records of `epoch` were appended at `offset`. */
export function extendLineage(lineage: readonly EpochStart[], epoch: number, offset: number): readonly EpochStart[] {
  const last = lineage.at(-1);
  return last !== undefined && last.epoch >= epoch ? lineage : [...lineage, { epoch, startOffset: offset }];
}

/** The lineage without the part from `endOffset` on. */
export function truncateLineage(lineage: readonly EpochStart[], endOffset: number): readonly EpochStart[] {
  return lineage.filter(({ startOffset }) => startOffset < endOffset);
}

/**
 * The end of the common part of two logs. The follower truncates its log there and fetches from there. Kafka finds this
 * offset epoch by epoch with OffsetsForLeaderEpoch and the fetcher (KIP-101, KIP-279). Here the two lineages show it
 * directly, because a simulated log keeps its lineage from offset 0 on, even if its oldest records are deleted.
 */
export function commonEndOffset(leader: ReplicaLog, follower: ReplicaLog): number {
  const minEndOffset = Math.min(leader.endOffset, follower.endOffset);
  for (let index = 0; ; index++) {
    const [leaderEntry, followerEntry] = [leader.lineage[index], follower.lineage[index]];
    const hasSameEpoch = leaderEntry !== undefined && leaderEntry.epoch === followerEntry?.epoch;
    if (hasSameEpoch && leaderEntry.startOffset === followerEntry?.startOffset) continue;
    return Math.min(minEndOffset, leaderEntry?.startOffset ?? minEndOffset, followerEntry?.startOffset ?? minEndOffset);
  }
}

/** Whether a log has the record that was written at this offset in this leader epoch. */
export function containsRecord(log: ReplicaLog, epoch: number, offset: number): boolean {
  return offset >= log.startOffset && epochAt(log, offset) === epoch;
}

/** The leader epoch of the record at an offset. Undefined from the log end offset on, and before the first epoch. */
export function epochAt(log: Pick<ReplicaLog, 'lineage' | 'endOffset'>, offset: number): number | undefined {
  if (offset >= log.endOffset) return undefined;
  return log.lineage.findLast(({ startOffset }) => startOffset <= offset)?.epoch;
}

/**
 * The epochs that a leader knows (LeaderEpochFileCache): those of its records since the log's start, and its own epoch,
 * even before its first write.
 */
export function knownEpochs(
  { lineage, startOffset, endOffset }: ReplicaLog,
  leaderEpoch: number,
): readonly [EpochStart, ...EpochStart[]] {
  const currentEpoch = { epoch: leaderEpoch, startOffset: endOffset };
  const all = (lineage.at(-1)?.epoch ?? -1) < leaderEpoch ? [...lineage, currentEpoch] : lineage;
  const indexAtLogStart = all.findLastIndex((each) => each.startOffset <= startOffset);
  const [first = currentEpoch, ...later] = all.slice(Math.max(0, indexAtLogStart));
  return [{ epoch: first.epoch, startOffset: Math.max(first.startOffset, startOffset) }, ...later];
}

/** The offset at which the leader's current epoch starts. Before its first write, this is the log end offset. */
export function startOfLeaderEpoch(log: ReplicaLog, leaderEpoch: number): number {
  return log.lineage.findLast(({ epoch }) => epoch === leaderEpoch)?.startOffset ?? log.endOffset;
}

/**
 * The end offset of an epoch in the leader's log (LeaderEpochFileCache.endOffsetFor). If the log does not have `epoch`,
 * it returns the closest earlier epoch and its end offset. If there is no earlier one, it returns `epoch` and the start
 * offset of the oldest known epoch. Undefined if `epoch` is -1 (unknown) or later than `leaderEpoch`.
 */
export function endOfEpoch(
  log: ReplicaLog,
  leaderEpoch: number,
  epoch: number,
): { readonly epoch: number; readonly endOffset: number } | undefined {
  if (epoch === leaderEpoch) return { epoch, endOffset: log.endOffset };
  const known = knownEpochs(log, leaderEpoch);
  const next = known.findIndex((each) => each.epoch > epoch);
  const later = known[next];
  return epoch === -1 || !later ? undefined : { epoch: known[next - 1]?.epoch ?? epoch, endOffset: later.startOffset };
}
