import { shellText } from '../../../base/text/shell';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { localized } from '../../common/command/language';

/** The commands that only a prompt has. */
export const shortWords: readonly string[] = ['answer', 'check', 'help', 'hint', 'next', 'undo'];

/** A lab's word in the place of a command. It may be the name of a function that the line defines. */
const labWord = /(?<=^|(?:&&|\|\||;) *)(?:answer|check|hint|next|undo)(?=$|[ ;&|>])(?! *\()/g;

/** Replaces words such as `hint` by their commands, in a line that begins with one of them. */
export function withLongCommands(context: CliContext, line: string): string {
  const activity = currentActivity();
  const verbs = activity.verbs();
  const whole = Object.hasOwn(verbs, line) ? `kafka-lab ${verbs[line]}` : activity.answerCommand?.(line);
  if (whole) return whole;
  if (line.search(labWord) !== 0) return line;
  // After a quote or a line break, such a word may be data.
  return line.replace(/^[^'"\n]*/, (start) => start.replace(labWord, (word) => commandFor(context, verbs[word])));
}

function commandFor(context: CliContext, verb: string | undefined): string {
  if (verb) return `kafka-lab ${verb}`;
  return shellText(['echo', localized(context, ['A drill has no steps. After the repair: kafka-lab drill finish'])]);
}
