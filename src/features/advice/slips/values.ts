import { nearestWord } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';

// What is wrong with the value of an option or a setting. `name` is the one that the learner has typed.

export interface WrongValue {
  readonly text: Phrase;
  /** The value that was clearly meant. */
  readonly meant?: string | undefined;
}

type Units = readonly (readonly [spellings: RegExp, factor: number])[];

const timeUnits: Units = [
  [/^(?:ms|millis(?:econds?)?)$/, 1],
  [/^(?:s|secs?|seconds?)$/, 1000],
  [/^(?:m|mins?|minutes?)$/, 60_000],
  [/^(?:h|hrs?|hours?)$/, 3_600_000],
  [/^(?:d|days?)$/, 86_400_000],
  [/^(?:w|weeks?)$/, 604_800_000],
];

const sizeUnits: Units = [
  [/^(?:b|bytes?)$/, 1],
  [/^ki?b?$/, 2 ** 10],
  [/^mi?b?$/, 2 ** 20],
  [/^gi?b?$/, 2 ** 30],
  [/^ti?b?$/, 2 ** 40],
];

function amountOf(text: string, units: Units): number | undefined {
  const plain = text.toLowerCase().replaceAll(/(?<=\d)[_,](?=\d{3})| |\/s$/g, '');
  const [, product, unit = ''] = /^(\d+(?:\.\d+)?(?:e\d+)?(?:\*\d+)*)([a-z]*)$/.exec(plain) ?? [];
  const factor = unit === '' ? 1 : units.find(([spellings]) => spellings.test(unit))?.[1];
  const amount = factor && product?.split('*').reduce((result, each) => result * Number(each), factor);
  return Number.isSafeInteger(amount) ? amount : undefined;
}

/** 604800000 for "7d" or "7 days". */
export const millisecondsIn = (text: string): number | undefined => amountOf(text, timeUnits);

export const isTimeName = (name: string): boolean => /[.-](?:ms|timeout)$/.test(name);
export const isSizeName = (name: string): boolean => /[._-](?:bytes|size|memory|throttle|rate)$/.test(name);

export function wrongNumber(name: string, value: string): WrongValue | undefined {
  if (/^\s*[-+]?\d+\s*$/.test(value)) return undefined;
  let [text, units]: [Phrase, Units] = [['{0} takes a whole number.', name], []];
  if (isTimeName(name)) [text, units] = [['{0} takes milliseconds, as a plain number.', name], timeUnits];
  if (isSizeName(name)) [text, units] = [['{0} takes bytes, as a plain number.', name], sizeUnits];
  const amount = amountOf(value, units);
  return amount === undefined ? { text } : { text: ['{0} {1} is {2}.', text, value, amount], meant: String(amount) };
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
  return {
    text: ["'{1}' is no value of {0}. It takes {2}.", name, value, choices.join(', ')],
    meant: nearest ?? (begun.length === 1 ? begun[0] : undefined),
  };
}

export function wrongBoolean(name: string, value: string): WrongValue | undefined {
  const wrong = wrongChoice(name, value.toLowerCase(), ['true', 'false']);
  if (/^(?:yes|y|on|1|enabled?)$/i.test(value)) return { ...wrong!, meant: 'true' };
  return /^(?:no|n|off|0|disabled?)$/i.test(value) ? { ...wrong!, meant: 'false' } : wrong;
}

/** The settings of clients whose values are words. A client has no catalog. */
export const clientChoices: ReadonlyMap<string, readonly string[]> = new Map([
  ['acks', ['all', '-1', '0', '1']],
  ['auto.offset.reset', ['earliest', 'latest', 'none']],
  ['isolation.level', ['read_committed', 'read_uncommitted']],
  ['compression.type', ['none', 'gzip', 'snappy', 'lz4', 'zstd']],
]);
