import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import { isReadByBroker } from '../../../base/profiles/configs/pluginConfigs';
import type { HomeLayout } from '../../../base/profiles/homeLayouts';
import type { Profile, ProfileId } from '../../../base/profiles/profile';
import { modeNames, profiles } from '../../../base/profiles/profiles';
import { countPhrase, fixedCommand, type Phrase } from '../../../base/text/phrase';
import { unseededRandom } from '../../../host/process/commandState';
import { checkServerProperties } from '../../../sim/cluster/configs/checkServerProperties';
import { controllerOf } from '../../../sim/cluster/controllers';
import { fillPlaceholders } from '../../../sim/cluster/newNodes';
import { maxNodeId } from '../../../sim/model/nodeIds';
import { createCluster, type NewCluster, requireUsablePath } from '../../../storage/files/createCluster';
import { type ClockMode, simulatedStartMs } from '../../../storage/sessions/clock';
import { requireNoLabHere } from '../../common/command/arguments/clusterPath';
import { type CliContext, CliUsageError, causeOf } from '../../common/command/context';
import { ShownCommands } from '../../common/command/hints/shownCommands';
import { suggested, suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import { localized } from '../../common/command/language';
import { printCode, printWrapped } from '../../common/command/printing/output';
import { removeSpareCluster } from '../../common/command/scripts/testedScript';
import { anonymize } from '../../otherClusters/copies/anonymous';
import { planCopy, saveCopy } from '../../otherClusters/copies/copy';
import { likelyProfile } from '../../otherClusters/copies/likelyProfile';
import { readOriginal, requireReachableSources } from '../../otherClusters/copies/original';
import type { SavedCluster } from '../../otherClusters/copies/savedCluster';
import { importCluster } from '../snapshots/transfer';
import { askForCluster } from './askForCluster';
import { defaultClock } from './defaultClock';
import { createKafkaHome, printKafkaHome, requireRoomForKafkaHome } from './kafkaHome';

export interface InitOptions {
  profile: ProfileId;
  /** With --like and --compose: the user has not chosen the profile. */
  isProfileGuessed?: boolean;
  brokers: number;
  firstId?: number;
  empty?: boolean;
  kafkaHome?: HomeLayout;
  hostName?: readonly string[];
  controllers?: number;
  combined?: boolean;
  dynamicQuorum?: boolean;
  seed?: bigint;
  clock?: ClockMode;
  timeZone?: string;
  brokerConfig?: Record<string, string>;
  from?: string;
  compose?: string;
  like?: readonly string[];
  commandConfig?: string;
  anonymous?: boolean;
  force?: boolean;
  quiet?: boolean;
}

/** `kafka-lab init` */
export async function initCluster(context: CliContext, options: InitOptions): Promise<void> {
  removeSpareCluster(context.ownPath);
  if (options.from !== undefined) return importCluster(context, ['init', '--from'], options.from, options);
  if (options.anonymous && !options.like)
    throw new CliUsageError(["option '{0}' needs '{1}'", '--anonymous', '--like']);
  if (options.commandConfig && !options.like)
    throw new CliUsageError(["option '{0}' needs '{1}'", '--command-config', '--like']);
  if (options.like) requireReachableSources(options.like);
  if (options.kafkaHome) requireRoomForKafkaHome(options.kafkaHome);
  if (!options.force) requireNoLabHere(context);
  // Reading a big cluster takes a while, so check first that the copy can be saved.
  const forceCommand = suggestedCommand(['kafka-lab', ...context.argv, '--force']);
  if (options.like) requireUsablePath(context.ownPath, options.force === true, forceCommand);
  const original = options.like && (await readOriginal(context, options.like, options.commandConfig));
  const toCopy = original && options.anonymous ? anonymize(original) : original;
  if (toCopy && options.isProfileGuessed) options.profile = likelyProfile(toCopy);
  checkQuorumOptions(options);
  if ((options.firstId ?? 1) + options.brokers - 1 > maxNodeId)
    throw new CliUsageError(["option '{0}': {1}", '--first-id', ['Kafka allows no id above {0}', String(maxNodeId)]]);
  const problem = configProblem(options);
  if (problem !== undefined) throw new CliUsageError(["option '{0}': {1}", '--broker-config', problem]);
  const { broker: knownConfigs } = configCatalog(options.profile);
  // A broker accepts unknown names silently, so the user would not notice a typing error. This warning has the text
  // that Kafka's clients print.
  for (const name of Object.keys(options.brokerConfig ?? {})) {
    if (isReadByBroker(name, knownConfigs)) continue;
    const { similarNames } = await import('../../../base/text/similarNames');
    const { areOpposites } = await import('../../../base/text/nearestWord');
    const [similar] = similarNames(name, knownConfigs.keys());
    const suggestion = similar !== undefined && !areOpposites(name, similar) && similar;
    const warning: Phrase = ["The configuration '{0}' was supplied but isn't a known config.", name];
    context.err(localized(context, suggestion ? ['{0} Did you mean {1}?', warning, suggestion] : warning));
  }
  const path = context.ownPath;
  const hasFlags = context.argv.length > 1;
  requireUsablePath(path, options.force === true, forceCommand);
  if (options.compose !== undefined) {
    const { compose: file, force = false, quiet = false } = options;
    const profile = options.isProfileGuessed ? undefined : options.profile;
    const common = { ...clusterBasics(context, options), words: causeOf(context).words };
    return (await import('./initFromCompose')).initFromCompose(context, path, { file, profile, force, quiet }, common);
  }
  const answers = hasFlags || !context.isInteractive ? {} : await askForCluster(context);
  init(context, path, { ...options, ...answers }, toCopy);
}

/** @throws CliUsageError if the options for KRaft's controllers do not fit the profile, or each other */
function checkQuorumOptions({ profile, controllers, combined, dynamicQuorum }: InitOptions): void {
  const hasQuorum = controllerOf(profiles[profile]).quorum.defaultControllerCount > 0;
  const option =
    (controllers && '--controllers') || (combined && '--combined') || (dynamicQuorum && '--dynamic-quorum');
  if (option && !hasQuorum)
    throw new CliUsageError([
      "option '{0}' cannot be used with {1}: with ZooKeeper, a broker is the controller",
      option,
      profile,
    ]);
  if (combined && controllers)
    throw new CliUsageError([
      "option '--combined' cannot be used with '--controllers': the brokers are the controllers",
    ]);
}

const randomSeedBytes = 6;
/** The seed of a cluster with a simulated clock, unless the user gives one. */
const fixedSeed = 7n;

function clusterBasics(
  context: CliContext,
  options: InitOptions,
): Pick<NewCluster, 'seed' | 'clock' | 'timeZone' | 'startMs' | 'hostNames'> {
  // A copy describes one moment. With a clock that moves, its reassignments would finish by themselves.
  const clock = options.clock ?? (options.like ? 'manual' : defaultClock(context.invocation));
  const { seed, timeZone, hostName: hostNames } = options;
  // Each run must give the same bytes, in every time zone.
  if (clock !== 'live')
    return { seed: seed ?? fixedSeed, clock, timeZone: timeZone ?? 'UTC', hostNames, startMs: simulatedStartMs };
  const randomSeed = BigInt(unseededRandom(256 ** randomSeedBytes));
  return { seed: seed ?? randomSeed, clock, timeZone, hostNames, startMs: context.wallClock() };
}

/** @param toCopy the real cluster that `--like` has read */
function init(context: CliContext, path: string, options: InitOptions, toCopy?: SavedCluster): void {
  const profile = profiles[options.profile];
  // The history stores the command line. With --anonymous, it must not contain host names and file names.
  const cause = causeOf(options.anonymous ? { ...context, argv: ['init', '--like', '...', '--anonymous'] } : context);
  const separate = options.controllers === undefined ? undefined : 'separate';
  const choice = {
    hasProfile: !options.isProfileGuessed,
    controllers: options.combined ? 'combined' : separate,
  } as const;
  const copy = toCopy && planCopy(toCopy, profile, cause, choice, context.wallClock());
  const brokerCount = options.empty ? 0 : (copy?.brokers.length ?? options.brokers);
  const combined = options.combined === true;
  const { defaultControllerCount } = controllerOf(profile).quorum; // 0 with ZooKeeper.
  const controllers =
    combined || options.empty
      ? 0
      : (options.controllers ?? copy?.controllerPlan.voters?.length ?? defaultControllerCount);
  const create = () =>
    createCluster(
      path,
      {
        profile,
        brokers: brokerCount,
        ...(options.firstId !== undefined && { firstId: options.firstId }),
        ...(copy && { plannedBrokers: copy.brokers, control: copy.controllerPlan }),
        controllers,
        combined,
        ...((options.dynamicQuorum || copy?.controllerPlan.features?.['kraft.version']) && { dynamicQuorum: true }),
        ...clusterBasics(context, options),
        brokerConfigs: options.brokerConfig ?? {},
        words: cause.words,
      },
      context.wallClock,
      options.force === true,
      copy?.populate,
    );
  if (options.kafkaHome) createKafkaHome(context, profile, options.kafkaHome, create);
  else create();
  if (copy) saveCopy(path, context.wallClock); // Saves a snapshot, to which `kafka-lab reset` returns.
  if (options.quiet) {
    for (const gap of copy?.gaps() ?? []) context.err(localized(context, gap));
    return;
  }
  if (options.kafkaHome) return printKafkaHome(context, profile, options.kafkaHome);
  if (options.empty) return printEmptyCluster(context, profile, path);
  const mode: Phrase =
    defaultControllerCount > 0
      ? ['KRaft, {0}', combined ? ['brokers are controllers too'] : countPhrase(controllers, 'controller')]
      : ['ZooKeeper'];
  const brokers = countPhrase(brokerCount, 'broker');
  printWrapped(context, [
    'Made a cluster of Kafka {0} ({1}) with {2} in {3}',
    profile.kafkaVersion,
    mode,
    brokers,
    path,
  ]);
  for (const line of copy?.report() ?? []) printWrapped(context, line);
  if (!copy) printFirstTopic(context, path, brokerCount);
  printWrapped(context, [
    'Look at it: {0}    Take the course: {1}',
    fixedCommand`kafka-lab status`,
    fixedCommand`kafka-lab learn`,
  ]);
}

const usualReplicas = 3;

function printFirstTopic(context: CliContext, path: string, brokerCount: number): void {
  const server = context.withCluster(path, ({ view }) => suggestedServer(view));
  const count = Math.min(usualReplicas, brokerCount);
  const topic = ['--topic', 'orders', '--replication-factor', count];
  const line = suggested`kafka-topics --bootstrap-server ${server} --create ${topic}`;
  printWrapped(context, ['Create a first topic:']);
  for (const row of new ShownCommands().lines(
    localized(context, line),
    (context.columns ?? Number.POSITIVE_INFINITY) - 2,
  ))
    printCode(context, `  ${row}`);
}

function printEmptyCluster(context: CliContext, profile: Profile, path: string): void {
  const { kafkaVersion, mode } = profile;
  printWrapped(context, [
    'Made a cluster of Kafka {0} ({1}) with {2} in {3}',
    kafkaVersion,
    modeNames[mode],
    ['no node'],
    path,
  ]);
  const usesKraft = controllerOf(profile).quorum.brokersUseKraft;
  const firstStep = usesKraft ? 'kafka-storage format' : 'zookeeper-server-start';
  printWrapped(context, ['Write a server.properties for each node. Run {0}, then kafka-server-start', firstStep]);
}

/** Settings that kafka-lab itself gives to each node. */
const reservedConfigs = ['broker.id', 'node.id', 'process.roles', 'controller.quorum.voters', 'zookeeper.connect'];

/** Settings that need a different value for each node. */
const dirConfigs = ['log.dirs', 'log.dir', 'metadata.log.dir'];

/** Returns the problem of `--broker-config`, if any. It includes Kafka's start-up checks, run for a sample broker. */
export function configProblem({
  profile,
  brokerConfig = {},
}: Pick<InitOptions, 'profile' | 'brokerConfig'>): Phrase | undefined {
  const reservedName = reservedConfigs.find((name) => name in brokerConfig);
  if (reservedName !== undefined) return ['kafka-lab sets {0} for each node itself', reservedName];
  const sharedDirConfig = dirConfigs.find((name) => name in brokerConfig && !brokerConfig[name]!.includes('{id}'));
  if (sharedDirConfig !== undefined)
    return ['{0} must contain {id}, because nodes cannot share a directory', sharedDirConfig];
  const properties = fillPlaceholders(
    { ...profiles[profile].serverProperties, ...brokerConfig },
    { id: 1, port: 9092 },
    /* text for {voters} */ '',
  );
  return checkServerProperties(configCatalog(profile), new Map(Object.entries(properties)))?.message;
}
