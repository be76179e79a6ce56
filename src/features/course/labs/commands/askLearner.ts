import type { Phrase, Translator } from '../../../../base/text/phrase';
import { escapeControls } from '../../../../base/text/visible';
import { currentHost } from '../../../../host/host';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import { menuKeys, runPrompt } from '../../../common/command/printing/ask';
import { parseAnswer, positionAnswer } from '../attempt/answers';
import type { Question } from '../format/lab';
import { LabError } from '../running/preparation';

/** Asks a lab's question on the terminal until the answer has the right form. Undefined means "answer later". */
export async function askQuestion(
  context: CliContext,
  question: Question,
  translate: Translator,
): Promise<string | undefined> {
  const { choices } = question;
  // The menu begins at this entry, so that Enter alone gives no answer. It is last, so that key 1 selects choice 1.
  const later = { value: '', name: translate(['Answer later']) };
  const entries = choices.map(({ text }, index) => ({
    value: positionAnswer(index),
    name: escapeControls(withoutBackticks(text)),
    short: '', // The verdict repeats the choice.
  }));
  // By default the library marks every answer with a green tick, even a wrong one. So keep the "?".
  const common = { name: 'answer', theme: { prefix: '?' } };
  return unlessCancelled(context, async () => {
    const { answer } = await currentHost().terminal.ask([
      choices.length > 0
        ? {
            ...common,
            type: 'select',
            keysHelp: translate(menuKeys),
            message: translate(['Choose your answer with the arrow keys.']),
            default: later.value,
            choices: [...entries, later],
          }
        : { ...common, type: 'input', message: `${translate(['Your answer (press Enter to answer later)'])}:` },
    ]);
    if (String(answer) === '') return undefined;
    try {
      parseAnswer(question, String(answer));
      return String(answer);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      context.out(translate(error.phrase));
      return askQuestion(context, question, translate);
    }
  });
}

const minMenuRows = 7;
const rowsAroundMenu = 6;

/** Lets the user choose a lab from a menu that shows each lab's `line`. Returns undefined if the user chooses none. */
export async function askForLab(
  context: CliContext,
  message: string,
  labs: readonly { readonly id: string; readonly line: string }[],
): Promise<string | undefined> {
  return unlessCancelled(context, async () => {
    const { id } = await currentHost().terminal.ask([
      {
        type: 'select',
        keysHelp: localized(context, menuKeys),
        name: 'id',
        pageSize: Math.max(minMenuRows, (currentHost().terminal.rows ?? 0) - rowsAroundMenu),
        message,
        choices: labs.map(({ id: value, line }) => ({ value, name: escapeControls(line) })),
      },
    ]);
    return String(id);
  });
}

/** Returns undefined if the user presses Ctrl-C. */
async function unlessCancelled<T>(context: CliContext, ask: () => Promise<T>): Promise<T | undefined> {
  try {
    return await runPrompt(context, ask);
  } catch (error) {
    if (error instanceof CliRefusal) return undefined; // `runPrompt` reports Ctrl-C as a CliRefusal.
    throw error;
  }
}

/** For places that do not render Markdown. */
function withoutBackticks(text: string): string {
  return text.replaceAll('`', '');
}

/** The placeholder for the answer in `kafka-lab lab answer`. A phrase in an array is translated, a string is not. */
export function answerPlaceholder(question: Question | undefined): Phrase {
  return question && question.choices.length > 0 ? ['NUMBER'] : '...';
}

/** Removes the backticks and the final full stop of a text, so that it can be quoted. */
export function withoutBackticksAndFullStop(text: string): string {
  return withoutBackticks(text).replace(/\.$/, '');
}
