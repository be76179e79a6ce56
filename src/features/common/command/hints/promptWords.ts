import type { Translator } from '../../../../base/text/phrase';
import { shortWords } from '../../activity/activity';
import { currentActivity } from '../../activity/current';
import type { CliContext } from '../context';
import { isAtPrompt } from './shellOffer';

/** These commands show the goal only if no verb follows. */
const commandGroup = /^(?:lab|drill|exam)$/;

/** A short word works only in a line that begins with one, so a command inside a longer line stays. */
const beginsLine = /(?<![\w/-]|[;&|] |\$\(|\b(?:do|then) )/.source;

/** At our prompts, replaces each command in a text by its short word: `kafka-lab lab hint` by `hint`. */
export function withShortWords(text: string): string {
  if (!text.includes('kafka-lab ') || !isAtPrompt()) return text;
  const activity = currentActivity();
  const verbs = activity.verbs();
  const pairs = [...shortWords, 'solution'].flatMap((word) => (verbs[word] ? [[verbs[word], word] as const] : []));
  if (activity.labId !== undefined) pairs.push(['lab', 'goal']);
  let shortened = text;
  for (const [verb, word] of pairs) {
    const end = commandGroup.test(verb) ? '(?! ?[\\w-])' : '(?![\\w-])';
    const command = new RegExp(`([a-z]\\? )?${beginsLine}kafka-lab ${verb}${end}`, 'g');
    // "Stuck? hint" would not read as a command. Only English puts a question before one.
    shortened = shortened.replace(command, (_, question?: string) => (question ? `${question}Type ${word}` : word));
  }
  return shortened;
}

/** Translates with the short words of the prompt. Text in a pipe or a file may be read where they do not work. */
export function forLearner({ streams }: CliContext, translate: Translator): Translator {
  return streams.isTerminal(1) ? (phrase) => withShortWords(translate(phrase)) : translate;
}
