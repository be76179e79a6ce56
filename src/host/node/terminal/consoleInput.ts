import { ChunkCollector } from '../../files/wholeText';
import { currentCommand } from '../../process/commandState';
import { type InputChunk, InputInterrupted } from '../../terminal/streams';

/** Timers overflow with very long times, ms. */
const longestSleepMs = 3_600_000;
/** Ctrl-Z at the start of a line ends the input on Windows. Ctrl-D is accepted too. Both need Enter. */
const endOfInput = /^[\u001a\u0004]/m;

/**
 * The lines that the user types into a console of Windows. Only Node's stream reads them as Unicode. A plain read
 * returns them in the console's code page.
 */
export class ConsoleInput {
  private chunks: InputChunk[] = [];
  private collected: Uint8Array = new Uint8Array();
  private isReading = false;
  private nextRead: NodeJS.Immediate | undefined;
  private isCollecting = false;

  constructor(private readonly stream: NodeJS.ReadableStream) {}

  /** See `Streams.takeInput`. */
  take(): InputChunk {
    if (this.chunks.length === 0 && !this.isReading) {
      this.isReading = true;
      // A console edits a line from the column at which the read began. So the command first prints its prompt.
      this.nextRead = setImmediate(() => {
        this.stream.on('data', this.onData).on('end', this.onEnd).on('error', this.onEnd).resume();
      });
    }
    return this.chunks.shift() ?? 'nothing';
  }

  /** Waits for the end of the input. `takeCollected` then returns it. @throws InputInterrupted */
  async collect(): Promise<void> {
    const pieces = new ChunkCollector(['Standard input']);
    this.isCollecting = true;
    for (let chunk = this.take(); chunk !== 'end'; chunk = this.take()) {
      if (chunk !== 'nothing') pieces.add(chunk);
      else if (await currentCommand().sleep(longestSleepMs, () => this.chunks.length > 0)) throw new InputInterrupted();
    }
    this.isCollecting = false;
    this.collected = pieces.bytes();
  }

  takeCollected(): Uint8Array {
    const { collected } = this;
    this.collected = new Uint8Array();
    return collected;
  }

  /** Leaves the keyboard to a prompt, and forgets the lines that no command has taken. */
  release(): void {
    this.stopReading();
    this.chunks = [];
    this.isCollecting = false;
  }

  private stopReading(): void {
    if (!this.isReading) return;
    this.isReading = false;
    clearImmediate(this.nextRead);
    this.stream.off('data', this.onData).off('end', this.onEnd).off('error', this.onEnd).pause();
  }

  private readonly onData = (bytes: Buffer): void => {
    const text = bytes.toString().replaceAll('\r\n', '\n');
    const endAt = text.search(endOfInput);
    const lines = endAt < 0 ? text : text.slice(0, endAt);
    if (lines !== '') this.chunks.push(Buffer.from(lines));
    if (endAt >= 0) this.onEnd();
    else if (!this.isCollecting) this.stopReading();
  };

  private readonly onEnd = (): void => {
    this.chunks.push('end');
    this.stopReading();
  };
}
