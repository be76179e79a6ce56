import { toText } from '../../../base/bytes';
import { displayWidth } from '../../../base/text/columns';
import { parseGnuOptions } from '../commands/options';
import { type Command, type Context, print } from '../context';
import { CommandError, ShellLimit, usageExitCode } from '../errors';
import { bytesOf, textOf } from '../rawBytes';
import { forEachFile, orInput, readNamed } from './lines';
import { literal } from './patterns';

/** The lines with their line ends. */
const readLines = async (context: Context, name: string): Promise<string[]> =>
  textOf(await readNamed(context, name)).match(/[^\n]*\n|[^\n]+/g) ?? [];

const withoutEnd = (line: string): string => line.replace(/\n$/, '');

const tac: Command = (context, args) =>
  forEachFile(context, 'tac', orInput(parseGnuOptions(args, '').operands), async (name) =>
    print(context, bytesOf((await readLines(context, name)).reverse().join(''))),
  );

const column: Command = async (context, args) => {
  const { options, operands } = parseGnuOptions(args, 'o:s:t', { 'output-separator': 'o', separator: 's', table: 't' });
  if (!options.has('t')) throw new ShellLimit('this shell makes only tables. Add -t', usageExitCode);
  const separator = new RegExp(`[${literal(options.get('s') ?? '')}]`, 'u');
  const rows: string[][] = [];
  const widths: number[] = [];
  for (const name of orInput(operands)) {
    for (const line of (await readLines(context, name)).map(withoutEnd).filter((each) => each.trim() !== '')) {
      rows.push(options.has('s') ? line.split(separator) : line.match(/[^ \t]+/g)!);
      for (const [at, cell] of rows.at(-1)!.entries()) widths[at] = Math.max(widths[at] ?? 0, displayWidth(cell));
    }
  }
  const cellOf = (text: string, at: number) =>
    at === widths.length - 1
      ? `${text}\n`
      : text + ' '.repeat(widths[at]! - displayWidth(text)) + (options.get('o') ?? '  ');
  await print(context, bytesOf(rows.flatMap((row) => widths.map((_, at) => cellOf(row[at] ?? '', at))).join('')));
  return 0;
};

/** It expects the order of `sort`, and reports any other one. */
const comm: Command = async (context, args) => {
  const { options, operands } = parseGnuOptions(args, '123');
  if (operands.length !== 2) throw new CommandError('usage: comm [-123] FILE1 FILE2');
  const files: { readonly line: string; readonly key: string }[][] = [];
  for (const name of operands) {
    const lines = (await readLines(context, name)).map(withoutEnd);
    files.push(lines.map((line) => ({ line, key: toText(bytesOf(line), 'latin1') })));
  }
  const unsorted = files.findIndex((lines) => lines.some(({ key }, at) => at > 0 && key < lines[at - 1]!.key));
  const shown = ['1', '2', '3'].filter((name) => !options.has(name));
  const [left = [], right = []] = files.map((lines) => lines.reverse());
  let [text, hasDifference] = ['', false];
  while (left.length + right.length > 0) {
    const [first, second] = [left.at(-1)?.key, right.at(-1)?.key];
    let place = second === undefined || (first !== undefined && first < second) ? '1' : '2';
    if (first === second) place = '3';
    const { line } = (place === '2' ? right : left).pop()!;
    if (place === '3') right.pop();
    else hasDifference = true;
    if (shown.includes(place)) text += `${'\t'.repeat(shown.indexOf(place))}${line}\n`;
  }
  await print(context, bytesOf(text));
  if (unsorted >= 0 && hasDifference) throw new CommandError(`file ${unsorted + 1} is not in sorted order`);
  return 0;
};

/** `column`, `comm` and `tac`. */
export const wholeFileTools: Readonly<Record<string, Command>> = { column, comm, tac };
