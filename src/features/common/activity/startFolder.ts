import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost, fileSystem } from '../../../host/host';
import { basename, dirname, join } from '../../../host/paths';
import { absolutePath, ambientVariable } from '../../../host/process/commandState';
import { baseHome, clusterHome, homeFolderName, labsFolderName } from '../../../storage/locations/clusterPaths';
import { userFolder } from '../../../storage/locations/userFolder';

/** A prompt sets this variable to the folder that it leaves for a lab's own one. */
export const startFolderVariable = 'KAFKA_LAB_PROMPT_FOLDER';

function isInside(path: string, folder: string): boolean {
  const withSeparator = (each: string): string => fileSystem().realPath(each) + currentHost().paths.sep;
  return unlessFailed(() => withSeparator(path).startsWith(withSeparator(folder))) ?? false;
}

/** Whether the working directory is in the folder of a lab, where the learner would not find a file later. */
export function isInLabFolder(): boolean {
  return isInside(absolutePath('.'), join(clusterHome(), labsFolderName));
}

/** The working directory. In the folder of a lab, it is the one from which the learner came. */
export function startFolder(): string {
  if (!isInLabFolder()) return absolutePath('.');
  const home = baseHome();
  const besideHome = basename(home) === homeFolderName ? dirname(home) : undefined;
  const isVisible = (path: string | undefined): boolean =>
    path !== undefined && fileSystem().exists(path) && !isInside(path, home) && !isInside(path, userFolder());
  // In the user's own shell, the learner has typed the `cd`.
  const candidates = [ambientVariable(startFolderVariable), besideHome, ambientVariable('OLDPWD')];
  return candidates.find(isVisible) ?? currentHost().user.homeFolder;
}
