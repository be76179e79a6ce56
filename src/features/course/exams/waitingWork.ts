import { wrapLine } from '../../../base/text/columns';
import type { Message } from '../../../base/text/phrase';
import { fixedCommand } from '../../../base/text/phrase';
import { activeLab } from '../../../storage/locations/clusterPaths';
import { isDrillRunning } from '../../../storage/locations/drillFolder';
import { isPractising } from '../../../storage/locations/practiceFolder';
import type { CliContext } from '../../common/command/context';
import { ignoreFailedSearch } from '../../common/command/hints/hint';
import { localized } from '../../common/command/language';
import { LabAttempt } from '../labs/attempt/labAttempt';
import { placeOnCorePath } from '../labs/catalog/corePath';
import { courseElsewhere } from '../learn/workElsewhere';
import { readPractice } from '../practice/round/practiceFile';
import { dueExerciseCount } from '../practice/round/schedule';
import { isQuestionOpen } from './closedCommands';

/** Says where the learner is in this folder, and where their course is. */
export function printWaitingWork(context: CliContext): void {
  try {
    const lines = [...waitingWork(context), courseElsewhere()].filter((line) => line !== undefined);
    if (lines.length > 0) context.err('');
    for (const line of lines)
      for (const row of wrapLine(localized(context, line), context.columns || Infinity)) context.err(row);
  } catch (error) {
    ignoreFailedSearch(error);
  }
}

function waitingWork(context: CliContext): readonly Message[] {
  if (isQuestionOpen()) return [['A question of your exam is waiting. Show it: {0}', fixedCommand`kafka-lab exam`]];
  if (isDrillRunning()) return [['A drill is running. Show its alert: {0}', fixedCommand`kafka-lab drill`]];
  const practice = waitingPractice(context);
  if (isPractising()) return practice;
  const id = activeLab(context.home);
  const attempt = id === undefined ? undefined : LabAttempt.find(context, context.home, id);
  if (!attempt || attempt.isFinished)
    return [placeOnCorePath(context), ...practice].filter((line) => line !== undefined);
  const step: Message = [
    'Step {0} is waiting: "{1}". Show it: {2}',
    attempt.step.number,
    attempt.step.title,
    fixedCommand`kafka-lab lab`,
  ];
  return practice.length > 0
    ? [step, ...practice]
    : [['You are in the lab "{0}".', attempt.lab.frontMatter.title], step];
}

/** At most one line. An unfinished round comes before the exercises that are due. */
function waitingPractice(context: CliContext): readonly Message[] {
  const { round } = readPractice(context.home);
  if (round)
    return [
      [
        'Exercise {0} of {1} is waiting. Go on: {2}',
        round.position + 1,
        round.items.length,
        fixedCommand`kafka-lab practice`,
      ],
    ];
  const count = dueExerciseCount(context);
  return count > 0 ? [['Exercises that are due: {0}. Repeat them: {1}', count, fixedCommand`kafka-lab practice`]] : [];
}
