import type { EpochStart, ReplicaLog } from '../model/log';

/** A range of a log with one leader epoch. `endOffset` is exclusive. */
export interface EpochRange {
  readonly epoch: number;
  readonly startOffset: number;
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

/**
 * A lineage lists a log's leader epochs with their start offsets. Returns the lineage after records of `epoch` were
 * appended at `offset`.
 */
export function extend(lineage: readonly EpochStart[], epoch: number, offset: number): readonly EpochStart[] {
  const last = lineage.at(-1);
  return last !== undefined && last.epoch >= epoch ? lineage : [...lineage, { epoch, startOffset: offset }];
}

/** The lineage without the part from `endOffset` on. */
export function truncate(lineage: readonly EpochStart[], endOffset: number): readonly EpochStart[] {
  return lineage.filter(({ startOffset }) => startOffset < endOffset);
}

/**
 * The end of the common part of two logs. The follower truncates its log there and fetches from there. Kafka finds this
 * offset epoch by epoch with OffsetsForLeaderEpoch and the fetcher (KIP-101, KIP-279). Here the two lineages show it
 * directly, because a log keeps its lineage from offset 0 on, even if its oldest records are deleted.
 */
export function commonEndOffset(leader: ReplicaLog, follower: ReplicaLog): number {
  const shortest = Math.min(leader.endOffset, follower.endOffset);
  for (let index = 0; ; index++) {
    const [leaderEntry, followerEntry] = [leader.lineage[index], follower.lineage[index]];
    if (
      leaderEntry !== undefined &&
      followerEntry !== undefined &&
      leaderEntry.epoch === followerEntry.epoch &&
      leaderEntry.startOffset === followerEntry.startOffset
    )
      continue;
    return Math.min(shortest, leaderEntry?.startOffset ?? shortest, followerEntry?.startOffset ?? shortest);
  }
}

/** Whether a log has the entry with this epoch and offset. */
export function hasEntry(log: ReplicaLog, epoch: number, offset: number): boolean {
  return offset >= log.startOffset && epochAt(log, offset) === epoch;
}

/** Leader epoch of the entry at an offset; undefined after the log's end. */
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
  const [first = currentEpoch, ...later] = all.slice(
    Math.max(
      0,
      all.findLastIndex((each) => each.startOffset <= startOffset),
    ),
  );
  return [{ epoch: first.epoch, startOffset: Math.max(first.startOffset, startOffset) }, ...later];
}

/** The end of the leader's log at the beginning of its leader epoch. */
export function startOfLeaderEpoch(log: ReplicaLog, leaderEpoch: number): number {
  return log.lineage.findLast(({ epoch }) => epoch === leaderEpoch)?.startOffset ?? log.endOffset;
}

/**
 * The end of an epoch's records in a leader's log. For an unknown epoch it is the end of the one before. Undefined for
 * an epoch later than the leader's own (LeaderEpochFileCache.endOffsetFor).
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
