import { ClusterFileError } from '../../host/files/fileErrors';
import { fileSystem } from '../../host/host';
import { join } from '../../host/paths';
import { activeLab, clusterHome, labFolder } from './clusterPaths';

/** A drill's cluster is stored like that of a lab with this id. All drills share it, to hide the cause. */
export const drillLabId = 'current-drill';

/** The folder with the cluster of the latest drill. */
export function drillFolder(home: string): string {
  return labFolder(home, drillLabId);
}

/** This file exists from the start of a drill until its end. It has the learner's commands. */
export function runningDrillFile(home: string): string {
  return join(drillFolder(home), 'running.json');
}

/** Whether the commands of the working directory use the cluster of a drill that has not ended. */
export function isDrillRunning(): boolean {
  try {
    const home = clusterHome();
    return activeLab(home) === drillLabId && fileSystem().exists(runningDrillFile(home));
  } catch (error) {
    // Without a working directory there is no drill. Commands that need the directory report the error themselves.
    if (error instanceof ClusterFileError) return false;
    throw error;
  }
}

/** The file with a learner's way through an exam. */
export function sittingFile(home: string): string {
  return join(drillFolder(home), 'exam.json');
}

/** Whether an exam was started in this folder. */
export function hasSitting(home: string): boolean {
  return fileSystem().exists(sittingFile(home));
}
