/** The most characters that wait. That is more than the terminal's scrollback shows with lines of a usual length. */
const maxWaiting = 4_000_000;
/** The terminal gets this many characters at a time, so that the page can react between the pieces. */
const pieceLength = 16_384;

interface Entry {
  text: string;
  /** If it is set, the entry is never dropped. */
  readonly onWritten?: () => void;
}

/**
 * Text on its way to a terminal. A worker cannot wait for the page, so a command may print faster than the terminal
 * draws. The queue then drops its oldest text, which would leave the scrollback anyway.
 */
export class OutputQueue {
  private entries: Entry[] = [];
  private waiting = 0;
  private isWriting = false;
  private hasDropped = false;

  /** @param gapNote the line that stands for dropped text */
  constructor(
    private readonly terminal: { write(text: string, onWritten: () => void): void },
    private readonly gapNote: () => string,
  ) {}

  write(text: string): void {
    const last = this.entries.at(-1);
    if (last && !last.onWritten && last.text.length < pieceLength) last.text += text;
    else if (text !== '') this.entries.push({ text });
    this.waiting += text.length;
    this.keepNewest(maxWaiting);
    this.writeNext();
  }

  /** Writes a sequence that changes the terminal's state, and so must not be dropped. */
  control(text: string, onWritten: () => void = () => undefined): void {
    this.entries.push({ text, onWritten });
    this.waiting += text.length;
    this.writeNext();
  }

  /** Drops most of the waiting text, so that the user sees the result of Ctrl-C soon. */
  skipAhead(): void {
    this.keepNewest(4 * pieceLength);
  }

  private keepNewest(length: number): void {
    if (this.waiting <= length) return;
    for (const entry of this.entries) {
      if (entry.onWritten) continue;
      const dropped = Math.min(entry.text.length, this.waiting - length);
      entry.text = entry.text.slice(dropped);
      this.waiting -= dropped;
    }
    this.entries = this.entries.filter(({ text, onWritten }) => text !== '' || onWritten);
    this.hasDropped = true;
  }

  private writeNext(): void {
    const [entry] = this.entries;
    if (this.isWriting || !entry) return;
    // CAN ends a sequence whose rest was dropped.
    const note = this.hasDropped && !entry.onWritten ? `\u0018\u001b[0m\r\n${this.gapNote()}\r\n` : '';
    if (note !== '') this.hasDropped = false;
    const piece = entry.text.slice(0, pieceLength);
    entry.text = entry.text.slice(piece.length);
    this.waiting -= piece.length;
    const finished = entry.text === '' ? this.entries.shift() : undefined;
    this.isWriting = true;
    this.terminal.write(note + piece, () => {
      finished?.onWritten?.();
      this.isWriting = false;
      this.writeNext();
    });
  }
}
