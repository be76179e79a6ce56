import type { Phrase } from '../../../base/text/phrase';
import { isHealthy, type Shape } from '../model/shape';
import { type Cell, minFailures, type Searches } from '../search/answer';
import type { Finding } from '../search/search';
import { maxMembers } from '../search/seenStates';
import type { FailureKind, Goal } from '../terms';
import { type Change, changesOf } from './changes';
import type { Question } from './questions';

/** A number of the table, without and with a change. */
export interface Effect {
  readonly kind: FailureKind;
  readonly goal: Goal;
  readonly before: Finding;
  readonly after: Finding;
}

/** A change, the number that it raises, and those that it lowers. */
export interface Advice extends Change {
  /** The partitions to change. */
  readonly names: readonly string[];
  readonly gain: Effect;
  readonly losses: readonly Effect[];
}

export interface AdviceQuestion {
  /** The numbers that it may raise. */
  readonly cells: readonly Cell[];
  /** The numbers that its price names if they fall. */
  readonly watched: readonly Question[];
  readonly brokerCount: number;
}

/** The cheapest change that raises the weakest number that any change can raise. The search has tried it. */
export function adviceFor(searches: Searches, question: AdviceQuestion): Advice | undefined {
  const cells = question.cells
    .filter(({ weakest }) => weakest.length > 0)
    .sort((one, other) => strengthOf(one) - strengthOf(other));
  for (const cell of cells) {
    const advice = adviceForCell(searches, cell, question);
    if (advice) return advice;
  }
  return undefined;
}

/** Of equal numbers, those of the most common failures come first. */
const kindsByUrgency: readonly FailureKind[] = ['crash', 'rack', 'rack-cut', 'any', 'disk', 'power'];

/**
 * Lower is weaker. A loss by mere crashes is the weakest result, and the number of failures decides among the others.
 * If a single failure is survived, a loss is worse than a stop.
 */
function strengthOf({ kind, goal, failureCount = 0 }: Cell): number {
  if (kind === 'crash' && goal === 'lose') return -1;
  const isLesserHarm = goal !== 'lose' && failureCount > 1;
  return failureCount * 1000 + Number(isLesserHarm) * 100 + kindsByUrgency.indexOf(kind) * 10 + Number(goal !== 'lose');
}

function adviceForCell(searches: Searches, cell: Cell, { watched, brokerCount }: AdviceQuestion): Advice | undefined {
  const { group, answer } = cell.weakest[0]!;
  const find = (shape: Shape, kind: FailureKind, goal: Goal, count: number): Finding =>
    searches.find(shape, kind, goal, { minFailures: count, maxFailures: count });
  const repaired = repairedShape(group.shape);
  const changes = [...(isHealthy(group.shape) ? [] : [repairOf(repaired)]), ...changesOf(repaired, brokerCount)];
  const count = cell.failureCount!;
  for (const change of changes.filter(({ shape }) => shape.members.length <= maxMembers)) {
    // Fewer copies of a record are too high a price, unless a single failure stops the partition.
    if (change.shape.minInsyncReplicas < group.shape.minInsyncReplicas && count > 1) continue;
    const tried = find(change.shape, cell.kind, answer.goal, count);
    if (tried.searchedUpTo < count || (tried.failureCount ?? Infinity) <= count) continue;
    const losses = watched.flatMap(({ kind, goal }): readonly Effect[] => {
      const before = find(group.shape, kind, goal, minFailures);
      const after = find(
        change.shape,
        kind,
        goal,
        before.failureCount === undefined ? before.searchedUpTo : before.failureCount - 1,
      );
      return (after.failureCount ?? Infinity) < (before.failureCount ?? before.searchedUpTo + 1)
        ? [{ kind, goal, before, after }]
        : [];
    });
    // A change must not trade the gain for a weaker number. Cuts stop some clients in every cluster.
    const isWorse = ({ kind, goal, after }: Effect): boolean =>
      (goal === 'lose' || kind === 'crash' || kind === 'rack') &&
      after.failureCount! < Math.min(Math.max(count, 2), minFailures);
    if (losses.some(isWorse)) continue;
    const after = find(change.shape, cell.kind, answer.goal, Math.max(count, minFailures));
    return { ...change, names: group.names, gain: { kind: cell.kind, goal: cell.goal, before: cell, after }, losses };
  }
  return undefined;
}

function repairedShape(shape: Shape): Shape {
  const members = shape.members.map((member) => ({ ...member, trouble: undefined, record: undefined }));
  return {
    ...shape,
    members,
    hasExactOrder: false,
    isQuorumDown: false,
    leaderPosition: 0,
    controllerPosition: undefined,
  };
}

function repairOf(shape: Shape): Change {
  const costs: readonly Phrase[] = [['the replicas need time to catch up']];
  return { shape, text: ['repair the cluster first (kafka-lab status)'], costs };
}
