import { array, boolean, number, object, string, unknown } from 'valibot';
import { fixedCommand } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { StateFile } from '../../../storage/files/stateFile';
import { runningDrillFile, sittingFile } from '../../../storage/locations/drillFolder';
import type { Activity, HelpRow } from './activity';
import { commandForAnswer } from './bareAnswer';

const help: readonly HelpRow[] = [
  ['goal', ['show the task again']],
  ['answer', ['answer the open question']],
  ['next', ['end this task for good, and go on to the next one']],
];

/** An exam has no cluster. Until it is handed in, it gives its place and verbs to the activity of its task. */
export function withExam(home: string, task: Activity): Activity {
  const active = (): Activity => unlessFailed(() => examActivity(home, task)) ?? task;
  return {
    ...task,
    place: () => active().place(),
    isUnfinished: () => active().isUnfinished(),
    assessment: () => active().assessment?.(),
    verbs: () => active().verbs(),
    wayOn: () => active().wayOn?.(),
    help: () => active().help(),
    answerCommand: (line) => active().answerCommand?.(line),
  };
}

function examActivity(home: string, task: Activity): Activity | undefined {
  const schema = object({ current: number(), tasks: array(unknown()), isHandedIn: boolean() });
  const sitting = new StateFile(sittingFile(home), schema).state;
  if (!sitting || sitting.isHandedIn) return undefined;
  const isInDrill = task.recordsMoves;
  if (isInDrill && !new StateFile(runningDrillFile(home), object({ exam: string() })).state) return undefined;
  const count = sitting.tasks.length;
  return {
    ...task,
    place: () => ['exam {0}/{1}', Math.min(sitting.current + 1, count), count],
    isUnfinished: () => true,
    assessment: () => 'exam',
    // No short word gives up a task, or ends a drill.
    verbs: () => ({ goal: 'exam', ...(!isInDrill && { answer: 'exam answer', next: 'exam next' }) }),
    wayOn: () => ['To end this task for good: {0}', fixedCommand`kafka-lab exam next`],
    help: () => (isInDrill ? help.slice(0, 1) : help),
    answerCommand: (line) => (isInDrill ? undefined : commandForAnswer('exam answer', line)),
  };
}
