import { toText } from '../../../base/bytes';
import { Collector, isTerminal } from '../channels';
import { clockOf } from '../clock';
import { type Command, chunksOf, inputOf, print, printError } from '../context';
import { noteMissingFileIn } from '../leads';
import { hostPath } from '../shellPaths';
import { VisibleFiles } from '../visibleFiles';
import { runJq } from './jqProgram';

/** A writer that is silent for this long has made a pause, ms. */
const pauseMs = 20;

/** jq cannot wait for input. So it stops when it needs more, and later runs again on all input so far. */
export const jq: Command = async (context, args) => {
  const { state, channels, task } = context;
  const visible = new VisibleFiles(context);
  const surroundings = {
    environment: state.variables.environment(),
    nowMs: clockOf(context).nowMs,
    terminals: [0, 1, 2].map((descriptor) => isTerminal(channels.get(descriptor))),
    readFile: (name: string) => {
      if (name === '/dev/stdin') return 'input';
      return name === '/dev/null' ? new Uint8Array() : visible.read(hostPath(state, name));
    },
  };
  const input = new Collector();
  let shown = { output: 0, errors: 0 };
  const pass = async (isInputComplete: boolean) => {
    const words = isInputComplete ? args : ['--unbuffered', ...args];
    const { output, errors, exitCode } = await runJq({
      ...surroundings,
      args: words,
      input: input.bytes(),
      isInputComplete,
    });
    await print(context, output.subarray(shown.output));
    const complaint = toText(errors.subarray(shown.errors));
    noteMissingFileIn(context, complaint);
    printError(context, complaint);
    shown = { output: output.length, errors: errors.length };
    return exitCode;
  };
  let exitCode = await pass(false);
  if (exitCode !== undefined) return exitCode;
  const source = inputOf(context);
  let usedBytes = 0;
  for await (const chunk of chunksOf(context, source, { onlyForOutput: true })) {
    input.write(chunk);
    // Each run repeats the earlier work. So a fast writer gets a run only when the input has doubled.
    await task.waitUntil(() => source.isReady(), pauseMs);
    if (source.isReady() && input.size < 2 * Math.max(usedBytes, chunk.length)) continue;
    exitCode = await pass(false);
    if (exitCode !== undefined) return exitCode;
    usedBytes = input.size;
  }
  return (await pass(true))!;
};
