/** Seeded random numbers. The state of `Turn.random` is stored in the cluster's file. */
export interface RandomGenerator {
  /** Uniform in 0..bound-1. */
  nextInt(bound: number): number;
  bytes(count: number): Uint8Array;
}
