import { toBytes, toText } from '../../../base/bytes';
import { ShellLimit, usageExitCode } from '../errors';
import { orInput } from '../text/lines';
import { escapedCharacter } from '../text/patterns';
import { parseGnuOptions } from './options';

// The programs of just-bash differ from GNU's in some options and in some output. This file removes the differences
// that a user of Kafka's tools would meet.

/** What a program has printed. */
export interface Outcome {
  readonly output: Uint8Array;
  readonly errors: string;
  readonly exitCode: number;
}

/** How to call a program of just-bash, so that it works like GNU's. */
export interface Call {
  readonly args: readonly string[];
  /** The program would read standard input, although it does not use it. */
  readonly ignoresInput?: boolean;
  readonly correct?: (outcome: Outcome) => Outcome;
}

function withOutput(change: (text: string) => string): (outcome: Outcome) => Outcome {
  return (outcome) => ({ ...outcome, output: toBytes(change(toText(outcome.output, 'latin1')), 'latin1') });
}

/** just-bash takes 1.5 as 1, rounds big numbers, and has other patterns. */
function expr(args: readonly string[]): Call {
  const isOperand = (index: number) => [args[index - 1], args[index + 1]].some((word) => /^[-+*/%]$/.test(word ?? ''));
  if (args.some((word, index) => isOperand(index) && !/^(?:-?\d{1,15}|[()])$/.test(word)))
    throw new ShellLimit('this shell calculates only with whole numbers of at most 15 digits. Use bc', usageExitCode);
  if (args.includes(':') || args.includes('match'))
    throw new ShellLimit('this shell has no patterns here. Use sed', usageExitCode);
  const correct = (outcome: Outcome) => {
    if (args.includes('*') && !Number.isSafeInteger(Number(toText(outcome.output))))
      throw new ShellLimit('the result is too big for this shell. Use bc', usageExitCode);
    return outcome;
  };
  return { args, correct };
}

function paste(args: readonly string[]): Call {
  const { options, operands } = parseGnuOptions(args, 'd:s', { delimiters: 'd', serial: 's' });
  const delimiters = options.get('d')?.replace(/\\./g, (pair) => (pair === '\\0' ? '' : escapedCharacter(pair)));
  const files = orInput(operands);
  return {
    args: [...(options.has('s') ? ['-s'] : []), '-d', delimiters ?? '\t', ...files],
    ignoresInput: !files.includes('-'),
  };
}

/** An empty line has no separator after its missing number. */
function nl(args: readonly string[]): Call {
  const separator = parseGnuOptions(args, 'b:i:n:s:v:w:').options.get('s') ?? '\t';
  const isUnnumbered = (line: string) => line.endsWith(separator) && /^ +$/.test(line.slice(0, -separator.length));
  return {
    args,
    correct: withOutput((text) => text.replace(/.+/g, (line) => (isUnnumbered(line) ? ' '.repeat(line.length) : line))),
  };
}

/** just-bash prints a format that it does not know as it is. */
function stat(args: readonly string[]): Call {
  const unknown = /%[^aAFns]/.exec(parseGnuOptions(args, 'c:').options.get('c') ?? '')?.[0];
  if (unknown) throw new ShellLimit(`this shell does not have the format ${unknown}`, usageExitCode);
  return { args };
}

function ls(args: readonly string[]): Call {
  const correct = (outcome: Outcome) => ({
    ...outcome,
    errors: outcome.errors.replace(/^ls: (.*)(?=: No such)/gm, "ls: cannot access '$1'"),
  });
  return { args: args.filter((word) => !word.startsWith('--color')), correct };
}

/** just-bash prints the message about a missing file among the sums. */
function checksum(args: readonly string[]): Call {
  const complaint = /^\w+sum: .*: No such file or directory\n/gm;
  const correct = (outcome: Outcome) => ({
    ...withOutput((text) => text.replace(complaint, ''))(outcome),
    errors: outcome.errors + (toText(outcome.output).match(complaint)?.join('') ?? ''),
  });
  return { args, correct };
}

const corrections: Readonly<Record<string, (args: readonly string[]) => Call>> = {
  dirname: (args) => ({ args: args.map((word) => word.replace(/^\/+$/, '/.')) }),
  expr,
  ls,
  md5sum: checksum,
  nl,
  paste,
  sha1sum: checksum,
  sha256sum: checksum,
  stat,
};

/** The call for the arguments that the user has typed. @throws CommandError */
export function callOf(name: string, args: readonly string[]): Call {
  return corrections[name]?.(args) ?? { args };
}
