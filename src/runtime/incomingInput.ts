import { constants, fstatSync, openSync, readSync } from 'node:fs';

const chunkBytes = 1 << 16;

/** New data on standard input: bytes, nothing yet, or the end. */
export type Incoming = Uint8Array | 'nothing' | 'end';

/** Reads standard input without waiting, so that a typed line is available immediately. A file is read completely. */
export function incomingInput(readAll: () => Uint8Array): () => Incoming {
  const status = fstatSync(0);
  if (status.isFIFO() || status.isCharacterDevice()) return pollingReader() ?? eventReader();
  return status.isSocket() ? eventReader() : wholeInput(readAll);
}

/** A reader that returns all input in its first call. */
export function wholeInput(readAll: () => Uint8Array): () => Incoming {
  let isRead = false;
  return () => {
    if (isRead) return 'end';
    isRead = true;
    return readAll();
  };
}

/**
 * On Linux a pipe or terminal can be opened a second time. Reading it does not block then, and other programs are not
 * affected.
 */
function pollingReader(): (() => Incoming) | undefined {
  let stream: number;
  try {
    stream = openSync('/proc/self/fd/0', constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY);
  } catch {
    return undefined;
  }
  const chunk = Buffer.allocUnsafe(chunkBytes);
  return () => {
    try {
      const length = readSync(stream, chunk);
      return length === 0 ? 'end' : Buffer.from(chunk.subarray(0, length));
    } catch (error) {
      // The terminal is closed, which ends the input.
      return (error as NodeJS.ErrnoException).code === 'EAGAIN' ? 'nothing' : 'end';
    }
  };
}

/** On other systems Node listens for input, which takes some milliseconds to start. */
function eventReader(): () => Incoming {
  const chunks: Incoming[] = [];
  const end = () => chunks.push('end');
  process.stdin
    .on('data', (bytes: Buffer) => chunks.push(bytes))
    .once('end', end)
    .once('error', end);
  return () => (chunks[0] === 'end' ? 'end' : (chunks.shift() ?? 'nothing'));
}
