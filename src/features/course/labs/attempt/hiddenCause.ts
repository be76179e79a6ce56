import { clusterHome } from '../../../../storage/locations/clusterPaths';
import { currentActivity } from '../../../common/activity/current';
import { LabFolder } from './labFolder';

/** Whether the learner must find out why the active lab's cluster fails. */
export function labHidesCause(): boolean {
  const { labId } = currentActivity();
  return labId !== undefined && new LabFolder(clusterHome(), labId).lab('en')?.frontMatter.reasons === false;
}
