import { dataView, toText, utf8Length, writeUtf8 } from '../bytes';

/** How many different values fit into 32 bits. */
const int32Range = 2 ** 32;
/** Java's Long.MAX_VALUE + 1. */
const int64Limit = 2 ** 63;

/** Writes the fields of Kafka's generated message classes into a buffer that grows. */
export class BinaryWriter {
  private buffer: Uint8Array = new Uint8Array(256);
  private position = 0;

  get length(): number {
    return this.position;
  }

  int8(value: number): this {
    this.reserve(1);
    this.buffer[this.position++] = value;
    return this;
  }

  int16(value: number): this {
    this.reserve(2);
    this.buffer[this.position++] = value >> 8;
    this.buffer[this.position++] = value;
    return this;
  }

  int32(value: number): this {
    this.reserve(4);
    this.patchInt32(this.position, value);
    this.position += 4;
    return this;
  }

  int64(value: number): this {
    // A JavaScript number rounds Long.MAX_VALUE up to 2^63. Write Long.MAX_VALUE for it.
    if (value >= int64Limit) return this.int32(0x7fffffff).int32(-1);
    const high = Math.floor(value / int32Range);
    return this.int32(high).int32(value - high * int32Range);
  }

  float64(value: number): this {
    this.reserve(8);
    dataView(this.buffer).setFloat64(this.position, value);
    this.position += 8;
    return this;
  }

  /** Writes an unsigned number with seven bits per byte, lowest bits first. The top bit (128) means: more follow. */
  unsignedVarint(value: number): this {
    this.reserve(5);
    let rest = value;
    for (; rest > 127; rest >>>= 7) this.buffer[this.position++] = (rest & 127) | 128;
    this.buffer[this.position++] = rest;
    return this;
  }

  /** Writes a string with its length before it. Null is written as the length -1. */
  text(value: string | null): this {
    return value === null ? this.int16(-1) : this.int16(utf8Length(value)).rawText(value);
  }

  /** Writes a COMPACT_STRING (KIP-482): a varint of length + 1, then the bytes. */
  compactText(value: string): this {
    return this.unsignedVarint(utf8Length(value) + 1).rawText(value);
  }

  /** Writes a string without its length. */
  rawText(value: string): this {
    this.reserve(value.length * 3); // One UTF-16 unit needs at most 3 bytes in UTF-8.
    this.position += writeUtf8(this.buffer, value, this.position);
    return this;
  }

  /** Writes bytes with their length before them. */
  bytes(value: Uint8Array): this {
    return this.int32(value.length).raw(value);
  }

  /** Writes bytes without their length. */
  raw(value: Uint8Array): this {
    this.reserve(value.length);
    this.buffer.set(value, this.position);
    this.position += value.length;
    return this;
  }

  /** Overwrites a 32-bit number that was written before. */
  patchInt32(position: number, value: number): void {
    const { buffer } = this;
    buffer[position] = value >> 24;
    buffer[position + 1] = value >> 16;
    buffer[position + 2] = value >> 8;
    buffer[position + 3] = value;
  }

  toBuffer(): Uint8Array {
    return this.buffer.subarray(0, this.position);
  }

  private reserve(count: number): void {
    if (this.position + count <= this.buffer.length) return;
    // Leave free space after a large field, so that the next write does not have to copy the buffer again.
    const larger = new Uint8Array(this.buffer.length * 2 + count);
    larger.set(this.toBuffer());
    this.buffer = larger;
  }
}

/** A field needs more bytes than there are, or has an impossible length (java.nio.BufferUnderflowException). */
export class BufferUnderflow extends Error {}

/** Reads the output of BinaryWriter from the start. @throws BufferUnderflow */
export class BinaryReader {
  private position = 0;

  constructor(private readonly buffer: Uint8Array) {}

  get remaining(): number {
    return this.buffer.length - this.position;
  }

  get isAtEnd(): boolean {
    return this.remaining === 0;
  }

  int8(): number {
    return (this.buffer[this.advance(1)]! << 24) >> 24;
  }

  int16(): number {
    return (this.uint16() << 16) >> 16;
  }

  uint16(): number {
    const start = this.advance(2);
    return (this.buffer[start]! << 8) | this.buffer[start + 1]!;
  }

  int32(): number {
    return this.int32At(this.advance(4));
  }

  /** Exact up to 2^53. Offsets and times stay below that. */
  int64(): number {
    const start = this.advance(8);
    return this.int32At(start) * int32Range + (this.int32At(start + 4) >>> 0);
  }

  float64(): number {
    return dataView(this.buffer).getFloat64(this.advance(8));
  }

  /** Reads at most five bytes with seven bits each (35 bits). */
  unsignedVarint(): number {
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      const byte = this.buffer[this.advance(1)]!;
      value += (byte & 127) * 2 ** shift;
      if (byte < 128) return value;
    }
    throw this.malformed('a varint has more than five bytes');
  }

  /** Reads a string with its length before it. A negative length means null. */
  text(): string | null {
    const length = this.int16();
    return length < 0 ? null : this.rawText(length);
  }

  /** Reads a COMPACT_STRING (KIP-482). */
  compactText(): string {
    return this.rawText(this.unsignedVarint() - 1);
  }

  /** Reads a string of `length` bytes. */
  rawText(length: number): string {
    const start = this.advance(length);
    return toText(this.buffer.subarray(start, start + length));
  }

  bytes(): Uint8Array {
    return this.readBytes(this.int32());
  }

  /** Returns the next bytes without copying them. */
  readBytes(length: number): Uint8Array {
    const start = this.advance(length);
    return this.buffer.subarray(start, start + length);
  }

  rest(): Uint8Array {
    return this.readBytes(this.remaining);
  }

  /** Reads an array. Every element needs at least one byte, so more elements than remaining bytes are an error. */
  array<T>(read: (reader: this) => T): T[] {
    const length = this.int32();
    if (length < 0 || length > this.remaining)
      throw this.malformed(`an array of ${length} elements in ${this.remaining} bytes`);
    return Array.from({ length }, () => read(this));
  }

  protected malformed(reason: string): Error {
    return new BufferUnderflow(reason);
  }

  private int32At(start: number): number {
    const { buffer } = this;
    return (buffer[start]! << 24) | (buffer[start + 1]! << 16) | (buffer[start + 2]! << 8) | buffer[start + 3]!;
  }

  /** Moves forward by `count` bytes, and returns the previous position. */
  private advance(count: number): number {
    const start = this.position;
    if (count < 0 || count > this.remaining) throw this.malformed(`${count} bytes where ${this.remaining} are left`);
    this.position += count;
    return start;
  }
}
