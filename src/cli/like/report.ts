import type { Profile } from '../../profiles/profile';
import { counted, type Phrase } from '../../text/phrase';
import type { LeftOut } from './furnish';
import { requestDistance } from './likelyProfile';
import type { Gap, SavedCluster } from './savedCluster';

/** Names in one line, and lines about one part. */
const namedAtMost = 5;

/** Sentences about a finished copy: what it has, what it assumes, and what it lacks. */
export function* reportOf(
  cluster: SavedCluster,
  profile: Profile,
  dead: readonly number[],
  leftOut: LeftOut,
): Iterable<Phrase> {
  const { topics, groups, racks, apiVersions, brokers } = cluster;
  const partitions = [...topics.values()].reduce((sum, topic) => sum + topic.partitions.size, 0);
  const sizes = [counted(topics.size, 'topic'), counted(partitions, 'partition'), counted(groups.size, 'group')];
  yield ['It is a copy with {0}, {1} and {2}', ...sizes];
  if (apiVersions && requestDistance(apiVersions, profile.id) > 0)
    yield [
      'The original runs another release. The copy follows the rules of {0} (--profile selects others)',
      profile.id,
    ];
  if (dead.length > 0)
    yield [
      apiVersions ? 'Dead, as in the original: {0}' : 'Dead, because no partition has them in its ISR: {0}',
      dead.join(', '),
    ];
  const lines = [...brokers.values()].map(({ fixed }) => fixed);
  const hasRacks = [...racks.values()].some(Boolean) || lines.some((each) => each?.has('broker.rack'));
  const withoutRack = dead.filter((id) => !racks.has(id) && !cluster.deadVoters.has(id));
  if (hasRacks && withoutRack.length > 0)
    yield ['The rack of these dead brokers is not known: {0}', withoutRack.join(', ')];
  if (leftOut.configs.size > 0)
    yield ['Left out, because this release does not have these settings: {0}', [...leftOut.configs].join(', ')];
  if (leftOut.groups.size > 0)
    yield ['Left out, because their offsets could not be written: {0}', [...leftOut.groups].join(', ')];
  const gaps = [...cluster.gaps].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, gap]) => gap);
  for (const part of new Set(gaps.map((gap) => gap.part))) {
    const ofPart = gaps.filter((gap) => gap.part === part);
    yield* ofPart.slice(0, namedAtMost).map(gapText);
    if (ofPart.length > namedAtMost) yield ['... {0} more', ofPart.length - namedAtMost];
  }
  if (apiVersions && lines.some((each) => !each || each.get('authorizer.class.name')))
    yield ['Kafka hides topics and groups that the user may not describe. Compare the numbers above with yours'];
}

function gapText({ part, reason, names }: Gap): Phrase {
  const named = [...names].sort().slice(0, namedAtMost).join(', ');
  const all: Phrase =
    names.size > namedAtMost ? ['{0}, {1}', named, ['... {0} more', names.size - namedAtMost]] : named;
  return names.size === 0
    ? ['Not copied: {0}. Reason: {1}', [part], reason]
    : ['Not copied: {0} ({1}). Reason: {2}', [part], all, reason];
}
