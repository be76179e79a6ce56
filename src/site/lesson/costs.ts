import { fixedCommand, type Message } from '../../base/text/phrase';
import { confirmFirst } from '../page/confirmation';
import { runInTerminal } from '../terminal/page/openTerminals';
import { currentLesson } from './currentLesson';
import type { Lesson } from './lesson';

interface CostlyCommand {
  /** Whether it costs something with these arguments. The default is true. */
  readonly isCostly?: (args: readonly string[]) => boolean;
  /** The work or the points that it costs now. */
  readonly cost: (lesson: Lesson, args: readonly string[]) => Message | false;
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
    cost: (lesson, args) => {
      // The question is the same whether or not the cluster is repaired, so it reveals nothing.
      if (lesson.kind === 'drill')
        return ['You cannot return to this task. Your diagnosis and your repair both count as they are now.'];
      return args.includes('--skip')
        ? ['You cannot return to this task, and a missing answer gives no points.']
        : ['You cannot return to this task, or change your answer.'];
    },
  },
  'drill finish': {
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
    cost: (lesson, [count]) =>
      lesson.kind === 'own' && [
        'This takes back all your commands since the story. To repeat them: {0}',
        fixedCommand`kafka-lab redo ${count!}`,
      ],
  },
};

/** Runs the command of a button in the terminal. It asks first if that costs work or points. */
export function runAction(command: string, label: Message, onRun?: () => void): void {
  const run = () => {
    runInTerminal(command);
    onRun?.();
  };
  const [, ...words] = command.split(' ');
  const nameLength = Object.hasOwn(costlyCommands, words[0] ?? '') ? 1 : 2;
  const declared = costlyCommands[words.slice(0, nameLength).join(' ')];
  const lesson = currentLesson.value?.ok ? currentLesson.value.value : undefined;
  const args = words.slice(nameLength);
  const cost = lesson && declared && declared.isCostly?.(args) !== false && declared.cost(lesson, args);
  if (!cost) return run();
  const consent = declared.consent ?? label;
  confirmFirst({ title: consent, texts: [cost], label: consent, run });
}
