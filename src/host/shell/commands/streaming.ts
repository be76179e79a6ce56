import { toBytes, toText } from '../../../base/bytes';
import { OwnInput, type Source } from '../channels';
import { type Command, type Context, chunksOf, inputOf, print, printError, readAll } from '../context';
import { CommandError } from '../errors';
import { openToRead, openToWrite } from '../redirections';
import { runUtility } from './borrowedPrograms';
import { splitArguments } from './gnu';
import { parseOptions } from './options';

// These programs pass their input on as it arrives, and keep every byte. Unusual options are left to just-bash.

const lineFeed = 0x0a;

/** Runs an action for each file, and goes on after a failure. Returns the exit code. */
async function forEachFile(
  context: Context,
  program: string,
  names: readonly string[],
  action: (name: string) => Promise<void> | void,
): Promise<number> {
  let exitCode = 0;
  for (const name of names) {
    try {
      await action(name);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      printError(context, `${program}: ${error.message}\n`);
      exitCode = 1;
    }
  }
  return exitCode;
}

function sourceNamed(context: Context, name: string): Source {
  const source = name === '-' ? inputOf(context) : openToRead(context, name).source;
  if (!source) throw new CommandError(`${name}: Bad file descriptor`);
  return source;
}

const cat: Command = (context, args) => {
  if (args.some((word) => /^-./.test(word))) return runUtility(context, 'cat', args);
  return forEachFile(context, 'cat', args.length > 0 ? args : ['-'], async (name) => {
    const source = sourceNamed(context, name);
    for await (const chunk of chunksOf(context, source, { onlyForOutput: true })) await print(context, chunk);
  });
};

const head: Command = async (context, args) => {
  const dropped = /^-n ?-([1-9]\d*)$/.exec(args.join(' '))?.[1];
  if (dropped) return printAllButLast(context, Number(dropped));
  const { options, operands } = splitArguments(args, 'cn');
  const [isKnown, unit = '', digits = '10'] =
    /^(?:(-n|-c|-|--lines=|--bytes=)(\d+))?$/.exec(options.flat().join('')) ?? [];
  const [name = '-', ...others] = operands;
  if (isKnown === undefined || others.length > 0) return runUtility(context, 'head', args);
  const countsBytes = /^-c|bytes/.test(unit);
  const source = sourceNamed(context, name);
  let remaining = Number(digits);
  if (remaining === 0) return 0;
  for await (const chunk of chunksOf(context, source, { onlyForOutput: true })) {
    let end = 0;
    for (; remaining > 0 && end < chunk.length; end++) if (countsBytes || chunk[end] === lineFeed) remaining--;
    if (!(source instanceof OwnInput)) source.putBack(chunk.subarray(end));
    await print(context, chunk.subarray(0, end));
    if (remaining === 0) break;
  }
  return 0;
};

async function printAllButLast(context: Context, count: number): Promise<number> {
  const lines = toText(await readAll(context), 'latin1').split(/(?<=\n)/);
  await print(context, toBytes(lines.slice(0, -count).join(''), 'latin1'));
  return 0;
}

const tee: Command = async (context, args) => {
  const { options, operands } = parseOptions(args, 'ai', { append: 'a' });
  const outputs: Context[] = [];
  const exitCode = await forEachFile(context, 'tee', operands, (name) => {
    outputs.push({ ...context, channels: new Map([[1, openToWrite(context, name, { append: options.has('a') })]]) });
  });
  for await (const chunk of chunksOf(context, inputOf(context))) {
    for (const output of [...outputs, context]) await print(output, chunk);
  }
  return exitCode;
};

const yes: Command = async (context, words) => {
  const line = `${words.length > 0 ? words.join(' ') : 'y'}\n`;
  const block = line.repeat(Math.ceil(4096 / line.length));
  for (;;) {
    await print(context, block);
    await context.task.takeBreak();
  }
};

/** The shell has no pager, so `less` and `more` print everything. */
const pager: Command = (context, args) =>
  cat(
    context,
    args.filter((word) => !/^[-+]./.test(word)),
  );

/** The programs that work on a stream. */
export const streamingPrograms: Readonly<Record<string, Command>> = { cat, head, tee, yes, less: pager, more: pager };
