import { existsSync } from 'node:fs';
import { ShellGone } from '../runtime/commandShell';
import { bringBack } from '../runtime/keptClusters';
import { english, type Phrase } from '../text/phrase';
import type { Lab, Setting, Step } from './lab';
import type { LabFolder } from './labFolder';
import { requireOwnTools } from './preparation';
import { type Host, Stage } from './stage';
import { type Correction, StepTrial } from './stepTrial';
import { typosIn } from './typos';
import { objectionTo, toolsIn } from './vetting';
import { act, actAndSift, deadEndIn, solutionOf, traceIn, wayThrough } from './wayOn';

/** Commands that run until the user ends them. */
const staying = /\bkafka-lab (?:serve|shell|tour|watch|web)\b/;

/** Most mistyped names that are reported. */
const mostTypos = 3;

/** The learner can no longer finish the lab from the present state. */
export interface Stuck extends Partial<Correction> {
  /** The number of the first step whose solution does not work. */
  readonly step: number;
  /** The command that restores a state from which the solutions work. */
  readonly wayBack: string;
}

/** Finds out whether a learner can still finish the lab. It plays the solutions on copies of the learner's cluster. */
export class Outlook {
  constructor(
    private readonly host: Host,
    private readonly lab: Lab,
    private readonly setting: Setting,
  ) {}

  /**
   * Returns what helps if the learner cannot finish the lab from here; undefined if the learner can.
   * @param isPassed whether the checks of the step hold
   */
  async stuck(folder: LabFolder, step: Step, isPassed: boolean): Promise<Stuck | undefined> {
    const trace = (path: string) => this.host.at(path, (session) => session.read(traceIn));
    // The solutions always work from the beginning of a step.
    if (!isPassed && trace(folder.cluster) === trace(folder.beginningOf(step.number))) return undefined;
    const blocked = isPassed
      ? await this.blockedStep(folder.cluster, step, true)
      : await this.trial(folder, step, async (trial) => ((await trial.remaining()) ? undefined : step));
    if (!blocked) return undefined;
    const back = await this.wayBack(folder, step);
    const command = back === step ? 'reset' : back ? `goto ${back.number}` : `start ${this.lab.front.id} --again`;
    const correction = back === step ? await this.trial(folder, step, (trial) => trial.correction()) : undefined;
    return { step: blocked.number, wayBack: `kafka-lab lab ${command}`, ...correction };
  }

  /** The commands of the step's solution that the learner still has to run; undefined if that is not known. */
  remaining(folder: LabFolder, step: Step): Promise<readonly string[] | undefined> {
    return this.trial(folder, step, (trial) => trial.remaining());
  }

  /** The names that the learner has probably mistyped since the step began. */
  typos(folder: LabFolder, step: Step): readonly Phrase[] {
    const at = (path: string) => this.host.at(path, (session) => session.read((view) => typosIn(view, this.lab)));
    const earlier = folder.hasBeginning(step.number) ? at(folder.beginningOf(step.number)).map(english) : [];
    return at(folder.cluster)
      .filter((typo) => !earlier.includes(english(typo)))
      .slice(0, mostTypos);
  }

  private async trial<T>(folder: LabFolder, step: Step, ask: (trial: StepTrial) => Promise<T>): Promise<T | undefined> {
    if (!folder.hasBeginning(step.number)) return undefined;
    const steps = this.lab.steps.slice(this.lab.steps.indexOf(step));
    return this.onCopy(folder.beginningOf(step.number), steps, async (stage) => {
      const trial = await StepTrial.prepare(stage, steps, this.setting);
      stage.takeCluster(folder.cluster);
      return ask(trial);
    });
  }

  /**
   * The first step that its solution cannot finish. Undefined if there is none, or if that cannot be tried.
   * @param cluster the file of a cluster at the beginning of `step`, or at its end if `isPassed`
   */
  private blockedStep(cluster: string, step: Step, isPassed: boolean): Promise<Step | undefined> {
    const { lab, setting } = this;
    const steps = lab.steps.slice(lab.steps.indexOf(step) + (isPassed ? 1 : 0));
    const wayOf = (each: Step) => (each === step ? solutionOf : wayThrough)(each, setting);
    return this.onCopy(cluster, steps, async (stage) => (await deadEndIn(stage, steps, wayOf))?.step);
  }

  /** Runs `action` on a copy of a cluster. Returns undefined if the solutions of these last steps cannot be tried. */
  private async onCopy<T>(
    cluster: string,
    steps: readonly Step[],
    action: (stage: Stage) => Promise<T>,
  ): Promise<T | undefined> {
    if (steps.length === 0 || !this.mayTry(steps)) return undefined;
    const files = this.lab.steps.slice(0, -steps.length).flatMap((each) => this.filesOf(each));
    try {
      return await Stage.use(this.host, async (stage) => {
        stage.takeCluster(cluster);
        await act(stage, files);
        return action(stage);
      });
    } catch (error) {
      if (error instanceof ShellGone) return undefined;
      throw error;
    }
  }

  /** The latest step from whose beginning the lab can be finished; undefined if there is none. */
  private async wayBack(folder: LabFolder, step: Step): Promise<Step | undefined> {
    for (const each of this.lab.steps.slice(0, this.lab.steps.indexOf(step) + 1).reverse()) {
      const beginning = folder.beginningOf(each.number);
      if (existsSync(beginning) && !(await this.blockedStep(beginning, each, false))) return each;
    }
    return undefined;
  }

  /**
   * Plays the solution of a step on a copy of its beginning, and replaces the learner's cluster by the result.
   * @returns the commands that changed something
   * @throws LabStop if it runs more than Kafka Lab's tools, and the user did not allow that
   */
  async playSolution(beginning: string, cluster: string, step: Step, mayShell: boolean): Promise<readonly string[]> {
    const solution = solutionOf(step, this.setting);
    if (!mayShell) requireOwnTools(solution);
    const earlier = this.lab.steps.slice(0, this.lab.steps.indexOf(step)).flatMap((each) => this.filesOf(each));
    return Stage.use(this.host, async (stage) => {
      stage.takeCluster(beginning);
      await act(stage, earlier);
      const changing = await actAndSift(stage, solution);
      bringBack(stage.cluster, cluster);
      return changing;
    });
  }

  /**
   * Whether solutions can be tried without consent. The lab may come from an unknown author, so they may only run Kafka
   * Lab's tools in a scratch folder.
   */
  private mayTry(steps: readonly Step[]): boolean {
    return steps
      .flatMap((step) => wayThrough(step, this.setting))
      .every((command) => objectionTo(command) === undefined && !staying.test(command));
  }

  /** Commands of a step that write files, because later steps may use these files. */
  private filesOf(step: Step): readonly string[] {
    const isOfTools = (command: string) => toolsIn(command).length > 0 || command.includes('kafka-lab');
    return solutionOf(step, this.setting).filter(
      (command) => command.includes('>') && !isOfTools(command) && objectionTo(command) === undefined,
    );
  }
}
