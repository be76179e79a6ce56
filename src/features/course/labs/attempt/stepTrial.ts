import { shellLine, shellText } from '../../../../base/text/shell';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isZooKeeperFault } from '../../../../sim/model/zooKeeperState';
import { zooKeeperReturn } from '../../../../sim/story/zooKeeperFailure';
import type { Scenario, Step } from '../format/lab';
import type { Sandbox } from '../running/sandbox';
import {
  failedCheck,
  firstUnsolvableStepIn,
  runAll,
  runAndListChanges,
  sandboxFingerprint,
  setupAndSolution,
  solutionOf,
  writesFileFor,
} from '../running/solutions';

/** The maximum number of repairs, and of undo steps, that are tried. Each try is slow, because it runs the solution. */
const maxTries = 8;
/** A learner may send the five records of one command one by one. */
const maxRepetitions = 4;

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
    /** From the beginning of the step: a text that identifies the cluster's state, and the possible repairs. */
    private readonly beginning: { readonly fingerprint: string; readonly repairs: readonly string[] },
    /** The lost records after the solution. A step may lose some on purpose. */
    private readonly intendedLosses: number,
  ) {}

  /**
   * @param sandbox has the cluster at the beginning of the step. This method runs the solution there
   * @param steps the step and all later ones
   * @param scenario the profile and the variant in which the lab runs
   */
  static async prepare(sandbox: Sandbox, steps: readonly Step[], scenario: Scenario): Promise<StepTrial> {
    const beginning = { fingerprint: sandboxFingerprint(sandbox), repairs: sandbox.read(repairCommands) };
    return new StepTrial(
      sandbox,
      steps,
      scenario,
      await runAndListChanges(sandbox, solutionOf(steps[0]!, scenario)),
      beginning,
      sandbox.read(lostRecords),
    );
  }

  /**
   * The commands of the solution that the learner still has to run: the shortest tail of the solution after which the
   * lab can be finished. Undefined if no tail works. The sandbox's cluster does not change.
   */
  async remainingCommands(): Promise<readonly string[] | undefined> {
    const { sandbox, solution, scenario } = this;
    const [step] = this.steps;
    if (sandboxFingerprint(sandbox) === this.beginning.fingerprint) return solutionOf(step!, scenario);
    const restore = sandbox.checkpoint(/* fileName */ 'now');
    for (let from = solution.length; from >= 0; from--) {
      const works = await this.finishesWith(solution.slice(from));
      restore();
      if (works) return this.commandsFrom(from);
    }
    return undefined;
  }

  /** Runs the commands. Returns whether the step's checks then pass, and the later solutions work. */
  async finishesWith(commands: readonly string[]): Promise<boolean> {
    const { sandbox, scenario } = this;
    const [step, ...later] = this.steps;
    await runAll(sandbox, commands);
    if (failedCheck(sandbox, step!)) return false;
    return !(await firstUnsolvableStepIn(sandbox, later, (each) => setupAndSolution(each, scenario)));
  }

  async helpsToRepeat(command: string): Promise<boolean> {
    for (let count = 0; count < maxRepetitions; count++) {
      await this.sandbox.runSilently(command);
      if (await this.remainingCommands()) return true;
    }
    return false;
  }

  /**
   * The step's commands from `solution[firstIndex]` to the end. Read-only commands are included, because the learner
   * should see their output.
   */
  private commandsFrom(firstIndex: number): readonly string[] {
    if (firstIndex === this.solution.length) return [];
    const all = solutionOf(this.steps[0]!, this.scenario);
    // The position of that command in `all`. A command may occur twice, so the earlier ones are matched in order.
    const from = this.solution.slice(0, firstIndex + 1).reduce((at, command) => all.indexOf(command, at + 1), -1);
    // The sandbox has the files of the solution, but the learner may not have written them yet. So the result also has
    // the earlier commands that write a file which the remaining commands use.
    return all.filter((command, at) => at >= from || writesFileFor(command, all.slice(from)));
  }

  /**
   * Finds a command that repairs the learner's mistake. It prefers a command that would also work on a real cluster.
   * If there is no such command, the repair is `kafka-lab undo`.
   */
  async findCorrection(): Promise<Correction | undefined> {
    const { sandbox } = this;
    const restoreMistake = sandbox.checkpoint(/* fileName */ 'mistake');
    // A repair reverts one change, such as a stopped node. Only the learner's changes in this step count.
    const repairs = sandbox.read(repairCommands).filter((command) => !this.beginning.repairs.includes(command));
    const allowedLosses = Math.max(this.intendedLosses, sandbox.read(lostRecords));
    const undoCorrection = await this.correctionByUndo();
    // After the undo, the sandbox has the state from before the mistake.
    const before = sandbox.read(partitionStates);
    // `advanceClockCommand` moves the clock forward, so that the cluster can notice a dead broker.
    for (const repair of [advanceClockCommand, ...repairs.slice(0, maxTries)]) {
      restoreMistake();
      await runAll(sandbox, [repair]);
      if (sandbox.read(lostRecords) > allowedLosses) continue;
      // A repair must restore the leaders, ISRs and log ends, or the learner would not see what the lab describes.
      if (undoCorrection && repair !== advanceClockCommand && sandbox.read(partitionStates).join() !== before.join())
        continue;
      const remaining = await this.remainingCommands();
      // If waiting is enough, the learner made no mistake, so the result does not include `mistake`.
      if (remaining) return { ...(repair !== advanceClockCommand && undoCorrection), repair, remaining };
    }
    return undoCorrection;
  }

  private async correctionByUndo(): Promise<Correction | undefined> {
    const { sandbox } = this;
    // The first line of a fingerprint is the time. The other lines are the records of the history.
    const recordsOf = (fingerprint: string) => fingerprint.slice(fingerprint.indexOf('\n'));
    for (let count = 1; count <= maxTries; count++) {
      const undoneCommand = sandbox.undo();
      // Do not undo commands of earlier steps.
      if (!undoneCommand || !recordsOf(sandboxFingerprint(sandbox)).startsWith(recordsOf(this.beginning.fingerprint)))
        return undefined;
      const remaining = await this.remainingCommands();
      if (remaining)
        return {
          mistake: shellText(undoneCommand),
          repair: shellLine`kafka-lab undo ${count > 1 ? [count] : []}`,
          remaining,
        };
    }
    return undefined;
  }
}

function lostRecords(view: StoredCluster): number {
  return [...view.ledger.lostCounts().values()].reduce((sum, count) => sum + count, 0);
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

/** Advances the clock, so that the cluster can notice a dead broker. */
const advanceClockCommand = 'kafka-lab clock advance 20s';

const server = ['--bootstrap-server', 'localhost:9092'];

/**
 * Commands that start or resume nodes, end faults, and delete dynamic settings and topics (except internal topics). The
 * caller compares this list with the list from the beginning of a lab's step. A command that was not in the earlier
 * list reverts something that the learner did in the step. So it may correct a mistake.
 */
function repairCommands(view: StoredCluster): readonly string[] {
  const nodeCommands = view.nodes().flatMap(({ id, role, process }) => {
    if (process === 'running') return [];
    if (process === 'paused') return [shellLine`kafka-lab fault resume ${id}`];
    return [shellLine`kafka-lab ${role === 'controller' ? 'controller' : 'broker'} start ${id}`];
  });
  const clearable = view.faults().filter((fault) => !isZooKeeperFault(fault));
  const faultCommands = clearable.map(({ kind, target }) => {
    // `replication settled` ends the stepwise mode, in which followers fetch one at a time.
    if (kind === 'stepwise') return 'kafka-lab replication settled';
    return kind === 'slow-follower' ? shellLine`kafka-lab fault clear ${target}` : 'kafka-lab fault clear';
  });
  const configCommands = (['topic', 'broker'] as const).flatMap((type) =>
    view.configuredResources(type).flatMap((name) => {
      const entity = ['--entity-type', `${type}s`, ...(name === '' ? ['--entity-default'] : ['--entity-name', name])];
      return [...view.configs(type, name).keys()].map(
        (key) => shellLine`kafka-configs ${server} --alter ${entity} --delete-config ${key}`,
      );
    }),
  );
  const topicCommands = view
    .topics()
    .filter(({ name }) => !name.startsWith('__'))
    .map(({ name }) => shellLine`kafka-topics ${server} --delete --topic ${name}`);
  const zooKeeperCommands = zooKeeperReturn(view).map(shellText);
  return [...new Set([...zooKeeperCommands, ...nodeCommands, ...faultCommands, ...configCommands, ...topicCommands])];
}
