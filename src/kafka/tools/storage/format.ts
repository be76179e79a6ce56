import { compareTexts } from '../../../base/compareTexts';
import { illegalArgument } from '../../../base/jvm/exception';
import { javaHashMapOrder } from '../../../base/jvm/hashOrder';
import { randomUuid } from '../../../base/jvm/uuid';
import {
  metadataVersionNamed,
  metadataVersions,
  metadataVersionText,
  versionBeforeKraft,
} from '../../../base/profiles/metadataVersions';
import { kraftProfileOf } from '../../../base/profiles/profiles';
import { settingIn } from '../../../base/profiles/settingValues';
import { controllerListener } from '../../../sim/model/listeners';
import { defaultLevels, parseFeatureLevel, throwUnknownVersion } from '../featureMapping';
import { runtimeException } from '../javaExceptions';
import { exitError, Thrown } from '../thrown';
import type { BasicContext, ToolCall } from '../tool';
import { type Config, directories } from './directories';
import { parseInitialControllers } from './initialControllers';
import type { StorageOptions } from './options';
import { parseScramArgument, scramRecordText } from './scramArguments';
import { firstScramVersion, versions } from './versions';

export type FormatOptions = StorageOptions & { command: 'format' };

const metadataVersion = 'metadata.version';
const kraftVersion = 'kraft.version';

/** `format` of 3.9 and later (StorageTool.runFormatCommand, org.apache.kafka.metadata.storage.Formatter). */
export function format(toolContext: BasicContext, config: Config, options: FormatOptions): void {
  // The real tool knows only its release, not the cluster's mode. A profile with ZooKeeper lacks the features.
  const context = { ...toolContext, profile: kraftProfileOf(toolContext.profile) };
  const { profile, environment, disks } = context;
  requireKraftConfig(config);
  const requestedLevels = new Map(
    options.features
      .map((text) => asRuntimeException(() => parseFeatureLevel(text)))
      .map((each) => [each.name, each.level]),
  );
  const release = options.releaseVersion === undefined ? undefined : releaseNamed(context, options.releaseVersion);
  const voters = initialVoters(config, options);
  if (release && requestedLevels.has(metadataVersion))
    throw exitError('Use --release-version instead of --feature metadata.version=X to avoid ambiguity.');
  const defaultMetadataLevel = profile.features[metadataVersion]!.initial;
  const metadataLevel = requestedLevels.get(metadataVersion) ?? release?.level ?? defaultMetadataLevel;
  const levels = featureLevels(context, requestedLevels, metadataLevel, usesStaticQuorum(config));
  if (options.scram.length > 0 && metadataLevel < metadataVersionNamed(profile, firstScramVersion)!.level)
    throw exitError(`SCRAM is only supported in ${metadataVersion} ${firstScramVersion} or later.`);
  const credentials = options.scram.map((text) => parseScramArgument(text, environment.random));

  const nodeId = Number(config.get('node.id') ?? config.get('broker.id'));
  const { clusterId } = options;
  const allDirectories = directories(config);
  const formatted = javaHashMapOrder(allDirectories).filter(
    (directory) => disks.metaProperties(directory) !== undefined,
  );
  for (const directory of formatted) {
    // It is an error if the directory was formatted for another node or cluster.
    const message = disks.ownerProblem(directory, clusterId, nodeId);
    if (message !== undefined) throw new Thrown(runtimeException(message));
  }
  if (formatted[0] !== undefined && !options.ignoreFormatted) throw alreadyFormatted(formatted[0]);
  if (formatted.length === allDirectories.length)
    return context.out('All of the log directories are already formatted.');
  if (versions[profile.toolVersion].printsBootstrapMetadata)
    context.out(
      `Bootstrap metadata: ${bootstrapMetadataText(metadataLevel, levels, credentials.map(scramRecordText))}`,
    );
  const metadataDirectory =
    settingIn(config, 'metadata.log.dir') ?? config.get('log.dirs')?.split(',')[0]?.trim() ?? allDirectories[0];
  const unformatted = javaHashMapOrder(allDirectories).filter((directory) => !formatted.includes(directory));
  const newId = () => randomUuid(() => environment.random.bytes(16), profile.idsMayStartWithDash);
  const features = { ...Object.fromEntries(levels), [metadataVersion]: metadataLevel };
  disks.format(
    unformatted.map((path) => {
      if (path !== metadataDirectory) return { path, clusterId, nodeId, directoryId: newId() };
      const directoryId = voters?.get(nodeId)?.directoryId ?? newId();
      const standalone = { id: nodeId, port: controllerListener(Object.fromEntries(config))?.port ?? 0, directoryId };
      const voterList = voters && [...voters.values()].map((voter) => voter ?? standalone);
      const bootstrap = {
        features,
        ...(voterList && { voters: voterList }),
        ...(credentials.length > 0 && { credentials }),
      };
      return { path, clusterId, nodeId, directoryId, bootstrap };
    }),
  );
  for (const directory of unformatted) {
    const kind = directory !== metadataDirectory ? 'data directory' : metadataKind(voters, nodeId);
    context.out(
      `Formatting ${kind} ${directory} with metadata.version ${metadataVersionText(profile, metadataLevel)}.`,
    );
  }
}

/** Refuses the configuration of a ZooKeeper broker, because only KRaft nodes are formatted. @throws ToolExit */
export function requireKraftConfig(config: Config): void {
  if (config.has('process.roles')) return;
  throw exitError(
    'The kafka configuration file appears to be for a legacy cluster. Formatting is only supported for clusters ' +
      'in KRaft mode.',
  );
}

export function alreadyFormatted(directory: string): Error {
  return exitError(
    `Log directory ${directory} is already formatted. Use --ignore-formatted to ignore this directory and format the ` +
      'others.',
  );
}

function releaseNamed({ profile }: ToolCall, name: string) {
  const version = metadataVersionNamed(profile, name);
  if (version) return version;
  // A release without `versionRangeText` lists all known versions in its error message.
  const { versionRangeText } = versions[profile.toolVersion];
  if (versionRangeText === undefined) throwUnknownVersion(profile, name, profile.features[metadataVersion]!.max);
  const old = versionBeforeKraft(profile, name);
  if (old !== undefined) throw exitError(`metadata.version ${old} is too old to be supported.`);
  throw new Thrown(illegalArgument(`Version ${name} is not a valid version${versionRangeText}`));
}

function usesStaticQuorum(config: Config): boolean {
  return (config.get('controller.quorum.voters') ?? '').trim() !== '';
}

/**
 * Checks the options for the quorum, which is static (controller.quorum.voters) or dynamic. Returns the initial
 * voters of a dynamic quorum, by node id. With --standalone the voter is undefined, because the caller chooses its
 * directory id. The result is undefined if the options specify no voters.
 */
function initialVoters(config: Config, { quorumOption, initialControllers: votersText }: FormatOptions) {
  const roles = config.get('process.roles')!.split(',');
  const isController = roles.some((role) => role.trim() === 'controller');
  if (usesStaticQuorum(config) && (quorumOption === 'standalone' || quorumOption === 'initial-controllers'))
    throw exitError(
      'You cannot specify controller.quorum.voters and format the node with --initial-controllers or --standalone. ' +
        'If you want to use dynamic quorum, please remove controller.quorum.voters and specify ' +
        'controller.quorum.bootstrap.servers instead.',
    );
  if (quorumOption === 'standalone') {
    if (!isController) throw exitError('You can only use --standalone on a controller.');
    return new Map([[Number(config.get('node.id') ?? config.get('broker.id')), undefined]]);
  }
  if (votersText !== undefined) return parseInitialControllers(votersText);
  if (isController && !usesStaticQuorum(config) && quorumOption === undefined)
    throw exitError(
      'Because controller.quorum.voters is not set on this controller, you must specify one of the following: ' +
        '--standalone, --initial-controllers, or --no-initial-controllers.',
    );
  return undefined;
}

/**
 * The levels of all features: the defaults, replaced by the requested ones (Formatter.calculateEffectiveFeatureLevels).
 * @param level the level of metadata.version
 */
function featureLevels(
  { profile }: ToolCall,
  requestedLevels: ReadonlyMap<string, number>,
  level: number,
  hasStaticQuorum: boolean,
): ReadonlyMap<string, number> {
  const { extraFeatures } = versions[profile.toolVersion];
  const names = [...Object.keys(profile.features), ...extraFeatures].filter((name) => name !== metadataVersion);
  for (const name of requestedLevels.keys())
    if (name !== metadataVersion && !names.includes(name))
      throw exitError(`Unsupported feature: ${name}. Supported features are: ${names.sort().join(', ')}`);
  if (!metadataVersions(profile).some((version) => version.level === level))
    throw new Thrown(illegalArgument(`No MetadataVersion with feature level ${level}`));
  const kraft = requestedLevels.get(kraftVersion);
  const conditionText =
    'controller.quorum.voters is empty and one of the flags --standalone, --initial-controllers, or ' +
    '--no-initial-controllers is used. For dynamic controllers support, try';
  if (kraft === 0 && !hasStaticQuorum)
    throw exitError(`Cannot set kraft.version to 0 if ${conditionText} removing the --feature flag for kraft.version.`);
  if (kraft !== undefined && kraft > 0 && hasStaticQuorum)
    throw exitError(
      `Cannot set kraft.version to ${kraft} unless ${conditionText} using one of --standalone, ` +
        `--initial-controllers, or --no-initial-controllers and removing controller.quorum.voters.`,
    );
  const levels = new Map([...defaultLevels(profile, level), ...requestedLevels]);
  for (const [name, each] of [...levels].sort(([a], [b]) => compareTexts(a, b))) {
    if (name === metadataVersion) continue;
    const range = profile.features[name];
    if (range && (each < 0 || each > range.max))
      throw new Thrown(illegalArgument(`No feature:${name} with feature level ${each}`));
    const requiredLevel = profile.featureDependencies[`${name}=${each}`];
    if (requiredLevel !== undefined && requiredLevel > level)
      throw new Thrown(
        illegalArgument(
          `${name} could not be set to ${each} because it depends on ${metadataVersion} level ${requiredLevel}`,
        ),
      );
  }
  return levels;
}

/** The description of a metadata log directory in the output (Formatter.DirectoryType). */
function metadataKind(voters: ReadonlyMap<number, unknown> | undefined, nodeId: number): string {
  if (!voters) return 'metadata directory';
  return voters.has(nodeId) ? 'dynamic metadata voter directory' : 'dynamic metadata directory';
}

/** Formats the first records of a new cluster's metadata log (BootstrapMetadata.toString). */
function bootstrapMetadataText(level: number, levels: ReadonlyMap<string, number>, scram: readonly string[]): string {
  const others = [...levels].filter(([name, each]) => each > 0 && name !== kraftVersion && name !== metadataVersion);
  const features = [[metadataVersion, level] as const, ...others.sort(([a], [b]) => compareTexts(a, b))].map(
    ([name, each]) => `FeatureLevelRecord(name='${name}', featureLevel=${each})`,
  );
  const records = [...features, ...scram].map((record) => `ApiMessageAndVersion(${record} at version 0)`);
  return `BootstrapMetadata(records=[${records.join(', ')}], metadataVersionLevel=${level}, source=format command)`;
}

/**
 * Runs `read`. An error that is not a Java exception (`Thrown`), such as an `exitError`, becomes a RuntimeException.
 * The real tool does not catch that error, so it prints a stack trace instead of one line.
 */
function asRuntimeException<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error && !(error instanceof Thrown)) throw new Thrown(runtimeException(error.message));
    throw error;
  }
}
