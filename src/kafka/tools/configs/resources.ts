import { compareTexts } from '../../../base/compareTexts';
import type { Profile } from '../../../base/profiles/profile';
import type { ConfigResourceType, ConfigSource } from '../../../base/protocol/fields';
import type { ConfigResource, DescribeConfigsResourceResult } from '../../../base/protocol/messages/configs';
import type { Waiting } from '../../../base/waiting';
import { topicNameProblem } from '../../../sim/model/topicNames';
import { describeConfigs } from '../../clients/admin/configs';
import type { AdminClient } from '../../clients/adminClient';
import { throwIfFailed } from '../../clients/callFailures';
import { getOrExecutionException } from '../futureCalls';
import { inHashMapOrder } from '../hashMapOrder';
import { Thrown } from '../thrown';
import { versions } from './versions';

/** How long the tool waits for a description, ms. */
export const describeTimeoutMs = 30_000;

interface KnownType {
  readonly resourceType: ConfigResourceType;
  /** Without --all, a named resource shows only the entries from this source. Null shows all entries. */
  readonly dynamicSource: ConfigSource | null;
}

const knownTypes: Readonly<Record<string, KnownType>> = {
  topics: { resourceType: 'topic', dynamicSource: 'DYNAMIC_TOPIC_CONFIG' },
  brokers: { resourceType: 'broker', dynamicSource: 'DYNAMIC_BROKER_CONFIG' },
  'broker-loggers': { resourceType: 'broker-logger', dynamicSource: null },
  'client-metrics': { resourceType: 'client-metrics', dynamicSource: 'DYNAMIC_CLIENT_METRICS_CONFIG' },
  groups: { resourceType: 'group', dynamicSource: 'DYNAMIC_GROUP_CONFIG' },
};

/** The resource for a request. `entityType` is the value of --entity-type. The `name` '' means --entity-default. */
export function configResource(entityType: string, name: string): ConfigResource {
  return { resourceType: knownTypes[entityType]!.resourceType, resourceName: name };
}

/** Checks a topic's name (Topic.validate). Does nothing for other entity types. @throws Thrown */
export function validateNameIfTopic(profile: Profile, entityType: string, name: string): void {
  const problem = entityType === 'topics' ? topicNameProblem(name, profile.messages.topicNameInvalid) : undefined;
  if (problem !== undefined)
    throw new Thrown({ exception: 'org.apache.kafka.common.errors.InvalidTopicException', message: problem });
}

/**
 * Reads the configurations of a resource (ConfigCommand.getResourceConfig).
 * @param all whether to include entries that are not dynamic
 * @throws Thrown
 */
export function* resourceConfigs(
  profile: Profile,
  admin: AdminClient,
  entityType: string,
  name: string,
  all: boolean,
): Waiting<readonly DescribeConfigsResourceResult[]> {
  const resource = configResource(entityType, name);
  const { resourceType } = resource;
  if (name !== '') validateNameIfTopic(profile, entityType, name);
  const configs = yield* getOrExecutionException(function* () {
    const described = yield* describeConfigs(admin, [resource], ([first]) => first, {
      futureTimeoutMs: describeTimeoutMs,
    });
    throwIfFailed(described);
    return described?.configs ?? [];
  });
  const source =
    name === '' && resourceType === 'broker' ? 'DYNAMIC_DEFAULT_BROKER_CONFIG' : knownTypes[entityType]!.dynamicSource;
  return inToolOrder(profile, configs).filter((entry) => all || source === null || entry.configSource === source);
}

/** Orders entries as the tool does: 2.8 by its hash map, later releases by name. */
function inToolOrder(
  profile: Profile,
  entries: readonly DescribeConfigsResourceResult[],
): readonly DescribeConfigsResourceResult[] {
  return versions[profile.toolVersion].sortsEntries
    ? entries.toSorted((a, b) => compareTexts(a.name, b.name))
    : inHashMapOrder(entries, ({ name }) => name);
}
