import type { ExecResult, ResolvedCommandContext } from 'just-bash/browser';
import { concatBytes, equalBytes, toBytes, toText } from '../../../base/bytes';
import { shellText } from '../../../base/text/shell';
import { Collector, nullChannel } from '../channels';
import { type Command, type Context, chunksOf, inputOf, print, printError, readAll } from '../context';
import { CommandError, FatalError, Signalled } from '../errors';
import { justBash, utilityNames } from '../justBash';
import { noteMissingFileIn } from '../leads';
import { runText } from '../parse';
import { rootedPath } from '../shellPaths';
import { runToEnd, subshellOf } from '../subshell';
import { noteObstacle } from '../watching';
import { fileDates } from './fileDates';
import { filters } from './filters';
import { callOf, type Outcome } from './gnu';
import { programFiles } from './programFiles';

// A program of just-bash takes its whole input as one string, and returns its whole output. For a stream, it runs on
// each batch of lines, or again on all lines so far (filters.ts).

const lineFeed = 0x0a;

/** The default limits stop at 100,000 lines, but a cluster may have more partitions. They still end endless loops. */
const executionLimits = {
  maxArrayElements: 10_000_000,
  maxLoopIterations: 10_000_000,
};

/** Runs a program of just-bash on the streams of the shell. */
export async function runUtility(context: Context, name: string, typedArgs: readonly string[]): Promise<number> {
  const { args, ignoresInput, correct = (outcome: Outcome) => outcome } = callOf(name, typedArgs);
  // Only the program knows whether its arguments make it read standard input. So it first runs without one.
  const withoutInput = await execute(context, name, args, ignoresInput ? new Uint8Array() : undefined);
  if (withoutInput) return show(context, correct(withoutInput));
  const run = async (input: Uint8Array) => correct((await execute(context, name, args, input))!);
  const filter = filters[name];
  return filter ? runFilter(context, filter, run) : show(context, await run(await readAll(context)));
}

async function show(context: Context, { output, errors, exitCode }: Outcome): Promise<number> {
  noteMissingFileIn(context, errors);
  printError(context, errors);
  await print(context, output);
  return exitCode;
}

/** Runs a program whenever complete lines have arrived, so that `consumer | nl` prints as it goes. */
async function runFilter(
  context: Context,
  filter: (typeof filters)[string],
  run: (input: Uint8Array) => Promise<Outcome>,
): Promise<number> {
  const source = inputOf(context);
  let input = new Collector();
  let shown: Outcome | undefined;
  let exitCode: number | undefined;
  const pass = async (): Promise<boolean> => {
    const outcome = await run(input.bytes());
    const { output, errors } = outcome;
    await show(context, {
      ...outcome,
      output: output.subarray(shown?.output.length),
      errors: errors.slice(shown?.errors.length),
    });
    exitCode = outcome.exitCode;
    if (filter === 'alone') input = new Collector();
    else shown = outcome;
    return errors !== '' && exitCode !== 0;
  };
  let partialLine = new Collector();
  let usedBytes = 0;
  for await (const chunk of chunksOf(context, source, { onlyForOutput: true })) {
    const end = chunk.lastIndexOf(lineFeed) + 1;
    if (end > 0) {
      input.write(concatBytes([partialLine.bytes(), chunk.subarray(0, end)]));
      partialLine = new Collector();
    }
    partialLine.write(chunk.subarray(end));
    // Each run repeats the earlier work. So a fast writer gets a run only when the input has doubled, or at a pause.
    if (filter === 'in order' && input.size < 2 * usedBytes) await context.task.waitUntil(() => source.isReady(), 20);
    if (end === 0 || (source.isReady() && (input.size < 2 * usedBytes || usedBytes === 0))) continue;
    if (await pass()) return exitCode!;
    usedBytes = input.size;
  }
  input.write(partialLine.bytes());
  if (exitCode === undefined || input.size > usedBytes) await pass();
  return exitCode!;
}

/** Returns undefined if the program needs an input, but has none. @throws CommandError */
async function execute(
  context: Context,
  name: string,
  args: readonly string[],
  input: Uint8Array | undefined,
): Promise<Outcome | undefined> {
  const { program, createCommandContext } = await justBash();
  const { system, folder, variables } = context.state;
  let lacksInput = false;
  const readInput = () => {
    lacksInput = input === undefined;
    if (input === undefined) throw new Error('no input yet');
    return input;
  };
  const environment = variables.environment();
  const programContext = createCommandContext({
    fs: programFiles(context, readInput, fileDates(context, args.includes('-mtime'))),
    cwd: rootedPath(system, folder),
    env: new Map(Object.entries(environment)),
    exportedEnv: environment,
    exec: (text, options) => runInner(context, `${text} ${shellText(options.args ?? [])}`),
    executionLimits,
  });
  let inputText: string | undefined;
  Object.defineProperty(programContext, 'stdin', { get: () => (inputText ??= toText(readInput(), 'latin1')) });
  // If the input is no UTF-8, a program takes each byte as a character. Its arguments and output must match that.
  const isBinary = input !== undefined && !isUtf8(input);
  const words = args.map((word) => (isBinary ? toText(toBytes(word), 'latin1') : word));
  try {
    const result = await program(name).execute(words, programContext as ResolvedCommandContext);
    context.task.throwIfSignalled();
    // just-bash has no other sign for an option that it lacks.
    if (result.exitCode !== 0 && /: (?:invalid|unrecognized) option|this shell/.test(result.stderr))
      noteObstacle(context, { kind: 'limit', message: result.stderr.split('\n')[0]! });
    const isBytes = result.stdoutKind === 'bytes' || (!result.stdoutKind && result.stdoutEncoding === 'binary');
    const output = toBytes(result.stdout, isBytes || isBinary ? 'latin1' : 'utf8');
    return lacksInput ? undefined : { output, errors: result.stderr, exitCode: result.exitCode };
  } catch (error) {
    if (lacksInput) return undefined;
    if (error instanceof Error) noteMissingFileIn(context, error.message);
    throw error instanceof Signalled || error instanceof FatalError
      ? error
      : new CommandError((error as Error).message);
  }
}

const isUtf8 = (bytes: Uint8Array): boolean => equalBytes(toBytes(toText(bytes)), bytes);

/** Runs a command for `find -exec`. It prints its output at once. */
async function runInner(context: Context, text: string): Promise<ExecResult> {
  const subshell = subshellOf(context);
  subshell.channels.set(0, nullChannel);
  const exitCode = await runToEnd(subshell, () => runText(subshell, text));
  context.task.throwIfSignalled();
  return { stdout: '', stderr: '', exitCode };
}

/** The programs that the shell takes from just-bash. */
export const utilities: Readonly<Record<string, Command>> = Object.fromEntries(
  utilityNames.map((name): [string, Command] => [name, (context, args) => runUtility(context, name, args)]),
);
