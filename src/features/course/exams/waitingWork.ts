import type { Message } from '../../../base/text/phrase';
import { activeLab } from '../../../storage/locations/clusterPaths';
import { isDrillRunning } from '../../../storage/locations/drillFolder';
import type { CliContext } from '../../common/command/context';
import { ignoreFailedSearch } from '../../common/command/hint';
import { localized } from '../../common/command/language';
import { LabAttempt } from '../labs/attempt/labAttempt';
import { placeOnCorePath } from '../labs/catalog/corePath';
import { isQuestionOpen } from './closedCommands';

/** Says where the learner is in this folder. The screen has room for two lines. */
export function printWaitingWork(context: CliContext): void {
  try {
    const lines = waitingWork(context);
    if (lines.length > 0) for (const line of ['', ...lines]) context.err(localized(context, line));
  } catch (error) {
    ignoreFailedSearch(error);
  }
}

function waitingWork(context: CliContext): readonly Message[] {
  if (isQuestionOpen()) return [['A question of your exam is waiting. Show it: kafka-lab exam']];
  if (isDrillRunning()) return [['A drill is running. Show its alert: kafka-lab drill']];
  const id = activeLab(context.home);
  const attempt = id === undefined ? undefined : LabAttempt.find(context, context.home, id);
  if (!attempt || attempt.isFinished) return [placeOnCorePath(context)].filter((line) => line !== undefined);
  return [
    ['You are in the lab "{0}".', attempt.lab.frontMatter.title],
    ['Step {0} is waiting: "{1}". Show it: kafka-lab lab', attempt.step.number, attempt.step.title],
  ];
}
