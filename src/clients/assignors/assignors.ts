import type { Profile } from '../../profiles/profile';
import type { JavaException } from '../exceptions';
import { clientVersions } from '../versions';
import type { Assignor } from './assignor';
import { rangeAssignor } from './range';
import { roundRobinAssignor } from './roundRobin';
import { cooperativeStickyAssignor, stickyAssignor } from './sticky/sticky';

const packageName = 'org.apache.kafka.clients.consumer.';

/** The release's assignors by class name. */
export function assignorClasses({ toolVersion }: Profile): ReadonlyMap<string, Assignor> {
  const { stickyRules } = clientVersions[toolVersion];
  return new Map([
    [`${packageName}RangeAssignor`, rangeAssignor],
    [`${packageName}RoundRobinAssignor`, roundRobinAssignor],
    [`${packageName}StickyAssignor`, stickyAssignor(stickyRules)],
    [`${packageName}CooperativeStickyAssignor`, cooperativeStickyAssignor(stickyRules)],
  ]);
}

/**
 * The assignors in partition.assignment.strategy, or the release's defaults. A class that the release does not have
 * fails the consumer's construction (ConsumerPartitionAssignor.getAssignorInstances).
 */
export function readAssignors(
  text: string | undefined,
  profile: Profile,
): readonly Assignor[] | { readonly thrown: JavaException } {
  const classes = assignorClasses(profile);
  const { defaultAssignors, repeatedAssignors } = clientVersions[profile.toolVersion];
  if (text === undefined)
    return defaultAssignors.flatMap((name) => [...classes.values()].filter((each) => each.name === name));
  const given = text.trim() === '' ? [] : text.trim().split(/\s*,\s*/);
  const isDistinct = repeatedAssignors === 'left-out';
  if (isDistinct && given.includes('')) return { thrown: emptyName };
  const named = (isDistinct ? [...new Set(given)] : given).map((name) => classes.get(name));
  const known = named.filter((assignor) => assignor !== undefined);
  const isRefused = repeatedAssignors === 'refused' && new Set(known).size < known.length;
  return isRefused || known.length < named.length ? { thrown: notConstructed } : known;
}

const emptyName: JavaException = {
  exception: 'org.apache.kafka.common.config.ConfigException',
  message: "Configuration 'partition.assignment.strategy' values must not be empty.",
};

/** The exception's cause says what is wrong with the class. */
const notConstructed: JavaException = {
  exception: 'org.apache.kafka.common.KafkaException',
  message: 'Failed to construct kafka consumer',
};
