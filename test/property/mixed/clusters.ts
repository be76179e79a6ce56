// Clusters with several topics, racks, and two or three causes at once.
import { Dice } from '../claims/dice';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const create = (topic, options) => `kafka-topics ${servers} --create --topic ${topic} ${options}`;
const minimum = (count) => `--config min.insync.replicas=${count}`;
const load = (topic) =>
  `kafka-producer-perf-test --topic ${topic} --num-records 150 --record-size 100000 --throughput -1 ` +
  '--producer-props bootstrap.servers=localhost:9092 acks=1';

/** Six brokers stand in three racks. */
const racks = [1, 2, 3, 4, 5, 6].flatMap((id) => [
  `broker stop ${id}`,
  `broker start ${id} --broker-config broker.rack=hall-${Math.ceil(id / 2)}`,
]);

function throttledMove(topics: readonly string[], target: number): readonly string[] {
  const partitions = topics.map((topic) => ({ topic, partition: 0, replicas: [1, 3, target] }));
  const plan = `plan:${JSON.stringify({ version: 1, partitions })}`;
  return [
    ...topics.flatMap((topic) => [create(topic, '--replica-assignment 1:3:2'), load(topic)]),
    `kafka-reassign-partitions ${servers} --execute --reassignment-json-file ${plan} --throttle 2000`,
  ];
}

const catchUp = (id: number, time = '5m') => [
  `replication catch-up ${time}`,
  `broker stop ${id}`,
  `broker start ${id}`,
];

/** A line that begins with no program is a command of kafka-lab. */
export function mixedCluster(number: number): readonly string[] {
  const dice = new Dice(number);
  const hasRacks = dice.one(true, false);
  const brokerCount = hasRacks ? 6 : dice.between(4, 5);
  const [one, other, third] = dice.some(3, [2, 3, 4, 5, 6].slice(0, brokerCount - 1)) as [number, number, number];
  const topics = ['pay', 'ship', 'mail'].flatMap((topic) => {
    const [replicas, minIsr] = dice.one([1, 1], [1, 2], [2, 1], [2, 2], [3, 2], [3, 2]);
    const size = `--partitions ${dice.between(1, 4)} --replication-factor ${replicas}`;
    return [create(topic, `${size} ${minimum(minIsr)}`), `produce ${topic} a --acks 1`];
  });
  // Each of these needs all brokers, or has a broker of its own.
  const causes = [
    throttledMove(['big', 'huge'], 4),
    [create('tiny', '--partitions 2 --config max.message.bytes=10')],
    catchUp(third),
    [`fault slow-follower ${other}`, ...['pay', 'ship'].map((topic) => `produce ${topic} b --acks 1`)],
    [`${dice.one('broker stop', 'broker kill', 'fault pause')} ${one}`],
    [`broker stop ${other}`],
  ];
  const chosen = dice.some(dice.between(2, 3), causes);
  const profile = dice.one('2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft');
  return [
    `init --seed ${number} --profile ${profile} --brokers ${brokerCount}`,
    ...(hasRacks ? racks : []),
    ...topics,
    ...causes.filter((each) => chosen.includes(each)).flat(),
    `clock advance ${dice.one('1s', '70s')}`,
  ];
}

/** In each of these, the obvious claim is false or misleading. */
export const knownClusters: Readonly<Record<string, readonly string[]>> = {
  'an outage that ends hides one that lasts': [
    'init --seed 7 --profile 2.8-zk --broker-config min.insync.replicas=2',
    create('alerts', '--replica-assignment 1:2'),
    create('parcels', '--replica-assignment 3'),
    ...catchUp(2, '45s'),
  ],
  'one throttle holds three topics': ['init --seed 7 --brokers 4', ...throttledMove(['a', 'b', 'c'], 4)],
  'one throttle holds more topics than there are brokers': [
    'init --seed 7 --brokers 4 --profile 3.9-zk',
    ...throttledMove([...'abcde'], 4),
  ],
  'new replicas need other racks': [
    'init --seed 7 --profile 2.8-zk --brokers 6 --broker-config min.insync.replicas=2',
    ...racks,
    create('parcels', '--partitions 6 --replication-factor 1'),
  ],
  'waiting is enough': [
    'init --seed 7 --brokers 5',
    create('pay', `--replica-assignment 1:2 ${minimum(2)}`),
    ...catchUp(2, '2m'),
  ],
  'each topic has a minimum of its own': [
    'init --seed 7 --profile 2.8-zk',
    ...['a', 'b'].map((topic) => create(topic, `--partitions 4 --replication-factor 1 ${minimum(2)}`)),
  ],
  'each of two stopped brokers is the last one of a partition': [
    'init --seed 7 --brokers 4',
    create('pay', `--replica-assignment 3:4 ${minimum(2)}`),
    create('ship', '--replica-assignment 3,4'),
    'broker stop 3 4',
  ],
};
