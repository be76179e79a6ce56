import type { JavaException } from '../../../base/jvm/exception';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import { settingIn } from '../../../base/profiles/settingValues';
import type { ClusterNode } from '../../model/cluster';
import { addressConfigs, controllerListenerNames, parseListeners } from '../../model/listeners';
import { maxConfiguredId } from '../zookeeper/generatedIds';
import { checkServerProperties } from './checkServerProperties';
import { blame, configException, requirementFailed } from './configFailure';
import { parseConfigs } from './configValue';

type Properties = ClusterNode['properties'];

/** node.id or broker.id; -1 if the file has neither. */
export function configuredId(properties: Properties): number {
  return Number(properties['node.id'] ?? properties['broker.id'] ?? -1);
}

function processRoles(properties: Properties): readonly string[] {
  return properties['process.roles']?.match(/[^,\s]+/g) ?? [];
}

export function roleIn(properties: Properties): ClusterNode['role'] {
  const roles = processRoles(properties);
  if (!roles.includes('controller')) return 'broker';
  return roles.includes('broker') ? 'combined' : 'controller';
}

/** A voter in controller.quorum.voters, such as 1@localhost:9093. */
export interface ListedVoter {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

const voterPattern = /^(\d{1,10})@(.*):(\d{1,5})$/;

const voterTexts = (properties: Properties): readonly string[] =>
  properties['controller.quorum.voters']?.match(/[^,\s]+/g) ?? [];

/** The voters of a static quorum. The file must be valid. */
export function listedVoters(properties: Properties): readonly ListedVoter[] {
  return voterTexts(properties).map((text) => {
    const [, id, host, port] = voterPattern.exec(text)!;
    return { id: Number(id), host: host!, port: Number(port) };
  });
}

/** The first error that KafkaConfig finds in a user's complete properties file, for a node of any role. */
export function checkNodeFile(catalog: ConfigCatalog, properties: Properties): JavaException<string> | undefined {
  const parsed = parseConfigs(catalog.broker, withIdSynonyms(properties));
  if (!parsed.ok) return parsed.error;
  const { 'node.id': nodeId, 'broker.id': brokerId } = properties;
  const usesKraft = processRoles(properties).length > 0;
  if (!usesKraft && !catalog.broker.has('zookeeper.connect'))
    return blame(
      configException('Missing required configuration "process.roles" which has no default value.'),
      'process.roles',
    );
  if (nodeId !== undefined && brokerId !== undefined && Number(nodeId) !== Number(brokerId))
    return blame(configException('You must set `node.id` to the same value as `broker.id`.'), 'node.id', 'broker.id');
  const modeFailure = usesKraft
    ? (checkQuorum(catalog, properties) ?? checkRoles(properties))
    : checkZooKeeper(properties);
  return modeFailure ?? checkServerProperties(catalog, brokerTexts(properties));
}

/** Kafka copies node.id to broker.id, or the other way round, before it parses the file (populateSynonyms). */
function withIdSynonyms(properties: Properties): ReadonlyMap<string, string> {
  const id = properties['node.id'] ?? properties['broker.id'];
  return new Map(Object.entries({ ...(id !== undefined && { 'node.id': id, 'broker.id': id }), ...properties }));
}

/** The settings for the checks of brokers. A separate controller has no broker listener, so it gets the default. */
function brokerTexts(properties: Properties): ReadonlyMap<string, string> {
  const texts = new Map(Object.entries(properties));
  if (roleIn(properties) !== 'controller') return texts;
  for (const name of addressConfigs) texts.delete(name);
  return texts;
}

function checkZooKeeper(properties: Properties): JavaException<string> | undefined {
  if (properties['zookeeper.connect'] === undefined)
    return blame(
      configException('Missing required configuration `zookeeper.connect` which has no default value.'),
      'zookeeper.connect',
    );
  const id = configuredId(properties);
  if (settingIn(properties, 'broker.id.generation.enable') === false)
    return id >= 0 ? undefined : blame(requirementFailed('broker.id must be greater than or equal to 0'), 'broker.id');
  if (id >= -1 && id <= maxConfiguredId(properties)) return undefined;
  return blame(
    requirementFailed('broker.id must be greater than or equal to -1 and not greater than reserved.broker.max.id'),
    'broker.id',
    'reserved.broker.max.id',
  );
}

function checkQuorum(catalog: ConfigCatalog, properties: Properties): JavaException<string> | undefined {
  const unknownRole = processRoles(properties).find((role) => role !== 'broker' && role !== 'controller');
  if (unknownRole !== undefined)
    return configException(`Unknown process role '${unknownRole}' (only 'broker' and 'controller' are allowed roles)`);
  if (configuredId(properties) < 0) {
    if (!catalog.broker.has('zookeeper.connect'))
      return blame(configException('Missing required configuration "node.id" which has no default value.'), 'node.id');
    const message =
      'Missing configuration `node.id` which is required when `process.roles` is defined (i.e. when running in ' +
      'KRaft mode).';
    return blame(configException(message), 'node.id', 'process.roles');
  }
  const malformed = voterTexts(properties).find((text) => !voterPattern.test(text));
  if (malformed !== undefined) return blame(configException(voterProblem(malformed)), 'controller.quorum.voters');
  if (voterTexts(properties).length > 0 || settingIn(properties, 'controller.quorum.bootstrap.servers')?.length)
    return undefined;
  return blame(
    configException(
      'If using process.roles, either controller.quorum.bootstrap.servers must contain the set of bootstrap ' +
        'controllers or controller.quorum.voters must contain a parseable set of controllers.',
    ),
    'process.roles',
    'controller.quorum.bootstrap.servers',
    'controller.quorum.voters',
  );
}

/** The error for an entry of controller.quorum.voters that is malformed (QuorumConfig.parseVoterConnections). */
function voterProblem(entry: string): string {
  const form = 'controller.quorum.voters. Each entry should be in the form `{id}@{host}:{port}`.';
  const [id = '', address, ...rest] = entry.replace(/@+$/, '').split('@');
  if (address === undefined || rest.length > 0) return `Invalid configuration value for ${form}`;
  if (!/^\d{1,10}$/.test(id)) return `Failed to parse voter ID as an integer from ${id}`;
  return `Failed to parse host name from entry ${entry} for the configuration ${form}`;
}

/** The node's id and listeners must fit its roles. */
function checkRoles(properties: Properties): JavaException<string> | undefined {
  const id = configuredId(properties);
  const role = roleIn(properties);
  const voterIds = listedVoters(properties).map((voter) => voter.id);
  const voters = `the set of voters controller.quorum.voters=Set(${voterIds.join(', ')})`;
  const names = controllerListenerNames(properties);
  const bound = parseListeners(properties.listeners ?? 'PLAINTEXT://:9092').map(({ name }) => name);
  const boundCount = names.filter((name) => bound.includes(name)).length;
  const advertised = parseListeners(properties['advertised.listeners'] ?? '').map(({ name }) => name);
  const advertisedCount = names.filter((name) => advertised.includes(name) || bound.includes(name)).length;
  const ifRoles = 'If process.roles contains';
  const inListeners = "appearing in the 'listeners' configuration when running";
  const ofVoters = ['process.roles', 'controller.quorum.voters'];
  const ofNames = ['controller.listener.names', 'listeners'];
  const requirements: readonly (readonly [isMet: boolean, message: string, settings: readonly string[]])[] =
    role === 'broker'
      ? [
          [
            !voterIds.includes(id),
            `${ifRoles} just the 'broker' role, the node id ${id} must not be included in ${voters}`,
            ofVoters,
          ],
          [
            names.length > 0,
            'controller.listener.names must contain at least one value when running KRaft with just the broker role',
            ['controller.listener.names'],
          ],
          [
            boundCount === 0,
            `controller.listener.names must not contain a value ${inListeners} KRaft with just the broker role`,
            ofNames,
          ],
        ]
      : [
          [
            role === 'combined' || advertisedCount === bound.length,
            'The listeners config must only contain KRaft controller listeners from controller.listener.names ' +
              'when process.roles=controller',
            ['listeners', 'controller.listener.names', 'process.roles'],
          ],
          [
            voterIds.length === 0 || voterIds.includes(id),
            `${ifRoles} the 'controller' role, the node id ${id} must be included in ${voters}`,
            ofVoters,
          ],
          [
            advertisedCount > 0,
            `controller.listener.names must contain at least one value ${inListeners} the KRaft controller role`,
            ofNames,
          ],
          [
            boundCount === names.length,
            `controller.listener.names must only contain values ${inListeners} the KRaft controller role`,
            ofNames,
          ],
        ];
  const unmet = requirements.find(([isMet]) => !isMet);
  return unmet && blame(requirementFailed(unmet[1]), ...unmet[2]);
}
