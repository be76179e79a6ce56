import { toBytes } from '../../../../base/bytes';
import { currentHost } from '../../../../host/host';
import type { Invocation } from '../../../../host/interfaces/processes';
import type { StubCall } from '../../../../host/interfaces/shell';
import { changedInvocation } from '../../../../host/process/commandState';
import { interruptedExitCode } from '../../../../host/process/exitCodes';
import type { Streams } from '../../../../host/terminal/streams';

/** A call of one of our tools that a recorded command has made. */
export interface TypedCallRun {
  readonly name: string;
  readonly argv: readonly string[];
  /** What the trainer has typed into it. Undefined if it has not asked the keyboard. */
  input?: Uint8Array[];
  /** Undefined while it runs. */
  exitCode?: number;
  /** It could not run as it was written, whatever the state of the cluster. */
  isMistyped?: boolean;
}

/** A call that still runs is saved as if Ctrl-C had ended it. */
export const wasInterrupted = ({ exitCode = interruptedExitCode }: TypedCallRun): boolean =>
  exitCode === interruptedExitCode;

export const isConsumer = (name: string): boolean => /^kafka-console-(?:share-)?consumer$/.test(name);

/** The same streams, but what the tool reads from them is noted in its run. */
export function notingInput(streams: Streams, run: TypedCallRun, onInput: () => void): Streams {
  const noted = <Chunk>(chunk: Chunk): Chunk => {
    run.input ??= [];
    if (!(chunk instanceof Uint8Array)) return chunk;
    run.input.push(chunk.slice());
    onInput();
    return chunk;
  };
  return {
    ...streams,
    readInput: () => noted(streams.readInput()),
    takeInput: () => noted(streams.takeInput()),
    readLine: async (prompt, meanwhile) => {
      const line = await currentHost().terminal.readLine(prompt, meanwhile);
      noted(line === undefined ? line : toBytes(`${line}\n`));
      return line;
    },
  };
}

/** Piped lines cannot press Ctrl-C. So a consumer in the foreground gets it as soon as it waits. */
export function withoutEndlessWait({ name }: StubCall, invocation: Invocation): Invocation {
  if (!isConsumer(name) || invocation.caller?.() !== 'person') return invocation;
  return changedInvocation(invocation, { sleep: async (ms) => (ms > 0 ? interruptedExitCode : undefined) });
}
