import type { Message } from '../../../../base/text/phrase';
import type { Finding } from '../format/finding';
import type { Lab, Scenario, Step } from '../format/lab';
import type { Sandbox } from '../running/sandbox';
import {
  failedCheck,
  firstUnsolvableStepIn,
  runAll,
  runAndListChanges,
  sandboxFingerprint,
  solutionOf,
} from '../running/solutions';

/** Commands that a learner may run instead of a step's solution. */
interface Mistake {
  /** Tells the lab's author how the commands differ from the solution. */
  readonly description: Message;
  readonly commands: readonly string[];
}

/** Learners confuse `kafka-lab broker stop` with `kafka-lab broker kill`. */
const confusedVerbs: Readonly<Record<string, string>> = { stop: 'kill', kill: 'stop' };

/** Such a command has its effect only while a later one runs. */
const controlsJob = (command: string): boolean => /(?<![&>|])&(?![&>])|\$!|^(?:wait|kill)\b/.test(command);

/** Variations of a step's solution, with one change each. */
function likelyMistakes(solution: readonly string[], brokers: number): readonly Mistake[] {
  return solution.flatMap((command, index): readonly Mistake[] => {
    const replaceWith = (...others: readonly string[]) => [
      ...solution.slice(0, index),
      ...others,
      ...solution.slice(index + 1),
    ];
    const mistakes: Mistake[] = [
      { description: ['with this command twice: {0}', command], commands: replaceWith(command, command) },
      { description: ['without this command: {0}', command], commands: replaceWith() },
    ];
    const [, verb = '', id = ''] = /^kafka-lab (?:broker|fault) ([a-z-]+) (\d+)$/.exec(command) ?? [];
    // The same command with the confused verb, and with the id of the next broker.
    const wrongCommands = [
      ...(verb in confusedVerbs ? [command.replace(` ${verb} `, ` ${confusedVerbs[verb]} `)] : []),
      ...(Number(id) >= 1 && Number(id) <= brokers
        ? [command.replace(/\d+$/, String((Number(id) % brokers) + 1))]
        : []),
    ];
    for (const other of wrongCommands)
      mistakes.push({ description: ['with "{0}" in place of "{1}"', other, command], commands: replaceWith(other) });
    return mistakes;
  });
}

/** A step after its solution ran. */
interface SolvedStep {
  readonly step: Step;
  /** The commands of the solution that changed something. */
  readonly solution: readonly string[];
  readonly restoreBeginning: () => void;
  /** Identifies the cluster's state after the solution. */
  readonly endFingerprint: string;
}

/**
 * Finds dead ends: typical mistakes that pass a step's checks, but make the solution of a later step fail. If a mistake
 * does not pass the checks, the step's solution runs after it, because a learner would then repeat the step.
 * @param sandbox has the cluster in its state at the beginning of the first step
 * @param scenario the profile and the variant in which the lab runs
 */
export async function findDeadEnds(sandbox: Sandbox, lab: Lab, scenario: Scenario): Promise<readonly Finding[]> {
  const solvedSteps: SolvedStep[] = [];
  for (const step of lab.steps) {
    await runAll(sandbox, step.setup);
    const restoreBeginning = sandbox.checkpoint(`begin-${step.number}`);
    const solution = await runAndListChanges(sandbox, solutionOf(step, scenario), controlsJob);
    solvedSteps.push({ step, solution, restoreBeginning, endFingerprint: sandboxFingerprint(sandbox) });
  }
  // Leave out commands that only read: they take most of the time.
  const commandsByStep = new Map(solvedSteps.map(({ step, solution }) => [step, [...step.setup, ...solution]]));
  const findings: Finding[] = [];
  for (const [index, { step, solution, restoreBeginning, endFingerprint }] of solvedSteps.slice(0, -1).entries()) {
    // The cluster states that were tried already. The state after the correct solution needs no test.
    const seen = new Set([endFingerprint]);
    const tryLaterSteps = () =>
      firstUnsolvableStepIn(sandbox, lab.steps.slice(index + 1), (each) => commandsByStep.get(each)!);
    for (const { description, commands } of likelyMistakes(solution, lab.frontMatter.brokers)) {
      restoreBeginning();
      await runAll(sandbox, commands);
      let mistakeText = description;
      if (failedCheck(sandbox, step)) {
        await runAll(sandbox, solution);
        mistakeText = ['{0}; then the whole step again', description];
        if (failedCheck(sandbox, step)) continue;
      }
      const fingerprint = sandboxFingerprint(sandbox);
      if (seen.has(fingerprint)) continue;
      seen.add(fingerprint);
      const deadEnd = await tryLaterSteps();
      if (!deadEnd) continue;
      // A trial lacks the jobs of earlier steps. If it also fails without the mistake, it proves nothing.
      restoreBeginning();
      await runAll(sandbox, solution);
      if ((await tryLaterSteps())?.step !== deadEnd.step)
        findings.push(findingOf(step, mistakeText, deadEnd.step, deadEnd.failedCheckResult.check));
    }
  }
  return findings;
}

/** The report about one dead end. Its `lines` are empty, because there is no command output to show. */
function findingOf(step: Step, description: Message, blockedStep: Step, check: string): Finding {
  const message: Message = [
    '{0}. {1}',
    [
      'a learner can pass step {0} {1}. Then step {2} is impossible: "{3}" never passes',
      step.number,
      description,
      blockedStep.number,
      check,
    ],
    ['Add a check for this mistake to step {0}, or allow the mistake in step {1}', step.number, blockedStep.number],
  ];
  return { line: step.line, message, lines: [] };
}
