import { withEnglishPromptWord } from '../../../base/text/korean/promptWords';
import type { Phrase } from '../../../base/text/phrase';
import { scanShell } from '../../../base/text/typedWords';
import { currentHost } from '../../../host/host';
import type { Prompt } from '../../../host/interfaces/terminal';
import { isBroker } from '../../../sim/model/liveness';
import { pathExists } from '../../../storage/store/clusterFile';
import { activityIn, currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { phraseInLesson } from '../../common/command/hints/labAdvice';
import { localized } from '../../common/command/language';
import { LabAttempt } from '../../course/labs/attempt/labAttempt';
import { toolCall } from './toolCall';

/** The prompt for the further lines of a command. */
export const continuationPrompt = '> ';

/** Shows the prompt and reads a whole command. Returns '' after Ctrl-C, and undefined at the end of input. */
export async function readCommand(context: CliContext, prompt: Prompt, hasOffer = false): Promise<string | undefined> {
  const text = promptText(context);
  context.flush();
  const answer = await prompt.ask(text);
  if (answer === undefined) return undefined;
  if (answer === 'interrupted') return '';
  if (answer.line.trim() === '' && (hasOffer || currentActivity().waitsForEnter?.())) return 'next';
  // A line that is copied from the page of a lab may begin with its "$".
  return readFullCommand(withEnglishPromptWord(answer.line.trim().replace(/^\$ +/, '')), prompt);
}

/** Reads the further lines of an incomplete command. Returns the whole command, or '' if the user cancels. */
async function readFullCommand(firstLine: string, prompt: Prompt): Promise<string> {
  const inBash = (text: string) => currentHost().shell.fromTyped?.(text) ?? text;
  let line = firstLine;
  while (isIncomplete(inBash(line))) {
    const more = await prompt.ask(continuationPrompt);
    if (more === undefined || more === 'interrupted') return '';
    line += `\n${more.line}`;
  }
  return inBash(line);
}

function isIncomplete(command: string): boolean {
  // bash accepts a final backslash, and bash 3.2 an open here-document too. But only bash knows nested quotes.
  if (scanShell(command).some(({ kind, isUnfinished }) => isUnfinished && kind !== 'quoted')) return true;
  return command !== '' && !toolCall(command) && currentHost().shell.needsMoreInput(command);
}

/** Shows the cluster's time, and then the activity's place or the running brokers. */
function promptText(context: CliContext): string {
  const dim = (text: string) => (context.colour ? `\u001b[2m${text}\u001b[22m` : text);
  const activityPlace = currentActivity().place();
  if (!pathExists(context.path)) return `${dim(localized(context, activityPlace ?? ['no cluster yet']))} $ `;
  try {
    // Close the file again: a command that replaces it waits until no process has it open.
    const { time, brokers } = context.withCluster(context.path, (session) =>
      session.read((view) => ({
        time: new Date(view.nowMs).toISOString().slice('yyyy-mm-ddT'.length, -'.000Z'.length),
        brokers: view.nodes().filter(isBroker),
      })),
    );
    const running = brokers.filter(({ process }) => process === 'running').length;
    const place: Phrase = activityPlace ?? ['{0} brokers', `${running}/${brokers.length}`];
    return `${dim(`${time} ${localized(context, place)}`)} $ `;
  } catch (error) {
    context.err(localized(context, phraseInLesson(error)));
    return '$ ';
  }
}

/** The lab that commands use here. Undefined if there is none. */
export function activeAttempt(context: CliContext): LabAttempt | undefined {
  const id = activityIn(context.home).labId;
  return id === undefined ? undefined : LabAttempt.find(context, context.home, id);
}
