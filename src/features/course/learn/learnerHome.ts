import { object, optional, string } from 'valibot';
import { unlessFailed } from '../../../base/unlessFailed';
import { requireTrusted } from '../../../host/files/ownership';
import { replaceText } from '../../../host/files/wholeText';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { makeFolder } from '../../../storage/files/createCluster';
import { progressName } from '../../../storage/files/labProgress';
import { StateFile } from '../../../storage/files/stateFile';
import {
  baseHome,
  clusterFileIn,
  homeFolderName,
  labFolder,
  labsFolderName,
  startedLabIds,
} from '../../../storage/locations/clusterPaths';
import { practiceFile } from '../../../storage/locations/practiceFolder';
import { recentFolders, userFolder } from '../../../storage/locations/userFolder';
import type { CliContext } from '../../common/command/context';
import { keepIfDamaged } from '../labs/attempt/damagedFiles';

/** What `kafka-lab learn` remembers of a person. The progress is only in the folder `home`. */
interface Choices {
  readonly home?: string | undefined;
  readonly language?: string | undefined;
}

function choicesFile(): StateFile<Choices> {
  return new StateFile(
    join(userFolder(), 'learn.json'),
    object({ home: optional(string()), language: optional(string()) }),
  );
}

export const storedChoices = (): Choices => unlessFailed(() => choicesFile().state) ?? {};

/** Without a writable user's folder, the next call chooses again. */
export function storeChoices(context: CliContext, changes: Choices): void {
  unlessFailed(() => {
    const file = choicesFile();
    keepIfDamaged(context, file);
    makeFolder(userFolder());
    replaceText(file.path, `${JSON.stringify({ ...file.state, ...changes })}\n`);
  });
}

const newHome = (): string => join(userFolder(), 'course', homeFolderName);

/** When the learner last worked in a folder, ms. 0 if it has no work, or if another user may change it. */
export function workTimeIn(home: string): number {
  const times = unlessFailed(() => {
    requireTrusted(clusterFileIn(home));
    const files = [practiceFile(home), ...startedLabIds(home).map((id) => join(labFolder(home, id), progressName))];
    return files.map((file) => fileSystem().statusIfExists(file)?.mtimeMs ?? 0);
  });
  return Math.max(0, ...(times ?? []));
}

/** The known folders with labs or practice, the latest first. */
export function homesWithWork(): readonly string[] {
  const homes = [
    unlessFailed(baseHome),
    storedChoices().home,
    newHome(),
    ...recentFolders().map((folder) => join(folder, homeFolderName)),
  ];
  return [...new Set(homes)]
    .flatMap((home) => (home ? [{ home, timeMs: workTimeIn(home) }] : []))
    .filter(({ timeMs }) => timeMs > 0)
    .sort((one, other) => other.timeMs - one.timeMs)
    .map(({ home }) => home);
}

/** The folder of the person's course, unless KAFKA_LAB_HOME names one. It may not exist yet. */
export function learnerHome(): string {
  const { home } = storedChoices();
  return home !== undefined && fileSystem().exists(join(home, labsFolderName))
    ? home
    : (homesWithWork()[0] ?? newHome());
}
