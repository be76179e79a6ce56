import { compareTexts } from '../../../base/compareTexts';
import type { Profile } from '../../../base/profiles/profile';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import type { Knowledge } from '../../../sim/model/knowledge';
import { gapTexts } from '../../../sim/story/knowledgeText';
import { apiVersionDistance } from './likelyProfile';
import type { Omissions } from './populate';
import type { Gap, SavedCluster } from './savedCluster';

/** The maximum number of names in one line. Also the maximum number of lines about one missing part of the cluster. */
const maxListed = 5;

/**
 * Sentences about the copy of a real cluster that `kafka-lab init --like` has made.
 * @param deadIds the nodes that are dead in the copy
 */
export function* reportOf(
  cluster: SavedCluster,
  profile: Profile,
  deadIds: readonly number[],
  omissions: Omissions,
): Iterable<Phrase> {
  const { topics, groups, apiVersions } = cluster;
  const partitions = [...topics.values()].reduce((sum, topic) => sum + topic.partitions.size, 0);
  const sizes = [
    countPhrase(topics.size, 'topic'),
    countPhrase(partitions, 'partition'),
    countPhrase(groups.size, 'group'),
  ];
  yield ['Imported: {0}, {1} and {2}', ...sizes];
  // `apiVersions` is set only if the copy was read from a running cluster, and not from files. A distance of 0
  // means that the original and the profile have the same API versions.
  if (apiVersions && apiVersionDistance(apiVersions, profile.id) > 0)
    yield [
      'The real cluster runs another release. This one follows the rules of {0} (--profile selects others)',
      profile.id,
    ];
  const seenDead = deadIds.filter((id) => apiVersions !== undefined || cluster.deadVoters.has(id));
  const likelyDead = deadIds.filter((id) => !seenDead.includes(id));
  if (seenDead.length > 0) yield ['These brokers are dead, as in the original: {0}', seenDead.join(', ')];
  if (likelyDead.length > 0)
    yield ['These brokers count as dead, because no online partition has them in its ISR: {0}', likelyDead.join(', ')];
  yield* omissionTexts(cluster, deadIds, omissions);
}

/**
 * Sentences about the parts of the original that could not be read or copied.
 * @param omissions the settings and groups that could not be copied
 */
export function* omissionTexts(
  cluster: SavedCluster,
  deadIds: readonly number[],
  omissions: Omissions,
): Iterable<Phrase> {
  const { racks, apiVersions, brokers, unreadLines } = cluster;
  const staticConfigs = [...brokers.values()].map((broker) => broker.staticConfigs);
  const hasRacks = [...racks.values()].some(Boolean) || staticConfigs.some((each) => each?.has('broker.rack'));
  const withoutRack = deadIds.filter((id) => !racks.has(id) && !cluster.deadVoters.has(id));
  if (hasRacks && withoutRack.length > 0)
    yield ['The rack of these dead brokers is not known: {0}', withoutRack.join(', ')];
  if (omissions.configs.size > 0)
    yield ['Left out, because this release does not have these settings: {0}', [...omissions.configs].join(', ')];
  if (omissions.groups.size > 0)
    yield ['Left out, because their offsets could not be written: {0}', [...omissions.groups].join(', ')];
  // A gap is a part of the running cluster that could not be read.
  const gaps = [...cluster.gaps].sort(([one], [other]) => compareTexts(one, other)).map(([, gap]) => gap);
  for (const part of new Set(gaps.map((gap) => gap.part))) {
    const partGaps = gaps.filter((gap) => gap.part === part);
    yield* partGaps.slice(0, maxListed).map(gapText);
    if (partGaps.length > maxListed) yield ['... {0} more', partGaps.length - maxListed];
  }
  // The cluster has an authorizer. Or it may have one, because a broker's settings could not be read.
  if (staticConfigs.some((each) => (each ? each.get('authorizer.class.name') : apiVersions)))
    yield ['Kafka hides topics and groups that the user may not describe. Compare the numbers above with yours'];
  for (const location of unreadLines.slice(0, maxListed)) yield ['Not understood, and left out: {0}', location];
  if (unreadLines.length > maxListed) yield ['... {0} more', unreadLines.length - maxListed];
}

/** Sentences about the facts that a copy assumes or lacks. */
export function* knowledgeTexts(knowledge: Knowledge): Iterable<Phrase> {
  if (knowledge.facts.topics === 'missing')
    yield ['The source is filtered or incomplete. It lacks topics, healthy partitions or their settings.'];
  yield* gapTexts(knowledge);
}

function gapText({ part, reason, names }: Gap): Phrase {
  const nameList = [...names].sort().slice(0, maxListed).join(', ');
  const all: Phrase =
    names.size > maxListed ? ['{0}, {1}', nameList, ['... {0} more', names.size - maxListed]] : nameList;
  return names.size === 0
    ? ['Not imported: {0}. Reason: {1}', [part], reason]
    : ['Not imported: {0} ({1}). Reason: {2}', [part], all, reason];
}
