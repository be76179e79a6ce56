import { byTopicPartition } from '../../../base/protocol/topicPartition';
import type { Outage } from './outages';

/**
 * The totals of all outages. One `Outage` describes all problems of one partition. The first four fields count
 * partitions. A partition with several problems counts only in the first field that applies.
 */
export interface OutageCounts {
  /** No leader until a broker returns. */
  readonly offline: number;
  /** Writes with acks=all fail until a broker returns. */
  readonly belowMinIsr: number;
  /** Writes with acks=all time out, because no controller can remove a dead broker from the ISR. */
  readonly waiting: number;
  /** Temporarily without a leader, below min.insync.replicas, or waiting longer than a producer retries. */
  readonly interrupted: number;
  /** Acknowledged records that were lost, in all partitions. */
  readonly lostRecords: number;
}

/**
 * How bad an outage is, from 0 (the worst) to 3. A duration of null means that the problem has not ended.
 * `waitsForDead` means that a dead broker stays in the ISR, so that writes with acks=all time out.
 */
function rankOf({ withoutLeaderMs, belowMinIsrMs, waitsForDead, lostRecords, hasUncleanElection }: Outage): number {
  const rank = [
    withoutLeaderMs === null,
    lostRecords > 0 || hasUncleanElection,
    belowMinIsrMs === null || waitsForDead,
  ].indexOf(true);
  return rank < 0 ? 3 : rank;
}

/** Sorts outages: the worst first, then the longest (a null duration counts as 0), then by topic and partition. */
export function worstFirst(outages: readonly Outage[]): readonly Outage[] {
  const lengthOf = ({ withoutLeaderMs, belowMinIsrMs }: Outage) => (withoutLeaderMs ?? 0) + (belowMinIsrMs ?? 0);
  return [...outages].sort(
    (one, other) => rankOf(one) - rankOf(other) || lengthOf(other) - lengthOf(one) || byTopicPartition(one, other),
  );
}

export function countsOf(outages: readonly Outage[]): OutageCounts {
  const counts = { offline: 0, belowMinIsr: 0, waiting: 0, interrupted: 0, lostRecords: 0 };
  for (const outage of outages) {
    counts.lostRecords += outage.lostRecords;
    if (outage.withoutLeaderMs === null) counts.offline++;
    else if (outage.belowMinIsrMs === null) counts.belowMinIsr++;
    else if (outage.waitsForDead) counts.waiting++;
    else if (outage.withoutLeaderMs > 0 || outage.belowMinIsrMs > 0 || outage.overdueWaitMs) counts.interrupted++;
  }
  return counts;
}
