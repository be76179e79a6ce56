import { decodedText } from '../labs/textEncoding';
import type { runInBash } from '../runtime/hostShell';
import { endsInBackslash } from '../text/typedWords';
import { type CliContext, CliExit } from './context';
import { toolCall } from './toolCall';

/**
 * `kafka-lab shell < FILE`: runs the lines of standard input. Tools run inside this process, and everything else runs
 * in bash. As in bash, a failed command does not stop the script.
 * @param toolsFolder the folder with the links to the tools, for bash's PATH
 * @throws CliExit with the exit code of the last command, unless it is 0
 */
export async function runScript(
  context: CliContext,
  bash: { readonly runInBash: typeof runInBash; readonly isOpenInBash: (text: string) => boolean },
  toolsFolder: string,
): Promise<void> {
  const lines = decodedText(context.readInput()).split('\n');
  let exitCode = 0;
  for (let at = 0; at < lines.length; at++) {
    let line = lines[at]!;
    // As in bash, a backslash does not continue a comment.
    if (line.trim() === '' || line.trimStart().startsWith('#')) continue;
    // `isOpenInBash` is true if a loop, a quote or a here-document is not closed yet.
    const isIncomplete = () => endsInBackslash(line) || (!toolCall(line) && bash.isOpenInBash(line));
    while (at + 1 < lines.length && isIncomplete()) line += `\n${lines[++at]}`;
    const text = line.trim();
    const exitCommand = /^(?:exit|quit)(?:\s+(\d+))?$/.exec(text);
    if (exitCommand) {
      exitCode = Number(exitCommand[1] ?? exitCode);
      break;
    }
    // `call` is undefined if the line needs bash. `runAttached` runs a tool with the output streams of this command.
    const call = toolCall(text);
    context.flush();
    exitCode = await (call ? context.runAttached(call.name, call.argv) : bash.runInBash(text, toolsFolder));
  }
  if (exitCode !== 0) throw new CliExit(exitCode);
}
