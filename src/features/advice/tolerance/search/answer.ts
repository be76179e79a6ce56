import { byRules } from '../../../../base/orderedRules';
import { presentStates } from '../model/presentStates';
import { isHealthy, replicaCount, type Shape, withoutRacks, withoutWatermarks } from '../model/shape';
import type { ShapeGroup } from '../survey/survey';
import { type FailureKind, type Goal, isRackKind } from '../terms';
import { type Bounds, type Finding, search } from './search';

/** A search tries this many failures, unless that would take too long. */
export const minFailures = 3;

/** A finding with the question that gave it. An accident of a plain kind answers `any` too. */
export interface Answer extends Finding {
  readonly shape: Shape;
  readonly kind: FailureKind;
  readonly goal: Goal;
}

/** Searches each distinct shape only once. */
export class Searches {
  private readonly answers = new Map<string, { readonly answer: Answer; readonly bounds: Bounds }>();

  /** @param onSearch is called before each search that is not known yet */
  constructor(private readonly onSearch: () => void = () => undefined) {}

  find(wholeShape: Shape, kind: FailureKind, goal: Goal, bounds: Bounds): Answer {
    const forGoal = goal === 'read' ? wholeShape : withoutWatermarks(wholeShape);
    const shape = isRackKind(kind) ? forGoal : withoutRacks(forGoal);
    const key = JSON.stringify([shape, kind, goal]);
    const known = this.answers.get(key);
    if (known && isEnough(known.answer, known.bounds, bounds)) return known.answer;
    this.onSearch();
    const answer =
      kind === 'any'
        ? this.findAny(shape, goal, bounds)
        : { ...search(presentStates(shape), kind, goal, bounds), shape, kind, goal };
    this.answers.set(key, { answer, bounds });
    return answer;
  }

  /** `any` has by far the most states. It needs to try only fewer failures than a plain kind needs. */
  private findAny(shape: Shape, goal: Goal, bounds: Bounds): Answer {
    const further = { ...bounds, maxFailures: bounds.maxFailures + 1 };
    const plain = fewestOf((['crash', 'disk', 'power'] as const).map((kind) => this.find(shape, kind, goal, further)));
    const maxFailures = Math.min(bounds.maxFailures, (plain?.failureCount ?? Infinity) - 1);
    const finding = search(presentStates(shape), 'any', goal, { ...bounds, maxFailures });
    const isPlainShortest = finding.failureCount === undefined && plain?.failureCount === finding.searchedUpTo + 1;
    return isPlainShortest ? plain : { ...finding, shape, kind: 'any', goal };
  }
}

/** Whether a new search would find no more than the known one. */
function isEnough({ failureCount, searchedUpTo }: Finding, known: Bounds, wanted: Bounds): boolean {
  if (failureCount !== undefined || searchedUpTo >= wanted.minFailures) return true;
  return known.minFailures >= wanted.minFailures && (known.isPatient === true || !wanted.isPatient);
}

/** The first of those with the fewest failures. */
export function fewestOf<T extends Pick<Finding, 'failureCount'>>(findings: readonly T[]): T | undefined {
  const found = findings.filter(({ failureCount }) => failureCount !== undefined);
  return found.sort((one, other) => one.failureCount! - other.failureCount!)[0];
}

/** Partitions, and what must happen to them. Reads also stop if writes to `__consumer_offsets` do. */
export interface Case {
  readonly group: ShapeGroup;
  readonly goal: Goal;
}

/** One number of the table: the result for the weakest of the partitions. */
export interface Cell extends Finding {
  readonly kind: FailureKind;
  readonly goal: Goal;
  /** The partitions with an accident of `failureCount` failures. */
  readonly weakest: readonly { readonly group: ShapeGroup; readonly answer: Answer }[];
}

/** @param requiredCount the search tries at least this many failures, even if that takes long */
export function cellOf(
  searches: Searches,
  cases: readonly Case[],
  { kind, goal }: Pick<Cell, 'kind' | 'goal'>,
  requiredCount = 0,
): Cell {
  const atLeast = Math.max(minFailures, requiredCount);
  let fewest = Infinity;
  let weakest: Cell['weakest'] = [];
  let searchedUpTo = Infinity;
  // An accident limits the search for the other groups, so the likely weak ones come first.
  for (const each of cases.toSorted(likelyWeakestFirst)) {
    const { group } = each;
    // After a search that gave up, a longer one for another group would not change the number.
    const maxFailures = Math.min(fewest, searchedUpTo + 1, Math.max(atLeast, replicaCount(group.shape)));
    const bounds = { minFailures: Math.min(atLeast, maxFailures, searchedUpTo), maxFailures };
    let answer = searches.find(group.shape, kind, each.goal, bounds);
    if (answer.failureCount === undefined && answer.searchedUpTo < Math.min(requiredCount, bounds.minFailures))
      answer = searches.find(group.shape, kind, each.goal, { ...bounds, isPatient: true });
    const { failureCount } = answer;
    if (failureCount === undefined) searchedUpTo = Math.min(searchedUpTo, answer.searchedUpTo);
    else if (failureCount === fewest) weakest = [...weakest, { group, answer }];
    else if (failureCount < fewest) [fewest, weakest] = [failureCount, [{ group, answer }]];
  }
  // A group without an accident may have one that is just beyond its search.
  if (fewest > searchedUpTo + 1) return { kind, goal, searchedUpTo, weakest: [] };
  return { kind, goal, failureCount: fewest, searchedUpTo: Math.max(atLeast, fewest), weakest };
}

const likelyWeakestFirst = byRules<Case>(
  ({ group }) => replicaCount(group.shape),
  ({ group }) => isHealthy(group.shape),
);
