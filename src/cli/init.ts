import { type Command, Option } from 'commander';
import { homeLayouts } from '../base/profiles/homeLayouts';
import { defaultProfileId } from '../base/profiles/profiles';
import { printNoticeForNodes } from '../features/advice/explain/hints/notices';
import type { CliContext } from '../features/common/command/context';
import { showsHints } from '../features/common/command/hints/hint';
import { testChoices } from '../features/common/command/scripts/testedScript';
import { printClockHint } from '../features/common/commandsOnPath/clockEnv';
import { notingChangedRelease } from '../features/operations/setup/changedRelease';
import { type InitOptions, initCluster } from '../features/operations/setup/init';
import { maxBrokers, maxControllers } from '../sim/cluster/newNodes';
import { isHostName } from '../sim/model/hostNames';
import { maxNodeId } from '../sim/model/nodeIds';
import { clockModes } from '../sim/model/time';
import { invalidValue, keyValue, seedNumber, wholeNumber } from './arguments';
import { example } from './help';
import { profileOption } from './profileOption';

/** `kafka-lab init`: makes the cluster's file. */
export function addInitCommand(program: Command, context: CliContext): void {
  program
    .command('init')
    .purpose('changes')
    .description('create a new cluster')
    .addOption(profileOption("Kafka's version and mode").default(defaultProfileId))
    .option(
      '--brokers <n>',
      'number of brokers; their ids skip 101 to 199, which the controllers get',
      wholeNumber(1, maxBrokers),
      3,
    )
    .addOption(
      new Option('--first-id <id>', 'id of the first broker, such as 0 or 1001 (default: 1)')
        .argParser(wholeNumber(0, maxNodeId))
        .conflicts('like'),
    )
    .addOption(
      new Option(
        '--empty',
        'start no node; you start each one with kafka-server-start and its server.properties',
      ).conflicts(nodeOptions),
    )
    .addOption(
      new Option(
        '--kafka-home [layout]',
        "to follow a course: like --empty, and this folder gets Kafka's bin and config",
      )
        .choices(Object.keys(homeLayouts))
        .preset('apache')
        .conflicts([...nodeOptions, 'from']),
    )
    .option(
      '--controllers <n>',
      'number of KRaft controllers; their ids start at 101 (default: 3)',
      wholeNumber(1, maxControllers),
    )
    .option('--combined', 'KRaft: every broker is also a controller (process.roles=broker,controller)')
    .option('--dynamic-quorum', 'KRaft: you can add and remove voters (kraft.version 1, KIP-853)')
    .option('--seed <n>', 'fix the random choices, such as ids and the placement of replicas', seedNumber)
    .addOption(
      new Option(
        '--clock <mode>',
        'live is real time; manual and script are simulated. Default: live, unless kafka-lab runs the script',
      ).choices(clockModes),
    )
    .option(
      '--time-zone <zone>',
      'time zone of the output, such as Asia/Seoul; default: UTC with a simulated clock, else your own',
      timeZone,
    )
    .option('--host-name <name...>', 'further names for this computer, as in /etc/hosts', hostNames)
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
        'import a real cluster: HOST:PORT of a broker, or files with the output of kafka-topics --describe and others',
      ).conflicts('brokers'),
    )
    .addOption(
      new Option('--compose <file>', 'start the Kafka containers of a Docker Compose file, without Docker').conflicts([
        ...nodeOptions,
        'empty',
        'kafkaHome',
        'from',
      ]),
    )
    .option('--command-config <file>', 'with --like HOST:PORT: a client.properties for TLS and SASL')
    .option('--anonymous', 'with --like: replace the names of topics and groups by others of the same length')
    .option('--force', 'replace the existing cluster')
    .option('--quiet', 'print nothing; useful in tests that compare output, because the path varies')
    .addHelpText(
      'after',
      example(
        'kafka-lab init',
        'kafka-lab init --clock manual',
        'kafka-lab init --profile 2.8-zk --brokers 5',
        'kafka-lab init --profile 3.9-zk --empty',
        'kafka-lab init --kafka-home',
        'kafka-lab init --kafka-home confluent --host-name node1',
        'kafka-lab init --compose docker-compose.yml',
        'kafka-lab init --broker-config broker.rack=rack-{id} --broker-config min.insync.replicas=2',
        'kafka-lab init --like topics.txt groups.txt --anonymous',
      ),
    )
    .action(async (options: InitOptions, command: Command) => {
      const ofTest = testChoices(context.invocation);
      const init = () =>
        initCluster(context, {
          ...options,
          ...ofTest,
          ...(options.kafkaHome && { empty: true }),
          isProfileGuessed: command.getOptionValueSource('profile') === 'default' && !ofTest.profile,
        });
      await (options.force && !options.quiet ? notingChangedRelease(context, init) : init());
      if (options.brokerConfig || options.compose) printNoticeForNodes(context);
      if (options.clock === 'script' && !options.quiet) printClockHint(context);
      const hasChosenBrokers = !(options.empty || options.kafkaHome || options.from || options.like || options.compose);
      if (hasChosenBrokers && !options.quiet && showsHints(context.streams))
        (await import('../features/advice/explain/hints/hints')).warnOfFewBrokers(context);
    });
}

/** Options that describe the nodes. An empty cluster has none. */
const nodeOptions = ['brokers', 'firstId', 'controllers', 'combined', 'dynamicQuorum', 'brokerConfig', 'like'];

/** Options that describe a new cluster. They cannot be combined with --from, which loads an existing one. */
const newClusterOptions = [
  'profile',
  'brokers',
  'firstId',
  'empty',
  'controllers',
  'combined',
  'dynamicQuorum',
  'seed',
  'clock',
  'timeZone',
  'hostName',
  'brokerConfig',
];

function timeZone(text: string): string {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: text }).resolvedOptions().timeZone;
  } catch {
    throw invalidValue(['Write a name such as UTC or Asia/Seoul.']);
  }
}

/** Adds a name, or names with commas between them, to the earlier ones. */
function hostNames(text: string, earlier: readonly string[] = []): readonly string[] {
  const names = text.toLowerCase().split(',');
  if (!names.every(isHostName)) throw invalidValue(['Write a name such as node1, without a port.']);
  return [...earlier, ...names];
}
