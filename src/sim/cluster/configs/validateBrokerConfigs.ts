import type { JavaException } from '../../../base/jvm/exception';
import { javaHashMapOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaMutableOrder, scalaSetOrder, scalaSetText } from '../../../base/jvm/scalaOrder';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import type { ConfigDefinition } from '../../../base/profiles/configs/configDefinition';
import { dynamicSecurityNames } from '../../../base/profiles/configs/dynamicBrokerConfigs';
import { settingIn, settingValue } from '../../../base/profiles/settingValues';
import { type Failure, failure } from '../../../base/protocol/errors';
import { type BrokerConfigState, effectiveConfigs, overriddenConfigs } from './brokerConfigState';
import { checkBrokerConfigs } from './checkBrokerConfigs';
import { checkReconfiguration } from './checkReconfiguration';
import { configException, isClientError } from './configFailure';
import { type ConfigTexts, parseConfig } from './configValue';
import { withoutListenerPrefix } from './describeBrokerConfigs';
import { changedTexts, toResponseError, valueTooLongError } from './validateTopicConfigs';

/** A requested change of dynamic broker configurations. */
export interface BrokerConfigChange {
  /** The broker whose configurations change; undefined for the cluster-wide default. */
  readonly brokerId: number | undefined;
  /** New values; null removes one. */
  readonly changes: ReadonlyMap<string, string | null>;
  /**
   * The current configurations of the broker that gets the request. This is the broker `brokerId`. Any broker can get a
   * request for the cluster-wide default.
   */
  readonly state: BrokerConfigState;
  /** Eligible leader replicas are enabled (KIP-966). */
  readonly hasElr: boolean;
}

/**
 * Checks a change of a broker's dynamic configurations or of the cluster-wide default. First the broker that gets the
 * request checks it, then the node that stores it: the KRaft controller, or a broker in ZooKeeper mode.
 */
export function validateBrokerConfigs(catalog: ConfigCatalog, change: BrokerConfigChange): Failure | undefined {
  return (
    validateAtBroker(catalog, change) ??
    passwordError(catalog, proposedConfigs(change), change) ??
    validateAtController(catalog, change)
  );
}

/** The checks that only a broker makes (`DynamicBrokerConfig.validate`). */
export function validateAtBroker(catalog: ConfigCatalog, change: BrokerConfigChange): Failure | undefined {
  const { brokerId, state } = change;
  const problem = checkDynamicBrokerConfigs(catalog, proposedConfigs(change), brokerId !== undefined, state);
  return problem && brokerRefusal(catalog, problem, brokerId);
}

/** The checks of the KRaft controller (`ConfigurationControlManager`). It checks neither names nor types. */
export function validateAtController(
  catalog: ConfigCatalog,
  { brokerId, changes, hasElr }: Omit<BrokerConfigChange, 'state'>,
): Failure | undefined {
  return (
    (hasElr && catalog.rules.requiresClusterWideMinIsr ? minInsyncReplicasError(brokerId, changes) : undefined) ??
    valueTooLongError(
      catalog,
      [...changes.values()].filter((text) => text !== null),
    )
  );
}

/** A controller does not know a broker's directories, so a client that bypasses the broker can only uncordon them. */
export function cordonAtControllerError(
  catalog: ConfigCatalog,
  stored: ConfigTexts,
  changes: BrokerConfigChange['changes'],
): Failure | undefined {
  const name = 'cordoned.log.dirs';
  const cordoned = settingIn(stored, name) ?? [];
  const isSubset = settingValue(name, changes.get(name) ?? '').every((dir) => cordoned.includes(dir));
  if (isSubset || !catalog.broker.has(name)) return undefined;
  // Kafka's message has two spaces.
  return failure(
    'INVALID_CONFIG',
    `When updating ${name} via controllers,  the new value must be a subset of the current configuration value.`,
  );
}

/** Whether brokers drop this stored value when they read it (`DynamicBrokerConfig.fromPersistentProps`). */
export function isIgnoredByBrokers(catalog: ConfigCatalog, name: string, text: string, isPerBroker: boolean): boolean {
  return checkNamesAndTypes(catalog, new Map([[name, text]]), isPerBroker) !== undefined;
}

function proposedConfigs({ brokerId, changes, state }: BrokerConfigChange): ConfigTexts {
  return changedTexts(brokerId === undefined ? state.clusterDefaultConfigs : state.brokerConfigs, changes);
}

/** `DynamicBrokerConfig.validate` for all dynamic configurations after the change. */
export function checkDynamicBrokerConfigs(
  catalog: ConfigCatalog,
  proposed: ConfigTexts,
  isPerBroker: boolean,
  state: BrokerConfigState,
): JavaException<string> | undefined {
  const failure = checkNamesAndTypes(catalog, proposed, isPerBroker);
  if (failure !== undefined) return failure;
  const after = isPerBroker
    ? overriddenConfigs(state.staticConfigs, state.clusterDefaultConfigs, proposed)
    : overriddenConfigs(state.staticConfigs, proposed, state.brokerConfigs);
  return checkBrokerConfigs(catalog, after) ?? checkReconfiguration(catalog, effectiveConfigs(state), after);
}

/** The broker's error for a failed check. Some releases hide the message of an exception that Kafka does not expect. */
function brokerRefusal(
  { rules }: ConfigCatalog,
  problem: JavaException<string>,
  brokerId: number | undefined,
): Failure {
  if (!isClientError(problem) && rules.unexpectedExceptionError === 'unknown-server-error')
    return failure('UNKNOWN_SERVER_ERROR');
  return toResponseError(rules.brokerError, problem, 'BROKER', brokerId === undefined ? '' : String(brokerId));
}

/**
 * `DynamicBrokerConfig.validateConfigs`. Unknown names are accepted, because plugins may have their own configurations.
 */
export function checkNamesAndTypes(
  catalog: ConfigCatalog,
  proposed: ConfigTexts,
  isPerBroker: boolean,
): JavaException<string> | undefined {
  const dynamic = new Set(catalog.dynamicBroker.names);
  const names = javaHashMapOrder([...proposed.keys()]);
  const staticNames = names.filter((name) => catalog.broker.has(name) && !dynamic.has(name));
  if (staticNames.length > 0)
    return configException(`Cannot update these configs dynamically: ${formatSet(catalog, staticNames)}`);
  const namesNeedingPrefix = names.filter((name) => dynamicSecurityNames.includes(name));
  if (namesNeedingPrefix.length > 0) {
    const text =
      catalog.rules.setFormat === 'scala'
        ? `HashSet(${scalaMutableOrder(namesNeedingPrefix, javaStringHash).join(', ')})`
        : formatSet(catalog, namesNeedingPrefix);
    return configException(
      `These security configs can be dynamically updated only per-listener using the listener prefix: ${text}`,
    );
  }
  const failure = checkTypes(catalog, proposed);
  if (failure !== undefined || isPerBroker) return failure;
  const perBroker = [
    ...names.filter((name) => catalog.dynamicBroker.perBroker.has(name)),
    ...names.filter((name) => {
      const baseName = withoutListenerPrefix(name);
      return baseName !== undefined && !catalog.rules.clusterLevelListenerConfigs.includes(baseName);
    }),
  ];
  if (perBroker.length === 0) return undefined;
  return configException(
    `Cannot update these configs at default cluster level, broker id must be specified: ` +
      `${formatSet(catalog, perBroker)}`,
  );
}

function formatSet({ rules }: ConfigCatalog, names: readonly string[]): string {
  return rules.setFormat === 'scala' ? scalaSetText(scalaSetOrder(names, javaStringHash)) : `[${names.join(', ')}]`;
}

/** `DynamicConfig.Broker.validate`. A name with a listener prefix is checked like the same name without it. */
function checkTypes(catalog: ConfigCatalog, proposed: ConfigTexts): JavaException<string> | undefined {
  const { names, checkOrder } = catalog.dynamicBroker;
  const texts = new Map([...proposed].map(([name, text]) => [withoutListenerPrefix(name) ?? name, text]));
  const proposedNames = names.filter((name) => texts.has(name));
  // Sort all names, not only the proposed ones, because the order of Scala's map depends on its size.
  const ordered =
    checkOrder === 'as-listed' || proposedNames.length < 2
      ? proposedNames
      : scalaMutableOrder(names, javaStringHash).filter((name) => texts.has(name));
  // Kafka checks the throttles first. They can only be set dynamically.
  for (const definition of catalog.dynamicOnlyBroker.values()) {
    const parsed = parseConfig(definition, texts.get(definition.name));
    if (!parsed.ok) return parsed.error;
  }
  for (const name of ordered) {
    const [definition, text] = [catalog.broker.get(name)!, texts.get(name)!];
    if (catalog.rules.refusesDynamicDuplicates && hasForbiddenDuplicates(definition, text))
      return configException(`Configuration '${name}' values must not be duplicated.`);
    const parsed = parseConfig(definition, text);
    if (!parsed.ok) return parsed.error;
  }
  return undefined;
}

function hasForbiddenDuplicates({ name, validator }: ConfigDefinition, text: string): boolean {
  // Kafka accepts duplicates in this one list.
  if (validator?.kind !== 'distinctList' || name === 'config.providers') return false;
  const items = text.split(',').map((item) => item.trim());
  return new Set(items).size < items.length;
}

/** `DynamicBrokerConfig.isPasswordConfig`. The name may have a listener's prefix. */
export function isPasswordSetting({ dynamicBroker, broker }: ConfigCatalog, name: string): boolean {
  return dynamicBroker.names.some((each) => name.endsWith(each) && broker.get(each)?.type === 'PASSWORD');
}

/**
 * Brokers with ZooKeeper encrypt dynamic passwords, and need a secret for that
 * (`DynamicBrokerConfig.toPersistentProps`).
 */
function passwordError(
  catalog: ConfigCatalog,
  proposed: ConfigTexts,
  { brokerId, state }: BrokerConfigChange,
): Failure | undefined {
  if (!catalog.rules.encryptsPasswords) return undefined;
  if (![...proposed.keys()].some((name) => isPasswordSetting(catalog, name))) return undefined;
  // This error comes from the code that stores the change, so it has the same format as an error for a topic.
  const refuse = (message: string): Failure =>
    toResponseError(
      catalog.rules.storingNodeErrorFormat,
      configException(message),
      'BROKER',
      brokerId === undefined ? '' : String(brokerId),
    );
  if (brokerId === undefined) return refuse('Password config can be defined only at broker level');
  return state.staticConfigs.has('password.encoder.secret')
    ? undefined
    : refuse('Password encoder secret not configured');
}

/** With ELR, min.insync.replicas must be set for the cluster and not per broker (`ConfigurationControlManager`). */
function minInsyncReplicasError(
  brokerId: number | undefined,
  changes: ReadonlyMap<string, string | null>,
): Failure | undefined {
  const change = changes.get('min.insync.replicas');
  if (change === undefined) return undefined;
  if (brokerId !== undefined)
    return failure('INVALID_CONFIG', 'Broker-level min.insync.replicas cannot be altered while ELR is enabled.');
  if (change === null)
    return failure('INVALID_CONFIG', 'Cluster-level min.insync.replicas cannot be removed while ELR is enabled.');
  return undefined;
}
