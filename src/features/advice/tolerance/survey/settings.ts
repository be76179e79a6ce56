import type { Phrase } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';
import { type CliContext, CliExit, CliUsageError } from '../../../common/command/context';
import type { InitOptions } from '../../../operations/setup/init';
import { usesKraft } from '../model/shape';
import { withTrial } from '../script/trial';
import type { AwaitedAcks } from '../terms';
import type { GivenRacks } from './places';
import { readSubject, type Subject } from './subject';

export interface SettingsOptions
  extends GivenRacks,
    Pick<InitOptions, 'profile' | 'controllers' | 'combined' | 'brokerConfig'> {
  readonly brokers?: number;
  readonly replicationFactor: number;
  readonly config?: Readonly<Record<string, string>>;
}

const usualBrokerCount = 3;

/** The settings of topics and brokers that the search reads. */
const decidingSettings = [
  ...['min.insync.replicas', 'unclean.leader.election.enable'],
  ...['flush.messages', 'log.flush.interval.messages', 'broker.rack'],
  ...['broker.session.timeout.ms', 'zookeeper.session.timeout.ms', 'replica.lag.time.max.ms'],
  'offsets.topic.replication.factor',
];

/** Creates the topic on a temporary cluster, so that Kafka's own checks and defaults apply. @throws CliUsageError */
export function subjectOfSettings(context: CliContext, options: SettingsOptions, acks: AwaitedAcks): Promise<Subject> {
  const { profile, replicationFactor, combined, racks, controllerRacks, config = {}, brokerConfig = {} } = options;
  const { brokers = racks?.length ?? Math.max(usualBrokerCount, replicationFactor) } = options;
  const { controllers = usesKraft({ profile }) && !combined ? controllerRacks?.length : undefined } = options;
  if (racks && racks.length !== brokers)
    throw new CliUsageError(['--racks needs one rack for each of the {0} brokers, not {1}', brokers, racks.length]);
  if (brokers < replicationFactor)
    throw new CliUsageError(['{0} replicas need at least as many brokers, not {1}', replicationFactor, brokers]);
  const pairs = (option: string, values: Readonly<Record<string, string>>): readonly string[] =>
    Object.entries(values).flatMap(([name, value]) => [option, `${name}=${value}`]);
  return withTrial(context, async (trial) => {
    const run = async (words: readonly string[]): Promise<void> => {
      const { exitCode, texts } = await trial.run(words);
      if (exitCode === 0) return;
      // The user has chosen the options. The first line names the wrong one, and kafka-topics adds a stack trace.
      const [line = ''] = texts
        .map(({ text }) => text)
        .join('')
        .split('\n');
      context.err(line.replace('Error while executing topic command : ', 'error: '));
      throw new CliExit(2);
    };
    await run([
      ...shellLine`kafka-lab init --seed 7 --profile ${profile} --brokers ${brokers}`.split(' '),
      ...(controllers === undefined ? [] : ['--controllers', String(controllers)]),
      ...(combined ? ['--combined'] : []),
      ...pairs('--broker-config', brokerConfig),
    ]);
    const { host, port } = context.withCluster(trial.path, ({ view }) => view.node(1)!);
    await run([
      ...shellLine`kafka-topics --bootstrap-server ${host}:${port} --create --topic orders --partitions 1`.split(' '),
      ...['--replication-factor', String(replicationFactor), ...pairs('--config', config)],
    ]);
    const asked = { acks, racks, controllerRacks, comingReplicaCount: replicationFactor };
    return context.withCluster(trial.path, (session) => session.read((view) => readSubject(view, 'orders', asked)));
  });
}

/** Says which of the given settings change no number. */
export function ignoredSettingsText({ config, brokerConfig }: SettingsOptions): Phrase | undefined {
  const names = Object.keys({ ...config, ...brokerConfig }).filter((name) => !decidingSettings.includes(name));
  return names.length > 0 ? ['The search does not use: {0}', names.join(', ')] : undefined;
}
