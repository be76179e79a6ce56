import { thisRelease } from '../../../../base/oldEffects';
import { unlessFailed } from '../../../../base/unlessFailed';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { StateFile } from '../../../../storage/files/stateFile';
import type { LabAttempt } from '../attempt/labAttempt';
import type { LabFolder } from '../attempt/labFolder';
import { isCompleted, outcomeOf, scoresLess } from '../attempt/score';
import { handInQuestions } from './classAnswers';
import { type AttemptRecord, attemptRecordSchema, commandHistory } from './handIn';

/** The file with the best of the earlier attempts that the learner has finished. @throws ClusterFileError */
export function bestAttemptFile({ bestAttemptPath }: LabFolder): StateFile<AttemptRecord> {
  return new StateFile(bestAttemptPath, attemptRecordSchema);
}

/** The best finished attempt, or else the present one. Of equal scores, the earlier one stays. */
export function bestAttempt(attempt: LabAttempt): AttemptRecord {
  const { progress } = attempt;
  const kept = bestAttemptFile(attempt.folder).state;
  const isBetter = isCompleted(progress) && kept && scoresLess(outcomeOf(kept.progress), outcomeOf(progress));
  // An imported lab may have got another id.
  if (kept && !isBetter) return { ...kept, progress: { ...kept.progress, id: progress.id } };
  // A damaged cluster must not cost the answers and the points.
  const commands = unlessFailed(() => attempt.read(commandHistory)) ?? [];
  return { progress, commands, questions: handInQuestions(attempt), release: thisRelease };
}

/** Call it before a new attempt replaces this one. @throws ClusterFileError */
export function keepBestAttempt(attempt: LabAttempt): void {
  if (!isCompleted(attempt.progress)) return;
  const path = attempt.folder.bestAttemptPath;
  const text = `${JSON.stringify(bestAttempt(attempt))}\n`;
  withFileErrors(path, 'written', () => replaceText(path, text));
}
