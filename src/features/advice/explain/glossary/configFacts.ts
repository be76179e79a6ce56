import { type ConfigCatalog, configCatalog } from '../../../../base/profiles/configs/configCatalog';
import type { ConfigTable } from '../../../../base/profiles/configs/configDefinition';
import type { ProfileId } from '../../../../base/profiles/profile';
import type { ConfigEffect } from './entries';

/** The entity types that have configurations, named as in kafka-configs. */
export type Scope = 'topic' | 'broker' | 'group' | 'client-metrics' | 'user' | 'client' | 'ip';

/** How a broker's configuration can change: at run time for all brokers, at run time for one, or only by a restart. */
export type UpdateMode = 'dynamic' | 'dynamic-per-broker' | 'restart';

interface ScopedConfig {
  readonly scope: Scope;
  readonly type: string;
  /** null if it has no default. */
  readonly defaultValue: string | null;
  /** Only a broker's configuration has this field. */
  readonly change?: UpdateMode;
  /** The name of the broker configuration that applies if a topic or group does not set this one. */
  readonly fallsBackTo?: string;
}

/** All facts about a configuration. `kafka-lab explain --format json` prints these fields. */
export interface ConfigFacts {
  readonly name: string;
  /** The configuration's definition for each entity type that has it. */
  readonly places: readonly ScopedConfig[];
  /** The topic configurations whose default is the value of this configuration. */
  readonly standsInFor: readonly string[];
  /** The configuration's effect in this simulation; undefined if it has none. */
  readonly decides: ConfigEffect | undefined;
}

const tablesOf = ({ topic, broker, dynamicOnlyBroker, group, clientMetrics, quotas }: ConfigCatalog) =>
  [
    ['topic', topic],
    ['broker', broker],
    ['broker', dynamicOnlyBroker],
    ['group', group],
    ['client-metrics', clientMetrics],
    ['user', quotas.user],
    ['client', quotas.client],
    ['ip', quotas.ip],
  ] as const satisfies readonly (readonly [Scope, ConfigTable | undefined])[];

export function configNames(profile: ProfileId): ReadonlySet<string> {
  return new Set(tablesOf(configCatalog(profile)).flatMap(([, table]) => [...(table?.keys() ?? [])]));
}

export function configFacts(profile: ProfileId, name: string, effects: readonly ConfigEffect[]): ConfigFacts {
  const catalog = configCatalog(profile);
  const places = tablesOf(catalog).flatMap(([scope, table]): ScopedConfig[] => {
    const definition = table?.get(name);
    if (!definition) return [];
    const { type, defaultValue, brokerConfigName } = definition;
    return [
      {
        scope,
        type,
        defaultValue,
        ...(scope === 'broker' && { change: updateModeOf(catalog, name) }),
        ...(brokerConfigName !== undefined && { fallsBackTo: brokerConfigName }),
      },
    ];
  });
  return {
    name,
    places,
    standsInFor: [...catalog.topic.values()].flatMap((each) => (each.brokerConfigName === name ? [each.name] : [])),
    decides: effects.find(
      ({ configs, profiles }) => configs.includes(name) && (profiles === undefined || profiles.includes(profile)),
    ),
  };
}

function updateModeOf({ dynamicBroker, dynamicOnlyBroker }: ConfigCatalog, name: string): UpdateMode {
  if (!dynamicBroker.names.includes(name) && !dynamicOnlyBroker.has(name)) return 'restart';
  return dynamicBroker.perBroker.has(name) ? 'dynamic-per-broker' : 'dynamic';
}
