import { wrapLine } from '../../../../base/text/columns';
import type { Paint } from '../../../../base/text/paint';
import type { Message, Phrase, Translator } from '../../../../base/text/phrase';
import type { LearnerAnswer, QuestionResult } from '../handIns/classAnswers';
import { examPrefix } from '../handIns/replayedResult';
import type { AnswerKey } from './answerKey';

/** How the report's text is written. */
export interface TextStyle {
  readonly paint: Paint;
  readonly translate: Translator;
  /** Undefined if lines are not wrapped. */
  readonly columns: number | undefined;
}

export const resultTexts: Readonly<Record<LearnerAnswer['result'], Message>> = {
  right: ['right'],
  wrong: ['wrong'],
  'after-solution': ['right after the solution'],
  ungraded: ['not graded'],
  unanswered: ['not answered'],
};

const minColumns = 20;

/** The lines of a text that comes from a lab or a learner. */
export function indented({ translate, columns }: TextStyle, indent: string, phrase: Phrase): readonly string[] {
  const width = (columns || Number.POSITIVE_INFINITY) - indent.length;
  return wrapLine(oneLine(translate(phrase)), Math.max(width, minColumns)).map((line) => indent + line);
}

/** Each question with its right answer, the answers that were given, and the learners who gave them. */
export function questionLines(
  style: TextStyle,
  questions: readonly QuestionResult[],
  key: AnswerKey,
): readonly string[] {
  const { paint, translate } = style;
  const lines: string[] = [];
  for (const question of questions) {
    if (lines.length > 0) lines.push('');
    lines.push(paint.heading(translate(questionPlace(question, key.nameOf(question.lab)))));
    lines.push(...indented(style, '', questionText(question)));
    lines.push(...indented(style, '', rightAnswerLine(question, key)).map((line) => paint.good(line)));
    for (const { answer, result, names } of question.answers) {
      const label = `${translate(resultTexts[result])} (${translate(shareOf(names, question))})`;
      // The line of the right answer has its text already.
      const isKnown = answer === null || (result !== 'wrong' && answer === key.rightAnswerOf(question));
      lines.push(...indented(style, '  ', isKnown ? label : `${label}: ${answer}`));
      lines.push(...indented(style, '      ', names.join(', ')));
    }
  }
  return lines;
}

export function questionPlace({ lab, step, index }: QuestionResult, labName: Phrase): Message {
  if (lab.startsWith(examPrefix)) return ['{0}, {1}', labName, ['task {0}', step]];
  return ['{0}, step {1}, question {2}', labName, step, index + 1];
}

/** Beside answers that are numbers, a bare count could be taken for one. */
export function shareOf(names: readonly string[], { answers }: QuestionResult): Message {
  return ['{0} of {1} learners', names.length, answers.flatMap((answer) => answer.names).length];
}

export function questionText({ question }: QuestionResult): Phrase {
  return question ?? ['The text of this question is unknown. An earlier version wrote the hand-in.'];
}

export function rightAnswerLine(question: QuestionResult, key: AnswerKey): Message {
  return ['Right answer: {0}', key.rightAnswerOf(question) ?? ['unknown']];
}

/** The titles and the rows of a CSV file with one row for each learner and question. */
export function questionRows(questions: readonly QuestionResult[]): readonly (readonly (Phrase | number)[])[] {
  const rows: (Phrase | number)[][] = [['Name', 'Lab', 'Step', 'Question', 'Text', 'Answer', 'Result']];
  for (const { lab, step, index, question, answers } of questions) {
    for (const { answer, result, names } of answers) {
      const cells = [lab, step, index + 1, oneLine(question ?? 'unknown'), oneLine(answer ?? ''), resultTexts[result]];
      for (const name of names) rows.push([name, ...cells]);
    }
  }
  return rows;
}

export function oneLine(markdown: string): string {
  return markdown.replaceAll('`', '').replaceAll(/\s+/g, ' ');
}
