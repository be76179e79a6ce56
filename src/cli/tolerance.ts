import { type Command, Option } from 'commander';
import { defaultProfileId } from '../base/profiles/profiles';
import { type AwaitedAcks, failureKinds, goals } from '../features/advice/tolerance/terms';
import type { ToleranceOptions } from '../features/advice/tolerance/tolerance';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import { maxBrokers, maxControllers } from '../sim/cluster/newNodes';
import { formatOption, invalidValue, keyValue, wholeNumber } from './arguments';
import { example } from './help';
import { profileOption } from './profileOption';

/** With more replicas or failures, a search would take minutes. */
const maxReplicas = 7;
const maxRequiredFailures = 4;

/** `kafka-lab tolerance`: searches for the fewest failures that stop writes or lose a record. */
export function addToleranceCommand(program: Command, context: CliContext): void {
  const settings = [
    new Option('--replication-factor <n>', 'ask about a new topic with this many replicas; needs no cluster')
      .argParser(wholeNumber(1, maxReplicas))
      .default(3),
    new Option('--config <key=value>', 'a setting of that topic, such as min.insync.replicas=2').argParser(keyValue),
    profileOption("Kafka's version and mode").default(defaultProfileId),
    new Option('--brokers <n>', 'number of brokers; default: 3, or one for each replica').argParser(
      wholeNumber(1, maxBrokers),
    ),
    new Option('--racks <list>', 'one rack for each broker, such as a,a,b,b').argParser(rackList(maxBrokers)),
    new Option('--controllers <n>', 'number of KRaft controllers; their ids start at 101 (default: 3)').argParser(
      wholeNumber(1, maxControllers),
    ),
    new Option('--combined', 'KRaft: every broker is also a controller (process.roles=broker,controller)'),
    new Option(
      '--broker-config <key=value>',
      'add a line to server.properties of every broker; {id} is its id and {port} its port',
    ).argParser(keyValue),
  ];
  const command = program
    .command('tolerance')
    .purpose('reads')
    .argument('[topic]', 'a topic or a partition of your cluster; default: all partitions')
    .description('find the fewest failures that stop writes or lose an acknowledged record')
    .addOption(new Option('--acks <acks>', "the producer's acks: all or 1").argParser(awaitedAcks).default(-1, 'all'))
    .addOption(
      new Option('--kind <kind>', 'the kind of failure for the accident, the advice and --require').choices(
        failureKinds,
      ),
    )
    .addOption(
      new Option('--goal <result>', 'the only result for the accident, the advice and --require').choices(goals),
    )
    .addOption(
      new Option(
        '--controller-racks <list>',
        'one rack for each controller or ZooKeeper server, such as a,b,c',
      ).argParser(rackList(maxControllers)),
    )
    .addOption(
      new Option('--script <result>', 'print the shortest accident as a script')
        .choices(goals)
        .conflicts(['require', 'format', 'goal']),
    )
    .option(
      '--require <n>',
      'exit with code 1 unless this many failures are survived (default kind: crash)',
      wholeNumber(0, maxRequiredFailures),
    )
    .addOption(formatOption());
  for (const option of settings) command.addOption(option);
  command
    .addHelpText(
      'after',
      example(
        'kafka-lab tolerance --replication-factor 3 --config min.insync.replicas=2',
        'kafka-lab tolerance --replication-factor 3 --acks 1 --script lose',
        'kafka-lab tolerance --replication-factor 4 --racks a,a,b,b --controller-racks a,b,c',
        'kafka-lab tolerance orders --require 1 --goal lose',
      ),
    )
    .action(async (name: string | undefined, options: ToleranceOptions) => {
      const given = settings.find((option) => command.getOptionValueSource(option.attributeName()) === 'cli');
      if (given && name !== undefined)
        throw new CliUsageError([
          "option '{0}' describes a new topic, so it cannot be used with {1}",
          given.long!,
          name,
        ]);
      const { showTolerance } = await import('../features/advice/tolerance/tolerance');
      await showTolerance(context, name, { ...options, hasSettings: given !== undefined });
    });
}

function awaitedAcks(text: string): AwaitedAcks {
  if (text === 'all' || text === '-1') return -1;
  if (text === '1') return 1;
  throw invalidValue([
    'Write all or 1. With acks=0 nothing is acknowledged, and a record can vanish without a failure.',
  ]);
}

function rackList(maxCount: number): (text: string) => readonly string[] {
  return (text) => {
    const racks = text.split(',').map((rack) => rack.trim());
    if (racks.includes('') || racks.length > maxCount)
      throw invalidValue(['Write up to {0} names of racks with commas between them, such as a,a,b,b.', maxCount]);
    return racks;
  };
}
