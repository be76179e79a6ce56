import { nearestWord } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';
import type { Words } from './call';
import { type Certainty, certaintyOfName } from './correction';
import type { Slip } from './slip';
import { amountIn, baseUnitOf } from './units';

// What is wrong with the value of an option or a setting. `name` is the one that the learner has typed.

export interface WrongValue {
  readonly text: Phrase;
  readonly meant?: { readonly value: string; readonly certainty: Certainty } | undefined;
}

export const certainly = (value: string): WrongValue['meant'] => ({ value, certainty: 'certain' });

/** @param withValue gives the command with another value */
export function slipOfValue({ text, meant }: WrongValue, withValue: (value: string) => Words): Slip {
  return { text, mended: meant && { words: withValue(meant.value), certainty: meant.certainty } };
}

export function numberRule(name: string): Phrase {
  const base = baseUnitOf(name);
  if (base === undefined) return ['{0} takes a whole number.', name];
  return [base === 'ms' ? '{0} takes milliseconds, as a plain number.' : '{0} takes bytes, as a plain number.', name];
}

export function wrongNumber(name: string, value: string): WrongValue | undefined {
  if (/^\s*[-+]?\d+\s*$/.test(value)) return undefined;
  const amount = amountIn(baseUnitOf(name), value);
  if (amount === undefined) return { text: numberRule(name) };
  // An m may stand for minutes, months or megabytes.
  const certainty = /\dm$/.test(value) ? 'guess' : 'certain';
  return { text: ['{0} {1} is {2}.', numberRule(name), value, amount], meant: { value: String(amount), certainty } };
}

export function wrongChoice(name: string, value: string, choices: readonly string[]): WrongValue | undefined {
  if (choices.includes(value)) return undefined;
  const lower = value.toLowerCase();
  const begun = choices.filter((each) => each.length > 2 && (each.startsWith(lower) || lower.startsWith(each)));
  const nearest = /[a-z]/.test(lower)
    ? nearestWord(
        value,
        choices.filter((each) => /[a-z]/i.test(each)),
      )
    : undefined;
  const meant = nearest ?? (begun.length === 1 ? begun[0] : undefined);
  const certainty = meant === undefined ? undefined : certaintyOfName(value, meant);
  return {
    text: ["'{1}' is no value of {0}. It takes {2}.", name, value, choices.join(', ')],
    meant: certainty && { value: meant!, certainty },
  };
}

export function wrongBoolean(name: string, value: string): WrongValue | undefined {
  const wrong = wrongChoice(name, value.toLowerCase(), ['true', 'false']);
  if (/^(?:yes|y|on|1|enabled?)$/i.test(value)) return { ...wrong!, meant: certainly('true') };
  return /^(?:no|n|off|0|disabled?)$/i.test(value) ? { ...wrong!, meant: certainly('false') } : wrong;
}

/** The settings of clients whose values are words. A client has no catalog. */
export const clientChoices: ReadonlyMap<string, readonly string[]> = new Map([
  ['acks', ['all', '-1', '0', '1']],
  ['auto.offset.reset', ['earliest', 'latest', 'none']],
  ['isolation.level', ['read_committed', 'read_uncommitted']],
  ['compression.type', ['none', 'gzip', 'snappy', 'lz4', 'zstd']],
]);
