import { wrapLine } from '../../../../base/text/columns';
import type { Paint } from '../../../../base/text/paint';
import type { Message, Phrase } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import { userTranslator } from '../../../common/command/language';
import type { LearnerAnswer, QuestionResult } from '../handIns/classAnswers';
import { examPrefix } from '../handIns/replayedResult';

const resultTexts: Readonly<Record<LearnerAnswer['result'], Message>> = {
  right: ['right'],
  wrong: ['wrong'],
  'after-solution': ['right after the solution'],
  ungraded: ['not graded'],
  unanswered: ['not answered'],
};

/** Prints each question with the answers that were given, and the learners who gave them. */
export function printQuestions(context: CliContext, paint: Paint, questions: readonly QuestionResult[]): void {
  const translate = userTranslator(context);
  const print = (indent: string, phrase: Phrase) => {
    const width = (context.columns || Number.POSITIVE_INFINITY) - indent.length;
    for (const line of wrapLine(oneLine(translate(phrase)), Math.max(width, 20))) context.out(indent + line);
  };
  for (const [at, { lab, step, index, question, answers }] of questions.entries()) {
    if (at > 0) context.out('');
    const place: Message = lab.startsWith(examPrefix)
      ? ['{0}, {1}', lab, ['task {0}', step]]
      : ['{0}, step {1}, question {2}', lab, step, index + 1];
    context.out(paint.heading(translate(place)));
    print('', question ?? ['The text of this question is unknown. An earlier version wrote the hand-in.']);
    for (const { answer, result, names } of answers) {
      const label = `${translate(resultTexts[result])} (${names.length})`;
      print('  ', answer === null ? label : `${label}: ${answer}`);
      print('      ', names.join(', '));
    }
  }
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

function oneLine(markdown: string): string {
  return markdown.replaceAll('`', '').replaceAll(/\s+/g, ' ');
}
