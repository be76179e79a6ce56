import { withEnglishAnswerWords } from '../../../../base/text/korean/answerWords';
import type { Exercise } from '../format/exercise';

/** What a number measures, counts or names. */
export interface Unit {
  readonly names: RegExp;
  /** A thing, such as a broker, has none. */
  readonly measure?: 'time' | 'size';
  /** In ms or bytes. People mean two sizes by "MB". */
  readonly sizes?: readonly number[];
}

const units: readonly Unit[] = [
  { names: /^(?:ms|msecs?|millis|milliseconds?)$/, measure: 'time', sizes: [1] },
  { names: /^(?:s|secs?|seconds?)$/, measure: 'time', sizes: [1000] },
  { names: /^(?:m|mins?|minutes?)$/, measure: 'time', sizes: [60_000] },
  { names: /^(?:h|hrs?|hours?)$/, measure: 'time', sizes: [3_600_000] },
  { names: /^(?:d|days?)$/, measure: 'time', sizes: [86_400_000] },
  { names: /^(?:w|weeks?)$/, measure: 'time', sizes: [604_800_000] },
  { names: /^(?:b|bytes?)$/, measure: 'size', sizes: [1] },
  { names: /^(?:ki?b|kilobytes?)$/, measure: 'size', sizes: [1e3, 2 ** 10] },
  { names: /^(?:mi?b|megabytes?)$/, measure: 'size', sizes: [1e6, 2 ** 20] },
  { names: /^(?:gi?b|gigabytes?)$/, measure: 'size', sizes: [1e9, 2 ** 30] },
  { names: /^(?:brokers?|nodes?)$/ },
  { names: /^partitions?$/ },
  { names: /^(?:records?|messages?)$/ },
  { names: /^threads?$/ },
];

/** The name of a setting, such as `retention.ms`, ends with its unit. */
export const unitsIn = (words: readonly string[]): readonly Unit[] =>
  words.flatMap((word) => units.filter(({ names }) => names.test(word.split('.').at(-1)!)));

/** The unit of a right value: that of another spelling, of the question, or of the setting that has the value. */
export function unitOfAnswer(value: string, { answer = [], goal, shows, setup, config }: Exercise): Unit | undefined {
  const question = withEnglishAnswerWords(goal.toLowerCase());
  const unitsAt = (pattern: RegExp) => unitsIn([...question.matchAll(pattern)].map(([, word]) => word!));
  const spelled = answer.filter((each) => each.startsWith(value)).map((each) => each.slice(value.length));
  const settings = [shows, ...setup, ...Object.entries(config).map((entry) => entry.join('='))].join(' ');
  const holders = [...settings.matchAll(/([\w.]+)=(-?\d+)/g)].filter(([, , held]) => held === value);
  const measures = [
    ...unitsAt(/\bin (\w+)/g),
    ...unitsIn(holders.map(([, name]) => name!)),
    ...unitsAt(/(\w\.[\w.]*\w)/g),
  ];
  return [
    ...unitsIn(spelled.map((each) => withEnglishAnswerWords(each.toLowerCase()).trim())),
    ...unitsAt(/\b(?:how many|number of|which)\s+(?:(?:one|of|the|such|running) )*(\w+)/g),
    ...measures.filter(({ measure }) => measure),
  ][0];
}

export function isSameAmount(amount: number, unit: Unit, otherAmount: number, other: Unit): boolean {
  const isSameIn = (size: number) => other.sizes?.some((each) => Math.abs(amount * size - otherAmount * each) < 1);
  return unit.measure === other.measure && (unit.sizes ?? []).some(isSameIn);
}
