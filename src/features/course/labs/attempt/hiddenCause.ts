import { activeLab, clusterHome } from '../../../../storage/locations/clusterPaths';
import { isInLab } from '../../../common/command/labAdvice';
import { LabFolder } from './labFolder';

/** Whether the learner must find out why the active lab's cluster fails. */
export function labHidesCause(): boolean {
  if (!isInLab()) return false;
  const home = clusterHome();
  return new LabFolder(home, activeLab(home)!).lab('en')?.frontMatter.reasons === false;
}
