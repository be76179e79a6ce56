import type { StoredCluster } from '../model/storedCluster';
import { shellText } from '../text/shell';
import type { Scenario, Step } from './lab';
import { reversals, waitCommand } from './repairs';
import type { Sandbox } from './sandbox';
import {
  deadEndIn,
  failedCheck,
  runAll,
  runAndListChanges,
  solutionOf,
  stepCommands,
  traceOf,
  writesFileFor,
} from './solutions';

/** Limit of the repairs and of the undone commands that are tried, because each try runs the solution. */
const maxTries = 8;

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
    private readonly sandbox: Sandbox,
    private readonly steps: readonly Step[],
    private readonly scenario: Scenario,
    /** The commands of the solution that change something. */
    private readonly solution: readonly string[],
    private readonly beginning: { readonly trace: string; readonly reversals: readonly string[] },
  ) {}

  /**
   * @param sandbox with the cluster at the beginning of the step. The solution runs in it
   * @param steps the step and all later ones
   */
  static async prepare(sandbox: Sandbox, steps: readonly Step[], scenario: Scenario): Promise<StepTrial> {
    const beginning = { trace: traceOf(sandbox), reversals: sandbox.read(reversals) };
    return new StepTrial(
      sandbox,
      steps,
      scenario,
      await runAndListChanges(sandbox, solutionOf(steps[0]!, scenario)),
      beginning,
    );
  }

  /**
   * The fewest final commands of the solution that let the learner finish the lab; undefined if none work. The learner
   * may have run the first commands already. The sandbox's cluster does not change.
   */
  async remaining(): Promise<readonly string[] | undefined> {
    const { sandbox, solution, scenario } = this;
    const [step, ...later] = this.steps;
    if (traceOf(sandbox) === this.beginning.trace) return solutionOf(step!, scenario);
    const restore = sandbox.checkpoint('now');
    for (let from = solution.length; from >= 0; from--) {
      await runAll(sandbox, solution.slice(from));
      const failure =
        failedCheck(sandbox, step!) ?? (await deadEndIn(sandbox, later, (each) => stepCommands(each, scenario)));
      restore();
      if (!failure) return this.commandsFrom(from);
    }
    return undefined;
  }

  /**
   * The step's commands from `solution[change]` to the end. Read-only commands are included, because the learner should
   * see their output.
   */
  private commandsFrom(change: number): readonly string[] {
    if (change === this.solution.length) return [];
    const all = solutionOf(this.steps[0]!, this.scenario);
    const from = this.solution.slice(0, change + 1).reduce((at, command) => all.indexOf(command, at + 1), -1);
    // The sandbox has the files of the solution, but the learner may not have written them yet.
    return all.filter((command, at) => at >= from || writesFileFor(command, all.slice(from)));
  }

  /**
   * Prefers a command that an operator could run on a real cluster, too. It must restore the leaders, ISRs and records
   * from before the mistake, or the learner would not see what the lab describes. Otherwise the repair is `undo`.
   */
  async correction(): Promise<Correction | undefined> {
    const { sandbox } = this;
    const restoreMistake = sandbox.checkpoint('mistake');
    const repairs = sandbox.read(reversals).filter((command) => !this.beginning.reversals.includes(command));
    const byUndo = await this.byUndo();
    const before = sandbox.read(partitionStates);
    for (const repair of [waitCommand, ...repairs.slice(0, maxTries)]) {
      restoreMistake();
      await runAll(sandbox, [repair]);
      if (byUndo && repair !== waitCommand && sandbox.read(partitionStates).join() !== before.join()) continue;
      const remaining = await this.remaining();
      // If waiting is enough, the learner has only taken a slower way.
      if (remaining) return { ...(repair !== waitCommand && byUndo), repair, remaining };
    }
    return byUndo;
  }

  private async byUndo(): Promise<Correction | undefined> {
    const { sandbox } = this;
    const recordsOf = (trace: string) => trace.slice(trace.indexOf('\n'));
    for (let count = 1; count <= maxTries; count++) {
      const words = sandbox.undo();
      // Do not undo commands of earlier steps.
      if (!words || !recordsOf(traceOf(sandbox)).startsWith(recordsOf(this.beginning.trace))) return undefined;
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
