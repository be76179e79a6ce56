import { type Family, isBefore, type Release } from './images';
import type { Service, Sourced } from './services';

// These functions follow the start scripts of the images. They run nothing.

export type Settings = Map<string, Sourced>;

/** A container of Kafka before its script runs. */
export interface ScriptInput {
  readonly service: Service;
  readonly release: Release | undefined;
  readonly hostname: string;
  /** The settings of a mounted file, by its path in the container. Undefined if none is mounted there. */
  readonly mountedSettings: (path: string) => Settings | undefined;
  /** The port on the user's computer that leads to a port of the container. */
  readonly publishedPort: (target: number) => number | undefined;
}

/** What a script gives to Kafka. */
export interface ScriptResult {
  readonly settings: Settings;
  /** The id with which it formats the storage. Undefined if it is random, or if the node uses ZooKeeper. */
  readonly clusterId?: string | undefined;
  /** Why the script exits before Kafka starts. The texts are approximate. */
  readonly failure?: ScriptFailure | undefined;
}

/** The last words of a script, with the setting that it lacks. */
type ScriptFailure = Sourced & { readonly setting?: string };

export const imageScripts: Readonly<Record<Family, (input: ScriptInput) => ScriptResult>> = {
  confluent: (input) => confluent(input, input.service.environment),
  'confluent-local': confluentLocal,
  apache,
  bitnami,
  wurstmeister,
};

type Environment = Service['environment'];

const defaults = (values: Readonly<Record<string, string>>): Settings =>
  new Map(Object.entries(values).map(([name, value]) => [name, { value }]));

/** Variables for the JVM, the logs and the scripts themselves. */
const noSetting = /^KAFKA_(?:\w*OPTS|VERSION|HOME|JMX_\w+|(?:TOOLS_)?LOG4J_\w+|REST_\w+|CREATE_TOPICS\w*|\w+_COMMAND)$/;

function settingsOf(environment: Environment, prefix: string, nameOf: (dotted: string) => string): Settings {
  const variables = [...environment].filter(([name]) => name.startsWith(prefix) && !noSetting.test(name));
  return new Map(
    variables.map(([name, value]) => [nameOf(name.slice(prefix.length).toLowerCase().replaceAll('_', '.')), value]),
  );
}

const withEscapes = (dotted: string) => dotted.replaceAll('...', '-').replaceAll('..', '_');
const unchanged = (dotted: string) => dotted;

function firstMissing(environment: Environment, names: readonly string[]): ScriptFailure | undefined {
  const name = names.find((each) => !environment.get(each)?.value);
  if (name === undefined) return undefined;
  const setting = name === 'KAFKA_ADVERTISED_LISTENERS' && 'advertised.listeners';
  return { value: `${name} is required.`, ...(setting && { setting }) };
}

function rejected(environment: Environment, name: string, reason: string): Sourced | undefined {
  const variable = environment.get(name);
  return variable?.value ? { value: `${name} ${reason}`, line: variable.line } : undefined;
}

/** The checks that the scripts of Confluent and Apache share. They also look for the files, which we do not. */
function listenerFailure(environment: Environment): Sourced | undefined {
  if (environment.get('KAFKA_PROCESS_ROLES')?.value === 'controller')
    return rejected(environment, 'KAFKA_ADVERTISED_LISTENERS', 'is not supported on a KRaft controller.');
  const advertised = environment.get('KAFKA_ADVERTISED_LISTENERS')?.value ?? '';
  const forSsl = ['KAFKA_SSL_KEYSTORE_FILENAME', 'KAFKA_SSL_KEY_CREDENTIALS', 'KAFKA_SSL_KEYSTORE_CREDENTIALS'];
  return firstMissing(environment, [
    ...(advertised.includes('SSL://') ? forSsl : []),
    ...(advertised.split('://').slice(0, -1).join().includes('SASL_') ? ['KAFKA_OPTS'] : []),
  ]);
}

/** Without KAFKA_LISTENERS, each advertised listener is bound on all addresses. */
function withDerivedListeners(environment: Environment): Settings {
  const settings = settingsOf(environment, 'KAFKA_', withEscapes);
  const advertised = settings.get('advertised.listeners');
  if (!advertised?.value) settings.delete('advertised.listeners');
  else if (!settings.get('listeners')?.value)
    settings.set('listeners', { value: advertised.value.replace(/:\/\/[^:]*:/g, '://0.0.0.0:') });
  return settings;
}

function confluent({ release }: ScriptInput, environment: Environment): ScriptResult {
  const settings = new Map([...defaults({ 'log.dirs': '/var/lib/kafka/data' }), ...withDerivedListeners(environment)]);
  const roles = environment.get('KAFKA_PROCESS_ROLES')?.value;
  const usesKraft = !isBefore(release, 4, 0) || (Boolean(roles) && !isBefore(release, 3, 4));
  const required = [
    ...(usesKraft ? ['KAFKA_PROCESS_ROLES', 'CLUSTER_ID'] : ['KAFKA_ZOOKEEPER_CONNECT']),
    ...(roles === 'controller' ? [] : ['KAFKA_ADVERTISED_LISTENERS']),
  ];
  const deprecated = ['KAFKA_ADVERTISED_PORT', 'KAFKA_ADVERTISED_HOST', 'KAFKA_HOST', 'KAFKA_PORT']
    .map((name) => rejected(environment, name, 'is deprecated. Please use KAFKA_ADVERTISED_LISTENERS instead.'))
    .find(Boolean);
  const failure = firstMissing(environment, required) ?? deprecated ?? listenerFailure(environment);
  return { settings, clusterId: environment.get('CLUSTER_ID')?.value, failure };
}

function confluentLocal(input: ScriptInput): ScriptResult {
  const preset = defaults({
    CLUSTER_ID: '4L6g3nShT-eMCtK--X86sw',
    KAFKA_NODE_ID: '1',
    KAFKA_PROCESS_ROLES: 'broker,controller',
    KAFKA_LISTENERS: 'PLAINTEXT://localhost:29092,CONTROLLER://localhost:29093,PLAINTEXT_HOST://0.0.0.0:9092',
    KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092',
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT',
    KAFKA_INTER_BROKER_LISTENER_NAME: 'PLAINTEXT',
    KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
    KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:29093',
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1',
    KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: '1',
    KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: '1',
    KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: '0',
    KAFKA_LOG_DIRS: '/tmp/kraft-combined-logs',
  });
  return confluent(input, new Map([...preset, ...[...input.service.environment].filter(([, { value }]) => value)]));
}

/** The lines of Kafka's own server.properties that differ from the defaults and matter to the simulation. */
const stockSettings = {
  'offsets.topic.replication.factor': '1',
  'transaction.state.log.replication.factor': '1',
  'transaction.state.log.min.isr': '1',
};
const stockWithZooKeeper = { ...stockSettings, 'group.initial.rebalance.delay.ms': '0' };
const stockProtocols =
  'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL';
const stockCombinedNode = {
  ...stockSettings,
  'process.roles': 'broker,controller',
  'node.id': '1',
  'controller.quorum.voters': '1@localhost:9093',
  listeners: 'PLAINTEXT://:9092,CONTROLLER://:9093',
  'advertised.listeners': 'PLAINTEXT://localhost:9092',
  'inter.broker.listener.name': 'PLAINTEXT',
  'controller.listener.names': 'CONTROLLER',
  'listener.security.protocol.map': stockProtocols,
  'log.dirs': '/tmp/kraft-combined-logs',
};

function apache({ service: { environment }, mountedSettings }: ScriptInput): ScriptResult {
  const own = new Map([
    ...(mountedSettings('/mnt/shared/config/server.properties') ?? []),
    ...withDerivedListeners(environment),
  ]);
  // One setting is enough to discard the whole stock file.
  const settings =
    own.size > 0 ? own : (mountedSettings('/etc/kafka/docker/server.properties') ?? defaults(stockCombinedNode));
  const withoutRoles = { value: 'Formatting is only supported for clusters in KRaft mode. Set KAFKA_PROCESS_ROLES.' };
  return {
    settings,
    clusterId: environment.get('CLUSTER_ID')?.value || '5L6g3nShT-eMCtK--X86sw',
    failure: listenerFailure(environment) ?? (settings.get('process.roles')?.value ? undefined : withoutRoles),
  };
}

/** The settings that Bitnami's script also reads from a variable without CFG_. Such a variable wins. */
const bitnamiAliases: ReadonlySet<string> = new Set(
  `advertised.listeners auto.create.topics.enable broker.id controller.quorum.voters default.replication.factor
  delete.topic.enable inter.broker.listener.name listener.security.protocol.map listeners log.dirs
  log.flush.interval.messages log.flush.interval.ms log.message.format.version log.retention.bytes log.retention.hours
  log.segment.bytes message.max.bytes node.id num.io.threads num.network.threads num.partitions
  num.recovery.threads.per.data.dir offsets.topic.replication.factor socket.receive.buffer.bytes
  socket.request.max.bytes socket.send.buffer.bytes transaction.state.log.min.isr
  transaction.state.log.replication.factor zookeeper.connect zookeeper.connection.timeout.ms`.split(/\s+/),
);

function bitnami({ service: { environment }, release, mountedSettings }: ScriptInput): ScriptResult {
  const variable = (name: string) => environment.get(name)?.value || undefined;
  const clusterId = variable('KAFKA_KRAFT_CLUSTER_ID') ?? variable('KAFKA_CLUSTER_ID');
  const mounted =
    mountedSettings('/bitnami/kafka/config/server.properties') ??
    mountedSettings('/opt/bitnami/kafka/config/server.properties');
  if (mounted) return { settings: mounted, clusterId };
  const aliased = [...settingsOf(environment, 'KAFKA_', unchanged)].filter(
    ([name]) => bitnamiAliases.has(name) || name === 'process.roles',
  );
  const own = new Map(
    [...settingsOf(environment, 'KAFKA_CFG_', unchanged), ...aliased].filter(([, { value }]) => value),
  );
  const usesKraft = own.has('process.roles');
  const stock = usesKraft ? stockSettings : { ...stockWithZooKeeper, 'broker.id': '-1' };
  const settings = new Map([...defaults({ ...stock, 'log.dirs': '/bitnami/kafka/data' }), ...own]);
  if (usesKraft && !own.has('node.id') && own.has('broker.id')) settings.set('node.id', own.get('broker.id')!);
  // Tags were rebuilt with newer scripts, so a check applies only if every script of that release has it.
  const allowsPlaintext = /^(?:yes|true|1)$/i.test(variable('ALLOW_PLAINTEXT_LISTENER') ?? '');
  const isSecured = /SSL|SASL/.test(
    `${own.get('listeners')?.value} ${own.get('listener.security.protocol.map')?.value}`,
  );
  if (isBefore(release, 3, 2) && !allowsPlaintext && !isSecured)
    return { settings, failure: { value: 'A PLAINTEXT listener needs ALLOW_PLAINTEXT_LISTENER=yes.' } };
  if (usesKraft || (own.has('zookeeper.connect') && isBefore(release, 4, 0))) return { settings, clusterId };
  // The scripts of spring 2023 start a combined node by default.
  if (allowsPlaintext && !isBefore(release, 3, 2) && isBefore(release, 3, 6))
    return {
      settings: new Map([...defaults(stockCombinedNode), ...settings, ['broker.id', { value: '1' }]]),
      clusterId,
    };
  const choice = isBefore(release, 4, 0) ? ' or KAFKA_CFG_ZOOKEEPER_CONNECT' : '';
  return { settings, failure: { value: `KAFKA_CFG_PROCESS_ROLES${choice} is required.` } };
}

function wurstmeister({ service, hostname, publishedPort }: ScriptInput): ScriptResult {
  const { environment, mounts } = service;
  const own = [...settingsOf(environment, 'KAFKA_', unchanged)].filter(([, { value }]) => value);
  const stock = { ...stockWithZooKeeper, 'broker.id': '-1', port: '9092', 'log.dirs': `/kafka/kafka-logs-${hostname}` };
  const settings = new Map([...defaults(stock), ...own]);
  const hostCommand = environment.get('HOSTNAME_COMMAND');
  const port = publishedPort(Number(settings.get('port')!.value));
  const hasListeners = settings.has('listeners') || settings.has('advertised.listeners');
  // These commands usually print an address of the user's computer, and the published port.
  for (const [name, setting] of settings) {
    const value = setting.value.replaceAll('_{HOSTNAME_COMMAND}', dockerHost).replaceAll('_{PORT_COMMAND}', `${port}`);
    settings.set(name, { ...setting, value });
  }
  if (hostCommand && !hasListeners && !settings.has('advertised.host.name'))
    settings.set('advertised.host.name', { ...hostCommand, value: dockerHost });
  const asksDocker = mounts.some(({ target }) => target === '/var/run/docker.sock');
  if (asksDocker && port !== undefined && !hasListeners && !settings.has('advertised.port'))
    settings.set('advertised.port', { value: String(port) });
  const hasHost = settings.has('advertised.host.name') || hostCommand;
  const required = ['KAFKA_ZOOKEEPER_CONNECT', ...(hasHost ? [] : ['KAFKA_LISTENERS'])];
  return { settings, failure: firstMissing(environment, required) };
}

/** The user's computer in Docker's default network. Both containers and the computer itself reach this address. */
export const dockerHost = '172.17.0.1';
