import { array, string } from 'valibot';
import { unlessFailed } from '../../../../base/unlessFailed';
import { replaceText } from '../../../../host/files/wholeText';
import { join } from '../../../../host/paths';
import { makeTrustedFolder } from '../../../../storage/files/createCluster';
import { StateFile } from '../../../../storage/files/stateFile';
import { practiceFolder } from '../../../../storage/locations/practiceFolder';

const skippedFile = (home: string): string => join(practiceFolder(home), 'skipped.json');

/** The ids of the exercises whose offer the learner has skipped. A damaged file counts as empty. */
export function skippedExercises(home: string): readonly string[] {
  return unlessFailed(() => new StateFile(skippedFile(home), array(string())).state) ?? [];
}

/** If the file cannot be written, the course only offers these exercises again. */
export function skipExercises(home: string, ids: readonly string[]): void {
  unlessFailed(() => {
    makeTrustedFolder(practiceFolder(home));
    replaceText(skippedFile(home), JSON.stringify([...new Set([...skippedExercises(home), ...ids])]));
  });
}
