import { shortened } from '../../../../base/text/columns';
import { countPhrase, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import type { RecordCause } from '../../../../sim/model/records';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { causePhrase } from '../../../../sim/story/causeText';
import type { RecordText } from '../../../common/command/printing/recordText';
import { nameList } from '../../../views/status/effects';

// What a new leader costs, as data for `--format json` and as sentences.

/** A record that a new leader may lack. */
export interface RecordAtRisk extends RecordText {
  readonly offset: number;
  readonly isAcknowledged: boolean;
}

/** The next leader of a partition, and the records that it lacks. */
export interface NextLeader {
  readonly leader: number;
  /** Cluster time, ms. */
  readonly atMs: number;
  /** The timer or command that caused the election. */
  readonly cause: RecordCause | undefined;
  readonly lost: readonly RecordAtRisk[];
}

/** The leader after a repair, and the records that are lost as a result. */
export interface NewLeader extends Pick<NextLeader, 'leader' | 'lost'> {
  /** The cluster is a copy of a real one, and has none of its records. */
  readonly isInCopy?: true;
  /** The new leader may lack records of the real cluster, which `lost` cannot list. */
  readonly mayLoseRealRecords?: true;
  /** Acknowledged records are already on no disk. `lost` does not list them. */
  readonly hasEarlierLoss?: true;
}

export function acknowledgedLosses({ lost }: Pick<NewLeader, 'lost'>): number {
  return lost.filter(({ isAcknowledged }) => isAcknowledged).length;
}

/** The number of lost records. An unknown loss counts as one more. */
export function lossCount({ lost, mayLoseRealRecords }: NewLeader): number {
  return lost.length + (mayLoseRealRecords ? 1 : 0);
}

const maxListedRecords = 3;
/** Longer values are shortened to this number of characters. */
const maxValueLength = 24;

export function electionCause({ cause }: NextLeader): Phrase {
  return cause ? causePhrase(cause) : ['because {0}', ['time passed']];
}

export function outcomeText(
  { leader, lost, mayLoseRealRecords, hasEarlierLoss, isInCopy }: NewLeader,
  topic: string,
): Phrase {
  if (mayLoseRealRecords)
    return [
      'Broker {0} becomes the leader. This may lose acknowledged records. The copy cannot know how many.',
      leader,
    ];
  if (isInCopy && lost.length === 0)
    return ['Broker {0} becomes the leader. It has all committed records, unless its disk has lost some.', leader];
  if (lost.length === 0 && hasEarlierLoss)
    return ['Broker {0} becomes the leader. Acknowledged records were lost earlier, but no more are lost.', leader];
  if (lost.length === 0) return ['Broker {0} becomes the leader. No record is lost.', leader];
  return ['Broker {0} becomes the leader. {1}', leader, lossText(lost, topic)];
}

export function lossText(lost: readonly RecordAtRisk[], topic: string): Phrase {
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
    countPhrase(lost.length, 'record'),
    acknowledgedLosses({ lost }),
    lost.length > maxListedRecords ? ['{0}, and {1} more', recordList, lost.length - maxListedRecords] : recordList,
  ];
}

function valueText(value: string | null): string {
  return value === null ? 'null' : `"${shortened(value, maxValueLength)}"`;
}
