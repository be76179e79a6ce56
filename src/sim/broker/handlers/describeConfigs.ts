import { compareTexts } from '../../../base/compareTexts';
import { javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../../base/jvm/scalaOrder';
import { hasOldEffect } from '../../../base/oldEffects';
import { loggerLevels } from '../../../base/profiles/brokerLoggers';
import { type Failure, failure, isFailure, noError } from '../../../base/protocol/errors';
import type { ConfigResourceType, ConfigSource } from '../../../base/protocol/fields';
import type { DescribeConfigsResource, DescribeConfigsResult } from '../../../base/protocol/messages/configs';
import { describeClientMetrics, validateClientMetrics } from '../../cluster/configs/clientMetricsConfigs';
import { describeDefaultBrokerConfigs, describeRunningBroker } from '../../cluster/configs/describeBrokerConfigs';
import type { DescribedConfig } from '../../cluster/configs/describedConfig';
import { topicConfigDescriber } from '../../cluster/configs/describeTopicConfigs';
import { describeGroupConfigs } from '../../cluster/configs/groupConfigs';
import { brokerConfigState, catalogOf, firstLiveBroker } from '../../cluster/nodeConfigs';
import type { RecordType } from '../../model/records';
import { topicNameProblem } from '../../model/topicNames';
import type { ClusterView } from '../../model/turn';
import { readZnode } from '../../model/znodeUse';
import type { Handler } from '../handler';

type ConfigDescription = Omit<DescribedConfig, 'source'> & { readonly source: ConfigSource };
/** Returns the configurations of the resource with this name. The broker name '' means the default of all brokers. */
type Describer = (name: string) => readonly ConfigDescription[] | Failure;

/** DescribeConfigs. Resources are read one by one, when the iterator reaches them. */
export const describeConfigsHandler: Handler<'DescribeConfigs'> = {
  answeredBy: 'receiving-node-read-only', // The node that receives the request answers it and changes nothing.
  answer: (view, { resources }) => {
    if (resources.some((resource) => hasZnode(view, resource))) readZnode(view);
    return { results: describe(view, resources) };
  },
};

/** A broker remembers its own settings, its loggers, and which topics exist. */
function hasZnode(view: ClusterView, { resourceType, resourceName }: DescribeConfigsResource): boolean {
  if (view.controller.quorum.brokersUseKraft || resourceType === 'broker' || resourceType === 'broker-logger')
    return false;
  return (
    (resourceType === 'topic' && view.topic(resourceName) !== undefined) ||
    hasOldEffect(view, 'everyChangeAwaitsZooKeeper')
  );
}

function* describe(view: ClusterView, resources: readonly DescribeConfigsResource[]): Iterable<DescribeConfigsResult> {
  const describers: Partial<Record<ConfigResourceType, Describer>> = {};
  for (const { resourceType, resourceName, configurationKeys } of resources) {
    describers[resourceType] ??= describerOf(view, resourceType);
    const described = describers[resourceType](resourceName);
    const resource = { resourceType, resourceName };
    if (isFailure(described)) {
      yield { ...resource, ...described, configs: [] };
      continue;
    }
    const requestedKeys = configurationKeys?.length ? new Set(configurationKeys) : null;
    const configs = described
      .filter(({ name }) => !requestedKeys || requestedKeys.has(name))
      .map(({ name, value, source, isSensitive, synonyms }) => ({
        name,
        value,
        readOnly: false,
        configSource: source,
        isSensitive,
        synonyms,
      }));
    yield { ...resource, ...noError, configs };
  }
}

/** If a resource does not name a broker, the broker's defaults come from the live broker with the lowest id. */
function describerOf(view: ClusterView, type: ConfigResourceType): Describer {
  const catalog = catalogOf(view);
  switch (type) {
    case 'topic': {
      const describeTopic = topicConfigDescriber(catalog, brokerConfigState(view, firstLiveBroker(view)));
      return (name) => {
        const nameProblem = topicNameProblem(name, view.profile.messages.topicNameInvalid);
        if (nameProblem !== undefined) return failure('INVALID_TOPIC_EXCEPTION', nameProblem);
        const topic = view.topic(name);
        if (!topic || topic.deleting) return failure('UNKNOWN_TOPIC_OR_PARTITION', '');
        const configs = describeTopic(view.configs('topic', name));
        return configs.some(hasInvalidDefault) ? failure('UNKNOWN_SERVER_ERROR') : configs;
      };
    }
    case 'broker':
      return (name) =>
        name === ''
          ? describeDefaultBrokerConfigs(catalog, brokerConfigState(view, firstLiveBroker(view)))
          : describeRunningBroker(view, Number(name));
    case 'broker-logger': {
      const loggers = loggersOf(view);
      return (name) =>
        [...new Map([...loggers, ...view.configs('broker-logger', name)])].map(([logger, level]) => ({
          name: logger,
          value: level,
          source: 'DYNAMIC_BROKER_LOGGER_CONFIG' as const,
          isSensitive: false,
          synonyms: [],
        }));
    }
    case 'client-metrics':
      // In a release without client metrics, the validation always fails. Its error is the answer.
      return (name) =>
        catalog.clientMetrics
          ? describeClientMetrics(catalog, view.configs(type, name))
          : validateClientMetrics(catalog, name, new Map())!;
    case 'group':
      return (name) =>
        describeGroupConfigs(catalog, brokerConfigState(view, firstLiveBroker(view)), view.configs(type, name));
  }
}

/** A broker accepts some defaults that are invalid for topics. Such an entry has no value. */
function hasInvalidDefault({ value, isSensitive, source }: DescribedConfig): boolean {
  return value === null && !isSensitive && source !== 'DEFAULT_CONFIG';
}

/** The broker's loggers with their initial levels. Some appear only after the first change of a config or quota. */
function loggersOf(view: ClusterView): readonly (readonly [string, string])[] {
  const { brokerLoggers, extraBrokerLoggers, brokerLoggerOrder } = view.profile;
  const historyHas = (...types: RecordType[]) => {
    for (const _ of view.history(types)) return true;
    return false;
  };
  const spaceSeparatedLoggers = [
    brokerLoggers(),
    historyHas('ConfigRecord', 'ClientQuotaRecord') ? extraBrokerLoggers().configChange : '',
    historyHas('ClientQuotaRecord') ? extraBrokerLoggers().quota : '',
  ].join(' ');
  const levels = [...loggerLevels(spaceSeparatedLoggers)];
  return brokerLoggerOrder === 'name'
    ? levels.sort(([a], [b]) => compareTexts(a, b))
    : scalaMutableOrder(levels, ([name]) => javaStringHash(name));
}
