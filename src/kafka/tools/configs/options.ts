import { parseJavaInt } from '../../../base/jvm/numbers';
import { parseCommandLine } from '../../parsing/commandLine';
import { javaSplit } from '../../parsing/javaSplit';
import type { BootstrapOptions, ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile } from '../../parsing/toolVersion';
import { warnOfZooKeeperOption } from '../optionChecks';
import { type ConfigsVersion, defaultEntityFlags, type Line, type OptionName, versions } from './versions';

export interface ConfigsOptions extends BootstrapOptions {
  readonly action: 'describe' | 'alter';
  readonly zookeeper: string | undefined;
  /**
   * "topics", "brokers", "broker-loggers", "users", "clients", "ips", "client-metrics" or "groups". Only users and
   * clients can be combined.
   */
  readonly entityTypes: readonly [string, ...string[]];
  /**
   * Names in the order of the types. '' means the default entity. If there are fewer names than types, the command
   * applies to all entities of the last type.
   */
  readonly entityNames: readonly string[];
  readonly all: boolean;
  readonly addConfig: readonly (readonly [key: string, value: string])[];
  /** Path of a properties file to use instead of `addConfig`. */
  readonly addConfigFile: string | undefined;
  readonly deleteConfig: readonly string[];
}

function readEntityTypes(line: Line, version: ConfigsVersion): readonly string[] {
  // Options such as --topic and --user-defaults select an entity type too. Each entry is [option name, entity type].
  const typeFlags = [...version.entityOptions, ...defaultEntityFlags].filter(([name]) => line.has(name));
  return [...line.texts('entity-type'), ...typeFlags.map(([, type]) => type)];
}

function readEntityNames(line: Line, version: ConfigsVersion): readonly string[] {
  const names = [...line.texts('entity-name')];
  const nameOptions = line.givenNamesInOrder().filter((name) => name === 'entity-name' || name === 'entity-default');
  return [
    ...nameOptions.map((name) => (name === 'entity-name' ? names.shift()! : '')),
    ...version.entityOptions.filter(([name]) => line.has(name)).map(([name]) => line.text(name)!),
    ...defaultEntityFlags.filter(([name]) => line.has(name)).map(() => ''),
  ];
}

/** Whether a name is localhost, is empty, or looks like an IP address. The real tool uses a DNS lookup for this. */
function isHost(name: string): boolean {
  return /^\d{1,10}(\.\d{1,3}){0,3}$|^[\da-f.]*:[\da-f:.]*$|^localhost$|^$/i.test(name);
}

function checkEntities(line: Line, version: ConfigsVersion, types: readonly string[]): void {
  if (types.length === 0) line.illegalArgument('At least one entity type must be specified');
  if (types.length > 1 && !(types.length === 2 && types.includes('users') && types.includes('clients'))) {
    line.illegalArgument("Only 'users' and 'clients' entity types may be specified together");
  }
  const flags = [...version.entityOptions, ...defaultEntityFlags].map(([name]) => name);
  if (line.countGiven('entity-name', 'entity-type', 'entity-default') > 0 && line.countGiven(...flags) > 0) {
    line.illegalArgument('--entity-{type,name,default} should not be used in conjunction with specific entity flags');
  }
}

function checkNames(line: Line, version: ConfigsVersion, types: readonly string[], hasName: boolean): void {
  const values = (...options: readonly OptionName[]): readonly string[] =>
    options.filter((each) => line.has(each)).map((each) => line.text(each)!);
  if (hasName && (types.includes('brokers') || types.includes('broker-loggers'))) {
    for (const id of values('entity-name', 'broker', 'broker-logger')) {
      if (parseJavaInt(id).ok) continue;
      line.illegalArgument(`The entity name for ${types[0]} must be a valid integer broker id, but it is: ${id}`);
    }
  }
  if (hasName && types.includes('ips')) {
    for (const ip of values('entity-name', 'ip')) {
      if (!isHost(ip))
        line.illegalArgument(`The entity name for ${types[0]} must be a valid IP or resolvable host, but it is: ${ip}`);
    }
  }
  const typeHasDefaultEntity = types.some((type) => ['users', 'clients', 'brokers', 'ips'].includes(type));
  if (line.has('describe')) {
    if (version.refusesUnsupportedEntityDefault && !typeHasDefaultEntity && line.has('entity-default')) {
      line.illegalArgument(`--entity-default must not be specified with --describe of ${types.join(',')}`);
    }
    if (types.includes('broker-loggers') && !hasName) {
      line.illegalArgument(
        `${version.missingNameMessageStart} name must be specified with --describe of ${types.join(',')}`,
      );
    }
    return;
  }
  if (typeHasDefaultEntity && readEntityNames(line, version).length === 0) {
    line.illegalArgument(
      `${version.missingNameMessageStart}-name or default entity must be specified with --alter of ` +
        'users, clients, brokers or ips',
    );
  }
  if (!typeHasDefaultEntity && !hasName)
    line.illegalArgument(
      `${version.missingNameMessageStart} name must be specified with --alter of ${types.join(',')}`,
    );
  if (line.countGiven('add-config', 'add-config-file') === 2) {
    line.illegalArgument('Only one of --add-config or --add-config-file must be specified');
  }
  if (line.countGiven('add-config', 'add-config-file', 'delete-config') === 0) {
    line.illegalArgument(
      'At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter',
    );
  }
}

/** Splits the value of --add-config at the commas outside brackets. */
export const splitAddConfig = (text: string): readonly string[] => javaSplit(text, /,(?=[^\]]*(?:\[|$))/);

/**
 * Reads `--add-config k1=v1,k2=[v1,v2]`. Commas and equals signs within brackets belong to the value
 * (ConfigCommand.parseConfigsToBeAdded).
 */
function readAddConfig(line: Line, version: ConfigsVersion): ConfigsOptions['addConfig'] {
  const text = line.text('add-config');
  if (text === undefined) return [];
  const pairs = splitAddConfig(text).map((pair) => pair.split(/\s*=\s*(?=[^\]]*(?:\[|$))/));
  if (pairs.some((pair) => pair.length !== 2))
    line.illegalArgument(
      `${version.isScala ? 'requirement failed: ' : ''}Invalid entity config: ${version.invalidPairMessage}`,
    );
  const configs = pairs.map(([key, value]) => [key!.trim(), value!.replaceAll(/\[?\]?/g, '').trim()] as const);
  const bad = configs.find(([key]) => version.configNamePattern?.test(key) === false);
  if (bad !== undefined) line.illegalArgument(`Invalid character found for config key: ${bad[0]}`);
  return [...new Map(configs)];
}

/** Reads the arguments of kafka-configs (ConfigCommand.ConfigCommandOptions). */
export function parseConfigsOptions(argv: readonly string[], profile: ToolProfile): ParseOutcome<ConfigsOptions> {
  const version = versions[profile.toolVersion];
  return parseCommandLine<OptionName, ConfigsOptions>(argv, profile, {
    options: version.options,
    read: (line) => {
      line.exitIfHelpOrVersion(version.about);
      if (line.countGiven('alter', 'describe') !== 1)
        line.exitWithUsage('Command must include exactly one action: --describe, --alter');
      // --describe cannot be combined with these options.
      line.forbidTogether('describe', ['add-config', 'delete-config']);
      const types = readEntityTypes(line, version);
      const repeated = types.filter((type, i) => types.indexOf(type) !== i);
      if (repeated.length > 0) line.illegalArgument(`Duplicate entity type(s) specified: ${repeated.join(',')}`);
      version.checkEntityTypes(line, types);
      checkEntities(line, version, types);
      const names = readEntityNames(line, version);
      version.checkConnection(line);
      const hasName = names.some((name) => name !== '');
      checkNames(line, version, types, hasName);
      if (line.has('zookeeper')) warnOfZooKeeperOption(line);
      // The real tool makes the next checks after it has started its work, so it prints their errors in another format.
      line.endOptionChecks();
      const connection = {
        zookeeper: line.text('zookeeper'),
        commandConfig: line.text('command-config'),
        bootstrapServer: line.text('bootstrap-server'),
        bootstrapController: line.text('bootstrap-controller'),
      };
      const lacksName = line.has('alter') && !line.has('zookeeper') && types.length !== names.length;
      if (!(lacksName && version.checksNamesFirst)) line.markClientCreation(connection);
      if (lacksName) line.illegalArgument('An entity name must be specified for every entity type');
      const addConfig = readAddConfig(line, version);
      if (
        line.has('alter') &&
        line.has('zookeeper') &&
        (types[0] === 'users' || types[0] === 'clients') &&
        types.length !== names.length
      ) {
        line.illegalArgument('--entity-name or --entity-default must be specified with each --entity-type for --alter');
      }
      return {
        ...connection,
        action: line.has('alter') ? 'alter' : 'describe',
        entityTypes: types as [string, ...string[]],
        entityNames: names,
        all: line.has('all'),
        addConfigFile: line.text('add-config-file'),
        addConfig,
        deleteConfig: line.texts('delete-config').map((name) => name.trim()),
      };
    },
  });
}
