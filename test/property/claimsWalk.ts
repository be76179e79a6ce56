import fc from 'fast-check';
import { profiles } from '../../src/base/profiles/profiles';

export const brokerIds = [1, 2, 3, 4];
export const servers = `--bootstrap-server ${brokerIds.map((id) => `localhost:${9091 + id}`)}`;
export const uncleanElection = `kafka-leader-election ${servers} --election-type unclean --all-topic-partitions`;

const move = `kafka-reassign-partitions ${servers} --execute --additional --reassignment-json-file`;
const plan = (fields: object, topic = 't') =>
  `plan:${JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, ...fields }] })}`;

// Broker 1 fails less often, so that tools usually get an answer.
const broker = fc.constantFrom(1, 2, 2, 2, 3, 3, 3, 4, 4);
const brokers = fc.uniqueArray(broker, { minLength: 1, maxLength: 3 });
const lab = (...parts: fc.Arbitrary<string | number | readonly number[]>[]) =>
  fc.tuple(...parts).map((words) => [`kafka-lab ${words.flat().join(' ')}`.trimEnd()]);
const one = fc.constantFrom;

const creation = fc
  .tuple(
    one('2:3:4', '2:3:4', '2:3', '1:2:3', '2'),
    fc.subarray(['min.insync.replicas=2', 'flush.messages=2', 'retention.ms=200000', 'segment.ms=1000']),
    one('', '', '', ' --config unclean.leader.election.enable=true'),
  )
  .map(
    ([replicas, configs, unclean]) =>
      `kafka-topics ${servers} --create --topic t --replica-assignment ${replicas}` +
      `${configs.map((each) => ` --config ${each}`).join('')}${unclean}`,
  );

/** `VALUES` stands for two new values. */
const write = lab(
  one('produce t VALUES --key k'),
  one(
    '--acks all',
    '--acks all',
    '--acks 1',
    ...['commit', 'commit', 'abort', 'none'].map((end) => `--transactional-id x --end ${end}`),
  ),
);
const consume = one(1, 9).map((count) => [
  `kafka-console-consumer ${servers} --topic t --group g --from-beginning --max-messages ${count} --timeout-ms 5000`,
]);
const alter = one(
  ...['min.insync.replicas=1', 'min.insync.replicas=2', 'min.insync.replicas=3', 'retention.ms=604800000'].map(
    (config) => `--topic t --add-config ${config}`,
  ),
  '--topic t --add-config unclean.leader.election.enable=true',
  '--broker-defaults --add-config min.insync.replicas=2',
  '--broker-defaults --add-config unclean.leader.election.enable=true',
  '--broker 2 --add-config min.insync.replicas=2',
  '--broker 2 --add-config log.retention.ms=900000',
).map((options) => [`kafka-configs ${servers} --alter ${options}`]);
const weighted = (weight: number, arbitrary: fc.Arbitrary<string[]>) => ({ weight, arbitrary });

const step = fc.oneof(
  weighted(7, write),
  weighted(2, consume),
  weighted(3, alter),
  weighted(6, lab(one('broker stop', 'broker stop', 'broker kill', 'fault pause'), brokers)),
  weighted(4, lab(one('fault power-off'), brokers)),
  weighted(6, lab(one('broker start', 'broker start', 'broker start', 'fault resume'), broker)),
  weighted(1, lab(one('broker start --no-wait'), broker)),
  weighted(
    1,
    broker.map((id) => [`kafka-lab broker stop ${id}`, `kafka-lab broker start ${id} --broker-config broker.rack=r3`]),
  ),
  weighted(
    2,
    broker.map((id) => [`kafka-lab broker stop ${id}`, `kafka-lab fault lose-disk ${id}`]),
  ),
  weighted(3, lab(one('fault cut'), broker, one('', '2', '3', 'CONTROLLERS', 'clients'))),
  weighted(2, lab(one('fault slow-follower', 'fault slow-follower', 'fault fill-disk'), broker)),
  weighted(1, lab(one('fault delay'), broker, one('2', '3'), one('200ms', '20s'))),
  weighted(
    3,
    fc
      .tuple(lab(one('broker stop', 'fault slow-follower'), brokers), lab(one('fault power-off'), brokers))
      .map((lines) => lines.flat()),
  ),
  weighted(
    3,
    fc
      .tuple(broker, one('broker stop', 'fault slow-follower', 'fault pause'), brokers)
      .map(([id, fault, others]) => [
        `kafka-lab ${fault} ${id}`,
        `${move} ${plan({ replicas: [...new Set([id, ...others.slice(1)])] })}`,
      ]),
  ),
  weighted(1, lab(one('fault clear'))),
  weighted(1, lab(one('controller stop 101 102', 'controller kill 101', 'controller start 101', 'fault cut 102'))),
  weighted(5, lab(one('clock advance'), one('2s', '20s', '20s', '45s', '6m'))),
  weighted(3, one([uncleanElection], ['kafka-lab clock advance 20s', uncleanElection])),
  weighted(
    2,
    fc
      .tuple(brokers, one('t', 't', '__consumer_offsets'))
      .map(([replicas, topic]) => [`${move} ${plan({ replicas }, topic)}`]),
  ),
  weighted(1, one([`kafka-delete-records ${servers} --offset-json-file ${plan({ offset: -1 })}`])),
  weighted(
    1,
    creation.map((line) => [`kafka-topics ${servers} --delete --topic t`, line]),
  ),
);

/** Command lines that make a cluster with the topic t, and then damage it. Some of them fail. */
export const walks: fc.Arbitrary<readonly string[]> = fc
  .tuple(
    one(...Object.keys(profiles)),
    creation,
    write,
    fc.oneof(consume, one([])),
    fc.array(step, { minLength: 2, maxLength: 12, size: 'max' }),
  )
  .map(([profile, create, firstWrite, firstRead, steps]) => {
    const settings = [
      'offsets.topic.num.partitions=1',
      'transaction.state.log.num.partitions=1',
      'auto.create.topics.enable=false',
      'broker.rack=r{id}',
    ];
    const init = [`kafka-lab init --seed 7 --brokers 4 --profile ${profile}`, ...settings].join(' --broker-config ');
    return [init, create, ...firstWrite, ...firstRead, ...steps.flat()].map((line, index) =>
      line
        .replace('VALUES', `a${index} b${index}`)
        .replace('CONTROLLERS', profile.endsWith('zk') ? 'zookeeper' : 'controllers'),
    );
  });
