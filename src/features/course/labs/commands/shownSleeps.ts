import { shellLine } from '../../../../base/text/shell';
import type { Invocation } from '../../../../host/interfaces/processes';
import { bashScriptAround } from '../../../../host/process/commandState';
import { isAtPrompt } from '../../../common/command/hints/shellOffer';
import type { Lab } from '../format/lab';

/** A call of `sleep` with one duration, at the start of a command. */
const sleepCall = /(?<=(?:^|[;&|({]|\b(?:do|then|else))\s*)sleep (\d+(?:\.\d+)?)([smhd]?)(?=\s*(?:$|[;&|)#]))/gm;

/** Whether the learner's `sleep` moves the lab's clock. An operator's lab begins with the line that makes it so. */
export function hasLabSleep(invocation: Invocation, { frontMatter }: Lab): boolean {
  return frontMatter.operator || isAtPrompt() || bashScriptAround(invocation) !== undefined;
}

/** The command for a shell whose `sleep` cannot move a lab's clock. The text of a here-document stays as it is. */
export function withClockAdvance(command: string): string {
  if (command.includes('<<')) return command;
  return command.replace(
    sleepCall,
    (_, count: string, unit: string) => shellLine`kafka-lab clock advance ${count + (unit || 's')}`,
  );
}

/** Like `withClockAdvance`, for the inline code of a text. */
export function withClockAdvanceInMarkdown(markdown: string): string {
  return markdown.replace(/`(sleep [^`\n]+)`/g, (_, command: string) => `\`${withClockAdvance(command)}\``);
}
