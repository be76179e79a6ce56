import { compareTexts } from '../../../base/compareTexts';
import { failure, isFailure } from '../../../base/protocol/errors';
import { configSources, zeroUuid } from '../../../base/protocol/fields';
import type { CreatableTopic, CreatableTopicResult } from '../../../base/protocol/messages/topics';
import type { BrokerConfigState } from '../../cluster/configs/brokerConfigState';
import { topicConfigDescriber } from '../../cluster/configs/describeTopicConfigs';
import { validateNewTopicConfigs } from '../../cluster/configs/validateTopicConfigs';
import { brokerConfigState, catalogOf, effectiveControllerConfigs, firstLiveBroker } from '../../cluster/nodeConfigs';
import { createTopic, type NewTopic } from '../../cluster/topics';
import type { Turn } from '../../model/turn';
import { waitsForLeaders } from '../delayedCreatePartitions';
import type { Handler } from '../handler';

/** In a request, this count means: use the cluster's default. */
const defaultCount = -1;

/** CreateTopics, answered by the active controller. With `validateOnly`, it rolls each new topic back. */
export const createTopicsHandler: Handler<'CreateTopics'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  // The response if no controller answers. Undefined: the broker keeps waiting, so the client times out.
  errorResponse: (view, { topics }, failed) =>
    view.controller.brokersWaitForController ? undefined : { topics: topics.map(({ name }) => ({ name, ...failed })) },
  answer: (turn, { topics, validateOnly }) => ({
    topics: topics.map((topic) => {
      if (!validateOnly) return create(turn, topic);
      const outcome = turn.dryRun(() => create(turn, topic));
      return turn.controller.newTopicAnswer.hasTopicIdInDryRun ? outcome : { ...outcome, topicId: zeroUuid };
    }),
  }),
};

function create(turn: Turn, topic: CreatableTopic): CreatableTopicResult {
  const { name } = topic;
  const outcome = createTopic(turn, newTopic(topic), (configs) =>
    validateNewTopicConfigs(catalogOf(turn), new Map(Object.entries(configs)), effectiveControllerConfigs(turn)),
  );
  if (isFailure(outcome)) return { name, ...outcome };
  // With ZooKeeper, the request times out if a partition has no leader. The topic exists nevertheless.
  if (waitsForLeaders(turn, name)) return { name, ...failure('REQUEST_TIMED_OUT') };
  const createdTopic = turn.topic(name)!;
  const overrides = new Map(turn.configs('topic', name));
  const brokerConfigs = brokerConfigState(turn, firstLiveBroker(turn));
  return {
    name,
    topicId: outcome.topicId,
    errorCode: 'NONE',
    errorMessage: null,
    numPartitions: turn.partitionCount(createdTopic),
    replicationFactor: turn.partition(createdTopic, 0)!.replicas.length,
    // A lazy getter, because only real clients of `kafka-lab serve` read this field.
    get configs() {
      return describeConfigs(turn, brokerConfigs, overrides);
    },
  };
}

/** The configurations of a new topic. */
function describeConfigs(turn: Turn, brokerConfigs: BrokerConfigState, overrides: ReadonlyMap<string, string>) {
  const { sortsConfigs, countsHoursAsStatic } = turn.controller.newTopicAnswer;
  const isSetInHours = (name: string) =>
    countsHoursAsStatic &&
    brokerConfigs.staticConfigs.has(catalogOf(turn).topic.get(name)?.brokerConfigName?.replace(/ms$/, 'hours') ?? '');
  const configs = topicConfigDescriber(
    catalogOf(turn),
    brokerConfigs,
  )(overrides).map(({ name, value, source, isSensitive }) => ({
    name,
    value,
    readOnly: false,
    configSource: configSources[source === 'DEFAULT_CONFIG' && isSetInHours(name) ? 'STATIC_BROKER_CONFIG' : source],
    isSensitive,
  }));
  return sortsConfigs ? configs.sort((a, b) => compareTexts(a.name, b.name)) : configs;
}

function newTopic({ name, numPartitions, replicationFactor, assignments, configs }: CreatableTopic): NewTopic {
  return {
    name,
    partitions: numPartitions === defaultCount ? undefined : numPartitions,
    replicationFactor: replicationFactor === defaultCount ? undefined : replicationFactor,
    assignments: assignments.length === 0 ? undefined : replicasOf(assignments),
    configs: Object.fromEntries(configs.map((config) => [config.name, config.value ?? ''])),
  };
}

/** The replicas of partitions 0, 1, ... If the request lists a partition twice, the last entry is used. */
function replicasOf(assignments: CreatableTopic['assignments']): readonly (readonly number[])[] {
  const byPartition = new Map(assignments.map(({ partitionIndex, brokerIds }) => [partitionIndex, brokerIds]));
  return [...byPartition].sort(([a], [b]) => a - b).map(([, brokerIds]) => brokerIds);
}
