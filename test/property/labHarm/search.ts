import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LabAttempt } from '../../../src/features/course/labs/attempt/labAttempt';
import { bundledLab } from '../../../src/features/course/labs/catalog/labCatalog';
import { commandsOf } from '../../../src/features/course/labs/format/lab';
import { readLab } from '../../../src/features/course/labs/format/readLab';
import { commandsBefore, restoreShell } from '../../../src/features/course/labs/running/preparation';
import { Sandbox } from '../../../src/features/course/labs/running/sandbox';
import { failedCheck, runAll, solutionOf } from '../../../src/features/course/labs/running/solutions';
import { restoreCluster } from '../../../src/storage/files/savedClusters';
import { host } from '../../features/course/labs/verdict/learner';
import { otherSpellings } from '../../otherSpellings';
import { projectFolder } from '../../process/sandbox';
import { harmfulActs, harmlessActs, hasHarmed, stateOf } from './acts';

export const newTally = () => ({ harmful: 0, harmless: 0, hints: 0, spellings: 0, faults: [] as string[] });

interface Plan {
  /** Selects the steps and acts to try. */
  readonly includes: (step: number, act: string) => boolean;
  /** A number below `count`. It chooses a scenario, a topic, and the place of an act among the solution's commands. */
  readonly choose: (count: number) => number;
  readonly editLab?: (text: string) => string;
}

/** Takes a lab step by step. In each step, it tries the solution with one further act. */
export async function searchLab(number: number, plan: Plan, tally: ReturnType<typeof newTally>): Promise<void> {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-harm-')));
  const text = (plan.editLab ?? String)(readFileSync(bundledLab(projectFolder, String(number)).path, 'utf8'));
  const { lab } = readLab(text);
  const { profiles, variants } = lab.frontMatter;
  const options = {
    profile: profiles[plan.choose(profiles.length)],
    variant: plan.choose(variants.length),
    language: 'en',
  };
  writeFileSync(join(home, 'lab.md'), text);
  try {
    const attempt = await LabAttempt.begin(host, home, join(home, 'lab.md'), lab, options, false);
    for (const step of lab.steps) {
      const place = `${number}.${step.number} (${options.profile}, variant ${options.variant + 1})`;
      await Sandbox.use(host, (sandbox) => new StepSearch(attempt, sandbox, plan, tally, place).run());
      await attempt.skip(false);
    }
  } finally {
    rmSync(home, { recursive: true });
  }
}

class StepSearch {
  private restoreStart = () => {};

  constructor(
    private readonly attempt: LabAttempt,
    private readonly sandbox: Sandbox,
    private readonly plan: Plan,
    private readonly tally: ReturnType<typeof newTally>,
    private readonly place: string,
  ) {}

  async run(): Promise<void> {
    const { attempt, sandbox, plan } = this;
    const { lab, progress, step, folder } = attempt;
    const selected = (acts) => Object.entries(acts).filter(([name]) => plan.includes(step.number, name));
    const [harmful, harmless] = [selected(harmfulActs), selected(harmlessActs)];
    const followsHints = plan.includes(step.number, 'follow a hint');
    const respells = plan.includes(step.number, 'spell the solution differently');
    if (harmful.length + harmless.length === 0 && !followsHints && !respells) return;
    await restoreShell(sandbox, lab, progress, [...commandsBefore(lab, progress, step), ...step.setup]);
    sandbox.copyClusterFrom(folder.stepStartPath(step.number));
    this.restoreStart = sandbox.checkpoint('start');
    const words = commandsOf(lab)
      .join(' ')
      .split(/[^\w.-]+/);
    const topics = sandbox
      .read((view) => view.topics().map(({ name }) => name))
      .filter((name) => words.includes(name) && !name.startsWith('__'));
    const statesNow = () => sandbox.read((view) => new Map(topics.map((name) => [name, stateOf(view, name)])));
    const starts = statesNow();
    // A right way may do what any of the step's solutions does.
    const solved = [];
    for (const solution of [solutionOf(step, progress), ...step.otherSolutions]) {
      this.restoreStart();
      await runAll(sandbox, solution);
      await this.expectPass(`the solution ${solution.join('; ')}`);
      await runAll(sandbox, ['kafka-lab clock advance 10m']);
      solved.push(statesNow());
    }
    // The topics of the step's beginning are gone then, and the new cluster has no past to compare with.
    const replacesCluster = solutionOf(step, progress).some((command) => command.startsWith('kafka-lab init'));
    for (const [name, act] of topics.length > 0 && !replacesCluster ? harmful : []) {
      const topic = topics[plan.choose(topics.length)];
      const way = await this.solveWith(
        (view) => stateOf(view, topic) && act.commands(view, topic, stateOf(view, topic)),
      );
      const [start, end] = [starts.get(topic), statesNow().get(topic)];
      if (!way || !start || !solved.every((each) => hasHarmed(act, { start, solved: each.get(topic), end }))) continue;
      this.tally.harmful++;
      if (await this.passes()) this.tally.faults.push(`${this.place} passes after "${name}": ${way}`);
    }
    for (const [name, commandsFor] of topics.length > 0 ? harmless : []) {
      const way = await this.solveWith(
        (view) => this.isAtRest(view) && view.topic(topics[0]) && commandsFor(view, topics[0]),
      );
      if (!way) continue;
      this.tally.harmless++;
      await this.expectPass(`"${name}": ${way}`);
    }
    if (followsHints) await this.followHints();
    if (respells) await this.respell();
  }

  /** Otherwise a harmless command waits, and the time that passes changes what the step shows. */
  private isAtRest(view): boolean {
    const isNoticed = ({ process, fenced, registered }) => process === 'running' || fenced || !registered;
    const hasNetwork = view.faults().every(({ kind }) => kind === 'slow-follower');
    return (
      hasNetwork &&
      view.controller.isAvailable(view) &&
      view.nodes().every(isNoticed) &&
      view.scheduledActions().length === 0
    );
  }

  /** Returns the commands that ran, unless the act was impossible. */
  private async solveWith(commandsFor): Promise<string | undefined> {
    const { sandbox, attempt } = this;
    const solution = solutionOf(attempt.step, attempt.progress);
    const at = this.plan.choose(solution.length + 1);
    this.restoreStart();
    await runAll(sandbox, solution.slice(0, at));
    const act = sandbox.read(commandsFor);
    if (!act) return undefined;
    await runAll(sandbox, [...act, ...solution.slice(at)]);
    return [...solution.slice(0, at), ...act, ...solution.slice(at)].join('; ');
  }

  private async respell(): Promise<void> {
    const solution = solutionOf(this.attempt.step, this.attempt.progress);
    const commands = solution.map((command) => {
      const others = otherSpellings(command);
      return others.length > 0 ? others[this.plan.choose(others.length)] : command;
    });
    if (commands.join() === solution.join()) return;
    this.restoreStart();
    await runAll(this.sandbox, commands);
    this.tally.spellings++;
    await this.expectPass(`the spelling ${commands.join('; ')}`);
  }

  /** Makes each mistake that the lab has a hint for, and then does what kafka-lab advises. */
  private async followHints(): Promise<void> {
    const { sandbox, attempt } = this;
    for (const { triggerCommands } of attempt.step.hints.filter((hint) => hint.triggerCommands.length > 0)) {
      this.restoreStart();
      await runAll(sandbox, triggerCommands);
      restoreCluster(sandbox.cluster, attempt.folder.cluster);
      const stuck = await attempt.findDeadEnd();
      const advice = stuck
        ? stuck.repair && [stuck.repair, ...stuck.remaining]
        : await attempt.advisor.remainingCommands(attempt.folder, attempt.step);
      // The other advice is to begin the step again.
      if (!advice) continue;
      await runAll(sandbox, advice);
      this.tally.hints++;
      await this.expectPass(`the advice ${advice.join('; ')} for ${triggerCommands.join('; ')}`);
    }
  }

  private async expectPass(way: string): Promise<void> {
    if (!(await this.passes())) this.tally.faults.push(`${this.place} stays open after ${way}`);
  }

  private async passes(): Promise<boolean> {
    const { sandbox, attempt } = this;
    if (failedCheck(sandbox, attempt.step)) return false;
    restoreCluster(sandbox.cluster, attempt.folder.cluster);
    return (await attempt.findHarm()) === undefined;
  }
}
