/** A cache that starts again when it is full. That is cheaper than remembering which entry was used last. */
export class SmallCache<Key, Value> extends Map<Key, Value> {
  constructor(private readonly maxSize: number) {
    super();
  }

  override set(key: Key, value: Value): this {
    if (this.size >= this.maxSize) this.clear();
    return super.set(key, value);
  }
}
