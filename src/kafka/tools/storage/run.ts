import { parseUuid, randomUuid } from '../../../base/jvm/uuid';
import type { MetaProperties } from '../../../sim/broker/disks';
import { configException } from '../../clients/exceptions';
import { failAsJvmDoes } from '../failures';
import { featureDependencies, versionMapping } from '../featureMapping';
import { loadProperties } from '../inputFiles';
import { printLines, printLog } from '../output';
import { runCommand } from '../runCommand';
import { exitError, Thrown } from '../thrown';
import type { BasicContext, Tool } from '../tool';
import { type Config, directories } from './directories';
import { alreadyFormatted, type FormatOptions, format, requireKraftConfig } from './format';
import { parseStorageOptions, type StorageOptions } from './options';
import { versions } from './versions';

/** kafka-storage (kafka.tools.StorageTool). It uses the simulated nodes' directories, not this machine's disk. */
export const storage: Tool<BasicContext> = (context) => {
  const parsed = parseStorageOptions(context.argv, context.profile);
  return runCommand(context, parsed, (options) => run(context, options), failAsJvmDoes);
};
// A course creates the id of its cluster before anything else exists.
storage.runsWithoutCluster = ([command]) => command === 'random-uuid';

async function run(context: BasicContext, options: StorageOptions): Promise<number> {
  const { profile, environment } = context;
  const { isKraftStable } = versions[profile.toolVersion];
  switch (options.command) {
    case 'random-uuid':
      context.out(randomUuid(() => environment.random.bytes(16), profile.idsMayStartWithDash));
      return 0;
    case 'version-mapping':
      printLines(context, versionMapping(profile, options.releaseVersion));
      return 0;
    case 'feature-dependencies':
      requireLevels(context, options.features);
      printLines(context, featureDependencies(profile, options.features));
      return 0;
  }
  const config = loadProperties(context, options.config);
  if (isKraftStable) checkConfig(context, config);
  if (options.command === 'info') return printInfo(context, config);
  const servers = await context.openServers();
  servers.formatDirs(directories(config), () =>
    (isKraftStable ? format : formatKraftPreview)(context, config, options),
  );
  return 0;
}

function printInfo(context: BasicContext, config: Config): number {
  const { disks } = context;
  // `found` is a directory's meta.properties. It is undefined if the directory is not formatted or does not exist.
  const all = directories(config).map((directory) => ({ directory, found: disks.metaProperties(directory) }));
  const present = all.filter(({ directory, found }) => found !== undefined || disks.isUnformattedDisk(directory));
  const first = all.find(({ found }) => found !== undefined);
  const hasProcessRoles = config.has('process.roles');
  const problems = all.flatMap(({ directory, found: each }) => {
    if (each === undefined)
      return [disks.isUnformattedDisk(directory) ? `${directory} is not formatted.` : `${directory} does not exist`];
    if (each.clusterId !== first!.found!.clusterId) return ['Mismatched cluster IDs between storage directories.'];
    return each.nodeId === first!.found!.nodeId ? [] : ['Mismatched node IDs between storage directories.'];
  });
  // The version of meta.properties is 0 with ZooKeeper and 1 with KRaft.
  if (first?.found && hasProcessRoles && first.found.version === 0)
    problems.push(
      'The kafka configuration file appears to be for a cluster in KRaft mode, but the directories are formatted ' +
        'for legacy mode.',
    );
  if (first?.found && !hasProcessRoles && first.found.version === 1)
    problems.push(
      'The kafka configuration file appears to be for a legacy cluster, but the directories are formatted for a ' +
        'cluster in KRaft mode.',
    );
  if (present.length > 0)
    printLines(context, [
      present.length === 1 ? 'Found log directory:' : 'Found log directories:',
      ...present.map(({ directory }) => `  ${directory}`),
      '',
    ]);
  if (first?.found) printLines(context, [`Found metadata: ${metaPropertiesText(first.found)}`, '']);
  if (problems.length === 0) return 0;
  printLines(context, [
    problems.length === 1 ? 'Found problem:' : 'Found problems:',
    ...problems.map((problem) => `  ${problem}`),
    '',
  ]);
  return 1;
}

/** `format` before Kafka 3.3, when KRaft was a preview. */
function formatKraftPreview(context: BasicContext, config: Config, options: FormatOptions): void {
  requireKraftConfig(config);
  const clusterId = parseUuid(options.clusterId);
  if (!clusterId.ok)
    throw exitError(
      `Cluster ID string ${options.clusterId} does not appear to be a valid UUID: ${clusterId.error.message}`,
    );
  const all = directories(config);
  const formatted = all.filter((directory) => context.disks.metaProperties(directory) !== undefined);
  if (formatted[0] !== undefined && !options.ignoreFormatted) throw alreadyFormatted(formatted[0]);
  if (formatted.length === all.length) context.out('All of the log directories are already formatted.');
  const nodeId = Number(config.get('node.id') ?? config.get('broker.id') ?? -1);
  const unformatted = all.filter((directory) => !formatted.includes(directory));
  // In these releases, directories have no id.
  if (unformatted.length > 0)
    context.disks.format(unformatted.map((path) => ({ path, clusterId: options.clusterId, nodeId, directoryId: '' })));
  for (const directory of unformatted) context.out(`Formatting ${directory}`);
}

/** KafkaConfig's checks for a KRaft node. */
function checkConfig(context: BasicContext, config: Config): void {
  const refuse = (message: string) => new Thrown(configException(message));
  const { requiredConfigs, numPartitionsWarning } = versions[context.profile.toolVersion];
  // Kafka copies broker.id to a missing node.id.
  const isSet = (name: string) => config.has(name) || (name === 'node.id' && config.has('broker.id'));
  const missing = requiredConfigs.find((name) => !isSet(name));
  if (missing !== undefined) throw refuse(`Missing required configuration "${missing}" which has no default value.`);
  const roles = config.get('process.roles');
  if (roles === undefined) return;
  if (!isSet('node.id'))
    throw refuse(
      'Missing configuration `node.id` which is required when `process.roles` is defined (i.e. when running in KRaft ' +
        'mode).',
    );
  if (!config.get('controller.quorum.voters') && !config.get('controller.quorum.bootstrap.servers'))
    throw refuse(
      'If using process.roles, either controller.quorum.bootstrap.servers must contain the set of bootstrap ' +
        'controllers or controller.quorum.voters must contain a parseable set of controllers.',
    );
  if (numPartitionsWarning && config.has('num.partitions') && !roles.includes('controller'))
    printLog(context, 'WARN', numPartitionsWarning, 'kafka.server.KafkaConfig');
}

function metaPropertiesText({ clusterId, directoryId, nodeId, version }: MetaProperties): string {
  const directory = directoryId === '' ? '' : `, directory.id=${directoryId}`;
  return version === 0
    ? `{broker.id=${nodeId}, cluster.id=${clusterId}${directory}, version=0}`
    : `{cluster.id=${clusterId}${directory}, node.id=${nodeId}, version=1}`;
}

/** Checks that each feature contains "=", as in "name=level". */
function requireLevels({ profile }: BasicContext, features: readonly string[]): void {
  const withoutLevel = features.find((feature) => !feature.includes('='));
  if (withoutLevel === undefined) return;
  if (versions[profile.toolVersion].checksFeatureFormat)
    throw exitError(
      `Invalid feature format: ${withoutLevel}. Expected format: 'feature=version' (e.g. 'group.version=1')`,
    );
  // The real tool fails with a MatchError that prints a Java array. Its hash code is random; ours is fixed.
  const message = '[Ljava.lang.String;@1b6d3586 (of class [Ljava.lang.String;)';
  throw new Thrown({ exception: 'scala.MatchError', message });
}
