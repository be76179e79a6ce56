import type { Phrase } from '../../../base/text/phrase';
import { escapeControls } from '../../../base/text/visible';
import { currentHost } from '../../../host/host';
import { type CliContext, CliRefusal } from './context';
import { localized } from './language';

/** Asks a yes-or-no question. Enter gives `defaultAnswer`. */
export async function confirm(context: CliContext, question: Phrase, defaultAnswer = false): Promise<boolean> {
  const message = escapeControls(localized(context, question));
  const { yes } = await runPrompt(context, () =>
    currentHost().terminal.ask([{ type: 'confirm', name: 'yes', message, default: defaultAnswer }]),
  );
  return yes === true;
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
