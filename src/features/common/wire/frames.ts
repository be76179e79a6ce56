import { MalformedMessage } from '../../../base/protocol/messageBytes';

const lengthBytes = 4;

/** Splits the received bytes into requests. Each one starts with its length. */
export class Frames {
  private chunks: Buffer[] = [];
  /** Number of received bytes that are not returned yet. */
  bufferedBytes = 0;

  /** @param maxBytes maximum size of one request (socket.request.max.bytes) */
  constructor(private readonly maxBytes: number) {}

  push(chunk: Buffer): void {
    this.chunks.push(chunk);
    this.bufferedBytes += chunk.length;
  }

  /** The next request, if it is complete (NetworkReceive). @throws MalformedMessage if its length is invalid */
  next(): Buffer | undefined {
    if (this.bufferedBytes < lengthBytes) return undefined;
    if (this.chunks[0]!.length < lengthBytes) this.join();
    const size = this.chunks[0]!.readInt32BE();
    if (size < 0) throw new MalformedMessage(`invalid size: ${size} bytes`);
    if (size > this.maxBytes) throw new MalformedMessage(`invalid size: ${size} bytes, the limit is ${this.maxBytes}`);
    if (this.bufferedBytes < lengthBytes + size) return undefined;
    if (this.chunks[0]!.length < lengthBytes + size) this.join();
    const [first] = this.chunks as [Buffer];
    this.bufferedBytes -= lengthBytes + size;
    const rest = first.subarray(lengthBytes + size);
    if (rest.length > 0) this.chunks[0] = rest;
    else this.chunks.shift();
    return first.subarray(lengthBytes, lengthBytes + size);
  }

  private join(): void {
    this.chunks = [Buffer.concat(this.chunks)];
  }
}
