import { catchUps } from '../model/choices';
import { hasLostRecord } from '../model/goals';
import { isFetching } from '../model/links';
import { actsAsLeader, idsOf, type SmallCluster, type SmallNode } from '../model/smallCluster';
import { afterTransition, type Transition } from '../model/transitions';
import type { Goal } from '../terms';
import { type Timeline, timelineAfter } from './timeline';

/** A state that a script can reach. */
export interface Moment {
  readonly cluster: SmallCluster;
  readonly timeline: Timeline;
}

/** A transition with its effect. `timeline` is that after the transition. */
export interface Episode {
  readonly transition: Transition;
  readonly before: SmallCluster;
  readonly after: SmallCluster;
  readonly timeline: Timeline;
}

/** The present state of a partition, and the episodes that build it on a new cluster. */
export interface Start extends Moment {
  readonly setUp: readonly Episode[];
}

/** An accident that a script can play. */
export interface Accident {
  readonly goal: Goal;
  readonly start: Start;
  readonly episodes: readonly Episode[];
}

/** The episode of a transition. Undefined if no script can play it at this moment. */
export function episodeOf({ cluster: before, timeline: earlier }: Moment, transition: Transition): Episode | undefined {
  const after = afterTransition(before, transition);
  const timeline = timelineAfter(earlier, transition, before, after);
  return timeline && { transition, before, after, timeline };
}

export function momentAfter(start: Moment, episodes: readonly Episode[]): Moment {
  const last = episodes.at(-1);
  return last ? { cluster: last.after, timeline: last.timeline } : start;
}

/** The followers that would catch up after an episode, but do not do so next. A script must hold them back. */
export function heldBackIds(episodes: readonly Episode[], index: number): readonly number[] {
  const { after } = episodes[index]!;
  if (hasLostRecord(after)) return [];
  const joiningIds = catchUps(after).flatMap((transition) => (transition.repairs?.length ? [] : transition.ids));
  const sources = after.nodes.filter((node) => actsAsLeader(node) && node.record !== 'none');
  const getsRecord = (node: SmallNode): boolean =>
    node.member.hasReplica && node.record === 'none' && sources.some((leader) => isFetching(after, node, leader));
  let ids = idsOf(after.nodes.filter((node) => joiningIds.includes(node.id) || getsRecord(node)));
  for (const { transition } of episodes.slice(index + 1)) {
    if (transition.kind === 'catch-up') ids = ids.filter((id) => !transition.ids.includes(id));
    else if (transition.kind !== 'register') break;
  }
  return ids;
}
