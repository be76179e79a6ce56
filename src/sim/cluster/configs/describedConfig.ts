import { javaHashMapOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../../base/jvm/scalaOrder';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import type { ConfigRules } from '../../../base/profiles/configs/configRules';
import type { ConfigSource } from '../../../base/protocol/fields';
import type { BrokerConfigState } from './brokerConfigState';

/** A possible source of a configuration's value, with the value there. */
export interface ConfigSynonym {
  readonly name: string;
  readonly value: string | null;
  readonly source: ConfigSource;
}

/** One entry of a DescribeConfigs response. */
export interface DescribedConfig {
  readonly name: string;
  /** Null if it has no value or is sensitive. */
  readonly value: string | null;
  readonly source: ConfigSource;
  readonly isSensitive: boolean;
  /** In order of precedence. */
  readonly synonyms: readonly ConfigSynonym[];
}

/** Creates an entry of a DescribeConfigs response. It gets the source of its first synonym. */
export function describedConfig(
  name: string,
  value: string | null,
  synonyms: readonly ConfigSynonym[],
  isSensitive = false,
): DescribedConfig {
  return { name, value, source: synonyms[0]?.source ?? 'DEFAULT_CONFIG', isSensitive, synonyms };
}

/**
 * `ConfigHelper.configSynonyms`: the source of the broker's value, and the sources that it overrides.
 * @param synonymNames all names of the configuration, including `name`, in order of precedence
 */
export function brokerSynonymsOf(
  catalog: ConfigCatalog,
  state: BrokerConfigState,
  name: string,
  synonymNames: readonly string[],
  isSensitive: boolean,
): readonly ConfigSynonym[] {
  const layers: readonly (readonly [ConfigSource, (synonym: string) => string | null | undefined])[] = [
    ['DYNAMIC_BROKER_CONFIG', (synonym) => state.brokerConfigs.get(synonym)],
    ['DYNAMIC_DEFAULT_BROKER_CONFIG', (synonym) => state.clusterDefaultConfigs.get(synonym)],
    ['STATIC_BROKER_CONFIG', (synonym) => state.staticConfigs.get(synonym)],
    ['DEFAULT_CONFIG', (synonym) => catalog.broker.get(synonym)?.defaultValue],
  ];
  const all: ConfigSynonym[] = [];
  for (const [source, textOf] of layers) {
    for (const synonym of synonymNames) {
      const text = textOf(synonym);
      if (text != null) all.push({ name: synonym, value: isSensitive ? null : text, source });
    }
  }
  // Like Kafka, start at the first entry for `name` itself. Entries for other names before it are left out.
  const first = all.findIndex((synonym) => synonym.name === name);
  return first < 0 ? [] : all.slice(first);
}

/**
 * The order of configurations in a broker's response. This order is visible to users: some tools print the entries
 * from a hash map without sorting them, and entries in the same hash bucket keep their order.
 * @param defined names that the release defines, in its order
 * @param others further names that are set
 */
export function responseOrder(
  rules: ConfigRules,
  defined: readonly string[],
  others: readonly string[],
): readonly string[] {
  switch (rules.responseOrder) {
    case 'scala-map':
      return scalaMutableOrder([...others, ...defined], javaStringHash);
    case 'java-map':
      return [...javaHashMapOrder(others), ...javaHashMapOrder(defined)];
  }
}
