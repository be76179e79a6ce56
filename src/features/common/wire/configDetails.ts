import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import type { ConfigDefinition, ConfigType } from '../../../base/profiles/configs/configDefinition';
import type { ConfigResourceType } from '../../../base/protocol/fields';
import { catalogOf } from '../../../sim/cluster/nodeConfigs';
import type { ClusterView } from '../../../sim/model/turn';
import type { MessageData } from './versionConversion';

/** org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType */
const typeNumbers: Readonly<Record<ConfigType, number>> = {
  BOOLEAN: 1,
  STRING: 2,
  INT: 3,
  SHORT: 4,
  LONG: 5,
  DOUBLE: 6,
  LIST: 7,
  CLASS: 8,
  PASSWORD: 9,
};

/** Returns kafka-lab's description of a configuration, or undefined if there is no description. */
export type Documentation = (name: string) => string | undefined;

/**
 * Adds the types of configurations to a DescribeConfigs response. If the request asks for them, it also adds synonyms
 * and documentation.
 */
export function withConfigDetails(
  view: ClusterView,
  request: MessageData,
  response: MessageData,
  documentation: Documentation = () => undefined,
): MessageData {
  const catalog = catalogOf(view);
  const { includeSynonyms, includeDocumentation } = request;
  const results = Array.from(response.results as Iterable<MessageData>, (result) => ({
    ...result,
    errorMessage: result.errorCode === 'NONE' ? '' : result.errorMessage,
    configs: (result.configs as readonly MessageData[]).map((config) => {
      const name = config.name as string;
      const definition = definitionOf(catalog, result.resourceType as ConfigResourceType, name);
      return {
        ...config,
        synonyms: includeSynonyms ? config.synonyms : [],
        readOnly: result.resourceType === 'broker' && !catalog.dynamicBroker.names.includes(name),
        // 0 is ConfigType.UNKNOWN.
        configType: definition ? typeNumbers[definition.type] : 0,
        documentation: includeDocumentation && definition ? documentationText(definition, documentation(name)) : null,
      };
    }),
  }));
  return { ...response, results };
}

function definitionOf(catalog: ConfigCatalog, type: ConfigResourceType, name: string): ConfigDefinition | undefined {
  if (type === 'topic') return catalog.topic.get(name);
  if (type === 'broker') return catalog.broker.get(name) ?? catalog.dynamicOnlyBroker.get(name);
  if (type === 'group') return catalog.group?.get(name);
  return type === 'client-metrics' ? catalog.clientMetrics?.get(name) : undefined;
}

function documentationText({ type, defaultValue }: ConfigDefinition, description: string | undefined): string {
  const defaultText = defaultValue === null ? 'No default.' : `Default: ${defaultValue || 'empty'}.`;
  const typeAndDefault = `Type: ${type}. ${defaultText}`;
  return description === undefined ? typeAndDefault : `${description} ${typeAndDefault}`;
}
