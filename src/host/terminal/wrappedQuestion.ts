import { wrapLine } from '../../base/text/columns';
import type { TerminalQuestion } from '../interfaces/terminal';

/** A sign and a space precede each text, and the cursor may follow it. */
const marginColumns = 3;

/** Wraps a question and its choices between words. */
export function wrappedQuestion(question: TerminalQuestion, columns: number | undefined): TerminalQuestion {
  if (!columns) return question;
  const wrapped = (text: string) => wrapLine(text, columns - marginColumns).join('\n');
  const message = wrapped(question.message);
  if (question.type !== 'select') return { ...question, message };
  return { ...question, message, choices: question.choices.map((each) => ({ ...each, name: wrapped(each.name) })) };
}
