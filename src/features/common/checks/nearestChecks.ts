import { nearestWord } from '../../../base/text/nearestWord';
import { checkWords } from './subjects';

/** The checks about the whole cluster, with the words by which a user may look for each. */
const wholeClusterChecks: readonly (readonly [check: string, words: RegExp])[] = [
  ['no under-replicated partitions', /under.?rep|\burps?\b|in.?sync|replicated/],
  ['no offline partitions', /offline|online|available|leaderless/],
  ['leaders preferred', /prefer|balance/],
  ['no record lost', /\blos[st]/],
  ['no record deleted', /delet/],
  ['cluster healthy', /heal|problem|issue|error|\b(?:ok|okay|fine|good|green|ready|up|all|everything)\b/],
];

const maxSuggestions = 3;
/** The search compares each word with all known ones. */
const maxLength = 200;

/** The valid checks that a wrong one may mean. A corrected spelling comes before a guess about the subject. */
export function nearestChecks(text: string, isValid: (check: string) => boolean): readonly string[] {
  if (text.length > maxLength) return [];
  const words = text.trim().split(/\s+/);
  const known = checkWords();
  const corrected = words
    .map((word, at) => words.with(at, (known.has(word) ? undefined : nearestWord(word, known)) ?? word).join(' '))
    .filter(isValid);
  if (corrected.length > 0) return [...new Set(corrected)].slice(0, maxSuggestions);
  return wholeClusterChecks
    .filter(([, pattern]) => pattern.test(text.toLowerCase()))
    .map(([check]) => check)
    .slice(0, maxSuggestions);
}
