import { SeededRandom } from '../../../../storage/sessions/seededRandom';

/** Random choices that depend only on a seed and on their purpose. */
export function randomFor(seed: number, purpose: string): { shuffled<T>(items: readonly T[]): T[] } {
  // Java's generator gives similar first numbers for similar seeds, so the seed is mixed first.
  let mixed = BigInt(seed);
  for (const char of purpose) {
    mixed = BigInt.asUintN(64, (mixed + BigInt(char.charCodeAt(0))) * 0x9e3779b97f4a7c15n);
    mixed ^= mixed >> 29n;
  }
  const random = SeededRandom.fromSeed(mixed);
  return {
    shuffled<T>(items: readonly T[]): T[] {
      const rest = [...items];
      return items.map(() => rest.splice(random.nextInt(rest.length), 1)[0]!);
    },
  };
}
