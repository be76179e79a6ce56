import { storedWords } from '../../../../base/secrets/storedWords';
import { simpleCommandsOf } from '../../../../base/text/typedWords';
import type { CallReader } from '../../../../base/typedCall';
import { Addresses } from '../../../../sim/model/addresses';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { Progress, StepProgress } from '../../../../storage/files/labProgress';
import { addStepRun, type StepRun, stepRunsIn } from '../../../../storage/files/stepRuns';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import { isStillHidden } from '../attempt/hiddenBlocks';
import type { LabAdvisor } from '../attempt/labAdvisor';
import type { LabFolder } from '../attempt/labFolder';
import {
  blockFor,
  type ConsoleGroup,
  consoleGroupsOf,
  type Lab,
  partsUpTo,
  type Question,
  type Step,
} from '../format/lab';
import { stateOfStart } from '../operator/starts';
import { solutionOf, writesFileFor } from '../running/solutions';
import { type CallShape, callOf, shapeOf, shapeOfCommand } from './callShape';
import { type Invocation, type Match, matchRuns } from './matchRuns';
import { isSameCall } from './slips';

/** The part of a `LabAttempt` that describes its current step. */
interface CurrentStep {
  readonly lab: Lab;
  readonly step: Step;
  readonly unansweredQuestion: Question | undefined;
  readonly progress: Progress;
  readonly stepProgress: StepProgress;
  readonly folder: LabFolder;
  readonly advisor: LabAdvisor;
  readonly readCall: CallReader;
  read<T>(action: (view: StoredCluster) => T): T;
}

/** A command of a step's solution. */
export interface StepCommand {
  readonly text: string;
  readonly shape: CallShape;
  readonly block: ConsoleGroup;
  readonly hasOutput: boolean;
  /** The step's text asks for it. False for a command of a section "Solution", or after an open question. */
  readonly isAsked: boolean;
  /** The learner must write it. */
  readonly isHidden: boolean;
  readonly state: Invocation;
}

/** A command in a piece of advice. Of a hidden one, the learner sees only the tool. */
export type AdvisedCommand = string | Pick<StepCommand, 'text' | 'isHidden'>;

/** The commands of the current step, and what the learner has run of them. */
export class StepCommands {
  private constructor(
    private readonly attempt: CurrentStep,
    readonly all: readonly StepCommand[],
    readonly runs: readonly StepRun[],
    readonly matches: readonly Match[],
  ) {}

  static async of(attempt: CurrentStep): Promise<StepCommands> {
    const { step, progress, folder, advisor, unansweredQuestion, readCall } = attempt;
    const askedParts = partsUpTo(step, unansweredQuestion);
    const commands = consoleGroupsOf([...step.parts, ...(step.solution ?? [])]).flatMap((block) =>
      (blockFor(block, progress)?.entries ?? []).map(({ command, expectedOutput }) => ({
        text: command,
        shape: shapeOfCommand(command, readCall),
        block,
        hasOutput: expectedOutput !== '',
        isAsked: askedParts.includes(block),
        isHidden: isStillHidden(attempt, block),
      })),
    );
    const shapes = commands.map(({ shape }) => shape);
    const runs = stepRunsIn(folder.path) ?? [];
    const matchWith = (expectedProblems: readonly (string | undefined)[] | undefined) =>
      matchRuns(shapes, runs, { expectedProblems, readCall, isLiveServer: (list) => isLiveServer(attempt, list) });
    // The trial of the solution is slow, and matters only after an error.
    const needsTrial = matchWith(undefined).matches.some(
      ({ run, hasWorked }) => hasWorked && run.problem !== undefined,
    );
    const { states, matches } = matchWith(needsTrial ? await advisor.problemsOfSolution(folder, step) : []);
    const all = commands.map((command, at): StepCommand => {
      const isStart =
        attempt.lab.frontMatter.operator && command.isAsked && command.shape.tool === 'kafka-server-start';
      const later = commands.slice(at + 1).map(({ text }) => text);
      const state = isStart ? attempt.read((view) => stateOfStart(view, folder, command.text, later)) : undefined;
      return { ...command, state: state ?? states[at]! };
    });
    return new StepCommands(attempt, all, runs, matches);
  }

  /** The commands that have not worked yet. */
  get pending(): readonly StepCommand[] {
    return this.all.filter(({ state }) => state !== 'worked');
  }

  /** The pending commands after the last change that has worked. */
  get ahead(): readonly StepCommand[] {
    const lastChange = this.all.findLastIndex(({ shape, state }) => shape.changes && state === 'worked');
    return this.all.slice(lastChange + 1).filter(({ state }) => state !== 'worked');
  }

  /** The block that the learner has come to. It stays at the last one. */
  get nextBlock(): ConsoleGroup | undefined {
    const asked = this.all.filter(({ isAsked }) => isAsked);
    const rest = asked.slice(asked.findLastIndex(({ state }) => state === 'worked') + 1);
    const skippedChange = this.ahead.find(({ isAsked, shape }) => isAsked && shape.changes);
    return asked.find((each) => each === skippedChange || each === (rest[0] ?? asked.at(-1)))?.block;
  }

  /** The commands after the step's last change. They show its result. */
  get finalLooks(): readonly StepCommand[] {
    return this.all.slice(this.all.findLastIndex(({ shape }) => shape.changes) + 1);
  }

  /** The first change before this position that the learner has left out. Another command may have replaced it. */
  skippedBefore(position: number): StepCommand | undefined {
    return this.all.slice(0, position).find(({ shape, state }) => shape.changes && state !== 'worked');
  }

  /** The first shown command whose result no check can see, and that the learner has tried only without success. */
  get firstFailed(): StepCommand | undefined {
    return (this.attempt.step.checks.length > 0 ? this.finalLooks : this.all).find(
      ({ isAsked, state }) => isAsked && (state === 'failed' || state === 'mistyped'),
    );
  }

  /** Whether the command has worked, but the verdict on its last run was that it did the wrong thing. */
  wasRejected(command: StepCommand): boolean {
    const last = this.matches.findLast(({ position, hasWorked }) => hasWorked && this.all[position] === command);
    return last?.run.isRejected === true;
  }

  /** The command, after the one that writes its file. */
  withItsFile(command: StepCommand): readonly AdvisedCommand[] {
    const { lab, step, progress } = this.attempt;
    const earlier = [
      ...lab.steps.slice(0, lab.steps.indexOf(step)).flatMap((each) => solutionOf(each, progress)),
      ...this.all.slice(0, this.all.indexOf(command)).map(({ text }) => text),
    ];
    const writer = earlier.findLast((each) => !each.startsWith('kafka-') && writesFileFor(each, [command.text]));
    return writer === undefined ? [command] : [writer, command];
  }
}

/** Adds a run of one of the step's commands to the lab's list. */
export function noteAsRun({ folder, progress }: CurrentStep, command: string, hasFailed = false): void {
  addStepRun(folder.home, progress.id, { words: storedWords(callOf(command)), hasFailed });
}

/** A tool notes its own run. This notes a line that is a command of the step, and that has started no such tool. */
export function noteTypedLine(attempt: CurrentStep, line: string, exitCode: number, earlierRuns: number): void {
  const { readCall } = attempt;
  const typed = shapeOfCommand(line, readCall);
  const runs = stepRunsIn(attempt.folder.path)?.slice(earlierRuns) ?? [];
  if (runs.some(({ words }) => shapeOf(words, readCall).action === typed.action)) return;
  const command = solutionOf(attempt.step, attempt.progress).find((each) =>
    isSameCall(typed, shapeOfCommand(each, readCall)),
  );
  // In another line, the name of the tool may be only an argument.
  if (command !== undefined && (typed.tool === undefined || isSameText(line, command)))
    noteAsRun(attempt, command, exitCode !== 0 && typed.tool !== undefined);
}

const isSameText = (one: string, other: string): boolean =>
  simpleCommandsOf(one).join() === simpleCommandsOf(other).join();

function isLiveServer(attempt: CurrentStep, list: string): boolean {
  return attempt.read((view) =>
    list.split(',').some((address) => {
      const [host = '', port] = address.split(':');
      const { end } = new Addresses(view).route(clientLocation(), { host, port: Number(port) });
      return typeof end === 'object' && end.node.process === 'running';
    }),
  );
}
