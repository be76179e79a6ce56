import { koreanYesAndNo } from '../../../../base/text/korean/yesAndNo';
import type { Message, Phrase } from '../../../../base/text/phrase';
import { escapeControls } from '../../../../base/text/visible';
import { currentHost } from '../../../../host/host';
import { type CliContext, CliRefusal } from '../context';
import { localized } from '../language';

/** The help of every menu. */
export const menuKeys: Message = ['(arrow keys, then Enter)'];

/** Asks a yes-or-no question. Enter gives `defaultAnswer`. */
export async function confirm(context: CliContext, question: Phrase, defaultAnswer = false): Promise<boolean> {
  const message = `${escapeControls(localized(context, question))} ${defaultAnswer ? '(Y/n)' : '(y/N)'}`;
  const advice = localized(context, ['Answer with y or n.']);
  const validate = (text: string) => yesOrNo(text, defaultAnswer) !== undefined || advice;
  const { answer } = await runPrompt(context, () =>
    currentHost().terminal.ask([{ type: 'input', name: 'answer', message, validate }]),
  );
  return yesOrNo(String(answer), defaultAnswer) === true;
}

/** Undefined if the text means neither yes nor no. */
export function yesOrNo(text: string, defaultAnswer: boolean): boolean | undefined {
  const word = text.trim().normalize().toLowerCase();
  if (word === '') return defaultAnswer;
  if ('yes'.startsWith(word)) return true;
  return 'no'.startsWith(word) ? false : koreanYesAndNo.get(word);
}

/**
 * Flushes the output, then asks the user.
 * @throws CliRefusal if the user presses Ctrl-C
 */
export async function runPrompt<T>(context: CliContext, ask: () => Promise<T>): Promise<T> {
  context.flush();
  try {
    return await ask();
  } catch (error) {
    if (error instanceof Error && error.name === 'ExitPromptError') throw new CliRefusal(['Nothing was done.']);
    throw error;
  }
}
