import type { ProfileId } from '../../../../base/profiles/profile';
import { type Message, type Phrase, verbatim } from '../../../../base/text/phrase';
import { checkResultPhrase, evaluateCheck, isConditionMet, queryValue } from '../../../common/checks/check';
import type { Finding } from '../format/finding';
import {
  blocksIn,
  type ConsoleBlock,
  type Hint,
  type Lab,
  questionsOf,
  type Scenario,
  type Step,
  scenariosOf,
} from '../format/lab';
import { unfinishedCommandProblem } from '../format/unfinishedCommand';
import { commandLinesOf, differencesOf, differingLines, runBlock, showsOutputOfVariant } from './runBlocks';
import { Sandbox, type SandboxHost } from './sandbox';
import { failedCheck } from './solutions';

/** They get the path of the cluster's file after each step, so that tests can examine these clusters. */
export const stepListeners = new Set<(step: { readonly path: string; readonly step: number }) => void>();

/** One run of a lab. `transcript` has the output of each command, and then each record of the cluster's history. */
interface RunResult {
  readonly findings: readonly Finding[];
  readonly transcript: readonly TranscriptEntry[];
}

interface TranscriptEntry {
  readonly line: number;
  readonly text: string;
}

/**
 * Runs the commands of a lab on a new cluster, in each profile and variant that the lab's front matter lists. A variant
 * is a list of commands that prepare the cluster.
 *
 * The output must match the output that the lab's file shows. Before a step, at least one of its checks must fail.
 * After the step, all must pass. The condition of each hint must become true at some point.
 *
 * If the first run finds no problem, a second run must give the same output and records.
 *
 * Except for differences in teaching text, these findings fail a user's lab, so add no rule here. New rules belong
 * into labWarnings.ts.
 */
export async function verifyLab(host: SandboxHost, lab: Lab): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const scenario of scenariosOf(lab)) {
    const run = () => Sandbox.use(host, (sandbox) => new LabRun(sandbox, lab, scenario).run());
    const first = await run();
    findings.push(...inScenario(lab, scenario, first.findings));
    if (first.findings.some(({ isTeachingText }) => !isTeachingText)) continue;
    const second = await run();
    const difference = firstDifference(first.transcript, second.transcript);
    const message: Message = ['{0}: two runs give different output or records', scenarioName(lab, scenario)];
    if (difference) findings.push({ ...difference, message });
  }
  return findings;
}

/** Later differences usually follow from the first one. */
function firstDifference(
  first: readonly TranscriptEntry[],
  second: readonly TranscriptEntry[],
): Pick<Finding, 'line' | 'lines'> | undefined {
  for (const [at, { line }] of (first.length > second.length ? first : second).entries()) {
    const [one = '', other = ''] = [first[at]?.text, second[at]?.text];
    if (one !== other) return { line, lines: differingLines(one, other) };
  }
  return undefined;
}

/** Begins the message of each finding with the profile and the variant. */
export function inScenario(lab: Lab, scenario: Scenario, findings: readonly Finding[]): readonly Finding[] {
  return findings.map((each) => ({ ...each, message: ['{0}: {1}', scenarioName(lab, scenario), each.message] }));
}

function scenarioName({ frontMatter }: Lab, { profile, variant }: Scenario): Phrase {
  return frontMatter.variants.length > 1 ? ['{0}, variant {1}', profile, variant + 1] : profile;
}

class LabRun {
  private readonly findings: Finding[] = [];
  private readonly printed: TranscriptEntry[] = [];
  private readonly triggeredHints = new Set<Hint>();

  constructor(
    private readonly sandbox: Sandbox,
    private readonly lab: Lab,
    private readonly scenario: Scenario & { readonly profile: ProfileId },
  ) {}

  async run(): Promise<RunResult> {
    const { sandbox, lab } = this;
    sandbox.createCluster(lab.frontMatter, this.scenario.profile);
    await this.runWithoutComparing(lab.frontMatter.variants[this.scenario.variant]!, /* line */ 1);
    for (const block of blocksIn(lab.intro, this.scenario)) await this.checkBlock(block, []);
    for (const step of lab.steps) await this.runStep(step);
    for (const block of blocksIn(lab.closing, this.scenario)) await this.checkBlock(block, []);
    const records = sandbox.read((view) =>
      Array.from(view.past.records(), (entry) => ({ line: 1, text: JSON.stringify(entry) })),
    );
    return { findings: this.findings, transcript: [...this.printed, ...records] };
  }

  private async runStep(step: Step): Promise<void> {
    const { sandbox, scenario } = this;
    await this.runWithoutComparing(step.setup, step.line);
    const restoreStart = sandbox.checkpoint('begin');
    if (
      step.checks.length > 0 &&
      sandbox.read((view) => step.checks.every((check) => evaluateCheck(view, check).passed))
    )
      this.report(step.line, ['the checks of this step already pass before its commands run']);
    this.trackHints(step.hints);
    for (const block of blocksIn([...step.parts, ...(step.solution ?? [])], scenario))
      await this.checkBlock(block, step.hints);
    for (const result of sandbox.read((view) => step.checks.map((check) => evaluateCheck(view, check))))
      if (!result.passed)
        this.report(step.line, ['after this step a check fails: "{0}": {1}', result.check, checkResultPhrase(result)]);
    for (const { query } of questionsOf(step))
      if (query && sandbox.read((view) => queryValue(view, query)) === undefined)
        this.report(step.line, ['after this step there is no answer to "{0}"', query.text]);
    await this.triggerHints(step, restoreStart);
    await this.tryOtherSolutions(step, restoreStart);
    for (const block of blocksIn(step.shownWhenDone, scenario)) await this.checkBlock(block, []);
    for (const listener of stepListeners) listener({ path: sandbox.cluster, step: step.number, ...scenario });
  }

  /**
   * Tests the hints whose condition was never true during the step. Each has commands that make the learner's mistake
   * (`triggerCommands`). After these commands, the condition must be true.
   */
  private async triggerHints(step: Step, restoreStart: () => void): Promise<void> {
    const { sandbox } = this;
    const pendingHints = step.hints.filter((hint) => hint.condition && !this.triggeredHints.has(hint));
    if (pendingHints.length === 0) return;
    const restoreEnd = sandbox.checkpoint('end');
    for (const hint of pendingHints) {
      restoreStart();
      await this.runWithoutComparing(hint.triggerCommands, step.line);
      const result = sandbox.read((view) => evaluateCheck(view, hint.condition!));
      if (!sandbox.read((view) => isConditionMet(view, hint.condition!)))
        this.report(step.line, [
          'the condition of a hint is never met: "{0}": {1}',
          result.check,
          checkResultPhrase(result),
        ]);
    }
    restoreEnd();
  }

  private async tryOtherSolutions(step: Step, restoreStart: () => void): Promise<void> {
    const { sandbox } = this;
    if (step.otherSolutions.length === 0) return;
    const restoreEnd = sandbox.checkpoint('end');
    for (const commands of step.otherSolutions) {
      restoreStart();
      await this.runWithoutComparing(commands, step.line);
      const failed = failedCheck(sandbox, step);
      if (failed)
        this.report(step.line, [
          'after another solution a check fails: "{0}": {1}',
          failed.check,
          checkResultPhrase(failed),
        ]);
    }
    restoreEnd();
  }

  private async checkBlock(block: ConsoleBlock, hints: readonly Hint[]): Promise<void> {
    const output = await runBlock(this.sandbox, block, () => this.trackHints(hints));
    for (const [at, line] of commandLinesOf(block).entries()) {
      this.printed.push({ line, text: `$ ${block.entries[at]!.command}\n${output.outputs[at]}` });
    }
    // A block without a variant's label shows the output of the first variant. Other variants skip the comparison.
    if (!showsOutputOfVariant(this.scenario, block)) return;
    for (const { command, ...difference } of differencesOf(output))
      this.findings.push({
        ...difference,
        message: unfinishedCommandProblem({ command, ...difference }) ?? verbatim(`$ ${command}`),
      });
  }

  private trackHints(hints: readonly Hint[]): void {
    const pendingHints = hints.filter((hint) => hint.condition && !this.triggeredHints.has(hint));
    if (pendingHints.length === 0) return;
    this.sandbox.read((view) => {
      for (const hint of pendingHints) if (isConditionMet(view, hint.condition!)) this.triggeredHints.add(hint);
    });
  }

  private async runWithoutComparing(commands: readonly string[], line: number): Promise<void> {
    for (const command of commands) {
      const { output, exitCode } = await this.sandbox.run(command);
      this.printed.push({ line, text: `$ ${command}\n${output}` });
      if (exitCode !== 0) this.report(line, ['exit code {0} of: {1}', exitCode, command], output.trimEnd().split('\n'));
    }
  }

  /** @param lines details to print below the message: a diff, or the output of a failed command */
  private report(line: number, message: Message, lines: readonly string[] = []): void {
    this.findings.push({ line, message, lines });
  }
}
