import { toText } from '../../base/bytes';
import type { ReplacedSentences } from '../../base/text/phrase';
import type { Invocation } from '../interfaces/processes';
import type { Terminal } from '../interfaces/terminal';
import { Output } from './output';
import type { Progress } from './progress';

/** New data on standard input: bytes, nothing yet, or the end. */
export type InputChunk = Uint8Array | 'nothing' | 'end';

/** The user pressed Ctrl-C while a command waited for its input. */
export class InputInterrupted extends Error {}

/** The input and output of one command. */
export interface Streams {
  readonly output: Output;
  /** Reads all of standard input. @throws IOException when it cannot be read */
  readonly readInput: () => Uint8Array;
  /** The new data on standard input since the last call. Never waits. @throws IOException as readInput */
  readonly takeInput: () => InputChunk;
  /**
   * A command awaits this before it uses one of the two readers. Undefined if they need no preparation. A terminal in a
   * browser cannot block, so it collects the input for `readInput` here.
   * @throws InputInterrupted
   */
  readonly waitForInput?: ((reader: 'readInput' | 'takeInput') => Promise<void>) | undefined;
  /** Replaces the terminal's `readLine`, for a command that is replayed or that runs in a container. */
  readonly readLine?: Terminal['readLine'];
  /** Whether standard input (0), output (1) or error (2) is a terminal. */
  readonly isTerminal: (stream: 0 | 1 | 2) => boolean;
  /** The language of the locale, such as "ko". Undefined if there is none, or if the output must not depend on it. */
  readonly language: string | undefined;
  /** The width for kafka-lab's own output, if the caller shows it on a terminal. */
  readonly shownColumns?: number | undefined;
  /** Sentences of kafka-lab that this command replaces by others. */
  readonly replacedSentences?: ReplacedSentences;
  /** The user or the user's script started the command, and not a lab or the web page. */
  readonly belongsToUser?: true;
  /** A hint would give away the cause of a drill. */
  readonly hidesHints?: boolean;
  /** Receives a hint instead of standard error, so that the command ends with only one. */
  readonly holdHint?: (text: string) => void;
  /** Undefined if standard error is not the process's own. */
  readonly progress?: Progress;
}

/** A command, as far as the opening of a cluster depends on it. Its output gets the cluster's notices. */
export interface RunningCommand {
  readonly invocation: Invocation;
  readonly output: Output;
}

/** The streams of a command that runs inside this process. Its output is collected. */
export function capturingStreams(input: Uint8Array, onText: (stream: 1 | 2, text: string) => void): Streams {
  return {
    output: new Output((stream, bytes) => onText(stream, toText(bytes))),
    readInput: () => input,
    takeInput: wholeInputReader(() => input),
    isTerminal: () => false,
    language: undefined,
  };
}

/** A reader that returns all input in its first call. */
export function wholeInputReader(readAll: () => Uint8Array): () => InputChunk {
  let isRead = false;
  return () => {
    if (isRead) return 'end';
    isRead = true;
    return readAll();
  };
}

/** The same streams for a command whose input is at its end. */
export function withoutInput<Given extends Streams>(streams: Given): Given {
  return {
    ...streams,
    readInput: () => new Uint8Array(),
    takeInput: () => 'end',
    waitForInput: undefined,
    isTerminal: (stream) => stream !== 0 && streams.isTerminal(stream),
  };
}
