import { withEnglishAnswerWords } from '../../../../base/text/korean/answerWords';
import type { Exercise } from '../format/exercise';
import { isSameAmount, unitOfAnswer, unitsIn } from './answerUnits';

/** From the best to the worst. An unclear answer is no miss, and the learner answers again. */
const readings = ['right', 'unclear', 'wrong'] as const;
type Reading = (typeof readings)[number];

const commonWord =
  /^(?:the|it|is|are|and|answer|total|lag|isr|(?:id|number|name|value|topic|group|leader|replica|offset)s?)$/;
/** These words change the meaning of an answer, also if the question has them. */
const doubtfulWord = /^(?:not?|or|but|except|without|than|to|from|all|before|after|over|under|least)$/;

export const isRightAnswer = (given: string, exercise: Exercise): boolean => readAnswer(given, exercise) === 'right';

/** The value may come with its word or unit, as in `Isr: 2,3` or `30 h`. */
export function readAnswer(given: string, exercise: Exercise): Reading {
  const plain = given.toLowerCase().replaceAll(/["'`[\]]|\.$/g, '');
  // 101,102 is a list or one number.
  const texts = [plain, plain.replaceAll(/(?<=\d)[,_ ](?=\d{3}(?!\d))/g, '')];
  const spellings = (exercise.answer ?? []).map((each) => each.toLowerCase());
  if (spellings.some((right) => texts.some((text) => isSameList(itemsOf(text), itemsOf(right))))) return 'right';
  const found = spellings.flatMap((right) =>
    texts.map((text) => (isNumeric(right) ? readNumbers(text, right, exercise) : readNames(text, right))),
  );
  return readings.find((each) => found.includes(each)) ?? 'wrong';
}

const itemsOf = (text: string): readonly string[] => text.match(/[^\s,]+/g) ?? [];

function wordsOf(text: string): readonly string[] {
  const separated = withEnglishAnswerWords(text).replaceAll(/[:=;&#(){}?`]|[.!](?=\s|$)/g, ' ');
  return itemsOf(separated).flatMap((word) => /^(-?[\d.]+)([a-z]+)$/.exec(word)?.slice(1) ?? word);
}

/** A label is a word of a tool's output, as in `PartitionCount: 5` or `retention.ms=5`. */
const labelsIn = (text: string): readonly string[] => text.match(/[a-z][\w.-]*(?= *[:=])/g) ?? [];

/** A partition, such as `orders-1`, counts as a number. */
const isNumber = (word: string): boolean => /^(?:-?\d+(?:\.\d+)?|.*[a-z].*-\d+)$/.test(word);
const isUnit = (word: string): boolean => unitsIn([word]).length > 0;

/** Whether a right answer is a list of numbers, or one number with its unit. */
function isNumeric(right: string): boolean {
  const [amount = '', unit = '', ...rest] = wordsOf(right);
  return itemsOf(right).every(isNumber) || (isNumber(amount) && isUnit(unit) && rest.length === 0);
}

function isSameList(given: readonly string[], expected: readonly string[]): boolean {
  const isGiven = (item: string) => given.includes(item) || given.includes(item.replace(/^.+-(?=\d+$)/, ''));
  return given.length === expected.length && expected.every(isGiven);
}

function readNumbers(text: string, right: string, exercise: Exercise): Reading {
  if (wordsOf(text).join() === 'none') return 'wrong';
  if (!isOneListOfNumbers(text, exercise)) return 'unclear';
  const [words, rightWords] = [wordsOf(text), wordsOf(right)];
  const [numbers, expected] = [words.filter(isNumber), rightWords.filter(isNumber)];
  const isSame = isSameList(numbers, expected) || Number(numbers.join()) === Number(expected.join());
  const [spelledUnit] = unitsIn(rightWords);
  const asked = spelledUnit ?? unitOfAnswer(right, exercise);
  const units = unitsIn(words);
  const given = units.findLast(({ measure }) => measure) ?? units.find((each) => each === asked) ?? units[0];
  // The same amount in another unit is true, but the question asks the learner to convert it.
  if (asked && given && given !== asked)
    return isSameAmount(Number(numbers.join()), given, Number(expected.join()), asked) ? 'unclear' : 'wrong';
  if (!isSame) return 'wrong';
  return (spelledUnit && !given) || (given?.measure && !asked) ? 'unclear' : 'right';
}

/** The list may have known words around it. `Leader: 2 Isr: 2,3` has two lists, and `broker 2, broker 3` has one. */
function isOneListOfNumbers(text: string, { goal, ko, shows }: Exercise): boolean {
  const words = wordsOf(text);
  const ownWords = [...labelsIn(text), ...wordsOf([goal, ko?.goal, shows].join(' ').toLowerCase())];
  const isKnown = (word: string) =>
    commonWord.test(word) ||
    isUnit(word) ||
    ownWords.some((own) => [own, `${own}s`, own.replace(/s$/, '')].includes(word));
  const isJoining = (word: string) => word === 'and' || words.indexOf(word) !== words.lastIndexOf(word);
  const list = words.slice(words.findIndex(isNumber), words.findLastIndex(isNumber) + 1);
  return (
    list.length > 0 &&
    !/\d[:=]/.test(text) &&
    list.every((word) => isNumber(word) || isJoining(word)) &&
    words.every((word) => isNumber(word) || (isKnown(word) && !doubtfulWord.test(word)))
  );
}

/** A word of the question may be a wrong choice here, so only common words and labels are left out. */
function readNames(text: string, right: string): Reading {
  const [words, expected, labels] = [wordsOf(text), itemsOf(right), labelsIn(text)];
  const isThing = (word: string) => !word.includes('.') && unitsIn([word]).some(({ measure }) => !measure);
  const isExtra = (word: string) => commonWord.test(word) || isThing(word) || labels.includes(word);
  const names = words.filter((word) => expected.includes(word) || !isExtra(word));
  if (isSameList(names, expected)) return 'right';
  const isPlainList = words.length === text.split(',').length;
  return isPlainList || (names.length > 0 && names.length <= expected.length) ? 'wrong' : 'unclear';
}
