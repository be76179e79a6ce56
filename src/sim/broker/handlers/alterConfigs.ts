import { settingIn } from '../../../base/profiles/settingValues';
import { duplicatesIn } from '../../../base/protocol/duplicates';
import { type Failure, failure, noError } from '../../../base/protocol/errors';
import type { ConfigResourceType } from '../../../base/protocol/fields';
import type { IncrementalAlterConfigsRequest } from '../../../base/protocol/messages/configs';
import { validateClientMetrics } from '../../cluster/configs/clientMetricsConfigs';
import { validateGroupConfigs } from '../../cluster/configs/groupConfigs';
import { unusedBrokerConfigs } from '../../cluster/configs/unusedBrokerConfigs';
import {
  type BrokerConfigChange,
  cordonAtControllerError,
  validateAtBroker,
  validateAtController,
  validateBrokerConfigs,
} from '../../cluster/configs/validateBrokerConfigs';
import { validateLogLevels } from '../../cluster/configs/validateLogLevels';
import { changedTexts, duplicateKeysRefusal, validateTopicConfigs } from '../../cluster/configs/validateTopicConfigs';
import { supportsCordons } from '../../cluster/cordons';
import { isElrEnabled } from '../../cluster/kraft/features';
import { brokerConfigState, catalogOf, effectiveControllerConfigs, firstLiveBroker } from '../../cluster/nodeConfigs';
import { controllerProfile } from '../../model/controllerProfile';
import { storedConfigs } from '../../model/storedConfigs';
import { topicNameProblem } from '../../model/topicNames';
import type { ClusterView, Turn } from '../../model/turn';
import { readZnode } from '../../model/znodeUse';
import type { BrokerConnection, Handler } from '../handler';

/** The new values by configuration name. Null removes a configuration. */
type Changes = ReadonlyMap<string, string | null>;

interface ConfigResource {
  readonly type: ConfigResourceType;
  /** A broker id, '' for the default of all brokers, or the name of a topic, group or client metrics subscription. */
  readonly name: string;
}

interface AlterOptions {
  readonly validateOnly: boolean | undefined;
  /** A request to a controller's listener skips the checks that only a broker makes. */
  readonly listener: BrokerConnection['listener'];
}

/**
 * IncrementalAlterConfigs: the active controller sets, removes, appends to or subtracts from single configurations.
 * Because of `changesMetadata`, a quorum leader without a majority refuses the request.
 */
export const incrementalAlterConfigsHandler: Handler<'IncrementalAlterConfigs'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  errorResponse,
  // A node changes its own loggers. A broker forwards only the changes that pass its checks (ConfigAdminManager).
  needsNoController: (view, { resources }, { listener }) =>
    resources.every(({ resourceType: type, resourceName: name, configs }) => {
      if (type === 'broker-logger') return true;
      if (listener === 'controller') return false;
      const hasDuplicates = duplicatesIn(configs.map((config) => config.name)).size > 0;
      return (
        hasDuplicates || isRefusedByBroker(view, { type, name }, incrementalChanges(view, { type, name }, configs))
      );
    }),
  answer: (turn, { resources, validateOnly }, { connection: { listener } }) => ({
    responses: resources.map(({ resourceType, resourceName, configs }) => ({
      resourceType,
      resourceName,
      ...alterIncrementally(turn, { type: resourceType, name: resourceName }, configs, { validateOnly, listener }),
    })),
  }),
};

/** AlterConfigs, the older request: it removes all configurations that it does not list. */
export const alterConfigsHandler: Handler<'AlterConfigs'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  errorResponse,
  needsNoController: (view, { resources }, { listener }) =>
    listener === 'broker' &&
    resources.every(({ resourceType: type, resourceName: name, configs }) =>
      isRefusedByBroker(view, { type, name }, replacingChanges(view, { type, name }, configs)),
    ),
  answer: (turn, { resources, validateOnly }, { connection: { listener } }) => ({
    responses: resources.map(({ resourceType, resourceName, configs }) => {
      const resource = { type: resourceType, name: resourceName };
      const changes = replacingChanges(turn, resource, configs);
      return { resourceType, resourceName, ...alter(turn, resource, changes, { validateOnly, listener }) };
    }),
  }),
};

function replacingChanges(
  view: ClusterView,
  { type, name }: ConfigResource,
  configs: readonly { readonly name: string; readonly value: string | null }[],
): Changes {
  const newValues = new Map(configs.map((config) => [config.name, config.value]));
  const removed = [...storedConfigs(view, type, name).keys()].filter((key) => !newValues.has(key));
  return new Map([...newValues, ...removed.map((key) => [key, null] as const)]);
}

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

/** A broker refuses a key that is listed twice (ConfigAdminManager.preprocess). A controller uses the last value. */
function alterIncrementally(
  turn: Turn,
  resource: ConfigResource,
  configs: IncrementalConfigs,
  options: AlterOptions,
): Failure {
  const names = configs.map(({ name }) => name);
  const duplicates = duplicatesIn(names);
  if (duplicates.size > 0 && options.listener === 'broker')
    return duplicateKeysRefusal(catalogOf(turn), [...duplicates]);
  readZnode(turn);
  return alter(turn, resource, incrementalChanges(turn, resource, configs), options);
}

function incrementalChanges(view: ClusterView, resource: ConfigResource, configs: IncrementalConfigs): Changes {
  return new Map(configs.map((config) => [config.name, newValue(view, resource, config)]));
}

/** The value after an operation. Appending to an unset list starts from its default (ConfigurationControlManager). */
function newValue(view: ClusterView, { type, name: resource }: ConfigResource, config: IncrementalConfigs[number]) {
  const { name, configOperation, value } = config;
  if (configOperation === 'delete') return null;
  if (configOperation === 'set') return value;
  const definition = type === 'topic' ? catalogOf(view).topic.get(name) : catalogOf(view).broker.get(name);
  const currentValue = storedConfigs(view, type, resource).get(name) ?? definition?.defaultValue ?? '';
  const parts = currentValue === '' ? [] : currentValue.split(',').map((part) => part.trim());
  const requestParts = (value ?? '').split(',');
  return configOperation === 'append'
    ? [...new Set([...parts, ...requestParts])].join()
    : parts.filter((part) => !requestParts.includes(part)).join();
}

function alter(turn: Turn, resource: ConfigResource, changes: Changes, options: AlterOptions): Failure {
  const error = validateChanges(turn, resource, changes, options.listener);
  if (error || options.validateOnly) return error ?? noError;
  readZnode(turn);
  const { type: resourceType, name: resourceName } = resource;
  const isUnchecked = resourceType === 'broker' && options.listener === 'controller';
  const unusedValues = isUnchecked ? unusedBrokerConfigs(turn, resourceName, changes) : undefined;
  const stored = storedConfigs(turn, resourceType, resourceName);
  const inUse = turn.configs(resourceType, resourceName);
  const isChanged = (name: string) => [stored, inUse].some((old) => (old.get(name) ?? null) !== changes.get(name));
  for (const [name, value] of changes) {
    const unused = unusedValues?.get(name);
    if (isChanged(name))
      turn.emit({ type: 'ConfigRecord', resourceType, resourceName, name, value, ...(unused && { unused }) });
  }
  // Each record for min.insync.replicas empties the ELR (ConfigurationControlManager.createClearElrRecordsAsNeeded).
  // Kafka writes a record for an unchanged value only for brokers (KAFKA-14136). An empty topic name means all topics.
  const minIsr = 'min.insync.replicas';
  if (changes.has(minIsr) && (resourceType === 'broker' || isChanged(minIsr)) && isElrEnabled(turn))
    turn.emit({ type: 'ClearElrRecord', topicName: resourceType === 'topic' ? resourceName : '' });
  if (changes.has('unclean.leader.election.enable')) electIfUncleanEnabled(turn, resource);
  return noError;
}

function brokerConfigChange(view: ClusterView, name: string, changes: Changes): BrokerConfigChange {
  const brokerId = name === '' ? undefined : Number(name);
  const broker = brokerId === undefined ? firstLiveBroker(view) : view.node(brokerId);
  return { brokerId, changes, state: brokerConfigState(view, broker), hasElr: isElrEnabled(view) };
}

function isRefusedByBroker(view: ClusterView, { type, name }: ConfigResource, changes: Changes): boolean {
  if (type !== 'broker' || isSeparateController(view, name)) return false;
  return validateAtBroker(catalogOf(view), brokerConfigChange(view, name, changes)) !== undefined;
}

function isSeparateController(view: ClusterView, resourceName: string): boolean {
  return resourceName !== '' && view.node(Number(resourceName))?.role === 'controller';
}

function validateChanges(
  turn: Turn,
  { type, name }: ConfigResource,
  changes: Changes,
  listener: AlterOptions['listener'],
): Failure | undefined {
  // The catalog has the release's definitions of all configurations. "Texts" are unparsed values by configuration name.
  const catalog = catalogOf(turn);
  if (type === 'topic') {
    const nameProblem = topicNameProblem(name, turn.profile.messages.topicNameInvalid);
    const illegal = nameProblem === undefined ? undefined : failure('INVALID_TOPIC_EXCEPTION', nameProblem);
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
    return catalog.rules.checksTopicExistsFirst ? (missing ?? invalid) : (illegal ?? invalid ?? missing);
  }
  if (type === 'broker') {
    const change = brokerConfigChange(turn, name, changes);
    if (listener === 'broker' && !isSeparateController(turn, name))
      return validateBrokerConfigs(catalog, change) ?? earlyCordonError(turn, changes);
    return (
      validateAtController(catalog, change) ??
      earlyCordonError(turn, changes) ??
      cordonAtControllerError(catalog, storedConfigs(turn, type, name), changes)
    );
  }
  if (type === 'broker-logger') return validateLogLevels(turn.profile, name, changes);
  const newConfigs = changedTexts(turn.configs(type, name), changes);
  if (type === 'group') return validateGroupConfigs(catalog, name, newConfigs, effectiveControllerConfigs(turn));
  if (type === 'client-metrics') return validateClientMetrics(catalog, name, newConfigs);
  return undefined;
}

function earlyCordonError(view: ClusterView, changes: Changes): Failure | undefined {
  const name = 'cordoned.log.dirs';
  if (!changes.has(name) || !catalogOf(view).broker.has(name) || supportsCordons(view)) return undefined;
  return failure(
    'INVALID_CONFIG',
    `The ${name} configuration value cannot be set because it requires metadata.version >= 4.3-IV0`,
  );
}

/**
 * In ZooKeeper mode, the controller elects leaders as soon as unclean leader election is enabled
 * (enableTopicUncleanLeaderElection, enableDefaultUncleanLeaderElection).
 */
function electIfUncleanEnabled(turn: Turn, { type, name }: ConfigResource): void {
  if (controllerProfile(turn).uncleanElection !== 'on-config-change') return;
  if (type === 'broker') turn.controller.partitions.electUnclean(turn);
  // Only the topic's own value counts, not a default that it falls back to (TopicConfigHandler).
  if (type === 'topic' && settingIn(turn.configs(type, name), 'unclean.leader.election.enable'))
    turn.controller.partitions.electUnclean(turn, name);
}
