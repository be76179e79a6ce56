// durations.json has the processor time of each test file that is dearer than most, in the units of workUnit.mts.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

type Durations = Readonly<Record<string, number>>;

/** A file without a stored duration counts as this long. */
const defaultUnits = 1;

const read = (file: string): Durations => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {});
const stored = read(join(import.meta.dirname, 'durations.json'));

/** @param path begins at the project's folder */
export const unitsOf = (path: string): number => stored[path] ?? defaultUnits;

/** Gives each path to one shard, the slowest first, and each to the shard with the least work so far. */
export function shardsOf(paths: readonly string[], count: number, units = unitsOf): string[][] {
  const shards = Array.from({ length: count }, () => ({ paths: [] as string[], units: 0 }));
  // Each shard computes this on its own machine, so the order of `paths` must not matter.
  for (const path of paths.toSorted().sort((one, other) => units(other) - units(one))) {
    const emptiest = shards.reduce((best, each) => (each.units < best.units ? each : best));
    emptiest.paths.push(path);
    emptiest.units += units(path);
  }
  return shards.map((shard) => shard.paths);
}

/** Adds the units of a run to a file of durations, and drops the test files that are quick or no longer exist. */
export function storeDurations(file: string, measured: Durations): void {
  const entries = Object.entries({ ...read(file), ...measured })
    .map(([path, units]) => [path, Math.round(units)] as const)
    .filter(([path, units]) => units > defaultUnits && existsSync(join(import.meta.dirname, '..', path)))
    .sort(([one], [other]) => (one < other ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`);
}
