import { type Phrase, phraseKey } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';
import { fileSystem } from '../../../../host/host';
import { ShellEndedError } from '../../../../host/interfaces/shell';
import { catalogOf } from '../../../../sim/cluster/nodeConfigs';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { NamedFiles } from '../../../../storage/files/preparedFiles';
import { restoreCluster } from '../../../../storage/files/savedClusters';
import { isBrokenForGood } from '../../../common/checks/check';
import { allows, type Harm, harmMessage } from '../../../common/harm/harm';
import { endedHarmSince, interruptionsSince } from '../../../common/harm/interruptions';
import { lastingHarmSince } from '../../../common/harm/lastingHarm';
import { commandsOf, type Lab, type Scenario, type Step } from '../format/lab';
import { damageIn, type FileDamage, neededFiles, originalFiles } from '../operator/fileDamage';
import { type KeptFile, replaceOperatorFiles, savedOperatorFiles } from '../operator/savedFiles';
import { commandsBefore, restoreShell } from '../running/preparation';
import { Sandbox, type SandboxHost, withShell } from '../running/sandbox';
import { ShellRefusal } from '../running/shellRefusal';
import {
  clusterFingerprint,
  firstUnsolvableStepIn,
  runAll,
  runAndListChanges,
  setupAndSolution,
  solutionOf,
} from '../running/solutions';
import type { LabFolder } from './labFolder';
import { type LeftSetting, leftSettingsIn, refusedWritesSince } from './stepEnd';
import { firstOffsetOfStep } from './stepStart';
import { type Correction, StepTrial } from './stepTrial';

/** Commands that run until the user ends them. */
const endlessCommand = /\bkafka-lab (?:serve|shell|tour|watch|web)\b/;

const maxReportedTypos = 3;

/**
 * A trial ends a tool that still fails after this much simulated time, as a learner would with Ctrl-C. A producer whose
 * bootstrap server is down waits a minute for each of its records, and may have thousands.
 */
const givesUpAfterMs = 10 * 60_000;

type Problems = readonly (string | undefined)[] | undefined;

/** What the solutions of a step do, so that the learner may do it too. */
interface Intended {
  /** The topics at the beginning of the step, and those that a solution creates. Any other is the learner's own. */
  readonly topics: ReadonlySet<string>;
  readonly harms: readonly Harm[];
  readonly leftSettings: readonly LeftSetting[];
  /** The files before and after the solutions. */
  readonly files: readonly NamedFiles[];
}

/** After an error, the prompt and the page need these at each further line of the step. */
let latestProblems: { readonly stepStart: string; readonly problems: Problems } | undefined;
/** The verdict after a line and `lab check` both need the harm of the step's solutions. */
let latestIntended: { readonly stepStart: string; readonly intended: Intended | undefined } | undefined;

/** The lab's solutions no longer work from the present state. `Correction` has a repair, if one was found. */
export interface Stuck extends Partial<Correction> {
  /** The number of the current step. If its checks pass, the number of the first later step whose solution fails. */
  readonly step: number;
  /** The command that restores a state from which the solutions work. */
  readonly wayBack: string;
  /** Set if the step's checks pass, but the learner has done lasting harm. */
  readonly harms?: readonly Harm[];
  /** The harm has broken a later check for good, so ending it would not help. */
  readonly isBeyondRepair?: boolean;
  /** Set if files of an operator's folder no longer work. */
  readonly files?: readonly FileDamage[];
}

/** Finds out whether a learner can still finish the lab. It runs the solutions on copies of the learner's cluster. */
export class LabAdvisor {
  constructor(
    private readonly host: SandboxHost,
    private readonly lab: Lab,
    private readonly scenario: Scenario,
  ) {}

  /**
   * Returns advice if the learner cannot finish the lab from here. Undefined if the learner can, or if the solutions
   * cannot be tried.
   * @param passesAllChecks whether the checks of the step pass now. Then only the later steps are tried
   */
  async findDeadEnd(folder: LabFolder, step: Step, passesAllChecks: boolean): Promise<Stuck | undefined> {
    if (this.lab.frontMatter.operator)
      return this.findOperatorsDeadEnd(folder, step) ?? this.findDamagedFiles(folder, step);
    const fingerprint = (path: string) => this.host.withCluster(path, (session) => session.read(clusterFingerprint));
    // The solutions always work from the beginning of a step.
    if (!passesAllChecks && fingerprint(folder.cluster) === fingerprint(folder.stepStartPath(step.number)))
      return undefined;
    const blocked = passesAllChecks
      ? await this.blockedStep(folder.cluster, step, passesAllChecks)
      : await this.withStepTrial(folder, step, async (trial) => ((await trial.remainingCommands()) ? undefined : step));
    if (!blocked) return undefined;
    const restartStep = await this.lastSolvableStep(folder, step);
    const correction =
      restartStep === step ? await this.withStepTrial(folder, step, (trial) => trial.findCorrection()) : undefined;
    return { step: blocked.number, wayBack: this.wayBack(step, restartStep), ...correction };
  }

  /**
   * The harm that keeps the step open: the lab forbids it, and none of the step's solutions does it. Empty if a
   * solution cannot be tried.
   */
  async forbiddenHarm(folder: LabFolder, step: Step): Promise<readonly Harm[]> {
    if (!this.lab.frontMatter.harmless) return [];
    const lasting = await this.unintendedHarm(folder, step, lastingHarmSince);
    return [...lasting, ...(await this.unintendedHarm(folder, step, refusedWritesSince))];
  }

  /** What the learner should know about their way through a step, although it does not keep the step open. */
  async warnings(folder: LabFolder, step: Step): Promise<readonly Phrase[]> {
    if (!this.lab.frontMatter.harmless || !folder.hasStepStart(step.number)) return [];
    const [ended] = await this.unintendedHarm(folder, step, endedHarmSince);
    const warnings: Phrase[] = ended ? [['In production, users would have noticed that {0}', harmMessage(ended)]] : [];
    for (const { kind, warning } of this.host.withCluster(folder.cluster, (session) => session.read(leftSettingsIn))) {
      const intended = await this.intendedIn(folder, step);
      if (intended && !intended.leftSettings.some((each) => each.kind === kind)) warnings.push(warning);
    }
    return warnings;
  }

  private async unintendedHarm(
    folder: LabFolder,
    step: Step,
    search: typeof lastingHarmSince,
  ): Promise<readonly Harm[]> {
    const harms = this.harmOfStep(folder, step, search);
    const intended = harms.length > 0 ? await this.intendedIn(folder, step) : undefined;
    if (!intended) return [];
    return harms.filter(
      (harm) => intended.topics.has(harm.topic) && !intended.harms.some((each) => allows(each, harm)),
    );
  }

  private async intendedIn(folder: LabFolder, step: Step): Promise<Intended | undefined> {
    const path = folder.stepStartPath(step.number);
    const stepStart = `${path} ${fileSystem().changeMark(path)}`;
    if (latestIntended?.stepStart !== stepStart)
      latestIntended = { stepStart, intended: await this.effectsOfSolutions(path, step) };
    return latestIntended.intended;
  }

  /** Whether or not it was intended. A topic that the lab never names is the learner's own. */
  harmOfStep(folder: LabFolder, step: Step, search: typeof lastingHarmSince): readonly Harm[] {
    if (!folder.hasStepStart(step.number)) return [];
    const firstOffset = firstOffsetOfStep(this.host, folder.cluster, folder.stepStartPath(step.number));
    const harms = this.host.withCluster(folder.cluster, (session) => session.read((view) => search(view, firstOffset)));
    if (harms.length === 0) return harms;
    const labWords = wordsInCommandsOf(this.lab);
    return harms.filter(({ topic }) => labWords.has(topic));
  }

  private effectsOfSolutions(stepStart: string, step: Step): Promise<Intended | undefined> {
    return this.onCopy(stepStart, [step], this.commandsToStartOf(step), async (sandbox) => {
      const topicNames = () => sandbox.read((view) => view.topics().map(({ name }) => name));
      const firstOffset = sandbox.read((view) => view.past.nextOffset());
      const restoreStart = sandbox.checkpoint('start');
      const topics = topicNames();
      const harms: Harm[] = [];
      const leftSettings: LeftSetting[] = [];
      const files = [sandbox.files()];
      for (const solution of [solutionOf(step, this.scenario), ...step.otherSolutions]) {
        restoreStart();
        await runAll(sandbox, solution);
        topics.push(...topicNames());
        files.push(sandbox.files());
        leftSettings.push(...sandbox.read(leftSettingsIn));
        harms.push(...sandbox.read((view) => refusedWritesSince(view, firstOffset)));
        // A learner may wait for longer than the solution does.
        await runAll(sandbox, ['kafka-lab clock advance 10m']);
        for (const search of [lastingHarmSince, interruptionsSince, refusedWritesSince])
          harms.push(...sandbox.read((view) => search(view, firstOffset)));
      }
      return { topics: new Set(topics), harms, leftSettings, files };
    });
  }

  /**
   * A copy of the cluster lacks the learner's files, and an operator has none of the repairs of kafka-lab. So only a
   * check that can never pass again shows a dead end.
   */
  findOperatorsDeadEnd(folder: LabFolder, step: Step): Stuck | undefined {
    const { steps, frontMatter } = this.lab;
    if (!frontMatter.operator) return undefined;
    const checks = steps.slice(steps.indexOf(step)).flatMap((each) => each.checks);
    const isBroken = (path: string) =>
      this.host.withCluster(path, (session) =>
        session.read((view) => checks.some((check) => isBrokenForGood(view, check))),
      );
    if (!isBroken(folder.cluster)) return undefined;
    const restartStep = steps
      .slice(0, steps.indexOf(step) + 1)
      .findLast(({ number }) => folder.hasStepStart(number) && !isBroken(folder.stepStartPath(number)));
    return { step: step.number, wayBack: this.wayBack(step, restartStep) };
  }

  /**
   * The damage to an operator's files that the lab's own way does not have in this step.
   * @param files by default those of the folder
   */
  async findDamagedFiles(folder: LabFolder, step: Step, files = folder.preparedFiles): Promise<Stuck | undefined> {
    const { lab, scenario } = this;
    if (!lab.frontMatter.harmless || !folder.hasStepStart(step.number)) return undefined;
    const needed = neededFiles(originalFiles(folder, lab, scenario), lab, scenario, step);
    const damageOf = (each: NamedFiles) =>
      this.host.withCluster(folder.cluster, (session) => session.read((view) => damageIn(view, each, needed)));
    const found = damageOf(files);
    if (found.length === 0) return undefined;
    const intended = (await this.intendedIn(folder, step))?.files.flatMap(damageOf).map(({ name }) => name);
    const isUnintended = ({ name }: FileDamage): boolean => intended?.includes(name) === false;
    if (!found.some(isUnintended)) return undefined;
    const earlierSteps = lab.steps.slice(0, lab.steps.indexOf(step) + 1);
    const restartStep = earlierSteps.findLast(({ number }) => {
      const saved = folder.hasStepStart(number) ? savedOperatorFiles(folder.path, number) : undefined;
      return saved !== undefined && !damageOf(saved).some(isUnintended);
    });
    const isPrevious = restartStep !== undefined && restartStep === earlierSteps.at(-2);
    const wayBack = isPrevious ? 'kafka-lab lab back' : this.wayBack(step, restartStep);
    return { step: step.number, wayBack, files: found.filter(isUnintended) };
  }

  private wayBack(step: Step, restartStep: Step | undefined): string {
    if (restartStep === step) return 'kafka-lab lab reset';
    const words = restartStep ? ['goto', restartStep.number] : ['start', this.lab.frontMatter.id, '--again'];
    return shellLine`kafka-lab lab ${words}`;
  }

  /** The commands of the step's solution that the learner still has to run; undefined if that is not known. */
  remainingCommands(folder: LabFolder, step: Step): Promise<readonly string[] | undefined> {
    return this.withStepTrial(folder, step, (trial) => trial.remainingCommands());
  }

  /** Whether the step can be finished after the learner has run this command a few more times. */
  helpsToRepeat(folder: LabFolder, step: Step, command: string): Promise<boolean | undefined> {
    return this.withStepTrial(folder, step, (trial) => trial.helpsToRepeat(command));
  }

  /** Whether the lab can be finished after these commands. True also if they cannot be tried. */
  async canFinishWith(folder: LabFolder, step: Step, commands: readonly string[]): Promise<boolean> {
    return (await this.withStepTrial(folder, step, (trial) => trial.finishesWith(commands))) ?? true;
  }

  /** The `problem` of each command of the step's solution; undefined if the solution cannot be tried. */
  async problemsOfSolution(folder: LabFolder, step: Step): Promise<Problems> {
    const path = folder.stepStartPath(step.number);
    const stepStart = `${path} ${fileSystem().changeMark(path)}`;
    if (latestProblems?.stepStart !== stepStart)
      latestProblems = { stepStart, problems: await this.findProblems(folder, step) };
    return latestProblems.problems;
  }

  private async findProblems(folder: LabFolder, step: Step): Promise<Problems> {
    if (!folder.hasStepStart(step.number)) return undefined;
    return this.onCopy(folder.stepStartPath(step.number), [step], this.commandsToStartOf(step), async (sandbox) => {
      const problems: (string | undefined)[] = [];
      for (const command of solutionOf(step, this.scenario)) {
        await sandbox.runSilently(command);
        problems.push(sandbox.lastProblem);
      }
      return problems;
    });
  }

  /** The names that the learner has probably mistyped since the step began. */
  typos(folder: LabFolder, step: Step): readonly Phrase[] {
    const typosAt = (path: string) =>
      this.host.withCluster(path, (session) => session.read((view) => typosIn(view, this.lab)));
    const earlier = folder.hasStepStart(step.number) ? typosAt(folder.stepStartPath(step.number)).map(phraseKey) : [];
    return typosAt(folder.cluster)
      .filter((typo) => !earlier.includes(phraseKey(typo)))
      .slice(0, maxReportedTypos);
  }

  /**
   * Runs `action` with a `StepTrial`, which tries the solutions on a copy of the learner's cluster. Returns undefined
   * in the same cases as `onCopy`, if the cluster at the step's start was not saved, and for an operator.
   */
  private async withStepTrial<T>(
    folder: LabFolder,
    step: Step,
    action: (trial: StepTrial) => Promise<T>,
  ): Promise<T | undefined> {
    if (!folder.hasStepStart(step.number) || this.lab.frontMatter.operator) return undefined;
    const steps = this.lab.steps.slice(this.lab.steps.indexOf(step));
    return this.onCopy(folder.stepStartPath(step.number), steps, this.commandsToStartOf(step), async (sandbox) => {
      // `prepare` runs the solution from the step's start, to find out which of its commands change something.
      const trial = await StepTrial.prepare(sandbox, steps, this.scenario);
      sandbox.copyClusterFrom(folder.cluster);
      return action(trial);
    });
  }

  /**
   * The first step that its solution cannot finish. Undefined if there is none, or if that cannot be tried.
   * @param cluster the file of a cluster at the beginning of `step`, or at its end if `passesAllChecks`
   */
  private blockedStep(cluster: string, step: Step, passesAllChecks: boolean): Promise<Step | undefined> {
    const { lab, scenario } = this;
    const steps = lab.steps.slice(lab.steps.indexOf(step) + (passesAllChecks ? 1 : 0));
    // The set-up of `step` has run already. For a later step, `setupAndSolution` returns its set-up and its solution.
    const commandsFor = (each: Step) => (each === step ? solutionOf : setupAndSolution)(each, scenario);
    return this.onCopy(
      cluster,
      steps,
      passesAllChecks && steps[0] ? commandsBefore(lab, scenario, steps[0]) : this.commandsToStartOf(step),
      async (sandbox) => (await firstUnsolvableStepIn(sandbox, steps, commandsFor))?.step,
    );
  }

  /**
   * Runs `action` on a copy of a cluster. Returns undefined if `steps` is empty, if their commands need --shell
   * or never end, or if the sandbox's shell ends early.
   * @param steps the steps whose solutions `action` runs
   * @param earlier the lab's commands up to the moment of `cluster`
   */
  private async onCopy<T>(
    cluster: string,
    steps: readonly Step[],
    earlier: readonly string[],
    action: (sandbox: Sandbox) => Promise<T>,
  ): Promise<T | undefined> {
    if (steps.length === 0 || !this.endByThemselves(steps)) return undefined;
    const host: SandboxHost = {
      ...withShell(this.host, false),
      runCall: (call) => this.host.runCall({ ...call, givesUpAfterMs }),
    };
    try {
      return await Sandbox.use(host, async (sandbox) => {
        if (!(await restoreShell(sandbox, this.lab, this.scenario, earlier))) return undefined;
        sandbox.copyClusterFrom(cluster);
        return action(sandbox);
      });
    } catch (error) {
      if (error instanceof ShellEndedError || error instanceof ShellRefusal) return undefined;
      throw error;
    }
  }

  /**
   * The latest step from whose saved beginning the lab can be finished; undefined if there is none. A step counts as
   * solvable also if its solutions cannot be tried.
   */
  private async lastSolvableStep(folder: LabFolder, step: Step): Promise<Step | undefined> {
    for (const each of this.lab.steps.slice(0, this.lab.steps.indexOf(step) + 1).reverse()) {
      const beginning = folder.stepStartPath(each.number);
      if (fileSystem().exists(beginning) && !(await this.blockedStep(beginning, each, /* passesAllChecks */ false)))
        return each;
    }
    return undefined;
  }

  /**
   * Runs the solution of a step on a copy of its beginning, and replaces the learner's cluster by the result.
   * @returns the commands that changed something, and the learner's files that the solution's ones have replaced
   * @throws ShellRefusal
   */
  async runSolution(
    folder: LabFolder,
    step: Step,
    allowShell: boolean,
  ): Promise<{ readonly commands: readonly string[]; readonly keptFiles: readonly KeptFile[] }> {
    const solution = solutionOf(step, this.scenario);
    return Sandbox.use(withShell(this.host, allowShell), async (sandbox) => {
      await restoreShell(sandbox, this.lab, this.scenario, this.commandsToStartOf(step));
      sandbox.copyClusterFrom(folder.stepStartPath(step.number));
      const untouched = sandbox.files();
      const commands = await runAndListChanges(sandbox, solution);
      restoreCluster(sandbox.cluster, folder.cluster);
      const { operator } = this.lab.frontMatter;
      return { commands, keptFiles: operator ? replaceOperatorFiles(folder.path, sandbox.files(), untouched) : [] };
    });
  }

  private endByThemselves(steps: readonly Step[]): boolean {
    return !steps
      .flatMap((step) => setupAndSolution(step, this.scenario))
      .some((command) => endlessCommand.test(command));
  }

  private commandsToStartOf(step: Step): readonly string[] {
    return [...commandsBefore(this.lab, this.scenario, step), ...step.setup];
  }
}

function wordsInCommandsOf(lab: Lab): ReadonlySet<string> {
  return new Set(commandsOf(lab).flatMap((command) => command.split(/[^\w.-]+/)));
}

/**
 * Returns notes about names that the learner has probably mistyped, although Kafka reported no error. Kafka creates a
 * topic at its first use, and it accepts any name for a broker setting.
 */
function typosIn(view: StoredCluster, lab: Lab): readonly Phrase[] {
  const wordsInCommands = wordsInCommandsOf(lab);
  const unknownTopics = view.topics().filter(({ name }) => !name.startsWith('__') && !wordsInCommands.has(name));
  const { broker, dynamicOnlyBroker } = catalogOf(view);
  const unknownSettings = view
    .configuredResources('broker')
    .flatMap((resource) => [...view.configs('broker', resource).keys()])
    .filter((name) => !broker.has(name) && !dynamicOnlyBroker.has(name) && !name.startsWith('listener.name.'));
  return [
    ...unknownTopics.map(
      ({ name }): Phrase => ['Note: this lab does not use the topic "{0}". Did you mistype a name?', name],
    ),
    ...unknownSettings.map(
      (name): Phrase => ['Note: brokers have no setting "{0}". Kafka stored it, but it has no effect.', name],
    ),
  ];
}
