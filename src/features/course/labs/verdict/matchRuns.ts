import { type CallReader, optionValue } from '../../../../base/typedCall';
import type { StepRun } from '../../../../storage/files/stepRuns';
import { type CallShape, plainShapesOf, shapeOf } from './callShape';
import {
  distance,
  missingKeys,
  onlyOneAddress,
  otherFilter,
  otherServer,
  otherTarget,
  type Slip,
  unmatchedOption,
} from './slips';

/** A command that is `mistyped` has failed with a slip. One that has `failed` was typed as the step has it. */
export type Invocation = 'open' | 'mistyped' | 'failed' | 'worked';

/** A run, and the step's command that it was probably meant to be. */
export interface Match {
  readonly run: StepRun;
  readonly typed: CallShape;
  /** The command's position in the step. */
  readonly position: number;
  /** The run has done what the command is there for. */
  readonly hasWorked: boolean;
  /** The command had worked before. */
  readonly isRepeated: boolean;
  /** The likely reason if it has not worked. */
  readonly slip: Slip | undefined;
}

export interface StepFacts {
  /** Some steps show an error on purpose. Undefined if the solution cannot be tried, so any error may be expected. */
  readonly expectedProblems: readonly (string | undefined)[] | undefined;
  readonly isLiveServer: (addresses: string) => boolean;
  readonly readCall: CallReader;
}

export interface MatchedRuns {
  /** One for each command. */
  readonly states: readonly Invocation[];
  readonly matches: readonly Match[];
}

/** Decides which of a step's commands the learner has run, for the terminal and for the page. */
export function matchRuns(commands: readonly CallShape[], runs: readonly StepRun[], facts: StepFacts): MatchedRuns {
  const { readCall } = facts;
  const states = commands.map((): Invocation => 'open');
  const matches: Match[] = [];
  const calls = withoutUndone(runs, readCall).flatMap((run) =>
    shapesOf(run, commands, readCall).map((typed) => ({ run, typed })),
  );
  for (const { run, typed } of calls) {
    const positions = positionsMeantBy(run, typed, commands, states);
    const own = positions.map((position): Match => {
      const isRepeated = states[position] === 'worked';
      return { run, typed, position, isRepeated, ...compare(run, typed, commands[position]!, position, facts) };
    });
    if (typed.changes && run.problem === undefined) {
      // The text explains what a command shows after the changes before it. So an earlier look no longer counts.
      const changed = own.find(({ hasWorked, isRepeated }) => hasWorked && !isRepeated)?.position;
      const from = changed ?? commands.findLastIndex(({ changes }) => changes);
      for (const [at, { changes, tool }] of commands.entries())
        if (from >= 0 && at > from && tool && !changes) states[at] = 'open';
    }
    for (const { position, hasWorked, isRepeated, slip } of own) {
      if (hasWorked) states[position] = 'worked';
      else if (!isRepeated && (run.problem !== undefined || slip?.kind === 'oneAddress'))
        states[position] = slip ? 'mistyped' : 'failed';
    }
    matches.push(...own);
  }
  return { states, matches };
}

const [startAction, restartAction] = ['kafka-lab broker start', 'kafka-lab broker restart'];

/** A run in the step's own terms: a restart counts as stops and starts, and a start completes a restart. */
function shapesOf(
  { words, hasFailed }: StepRun,
  commands: readonly CallShape[],
  readCall: CallReader,
): readonly CallShape[] {
  const stepHas = (action: string) => commands.some((each) => each.action === action);
  if (!stepHas(restartAction)) return plainShapesOf(words, readCall).slice(0, hasFailed ? 1 : undefined);
  const typed = shapeOf(words, readCall);
  return [typed.action === startAction && !stepHas(startAction) ? { ...typed, action: restartAction } : typed];
}

/** Leaves out each `undo`, and the runs since the change that it has taken back. */
function withoutUndone(runs: readonly StepRun[], readCall: CallReader): readonly StepRun[] {
  const kept: StepRun[] = [];
  for (const run of runs) {
    const { action, plainWords, changes } = shapeOf(run.words, readCall);
    if (action !== 'kafka-lab undo' || !changes) kept.push(run);
    else if (!run.hasFailed) {
      for (let left = Number(plainWords[0] ?? 1); left > 0 && kept.length > 0; ) {
        const undone = kept.pop()!;
        if (!undone.hasFailed && shapeOf(undone.words, readCall).changes) left--;
      }
    }
  }
  return kept;
}

/** The most similar command. If the step has it several times, the next one. `broker stop 2 3` can stand for two. */
function positionsMeantBy(
  { hasFailed }: StepRun,
  typed: CallShape,
  commands: readonly CallShape[],
  states: readonly Invocation[],
): readonly number[] {
  const candidates = [...commands.keys()].filter((at) => commands[at]!.action === typed.action);
  const openStarts =
    typed.action === startAction && optionValue(typed, 'all') !== undefined
      ? candidates.filter((at) => states[at] !== 'worked')
      : [];
  // `start --all` stands for the next starts, up to another change.
  const end = commands.findIndex(({ action, changes }, at) => at > openStarts[0]! && changes && action !== startAction);
  if (openStarts.length > 0) return openStarts.filter((at) => end < 0 || at < end);
  const nodes = typed.targets.get('')?.value.split(' ') ?? [];
  const covered = candidates.filter((at) => nodes.includes(commands[at]!.targets.get('')?.value ?? ''));
  if (nodes.length > 1 && covered.length > 1) return covered;
  const least = Math.min(...candidates.map((at) => distance(typed, commands[at]!)));
  const nearest = candidates.filter((at) => typed.action === 'wait' || distance(typed, commands[at]!) === least);
  const pending = nearest.filter((at) => states[at] !== 'worked');
  const lastChange = commands.findLastIndex(({ changes }, at) => changes && states[at] === 'worked');
  // A failed command was probably meant as one that is still open. That includes a second `broker stop 3`.
  const mayMeanOther = hasFailed && (least > 0 || nodes.length > 0);
  const isLikely = (at: number) => states[at] !== 'worked' && (typed.changes || otherTarget(typed, commands[at]!));
  const open = mayMeanOther ? candidates.find(isLikely) : undefined;
  const position = pending.find((at) => at > lastChange) ?? pending[0] ?? open ?? nearest.at(-1);
  return position === undefined ? [] : [position];
}

function compare(
  { problem }: StepRun,
  typed: CallShape,
  meant: CallShape,
  position: number,
  { expectedProblems, isLiveServer }: StepFacts,
): Pick<Match, 'hasWorked' | 'slip'> {
  const target = otherTarget(typed, meant) ?? otherFilter(typed, meant);
  if (target || problem === undefined) {
    const slip = target ?? missingKeys(typed, meant) ?? onlyOneAddress(typed, meant);
    return { hasWorked: !slip, slip };
  }
  const server = otherServer(typed, meant);
  if (server && !isLiveServer(typed.server!)) return { hasWorked: false, slip: server };
  const expected = expectedProblems?.[position];
  // Another tool reports the same error in another way.
  const isExpected = !expectedProblems || expected === problem || (expected !== undefined && typed.tool !== meant.tool);
  return { hasWorked: isExpected, slip: isExpected ? undefined : unmatchedOption(typed, meant) };
}
