import type { BorrowedFiles } from '../../../host/box/borrowedFiles';
import { SimulatedComputer } from '../../../host/box/computer';
import { readFileFromDisk } from '../../../host/files/wholeText';
import { currentHost, fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { containerFilesVariable } from '../../../host/process/dockerNames';
import { homeFolderName } from '../../../storage/locations/clusterPaths';
import type { KeptFile } from '../../../storage/store/keptFile';

const home = '/home/learner';
const dataFolder = '/var/lib/kafka-lab';

/** The tools of a script get these variables, whatever the script sets. */
export const clusterVariables = {
  KAFKA_LAB_HOME: `${home}/${homeFolderName}`,
  XDG_DATA_HOME: dataFolder,
  [containerFilesVariable]: `${dataFolder}/container`,
};

/** The real folder that is `/` on the computer of a cluster's temporary folder. */
export const rootFolderIn = (folder: string): string => join(folder, 'files');

/** The computer of `cluster.shell` and `kafka-lab test`. @param folder the cluster's temporary folder */
export function testComputer(folder: string, keptFile: KeptFile, borrowed?: BorrowedFiles): SimulatedComputer {
  const mounts = {
    '/': rootFolderIn(folder),
    [clusterVariables.KAFKA_LAB_HOME]: join(folder, homeFolderName),
    [dataFolder]: folder,
  };
  return new SimulatedComputer(
    { home, mounts, borrowed, hidesUsersPaths: true },
    { HOME: home, USER: 'learner', PATH: '/usr/bin:/bin', LANG: 'C.UTF-8' },
    keptFile.releaseAt,
  );
}

/** Reads a file for `cluster.run`: the test's file, or else the script's file with this path. */
export function readInRun({ mounts }: SimulatedComputer, folder: string, path: string): Uint8Array {
  const { sep } = currentHost().paths;
  const absolute = absolutePath(path);
  const prefix = folder + sep;
  // Windows puts a drive before a path such as /tmp/plan.json.
  const typed = absolute.startsWith(prefix) ? absolute.slice(prefix.length) : absolute.replace(/^[a-z]:/i, '');
  const ofScript = mounts.real(typed.replaceAll(sep, '/'));
  return readFileFromDisk(!fileSystem().exists(absolute) && fileSystem().exists(ofScript) ? ofScript : path);
}
