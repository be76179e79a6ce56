import { Collector, freeDescriptor, Pipe, type Sink } from './channels';
import type { Context } from './context';
import { addHiddenJob } from './jobs';
import { noteFileFrom, noteSubstitution, withOwnStep } from './leads';
import { textOf } from './rawBytes';
import { scratchFile } from './scratchFiles';
import { hostPath } from './shellPaths';
import { runToEnd, subshellOf, waitForWriters } from './subshell';
import { literal, onlyCommandOf, type Statements } from './syntax';

/** The text for `$(...)`. @param readBody is called in the subshell, so that a syntax error ends only that */
export async function substituteCommand(context: Context, readBody: () => Statements): Promise<string> {
  const { state } = context;
  const sink = new Collector();
  const subshell = subshellOf(withOwnStep(context));
  if (!state.options.has('inherit_errexit')) subshell.state.options.delete('errexit');
  state.exitCode = await runInto(sink, subshell, readBody);
  state.substitutionExitCode = state.exitCode;
  noteSubstitution(context, subshell, sink);
  context.task.throwIfSignalled();
  const text = textOf(sink.bytes()).replaceAll('\0', '');
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
}

/** The path for `<(...)` or `>(...)`. */
export async function substituteProcess(context: Context, direction: '<' | '>', body: Statements): Promise<string> {
  const { state, channels, runner } = context;
  const subshell = subshellOf(withOwnStep(context));
  if (direction === '<') {
    const sink = new Collector();
    const writer = context.task.startChild((task) => runInto(sink, { ...subshell, task }, () => body));
    addHiddenJob(context, writer);
    await context.task.join(writer);
    context.task.throwIfSignalled();
    const name = scratchFile(context, sink.bytes());
    noteFileFrom(context, sink, hostPath(state, name));
    return name;
  }
  const pipe = new Pipe();
  subshell.channels.set(0, { source: pipe });
  const reader = context.task.startChild(async (task) => {
    const exitCode = await runToEnd({ ...subshell, task }, (own) => runner.runStatements(own, body));
    pipe.isReaderGone = true;
    return exitCode;
  });
  addHiddenJob(context, reader);
  const descriptor = freeDescriptor(channels, 63);
  channels.set(descriptor, { sink: pipe });
  state.outputReaders.push({ pipe, task: reader, descriptor });
  return `/dev/fd/${descriptor}`;
}

async function runInto(sink: Sink, subshell: Context, readBody: () => Statements): Promise<number> {
  const { runner } = subshell;
  subshell.channels.set(1, { sink });
  const exitCode = await runToEnd(subshell, async () => {
    const body = readBody();
    const command = onlyCommandOf(body);
    const isOnlyRedirection = command?.type === 'Simple' && command.words.length + command.assignments.length === 0;
    if (!isOnlyRedirection || command.redirections.map(({ operator }) => operator).join() !== '<') {
      return runner.runStatements(subshell, body);
    }
    // `$(<file)` means `$(cat <file)`.
    return runner.runCommand(subshell, { ...command, words: [[literal('/bin/cat')]] });
  });
  await waitForWriters(subshell, sink);
  return exitCode;
}
