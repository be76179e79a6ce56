import { shortened } from '../../../../base/text/columns';
import { andMore, countPhrase, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import type { RecordCause } from '../../../../sim/model/records';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import type { RecordText } from '../../../common/command/printing/recordText';
import { nameList } from '../../../common/findings/effects';

// What a new leader costs, as data for `--format json` and as sentences.

/** A record that a new leader may lack. */
export interface RecordAtRisk extends RecordText {
  readonly offset: number;
  readonly isAcknowledged: boolean;
}

export interface LostRecords {
  /** JSON lists all of them. For a page, only the first few are read. */
  readonly lost: readonly RecordAtRisk[];
  readonly lostCount: number;
  /** Those of them that a producer has got an acknowledgement for. */
  readonly acknowledgedCount: number;
}

export const noLostRecords: LostRecords = { lost: [], lostCount: 0, acknowledgedCount: 0 };

/** The next leader of a partition, and the records that it lacks. */
export interface NextLeader extends LostRecords {
  readonly leader: number;
  /** Cluster time, ms. */
  readonly atMs: number;
  /** The timer or command that caused the election. */
  readonly cause: RecordCause | undefined;
}

/** The leader after a repair, and the records that are lost as a result. */
export interface NewLeader extends LostRecords {
  readonly leader: number;
  /** The cluster is a copy of a real one, and has none of its records. */
  readonly isInCopy?: true;
  /** The new leader may lack records of the real cluster, which `lost` cannot list. */
  readonly mayLoseRealRecords?: true;
  /** Acknowledged records are already on no disk. `lost` does not list them. */
  readonly hasEarlierLoss?: true;
}

/** The number of lost records. An unknown loss counts as one more. */
export function lossCount({ lostCount, mayLoseRealRecords }: NewLeader): number {
  return lostCount + (mayLoseRealRecords ? 1 : 0);
}

export const maxListedRecords = 3;
/** Longer values are shortened to this number of characters. */
const maxValueLength = 24;

export function lossText({ lost, lostCount, acknowledgedCount }: LostRecords, topic: string): Phrase {
  const owners = [...new Set(lost.flatMap(({ owner }) => owner ?? []))];
  if (owners.length > 0)
    return [
      topic === offsetsTopic
        ? 'These groups lose commits or their state: {0}.'
        : 'These transactional ids lose their latest state: {0}.',
      nameList(owners),
    ];
  const records = lost
    .slice(0, maxListedRecords)
    .map(({ offset, value }): Phrase => ['{0} (offset {1})', valueText(value), offset]);
  const recordList = joinPhrases(records, '{0}, {1}')!;
  return [
    'You lose {0} ({1} acknowledged): {2}.',
    countPhrase(lostCount, 'record'),
    acknowledgedCount,
    andMore(recordList, lostCount - maxListedRecords),
  ];
}

export function valueText(value: string | null): string {
  return value === null ? 'null' : `"${shortened(value, maxValueLength)}"`;
}
