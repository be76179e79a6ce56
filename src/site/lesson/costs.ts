import type { Message } from '../../base/text/phrase';
import { confirmFirst } from '../page/confirmation';
import { runInTerminal } from '../terminal/page/openTerminals';
import { currentLesson } from './currentLesson';
import type { Lesson } from './lesson';

interface CostlyCommand {
  readonly command: RegExp;
  /** The work or the points that it costs now. */
  readonly cost: (lesson: Lesson) => Message | false;
  /** The dialog's button, if the label of the pressed one names no action. */
  readonly consent?: Message;
}

const isInOpenExam = (lesson: Lesson): boolean =>
  lesson.kind === 'exam' ? lesson.task.kind !== 'handIn' : lesson.kind === 'drill' && lesson.isInExam;

/** A command is declared here once, and then every button that runs it asks first. */
const costlyCommands: readonly CostlyCommand[] = [
  { command: /^lab reset/, cost: () => ['Your changes in this step are taken back.'] },
  {
    command: /^lab (?:back|goto|start .*--again)/,
    cost: () => ['The cluster returns to the beginning of an earlier step. Your changes since then are taken back.'],
  },
  {
    command: /^lab skip/,
    cost: (lesson) =>
      lesson.kind === 'lab' &&
      !lesson.step.isDone && ['Your changes in this step are taken back, and it gives no points.'],
  },
  {
    command: /^lab solution/,
    cost: (lesson) =>
      lesson.kind === 'lab' &&
      lesson.step.hasOpenPoints && ['After that, this step gives no more points. A hint costs nothing.'],
    consent: ['Open the solution'],
  },
  {
    command: /^lab hand-in/,
    cost: (lesson) =>
      isInOpenExam(lesson) && ['This also hands in your unfinished exam. Its open tasks give no points.'],
  },
  {
    command: /^exam next --skip/,
    cost: () => ['You cannot return to this task, and a missing answer gives no points.'],
  },
  {
    command: /^drill finish --give-up/,
    cost: () => ['The drill ends, and you get the score for what you have done so far.'],
  },
  {
    command: /^drill quit/,
    cost: (lesson) => lesson.kind === 'drill' && ['The drill ends without a score. You cannot continue it.'],
  },
  {
    command: /^practice reset/,
    cost: (lesson) => lesson.kind === 'practice' && !lesson.isDone && ['Your changes in this exercise are taken back.'],
  },
  {
    command: /^practice hint/,
    cost: (lesson) =>
      lesson.kind === 'practice' &&
      lesson.isSolutionNext &&
      !lesson.isMissed &&
      !lesson.isDone && ['The exercise counts as missed, and you see its solution.'],
  },
  {
    command: /^undo \d/,
    cost: (lesson) =>
      lesson.kind === 'own' && ['This takes back all your commands since the story. kafka-lab redo repeats them.'],
  },
  { command: /^practice skip/, cost: () => ['The exercise counts as missed, and you see its solution.'] },
];

/** Runs the command of a button in the terminal. It asks first if that costs work or points. */
export function runAction(command: string, label: Message): void {
  const run = () => runInTerminal(command);
  const declared = costlyCommands.find((each) => each.command.test(command.replace(/^kafka-lab /, '')));
  const lesson = currentLesson.value?.ok ? currentLesson.value.value : undefined;
  const cost = lesson && declared?.cost(lesson);
  if (!cost) return run();
  const consent = declared!.consent ?? label;
  confirmFirst({ title: consent, texts: [cost], label: consent, run });
}
