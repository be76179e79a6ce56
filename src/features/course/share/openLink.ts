import { releaseHad } from '../../../base/oldEffects';
import { storedStretch } from '../../../base/secrets/storedStretches';
import type { Message } from '../../../base/text/phrase';
import { withFileErrors } from '../../../host/files/fileErrors';
import { requireTrusted } from '../../../host/files/ownership';
import { makeTrustedFolder } from '../../../storage/files/createCluster';
import { progressOfLab } from '../../../storage/files/labProgress';
import { restoreCluster } from '../../../storage/files/savedClusters';
import { importedSnapshotName, saveSnapshot } from '../../../storage/files/snapshots';
import {
  activeLab,
  activeLink,
  baseHome,
  clusterFileIn,
  linkHome,
  openedLinkNames,
  setActiveLink,
} from '../../../storage/locations/clusterPaths';
import { drillLabId, hasSitting, runningDrillFile } from '../../../storage/locations/drillFolder';
import { pathExists } from '../../../storage/store/clusterFile';
import { type CliContext, CliExit } from '../../common/command/context';
import { labOfLink } from './labLinks';
import type { ClusterLink, DrillLink, DrillLinks, LabLink, Link } from './link';
import { placeNameOf, removePlace } from './places';
import { withRebuiltCluster } from './rebuild';

/**
 * Loads a link that is not opened yet, and lets all commands use it. If that fails, nothing remains of it.
 * @returns a warning if the result is not what the sender had
 * @throws CliRefusal, CliExit, ClusterFileError
 */
export async function openLink(context: CliContext, link: Link, drills: DrillLinks): Promise<Message | undefined> {
  const base = baseHome();
  const name = placeNameOf(link);
  const earlierName = activeLink(base);
  const isNewPlace = !openedLinkNames(base).includes(name);
  requireTrusted(clusterFileIn(linkHome(base, name)), base);
  try {
    if (link.kind === 'cluster') return await openCluster(context, link, base, name);
    const argv = link.kind === 'lab' ? labStartWords(context, link) : drillStartWords(context, link, drills);
    await startExercise(context, link, argv, base, name);
    return undefined;
  } catch (error) {
    if (activeLink(base) !== earlierName) setActiveLink(base, earlierName);
    if (isNewPlace) removePlace(base, name);
    throw error;
  }
}

function openCluster(context: CliContext, link: ClusterLink, base: string, name: string): Promise<Message | undefined> {
  return withRebuiltCluster(context, link, (rebuilt, { check }): Message | undefined => {
    const path = clusterFileIn(linkHome(base, name));
    // Like an import, so that `kafka-lab reset` returns to the link's cluster.
    restoreCluster(rebuilt, path, context.wallClock, undefined, /* isImported */ true);
    saveSnapshot(path, importedSnapshotName, context.wallClock);
    setActiveLink(base, name);
    if (check === link.check || checkCoversPassword(link)) return undefined;
    return [
      "This cluster differs from the sender's. Another release of kafka-lab may have made the link. Ask for an export.",
    ];
  });
}

/** The tools that set dynamic settings and znodes, whose values are a part of a link's check. */
const settingTools = ['kafka-configs', 'zookeeper-shell', 'kafka-run-class'];

/** Only a link of the first release has passwords, so they show its release. */
function checkCoversPassword({ steps: stretches, release = '1.0.0' }: ClusterLink): boolean {
  if (!releaseHad(release, 'linkCheckCoversPasswords')) return false;
  return stretches.some((stretch) => {
    const words = stretch.words ?? stretches[stretch.of ?? -1]?.words ?? [];
    return (
      settingTools.includes(words[0] ?? '') && JSON.stringify(storedStretch(stretch, words)) !== JSON.stringify(stretch)
    );
  });
}

async function startExercise(
  context: CliContext,
  link: LabLink | DrillLink,
  argv: readonly string[],
  base: string,
  name: string,
): Promise<void> {
  // Among the user's own labs, the progress counts for the course and for a hand-in.
  if (disturbsNothing(context, link, base)) {
    if (activeLink(base) !== undefined) setActiveLink(base, undefined);
  } else {
    const home = linkHome(base, name);
    withFileErrors(home, 'written', () => makeTrustedFolder(home));
    setActiveLink(base, name);
  }
  const exitCode = await context.runAttached('kafka-lab', argv);
  if (exitCode !== 0) throw new CliExit(exitCode);
}

function labStartWords({ packageFolder }: CliContext, link: LabLink): readonly string[] {
  const words = ['lab', 'start', labOfLink(packageFolder, link).lab.frontMatter.id];
  if (link.profile !== undefined) words.push('--profile', link.profile);
  if (link.seed !== undefined) words.push('--seed', String(link.seed));
  return words;
}

function drillStartWords({ packageFolder }: CliContext, link: DrillLink, drills: DrillLinks): readonly string[] {
  const name = drills.numberOfDrill(packageFolder, link);
  return ['drill', 'start', name, '--seed', String(link.seed), '--level', String(link.level)];
}

/** Whether the lab or drill can start in the user's own folder, without interrupting or restarting anything. */
function disturbsNothing({ packageFolder }: CliContext, link: LabLink | DrillLink, base: string): boolean {
  const activeId = activeLab(base);
  if (hasSitting(base) || (activeId === drillLabId && pathExists(runningDrillFile(base)))) return false;
  const labId = link.kind === 'lab' ? link.id : undefined;
  const isOtherLabActive = activeId !== undefined && activeId !== drillLabId && activeId !== labId;
  if (isOtherLabActive && progressOfLab(base, activeId)?.finishedMs === null) return false;
  if (link.kind === 'drill') return true;
  const attempt = progressOfLab(base, link.id);
  if (!attempt) return true;
  const { variants } = labOfLink(packageFolder, link).lab.frontMatter;
  const hasSameScenario = link.seed === undefined || (link.seed - 1) % variants.length === attempt.variant;
  return attempt.finishedMs === null && hasSameScenario && (link.profile ?? attempt.profile) === attempt.profile;
}
