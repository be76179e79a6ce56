import { byRules } from '../../../../base/orderedRules';
import { isReverseOf, type Link, linksOf } from '../model/links';
import { countsAsFailure } from '../model/transitions';
import { type Episode, heldBackIds } from './episodes';

type Count = (episode: Episode, index: number, episodes: readonly Episode[]) => number | boolean;

const total =
  (count: Count) =>
  (episodes: readonly Episode[]): number =>
    episodes.reduce((sum, episode, index) => sum + Number(count(episode, index, episodes)), 0);

const repairs = total(({ transition }) => transition.repairs?.length ?? 0);
const eventsToTell = total(({ transition }) => transition.kind !== 'catch-up');
const expiriesBeforeFailures = total(
  ({ transition }, index, episodes) =>
    countsAsFailure(transition) && episodes.slice(0, index).filter((each) => each.transition.kind === 'expire').length,
);
const heldFollowers = total((_, index, episodes) => heldBackIds(episodes, index).length);
const pauses = total(({ transition }) => countsAsFailure(transition) && !transition.isAtOnce);
const lostDisks = total(({ transition }) => transition.kind === 'disk');
const oneWayCuts = total(
  (episode) => cutLinksOf(episode).filter((link, _, links) => !links.some((other) => isReverseOf(link, other))).length,
);
/** A cut in both directions has two links. */
const cutPeers = (episodes: readonly Episode[]): number =>
  (total((episode) => cutLinksOf(episode).length)(episodes) + oneWayCuts(episodes)) / 2;
const catchUps = total(({ transition }) => transition.kind === 'catch-up');

/** Compares two ways to tell an accident. The rules begin with what a reader finds hardest. */
export const plainestFirst = byRules(
  repairs,
  eventsToTell,
  expiriesBeforeFailures,
  heldFollowers,
  pauses,
  lostDisks,
  cutPeers,
  oneWayCuts,
  catchUps,
);

function cutLinksOf({ transition, before }: Episode): readonly Link[] {
  return transition.kind === 'cut' ? (transition.links ?? linksOf(before, transition.ids[0]!)) : [];
}
