import { existsSync } from 'node:fs';
import { ShellGone } from '../runtime/commandShell';
import { bringBack } from '../runtime/keptClusters';
import type { Lab, Setting, Step } from './lab';
import type { LabFolder } from './labFolder';
import { requireOwnTools } from './preparation';
import { possibleRepairs } from './repairs';
import { type Host, Stage } from './stage';
import { objectionTo, toolsIn } from './vetting';
import { act, actAndSift, type DeadEnd, deadEndIn, failedCheck, solutionOf, traceIn, wayThrough } from './wayOn';

/** Commands that run until the user ends them. */
const staying = /\bkafka-lab (?:serve|shell|tour|watch|web)\b/;

/** The learner can no longer finish the lab from the present state. */
export interface Stuck {
  /** The number of the first step whose solution does not work. */
  readonly step: number;
  /** The command that restores a state from which the solutions work. */
  readonly wayBack: string;
  /** One command after which the solution works again; undefined if none is known. */
  readonly repair?: string;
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
    const deadEnd = await this.deadEnd(folder.cluster, step, isPassed);
    if (!deadEnd) return undefined;
    const back = await this.wayBack(folder, step);
    const { id } = this.lab.front;
    const command = back === step ? 'reset' : back ? `goto ${back.number}` : `start ${id} --again`;
    const repair = await this.repair(folder, step);
    return { step: deadEnd.step.number, wayBack: `kafka-lab lab ${command}`, ...(repair && { repair }) };
  }

  /**
   * The first step that its solution cannot finish. Undefined if there is none, or if that cannot be tried.
   * @param cluster the file of a cluster, which does not change
   */
  private async deadEnd(cluster: string, step: Step, isPassed: boolean): Promise<DeadEnd | undefined> {
    const { lab, setting } = this;
    const at = lab.steps.indexOf(step);
    const later = lab.steps.slice(at + 1);
    if ((isPassed && later.length === 0) || !this.mayTry(isPassed ? later : [step, ...later])) return undefined;
    const files = lab.steps.slice(0, at + 1).flatMap((each) => this.filesOf(each));
    try {
      return await Stage.use(this.host, async (stage) => {
        stage.takeCluster(cluster);
        await act(stage, files);
        return isPassed
          ? deadEndIn(stage, later, (each) => wayThrough(each, setting))
          : this.deadEndWithin(stage, step, later);
      });
    } catch (error) {
      if (error instanceof ShellGone) return undefined;
      throw error;
    }
  }

  /**
   * The learner may have done the first part of a step already. So this tries the solution from each of its commands
   * on.
   */
  private async deadEndWithin(stage: Stage, step: Step, later: readonly Step[]): Promise<DeadEnd | undefined> {
    const toNow = stage.keep('now');
    const solution = solutionOf(step, this.setting);
    let first: DeadEnd | undefined;
    for (let from = 0; from <= solution.length; from++) {
      if (from > 0) toNow();
      await act(stage, solution.slice(from));
      const verdict = failedCheck(stage, step);
      const found = verdict
        ? { step, verdict }
        : await deadEndIn(stage, later, (each) => wayThrough(each, this.setting));
      if (!found) return undefined;
      first ??= found;
    }
    return first;
  }

  /** Finds one command after which the learner can finish the lab with the solutions again. */
  private async repair(folder: LabFolder, step: Step): Promise<string | undefined> {
    const { lab, host } = this;
    const at = lab.steps.indexOf(step);
    const later = lab.steps.slice(at + 1);
    if (!this.mayTry([step, ...later])) return undefined;
    const beginning = folder.beginningOf(step.number);
    const topics = host.at(beginning, (session) => session.read((view) => view.topics().map(({ name }) => name)));
    const repairs = host.at(folder.cluster, (session) => session.read((view) => possibleRepairs(view, topics)));
    return Stage.use(host, async (stage) => {
      stage.takeCluster(folder.cluster);
      await act(
        stage,
        lab.steps.slice(0, at + 1).flatMap((each) => this.filesOf(each)),
      );
      const toMistake = stage.keep('mistake');
      for (const command of repairs) {
        toMistake();
        await act(stage, [command]);
        if (!(await this.deadEndWithin(stage, step, later))) return command;
      }
      return undefined;
    });
  }

  /** The latest step from whose beginning the lab can be finished; undefined if there is none. */
  private async wayBack(folder: LabFolder, step: Step): Promise<Step | undefined> {
    for (const each of this.lab.steps.slice(0, this.lab.steps.indexOf(step) + 1).reverse()) {
      const beginning = folder.beginningOf(each.number);
      if (existsSync(beginning) && !(await this.deadEnd(beginning, each, false))) return each;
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
