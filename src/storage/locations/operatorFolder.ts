import { fileSystem } from '../../host/host';
import { basename, dirname, join } from '../../host/paths';
import { homeFolderName } from './clusterPaths';

// In a lab with `operator: true`, the learner works in the *operator's folder*. It has the files that the set-up has
// written, and a log for each broker.

/** The subfolder of a started lab with the files that its set-up has written. */
export const preparedFolderName = 'files';

/** A folder is an operator's folder if it has this file. */
export const operatorMarkerIn = (folder: string): string => join(folder, '.kafka-lab-operator');

/** The operator's folder of a cluster: the prepared files of a started lab, or the working directory of `lab run`. */
export function operatorFolderOf(clusterFile: string): string | undefined {
  const home = dirname(clusterFile);
  const folder = basename(home) === homeFolderName ? dirname(home) : join(home, preparedFolderName);
  return fileSystem().exists(operatorMarkerIn(folder)) ? folder : undefined;
}
