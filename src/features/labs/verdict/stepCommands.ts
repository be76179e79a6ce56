import { type StepRun, stepRunsIn } from '../../../storage/files/stepRuns';
import type { LabAttempt } from '../labAttempt';
import { commandsIn, solutionOf, writesFileFor } from '../solutions';
import { type CallShape, otherTarget, sameServer, shapeOf, shapeOfCommand } from './callShape';

/** A command of a step's solution. */
export interface StepCommand {
  readonly text: string;
  /** Undefined if it calls no tool. */
  readonly shape: CallShape | undefined;
  /** False for a command of a section "Solution", and for one that an open question hides. */
  readonly isShown: boolean;
}

/** Compares what the learner has run in the current step with the step's own commands. */
export class StepCommands {
  readonly all: readonly StepCommand[];
  readonly runs: readonly StepRun[];
  private solutionProblems: Promise<readonly (string | undefined)[] | undefined> | undefined;

  constructor(private readonly attempt: LabAttempt) {
    const { step, progress, folder, unansweredQuestion } = attempt;
    const shownParts = unansweredQuestion ? step.parts.slice(0, step.parts.indexOf(unansweredQuestion)) : step.parts;
    const shownCount = commandsIn(shownParts, progress).length;
    this.all = solutionOf(step, progress).map((text, at) => ({
      text,
      shape: shapeOfCommand(text),
      isShown: at < shownCount,
    }));
    this.runs = stepRunsIn(folder.path) ?? [];
  }

  /** The commands that a run was probably meant to be, the most similar one first. */
  meantBy(run: StepRun): readonly StepCommand[] {
    const typed = shapeOf(run.words);
    const candidates = this.all.filter(({ shape }) => shape?.action === typed.action);
    return candidates.sort((one, other) => distance(typed, one.shape!) - distance(typed, other.shape!));
  }

  /** Whether the run did what the command is there for. Some steps show an error on purpose. */
  async hasWorked(run: StepRun, command: StepCommand): Promise<boolean> {
    const [typed, meant] = [shapeOf(run.words), command.shape];
    if (meant?.action !== typed.action || otherTarget(typed, meant)) return false;
    if (distance(typed, this.meantBy(run)[0]!.shape!) < distance(typed, meant)) return false;
    if (run.problem === undefined) return true;
    const { advisor, folder, step } = this.attempt;
    this.solutionProblems ??= advisor.problemsOfSolution(folder, step);
    const problems = await this.solutionProblems;
    // If the solution cannot be tried, the problem may be the expected one.
    return !problems || (problems[this.all.indexOf(command)] === run.problem && sameServer(typed, meant));
  }

  async hasWorkedOnce(command: StepCommand, runs = this.runs): Promise<boolean> {
    for (const run of runs) if (await this.hasWorked(run, command)) return true;
    return false;
  }

  /** The runs since the cluster's last change, with that change. Only they have shown what the step's text explains. */
  get latestRuns(): readonly StepRun[] {
    const lastChange = this.runs.findLastIndex(({ words, problem }) => problem === undefined && shapeOf(words).changes);
    return this.runs.slice(Math.max(0, lastChange));
  }

  /** The first shown command whose result no check can see, and that the learner has tried only without success. */
  async firstFailed(): Promise<StepCommand | undefined> {
    const hasChecks = this.attempt.step.checks.length > 0;
    const lastChange = this.all.findLastIndex(({ shape }) => shape?.changes);
    for (const [index, command] of this.all.entries()) {
      if (!command.isShown || (hasChecks && index <= lastChange)) continue;
      const runs = index > lastChange ? this.latestRuns : this.runs;
      const wasTried = runs.some((run) => run.problem !== undefined && this.meantBy(run)[0]?.text === command.text);
      if (wasTried && !(await this.hasWorkedOnce(command, runs))) return command;
    }
    return undefined;
  }

  /** The command, after the one that writes its file. */
  withItsFile(command: StepCommand): readonly string[] {
    const { lab, step, progress } = this.attempt;
    const earlier = [
      ...lab.steps.slice(0, lab.steps.indexOf(step)).flatMap((each) => solutionOf(each, progress)),
      ...this.all.slice(0, this.all.indexOf(command)).map(({ text }) => text),
    ];
    const writer = earlier.findLast((each) => !each.startsWith('kafka-') && writesFileFor(each, [command.text]));
    return writer === undefined ? [command.text] : [writer, command.text];
  }
}

/** Another target counts more than all words that only one of the two calls has. */
function distance(typed: CallShape, meant: CallShape): number {
  const lacking = (one: CallShape, other: CallShape) =>
    one.words.filter((word) => word !== one.server && !other.words.includes(word)).length;
  return (otherTarget(typed, meant) ? 1000 : 0) + lacking(typed, meant) + lacking(meant, typed);
}
