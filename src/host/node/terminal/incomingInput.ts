import { constants, fstatSync, openSync, readSync } from 'node:fs';
import { unlessFailed } from '../../../base/unlessFailed';
import { type InputChunk, wholeInputReader } from '../../terminal/streams';

const chunkBytes = 1 << 16;

/**
 * Returns a function that reads standard input without waiting, so that a typed line is available at once.
 * @param readAll reads all of standard input. It is used only if standard input is a regular file
 */
export function nonBlockingInputReader(readAll: () => Uint8Array): () => InputChunk {
  const status = fstatSync(0);
  if (status.isFIFO() || status.isCharacterDevice()) return pollingReader() ?? pipeReader();
  return status.isSocket() ? pipeReader() : wholeInputReader(readAll);
}

/**
 * Opens standard input a second time, in non-blocking mode. This does not affect other programs that share the pipe or
 * terminal. Returns undefined if that fails: it works only on Linux.
 */
function pollingReader(): (() => InputChunk) | undefined {
  const flags = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY;
  const descriptor = unlessFailed(() => openSync('/proc/self/fd/0', flags));
  if (descriptor === undefined) return undefined;
  const chunk = Buffer.allocUnsafe(chunkBytes);
  return () => {
    try {
      const length = readSync(descriptor, chunk);
      return length === 0 ? 'end' : Buffer.from(chunk.subarray(0, length));
    } catch (error) {
      // An error other than EAGAIN means that the terminal was closed.
      return (error as NodeJS.ErrnoException).code === 'EAGAIN' ? 'nothing' : 'end';
    }
  };
}

/** Reads through `process.stdin`. This works on every system, but takes some milliseconds to start. */
export function pipeReader(): () => InputChunk {
  const chunks: InputChunk[] = [];
  const end = () => chunks.push('end');
  process.stdin
    .on('data', (bytes: Buffer) => chunks.push(bytes))
    .once('end', end)
    .once('error', end);
  return () => (chunks[0] === 'end' ? 'end' : (chunks.shift() ?? 'nothing'));
}
