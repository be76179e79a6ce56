import { simpleCommandsOf } from '../../../../base/text/typedWords';

const teachingCommands: ReadonlySet<string> = new Set(['explain', 'help', 'tour', 'learn', 'lab']);
/** The program's name may follow a folder, or the beginning of a subshell. */
const programName = /(?:^|[/(`])kafka-lab(?:\.\w+)?$/;
/** The first line of help, in English or Korean. `kafka-lab broker` without a subcommand also prints it. */
const helpHeading = /^(?:Usage|\uc0ac\uc6a9\ubc95): kafka-lab\b/m;

/**
 * Whether a command line prints text that every version of kafka-lab may improve. One such command in a pipeline or
 * list is enough, because the output does not show which command printed a line.
 */
export function printsTeachingText(commandLine: string, output: string): boolean {
  return helpHeading.test(output) || simpleCommandsOf(commandLine).some(isTeachingCall);
}

function isTeachingCall(words: readonly string[]): boolean {
  const start = words.findIndex((word) => programName.test(word));
  if (start < 0 || (start === 1 && words[0] === 'echo' && words[1] === 'kafka-lab')) return false;
  const args = words.slice(start + 1).map((word) => word.replace(/[)`]+$/, ''));
  const subcommand = args.find((each) => !each.startsWith('-')) ?? '';
  return args.length === 0 || teachingCommands.has(subcommand) || args.includes('--help') || args.includes('-h');
}
