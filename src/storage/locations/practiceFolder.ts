import { unlessFailed } from '../../base/unlessFailed';
import { join } from '../../host/paths';
import { activeLab, clusterHome, labFolder } from './clusterPaths';

/** The cluster of the current exercise is stored like that of a lab with this id. */
export const practiceLabId = 'current-practice';

export const practiceFolder = (home: string): string => labFolder(home, practiceLabId);

/** The file with the round, and with what the learner knows. */
export const practiceFile = (home: string): string => join(practiceFolder(home), 'practice.json');

/** Whether the commands of the working directory use the cluster of an exercise. */
export function isPractising(): boolean {
  // Without a working directory there is no round. Commands that need the directory report the error themselves.
  return unlessFailed(() => activeLab(clusterHome())) === practiceLabId;
}
