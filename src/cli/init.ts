import { randomBytes } from 'node:crypto';
import { type Command, Option } from 'commander';
import { checkServerProperties } from '../cluster/configs/checkServerProperties';
import { controllerOf } from '../cluster/controllers';
import { fillPlaceholders, maxControllers } from '../cluster/newNodes';
import { configCatalog } from '../profiles/configs/configCatalog';
import type { ProfileId } from '../profiles/profile';
import { defaultProfileId, profiles } from '../profiles/profiles';
import { type ClockMode, seededStartMs } from '../runtime/clock';
import { createCluster, requireUsablePath } from '../runtime/createCluster';
import { tellIn } from '../text/language';
import { counted, type Phrase } from '../text/phrase';
import { askForCluster } from './ask';
import { newClusterPath } from './clusterPath';
import { type CliContext, causeOf } from './context';
import { example, say } from './format';
import { keyValue, seedNumber, timeZone } from './initValues';
import { userLanguage } from './language';
import { withoutNames } from './like/anonymous';
import { copyOf, saveCopy } from './like/copy';
import { likelyProfile } from './like/likelyProfile';
import { readOriginal } from './like/original';
import type { SavedCluster } from './like/savedCluster';
import { importCluster } from './transfer';
import { wholeNumber } from './wholeNumber';

interface InitOptions {
  profile: ProfileId;
  brokers: number;
  controllers?: number;
  combined?: boolean;
  dynamicQuorum?: boolean;
  seed?: bigint;
  clock?: ClockMode;
  timeZone?: string;
  brokerConfig?: Record<string, string>;
  from?: string;
  like?: readonly string[];
  commandConfig?: string;
  anonymous?: boolean;
  force?: boolean;
  quiet?: boolean;
}

/** `kafka-lab init`: makes the cluster's file. */
export function addInitCommand(program: Command, context: CliContext): void {
  program
    .command('init')
    .description('create a new cluster')
    .addOption(
      new Option('--profile <profile>', "Kafka's version and mode")
        .choices(Object.keys(profiles))
        .default(defaultProfileId),
    )
    .option('--brokers <n>', 'number of brokers; their ids are 1 to n, without 101 to 199', wholeNumber(1, 1000), 3)
    .option(
      '--controllers <n>',
      'number of KRaft controllers; their ids start at 101 (default: 3)',
      wholeNumber(1, maxControllers),
    )
    .option('--combined', 'KRaft: every broker is also a controller (process.roles=broker,controller)')
    .option('--dynamic-quorum', 'KRaft: you can add and remove voters (kraft.version 1, KIP-853)')
    .option(
      '--seed <n>',
      'get the same output from the same commands; starts a manual clock at a fixed time',
      seedNumber,
    )
    .addOption(
      new Option('--clock <mode>', 'live follows the wall clock; manual moves only when a command moves it').choices([
        'live',
        'manual',
      ]),
    )
    .option(
      '--time-zone <zone>',
      'time zone of the output, such as Asia/Seoul (default: UTC with a seed, else your own)',
      timeZone,
    )
    .option(
      '--broker-config <key=value>',
      'add a line to server.properties of every broker; {id} is its id and {port} its port',
      keyValue,
    )
    .addOption(
      new Option('--from <file>', 'load a cluster that kafka-lab export wrote').conflicts([
        ...newClusterOptions,
        'like',
      ]),
    )
    .addOption(
      new Option(
        '--like <source...>',
        'copy a real cluster: HOST:PORT of a broker, or files with the output of kafka-topics --describe and others',
      ).conflicts('brokers'),
    )
    .option('--command-config <file>', 'with --like HOST:PORT: a client.properties for TLS and SASL')
    .option('--anonymous', 'with --like: replace the names of topics and groups by others of the same length')
    .option('--force', 'replace the cluster that is there')
    .option('--quiet', 'print nothing, so that no path gets into a snapshot of the output')
    .addHelpText(
      'after',
      example(
        'kafka-lab init',
        'kafka-lab init --profile 2.8-zk --brokers 5',
        'kafka-lab init --seed 7 --broker-config broker.rack=rack-{id} --broker-config min.insync.replicas=2',
        'kafka-lab init --like topics.txt groups.txt --anonymous',
      ),
    )
    .action(async (options: InitOptions, command: Command) => {
      if (options.from !== undefined) return importCluster(context, ['init', '--from'], options.from, options);
      if (options.anonymous && !options.like) command.error("error: option '--anonymous' needs '--like'");
      if (options.commandConfig && !options.like) command.error("error: option '--command-config' needs '--like'");
      // Reading a big cluster takes a while, so this refusal comes first.
      if (options.like) requireUsablePath(newClusterPath(context), options.force === true);
      const original = options.like && (await readOriginal(context, options.like, options.commandConfig));
      const saved = original && options.anonymous ? withoutNames(original) : original;
      if (saved && command.getOptionValueSource('profile') === 'default') options.profile = likelyProfile(saved);
      const hasQuorum = controllerOf(profiles[options.profile]).quorum.defaultControllers > 0;
      if (options.controllers !== undefined && !hasQuorum) {
        command.error(
          `error: option '--controllers' does not go with ${options.profile}: with ZooKeeper, a broker is the ` +
            `controller`,
        );
      }
      if (options.combined && !hasQuorum)
        command.error(`error: option '--combined' does not go with ${options.profile}: it has no KRaft controllers`);
      if (options.dynamicQuorum && !hasQuorum)
        command.error(`error: option '--dynamic-quorum' does not go with ${options.profile}: it has no KRaft quorum`);
      if (options.combined && options.controllers !== undefined)
        command.error("error: option '--combined' does not go with '--controllers': the brokers are the controllers");
      const problem = configProblem(options);
      if (problem !== undefined) command.error(`error: option '--broker-config': ${problem}`);
      const { broker } = configCatalog(options.profile);
      // A broker accepts unknown names silently, so the user would not notice a typing error. This warning has the text
      // that Kafka's clients print.
      for (const name of Object.keys(options.brokerConfig ?? {})) {
        if (broker.has(name)) continue;
        const [suggestion] = (await import('./explain/entries')).nearest([], broker.keys(), name);
        const hint = suggestion === undefined ? '' : ` Did you mean ${suggestion}?`;
        context.err(`The configuration '${name}' was supplied but isn't a known config.${hint}`);
      }
      const path = newClusterPath(context);
      const hasFlags = context.argv.length > 1;
      requireUsablePath(path, options.force === true);
      const answers = hasFlags || !context.canAsk ? {} : await askForCluster(context);
      init(context, path, { ...options, ...answers }, saved);
      return undefined;
    });
}

/** Options that describe a new cluster. They cannot be combined with --from, which loads an existing one. */
const newClusterOptions = [
  'profile',
  'brokers',
  'controllers',
  'combined',
  'dynamicQuorum',
  'seed',
  'clock',
  'timeZone',
  'brokerConfig',
];

function init(context: CliContext, path: string, options: InitOptions, saved?: SavedCluster): void {
  const profile = profiles[options.profile];
  // The history stores the command line. --anonymous removes its host names and file names.
  const cause = causeOf(options.anonymous ? { ...context, argv: ['init', '--like', '...', '--anonymous'] } : context);
  const copy = saved && copyOf(saved, profile, cause, options.controllers === undefined && !options.combined);
  const brokerCount = copy?.brokers.length ?? options.brokers;
  const isSeeded = options.seed !== undefined;
  const clock = options.clock ?? (isSeeded ? 'manual' : 'live');
  const combined = options.combined === true;
  const { defaultControllers } = controllerOf(profile).quorum;
  const controllers = combined ? 0 : (options.controllers ?? copy?.control.voters?.length ?? defaultControllers);
  createCluster(
    path,
    {
      profile,
      brokers: brokerCount,
      ...(copy && { plannedBrokers: copy.brokers, control: copy.control }),
      controllers,
      combined,
      ...((options.dynamicQuorum || copy?.control.features?.['kraft.version']) && { dynamicQuorum: true }),
      seed: options.seed ?? randomBytes(6).reduce((seed, byte) => (seed << 8n) | BigInt(byte), 0n),
      clock,
      // The same seed and commands must give the same bytes in every time zone.
      timeZone: options.timeZone ?? (isSeeded ? 'UTC' : undefined),
      startMs: isSeeded ? seededStartMs : context.wallClock(),
      brokerConfigs: options.brokerConfig ?? {},
      words: cause.words,
    },
    context.wallClock,
    options.force === true,
    copy?.furnish,
  );
  if (copy) saveCopy(path, context.wallClock);
  if (options.quiet) return;
  const tell = tellIn(userLanguage(context));
  const mode: Phrase =
    defaultControllers > 0
      ? ['KRaft, {0}', combined ? ['brokers are controllers too'] : counted(controllers, 'controller')]
      : ['ZooKeeper'];
  const brokers = counted(brokerCount, 'broker');
  say(context, tell(['Made a cluster of Kafka {0} ({1}) with {2} in {3}', profile.kafkaVersion, mode, brokers, path]));
  for (const line of copy?.report() ?? []) say(context, tell(line));
  say(context, tell(['Look at it: kafka-lab status    First lab: kafka-lab lab start 1']));
}

/** Settings that kafka-lab itself gives to each node. */
const reservedConfigs = ['broker.id', 'node.id', 'process.roles', 'controller.quorum.voters', 'zookeeper.connect'];

/** Settings that need a different value for each node. */
const dirConfigs = ['log.dirs', 'log.dir', 'metadata.log.dir'];

/** Why a broker would refuse this server.properties when it starts; undefined if it would not. */
function configProblem({ profile, brokerConfig = {} }: InitOptions): string | undefined {
  const reservedName = reservedConfigs.find((name) => name in brokerConfig);
  if (reservedName !== undefined) return `${reservedName} is given by kafka-lab, to each node its own`;
  const sharedDirConfig = dirConfigs.find((name) => name in brokerConfig && !brokerConfig[name]!.includes('{id}'));
  if (sharedDirConfig !== undefined)
    return `${sharedDirConfig} needs {id} in it, because no two nodes can have one directory`;
  const properties = fillPlaceholders(
    { ...profiles[profile].serverProperties, ...brokerConfig },
    { id: 1, port: 9092 },
    '',
  );
  return checkServerProperties(configCatalog(profile), new Map(Object.entries(properties)))?.message;
}
