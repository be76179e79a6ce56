import { catchUps, failureTransitions, freeTransitions } from '../model/choices';
import { reachesGoal } from '../model/goals';
import { isReverseOf, linksOf } from '../model/links';
import { nodeOf, type SmallCluster } from '../model/smallCluster';
import { countsAsFailure, type Transition } from '../model/transitions';
import { explore, isOneCutAtATime, transitionsTo } from '../search/search';
import type { FailureKind, Goal } from '../terms';
import { type Accident, type Episode, episodeOf, momentAfter, type Start } from './episodes';
import { plainestFirst } from './plainness';
import { type Timeline, timelineAfter } from './timeline';

// The search knows how many failures an accident needs. This file finds one that a script can play, and makes it plain.

const maxStates = 30_000;

interface Note {
  readonly start: Start;
  readonly timeline: Timeline;
}

export type TransitionFilter = (transition: Transition, before: SmallCluster) => boolean;

/** A script can hold back only a follower that lacks a record. One with the whole log joins the ISR at once. */
export const letsFollowersJoin: TransitionFilter = ({ kind }, before) =>
  kind === 'catch-up' ||
  kind === 'register' ||
  catchUps(before).every(({ ids, repairs }) => repairs?.length || nodeOf(before, ids[0]!)!.record === 'none');

/** The accidents with this many failures that a script can play, those with the fewest transitions first. */
export function* accidentsOf(
  starts: readonly Start[],
  kind: FailureKind,
  goal: Goal,
  failureCount: number,
  isWanted: TransitionFilter = () => true,
): Iterable<Accident> {
  const visits = starts.map((start) => ({ cluster: start.cluster, note: { start, timeline: start.timeline } }));
  for (const allowsSeveralCuts of kind === 'any' ? [false, true] : [true]) {
    const follow = (
      note: Note,
      transition: Transition,
      before: SmallCluster,
      after: SmallCluster,
    ): Note | undefined => {
      const isAllowed = (allowsSeveralCuts || isOneCutAtATime(transition, before)) && isWanted(transition, before);
      const timeline = isAllowed ? timelineAfter(note.timeline, transition, before, after) : undefined;
      return timeline && { start: note.start, timeline };
    };
    let statesLeft = maxStates;
    for (const { visit } of explore({ kind, goal, starts: visits, follow, keepsFirstId: true }, failureCount)) {
      if (--statesLeft < 0) break;
      const accident = reachesGoal(visit.cluster, goal) && replay(visit.note.start, goal, transitionsTo(visit));
      if (accident) yield simplest(accident, kind, isWanted);
    }
  }
}

/** Plays transitions until they reach the goal. It leaves out those that an edit has made impossible or needless. */
function replay(start: Start, goal: Goal, transitions: readonly Transition[]): Accident | undefined {
  const episodes: Episode[] = [];
  for (const wanted of transitions) {
    const moment = momentAfter(start, episodes);
    if (reachesGoal(moment.cluster, goal)) break;
    const episode = formsOf(wanted, moment.cluster)
      .map((transition) => episodeOf(moment, transition))
      .find((each) => each !== undefined);
    if (episode) episodes.push(episode);
    else if (countsAsFailure(wanted)) return undefined;
  }
  return reachesGoal(momentAfter(start, episodes).cluster, goal) ? { goal, start, episodes } : undefined;
}

/** The ways to take a transition now, each with the repairs that it needs. */
function formsOf(wanted: Transition, cluster: SmallCluster): readonly Transition[] {
  const isSame = ({ kind, ids }: Transition): boolean => kind === wanted.kind && ids.join() === wanted.ids.join();
  if (!countsAsFailure(wanted))
    return freeTransitions(cluster, wanted.kind === 'last-write' ? 'read' : 'lose').filter(isSame);
  const kind = wanted.kind === 'freeze' || wanted.kind === 'cut' ? 'any' : wanted.kind;
  return failureTransitions(cluster, kind, 'lose').some(isSame) ? [wanted] : [];
}

/** Takes each edit that keeps the accident and makes it easier to follow. */
function simplest(first: Accident, kind: FailureKind, isWanted: TransitionFilter): Accident {
  let best = first;
  for (let isBetter = true; isBetter; ) {
    isBetter = false;
    for (const transitions of editsOf(best.episodes, kind)) {
      const edited = replay(best.start, best.goal, transitions);
      if (!edited || plainestFirst(edited.episodes, best.episodes) >= 0) continue;
      if (!edited.episodes.every(({ transition, before }) => isWanted(transition, before))) continue;
      [best, isBetter] = [edited, true];
      break;
    }
  }
  return best;
}

function* editsOf(episodes: readonly Episode[], kind: FailureKind): Iterable<readonly Transition[]> {
  const transitions = episodes.map(({ transition }) => transition);
  for (const [index, { transition, before, after }] of episodes.entries()) {
    for (const catchUp of catchUps(after)) yield transitions.toSpliced(index + 1, 0, catchUp);
    if (!countsAsFailure(transition)) {
      yield transitions.toSpliced(index, 1);
      continue;
    }
    const atOnce = { ...transition, isAtOnce: true };
    yield transitions.with(index, atOnce);
    const previous = transitions.findLastIndex((each, at) => at < index && countsAsFailure(each));
    if (previous >= 0) yield transitions.toSpliced(index, 1).toSpliced(previous + 1, 0, atOnce);
    if (transition.kind === 'disk' && kind === 'any') yield transitions.with(index, { ...transition, kind: 'crash' });
    if (transition.kind !== 'cut') continue;
    const links = transition.links ?? linksOf(before, transition.ids[0]!);
    for (const link of links) {
      yield transitions.with(index, {
        ...transition,
        links: links.filter((each) => each !== link && !isReverseOf(link, each)),
      });
      yield transitions.with(index, { ...transition, links: links.filter((each) => each !== link) });
    }
  }
}
