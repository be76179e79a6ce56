import { type Command, type Context, chunksOf, inputOf, print } from '../context';
import { openToWrite } from '../redirections';
import { chunksNamed, forEachFile, orInput } from '../text/lines';
import { runUtility } from './borrowedPrograms';
import { parseOptions } from './options';

// These programs pass their input on as it arrives, and keep every byte. Unusual options are left to just-bash.

const cat: Command = (context, args) => {
  if (args.some((word) => /^-./.test(word))) return runUtility(context, 'cat', args);
  return forEachFile(context, 'cat', orInput(args), async (name) => {
    for await (const chunk of chunksNamed(context, name)) await print(context, chunk);
  });
};

const tee: Command = async (context, args) => {
  const { options, operands } = parseOptions(args, 'ai', { append: 'a' });
  const outputs: Context[] = [];
  const exitCode = await forEachFile(context, 'tee', operands, (name) => {
    outputs.push({ ...context, channels: new Map([[1, openToWrite(context, name, { append: options.has('a') })]]) });
  });
  for await (const chunk of chunksOf(context, inputOf(context))) {
    // GNU's tee begins with its standard output, so a file lacks the line that meets a closed pipe.
    for (const output of [context, ...outputs]) await print(output, chunk);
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

export const streamingPrograms: Readonly<Record<string, Command>> = { cat, tee, yes, less: pager, more: pager };
