import { concatBytes } from '../../base/bytes';
import { IOException } from '../../base/jvm/ioException';
import { Thrown } from './thrown';
import type { ToolInput } from './tool';

/** Reads standard input. If reading fails, returns the exception and the complete lines before it. */
export async function readInput(
  context: ToolInput,
): Promise<{ readonly bytes: Uint8Array; readonly readError?: IOException }> {
  try {
    return { bytes: await context.readInput() };
  } catch (error) {
    if (!(error instanceof IOException)) throw error;
    return { bytes: error.completeLines, readError: error };
  }
}

/** Standard input, read in chunks without waiting. A chunk is bytes, 'nothing' (no new bytes yet) or 'end'. */
export class InputChunks {
  private peeked: ReturnType<ToolInput['pollInput']> = 'nothing';
  readError: IOException | undefined;

  constructor(private readonly context: ToolInput) {}

  peek(): ReturnType<ToolInput['pollInput']> {
    if (this.peeked === 'nothing') this.peeked = this.readError ? 'end' : this.read();
    return this.peeked;
  }

  nextChunk(): ReturnType<ToolInput['pollInput']> {
    const chunk = this.peek();
    if (chunk !== 'end') this.peeked = 'nothing';
    return chunk;
  }

  private read(): ReturnType<ToolInput['pollInput']> {
    try {
      return this.context.pollInput();
    } catch (error) {
      if (!(error instanceof IOException)) throw error;
      this.readError = error;
      return error.completeLines;
    }
  }
}

const lineFeed = 10;
const carriageReturn = 13;
/**
 * The longest line that fits into the real tool's heap of 512 MB. For a longer line, the tool's StringBuilder doubles
 * its capacity and runs out of memory. The real tools of 2.8 and 4.3 failed like this with a line of 100 MB.
 */
const maxLineBytes = 67_125_246;

/** Splits a stream of bytes into lines, as java.io.BufferedReader does. */
export class LineSplitter {
  /** The chunks of an incomplete line. They are joined only once, because a line can be very long. */
  private pendingChunks: Uint8Array[] = [];
  private pendingBytes = 0;
  /** The last line ended in a carriage return. A line feed after it belongs to the same line end. */
  private skipsLineFeed = false;

  /** Returns the lines that are now complete. @throws Thrown if a line is longer than the tool's heap can hold */
  *add(chunk: Uint8Array): Iterable<Uint8Array> {
    let at = this.skipsLineFeed && chunk[0] === lineFeed ? 1 : 0;
    if (chunk.length > 0) this.skipsLineFeed = false;
    const hasCarriageReturn = chunk.includes(carriageReturn);
    while (at < chunk.length) {
      let end = chunk.indexOf(lineFeed, at);
      const carriageReturnAt = hasCarriageReturn ? chunk.indexOf(carriageReturn, at) : -1;
      const endsAtCarriageReturn = carriageReturnAt !== -1 && (end === -1 || carriageReturnAt < end);
      if (endsAtCarriageReturn) end = carriageReturnAt;
      this.append(chunk.subarray(at, end === -1 ? undefined : end));
      if (end === -1) return;
      at = end + (endsAtCarriageReturn && chunk[end + 1] === lineFeed ? 2 : 1);
      this.skipsLineFeed = endsAtCarriageReturn && end + 1 === chunk.length;
      yield this.finishLine();
    }
  }

  /** Returns the rest after the last line end. */
  *end(): Iterable<Uint8Array> {
    if (this.pendingBytes > 0) yield this.finishLine();
  }

  private append(bytes: Uint8Array): void {
    this.pendingChunks.push(bytes);
    this.pendingBytes += bytes.length;
    if (this.pendingBytes > maxLineBytes)
      throw new Thrown({ exception: 'java.lang.OutOfMemoryError', message: 'Java heap space' });
  }

  private finishLine(): Uint8Array {
    const line = this.pendingChunks.length === 1 ? this.pendingChunks[0]! : concatBytes(this.pendingChunks);
    this.pendingChunks = [];
    this.pendingBytes = 0;
    return line;
  }
}
