import { randomFor } from '../../../src/features/course/drills/incident/random';

/** Random choices that depend only on a number, so that a report can name its walk by that number. */
export class Dice {
  private readonly random;

  constructor(number: number) {
    this.random = randomFor(number, 'claims');
  }

  /** @param items an item that is listed twice is chosen twice as often */
  one<T>(...items: readonly T[]): T {
    return this.random.shuffled(items)[0]!;
  }

  some<T>(count: number, items: readonly T[]): T[] {
    return this.random.shuffled(items).slice(0, count);
  }

  subset<T>(...items: readonly T[]): T[] {
    return items.filter(() => this.one(true, false));
  }

  between(least: number, most: number): number {
    return this.one(...Array.from({ length: most - least + 1 }, (_, index) => least + index));
  }

  weighted<T>(table: readonly (readonly [weight: number, item: T])[]): T {
    return this.one(...table.flatMap(([weight, item]) => Array<T>(weight).fill(item)));
  }
}
