import { fstatSync, readSync, writeSync } from 'node:fs';
import { IOException } from '../../../base/jvm/ioException';
import { ChunkCollector } from '../../files/wholeText';
import { localeLanguage } from '../../process/commandState';
import { Output, shortErrorMessage } from '../../terminal/output';
import { Progress, type ProgressScreen } from '../../terminal/progress';
import { type InputChunk, type Streams, wholeInputReader } from '../../terminal/streams';
import { sleepSync } from '../runningProcess';
import { nonBlockingInputReader, pipeReader } from './incomingInput';
import { consoleInput, isConsole, systemLanguage, windowsStreamKind, writeOnWindows } from './windowsConsole';

const isWindows = process.platform === 'win32';

/** The pause before the next attempt if a non-blocking pipe is not ready, ms. */
const pipeWaitMs = 5;
const chunkBytes = 1 << 16;
const linuxMajors = { devNull: 1, pseudoTerminal: 136 };

function writeAll(stream: 1 | 2, bytes: Uint8Array): void {
  let rest = bytes;
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(stream, rest));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      sleepSync(pipeWaitMs);
    }
  }
}

/**
 * Reads all of standard input. If the shell made the pipe non-blocking, it waits for the writer.
 * @throws IOException when standard input cannot be read, for example because it is a folder
 * @throws LimitReached when the input is too long
 */
function readInput(): Uint8Array {
  const pieces = new ChunkCollector(['Standard input']);
  const chunk = Buffer.alloc(chunkBytes);
  for (;;) {
    let length = 0;
    try {
      length = readSync(0, chunk);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EAGAIN') {
        sleepSync(pipeWaitMs);
        continue;
      }
      if (code !== 'EOF') {
        // The exception also gets the complete lines that were read before the error.
        const before = pieces.bytes();
        throw new IOException(systemMessage(code, error), before.subarray(0, before.lastIndexOf(0x0a) + 1));
      }
    }
    if (length === 0) return pieces.bytes();
    pieces.add(Buffer.from(chunk.subarray(0, length)));
  }
}

const processScreen: ProgressScreen = {
  columns: () => {
    if (process.env.TERM === 'dumb' || streamKind(2) !== 'device' || !process.stderr.isTTY) return undefined;
    return process.stderr.columns || 80;
  },
  standardOutput: () => streamKind(1),
  nowMs: () => process.uptime() * 1000,
};

let takeInput: (() => InputChunk) | undefined;

const processOutput = new Output(isWindows ? writeOnWindows : writeAll, mayHaveReader);

export const processStreams: Streams = {
  output: processOutput,
  progress: new Progress(processOutput, processScreen),
  readInput: () => typedInput()?.takeCollected() ?? readInput(),
  takeInput: () => {
    takeInput ??= inputReader();
    return takeInput();
  },
  ...(isWindows && {
    waitForInput: async (reader: 'readInput' | 'takeInput') => {
      if (reader === 'readInput') await typedInput()?.collect();
    },
  }),
  isTerminal,
  belongsToUser: true,
  get language() {
    return localeLanguage(isWindows ? systemLanguage : undefined);
  },
};

/** Undefined unless standard input is a console of Windows. */
function typedInput(): ReturnType<typeof consoleInput> {
  return isWindows ? consoleInput() : undefined;
}

function inputReader(): () => InputChunk {
  if (!isWindows) return nonBlockingInputReader(readInput);
  const typed = consoleInput();
  if (typed) return () => typed.take();
  return streamKind(0) === 'pipe' ? pipeReader() : wholeInputReader(readInput);
}

function streamKind(stream: 0 | 1 | 2): 'file' | 'pipe' | 'device' {
  if (isWindows) return windowsStreamKind(stream);
  const status = fstatSync(stream);
  if (status.isFile()) return 'file';
  return status.isCharacterDevice() ? 'device' : 'pipe';
}

/** Whether a program may read standard output while it is written. False for a device that is not a terminal. */
export function mayHaveReader(): boolean {
  return streamKind(1) !== 'device' || isTerminal(1);
}

export function isTerminal(stream: 0 | 1 | 2): boolean {
  if (isWindows) return isConsole(stream);
  const status = fstatSync(stream);
  if (!status.isCharacterDevice()) return false;
  // `isTTY` loads Node's streams, which is slow. On Linux, the device's major number answers for the usual cases.
  const major = process.platform === 'linux' ? status.rdev >> 8 : undefined;
  if (major === linuxMajors.devNull || major === linuxMajors.pseudoTerminal) return major !== linuxMajors.devNull;
  return process[(['stdin', 'stdout', 'stderr'] as const)[stream]].isTTY === true;
}

/** The C library's error messages for reading, as a JVM prints them. */
function systemMessage(code: string | undefined, error: unknown): string {
  const messages: Readonly<Record<string, string>> = {
    EISDIR: 'Is a directory',
    EIO: 'Input/output error',
    EBADF: 'Bad file descriptor',
  };
  return messages[code ?? ''] ?? shortErrorMessage(error as NodeJS.ErrnoException);
}
