import type { Translator } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { menuKeys, runPrompt } from '../../common/command/printing/ask';

/** A question before a result of the tour. */
export interface Guess {
  readonly question: string;
  readonly choices: readonly string[];
}

/** Returns the number of the learner's choice, from 1. It is 0 without a guess, and undefined after Ctrl-C. */
export async function askForGuess(
  context: CliContext,
  { choices }: Guess,
  translate: Translator,
): Promise<number | undefined> {
  const entries = choices.map((name, index) => ({ name, value: String(index + 1) }));
  // The menu begins at this entry, so that Enter alone goes on, as in the other steps.
  const none = { name: translate(['Just show me']), value: '0' };
  const message = translate(['Your guess:']);
  const menu = { name: 'guess', message, choices: [...entries, none], default: none.value, theme: { prefix: '?' } };
  try {
    const { guess } = await runPrompt(context, () =>
      currentHost().terminal.ask([{ type: 'select', keysHelp: translate(menuKeys), ...menu }]),
    );
    return Number(guess);
  } catch (error) {
    if (error instanceof CliRefusal) return undefined;
    throw error;
  }
}
