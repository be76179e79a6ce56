import type { Message } from '../../../../base/text/phrase';
import type { CallReader } from '../../../../base/typedCall';
import type { Finding } from '../format/finding';
import type { Lab, Scenario, Step } from '../format/lab';
import type { Sandbox } from '../running/sandbox';
import { failedCheck, runAll, solutionOf, writesFile } from '../running/solutions';
import { shapeOfCommand } from '../verdict/callShape';
import { isSameCall, otherTarget } from '../verdict/slips';

export const waitCommand = /^(?:kafka-lab (?:clock|settle)|sleep)\b/;
/** Such a consumer changes the cluster only by joining a group with a random name. */
const consumerWithoutGroup = /^kafka-console-consumer(?![\s\S]*(?:--group|group\.id))/;
const faultCommand = /^kafka-lab fault (?!clear|resume)/;
const throttleOption = /\s--throttle[ =]\d+/;

/** A step's solution after it ran. */
interface PlayedSolution {
  /** The commands that changed the cluster, its clock, or a file. */
  readonly commands: readonly string[];
  /** The indexes of the commands that changed the cluster, and did not just wait or read. */
  readonly actions: readonly number[];
  /** A command, not the last one, after which the prompt would report the step as done. */
  readonly earlyEnd: string | undefined;
}

/** A step's solution without something that the step teaches. */
interface Shortcut {
  readonly missing: string;
  readonly commands: readonly string[];
}

/**
 * Finds steps that pass without a key command, or without the option `--throttle`. Also finds steps that are done
 * before their last command.
 * @param sandbox has the cluster in its state at the beginning of the first step
 */
export async function findShortcuts(sandbox: Sandbox, lab: Lab, scenario: Scenario): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const step of lab.steps) {
    await runAll(sandbox, step.setup);
    const restoreBeginning = sandbox.checkpoint('begin');
    const solution = await play(sandbox, step, scenario);
    if (solution.earlyEnd !== undefined) findings.push(earlyEndFinding(step, solution.earlyEnd));
    const restoreEnd = sandbox.checkpoint('end');
    for (const { missing, commands } of shortcutsOf(solution, sandbox.host.readCall)) {
      restoreBeginning();
      await runAll(sandbox, commands);
      if (!failedCheck(sandbox, step)) findings.push(findingOf(step, missing));
    }
    restoreEnd();
  }
  return findings;
}

async function play(sandbox: Sandbox, step: Step, scenario: Scenario): Promise<PlayedSolution> {
  const { readCall } = sandbox.host;
  const solution = solutionOf(step, scenario);
  // A step with a section "Solution" is a task, which ends as soon as its goal is reached.
  const mustReachEnd = step.checks.length > 0 && !step.solution;
  let earlyEnd: string | undefined;
  const readState = () =>
    sandbox.read((view) => ({ nowMs: view.nowMs, history: JSON.stringify([...view.past.records()]) }));
  const commands: string[] = [];
  const actions: number[] = [];
  let before = readState();
  for (const [index, command] of solution.entries()) {
    await sandbox.runSilently(command);
    const isLikeLast = isSameCall(shapeOfCommand(command, readCall), shapeOfCommand(solution.at(-1)!, readCall));
    const isCheckedEarly = mustReachEnd && index < solution.length - 1 && isLikeLast;
    if (isCheckedEarly && !failedCheck(sandbox, step)) earlyEnd ??= command;
    const after = readState();
    const hasChangedCluster = after.history !== before.history;
    if (hasChangedCluster && !waitCommand.test(command) && !consumerWithoutGroup.test(command)) {
      actions.push(commands.length);
    }
    if (hasChangedCluster || after.nowMs !== before.nowMs || writesFile(command)) commands.push(command);
    before = after;
  }
  return { commands, actions, earlyEnd };
}

/** Every action is a key command, unless it only reads records or a later action of the step can replace it. */
function keyIndexesOf({ commands, actions }: PlayedSolution, readCall: CallReader): readonly number[] {
  const shapes = commands.map((command) => shapeOfCommand(command, readCall));
  return actions.filter((index) => {
    if (index === actions.at(-1) || faultCommand.test(commands[index]!)) return true;
    const shape = shapes[index]!;
    const isRepeated = actions.some(
      (later) => later > index && shapes[later]!.action === shape.action && !otherTarget(shapes[later]!, shape),
    );
    return !isRepeated && shape.tool !== 'kafka-console-consumer';
  });
}

function shortcutsOf(solution: PlayedSolution, readCall: CallReader): readonly Shortcut[] {
  const { commands } = solution;
  const keyIndexes = keyIndexesOf(solution, readCall);
  const shortcuts = keyIndexes.map(
    (index): Shortcut => ({ missing: commands[index]!, commands: commands.filter((_, at) => at !== index) }),
  );
  if (commands.some((command) => throttleOption.test(command))) {
    shortcuts.push({ missing: '--throttle', commands: commands.map((each) => each.replace(throttleOption, '')) });
  }
  return shortcuts;
}

function findingOf(step: Step, missing: string): Finding {
  const message: Message = [
    'a learner can pass step {0} without "{1}". Add a check that fails without it',
    step.number,
    missing,
  ];
  return { line: step.line, message, lines: [] };
}

function earlyEndFinding(step: Step, command: string): Finding {
  const message: Message = [
    'step {0} is already done after "{1}". Add a check for the later commands, or end the step with another one',
    step.number,
    command,
  ];
  return { line: step.line, message, lines: [] };
}
