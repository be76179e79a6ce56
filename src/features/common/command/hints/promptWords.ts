import type { Phrase, ReplacedSentences, Translator } from '../../../../base/text/phrase';
import { isCommand } from '../../../../base/text/phrase';
import { shortWords } from '../../activity/activity';
import { currentActivity } from '../../activity/current';
import type { CliContext } from '../context';
import { isAtPrompt } from './shellOffer';

/** These commands show the goal only if no verb follows. */
const commandGroups: readonly string[] = ['lab', 'drill', 'exam'];

/** "Stuck? hint" would not read as a command. */
const withoutProgramName: ReplacedSentences = {
  'Stuck? {0}': 'Stuck? Type {0}',
  'Still stuck? {0}': 'Still stuck? Type {0}',
  'Done? {0}': 'Done? Type {0}',
};

/** The words with a short word in the place of their command. Undefined if the prompt has none for it. */
function shortened([name, ...args]: readonly string[]): readonly string[] | undefined {
  if (name !== 'kafka-lab') return undefined;
  const activity = currentActivity();
  const verbs = activity.verbs();
  const pairs = [...shortWords, 'solution'].flatMap((word) => (verbs[word] ? [[verbs[word], word] as const] : []));
  if (activity.labId !== undefined) pairs.push(['lab', 'goal']);
  for (const [verb, word] of pairs) {
    const verbWords = verb.split(' ');
    const rest = args.slice(verbWords.length);
    const isMeant = verbWords.every((each, at) => args[at] === each);
    if (isMeant && !(commandGroups.includes(verb) && rest.length > 0)) return [word, ...rest];
  }
  return undefined;
}

/** A lab's file has its commands as lines, and as inline code of its Markdown. */
function withShortCode(text: string): string {
  if (!text.includes('kafka-lab ')) return text;
  const shortLine = (line: string): string => shortened(line.split(' '))?.join(' ') ?? line;
  const parts = text.split('`');
  return parts.map((part, at) => (at % 2 === 1 || parts.length === 1 ? shortLine(part) : part)).join('`');
}

function withShortCommands(phrase: Phrase): Phrase {
  if (typeof phrase === 'string') return withShortCode(phrase);
  if (isCommand(phrase)) {
    const words = shortened(phrase.slice(1));
    return words ? [phrase[0], ...words] : phrase;
  }
  const [sentence, ...values] = phrase;
  // A short word works only in a line that begins with one.
  if (sentence === '{0} && {1}') return phrase;
  const changed = values.map((value) => (typeof value === 'number' ? value : withShortCommands(value)));
  if (changed.every((value, at) => value === values[at])) return phrase;
  return [withoutProgramName[sentence] ?? sentence, ...changed];
}

/** At our prompts, replaces each command in a phrase by its short word: `kafka-lab lab hint` by `hint`. */
export function withShortWords(phrase: Phrase): Phrase {
  return isAtPrompt() ? withShortCommands(phrase) : phrase;
}

/** Translates with the short words of the prompt. Text in a pipe or a file may be read where they do not work. */
export function forLearner({ streams }: Pick<CliContext, 'streams'>, translate: Translator): Translator {
  if (!streams.isTerminal(1)) return translate;
  return (phrase) => translate(typeof phrase === 'number' ? phrase : withShortWords(phrase));
}
