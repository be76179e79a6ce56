import { shellText } from '../../../base/text/shell';
import { type Activity, shortWords } from '../../common/activity/activity';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { withShortWords } from '../../common/command/hints/promptWords';
import { localized } from '../../common/command/language';
import { isAnswerWord } from './bareAnswers';

/** A short word in the place of a command. It may be the name of a function that the line defines. */
const shortWord = new RegExp(`(?<=^|(?:&&|\\|\\||;) *)(?:${shortWords.join('|')}|hand-in)(?=$|[ ;&|>])(?! *\\()`, 'g');

/** Replaces words such as `hint` by their commands, in a line that begins with one of them. */
export async function withLongCommands(context: CliContext, line: string): Promise<string> {
  const activity = currentActivity();
  const commands = commandsOf(activity);
  const whole = commands.get(line) ?? activity.answerCommand?.(line);
  if (whole) return whole;
  if (await isAnswerWord(context, line)) return `${commands.get('answer')} ${line}`;
  if (line.search(shortWord) !== 0) return line;
  const refusal = (word: string) => {
    const others = shortWords.filter((each) => commands.has(each)).join(', ');
    const sentences = [['"{0}" does not apply here. These do: {1}', word, others] as const, activity.wayOn?.()];
    const lines = sentences.flatMap((sentence) => (sentence ? localized(context, withShortWords(sentence)) : []));
    // `false` also takes the word's arguments.
    return `${shellText(['printf', '%s\\n', ...lines])} && false`;
  };
  // After a quote or a line break, such a word may be data.
  return line.replace(/^[^'"\n]*/, (start) => start.replace(shortWord, (word) => commands.get(word) ?? refusal(word)));
}

function commandsOf(activity: Activity): ReadonlyMap<string, string> {
  // A hand-in would end an exam, and a learner may mean only the answer to one question.
  const handIn = activity.assessment?.() ? {} : { 'hand-in': 'lab hand-in --all' };
  const verbs = Object.entries({ menu: 'learn --menu', ...handIn, ...activity.verbs() });
  return new Map([['quit', 'exit'], ...verbs.map(([word, verb]) => [word, `kafka-lab ${verb}`] as const)]);
}
