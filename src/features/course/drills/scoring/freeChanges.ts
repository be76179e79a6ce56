import type { Condition } from './condition';
import type { Edit, Effect } from './controls';
import { countedChanges, countedSum, type FreeReason, isHarmful, type PlayedMove } from './playedMove';

interface Played {
  readonly steps: readonly PlayedMove[];
  readonly ending: Condition;
}

/** A move that has changed something. */
export interface Change extends Effect {
  readonly isHarmful: boolean;
}

/**
 * Marks the moves that cost nothing. The solution's own changes of that kind are counted, so as many of the learner's
 * are counted too. Otherwise each of them would pay for a needless change.
 */
export function withFreeMoves(outcome: Played, best: Played): readonly PlayedMove[] {
  if (countedSum(outcome.steps) <= countedSum(best.steps)) return outcome.steps;
  const harmless = outcome.steps.filter((played) => countedChanges(played) > 0 && !isHarmful(played));
  const splitMoves = new Set(splitChangesOf(harmless, best.steps));
  const candidates = new Map([...freeCandidates(outcome)].filter(([played]) => !splitMoves.has(played)));
  const ofSolution = new Set(best.steps.flatMap(({ edits }) => edits.map(({ name }) => name)));
  const isLikeSolution = ({ edits }: PlayedMove) => Number(edits.some(({ name }) => ofSolution.has(name)));
  let remaining = countedSum([...freeCandidates(best).keys()]);
  for (const played of [...candidates.keys()].sort((one, other) => isLikeSolution(other) - isLikeSolution(one))) {
    if (played.changes > remaining) continue;
    remaining -= played.changes;
    candidates.delete(played);
  }
  for (const played of splitMoves) candidates.set(played, 'split');
  return outcome.steps.map((played) =>
    candidates.has(played) ? { ...played, freeReason: candidates.get(played)! } : played,
  );
}

/** The counted moves that have a reason to be free. */
function freeCandidates({ steps, ending }: Played): ReadonlyMap<PlayedMove, FreeReason> {
  const changing = steps.filter(({ changes }) => changes > 0);
  const changes = changing.map((played) => ({ ...played, isHarmful: isHarmful(played) }));
  const candidates = new Map<PlayedMove, FreeReason>();
  for (const [index, reason] of freeReasonsOf(changes, ending.usedBrokers).entries())
    if (reason && countedChanges(changing[index]!) > 0) candidates.set(changing[index]!, reason);
  return candidates;
}

/**
 * The changes that go on with a change of the solution which an earlier one has begun. A learner may delete two
 * settings with two commands. A further restart is no such part.
 */
function splitChangesOf(changes: readonly PlayedMove[], solution: readonly PlayedMove[]): readonly PlayedMove[] {
  const begun = new Set<PlayedMove>();
  return changes.filter(({ edits }) => {
    if (edits.length === 0 || edits.some(({ before, after }) => (before ?? after)!.kind === 'process')) return false;
    const whole = solution.find((each) => edits.every(({ name }) => each.edits.some((edit) => edit.name === name)));
    if (!whole) return false;
    const isBegun = begun.has(whole);
    begun.add(whole);
    return isBegun;
  });
}

/**
 * For each change, why it costs no points. Undefined if it does.
 * @param usedBrokers the brokers that have replicas at the end
 */
export function freeReasonsOf(
  changes: readonly Change[],
  usedBrokers: ReadonlySet<number>,
): readonly (FreeReason | undefined)[] {
  const temporary = temporaryEdits(changes);
  return changes.map(({ edits, strengthens, isHarmful }, index) => {
    if (isHarmful || undoesHarm(edits, changes.slice(0, index))) return undefined;
    const lasting = edits.filter((edit) => !temporary.has(edit));
    if (edits.length > 0 && lasting.length === 0) return 'temporary';
    if (strengthens) return 'stronger';
    return lasting.some((edit) => isEvacuation(edit, usedBrokers)) ? 'evacuation' : undefined;
  });
}

/** Taking back a harmful change corrects a mistake. It is no measure, and the cluster is no stronger than before. */
function undoesHarm(edits: readonly Edit[], earlier: readonly Change[]): boolean {
  const harmful = earlier.filter(({ isHarmful }) => isHarmful).flatMap((change) => change.edits);
  const isUndo = ({ name, after }: Edit) =>
    harmful.some((each) => each.name === name && each.before?.value === after?.value);
  return edits.length > 0 && edits.every(isUndo);
}

/** The edits between two moments at which a control has the same value. */
function temporaryEdits(changes: readonly Change[]): ReadonlySet<Edit> {
  const temporary = new Set<Edit>();
  const histories = new Map<string, { readonly edit: Edit; readonly index: number }[]>();
  for (const [index, { edits }] of changes.entries())
    for (const edit of edits) {
      const history = [...(histories.get(edit.name) ?? []), { edit, index }];
      histories.set(edit.name, history);
      const run = history.slice(history.findLastIndex((each) => each.edit.before?.value === edit.after?.value));
      if (run.length < 2) continue;
      const isMereRestart =
        edit.after?.kind === 'process' && changes.slice(run[0]!.index, index + 1).every(isStopOrStart);
      if (!isMereRestart) for (const each of run) temporary.add(each.edit);
    }
  return temporary;
}

function isStopOrStart({ edits }: Change): boolean {
  return edits.length > 0 && edits.every(({ after }) => after?.kind === 'process');
}

/** The edit adds a broker that takes over replicas, or it empties, stops or removes a broker that ends without any. */
function isEvacuation({ before, after }: Edit, usedBrokers: ReadonlySet<number>): boolean {
  if (before?.kind === 'replicas')
    return after !== undefined && before.nodes.some((id) => !usedBrokers.has(id) && !after.nodes.includes(id));
  const [node] = (before ?? after)!.nodes;
  if ((before ?? after)!.kind !== 'process' || node === undefined) return false;
  return before ? after?.value !== 'runs' && !usedBrokers.has(node) : usedBrokers.has(node);
}
