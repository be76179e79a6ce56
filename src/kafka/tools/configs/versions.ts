import { factsByRelease, releases } from '../../../base/profiles/releases';
import type { CallOption } from '../../../base/typedCall';
import type { CommandLine } from '../../parsing/commandLine';
import { defaultOptions, flag, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const commonOptions = [
  ...defaultOptions,
  text('add-config', '', 'Configurations to set: k1=v1,k2=[v1,v2],k3=v3.'),
  text('add-config-file', '', 'Properties file with configurations to set.'),
  flag('all', 'Show all configurations, static ones too.'),
  flag('alter', 'Change configurations of an entity.'),
  text('bootstrap-server', 'server to connect to', 'Brokers to connect to.'),
  text('broker', '', 'Id of a broker.'),
  flag('broker-defaults', 'The defaults of all brokers.'),
  text('broker-logger', '', 'Id of a broker, for its log levels.'),
  text('client', '', 'Id of a client.'),
  flag('client-defaults', 'The defaults of all clients.'),
  text('command-config', 'command config property file', 'Properties file for the admin client.'),
  text('delete-config', '', 'Names of configurations to remove: k1,k2.', { separator: ',' }),
  flag('describe', 'Show configurations of an entity.'),
  flag('entity-default', 'The default entity of the given type.'),
  text('entity-name', '', 'Name of an entity of the given type.'),
  text('entity-type', '', 'Type of entity, such as topics or brokers.'),
  text('ip', '', 'An IP address.'),
  flag('ip-defaults', 'The defaults of all IP addresses.'),
  text('topic', '', 'Name of a topic.'),
  text('user', '', 'Name of a user.'),
  flag('user-defaults', 'The defaults of all users.'),
] as const;

const zookeeperOptions = [
  ...commonOptions,
  flag('force', 'Does nothing; kept for old scripts.'),
  text('zk-tls-config-file', 'ZooKeeper TLS configuration', 'Properties file with the TLS settings for ZooKeeper.'),
  text('zookeeper', 'urls', 'DEPRECATED: connect to ZooKeeper directly.'),
] as const;

const controllerOption = text('bootstrap-controller', 'controller to connect to', 'Controllers to connect to.');

const optionsWithoutZooKeeper = [
  ...commonOptions,
  controllerOption,
  text('client-metrics', '', 'Name of a subscription to client metrics.'),
  text('group', '', 'Id of a group.'),
] as const;

export type OptionName = (typeof zookeeperOptions | typeof optionsWithoutZooKeeper)[number]['name'];
export type Line = CommandLine<OptionName>;

/**
 * Differences between the releases of kafka-configs: checks of the connection options (ConfigCommandOptions.checkArgs),
 * and messages.
 */
export interface ConfigsVersion {
  readonly options: readonly (typeof zookeeperOptions | typeof optionsWithoutZooKeeper)[number][];
  /** The first line of the help text. */
  readonly about: string;
  readonly checkConnection: (line: Line) => void;
  readonly checkEntityTypes: (line: Line, types: readonly string[]) => void;
  /** --describe refuses --entity-default for entity types that have no default entity. */
  readonly refusesUnsupportedEntityDefault: boolean;
  /** The first words of messages about a missing entity name. */
  readonly missingNameMessageStart: 'an entity' | 'An entity';
  /** The message for an --add-config entry that is not "key=value". */
  readonly invalidPairMessage: string;
  /** The tool is written in Scala. Its messages have "requirement failed: ", and the class names of collections. */
  readonly isScala: boolean;
  /** The tool counts the names before it creates its client, and checks a topic's name before it prints a title. */
  readonly checksNamesFirst: boolean;
  /** Valid names of configurations. Undefined if the tool leaves this check to the cluster. */
  readonly configNamePattern: RegExp | undefined;
  /** Options that select one entity, such as --topic, each with its entity type. */
  readonly entityOptions: readonly (readonly [OptionName, string])[];
  /** The tool prints configurations sorted by name. If false, it uses the order of a hash map. */
  readonly sortsEntries: boolean;
  /** --alter sends all dynamic configurations of a broker, not only the changes (older releases). */
  readonly replacesAllBrokerConfigs: boolean;
  /** The tool refuses to delete a configuration that is not set. */
  readonly checksDeletions: boolean;
  /** An invalid topic name is reported in one line, like an invalid configuration (since 4.0). */
  readonly printsInvalidTopicInOneLine: boolean;
  /** --describe first checks that the entity exists (since 4.0). */
  readonly checksEntityExists: boolean;
  /** With --zookeeper, only configurations that brokers need before they start can be read and changed (since 3.0). */
  readonly restrictsZooKeeperAccess: boolean;
}

export const defaultEntityFlags = [
  ['client-defaults', 'clients'],
  ['user-defaults', 'users'],
  ['broker-defaults', 'brokers'],
  ['ip-defaults', 'ips'],
] as const;

const commonEntityOptions = [
  ['topic', 'topics'],
  ['client', 'clients'],
  ['user', 'users'],
  ['broker', 'brokers'],
  ['broker-logger', 'broker-loggers'],
  ['ip', 'ips'],
] as const;

const commonTypes = ['topics', 'clients', 'users', 'brokers', 'ips'];

function requireTypes(
  line: Line,
  types: readonly string[],
  allowed: readonly string[],
  separator: string,
  connectionOptionText: string,
): void {
  for (const type of types) {
    if (allowed.includes(type)) continue;
    line.illegalArgument(
      `Invalid entity type ${type}, the entity type must be one of ${allowed.join(separator)} with ` +
        `${connectionOptionText} argument`,
    );
  }
}

const serverOptionsText = 'a --bootstrap-server or --bootstrap-controller';

function checkWithoutZooKeeper(allowed: readonly string[]): ConfigsVersion['checkEntityTypes'] {
  return (line, types) => {
    if (line.countGiven('bootstrap-server', 'bootstrap-controller') === 0)
      line.illegalArgument('Either --bootstrap-server or --bootstrap-controller must be specified.');
    requireTypes(line, types, allowed, ', ', serverOptionsText);
  };
}

/** The differences by release. Each release lists only the fields that it changes. The typo "boostrap" is Kafka's. */
export const versions = factsByRelease<ConfigsVersion>({
  '2.8': {
    options: zookeeperOptions,
    about: 'This tool helps to manipulate and describe entity config for a topic, client, user, broker or ip',
    checkEntityTypes: (line, types) => {
      if (line.has('bootstrap-server'))
        requireTypes(line, types, [...commonTypes, 'broker-loggers'], ',', 'the --bootstrap-server');
      else requireTypes(line, types, commonTypes, ',', 'the --zookeeper');
    },
    checkConnection: (line) => {
      const connectionCount = line.countGiven('bootstrap-server', 'zookeeper');
      if (connectionCount === 0)
        line.illegalArgument('One of the required --bootstrap-server or --zookeeper arguments must be specified');
      if (connectionCount > 1) line.illegalArgument('Only one of --bootstrap-server or --zookeeper must be specified');
      if (line.has('all') && line.has('zookeeper'))
        line.illegalArgument('--bootstrap-server must be specified for --all');
    },
    refusesUnsupportedEntityDefault: false,
    missingNameMessageStart: 'an entity',
    invalidPairMessage: 'all configs to be added must be in the format "key=val".',
    isScala: true,
    checksNamesFirst: false,
    configNamePattern: undefined,
    entityOptions: commonEntityOptions,
    sortsEntries: false,
    replacesAllBrokerConfigs: true,
    checksDeletions: true,
    printsInvalidTopicInOneLine: false,
    checksEntityExists: false,
    restrictsZooKeeperAccess: false,
  },
  '3.0': { restrictsZooKeeperAccess: true },
  '3.9': {
    options: [...zookeeperOptions, controllerOption],
    about:
      'This tool helps to manipulate and describe entity config for a topic, client, user, broker, ip or ' +
      'client-metrics',
    checkEntityTypes: (line, types) => {
      const connected = line.countGiven('bootstrap-server', 'bootstrap-controller') > 0;
      if (connected)
        requireTypes(line, types, [...commonTypes, 'broker-loggers', 'client-metrics'], ', ', serverOptionsText);
      else requireTypes(line, types, ['users', 'brokers'], ', ', 'a --zookeeper');
    },
    checkConnection: (line) => {
      const connectionCount = line.countGiven('bootstrap-server', 'bootstrap-controller', 'zookeeper');
      if (connectionCount === 0) {
        line.illegalArgument(
          'One of the required --bootstrap-server, --boostrap-controller, or --zookeeper arguments must be specified',
        );
      }
      if (connectionCount > 1)
        line.illegalArgument('Only one of --bootstrap-server, --boostrap-controller, and --zookeeper can be specified');
      if (line.has('all') && line.has('zookeeper'))
        line.illegalArgument('--bootstrap-server must be specified for --all');
      if (line.has('zk-tls-config-file') && !line.has('zookeeper')) {
        line.illegalArgument('Only the --zookeeper option can be used with the --zk-tls-config-file option.');
      }
    },
    configNamePattern: /^[a-zA-Z0-9._-]*$/,
    sortsEntries: true,
  },
  '4.0': { printsInvalidTopicInOneLine: true, checksEntityExists: true },
  '4.1': {
    options: optionsWithoutZooKeeper,
    about:
      'This tool helps to manipulate and describe entity config for a topic, client, user, broker, ip, ' +
      'client-metrics or group',
    checkEntityTypes: checkWithoutZooKeeper([...commonTypes, 'client-metrics', 'groups', 'broker-loggers']),
    checkConnection: (line) => {
      if (line.countGiven('bootstrap-server', 'bootstrap-controller') === 2) {
        line.illegalArgument('Only one of --bootstrap-server or --bootstrap-controller can be specified');
      }
    },
    refusesUnsupportedEntityDefault: true,
    missingNameMessageStart: 'An entity',
    invalidPairMessage:
      'all configs to be added must be in the format "key=val" or  "key=[val1,val2]" to group values which contain ' +
      'commas.',
    entityOptions: [...commonEntityOptions, ['client-metrics', 'client-metrics'], ['group', 'groups']],
    replacesAllBrokerConfigs: false,
  },
  '4.3': { configNamePattern: /^[$a-zA-Z0-9._-]*$/, checksDeletions: false },
  '4.4': {
    isScala: false,
    checksNamesFirst: true,
    checkEntityTypes: checkWithoutZooKeeper(['broker-loggers', ...commonTypes, 'client-metrics', 'groups']),
  },
});

/** Kafka pairs the types with the names in their order. Each pair becomes its short form, such as `--topic orders`. */
function withShortEntities(options: readonly CallOption[]): readonly CallOption[] {
  const types = options.filter(({ name }) => name === 'entity-type');
  const names = options.filter(({ name }) => name === 'entity-name' || name === 'entity-default');
  const shortForms = new Map<CallOption, CallOption>();
  for (const [at, entity] of names.entries()) {
    const type = types[at];
    const short = versions[releases.at(-1)!].entityOptions.find(([, each]) => each === type?.value)?.[0];
    if (!type || !short) continue;
    const name = entity.name === 'entity-default' ? `${short}-defaults` : short;
    shortForms.set(entity, { ...entity, name, writtenAs: [type, entity] });
  }
  const pairedTypes = [...shortForms.values()].map(({ writtenAs }) => writtenAs![0]);
  return options.filter((option) => !pairedTypes.includes(option)).map((option) => shortForms.get(option) ?? option);
}

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].options,
  refine: (parsed) => ({ ...parsed, options: withShortEntities(parsed.options) }),
  actions: { describe: 'reads', alter: 'changes' },
  effect: 'reads',
  targets: ['topic', 'broker', 'broker-logger', 'group', 'user', 'client', 'client-metrics', 'ip', 'entity-name'],
};
