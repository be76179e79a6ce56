import { toBytes, writeUtf8 } from '../../base/bytes';
import { escapeControls } from '../../base/text/visible';
import { unlessFailed } from '../../base/unlessFailed';
import { currentBudget, workUnitsPer } from '../../base/workBudget';
import type { SystemError } from '../interfaces/files';

/** The size of the buffer, bytes. */
const chunkBytes = 1 << 16;
/** The largest size of a UTF-16 code unit in UTF-8. */
const maxBytesPerUnit = 3;
const lineFeed = 0x0a;
const eraseToLineEnd = '\u001b[K';

/** The program that reads standard output has closed the pipe, so a command that only prints can stop. */
export class BrokenPipeError extends Error {}

/**
 * Buffers standard output (stream 1) and standard error (stream 2), and keeps the order of the texts. It writes them
 * when the buffer is full, when the stream changes, and at `flush` or `finish`. If standard output cannot be written,
 * the command continues without it, as on a JVM, so that its work is not left half done.
 */
export class Output {
  /** Texts are joined in this buffer, so that memory stays small even for long output. */
  private readonly chunk = new Uint8Array(chunkBytes);
  private size = 0;
  private stream: 1 | 2 = 1;
  /** The number of bytes that were sent to standard output. */
  printedBytes = 0;
  isAtLineStart = true;
  private isStatusShown = false;
  private failure: SystemError | undefined;
  private isFailureReported = false;

  /**
   * @param sink receives the bytes in order. They are valid only during the call
   * @param mayHaveReader whether a program may read standard output while it is written
   */
  constructor(
    private readonly sink: (stream: 1 | 2, bytes: Uint8Array) => void,
    private readonly mayHaveReader: () => boolean = () => true,
  ) {}

  write(stream: 1 | 2, text: string | Uint8Array): void {
    if (stream !== this.stream) this.flush();
    this.stream = stream;
    const maxBytes = typeof text === 'string' ? text.length * maxBytesPerUnit : text.length;
    if (this.size + maxBytes > chunkBytes) this.flush();
    if (maxBytes > chunkBytes) this.send(typeof text === 'string' ? toBytes(text) : text);
    else if (typeof text === 'string') this.size += writeUtf8(this.chunk, text, this.size);
    else {
      this.chunk.set(text, this.size);
      this.size += text.length;
    }
  }

  /** Prints a line of kafka-lab itself on standard error. */
  readonly printMessage = (line: string): void => this.write(2, `${escapeControls(line)}\n`);

  /** Shows a line on standard error until other text is sent. Standard error must be a terminal. */
  showStatus(line: string): void {
    this.isStatusShown = true;
    this.sendStatus(line);
  }

  eraseStatus(): void {
    if (this.isStatusShown) this.sendStatus('');
    this.isStatusShown = false;
  }

  private sendStatus(line: string): void {
    // The terminal may have been closed. The command can finish without it.
    unlessFailed(() => this.sink(2, toBytes(`\r${line}${eraseToLineEnd}`)));
  }

  flush(): void {
    const { size } = this;
    this.size = 0;
    this.send(this.chunk.subarray(0, size));
  }

  private send(bytes: Uint8Array): void {
    this.eraseStatus();
    if (bytes.length === 0 || (this.stream === 1 && this.failure)) return;
    if (this.stream === 1) this.printedBytes += bytes.length;
    currentBudget()?.add(bytes.length * workUnitsPer.byte);
    this.isAtLineStart = bytes.at(-1) === lineFeed;
    try {
      this.sink(this.stream, bytes);
    } catch (error) {
      // A failure of standard error is ignored, because there is no place to report it.
      if (this.stream === 1) this.failure = error as SystemError;
    }
  }

  /**
   * Whether a write to standard output has failed (PrintStream.checkError). The caller reports the error.
   *
   * If nothing was written yet to a device such as /dev/full, it flushes to find the error early. It does not flush to
   * other outputs: a reader could react to the text with a signal before the command is ready to handle signals.
   */
  checkError(): boolean {
    if (this.printedBytes === 0 && !this.mayHaveReader()) this.flush();
    if (this.failure) this.isFailureReported = true;
    return this.failure !== undefined;
  }

  /** @throws BrokenPipeError when standard output is a pipe whose reader has closed it */
  requireReader(): void {
    if (this.failure?.code === 'EPIPE') throw new BrokenPipeError();
  }

  /**
   * Flushes the buffer. Returns the error message if a write to standard output has failed. Returns undefined if the
   * reader only closed the pipe, or if `checkError` has already returned the failure.
   */
  finish(): string | undefined {
    this.flush();
    return this.failure === undefined || this.failure.code === 'EPIPE' || this.isFailureReported
      ? undefined
      : shortErrorMessage(this.failure);
  }
}

/** The message without code and call: "no space left on device" from "ENOSPC: no space left on device, write". */
export function shortErrorMessage({ message }: SystemError): string {
  return message.replace(/^\w+: (.*), \w+$/, '$1');
}
