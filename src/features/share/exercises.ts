import type { ProfileId } from '../../base/profiles/profile';
import { progressOfLab } from '../../storage/files/labProgress';
import { activeLab } from '../../storage/locations/clusterPaths';
import { drillLabId, isDrillRunning } from '../../storage/locations/drillFolder';
import { type CliContext, CliRefusal } from '../command/context';
import { DrillCatalog, type DrillFile } from '../drills/catalog';
import { randomSeed } from '../drills/newSeed';
import { lastFinishedDrill } from '../drills/results';
import { RunningDrill } from '../drills/runningDrill';
import { scenarioOf } from '../drills/scenario';
import { bundledLabsFolder, findLab, type LabFile, labsIn } from '../labs/labCatalog';
import type { DrillLink, LabLink } from './link';
import { shortHash } from './linkText';

// A link names only labs and drills of the package, because their set-up is trusted.

function bundledLab(packageFolder: string, name: string): LabFile | undefined {
  return findLab(labsIn(bundledLabsFolder(packageFolder)), name);
}

/**
 * @param name a lab's number or id; undefined for the active lab with its scenario and profile
 * @throws CliRefusal
 */
export function labLink(
  context: CliContext,
  name: string | undefined,
  options: { readonly seed?: number | undefined; readonly profile?: ProfileId | undefined },
): LabLink {
  const activeId = name === undefined ? activeLab(context.home) : undefined;
  const progress =
    activeId === undefined || activeId === drillLabId ? undefined : progressOfLab(context.home, activeId);
  const wanted = name ?? progress?.id;
  if (wanted === undefined) throw new CliRefusal(['No lab is active. Name one: kafka-lab share --lab 1']);
  const file = bundledLab(context.packageFolder, wanted);
  if (!file) throw new CliRefusal(['A link can name only a built-in lab, and {0} is none. Send its file', wanted]);
  const { id, variants } = file.lab.frontMatter;
  const activeSeed = progress && variants.length > 1 ? progress.variant + 1 : undefined;
  const link: LabLink = {
    kind: 'lab',
    id,
    profile: options.profile ?? progress?.profile,
    seed: options.seed ?? activeSeed,
  };
  labOfLink(context.packageFolder, link);
  return link;
}

/** @throws CliRefusal if this release cannot start the lab as the link says */
export function labOfLink(packageFolder: string, { id, profile, seed }: LabLink): LabFile {
  const file = bundledLab(packageFolder, id);
  if (!file) throw new CliRefusal(['This kafka-lab does not have the lab {0}. Update kafka-lab', id]);
  const { profiles, variants } = file.lab.frontMatter;
  if (profile !== undefined && !profiles.includes(profile))
    throw new CliRefusal(['This lab does not support {1}. Its profiles: {0}', profiles.join(', '), profile]);
  if (seed !== undefined && variants.length === 1)
    throw new CliRefusal(['This lab has only one scenario. Start it without --seed']);
  return file;
}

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

/** The link of a drill that has not begun. Without a name, the seed chooses the drill. @throws CliRefusal */
export function newDrillLink(
  packageFolder: string,
  name: string | undefined,
  { seed = randomSeed(), level = 1 }: { readonly seed?: number; readonly level?: number },
): DrillLink {
  const catalog = new DrillCatalog(packageFolder);
  const file = name === undefined ? catalog.choose(seed, level) : catalog.find(name);
  if (!file) throw new CliRefusal(['There is no drill {0}. See the drills: kafka-lab drill list', name ?? '']);
  // This fails if the drill does not have the level.
  scenarioOf(catalog, file, seed, level);
  return linkOfDrill(file, seed, level);
}

/** The link of the drill whose cluster the commands use, also after its end. @throws CliRefusal during an exam */
export function activeDrillLink(context: CliContext): DrillLink {
  const catalog = new DrillCatalog(context.packageFolder);
  if (!isDrillRunning()) {
    const { drill, seed, level } = lastFinishedDrill(context.home);
    return linkOfDrill(catalog.findById(String(drill)), Number(seed), Number(level));
  }
  const { path, seed, level, exam } = RunningDrill.load(context).record;
  // With the link, a learner could play the drill alone and read its debriefing.
  if (exam !== undefined) throw new CliRefusal(['The drill of an exam cannot be shared']);
  return linkOfDrill(
    catalog.files.find((file) => file.path === path),
    seed,
    level,
  );
}

/** @throws CliRefusal if this release does not have the drill */
export function drillOfLink(packageFolder: string, { seed, level, key }: DrillLink): DrillFile {
  const file = new DrillCatalog(packageFolder).files.find(({ drill }) => drillKey(seed, level, drill.id) === key);
  if (!file) throw new CliRefusal(['This kafka-lab does not have the drill of the link. Update kafka-lab']);
  return file;
}
