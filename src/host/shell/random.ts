import type { Random } from '../interfaces/shell';
import { unseededRandom } from '../process/commandState';
import type { ShellState } from './shellState';

/** The generator for one command. It follows the cluster's seed, but takes no number from the cluster's generator. */
export function randomOf(state: ShellState): Random {
  const { generators, time } = state.system;
  if (!generators) return unseededRandom;
  const { seed, fileId = '' } = time.clock(state);
  if (seed === undefined) return unseededRandom;
  const key = `${seed} ${fileId}`;
  if (!generators.has(key)) generators.set(key, splitMix64(BigInt(seed)));
  return generators.get(key)!;
}

/** The generator of Java's SplittableRandom. Similar seeds give unrelated numbers. */
function splitMix64(seed: bigint): Random {
  const mix = (bits: bigint, shift: bigint, factor: bigint) => BigInt.asUintN(64, (bits ^ (bits >> shift)) * factor);
  let counter = seed;
  return (bound) => {
    counter = BigInt.asUintN(64, counter + 0x9e3779b97f4a7c15n);
    const bits = mix(mix(counter, 30n, 0xbf58476d1ce4e5b9n), 27n, 0x94d049bb133111ebn);
    return Number((bits ^ (bits >> 31n)) % BigInt(bound));
  };
}
