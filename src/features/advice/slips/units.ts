/** Kafka takes each time in ms, and each size in bytes. */
export type BaseUnit = 'ms' | 'bytes';

interface Unit {
  readonly spellings: RegExp;
  readonly base: BaseUnit;
  readonly factor: number;
}

const units: readonly Unit[] = [
  { spellings: /^(?:ms|millis(?:econds?)?)$/, base: 'ms', factor: 1 },
  { spellings: /^(?:s|secs?|seconds?)$/, base: 'ms', factor: 1000 },
  { spellings: /^(?:m|mins?|minutes?)$/, base: 'ms', factor: 60_000 },
  { spellings: /^(?:h|hrs?|hours?)$/, base: 'ms', factor: 3_600_000 },
  { spellings: /^(?:d|days?)$/, base: 'ms', factor: 86_400_000 },
  { spellings: /^(?:w|weeks?)$/, base: 'ms', factor: 604_800_000 },
  { spellings: /^(?:b|bytes?)$/, base: 'bytes', factor: 1 },
  { spellings: /^k(?:i?b?|(?:ilo)?bytes?)$/, base: 'bytes', factor: 2 ** 10 },
  { spellings: /^m(?:i?b?|(?:ega)?bytes?)$/, base: 'bytes', factor: 2 ** 20 },
  { spellings: /^g(?:i?b?|(?:iga)?bytes?)$/, base: 'bytes', factor: 2 ** 30 },
  { spellings: /^t(?:i?b?|(?:era)?bytes?)$/, base: 'bytes', factor: 2 ** 40 },
];

export const unitNamed = (word: string): Unit | undefined =>
  units.find(({ spellings }) => spellings.test(word.toLowerCase()));

/** The unit with which the name of a setting or an option ends. */
export const unitInName = (name: string): Unit | undefined =>
  unitNamed(name.split(/[-._]|(?<=[a-z])(?=[A-Z])/).at(-1)!);

/** The unit in which Kafka reads the value of a setting or an option. */
export function baseUnitOf(name: string): BaseUnit | undefined {
  if (/[.-](?:ms|timeout)$/.test(name)) return 'ms';
  return /[._-](?:bytes|size|memory|throttle|rate)$/.test(name) ? 'bytes' : undefined;
}

/** 604800000 ms for "7d" or "7 days". Without a base, the text must have no unit. */
export function amountIn(base: BaseUnit | undefined, text: string): number | undefined {
  // 1.000 is a thousand in some countries, and 6M may be months.
  if (/^[1-9]\d*\.\d{3}(?!\d)/.test(text) || (base === 'ms' && text.endsWith('M'))) return undefined;
  const plain = text.toLowerCase().replaceAll(/(?<=\d)[_,](?=\d{3})| |\/s$/g, '');
  const [, product, word = ''] = /^(\d+(?:\.\d+)?(?:e\d+)?(?:\*\d+)*)([a-z]*)$/.exec(plain) ?? [];
  const factor = word === '' ? 1 : units.find((unit) => unit.base === base && unit.spellings.test(word))?.factor;
  const amount = factor && product?.split('*').reduce((result, each) => result * Number(each), factor);
  return Number.isSafeInteger(amount) ? amount : undefined;
}
