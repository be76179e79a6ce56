import { illegalArgument, type JavaException } from '../../../base/jvm/exception';
import { javaStringHash } from '../../../base/jvm/hashOrder';
import { parseJavaInt } from '../../../base/jvm/numbers';
import { scalaSetOrder } from '../../../base/jvm/scalaOrder';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import { err, ok, type Result } from '../../../base/result';
import { listenersOfOldSettings } from '../../model/oldAddresses';
import { brokerValue } from './brokerConfigState';
import type { ConfigValue } from './checkConfigValue';
import { blame, configException, requirementFailed } from './configFailure';
import type { ConfigTexts } from './configValue';

// In this file, `texts` are a broker's unparsed configuration values by name. `catalog` has the release's definitions
// of all configurations.

/** The security protocols, in the order of their ids. */
export const securityProtocols: readonly string[] = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];

interface Endpoint {
  readonly listener: string;
  readonly host: string;
  readonly port: number;
}

type Parsed<T> = Result<T, JavaException<string>>;

/**
 * Parses "a:b,c:d" like `CoreUtils.parseCsvMap` and `Csv.parseCsvMap`. Each pair is split at its last colon.
 */
export function parsePairs(configName: string, text: string): Parsed<ReadonlyMap<string, string>> {
  const pairs = new Map<string, string>();
  for (const pair of text === '' ? [] : text.split(/\s*,\s*/)) {
    const colon = pair.lastIndexOf(':');
    // Without a colon, Kafka calls String.substring(0, -1). The text "begin 0, end -1" is Java's message for that.
    if (colon < 0)
      return err(
        blame(
          illegalArgument(
            `Error parsing configuration property '${configName}': begin 0, end -1, length ${pair.length}`,
          ),
          configName,
        ),
      );
    pairs.set(pair.slice(0, colon).trim(), pair.slice(colon + 1).trim());
  }
  return ok(pairs);
}

/** Security protocols by listener, upper case. */
function listenerProtocols(catalog: ConfigCatalog, texts: ConfigTexts): Parsed<ReadonlyMap<string, string>> {
  const name = 'listener.security.protocol.map';
  const pairs = parsePairs(name, String(brokerValue(catalog, texts, name)));
  if (!pairs.ok) return pairs;
  const protocols = new Map<string, string>();
  for (const [listener, protocol] of pairs.value) {
    if (!securityProtocols.includes(protocol.toUpperCase())) {
      return err(blame(configException(`Invalid security protocol \`${protocol}\` defined in ${name}`), name));
    }
    protocols.set(listener.toUpperCase(), protocol.toUpperCase());
  }
  // Without a map and without secure listeners, KRaft assumes PLAINTEXT for the controller's listeners.
  if (texts.has('process.roles') && !texts.has(name) && !/(?:^|,)\s*(?:SSL|SASL)/i.test(texts.get('listeners') ?? '')) {
    for (const listener of parseUpperCaseNames(brokerValue(catalog, texts, 'controller.listener.names'))) {
      if (!protocols.has(listener)) protocols.set(listener, 'PLAINTEXT');
    }
  }
  return ok(protocols);
}

/**
 * Parses `listeners` or `advertised.listeners` (listenerListToEndPoints).
 * Advertised listeners may share a port.
 */
function parseEndpoints(
  value: ConfigValue,
  protocols: ReadonlyMap<string, string>,
  name: 'listeners' | 'advertised.listeners',
): Parsed<readonly Endpoint[]> {
  const items =
    typeof value === 'string'
      ? value.split(/\s*,\s*/).filter((item) => item !== '')
      : ((value ?? []) as readonly string[]);
  const valueText = typeof value === 'string' ? value : `[${items.join(', ')}]`;
  const parseError = (reason: string): Parsed<never> =>
    err(blame(illegalArgument(`Error creating broker listeners from '${valueText}': ${reason}`), name));
  const endpoints: Endpoint[] = [];
  for (const item of items) {
    const match = /^(.*):\/\/\[?([0-9a-zA-Z\-%._:]*)\]?:(-?[0-9]+)$/.exec(item);
    const port = match && parseJavaInt(match[3]!);
    if (!match || !port) return parseError(`Unable to parse ${item} to a broker endpoint`);
    if (!port.ok) return parseError(port.error.message);
    const listener = match[1]!.toUpperCase();
    if (!protocols.has(listener)) return parseError(`No security protocol defined for listener ${listener}`);
    endpoints.push({ listener, host: match[2]!, port: port.value });
  }
  // In Kafka 4 the value is a list, and a duplicate is reported like a parse error.
  const duplicateError = (reason: string): Parsed<never> =>
    typeof value === 'string' ? err(blame(requirementFailed(reason), name)) : parseError(reason);
  const ports = endpoints.map(({ port }) => port).filter((port) => port !== 0);
  if (new Set(endpoints.map(({ listener }) => listener)).size < endpoints.length) {
    return duplicateError(`Each listener must have a different name, listeners: ${valueText}`);
  }
  if (name === 'listeners' && new Set(ports).size < ports.length)
    return duplicateError(`Each listener must have a different port, listeners: ${valueText}`);
  return ok(endpoints);
}

/** Checks those requirements of `KafkaConfig` for listeners that a dynamic change can violate. */
export function checkListeners(catalog: ConfigCatalog, texts: ConfigTexts): JavaException<string> | undefined {
  const protocols = listenerProtocols(catalog, texts);
  if (!protocols.ok) return protocols.error;
  const old = catalog.broker.has('port') ? listenersOfOldSettings(Object.fromEntries(texts)) : {};
  const value = brokerValue(catalog, texts, 'listeners') ?? old.listeners ?? 'PLAINTEXT://:9092';
  const listeners = parseEndpoints(value, protocols.value, 'listeners');
  if (!listeners.ok) return listeners.error;
  const advertisedValue = brokerValue(catalog, texts, 'advertised.listeners') ?? old['advertised.listeners'] ?? value;
  const advertised = parseEndpoints(advertisedValue, protocols.value, 'advertised.listeners');
  if (!advertised.ok) return advertised.error;
  const controllerNames = parseUpperCaseNames(brokerValue(catalog, texts, 'controller.listener.names'));
  // Only KRaft nodes have process.roles.
  const nameWithoutProtocol = texts.has('process.roles')
    ? controllerNames.find((name) => !protocols.value.has(name))
    : undefined;
  if (nameWithoutProtocol !== undefined) {
    return blame(
      configException(
        `Controller listener with name ${nameWithoutProtocol} defined in controller.listener.names ` +
          'not found in listener.security.protocol.map  (an explicit security mapping for each controller listener ' +
          'is required if listener.security.protocol.map is non-empty, ' +
          'or if there are security protocols other than PLAINTEXT in use)',
      ),
      'controller.listener.names',
      'listener.security.protocol.map',
    );
  }
  const interBroker = interBrokerListener(catalog, texts);
  if (texts.has('inter.broker.listener.name') && !protocols.value.has(interBroker))
    return blame(
      configException(
        `Listener with name ${interBroker} defined in inter.broker.listener.name not found in ` +
          'listener.security.protocol.map.',
      ),
      'inter.broker.listener.name',
      'listener.security.protocol.map',
    );
  return checkAdvertised(advertised.value, listeners.value, interBroker);
}

function checkAdvertised(
  advertised: readonly Endpoint[],
  listeners: readonly Endpoint[],
  interBroker: string,
): JavaException<string> | undefined {
  const advertisedNames = namesInScalaOrder(advertised);
  const names = namesInScalaOrder(listeners);
  if (!advertisedNames.includes(interBroker)) {
    return blame(
      requirementFailed(
        'inter.broker.listener.name must be a listener name defined in advertised.listeners. ' +
          `The valid options based on currently configured listeners are ${advertisedNames.join(',')}`,
      ),
      'inter.broker.listener.name',
      'advertised.listeners',
      'listeners',
    );
  }
  if (!advertisedNames.every((name) => names.includes(name))) {
    return blame(
      requirementFailed(
        'advertised.listeners listener names must be equal to or a subset of the ones defined in listeners. ' +
          `Found ${advertisedNames.join(',')}. ` +
          `The valid options based on the current configuration are ${names.join(',')}`,
      ),
      'advertised.listeners',
      'listeners',
    );
  }
  if (advertised.some(({ host }) => host === '0.0.0.0')) {
    return blame(
      requirementFailed(
        'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.',
      ),
      'advertised.listeners',
    );
  }
  return undefined;
}

/** Checks a change of listeners on a running broker (`DynamicListenerConfig.validateReconfiguration`). */
export function checkListenerChange(
  catalog: ConfigCatalog,
  before: ConfigTexts,
  after: ConfigTexts,
): JavaException<string> | undefined {
  const oldProtocols = listenerProtocols(catalog, before);
  const newProtocols = listenerProtocols(catalog, after);
  if (!oldProtocols.ok || !newProtocols.ok) return undefined;
  const keptListeners = listenerNames(catalog, after).filter((name) => listenerNames(catalog, before).includes(name));
  const changedListener = keptListeners.find((name) => oldProtocols.value.get(name) !== newProtocols.value.get(name));
  if (changedListener !== undefined)
    return configException(
      `Security protocol cannot be updated for existing listener ListenerName(${changedListener})`,
    );
  // With KRaft, advertised listeners cannot change while the broker runs.
  if (
    catalog.rules.hasStaticAdvertisedListeners &&
    advertisedText(catalog, before) !== advertisedText(catalog, after)
  ) {
    return configException('Advertised listeners cannot be altered when using a Raft-based metadata quorum.');
  }
  return undefined;
}

/** The names of a broker's listeners, in upper case. */
export function listenerNames(catalog: ConfigCatalog, texts: ConfigTexts): readonly string[] {
  const value = brokerValue(catalog, texts, 'listeners') ?? 'PLAINTEXT://:9092';
  const items = typeof value === 'string' ? value.split(/\s*,\s*/) : (value as readonly string[]);
  return items.map((item) => item.slice(0, item.indexOf('://')).toUpperCase());
}

function advertisedText(catalog: ConfigCatalog, texts: ConfigTexts): string {
  return String(brokerValue(catalog, texts, 'advertised.listeners') ?? brokerValue(catalog, texts, 'listeners'));
}

function interBrokerListener(catalog: ConfigCatalog, texts: ConfigTexts): string {
  const name =
    brokerValue(catalog, texts, 'inter.broker.listener.name') ??
    brokerValue(catalog, texts, 'security.inter.broker.protocol');
  return String(name).toUpperCase();
}

function parseUpperCaseNames(value: ConfigValue): readonly string[] {
  const items = typeof value === 'string' ? value.split(',') : ((value ?? []) as readonly string[]);
  return items.map((item) => item.trim().toUpperCase()).filter((item) => item !== '');
}

/** The names of the listeners in the order of a Scala Set, because Kafka's messages list them in this order. */
function namesInScalaOrder(endpoints: readonly Endpoint[]): readonly string[] {
  return scalaSetOrder([...new Set(endpoints.map(({ listener }) => listener))], javaStringHash);
}
