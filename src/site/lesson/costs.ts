import type { Message } from '../../base/text/phrase';
import { confirmFirst } from '../page/confirmation';
import { runInTerminal } from '../terminal/page/openTerminals';
import { currentLesson } from './currentLesson';
import type { Lesson } from './lesson';

interface CostlyCommand {
  /** Whether it costs something with these arguments. The default is true. */
  readonly isCostly?: (args: readonly string[]) => boolean;
  /** The work or the points that it costs now. */
  readonly cost: (lesson: Lesson) => Message | false;
  /** The dialog's button, if the label of the pressed one names no action. */
  readonly consent?: Message;
}

const isInOpenExam = (lesson: Lesson): boolean =>
  lesson.kind === 'exam' ? lesson.task.kind !== 'handIn' : lesson.kind === 'drill' && lesson.isInExam;

const returning: CostlyCommand = {
  cost: () => ['The cluster returns to the beginning of an earlier step. Your changes since then are taken back.'],
};

/** A command of kafka-lab is declared here once, by its name. Then every button that runs it asks first. */
const costlyCommands: Readonly<Partial<Record<string, CostlyCommand>>> = {
  'lab reset': { cost: () => ['Your changes in this step are taken back.'] },
  'lab back': returning,
  'lab goto': returning,
  'lab start': { ...returning, isCostly: (args) => args.includes('--again') },
  'lab skip': {
    cost: (lesson) =>
      lesson.kind === 'lab' &&
      !lesson.step.isDone && ['Your changes in this step are taken back, and it gives no points.'],
  },
  'lab solution': {
    cost: (lesson) =>
      lesson.kind === 'lab' &&
      lesson.step.hasOpenPoints && ['After that, this step gives no more points. A hint costs nothing.'],
    consent: ['Open the solution'],
  },
  'lab hand-in': {
    cost: (lesson) =>
      isInOpenExam(lesson) && ['This also hands in your unfinished exam. Its open tasks give no points.'],
  },
  'exam next': {
    isCostly: (args) => args.includes('--skip'),
    cost: () => ['You cannot return to this task, and a missing answer gives no points.'],
  },
  'drill finish': {
    isCostly: (args) => args.includes('--give-up'),
    cost: () => ['The drill ends, and you get the score for what you have done so far.'],
  },
  'drill quit': {
    cost: (lesson) => lesson.kind === 'drill' && ['The drill ends without a score. You cannot continue it.'],
  },
  'practice reset': {
    cost: (lesson) => lesson.kind === 'practice' && !lesson.isDone && ['Your changes in this exercise are taken back.'],
  },
  'practice skip': { cost: () => ['The exercise counts as missed, and you see its solution.'] },
  'practice hint': {
    cost: (lesson) =>
      lesson.kind === 'practice' &&
      lesson.isSolutionNext &&
      !lesson.isMissed &&
      !lesson.isDone && ['The exercise counts as missed, and you see its solution.'],
  },
  undo: {
    isCostly: (args) => args.length > 0,
    cost: (lesson) =>
      lesson.kind === 'own' && ['This takes back all your commands since the story. kafka-lab redo repeats them.'],
  },
};

/** Runs the command of a button in the terminal. It asks first if that costs work or points. */
export function runAction(command: string, label: Message): void {
  const run = () => runInTerminal(command);
  const [, ...words] = command.split(' ');
  const nameLength = Object.hasOwn(costlyCommands, words[0] ?? '') ? 1 : 2;
  const declared = costlyCommands[words.slice(0, nameLength).join(' ')];
  const lesson = currentLesson.value?.ok ? currentLesson.value.value : undefined;
  const cost = lesson && declared && declared.isCostly?.(words.slice(nameLength)) !== false && declared.cost(lesson);
  if (!cost) return run();
  const consent = declared.consent ?? label;
  confirmFirst({ title: consent, texts: [cost], label: consent, run });
}
