import type { Partition } from '../model/cluster';
import type { RunningTransfer } from '../model/quotaUsage';
import type { Turn } from '../model/turn';
import { allowedBytes, lowestRate, progressWithin } from '../rules/throttle';
import { writeLogs } from './logChanges';
import { copyPart, nextBatchBytes } from './partialCopy';
import { fetchLimits, type ThrottledReplica, transferName, transferOf } from './transfers';

/** One step gives the bytes of a transfer to about this many large replicas, because each needs a record. */
const replicasPerStep = 16;

/** What has happened before a fetch. */
interface TransferPast {
  /** Undefined for a new transfer. */
  readonly earlier: RunningTransfer | undefined;
  /** A new transfer gets the credit for this time, ms. */
  readonly uncountedMs: number;
  /** The transfer does not begin with a fetch, because a real cluster has made it. */
  readonly hasJustFetched: boolean;
}

export interface FetchResult {
  /** These partitions may get all their missing bytes. The caller writes their logs. */
  readonly finished: readonly Partition[];
  /** These have got a part. */
  readonly grown: readonly Partition[];
  /** Absent if all partitions are finished. */
  readonly running?: RunningTransfer;
}

/** Spends the credit of one transfer on its replicas. */
export function fetchTransfer(turn: Turn, replicas: readonly ThrottledReplica[], past: TransferPast): FetchResult {
  const { earlier, uncountedMs, hasJustFetched } = past;
  const queue = rotated(replicas, earlier?.nextReplica ?? 0);
  const present = transferOf(turn, queue, 0);
  const creditBytes = earlier?.creditBytes ?? progressWithin([present], uncountedMs).bytes.get(present)!;
  const isStart = !earlier || lowestRate(present.quotas) > lowestRate(earlier.quotas);
  const mustWait = isStart ? hasJustFetched : earlier.startMs === turn.nowMs;
  const maxBytes = mustWait ? 0 : allowedBytes({ ...present, creditBytes }, isStart);
  const { rest, grown, bytes } = fetchInTurns(turn, queue, maxBytes);

  const partitions = replicas.map(({ partition }) => partition);
  const unfinished = new Set(rest.map(({ partition }) => partition));
  const finished = partitions.filter((partition) => !unfinished.has(partition));
  const [next] = rest;
  if (!next) return { finished, grown };
  const running: RunningTransfer = {
    ...transferOf(turn, rest, creditBytes - bytes),
    name: transferName(next),
    follower: next.follower,
    replicaCount: rest.length,
    nextReplica: partitions.filter((partition) => unfinished.has(partition)).indexOf(next.partition),
    startMs: isStart ? turn.nowMs : earlier.startMs,
  };
  return { finished, grown, running };
}

function rotated<T>(items: readonly T[], firstIndex: number): readonly T[] {
  return [...items.slice(firstIndex), ...items.slice(0, firstIndex)];
}

/**
 * The replicas of one transfer fetch one after the other, until `maxBytes` are used.
 * @returns the unfinished replicas with the next one first, the partitions that got a part, and the used bytes
 */
function fetchInTurns(
  turn: Turn,
  replicas: readonly ThrottledReplica[],
  maxBytes: number,
): { readonly rest: readonly ThrottledReplica[]; readonly grown: readonly Partition[]; readonly bytes: number } {
  const { follower } = replicas[0]!;
  if (replicas.reduce((sum, each) => sum + each.missingBytes, 0) <= maxBytes)
    return { rest: [], grown: [], bytes: maxBytes };
  const equalPart = Math.ceil(maxBytes / Math.min(replicas.length, replicasPerStep));
  const partBytes = Math.max(fetchLimits(turn, follower).partitionBytes, equalPart);
  const rest = [...replicas];
  const grown: Partition[] = [];
  let bytes = 0;
  while (rest.length > 0) {
    const replica = rest[0]!;
    const { partition } = replica;
    const freeBytes = Math.max(0, Math.floor(maxBytes - bytes));
    let newBytes = replica.missingBytes;
    if (newBytes > Math.min(partBytes, freeBytes)) {
      const limit = Math.min(Math.max(partBytes, nextBatchBytes(turn, partition, follower)), freeBytes);
      const part = copyPart(turn, partition, follower, limit);
      if (part.bytes === 0) break;
      writeLogs(turn, partition, turn.replicaLogs(partition), new Map([[follower, part.log]]));
      grown.push(partition);
      newBytes = part.bytes;
    }
    bytes += newBytes;
    rest.shift();
    if (newBytes < replica.missingBytes) rest.push({ ...replica, missingBytes: replica.missingBytes - newBytes });
  }
  return { rest, grown, bytes };
}
