import { Output } from '../../../../host/terminal/output';

/** A tool that prints without end must not fill the memory. */
const maxHeldBytes = 1 << 22;

/** Keeps a command's output back until its move is stored, so that it never reports a change that a kill takes back. */
export class HeldOutput {
  readonly output = new Output((stream, bytes) => this.hold(stream, bytes));
  private chunks: (readonly [stream: 1 | 2, bytes: Uint8Array])[] = [];
  private totalBytes = 0;

  constructor(private readonly target: Output) {}

  /** Prints the output so far. */
  release(): void {
    this.output.flush();
    this.print();
  }

  /** Forgets the output so far. */
  discard(): void {
    this.output.flush();
    this.chunks = [];
  }

  private hold(stream: 1 | 2, bytes: Uint8Array): void {
    this.chunks.push([stream, new Uint8Array(bytes)]);
    this.totalBytes += bytes.length;
    if (this.totalBytes > maxHeldBytes) this.print();
  }

  private print(): void {
    for (const [stream, bytes] of this.chunks) this.target.write(stream, bytes);
    this.chunks = [];
  }
}
