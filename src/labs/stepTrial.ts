import type { StoredCluster } from '../model/storedCluster';
import { shellText } from '../text/shell';
import type { Setting, Step } from './lab';
import { reversals, waiting } from './repairs';
import type { Stage } from './stage';
import { act, actAndSift, deadEndIn, failedCheck, solutionOf, traceOf, wayThrough, writesFileFor } from './wayOn';

/** Limit of the repairs and of the undone commands that are tried, because each try plays the solution. */
const mostTries = 8;

/** How a learner gets from a mistake to the end of the step. */
export interface Correction {
  /** The learner's command after which the solution no longer worked. */
  readonly mistake?: string;
  /** One command after which the solution works again. */
  readonly repair: string;
  /** The commands of the solution that remain after the repair. */
  readonly remaining: readonly string[];
}

/** Tries the solution of one step, and those of the later steps, on a copy of a learner's cluster. */
export class StepTrial {
  private constructor(
    private readonly stage: Stage,
    private readonly steps: readonly Step[],
    private readonly setting: Setting,
    /** The commands of the solution that change something. */
    private readonly solution: readonly string[],
    private readonly beginning: { readonly trace: string; readonly reversals: readonly string[] },
  ) {}

  /**
   * @param stage with the cluster at the beginning of the step. The solution is played on it
   * @param steps the step and all later ones
   */
  static async prepare(stage: Stage, steps: readonly Step[], setting: Setting): Promise<StepTrial> {
    const beginning = { trace: traceOf(stage), reversals: stage.read(reversals) };
    return new StepTrial(stage, steps, setting, await actAndSift(stage, solutionOf(steps[0]!, setting)), beginning);
  }

  /**
   * The shortest end of the solution with which the lab can be finished; undefined if there is none. The learner may
   * have run the first commands already. The stage's cluster stays as it is.
   */
  async remaining(): Promise<readonly string[] | undefined> {
    const { stage, solution, setting } = this;
    const [step, ...later] = this.steps;
    if (traceOf(stage) === this.beginning.trace) return solutionOf(step!, setting);
    const toNow = stage.keep('now');
    for (let from = solution.length; from >= 0; from--) {
      await act(stage, solution.slice(from));
      const failure = failedCheck(stage, step!) ?? (await deadEndIn(stage, later, (each) => wayThrough(each, setting)));
      toNow();
      if (!failure) return this.shownFrom(from);
    }
    return undefined;
  }

  /** The step's commands from one of its changes on. Those that only read are included: they show the lesson. */
  private shownFrom(change: number): readonly string[] {
    if (change === this.solution.length) return [];
    const all = solutionOf(this.steps[0]!, this.setting);
    const from = this.solution.slice(0, change + 1).reduce((at, command) => all.indexOf(command, at + 1), -1);
    // The stage has the files of the solution, but the learner may not have written them yet.
    return all.filter((command, at) => at >= from || writesFileFor(command, all.slice(from)));
  }

  /**
   * Prefers a command that an operator could run on a real cluster, too. It must restore the leaders, ISRs and records
   * from before the mistake, or the learner would not see what the lab describes. Otherwise the repair is `undo`.
   */
  async correction(): Promise<Correction | undefined> {
    const { stage } = this;
    const toMistake = stage.keep('mistake');
    const repairs = stage.read(reversals).filter((command) => !this.beginning.reversals.includes(command));
    const byUndo = await this.byUndo();
    const before = stage.read(partitionStates);
    for (const repair of [waiting, ...repairs.slice(0, mostTries)]) {
      toMistake();
      await act(stage, [repair]);
      if (byUndo && repair !== waiting && stage.read(partitionStates).join() !== before.join()) continue;
      const remaining = await this.remaining();
      // If waiting is enough, the learner has only taken a slower way.
      if (remaining) return { ...(repair !== waiting && byUndo), repair, remaining };
    }
    return byUndo;
  }

  private async byUndo(): Promise<Correction | undefined> {
    const { stage } = this;
    const recordsOf = (trace: string) => trace.slice(trace.indexOf('\n'));
    for (let count = 1; count <= mostTries; count++) {
      const words = stage.undo();
      // Commands of earlier steps stay.
      if (!words || !recordsOf(traceOf(stage)).startsWith(recordsOf(this.beginning.trace))) return undefined;
      const remaining = await this.remaining();
      if (remaining)
        return { mistake: shellText(words), repair: `kafka-lab undo${count > 1 ? ` ${count}` : ''}`, remaining };
    }
    return undefined;
  }
}

/** The leader, the ISR and the log end of each partition, as texts. */
function partitionStates(view: StoredCluster): readonly string[] {
  return view.topics().flatMap((topic) =>
    Array.from({ length: view.partitionCount(topic) }, (_, number) => {
      const partition = view.partition(topic, number)!;
      const { leader, isr } = partition;
      const end = view.replicaLogs(partition).get(leader)?.endOffset ?? 0;
      return `${topic.name}-${number} ${leader} ${[...isr].sort()} ${end}`;
    }),
  );
}
