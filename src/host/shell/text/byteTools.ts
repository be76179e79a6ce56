import { concatBytes, toBytes, toText } from '../../../base/bytes';
import { parseGnuOptions, parseOptions, wholeNumber } from '../commands/options';
import { type Command, print, printLines } from '../context';
import { CommandError, ShellLimit } from '../errors';
import { bytesOf } from '../rawBytes';
import { chunksNamed, escapeLetters, forEachFile, orInput, readNamed } from './lines';
import { characterClass, escapedCharacter } from './patterns';

// These programs do not wait for the end of a line, so they also work on /dev/urandom.

const allBytes: readonly number[] = Array.from({ length: 256 }, (_, byte) => byte);
const [tab, lineFeed, carriageReturn, space] = [0x09, 0x0a, 0x0d, 0x20];

/** The bytes of a set of `tr`. `[x*]` repeats its character until the set has `fullLength`. */
function byteSet(set: string, fullLength = 0): number[] {
  const character = String.raw`\\[0-7]{1,3}|\\.|.`;
  const item = new RegExp(
    String.raw`\[:(\w+):\]|\[=(.)=\]|\[(${character})\*(\d*)\]|(${character})(?:-(${character}))?`,
    'gs',
  );
  const byteOf = (text: string) =>
    (/^\\[0-7abfnrtv]/.test(text) ? escapedCharacter(text) : text.at(-1)!).charCodeAt(0) & 0xff;
  const parts = Array.from(
    toText(bytesOf(set), 'latin1').matchAll(item),
    ([all, name, alone, repeated, count, first = alone, last = first]) => {
      if (name) {
        const pattern = new RegExp(`[${characterClass(name)}]`, 'u');
        return allBytes.filter((byte) => byte < 0x80 && pattern.test(String.fromCharCode(byte)));
      }
      if (repeated)
        return Number(count) > 0
          ? Array<number>(Math.min(Number(count), 256)).fill(byteOf(repeated))
          : byteOf(repeated);
      if (byteOf(last!) < byteOf(first!))
        throw new CommandError(`range-endpoints of '${all}' are in reverse collating sequence order`);
      return allBytes.slice(byteOf(first!), byteOf(last!) + 1);
    },
  );
  const missing = Math.max(0, fullLength - parts.filter(Array.isArray).flat().length);
  return parts.flatMap((part) => (Array.isArray(part) ? part : Array<number>(missing).fill(part)));
}

const tr: Command = async (context, args) => {
  const longNames = { complement: 'c', delete: 'd', 'squeeze-repeats': 's', 'truncate-set1': 't' };
  const { options, operands } = parseOptions(args, 'Ccdst', longNames);
  const [deletes, squeezes] = [options.has('d'), options.has('s')];
  const extra = operands[deletes && !squeezes ? 1 : 2];
  if (extra !== undefined) throw new CommandError(`extra operand '${extra}'`);
  if (operands.length < (deletes === squeezes ? 2 : 1)) throw new CommandError('missing operand');
  const named = byteSet(operands[0]!);
  const first = options.has('c') || options.has('C') ? allBytes.filter((byte) => !named.includes(byte)) : named;
  const second = operands[1] === undefined ? first : byteSet(operands[1], first.length);
  if (second.length === 0 && first.length > 0 && !deletes && !options.has('t'))
    throw new CommandError('string2 must be non-empty');
  const table: (number | undefined)[] = [...allBytes];
  for (const [index, byte] of first.entries())
    table[byte] = deletes ? undefined : (second[index] ?? (options.has('t') ? table[byte] : second.at(-1)));
  const squeezed = new Set(squeezes ? second : []);
  let last: number | undefined;
  for await (const chunk of chunksNamed(context, '-')) {
    const result = new Uint8Array(chunk.length);
    let length = 0;
    for (const byte of chunk) {
      const changed = table[byte];
      if (changed === undefined || (changed === last && squeezed.has(changed))) continue;
      last = changed;
      result[length++] = changed;
    }
    await print(context, result.subarray(0, length));
  }
  return 0;
};

/** Like GNU's, it counts bytes. */
const fold: Command = (context, args) => {
  const { options, operands } = parseGnuOptions(args, 'bsw:', { bytes: 'b', spaces: 's', width: 'w' }, 'w');
  const width = wholeNumber(options.get('w') ?? '80');
  if (width < 1) throw new CommandError(`invalid number of columns: '${width}'`);
  const columnAfter = (column: number, byte: number) => {
    if (byte === lineFeed || (byte === carriageReturn && !options.has('b'))) return 0;
    return column + (byte === tab && !options.has('b') ? 8 - (column % 8) : 1);
  };
  return forEachFile(context, 'fold', orInput(operands), async (name) => {
    let row: number[] = [];
    let column = 0;
    for await (const chunk of chunksNamed(context, name)) {
      const rows: number[][] = [];
      for (const byte of chunk) {
        while (row.length > 0 && columnAfter(column, byte) > width) {
          const afterBlank = options.has('s') ? row.findLastIndex((each) => each === space || each === tab) + 1 : 0;
          rows.push([...row.splice(0, afterBlank || row.length), lineFeed]);
          column = row.reduce(columnAfter, 0);
        }
        row.push(byte);
        column = columnAfter(column, byte);
        if (byte !== lineFeed) continue;
        rows.push(row);
        row = [];
      }
      await print(context, Uint8Array.from(rows.flat()));
    }
    await print(context, Uint8Array.from(row));
  });
};

const base64: Command = async (context, args) => {
  const { options, operands } = parseGnuOptions(args, 'dw:', { decode: 'd', wrap: 'w' });
  const [name = '-', extra] = operands;
  if (extra !== undefined) throw new CommandError(`extra operand '${extra}'`);
  if (options.has('d')) {
    const groups = toText(await readNamed(context, name))
      .replaceAll('\n', '')
      .split(/(?<==)(?!=)/);
    for (const group of groups) {
      await print(context, toBytes(/^[\da-z+/]*/i.exec(group)![0], 'base64'));
      if (group.length % 4 !== 0 || !/^[\da-z+/]*={0,2}$/i.test(group)) throw new CommandError('invalid input');
    }
    return 0;
  }
  const width = Math.max(0, wholeNumber(options.get('w') ?? '76'));
  const lines = (bytes: Uint8Array) =>
    toText(bytes, 'base64').replace(width ? new RegExp(`.{1,${width}}`, 'g') : /(?!)/, '$&\n');
  let rest: Uint8Array = new Uint8Array();
  for await (const chunk of chunksNamed(context, name)) {
    const bytes = concatBytes([rest, chunk]);
    // Three bytes give four characters, so these bytes give four whole lines.
    const end = bytes.length - (bytes.length % (3 * (width || 1)));
    rest = bytes.subarray(end);
    await print(context, lines(bytes.subarray(0, end)));
  }
  await print(context, lines(rest));
  return 0;
};

const odEscapes: Readonly<Record<number, string>> = { ...escapeLetters, 0: '0' };
const odRadixes: Readonly<Record<string, number>> = { d: 10, o: 8, u: 10, x: 16 };
const odTypes: Readonly<Record<string, string>> = { b: 'o1', c: 'c', d: 'u2', i: 'd4', o: 'o2', x: 'x2' };
const odRowBytes = 16;

function odCells(row: Uint8Array, kind: string, size: number): string {
  if (kind === 'c') {
    const shown = (byte: number) =>
      byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0');
    return Array.from(row, (byte) => (odEscapes[byte] ? `\\${odEscapes[byte]}` : shown(byte)).padStart(4)).join('');
  }
  const radix = odRadixes[kind];
  const width = (kind === 'd' ? -(2n ** BigInt(8 * size - 1)) : 2n ** BigInt(8 * size) - 1n).toString(radix).length;
  return Array.from({ length: Math.ceil(row.length / size) }, (_, index) => {
    const value = row
      .subarray(index * size, (index + 1) * size)
      .reduceRight((sum, byte) => sum * 256n + BigInt(byte), 0n);
    const digits = (kind === 'd' ? BigInt.asIntN(8 * size, value) : value).toString(radix);
    return ` ${digits.padStart(width, radix === 10 ? ' ' : '0')}`;
  }).join('');
}

/** It shows one file in one type. */
const od: Command = async (context, args) => {
  const { options, operands, list } = parseGnuOptions(args, 'A:N:bcdiot:vx');
  const types = list.flatMap(([letter, value]) => (letter === 't' ? value : (odTypes[letter] ?? [])));
  const [, kind, size = '4'] = /^([cdoux])([1248])?$/.exec(types.join() || 'o2') ?? [];
  const base = options.get('A') ?? 'o';
  if (!kind || operands.length > 1 || !/^[dnox]$/.test(base))
    throw new ShellLimit('this shell shows one file in one type, such as -c or -t x1');
  const address = (offset: number) =>
    base === 'n' ? '' : offset.toString(odRadixes[base]).padStart(base === 'x' ? 6 : 7, '0');
  const limit = options.has('N') ? wholeNumber(options.get('N')!) : Number.POSITIVE_INFINITY;
  let [offset, lastCells, isRepeated] = [0, '', false];
  const printRows = async (bytes: Uint8Array) => {
    const lines: string[] = [];
    for (let start = 0; start < bytes.length; start += odRowBytes) {
      const row = bytes.subarray(start, start + odRowBytes);
      const cells = odCells(row, kind, Number(size));
      const isSame = cells === lastCells && row.length === odRowBytes && !options.has('v');
      if (!isSame || !isRepeated) lines.push(isSame ? '*' : address(offset) + cells);
      [offset, lastCells, isRepeated] = [offset + row.length, cells, isSame];
    }
    await printLines(context, lines);
  };
  let rest: Uint8Array = new Uint8Array();
  for await (const chunk of chunksNamed(context, operands[0] ?? '-')) {
    const bytes = concatBytes([rest, chunk]).subarray(0, limit - offset);
    rest = bytes.subarray(bytes.length - (bytes.length % odRowBytes));
    await printRows(bytes.subarray(0, bytes.length - rest.length));
    if (offset + rest.length >= limit) break;
  }
  await printRows(rest);
  return printLines(context, base === 'n' ? [] : [address(offset)]);
};

/** `base64`, `fold`, `od` and `tr`. */
export const byteTools: Readonly<Record<string, Command>> = { base64, fold, od, tr };
