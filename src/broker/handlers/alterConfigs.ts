import { validateClientMetrics } from '../../cluster/configs/clientMetricsConfigs';
import { validateGroupConfigs } from '../../cluster/configs/groupConfigs';
import { validateBrokerConfigs } from '../../cluster/configs/validateBrokerConfigs';
import { validateLogLevels } from '../../cluster/configs/validateLogLevels';
import { changedTexts, duplicateKeysRefusal, validateTopicConfigs } from '../../cluster/configs/validateTopicConfigs';
import { isElrEnabled } from '../../cluster/kraft/features';
import { brokerConfigState, catalogOf, effectiveControllerConfigs, firstLiveBroker } from '../../cluster/nodeConfigs';
import { controllerProfile } from '../../model/controllerProfile';
import type { ClusterView, Turn } from '../../model/turn';
import { duplicatesIn } from '../../protocol/duplicates';
import { type Failure, failure, noError } from '../../protocol/errors';
import type { ConfigResourceType } from '../../protocol/fields';
import type { IncrementalAlterConfigsRequest } from '../../protocol/messages/configs';
import type { Handler } from '../handler';

/** The new values by configuration name. Null removes a configuration. */
type Changes = ReadonlyMap<string, string | null>;

interface ConfigResource {
  readonly type: ConfigResourceType;
  /** A broker id, '' for the default of all brokers, or the name of a topic, group or client metrics subscription. */
  readonly name: string;
}

/**
 * IncrementalAlterConfigs: the active controller sets, removes, appends to or subtracts from single configurations.
 * Because of `changesMetadata`, a quorum leader without a majority refuses the request.
 */
export const incrementalAlterConfigsHandler: Handler<'IncrementalAlterConfigs'> = {
  by: 'controller',
  changesMetadata: true,
  errorResponse,
  answer: (turn, { resources, validateOnly }) => ({
    responses: resources.map(({ resourceType, resourceName, configs }) => ({
      resourceType,
      resourceName,
      ...alterIncrementally(turn, { type: resourceType, name: resourceName }, configs, validateOnly),
    })),
  }),
};

/** AlterConfigs, the older request: it removes all configurations that it does not list. */
export const alterConfigsHandler: Handler<'AlterConfigs'> = {
  by: 'controller',
  changesMetadata: true,
  errorResponse,
  answer: (turn, { resources, validateOnly }) => ({
    responses: resources.map(({ resourceType, resourceName, configs }) => {
      const newValues = new Map(configs.map(({ name, value }) => [name, value]));
      const removed = [...turn.configs(resourceType, resourceName).keys()].filter((name) => !newValues.has(name));
      const changes = new Map([...newValues, ...removed.map((name) => [name, null] as const)]);
      return {
        resourceType,
        resourceName,
        ...alter(turn, { type: resourceType, name: resourceName }, changes, validateOnly),
      };
    }),
  }),
};

/** The response if no controller answers. Undefined means that the broker keeps waiting and the client times out. */
function errorResponse(
  view: ClusterView,
  {
    resources,
  }: { readonly resources: readonly { readonly resourceType: ConfigResourceType; readonly resourceName: string }[] },
  failure: Failure,
) {
  if (view.controller.brokersWaitForController) return undefined;
  return {
    responses: resources.map(({ resourceType, resourceName }) => ({ resourceType, resourceName, ...failure })),
  };
}

type IncrementalConfigs = IncrementalAlterConfigsRequest['resources'][number]['configs'];

/** A request may list each configuration of a resource only once (ConfigAdminManager.preprocess). */
function alterIncrementally(
  turn: Turn,
  resource: ConfigResource,
  configs: IncrementalConfigs,
  validateOnly: boolean,
): Failure {
  const names = configs.map(({ name }) => name);
  const duplicates = duplicatesIn(names);
  if (duplicates.size > 0) return duplicateKeysRefusal(catalogOf(turn), [...duplicates]);
  const changes = new Map(configs.map((config) => [config.name, newValue(turn, resource, config)]));
  return alter(turn, resource, changes, validateOnly);
}

/** The value after an operation. Appending to an unset list starts from its default (ConfigurationControlManager). */
function newValue(turn: Turn, { type, name: resource }: ConfigResource, config: IncrementalConfigs[number]) {
  const { name, configOperation, value } = config;
  if (configOperation === 'delete') return null;
  if (configOperation === 'set') return value;
  const definition = type === 'topic' ? catalogOf(turn).topic.get(name) : catalogOf(turn).broker.get(name);
  const currentValue = turn.configs(type, resource).get(name) ?? definition?.defaultValue ?? '';
  const parts = currentValue === '' ? [] : currentValue.split(',').map((part) => part.trim());
  const requestParts = (value ?? '').split(',');
  return configOperation === 'append'
    ? [...new Set([...parts, ...requestParts])].join()
    : parts.filter((part) => !requestParts.includes(part)).join();
}

function alter(turn: Turn, resource: ConfigResource, changes: Changes, validateOnly: boolean): Failure {
  const error = validateChanges(turn, resource, changes);
  if (error || validateOnly) return error ?? noError;
  const current = turn.configs(resource.type, resource.name);
  for (const [name, value] of changes) {
    if ((current.get(name) ?? null) !== value)
      turn.emit({ type: 'ConfigRecord', resourceType: resource.type, resourceName: resource.name, name, value });
  }
  // After a change of min.insync.replicas, earlier eligible leader replicas may no longer be eligible
  // (ConfigurationControlManager.createClearElrRecordsAsNeeded). An empty topic name means all topics.
  if (changes.has('min.insync.replicas') && isElrEnabled(turn))
    turn.emit({ type: 'ClearElrRecord', topicName: resource.type === 'topic' ? resource.name : '' });
  if (changes.has('unclean.leader.election.enable')) electIfUncleanEnabled(turn, resource);
  return noError;
}

function validateChanges(turn: Turn, { type, name }: ConfigResource, changes: Changes): Failure | undefined {
  // The catalog has the release's definitions of all configurations. "Texts" are unparsed values by configuration name.
  const catalog = catalogOf(turn);
  if (type === 'topic') {
    const topic = turn.topic(name);
    const missing =
      topic && !topic.deleting
        ? undefined
        : failure('UNKNOWN_TOPIC_OR_PARTITION', `The topic '${name}' does not exist.`);
    const invalid = validateTopicConfigs(catalog, {
      topic: name,
      current: turn.configs('topic', name),
      changes,
      controllerTexts: effectiveControllerConfigs(turn),
    });
    return catalog.rules.checksTopicExistsFirst ? (missing ?? invalid) : (invalid ?? missing);
  }
  if (type === 'broker') {
    const broker = name === '' ? firstLiveBroker(turn) : turn.node(Number(name));
    // Only brokers validate a change against their server.properties. A change for a KRaft controller is not validated.
    if (name !== '' && broker?.role === 'controller') return undefined;
    return validateBrokerConfigs(catalog, {
      brokerId: name === '' ? undefined : Number(name),
      changes,
      state: brokerConfigState(turn, broker),
      hasElr: isElrEnabled(turn),
    });
  }
  if (type === 'broker-logger') return validateLogLevels(turn.profile, name, changes);
  const newConfigs = changedTexts(turn.configs(type, name), changes);
  if (type === 'group') return validateGroupConfigs(catalog, name, newConfigs, effectiveControllerConfigs(turn));
  if (type === 'client-metrics') return validateClientMetrics(catalog, name, newConfigs);
  return undefined;
}

/**
 * In ZooKeeper mode, the controller elects leaders as soon as unclean leader election is enabled
 * (enableTopicUncleanLeaderElection, enableDefaultUncleanLeaderElection).
 */
function electIfUncleanEnabled(turn: Turn, { type, name }: ConfigResource): void {
  if (controllerProfile(turn).uncleanElection !== 'on-config-change') return;
  if (type === 'broker') turn.controller.partitions.electUnclean(turn);
  // Only the topic's own value counts, not a default that it falls back to (TopicConfigHandler).
  if (type === 'topic' && turn.configs(type, name).get('unclean.leader.election.enable') === 'true')
    turn.controller.partitions.electUnclean(turn, name);
}
