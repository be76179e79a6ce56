import type { Sentence } from '../../../../base/text/korean/sentences';
import { joinPhrases, type Phrase, phraseKey } from '../../../../base/text/phrase';
import type { Finding } from '../search/search';
import type { Goal } from '../terms';
import type { Advice, Difference } from './advice';

export function numberPhrase({ failureCount, searchedUpTo }: Finding): Phrase {
  if (failureCount !== undefined) return String(failureCount);
  return searchedUpTo < 0 ? ['unknown'] : ['more than {0}', searchedUpTo];
}

const gainSentences: Readonly<Record<Goal, Sentence>> = {
  stop: 'The failures ({0}) for a stop rise from {2} to {1}.',
  lose: 'The failures ({0}) for a loss rise from {2} to {1}.',
  read: 'The failures ({0}) that stop reads rise from {2} to {1}.',
};

const lossClauses: Readonly<Record<Goal, Sentence>> = {
  stop: 'the failures ({0}) for a stop fall from {2} to {1}',
  lose: 'the failures ({0}) for a loss fall from {2} to {1}',
  read: 'the failures ({0}) that stop reads fall from {2} to {1}',
};

/** The costs, and each number that falls. */
export function pricePhrase({ changes, losses }: Advice): Phrase {
  const costs = new Map(changes.flatMap((change) => change.costs).map((cost) => [phraseKey(cost), cost]));
  const changeOf = ({ goal, before, after }: Difference): string =>
    [goal, before.failureCount, after.failureCount].join();
  const firstOfEach = losses.filter(
    (loss, index) => losses.findIndex((each) => changeOf(each) === changeOf(loss)) === index,
  );
  const clauses = firstOfEach.map((loss): Phrase => {
    const kinds = losses.filter((each) => changeOf(each) === changeOf(loss)).map(({ kind }) => kind);
    return [lossClauses[loss.goal], kinds.join(', '), numberPhrase(loss.after), numberPhrase(loss.before)];
  });
  return joinPhrases([...costs.values(), ...clauses]) ?? ['no number of this table gets worse'];
}

/** What to do, in its order. */
export function changePhrase({ changes }: Advice): Phrase {
  return changes.map(({ text }) => text).reduce((one, other) => ['{0}, plus {1}', one, other]);
}

/** The changes with their gain and their price. */
export function advicePhrase(advice: Advice): Phrase {
  const { kind, goal, before, after } = advice.gain;
  const gain: Phrase = [gainSentences[goal], kind, numberPhrase(after), numberPhrase(before)];
  return ['Helps most: {0}. {1} Price: {2}.', changePhrase(advice), gain, pricePhrase(advice)];
}
