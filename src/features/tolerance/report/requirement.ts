import type { Message, Phrase } from '../../../base/text/phrase';
import { offsetsTopic } from '../../../sim/model/topicNames';
import type { ProvedCell } from '../script/proofs';
import { fewestOf } from '../search/answer';
import type { Doubt } from '../survey/doubts';
import type { Subject } from '../survey/subject';
import type { Goal } from '../terms';

/** Why `--require` fails. */
export interface Breach {
  readonly reason: Phrase;
  /** The number that is too low. Undefined if it is only unknown. */
  readonly cell?: ProvedCell;
}

const countSentences: Readonly<Record<Goal, Message[0]>> = {
  stop: 'Failures that stop writes: {0}',
  lose: 'Failures that lose a record: {0}',
  read: 'Failures that stop reads: {0}',
};

/** Undefined only if it is known that this many failures lead to none of the cells' results. */
export function breachOf(cells: readonly ProvedCell[], doubts: readonly Doubt[], count: number): Breach | undefined {
  const cell = fewestOf(cells);
  if (cell && cell.failureCount! <= count) return { reason: [countSentences[cell.goal], cell.failureCount!], cell };
  const unknown: Phrase = ['It is unknown whether the cluster survives this.'];
  if (doubts.some(({ affects }) => !affects)) return { reason: unknown };
  const doubt = doubts.find(({ affects }) => cells.some(({ kind, goal }) => affects!(kind, goal, count)));
  if (doubt) return { reason: ['{0} {1}', unknown, doubt.text] };
  const searchedUpTo = Math.min(...cells.map((each) => each.searchedUpTo));
  if (searchedUpTo >= count) return undefined;
  return {
    reason: [
      '{0} {1}',
      unknown,
      cells.find((each) => each.doubt)?.doubt ?? ['The search could try only {0} failures.', searchedUpTo],
    ],
  };
}

/** A warning if consumers may not survive the failures that the judged numbers survive. */
export function warningAboutGroups(
  reads: ProvedCell,
  { missingOffsetsText }: Subject,
  count: number,
): Phrase | undefined {
  const { failureCount = Infinity, kind, weakest } = reads;
  if (failureCount > count) return missingOffsetsText && ['Warning: {0}', missingOffsetsText];
  const needsOffsets = weakest.every(({ answer }) => answer.goal === 'stop');
  const number: Phrase = needsOffsets ? ['{0} ({1})', failureCount, offsetsTopic] : String(failureCount);
  return [
    'Warning: {0}',
    ['Failures ({0}) that stop consumer groups: {1}. Check them with --goal read.', kind, number],
  ];
}
