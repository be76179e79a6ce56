import { OwnInput, type Source } from '../channels';
import { parseGnuOptions } from '../commands/options';
import { type Command, type Context, chunksOf, print, readAll } from '../context';
import { CommandError } from '../errors';
import { forEachFile, orInput, sourceNamed } from './lines';

const lineFeed = 0x0a;

/** A number of lines or bytes, with the sign that the user has typed. */
interface Amount {
  readonly sign: string;
  readonly count: number;
  readonly countsBytes: boolean;
}

/** Reads the amount, and leaves the rest in the source. */
async function* startOf(context: Context, source: Source, { count, countsBytes }: Amount): AsyncIterable<Uint8Array> {
  let remaining = count;
  if (remaining <= 0) return;
  for await (const chunk of chunksOf(context, source, { onlyForOutput: true })) {
    let end = 0;
    for (; remaining > 0 && end < chunk.length; end++) if (countsBytes || chunk[end] === lineFeed) remaining--;
    source.putBack(chunk.subarray(end));
    yield chunk.subarray(0, end);
    if (remaining === 0) return;
  }
}

/** Reads everything, and splits the amount off its end. */
async function splitAtEnd(context: Context, source: Source, { count, countsBytes }: Amount): Promise<Uint8Array[]> {
  const bytes = await readAll({ ...context, channels: new Map([[0, { source }]]) });
  let start = countsBytes ? Math.max(0, bytes.length - count) : bytes.length;
  for (let lines = 0; !countsBytes && lines < count && start > 0; lines++)
    start = bytes.subarray(0, start - 1).lastIndexOf(lineFeed) + 1;
  return [bytes.subarray(0, start), bytes.subarray(start)];
}

function program(
  name: string,
  printPart: (context: Context, source: Source, amount: Amount) => Promise<void>,
): Command {
  return (context, args) => {
    const words = name === 'tail' && /^\+\d+$/.test(args[0] ?? '') ? ['-n', ...args] : args;
    const { options, operands } = parseGnuOptions(
      words,
      'c:n:qv',
      { bytes: 'c', lines: 'n', quiet: 'q', verbose: 'v' },
      'n',
    );
    const countsBytes = options.has('c');
    const text = options.get('c') ?? options.get('n') ?? '10';
    const [, sign = '', digits, unit = ' ', isDecimal] = /^([-+]?)(\d+)(?:([kKmMG])(?:iB|(B))?)?$/.exec(text) ?? [];
    if (digits === undefined) throw new CommandError(`invalid number of ${countsBytes ? 'bytes' : 'lines'}: '${text}'`);
    const count = Number(digits) * (isDecimal ? 1000 : 1024) ** ' KMG'.indexOf(unit.toUpperCase());
    let gap = '';
    return forEachFile(context, name, orInput(operands), async (file) => {
      const source = sourceNamed(context, file);
      if (options.has('v') || (operands.length > 1 && !options.has('q')))
        await print(context, `${gap}==> ${file === '-' ? 'standard input' : file} <==\n`);
      gap = '\n';
      await printPart(context, source, { sign, count, countsBytes });
    });
  };
}

const head = program('head', async (context, source, amount) => {
  if (amount.sign === '-') return print(context, (await splitAtEnd(context, source, amount))[0]!);
  for await (const bytes of startOf(context, source, amount)) await print(context, bytes);
  // A real program cannot give the rest back to the shell's own input.
  if (source instanceof OwnInput && amount.count > 0 && source.isReady()) source.take();
});

const tail = program('tail', async (context, source, amount) => {
  if (amount.sign !== '+') return print(context, (await splitAtEnd(context, source, amount))[1]!);
  for await (const _skipped of startOf(context, source, { ...amount, count: amount.count - 1 }));
  for await (const chunk of chunksOf(context, source, { onlyForOutput: true })) await print(context, chunk);
});

/** `head` and `tail`. */
export const endPrograms: Readonly<Record<string, Command>> = { head, tail };
