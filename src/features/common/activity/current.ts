import { unlessThrown } from '../../../base/unlessFailed';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { isMoveOfDrill } from '../../../host/process/commandState';
import { activeLab, clusterHome, labsFolderName } from '../../../storage/locations/clusterPaths';
import { drillLabId, hasSitting, runningDrillFile } from '../../../storage/locations/drillFolder';
import { practiceLabId } from '../../../storage/locations/practiceFolder';
import type { Activity } from './activity';
import { debriefingParts, drillActivity } from './drill';
import { withExam } from './exam';
import { labActivity } from './lab';
import { roundActivity } from './round';

/** The user works on their own cluster, or has none. */
const ownActivity: Activity = {
  activityKind: 'own',
  place: () => undefined,
  language: () => undefined,
  clusterName: () => ['your own cluster'],
  isUnfinished: () => false,
  verbs: () => ({ undo: 'undo', redo: 'redo' }),
  wayOn: () => ['Go on with the course: {0}', 'kafka-lab learn'],
  help: () => [
    ['kafka-lab learn', ['take the course, or go on with it']],
    ['undo', ['take back the last change']],
    ['kafka-lab status', ['show the state of the cluster']],
  ],
};

/** A drill runs a move on the folder of a cluster, which may be a copy. That folder does not show the drill. */
const moveActivity: Activity = { ...ownActivity, hidesCauses: true };

/** What the learner is doing in the folder `home`. */
export function activityIn(home: string): Activity {
  const id = activeLab(home);
  // Most folders have no lessons, and their commands start faster without the code below.
  if (id === undefined && !fileSystem().exists(join(home, labsFolderName))) return ownActivity;
  if (id === undefined)
    return hasSitting(home) ? withExam(home, { ...ownActivity, activityKind: 'exam' }) : ownActivity;
  if (id === practiceLabId) return roundActivity(home);
  if (id !== drillLabId) return labActivity(home, id);
  return withExam(
    home,
    fileSystem().exists(runningDrillFile(home)) ? drillActivity(home) : { ...ownActivity, ...debriefingParts(home) },
  );
}

/** The activity for the working directory. Commands that need a removed directory report the error themselves. */
export function currentActivity(): Activity {
  if (isMoveOfDrill()) return moveActivity;
  return unlessThrown(ClusterFileError, () => activityIn(clusterHome())) ?? ownActivity;
}
