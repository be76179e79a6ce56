import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { english } from '../../../../../src/base/text/phrase';
import type { Question } from '../../../../../src/features/course/labs/format/lab';
import { readLab } from '../../../../../src/features/course/labs/format/readLab';
import {
  choiceQuestionsOf,
  guessingScores,
  guessingWarnings,
} from '../../../../../src/features/course/labs/lint/guessing';
import { namesIn } from '../../../../projectFiles';
import { labsFolder, translations } from '../builtInLabs';

const textOf = (name: string) => readFileSync(join(labsFolder, name), 'utf8');
const originals = namesIn(labsFolder).filter((name) => name.endsWith('.md') && !translations.includes(name));

function question(texts: string[], rightIndex: number): Question {
  const choices = texts.map((text, index) => ({ text, isRight: index === rightIndex }));
  return { kind: 'question', markdown: '', choices, query: undefined };
}

test.each([
  ['English', originals],
  ['Korean', translations],
])('no strategy guesses more than 40 percent of the course in %s', (_, names) => {
  const questions = names.flatMap((name) => choiceQuestionsOf(readLab(textOf(name)).lab!));
  expect(questions.length).toBeGreaterThanOrEqual(80);
  for (const { strategy, rightAnswers } of guessingScores(questions)) {
    expect(rightAnswers / questions.length, english(strategy)).toBeLessThanOrEqual(0.4);
  }
});

test('no single lab can be guessed', () => {
  const canBeGuessed = (name: string) => guessingWarnings(choiceQuestionsOf(readLab(textOf(name)).lab!)).length > 0;
  expect([...originals, ...translations].filter(canBeGuessed)).toEqual([]);
});

test('no right choice of the course is much longer than all wrong ones', () => {
  const standsOut = ({ choices }: Question) => {
    const longest = (isRight: boolean) =>
      Math.max(
        ...choices.filter((each) => each.isRight === isRight).map(({ text }) => text.replaceAll('`', '').length),
      );
    return longest(true) > Math.max(longest(false) * 1.15, longest(false) + 5);
  };
  expect(standsOut(question(['No.', 'Yes, and here is the reason.'], 1))).toBe(true);
  const questions = [...originals, ...translations].flatMap((name) => choiceQuestionsOf(readLab(textOf(name)).lab!));
  expect(questions.filter(standsOut)).toEqual([]);
});

test('choices of the same length share the score, and backticks do not count', () => {
  const scores = guessingScores([question(['a', '`bb`', 'cc'], 1)]);
  expect(scores.filter(({ rightAnswers }) => rightAnswers > 0)).toEqual([
    { strategy: ['the second choice'], rightAnswers: 1 },
    { strategy: ['the longest choice'], rightAnswers: 0.5 },
  ]);
});

test('true-or-false questions pass if their answers are balanced', () => {
  const withFalseAnswers = (count: number) =>
    Array.from({ length: 16 }, (_, index) => question(['True', 'False'], index < count ? 1 : 0));
  expect(guessingWarnings(withFalseAnswers(9))).toEqual([]);
  expect(english(guessingWarnings(withFalseAnswers(10))[0]!)).toContain('the second choice is right in 10 of 16');
});

test.each(['NFC', 'NFD'])('Korean headings in %s mean the same as the English ones', (form) => {
  const text = textOf('18-your-program.md');
  const words = { Question: '질문', Hint: '힌트', Solution: '해답', After: '정리' };
  let korean = text;
  for (const [word, translation] of Object.entries(words)) {
    expect(korean).toContain(`## ${word}`);
    korean = korean.replaceAll(`## ${word}`, `## ${translation.normalize(form)}`);
  }
  const withoutPositions = (each: string) =>
    JSON.stringify(readLab(each), (key, value) => (key === 'start' || key === 'end' ? undefined : value));
  expect(withoutPositions(korean)).toBe(withoutPositions(text));
});
