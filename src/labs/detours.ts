import type { Finding } from './finding';
import type { Lab, Setting, Step } from './lab';
import type { Stage } from './stage';
import { act, actAndSift, deadEndIn, failedCheck, solutionOf, traceOf } from './wayOn';

/** Commands that a learner may run instead of a step's solution. */
interface Detour {
  /** The difference from the solution, for the author. */
  readonly says: string;
  readonly commands: readonly string[];
}

/** Commands that stop or break something, each with the one that learners confuse it with. */
const lookalikes: Readonly<Record<string, string>> = { stop: 'kill', kill: 'stop' };

/** Variations of a step's solution, with one change each. */
function detoursFrom(solution: readonly string[], brokers: number): readonly Detour[] {
  return solution.flatMap((command, index): readonly Detour[] => {
    const instead = (...others: readonly string[]) => [
      ...solution.slice(0, index),
      ...others,
      ...solution.slice(index + 1),
    ];
    const detours: Detour[] = [
      { says: `with this command twice: ${command}`, commands: instead(command, command) },
      { says: `without this command: ${command}`, commands: instead() },
    ];
    const [, verb = '', id = ''] = /^kafka-lab (?:broker|fault) ([a-z-]+) (\d+)$/.exec(command) ?? [];
    const changed = [
      ...(verb in lookalikes ? [command.replace(` ${verb} `, ` ${lookalikes[verb]} `)] : []),
      ...(Number(id) >= 1 && Number(id) <= brokers
        ? [command.replace(/\d+$/, String((Number(id) % brokers) + 1))]
        : []),
    ];
    for (const other of changed)
      detours.push({ says: `with "${other}" in place of "${command}"`, commands: instead(other) });
    return detours;
  });
}

/** A step as its solution passes it: the commands that change something, its beginning, and the state at its end. */
interface Passage {
  readonly step: Step;
  readonly solution: readonly string[];
  readonly toBeginning: () => void;
  readonly endTrace: string;
}

/**
 * Makes typical mistakes of learners, and checks whether they can still finish the lab. If a step is passed with a
 * mistake, the solutions of all later steps must still work. If it is not passed, the learner runs the solution next,
 * in the state after the mistake.
 * @param stage with the cluster at the beginning of the first step
 */
export async function deadEnds(stage: Stage, lab: Lab, setting: Setting): Promise<readonly Finding[]> {
  const passages: Passage[] = [];
  for (const step of lab.steps) {
    await act(stage, step.setup);
    const toBeginning = stage.keep(`begin-${step.number}`);
    const solution = await actAndSift(stage, solutionOf(step, setting));
    passages.push({ step, solution, toBeginning, endTrace: traceOf(stage) });
  }
  // Leave out commands that only read: they take most of the time.
  const ways = new Map(passages.map(({ step, solution }) => [step, [...step.setup, ...solution]]));
  const findings: Finding[] = [];
  for (const [index, { step, solution, toBeginning, endTrace }] of passages.slice(0, -1).entries()) {
    const seen = new Set([endTrace]);
    for (const { says, commands } of detoursFrom(solution, lab.front.brokers)) {
      toBeginning();
      await act(stage, commands);
      let way = says;
      if (failedCheck(stage, step)) {
        await act(stage, solution);
        way = `${says}; then the whole step again`;
        if (failedCheck(stage, step)) continue;
      }
      const trace = traceOf(stage);
      if (seen.has(trace)) continue;
      seen.add(trace);
      const deadEnd = await deadEndIn(stage, lab.steps.slice(index + 1), (each) => ways.get(each)!);
      if (deadEnd) findings.push(findingOf(step, way, deadEnd.step, deadEnd.verdict.check));
    }
  }
  return findings;
}

function findingOf(step: Step, way: string, stuck: Step, check: string): Finding {
  const message =
    `step ${step.number} can be passed ${way}. Step ${stuck.number} cannot be done then: "${check}" never holds. ` +
    `Let step ${step.number} check for it, or step ${stuck.number} allow it`;
  return { line: step.line, message, lines: [] };
}
