import { byRules } from '../../../../base/orderedRules';
import type { Phrase } from '../../../../base/text/phrase';
import type { Blueprint } from '../survey/blueprint';

/** Nodes that an operator adds or moves, and the cluster afterwards. */
export interface NodeChange {
  readonly blueprint: Blueprint;
  readonly text: Phrase;
  /** What it costs, beside the numbers that get worse. */
  readonly costs: readonly Phrase[];
}

/** With fewer sites, one of them has half of the voters or more. */
const neededSiteCount = 3;
const maxAdvisedVoters = 5;

/** The rack of each of these nodes that has one. */
export function racksOf({ racksById }: Blueprint, ids: readonly number[]): readonly string[] {
  return ids.map((id) => racksById.get(id)).filter((rack) => rack !== undefined);
}

function usedSites(blueprint: Blueprint): ReadonlySet<string> {
  return new Set(racksOf(blueprint, [...blueprint.brokerIds, ...blueprint.combinedIds, ...blueprint.separateIds]));
}

/** The racks of the brokers, those of the voters, and new ones if these are too few. */
function enoughSites(blueprint: Blueprint): readonly string[] {
  if (!blueprint.hasRacks) return [];
  const sites = new Set(usedSites(blueprint));
  for (let number = sites.size + 1; sites.size < neededSiteCount; number++) sites.add(`site${number}`);
  return [...sites];
}

function siteCosts(before: Blueprint, after: Blueprint): readonly Phrase[] {
  const count = usedSites(after).size - usedSites(before).size;
  if (count <= 0) return [];
  return [count === 1 ? ['one more rack'] : ['{0} more racks', count]];
}

function newIds({ brokerIds, combinedIds, separateIds }: Blueprint, count: number): readonly number[] {
  const firstId = Math.max(...brokerIds, ...combinedIds, ...separateIds) + 1;
  return Array.from({ length: count }, (_, index) => firstId + index);
}

/** Puts each movable node into the site with the fewest of its peers. It stays if its own site is as good. */
function balanced(
  blueprint: Blueprint,
  peerIds: readonly number[],
  movableIds: readonly number[],
  sites: readonly string[],
): Blueprint {
  const racksById = new Map(blueprint.racksById);
  for (const id of movableIds) {
    const peersIn = (site: string): number =>
      peerIds.filter((each) => each !== id && racksById.get(each) === site).length;
    const [best] = sites.toSorted(byRules(peersIn, (site) => site !== racksById.get(id)));
    if (best !== undefined) racksById.set(id, best);
  }
  return { ...blueprint, racksById };
}

function withRackOption(text: Phrase, blueprint: Blueprint, option: '--racks' | '--controller-racks'): Phrase {
  const ids = option === '--racks' ? blueprint.brokerIds : blueprint.separateIds;
  return blueprint.hasRacks ? ['{0} ({1})', text, `${option} ${racksOf(blueprint, ids).join()}`] : text;
}

/** Adds brokers until there are enough. They are controllers too if all others are. */
export function withBrokers(before: Blueprint, count: number): Omit<NodeChange, 'text'> {
  if (count <= before.brokerIds.length) return { blueprint: before, costs: [] };
  const added = newIds(before, count - before.brokerIds.length);
  const areCombined = before.brokerIds.every((id) => before.combinedIds.includes(id));
  const brokerIds = [...before.brokerIds, ...added];
  const combinedIds = [...before.combinedIds, ...(areCombined ? added : [])];
  const blueprint = balanced(
    { ...before, brokerIds, combinedIds },
    brokerIds,
    added,
    racksOf(before, before.brokerIds),
  );
  const brokers: Phrase = added.length === 1 ? ['one more broker'] : ['{0} more brokers', added.length];
  return {
    blueprint,
    costs: [withRackOption(areCombined ? ['{0} with the controller role', brokers] : brokers, blueprint, '--racks')],
  };
}

/** Moves separate voters, so that no site has more than it must. */
export function* spreadVoters(before: Blueprint): Iterable<NodeChange> {
  const ids = before.separateIds;
  const blueprint = balanced(before, ids, ids.toReversed(), enoughSites(before));
  const movedCount = ids.filter((id) => blueprint.racksById.get(id) !== before.racksById.get(id)).length;
  if (movedCount === 0) return;
  const needsThirdSite = movedCount === 1 && new Set(racksOf(before, ids)).size === neededSiteCount - 1;
  const text: Phrase = needsThirdSite ? ['move a voter to a third site'] : ['spread the voters evenly'];
  yield { blueprint, text: withRackOption(text, blueprint, '--controller-racks'), costs: siteCosts(before, blueprint) };
}

/** The next odd number of voters, because an even one survives no more than the number before it. */
export function* moreVoters(before: Blueprint): Iterable<NodeChange> {
  const present = [...before.combinedIds, ...before.separateIds];
  if (present.length === 0 || present.length >= maxAdvisedVoters) return;
  const added = newIds(before, present.length % 2 === 0 ? 1 : 2);
  const ids = [...present, ...added];
  const areCombined = before.combinedIds.length > 0;
  const nodes = areCombined ? { combinedIds: ids, brokerIds: [...before.brokerIds, ...added] } : { separateIds: ids };
  const blueprint = balanced({ ...before, ...nodes }, ids, added, enoughSites(before));
  yield {
    blueprint,
    text: withRackOption(['{0} voters', ids.length], blueprint, areCombined ? '--racks' : '--controller-racks'),
    costs: [
      added.length === 1 ? ['one more machine'] : ['{0} more machines', added.length],
      ...siteCosts(before, blueprint),
    ],
  };
}

/** Moves brokers that are in one or two racks. All partitions are placed again. */
export function* brokersInThreeRacks(before: Blueprint): Iterable<NodeChange> {
  const ids = before.brokerIds;
  if (ids.length < neededSiteCount || new Set(racksOf(before, ids)).size >= neededSiteCount) return;
  const moved = balanced(before, ids, ids.toReversed(), enoughSites(before).slice(0, neededSiteCount));
  const text = withRackOption(['spread the brokers over three racks'], moved, '--racks');
  const mustReassign = before.sets.some(({ exists, replicaCount }) => exists && replicaCount < ids.length);
  yield {
    blueprint: { ...moved, sets: moved.sets.map((set) => ({ ...set, placement: undefined })) },
    text: mustReassign ? ['{0}, then reassign all partitions', text] : text,
    costs: [...siteCosts(before, moved), ['replication between more racks']],
  };
}
