import { currentHost } from '../../../../host/host';
import { unseededRandom } from '../../../../host/process/commandState';
import { bundledLabsFolder, originalsIn } from '../../labs/catalog/labCatalog';
import { labNumber, readTracks } from '../../labs/catalog/tracks';
import type { DrillCatalog } from '../format/catalog';
import type { PastResult } from '../scoring/results';

const recentCount = 8;
const firstDrillCount = 3;

/** A seed that is short enough to read out to a class. */
export function randomSeed(): number {
  return 1 + unseededRandom(9999);
}

/**
 * A random seed, if possible for a drill that is not among the learner's last few. Until the learner has passed three
 * drills, it chooses one that the core path teaches.
 */
export function seedOfNewDrill(catalog: DrillCatalog, level: number, results: readonly PastResult[]): number {
  const passed = new Set(results.filter((result) => result.passed).map(({ id }) => id));
  const labs = catalog.isBundled && passed.size < firstDrillCount ? coreLabPaths() : undefined;
  const drillOf = (seed: number) => catalog.choose(seed, level)?.drill;
  const suits = (seed: number) => {
    const drill = drillOf(seed);
    return !labs || (!passed.has(drill!.id) && labs.some((path) => path.endsWith(`-${drill!.lab}.md`)));
  };
  const isFresh = (seed: number) => !results.slice(-recentCount).some(({ id }) => id === drillOf(seed)?.id);
  const seeds = Array.from({ length: 300 }, randomSeed);
  return seeds.find((seed) => suits(seed) && isFresh(seed)) ?? seeds.find(suits) ?? seeds[0]!;
}

function coreLabPaths(): readonly string[] {
  const folder = bundledLabsFolder(currentHost().packageFolder);
  const { core } = readTracks(folder);
  return originalsIn(folder).filter((path) => core.includes(labNumber(path)));
}
