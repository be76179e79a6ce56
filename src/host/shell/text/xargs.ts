import { shellText } from '../../../base/text/shell';
import { nullChannel } from '../channels';
import { parseOptions, wholeNumber } from '../commands/options';
import { type Command, printError } from '../context';
import { CommandError } from '../errors';
import { runToEnd, subshellOf } from '../subshell';
import { LineReader } from './lines';
import { escapedCharacter } from './patterns';

const longNames = {
  'arg-file': 'a',
  delimiter: 'd',
  'max-args': 'n',
  'max-procs': 'P',
  'no-run-if-empty': 'r',
  null: '0',
  replace: 'i',
  verbose: 't',
};

/** The exit codes of GNU's `xargs`. */
const exitCodes = { someFailed: 123, stopped: 124 } as const;

/** @param isOneWord blanks separate nothing, as with -I */
function wordsOf(line: string, isOneWord: boolean): string[] {
  const word = isOneWord ? /[^ \t].*/gs : /(?:"[^"]*"|'[^']*'|\\.|[^ \t])+/gs;
  const unquoted = (_: string, double?: string, single?: string, escaped?: string) => {
    const text = double ?? single ?? escaped;
    if (text === undefined)
      throw new CommandError('unmatched quote; by default quotes are special to xargs unless you use the -0 option');
    return text;
  };
  return (line.match(word) ?? []).map((each) => each.replace(/"([^"]*)"|'([^']*)'|\\(.)|["']/gs, unquoted));
}

/** Only one command of a task may wait at a time, so -P runs the commands one after the other. */
export const xargs: Command = async (context, args) => {
  const { options, operands } = parseOptions(args, '0a:d:I:i::L:n:P:rt', longNames);
  const command = operands.length > 0 ? operands : ['echo'];
  const marker = options.get('I') ?? (options.has('i') ? options.get('i') || '{}' : undefined);
  const delimiter = options.has('0') ? '\0' : options.get('d')?.replace(/^\\.+/, escapedCharacter);
  const [maxWords = 0, maxLines = 0] = ['n', 'L'].map((letter) =>
    options.has(letter) ? wholeNumber(options.get(letter)!) : Number.POSITIVE_INFINITY,
  );
  if (Math.min(maxWords, maxLines) < 1 || (delimiter ?? ' ').length !== 1)
    throw new CommandError('invalid value for -n, -L or -d');
  let exitCode: number | undefined;
  /** Returns false if no further command may run. */
  const run = async (given: readonly string[]): Promise<boolean> => {
    const words =
      marker === undefined ? [...command, ...given] : command.map((word) => word.split(marker).join(given[0]));
    if (options.has('t')) printError(context, `${shellText(words)}\n`);
    const subshell = subshellOf(context);
    subshell.channels.set(0, nullChannel);
    const result = await runToEnd(subshell, () => subshell.runner.runWords(subshell, words));
    await context.task.takeBreak();
    const isFatal = result === 126 || result === 127 || result > 128;
    if (isFatal) exitCode = result === 255 ? exitCodes.stopped : result;
    else exitCode ||= result > 0 ? exitCodes.someFailed : 0;
    return !isFatal;
  };
  const reader = new LineReader(context, options.get('a') ?? '-');
  const waiting: string[] = [];
  let lineCount = 0;
  for (let line = await reader.next(delimiter); line !== undefined; line = await reader.next(delimiter)) {
    const words = delimiter === undefined ? wordsOf(line, marker !== undefined) : [line];
    for (const word of words) {
      const isFull = waiting.push(word) === (marker === undefined ? maxWords : 1);
      if (isFull && !(await run(waiting.splice(0)))) return exitCode!;
    }
    if (waiting.length > 0 && words.length > 0 && ++lineCount % maxLines === 0 && !(await run(waiting.splice(0))))
      return exitCode!;
  }
  if (waiting.length > 0 || (exitCode === undefined && marker === undefined && !options.has('r'))) await run(waiting);
  return exitCode ?? 0;
};
