import type { Place } from './verdict';

export const maxOutputMegabytes = 50;

/** From this line of the output on, the text is from this statement. The first line is 0. */
export interface OutputMark {
  readonly line: number;
  readonly place: Place;
  /** A program has printed nothing here, but it may have in an earlier run. */
  readonly isSilent?: true;
}

const lineFeed = 0x0a;
/** The output after so many statements has no place. */
const maxMarks = 100_000;

/** What a script prints on both streams, and which statement has printed each line. */
export class ScriptOutput {
  readonly marks: OutputMark[] = [];
  isTooLong = false;
  /** An endless script writes millions of small pieces, so they share one buffer. */
  private buffer = new Uint8Array(1 << 12);
  private size = 0;
  private lineCount = 0;

  get bytes(): Uint8Array {
    return this.buffer.subarray(0, this.size);
  }

  write(bytes: Uint8Array): void {
    const size = this.size + bytes.length;
    this.isTooLong ||= size > maxOutputMegabytes * 1e6;
    if (this.isTooLong) return;
    if (size > this.buffer.length) {
      const { bytes: earlier } = this;
      this.buffer = new Uint8Array(2 * size);
      this.buffer.set(earlier);
    }
    this.buffer.set(bytes, this.size);
    this.size = size;
    for (let at = bytes.indexOf(lineFeed); at >= 0; at = bytes.indexOf(lineFeed, at + 1)) this.lineCount++;
  }

  /** Call it before a statement writes, or after a program that has not. */
  mark(placeOf: () => Place, { isSilent }: Pick<OutputMark, 'isSilent'> = {}): void {
    if (this.marks.length < maxMarks)
      this.marks.push({ line: this.lineCount, place: placeOf(), ...(isSilent && { isSilent }) });
  }
}
