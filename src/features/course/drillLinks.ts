import { fixedCommand } from '../../base/text/phrase';
import { isDrillRunning } from '../../storage/locations/drillFolder';
import { type CliContext, CliRefusal } from '../common/command/context';
import { DrillCatalog, type DrillFile } from './drills/format/catalog';
import { randomSeed } from './drills/incident/newSeed';
import { scenarioOf } from './drills/incident/scenario';
import { RunningDrill } from './drills/playing/runningDrill';
import { lastFinishedDrill } from './drills/scoring/results';
import type { DrillLink, DrillLinks } from './share/link';
import { shortHash } from './share/linkText';

/** A link names only drills of the package, because their set-up is trusted. */
export const drillLinks: DrillLinks = { newDrillLink, activeDrillLink, numberOfDrill };

/**
 * Identifies a drill without showing its cause. The seed alone is not enough, because it chooses another drill when a
 * release adds one.
 */
function drillKey(seed: number, level: number, id: string): string {
  return shortHash(`${seed} ${level} ${id}`, 8);
}

function linkOfDrill(file: DrillFile | undefined, seed: number, level: number): DrillLink {
  if (!file) throw new CliRefusal(["A link can name only a built-in drill. Send the drill's file"]);
  return { kind: 'drill', seed, level, key: drillKey(seed, level, file.drill.id) };
}

function newDrillLink(
  packageFolder: string,
  name: string | undefined,
  { seed = randomSeed(), level = 1 }: { readonly seed?: number; readonly level?: number },
): DrillLink {
  const catalog = new DrillCatalog(packageFolder);
  const file = name === undefined ? catalog.choose(seed, level) : catalog.find(name);
  if (!file)
    throw new CliRefusal([
      'There is no drill {0}. See the drills: {1}',
      name ?? '',
      fixedCommand`kafka-lab drill list`,
    ]);
  // This fails if the drill does not have the level.
  scenarioOf(catalog, file, seed, level);
  return linkOfDrill(file, seed, level);
}

function activeDrillLink(context: CliContext): DrillLink {
  const catalog = new DrillCatalog(context.packageFolder);
  if (!isDrillRunning()) {
    const { drill, seed, level } = lastFinishedDrill(context.home);
    return linkOfDrill(catalog.findById(String(drill)), Number(seed), Number(level));
  }
  const { path, seed, level, exam } = RunningDrill.load(context).record;
  // With the link, a learner could play the drill alone and read its debriefing.
  if (exam !== undefined) throw new CliRefusal(['The drill of an exam cannot be shared']);
  const file = catalog.files.find((each) => each.path === path);
  return linkOfDrill(file, seed, level);
}

function numberOfDrill(packageFolder: string, { seed, level, key }: DrillLink): string {
  const file = new DrillCatalog(packageFolder).files.find(({ drill }) => drillKey(seed, level, drill.id) === key);
  if (!file) throw new CliRefusal(['This kafka-lab does not have the drill of the link. Update kafka-lab']);
  return file.name;
}
