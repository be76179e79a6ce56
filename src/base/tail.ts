/** Keeps the last values of a long sequence, and counts all of them. */
export class Tail<T> {
  count = 0;
  private readonly buffer: T[] = [];

  constructor(private readonly maxLength: number) {}

  add(value: T): void {
    this.count++;
    if (this.buffer.push(value) > 2 * this.maxLength) this.buffer.splice(0, this.buffer.length - this.maxLength);
  }

  addAll(values: Iterable<T>): this {
    for (const value of values) this.add(value);
    return this;
  }

  get values(): readonly T[] {
    return this.buffer.slice(Math.max(0, this.buffer.length - this.maxLength));
  }
}
