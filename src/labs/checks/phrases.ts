import type { Phrase } from '../../text/phrase';
import { type Pattern, type Value, type ValueKind, valueText } from './pattern';

/** The states of subjects. They are words, so they are translated. */
const states = [
  'there',
  'gone',
  'marked for deletion',
  'running',
  'stopped',
  'killed',
  'paused',
  'alive',
  'silent',
  'fenced',
  'offline',
  'online',
  'available',
  'not available',
] as const;

/** A value as a phrase. */
function valuePhrase(value: Value, kind: ValueKind): Phrase {
  const text = valueText(value);
  if (text === 'none') return ['none'];
  const state = kind === 'state' ? states.find((each) => each === text) : undefined;
  return state === undefined ? text : [state];
}

/** A pattern as a phrase. */
function patternPhrase({ word, values }: Pattern, kind: ValueKind): Phrase {
  if (word === 'some' || word === 'none') return [word];
  const all = values.map((each) => valuePhrase(each, kind)).reduce((one, other): Phrase => ['{0} or {1}', one, other]);
  return word === 'is' || word === 'not' ? all : [`${word} {0}`, all];
}

/** The present value as a sentence. If the check fails, the expected value follows. */
export function comparison(
  title: Phrase,
  value: Value,
  pattern: Pattern,
  kind: ValueKind,
  { holds, isPlural }: { readonly holds: boolean; readonly isPlural: boolean },
): Phrase {
  const is = valuePhrase(value, kind);
  if (holds) return [isPlural ? '{0} are {1}' : '{0} is {1}', title, is];
  switch (pattern.word) {
    case 'some':
      return kind === 'number' ? ['{0} is {1}, and should be more', title, is] : ['{0}: none yet', title];
    case 'none':
      return kind === 'number'
        ? ['{0} is {1}, and should be 0', title, is]
        : ['{0}: {1}, and there should be none', title, is];
    case 'not':
      return ['{0} is {1}, and should be something else', title, is];
    case 'with':
    case 'without':
      return ['{0}: {1}, and should be {2}', title, is, patternPhrase(pattern, kind)];
    default:
      return [isPlural ? '{0} are {1}, not {2}' : '{0} is {1}, not {2}', title, is, patternPhrase(pattern, kind)];
  }
}
