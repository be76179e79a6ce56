import type { Exercise } from '../format/exercise';

export function isRightAnswer(given: string, { answer = [] }: Exercise): boolean {
  return answer.some((right) => isSameAnswer(given, right));
}

/** The words around a value: "broker 2", "2 and 3", and the same in Korean. */
const fillerWords =
  /\b(?:brokers?|partitions?|records?|and|ms|bytes)(?=\s|$)|\ube0c\ub85c\ucee4|\ud30c\ud2f0\uc158|[\ubc88\uac1c]/g;

function isSameAnswer(given: string, right: string): boolean {
  const itemsOf = (text: string) => text.split(/[\s,]+/).filter((item) => item !== '');
  const plain = given.toLowerCase().replaceAll(/["'`[\]]|\.$/g, '');
  const expected = itemsOf(right.toLowerCase());
  const isSame = (items: readonly string[]) =>
    items.length === expected.length &&
    expected.every((each) => items.includes(each) || items.includes(each.replace(/^.+-(?=\d+$)/, '')));
  const asOneNumber = plain.replaceAll(/(?<=\d),(?=\d{3}\b)/g, '');
  return [plain, asOneNumber.replace(fillerWords, ' ')].map(itemsOf).some(isSame);
}
