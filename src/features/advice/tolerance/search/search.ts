import { failureTransitions, freeTransitions, outcomesOf } from '../model/choices';
import { needsFailureForLoss, reachesGoal } from '../model/goals';
import type { SmallCluster } from '../model/smallCluster';
import type { Transition } from '../model/transitions';
import type { FailureKind, Goal } from '../terms';
import { SeenStates } from './seenStates';

/** A state that the search has reached, and the way to it. */
export interface Visit<Note> {
  readonly cluster: SmallCluster;
  readonly note: Note;
  readonly trail?: Trail | undefined;
}

/** The transitions to a state, last one first. It keeps no earlier state in memory. */
interface Trail {
  readonly transition: Transition;
  readonly earlier: Trail | undefined;
}

export function transitionsTo({ trail }: Visit<unknown>): readonly Transition[] {
  const transitions: Transition[] = [];
  for (let each = trail; each; each = each.earlier) transitions.unshift(each.transition);
  return transitions;
}

export interface Question<Note> {
  readonly kind: FailureKind;
  readonly goal: Goal;
  readonly starts: readonly Visit<Note>[];
  /** Returns the note of the next state. Undefined forbids the transition. */
  follow(note: Note, transition: Transition, before: SmallCluster, after: SmallCluster): Note | undefined;
  /** See `SeenStates`. */
  readonly keepsFirstId?: boolean;
  /** Also explores the states from which only a further failure leads to a loss. */
  readonly keepsSafeStates?: boolean;
}

/** A state with the number of failures that lead to it. */
export interface Reached<Note> {
  readonly visit: Visit<Note>;
  readonly failureCount: number;
}

/**
 * Tries every order of transitions: first without a failure, then with one, and so on. Each of these rounds goes by the
 * number of transitions, so the first state of a kind has a shortest way.
 */
export function* explore<Note>(question: Question<Note>, maxFailures: number): Iterable<Reached<Note>> {
  const { kind, goal, starts, follow, keepsFirstId } = question;
  const seen = new SeenStates(keepsFirstId);
  /** The states that the previous round has reached first. The index is the number of transitions. */
  let earlier: readonly (readonly Visit<Note>[])[] = [];
  for (let failureCount = 0; failureCount <= maxFailures; failureCount++) {
    const isLast = failureCount === maxFailures;
    const dropsSafeStates = isLast && goal === 'lose' && !question.keepsSafeStates;
    const expand = (visit: Visit<Note>, transitions: readonly Transition[], found: Visit<Note>[]): void => {
      for (const each of transitions) {
        for (const { transition, after } of outcomesOf(visit.cluster, each)) {
          if (dropsSafeStates && needsFailureForLoss(after)) continue;
          const note = follow(visit.note, transition, visit.cluster, after);
          if (note !== undefined && seen.add(after))
            found.push({ cluster: after, note, trail: { transition, earlier: visit.trail } });
        }
      }
    };
    const round: Visit<Note>[][] = [];
    let visits = failureCount === 0 ? starts.filter(({ cluster }) => seen.add(cluster)) : [];
    for (const visit of visits) yield { visit, failureCount };
    for (let transitionCount = 0; transitionCount < earlier.length || visits.length > 0; transitionCount++) {
      const next: Visit<Note>[] = [];
      const failing = earlier[transitionCount] ?? [];
      for (const [index, visit] of [...failing, ...visits].entries()) {
        const knownCount = next.length;
        const transitions =
          index < failing.length ? failureTransitions(visit.cluster, kind, goal) : freeTransitions(visit.cluster, goal);
        expand(visit, transitions, next);
        for (const each of next.slice(knownCount)) yield { visit: each, failureCount };
      }
      if (!isLast) round.push(visits);
      visits = next;
    }
    earlier = round;
  }
}

/** How far a search goes. */
export interface Bounds {
  /** It tries this many failures, unless that would take too long. */
  readonly minFailures: number;
  /** It goes on up to this number, as long as there are few states. */
  readonly maxFailures: number;
  /** The user has asked for `minFailures`, so it may take longer. */
  readonly isPatient?: boolean | undefined;
}

/** A search with more states gives up. States count and not seconds, so that each computer gives the same answer. */
const maxStates = { beyondMinimum: 4000, usual: 20_000, patient: 150_000 } as const;

/** The result of a search in the model. */
export interface Finding {
  /** No accident has fewer failures. Undefined if none has `searchedUpTo` failures or fewer. */
  readonly failureCount?: number | undefined;
  readonly searchedUpTo: number;
}

/** Allows a cut only while no other link is cut. That leaves few states, and most accidents need no more. */
export function isOneCutAtATime(transition: Transition, before: SmallCluster): boolean {
  return transition.kind !== 'cut' || before.nodes.every(({ cutTo }) => cutTo === 0);
}

/**
 * Finds the fewest failures with which the model reaches the goal. It begins again for each number, because the last
 * round of an exploration is much cheaper than the others.
 */
export function search(starts: readonly SmallCluster[], kind: FailureKind, goal: Goal, bounds: Bounds): Finding {
  const visits = starts.map((cluster) => ({ cluster, note: true }));
  const tryWith = (count: number, isAllowed: typeof isOneCutAtATime): 'found' | 'none' | 'too-many-states' => {
    const neededLimit = bounds.isPatient ? maxStates.patient : maxStates.usual;
    let statesLeft = count <= bounds.minFailures ? neededLimit : maxStates.beyondMinimum;
    const follow = (_: boolean, transition: Transition, before: SmallCluster): true | undefined =>
      isAllowed(transition, before) || undefined;
    for (const { visit } of explore({ kind, goal, starts: visits, follow }, count)) {
      if (reachesGoal(visit.cluster, goal)) return 'found';
      if (--statesLeft < 0) return 'too-many-states';
    }
    return 'none';
  };
  for (let count = 0; count <= bounds.maxFailures; count++) {
    // The small search can only find an accident early. Only the whole one shows that there is none.
    const isFoundEarly = kind === 'any' && count > 2 && tryWith(count, isOneCutAtATime) === 'found';
    const result = isFoundEarly ? 'found' : tryWith(count, () => true);
    if (result === 'found') return { failureCount: count, searchedUpTo: count };
    if (result === 'too-many-states') return { searchedUpTo: count - 1 };
  }
  return { searchedUpTo: bounds.maxFailures };
}
