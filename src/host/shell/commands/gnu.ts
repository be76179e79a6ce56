import { toBytes, toText } from '../../../base/bytes';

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
  readonly prepareInput?: (input: Uint8Array) => Uint8Array;
  readonly correct?: (outcome: Outcome) => Outcome;
}

/** An option, with its value if it has one. */
export type Option = readonly [name: string, value?: string];

/** Separates options such as -iA1 from each other and from the operands, which may stand between them. */
export function splitArguments(
  args: readonly string[],
  valueLetters: string,
): { options: Option[]; operands: string[] } {
  const options: Option[] = [];
  const operands: string[] = [];
  const words = [...args];
  while (words.length > 0) {
    const word = words.shift()!;
    if (word === '--') operands.push(...words.splice(0));
    else if (!/^-./.test(word)) operands.push(word);
    else if (/^--|^-\d+$/.test(word)) options.push([word]);
    else {
      const valueAt = [...word].findIndex((letter) => valueLetters.includes(letter));
      for (const letter of word.slice(1, valueAt < 0 ? undefined : valueAt)) options.push([`-${letter}`]);
      if (valueAt > 0) options.push([`-${word[valueAt]}`, word.slice(valueAt + 1) || (words.shift() ?? '')]);
    }
  }
  return { options, operands };
}

const wordsOf = (options: readonly Option[]): string[] => options.flat() as string[];
const has = (options: readonly Option[], pattern: RegExp): boolean => options.some(([name]) => pattern.test(name));
const without = (options: readonly Option[], pattern: RegExp) => options.filter(([name]) => !pattern.test(name));

function withOutput(change: (text: string) => string): (outcome: Outcome) => Outcome {
  return (outcome) => ({ ...outcome, output: toBytes(change(toText(outcome.output, 'latin1')), 'latin1') });
}

function grep(args: readonly string[]): Call {
  const { options, operands } = splitArguments(args, 'ABCefm');
  const files = operands.slice(has(options, /^-[ef]$|^--file=/) ? 0 : 1);
  const ignored = /^-[asHI]$|^--(?:colou?r|line-buffered|text|no-messages|with-filename)/;
  const kept = without(options, ignored).map(
    (option): Option => (/^-\d/.test(option[0]) ? ['-C', option[0].slice(1)] : option),
  );
  if (!has(options, /^-[FP]$|^--(?:fixed|perl)/)) {
    // In the expressions of POSIX, \t and \d are only letters.
    const plain = (pattern = '') => pattern.replace(/\\./g, (pair) => (/[dnrt]/.test(pair) ? pair.slice(1) : pair));
    if (operands.length > files.length) operands[0] = plain(operands[0]);
    for (const [at, [name, value]] of kept.entries()) if (name === '-e') kept[at] = [name, plain(value)];
  }
  if (files.length === 0 && has(options, /^-[rR]$/)) operands.push('.');
  // With a second file, the output has the names of the files.
  if (files.length === 1 && has(options, /^-H$|^--with-filename/) && !has(options, /^-[cL]$/))
    operands.push('/dev/null');
  const correct = (outcome: Outcome) => {
    const hasMissingFile = outcome.errors.includes('No such file');
    const errors = hasMissingFile && has(options, /^-s$|^--no-messages/) ? '' : outcome.errors;
    return { ...outcome, errors, exitCode: /invalid option|unrecognized option/.test(errors) ? 2 : outcome.exitCode };
  };
  return { args: [...wordsOf(kept), '--', ...operands], correct };
}

const awkString = String.raw`"(?:\\.|[^"\\])*"`;
const printToFile = new RegExp(
  String.raw`${awkString}|(\bprintf?\b(?:${awkString}|\([^()]*\)|[^;}>\n"(/])*>>?)((?:${awkString}|[^;}\n"])+)`,
  'g',
);

/** just-bash ignores `-v OFS=,`, and in `print > name ".txt"` it takes only the first part as the file's name. */
function awk(args: readonly string[]): Call {
  const { options, operands } = splitArguments(args, 'Ffv');
  const [program, ...files] = operands;
  const settings = options.flatMap(([name, value = '']) =>
    name === '-v' && /^(?:O?FS|O?RS)=/.test(value) ? [value] : [],
  );
  if (program === undefined || has(options, /^-f$/)) return { args };
  const begin = settings.map((setting) => `${setting.replaceAll('"', '\\"').replace('=', '="')}"`).join('; ');
  const grouped = program.replace(printToFile, (all, start, file) => (start ? `${start} (${file})` : all));
  return { args: [...wordsOf(options), (begin && `BEGIN { ${begin} }\n`) + grouped, ...files] };
}

function tr(args: readonly string[]): Call {
  const fromOctal = (all: string, digits?: string) => (digits ? String.fromCharCode(Number.parseInt(digits, 8)) : all);
  return { args: args.map((word) => word.replace(/\\(?:([0-7]{1,3})|.)/g, fromOctal)) };
}

function sed(args: readonly string[]): Call {
  return { args: args.filter((word) => word !== '-u' && word !== '--unbuffered') };
}

function readingFiles(valueLetters: string): (args: readonly string[]) => Call {
  return (args) => {
    const { options, operands } = splitArguments(args, valueLetters);
    const files = operands.length > 0 ? operands : ['-'];
    return { args: [...wordsOf(options), ...files], ignoresInput: !files.includes('-') };
  };
}

function wc(args: readonly string[]): Call {
  if (splitArguments(args, '').operands.length > 0) return { args };
  const pad = (text: string) => text.replace(/ *(\d+)/g, (_, count) => ` ${count.padStart(7)}`).slice(1);
  const align = (text: string) => (/\d +\d/.test(text) ? pad(text) : text);
  return { args, correct: withOutput(align) };
}

function uniq(args: readonly string[]): Call {
  if (!has(splitArguments(args, 'fsw').options, /^-c$|^--count/)) return { args };
  return {
    args,
    correct: withOutput((text) => text.replace(/(?<=^|\n) *(\d+) /g, (_, count) => `${count.padStart(7)} `)),
  };
}

/** The options end at the command. */
function xargs(args: readonly string[]): Call {
  const words = [...args];
  const options: Option[] = [];
  while (/^-./.test(words[0] ?? '')) {
    const count = /^-[0rt]*[dILnP]$/.test(words[0]!) ? 2 : 1;
    options.push(...splitArguments(words.splice(0, count), 'dILnP').options);
  }
  // Only one command of a task may wait at a time, so -P runs them one after the other.
  const kept = [...wordsOf(without(options, /^-P$|^--max-procs/)), ...words];
  if (has(options, /^-[0dIL]$|^--(?:null|delimiter|replace)/)) return { args: kept };
  return { args: ['-0', ...kept], prepareInput: splitAtBlanks };
}

/** Separates the words by zero bytes, because the `xargs` of just-bash ignores quotes. */
function splitAtBlanks(input: Uint8Array): Uint8Array {
  const words = toText(input).match(/(?:"[^"\n]*"|'[^'\n]*'|\\.|\S)+/gs) ?? [];
  return toBytes(words.map((word) => `${word.replace(/"([^"]*)"|'([^']*)'|\\(.)/gs, '$1$2$3')}\0`).join(''));
}

function ls(args: readonly string[]): Call {
  const correct = (outcome: Outcome) => ({
    ...outcome,
    errors: outcome.errors.replace(/^ls: (.*)(?=: No such)/gm, "ls: cannot access '$1'"),
  });
  return { args: args.filter((word) => !word.startsWith('--color')), correct };
}

const corrections: Readonly<Record<string, (args: readonly string[]) => Call>> = {
  awk,
  base64: readingFiles('w'),
  egrep: grep,
  fgrep: (args) => grep(['-F', ...args]),
  grep,
  ls,
  paste: readingFiles('d'),
  sed,
  tr,
  uniq,
  wc,
  xargs,
};

/** The call for the arguments that the user has typed. */
export function callOf(name: string, args: readonly string[]): Call {
  return corrections[name]?.(args) ?? { args };
}
