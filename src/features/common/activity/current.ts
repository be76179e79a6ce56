import { unlessThrown } from '../../../base/unlessFailed';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import { activeLab, clusterHome } from '../../../storage/locations/clusterPaths';
import { drillLabId, hasSitting, runningDrillFile } from '../../../storage/locations/drillFolder';
import { practiceLabId } from '../../../storage/locations/practiceFolder';
import type { Activity } from './activity';
import { debriefingActivity, drillActivity } from './drill';
import { withExam } from './exam';
import { labActivity, ownActivity } from './lab';
import { roundActivity } from './round';

/** What the learner is doing in the folder `home`. */
export function activityIn(home: string): Activity {
  const id = activeLab(home);
  if (id === undefined)
    return hasSitting(home) ? withExam(home, { ...ownActivity, activityKind: 'exam' }) : ownActivity;
  if (id === practiceLabId) return roundActivity(home);
  if (id !== drillLabId) return labActivity(home, id);
  return withExam(home, fileSystem().exists(runningDrillFile(home)) ? drillActivity(home) : debriefingActivity(home));
}

/** The activity for the working directory. Commands that need a removed directory report the error themselves. */
export function currentActivity(): Activity {
  return unlessThrown(ClusterFileError, () => activityIn(clusterHome())) ?? ownActivity;
}
