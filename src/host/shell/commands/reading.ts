import { store } from '../arithmetic';
import { assignArray, requirePlace } from '../assignments';
import { Collector, isTerminal, type Source } from '../channels';
import { countdown, waitAtMost } from '../clock';
import { type Command, type Context, inputOf, printError } from '../context';
import { CommandError, Unsupported } from '../errors';
import { beforeZeroByte } from '../escapes';
import { separatorsOf } from '../fields';
import { noteStored } from '../leads';
import { bytesOf, textOf } from '../rawBytes';
import type { ShellState } from '../shellState';
import { durationMs, parseOptions, wholeNumber } from './options';

/** The exit code of `read -t` after its time limit. */
const timedOutExitCode = 142;

interface Line {
  readonly text: string;
  readonly exitCode: number;
}

interface Limits {
  readonly delimiter: number | undefined;
  /** Otherwise a backslash escapes the next character, and is not counted. */
  readonly isRaw: boolean;
  readonly maxLength?: number | undefined;
  readonly leftMs?: () => number;
}

const [backslash, lineFeed] = [0x5c, 0x0a];

/** Returns a function that gets the bytes of a line, and says whether one is its delimiter or its last byte. */
function lineEndFinder({ delimiter, isRaw, maxLength }: Limits): (byte: number) => 'delimiter' | 'last' | undefined {
  let [length, missingBytes, isEscaped] = [0, 0, false];
  return (byte) => {
    if (byte === delimiter && !isEscaped) return 'delimiter';
    const isDropped = byte === 0 || (isEscaped && byte === lineFeed);
    isEscaped = !isEscaped && !isRaw && byte === backslash;
    // In UTF-8, the number of ones at the start of a byte says how long its character is.
    const leadingOnes = Math.clz32(~(byte << 24));
    missingBytes = Math.max(0, leadingOnes === 1 ? missingBytes - 1 : leadingOnes - 1);
    if (!isEscaped && !isDropped && missingBytes === 0) length++;
    return length === maxLength ? 'last' : undefined;
  };
}

/** Reads up to the delimiter, or `maxLength` characters. The rest stays for the next command. */
async function readLine(context: Context, source: Source, limits: Limits): Promise<Line> {
  const { task } = context;
  const { maxLength, leftMs = () => Number.POSITIVE_INFINITY } = limits;
  const line = new Collector();
  const result = (exitCode: number) => ({ text: textOf(line.bytes()), exitCode });
  const findEnd = lineEndFinder(limits);
  if (maxLength === 0) return result(0);
  for (;;) {
    await task.takeBreak();
    await waitAtMost(context, leftMs(), () => source.isReady() || task.signal !== undefined);
    task.throwIfSignalled();
    const chunk = source.take();
    if (chunk === 'end' || chunk === 'nothing') return result(chunk === 'end' ? 1 : timedOutExitCode);
    for (let index = 0; index < chunk.length; index++) {
      const end = findEnd(chunk[index]!);
      if (!end) continue;
      line.write(chunk.subarray(0, end === 'last' ? index + 1 : index));
      source.putBack(chunk.subarray(index + 1));
      return result(0);
    }
    line.write(chunk);
  }
}

function countOf(text: string | undefined): number | undefined {
  if (text !== undefined && !/^\d+$/.test(text)) throw new CommandError(`${text}: invalid number`);
  return text === undefined ? undefined : Number(text);
}

const delimiterOf = (options: ReadonlyMap<string, string>): number => bytesOf(options.get('d') ?? '\n')[0] ?? 0;

/** Splits a line into at most `count` fields. The last one gets the rest of the line. */
function splitLine(state: ShellState, line: string, count: number, isRaw: boolean): string[] {
  const { blank, separator } = separatorsOf(state);
  const character = `${isRaw ? '' : '\\\\.|'}(?!${separator}).`;
  const nextField = new RegExp(`^((?:${character})*)(?:${separator}|$)`, 'su');
  const fields: string[] = [];
  let rest = line.replace(new RegExp(`^${blank}+`, 'u'), '');
  while (rest !== '') {
    const [whole, field = ''] = nextField.exec(rest)!;
    const takesRest = fields.length === count - 1 && whole !== rest;
    fields.push(takesRest ? rest.replace(new RegExp(`${blank}+$`, 'u'), '') : field);
    rest = takesRest ? '' : rest.slice(whole.length);
  }
  return fields;
}

const read: Command = async (context, args) => {
  const { state, channels } = context;
  const { options, operands: names } = parseOptions(args, 'a:d:ei:n:N:p:rst:u:');
  const descriptor = wholeNumber(options.get('u') ?? '0');
  const source = inputOf(context, descriptor);
  if (isTerminal(channels.get(descriptor))) printError(context, options.get('p') ?? '');
  const limitMs = durationMs(options.get('t') ?? 'inf');
  if (limitMs === 0) return Number(!source.isReady());
  const isRaw = options.has('r');
  const { text, exitCode } = await readLine(context, source, {
    isRaw,
    delimiter: options.has('N') ? undefined : delimiterOf(options),
    maxLength: countOf(options.get('N') ?? options.get('n')),
    leftMs: countdown(context, limitMs),
  });
  const line = (isRaw ? text : text.replace(/\\\n|(\\.)/gs, '$1')).replaceAll('\0', '');
  const array = options.get('a');
  const count = array === undefined ? names.length : Number.POSITIVE_INFINITY;
  const fields = count === 0 || options.has('N') ? [line] : splitLine(state, line, count, isRaw);
  const values = fields.map((field) => (isRaw ? field : field.replace(/\\(.?)/gs, '$1')));
  if (array !== undefined) {
    const { name } = await requirePlace(context, array);
    state.variables.setList(name, values);
    noteStored(context, name, { isPart: false });
  } else {
    for (const name of count === 0 ? ['REPLY'] : names)
      store(context, await requirePlace(context, name), values.shift() ?? '');
  }
  return exitCode;
};

const mapfile: Command = async (context, args) => {
  const { options, operands } = parseOptions(args, 'C:c:d:n:O:s:tu:');
  if (options.has('C')) throw new Unsupported('mapfile -C');
  const { name } = await requirePlace(context, operands[0] ?? 'MAPFILE');
  const [maxCount = 0, origin = 0, skipped = 0, descriptor = 0] = ['n', 'O', 's', 'u'].map((letter) =>
    countOf(options.get(letter)),
  );
  const source = inputOf(context, descriptor);
  const delimiter = delimiterOf(options);
  const ending = options.has('t') ? '' : String.fromCharCode(delimiter);
  const lines: string[] = [];
  while (maxCount === 0 || lines.length < skipped + maxCount) {
    const { text, exitCode } = await readLine(context, source, { delimiter, isRaw: true });
    if (exitCode === 0 || text !== '') lines.push(beforeZeroByte(exitCode === 0 ? text + ending : text));
    if (exitCode !== 0) break;
  }
  const elements = lines.slice(skipped).map((value, index) => ({ subscript: String(origin + index), value }));
  assignArray(context, name, elements, { append: options.has('O') });
  return 0;
};

/** The builtins that read their input into variables. */
export const readBuiltins: Readonly<Record<string, Command>> = { read, mapfile, readarray: mapfile };
