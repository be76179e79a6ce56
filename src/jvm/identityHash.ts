/**
 * The start of the main thread's random sequence: HotSpot's first random number and three constants (Thread::Thread).
 */
const seeds = [1422014746, 842502087, 0x8767, 273326509] as const;
const hashes: number[] = [];
let state: readonly [number, number, number, number] = seeds;

/**
 * `System.identityHashCode` of the n-th object (from 0) whose hash the main thread of a JVM asks for. HotSpot takes
 * these numbers from a random sequence that is the same in every run (Marsaglia's xorshift, -XX:hashCode=5). So the
 * order in which a tool lists such objects is reproducible. It depends only on the number of earlier calls.
 */
export function identityHash(index: number): number {
  while (hashes.length <= index) {
    const [x, y, z, w] = state;
    const t = x ^ (x << 11);
    const next = w ^ (w >>> 19) ^ (t ^ (t >>> 8));
    state = [y, z, w, next];
    hashes.push(next & 0x7fffffff || 0xbad);
  }
  return hashes[index]!;
}
