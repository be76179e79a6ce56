import { javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../../base/jvm/scalaOrder';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import type { ConfigDefinition } from '../../../base/profiles/configs/configDefinition';
import { listenerMechanismNames } from '../../../base/profiles/configs/dynamicBrokerConfigs';
import type { ClusterView } from '../../model/turn';
import { brokerConfigState, catalogOf } from '../nodeConfigs';
import { type BrokerConfigState, brokerConfigSynonyms, effectiveConfigs } from './brokerConfigState';
import { configText, parseConfig } from './configValue';
import { brokerSynonymsOf, type DescribedConfig, describedConfig, responseOrder } from './describedConfig';

/** The name without the prefix `listener.name.<listener>.`; undefined if it has none. */
export function withoutListenerPrefix(name: string): string | undefined {
  return /^listener\.name\.[^.]*\.(.*)$/.exec(name)?.[1];
}

/** `DynamicBrokerConfig.brokerConfigSynonyms` with listener prefixes. */
function synonymsWithListener(name: string): readonly string[] {
  const synonyms = brokerConfigSynonyms(name);
  const baseName = withoutListenerPrefix(name);
  if (synonyms.length > 1 || baseName === undefined) return synonyms;
  // A SASL setting can also have a mechanism prefix, as in "listener.name.a.plain.sasl.jaas.config".
  return [name, listenerMechanismNames.find((mechanismName) => baseName.endsWith(mechanismName)) ?? baseName];
}

/** `KafkaConfig.configType`: the definition of this name or of a synonym. */
function definitionOf(catalog: ConfigCatalog, name: string): ConfigDefinition | undefined {
  const exact = catalog.broker.get(name) ?? catalog.dynamicOnlyBroker.get(name);
  if (exact !== undefined) return exact;
  return synonymsWithListener(name)
    .map((synonym) => catalog.broker.get(synonym))
    .find((definition) => definition !== undefined);
}

/**
 * `ConfigHelper.describeConfigs` for the broker that gets the request, in the order of its response.
 * @param wasReconfigured whether a dynamic configuration has changed this broker since it started, even if that
 * configuration was removed again
 */
export function describeBrokerConfigs(
  catalog: ConfigCatalog,
  state: BrokerConfigState,
  wasReconfigured = false,
): readonly DescribedConfig[] {
  const setValues = effectiveConfigs(state);
  const { rules } = catalog;
  const isReconfigured = wasReconfigured || state.clusterDefaultConfigs.size > 0 || state.brokerConfigs.size > 0;
  // Old releases also list the internal configurations, but only after a dynamic change.
  const showsInternals = rules.showsInternalsOnceReconfigured && isReconfigured;
  const definedNames = [...catalog.broker.values()]
    .filter(({ isInternal }) => !isInternal || showsInternals)
    .map(({ name }) => name);
  const otherNames = [...setValues.keys()].filter((name) => !definedNames.includes(name));
  const orderedNames = responseOrder(rules, definedNames, otherNames);
  return orderedNames.map((name) => describe(catalog, state, name, setValues.get(name)));
}

/** Like `describeBrokerConfigs`, for a broker of the cluster. */
export function describeRunningBroker(view: ClusterView, id: number): readonly DescribedConfig[] {
  const catalog = catalogOf(view);
  const wasReconfigured = catalog.rules.showsInternalsOnceReconfigured && hasChangedSinceStart(view, id);
  return describeBrokerConfigs(catalog, brokerConfigState(view, view.node(id)), wasReconfigured);
}

/** Whether the broker's process has applied a change of its own dynamic configurations, or of the defaults. */
function hasChangedSinceStart(view: ClusterView, id: number): boolean {
  const startOffset = view.startOffset(id);
  for (const { offset, record } of view.history(['ConfigRecord'])) {
    if (offset < startOffset || record.type !== 'ConfigRecord' || record.unused) continue;
    if (record.resourceType === 'broker' && ['', String(id)].includes(record.resourceName)) return true;
  }
  return false;
}

/** Like `describeBrokerConfigs`, for the cluster-wide default. It only has the configurations that are set there. */
export function describeDefaultBrokerConfigs(
  catalog: ConfigCatalog,
  state: BrokerConfigState,
): readonly DescribedConfig[] {
  return scalaMutableOrder([...state.clusterDefaultConfigs.keys()], javaStringHash).map((name) => {
    const text = state.clusterDefaultConfigs.get(name)!;
    const { isSensitive, synonyms } = describe(catalog, state, name, text);
    const clusterWideSynonyms = synonyms.filter(({ source }) => source === 'DYNAMIC_DEFAULT_BROKER_CONFIG');
    return describedConfig(name, isSensitive ? null : text, clusterWideSynonyms, isSensitive);
  });
}

function describe(
  catalog: ConfigCatalog,
  state: BrokerConfigState,
  name: string,
  text: string | undefined,
): DescribedConfig {
  const definition = definitionOf(catalog, name);
  // The broker treats unknown configurations as sensitive, and hides their values.
  const isSensitive = definition === undefined || definition.type === 'PASSWORD';
  const synonyms = brokerSynonymsOf(catalog, state, name, synonymsWithListener(name), isSensitive);
  return describedConfig(name, isSensitive ? null : valueText(catalog, definition, name, text), synonyms, isSensitive);
}

/** Parses and formats the value. The text stays unchanged if it is invalid, or if `catalog.broker` lacks this name. */
function valueText(
  catalog: ConfigCatalog,
  definition: ConfigDefinition,
  name: string,
  text: string | undefined,
): string | null {
  if (catalog.broker.get(name) === undefined) return text ?? null;
  const parsed = parseConfig(definition, text);
  return parsed.ok ? configText(definition, parsed.value) : (text ?? null);
}
