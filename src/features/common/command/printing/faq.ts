import { languageCodes } from '../../../../base/text/language';
import { markdownLines } from '../../../../base/text/markdownLines';
import { loadPaint } from '../../../../base/text/paint';
import { fixedCommand } from '../../../../base/text/phrase';
import { toolNames } from '../../../../kafka/tools/registry';
import { type CliContext, CliUsageError } from '../context';
import { userLanguage } from '../language';
import { guidePage, withoutLinks } from './guidePage';
import { proseColumns } from './proseColumns';

// Each answer in docs/guide/faq.md begins with a comment that lists its words. A translation has the same order.

function answersIn({ packageFolder }: CliContext, language: string): readonly string[] {
  return guidePage(packageFolder, 'faq', language)
    .split(/^(?=## )/m)
    .slice(1);
}

const wordsOf = (answer = ''): readonly string[] => /<!-- (.*) -->/.exec(answer)?.[1]?.toLowerCase().split(' ') ?? [];

/** The answers in the user's language that a word of any language asks for. */
function answersAbout(context: CliContext, word: string): readonly string[] {
  const inAllLanguages = ['en', ...languageCodes].map((language) => answersIn(context, language));
  const isAsked = (index: number): boolean =>
    word === 'faq' || inAllLanguages.some((answers) => wordsOf(answers[index]).includes(word.toLowerCase()));
  return answersIn(context, userLanguage(context)).filter((_, index) => isAsked(index));
}

async function printAnswers(context: CliContext, answers: readonly string[]): Promise<void> {
  const paint = await loadPaint(context.colour);
  for (const line of markdownLines(withoutLinks(answers.join('\n')), proseColumns(context), paint)) context.out(line);
}

/** `kafka-lab help WORD`, if the word is no command. @throws CliUsageError */
export function answerWord(context: CliContext, word: string): Promise<void> {
  if (toolNames.includes(word.replace(/\.sh$/, '')))
    throw new CliUsageError(["{0} is one of Kafka's tools, and has its own help: {0} --help", word]);
  const answers = answersAbout(context, word);
  if (answers.length === 0)
    throw new CliUsageError([
      "unknown word '{0}'. Try kafka-lab help faq, or for a term of Kafka: {1}",
      word,
      fixedCommand`kafka-lab explain`,
    ]);
  return printAnswers(context, answers);
}

/** Follows the help of a command. */
export async function addAnswers(context: CliContext, command: string): Promise<void> {
  const answers = answersAbout(context, command);
  if (answers.length > 0) context.out('');
  await printAnswers(context, answers);
}
