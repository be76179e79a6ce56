// The causes of the drills and of users' reports. Each one is planted alone into a healthy cluster.
import type { Suspect } from '../../../src/features/advice/explain/diagnosis/suspects';
import { addressOf, type Layout, move, servers } from './layouts';

/** The brokers of the healthy cluster, by their roles for the partition t-1. */
export interface Roles extends Layout {
  readonly leader: number;
  readonly follower: number;
  readonly otherFollower: number;
  /** The log directory with the replica of `follower`. */
  readonly followersDirectory: string;
  /** The leader of the partition that stores the group g. */
  readonly coordinator: number;
}

export interface PlantedCause {
  readonly name: string;
  /** Default: all. */
  readonly layouts?: readonly Layout['kind'][];
  readonly profile?: string;
  readonly settings?: readonly string[];
  readonly plant: (roles: Roles) => readonly string[];
  /** What is typed after `kafka-lab explain`. Default: the partition, its topic, and nothing. */
  readonly questions?: readonly string[];
  /** Each answer must have exactly these causes, as `kind node...`. */
  readonly causes: (roles: Roles, question: string) => readonly `${Suspect['kind']}${string}`[];
  /** Each answer must also say this. */
  readonly says?: RegExp;
}

export const write = 'kafka-lab produce t record --partition 1 --acks 1';
const wait = 'kafka-lab clock advance 2m';
const alter = (config: string) => `kafka-configs ${servers} --alter --topic t --add-config ${config}`;
const moveTo = (...replicas: number[]) => move({ topic: 't', partition: 1, replicas });
const line = (text: string) => `--line ${text.replaceAll(' ', '␠')}`;
const expiredWrite = line('TimeoutException: Expiring 1 record(s) for t-1:120000 ms has passed since batch creation');
const refusedWrite = (partition: string) =>
  line(
    'NotEnoughReplicasException: The size of the current ISR Set(1) is insufficient to satisfy the min.isr ' +
      `requirement of 2 for partition ${partition}`,
  );
const singleRecordBatches = `--producer-props batch.size=0 bootstrap.servers=${[1, 2, 3].map(addressOf)}`;
const withFourBrokers = ['zookeeper', 'kraft'] as const;
const withoutCompose = [...withFourBrokers, 'combined'] as const;

export const plantedCauses: readonly PlantedCause[] = [
  {
    name: 'a slow follower',
    plant: ({ follower }) => [`kafka-lab fault slow-follower ${follower}`, write, wait],
    causes: ({ follower }) => [`slow-follower ${follower}`],
  },
  {
    name: 'a frozen follower',
    plant: ({ follower }) => [`kafka-lab fault pause ${follower}`, wait],
    causes: ({ follower }) => [`frozen ${follower}`],
  },
  {
    name: 'a dead follower',
    plant: ({ follower }) => [`kafka-lab broker kill ${follower}`, wait],
    causes: ({ follower }) => [`not-running ${follower}`],
  },
  {
    name: 'a full disk',
    plant: ({ follower }) => [`kafka-lab fault fill-disk ${follower}`, write, wait],
    causes: ({ follower }) => [`full-disk ${follower}`],
  },
  {
    name: 'a failed log directory',
    layouts: withoutCompose,
    settings: ['log.dirs=/disk1/kafka-{id},/disk2/kafka-{id}'],
    plant: ({ follower, followersDirectory }) => [
      `kafka-lab fault lose-disk ${follower} --dir ${followersDirectory}`,
      write,
      wait,
    ],
    questions: ['t-1', 't'],
    // In KRaft, the first directory also has the metadata log. A broker exits if it loses that one.
    causes: ({ follower, followersDirectory, kind }) => [
      `${kind !== 'zookeeper' && followersDirectory.startsWith('/disk1') ? 'not-running' : 'failed-dir'} ${follower}`,
    ],
  },
  {
    name: 'a link that is cut between two brokers',
    plant: ({ follower, leader }) => [`kafka-lab fault cut ${follower} ${leader}`, write, wait],
    causes: ({ follower, leader }) => [`cut ${follower} ${leader}`],
  },
  {
    name: 'a broker that is cut off from its session',
    plant: ({ follower, sessionPeer }) => [`kafka-lab fault cut ${follower} ${sessionPeer}`, write, wait],
    causes: ({ follower }) => [`cut ${follower}`],
  },
  {
    name: 'a leader that is cut off from the clients',
    plant: ({ leader }) => [`kafka-lab fault cut ${leader} clients`],
    questions: ['t-1', 't', '', expiredWrite],
    causes: ({ leader }) => [`cut ${leader}`],
  },
  {
    name: 'a cut leader, three days after a follower has died',
    plant: ({ leader, follower }) => [
      `kafka-lab broker kill ${follower}`,
      'kafka-lab clock advance 3d',
      `kafka-lab fault cut ${leader} clients`,
    ],
    questions: [expiredWrite],
    causes: ({ leader }) => [`cut ${leader}`],
  },
  {
    name: 'a wrong advertised address',
    layouts: withoutCompose,
    plant: ({ leader }) => [
      `kafka-lab broker stop ${leader}`,
      `kafka-lab broker start ${leader} --broker-config advertised.listeners=PLAINTEXT://nowhere:9092`,
      'kafka-lab clock advance 6m',
    ],
    questions: ['t-1', 't', expiredWrite],
    // With ZooKeeper, the controller cannot reach the broker either. So it never leads again, and writes succeed.
    causes: ({ leader, kind }, question) =>
      kind === 'zookeeper' && question === expiredWrite ? [] : [`wrong-address ${leader}`],
  },
  {
    name: 'a lost quorum',
    layouts: ['kraft'],
    plant: () => ['kafka-lab controller kill 101 103', wait],
    questions: [''],
    causes: () => ['not-running 101', 'not-running 103'],
    says: /majority/,
  },
  {
    name: 'two dead combined nodes',
    layouts: ['combined'],
    plant: ({ leader, follower }) => [`kafka-lab broker kill ${leader} ${follower}`, wait],
    causes: ({ leader, follower }) => [`not-running ${leader}`, `not-running ${follower}`],
    says: /majority/,
  },
  {
    name: 'a changed broker id',
    layouts: ['zookeeper'],
    plant: ({ follower }) => [
      `kafka-lab broker kill ${follower}`,
      `kafka-lab fault lose-disk ${follower}`,
      wait,
      `kafka-server-start -daemon plan:listeners=PLAINTEXT://localhost:${9091 + follower}\n` +
        'log.dirs=/var/lib/kafka\nzookeeper.connect=localhost:2181',
    ],
    causes: ({ follower }) => [`changed-id ${follower} 1001`],
  },
  {
    name: 'a minimum ISR above the replication factor',
    layouts: ['zookeeper'],
    profile: '2.8-zk',
    plant: () => [alter('min.insync.replicas=4')],
    questions: ['t-1', 't', '', refusedWrite('t-1')],
    causes: () => ['few-replicas'],
  },
  {
    name: 'an offsets topic with fewer replicas than the minimum ISR',
    layouts: ['zookeeper'],
    profile: '2.8-zk',
    settings: ['offsets.topic.replication.factor=1'],
    plant: () => [`kafka-configs ${servers} --alter --broker-defaults --add-config min.insync.replicas=2`],
    questions: ['g', '', '__consumer_offsets-1', refusedWrite('__consumer_offsets-1')],
    causes: () => ['few-replicas'],
  },
  {
    name: 'an offsets topic with one replica, whose broker is stopped',
    layouts: withoutCompose,
    settings: ['offsets.topic.replication.factor=1'],
    plant: ({ coordinator }) => [`kafka-lab broker stop ${coordinator}`, wait],
    questions: ['g', '', '__consumer_offsets-1'],
    causes: ({ coordinator }) => [`not-running ${coordinator}`],
  },
  {
    name: "a transactions' topic with one replica, whose broker is stopped",
    plant: ({ follower }) => [
      move({ topic: '__transaction_state', partition: 0, replicas: [follower] }),
      wait,
      `kafka-lab broker stop ${follower}`,
    ],
    layouts: withoutCompose,
    settings: ['transaction.state.log.min.isr=1'],
    questions: ['', '__transaction_state-0'],
    causes: ({ follower }) => [`not-running ${follower}`],
    says: /[Tt]ransactions.* cannot start/,
  },
  {
    name: 'a topic with one replica, whose broker is dead',
    plant: ({ leader }) => [
      alter('min.insync.replicas=1'),
      moveTo(leader),
      wait,
      `kafka-lab broker kill ${leader}`,
      wait,
    ],
    questions: ['t-1', 't', '', expiredWrite],
    causes: ({ leader }) => [`not-running ${leader}`],
  },
  {
    name: 'a forgotten throttle',
    layouts: withoutCompose,
    settings: ['replica.fetch.max.bytes=1000'],
    plant: ({ follower }) => [
      alter('follower.replication.throttled.replicas=*'),
      `kafka-configs ${servers} --alter --broker ${follower} --add-config follower.replication.throttled.rate=10`,
      `kafka-lab broker stop ${follower}`,
      `kafka-producer-perf-test --topic t --num-records 90 --record-size 900 --throughput -1 ${singleRecordBatches}`,
      `kafka-lab broker start ${follower} --no-wait`,
      'kafka-lab clock advance 30s',
    ],
    causes: () => ['throttle'],
  },
  {
    name: 'a move to a dead broker',
    layouts: withFourBrokers,
    // After a restart, broker 4 is no controller. Otherwise the tool would wait for its session's end, and then refuse.
    plant: ({ leader, follower }) => [
      ...['stop', 'start', 'kill'].map((action) => `kafka-lab broker ${action} 4`),
      moveTo(leader, follower, 4),
      wait,
    ],
    causes: () => ['not-running 4'],
  },
  {
    name: 'a deletion that waits for a stopped broker',
    layouts: ['zookeeper'],
    plant: ({ follower }) => [`kafka-lab broker stop ${follower}`, `kafka-topics ${servers} --delete --topic t`],
    causes: ({ follower }) => [`not-running ${follower}`],
    says: /delet/,
  },
  {
    name: 'an open transaction',
    plant: () => ['kafka-lab produce t open --partition 1 --transactional-id import --end none'],
    questions: ['t-1', 't'],
    causes: () => [],
    says: /transaction import is open/,
  },
  {
    name: 'an unclean election that was left on',
    layouts: withFourBrokers,
    plant: ({ leader, follower, otherFollower }) => [
      alter('unclean.leader.election.enable=true,min.insync.replicas=1'),
      `kafka-lab broker stop ${follower} ${otherFollower}`,
      write,
      `kafka-lab broker stop ${leader}`,
      `kafka-lab broker start ${follower} ${otherFollower}`,
      'kafka-lab clock advance 6m',
      `kafka-lab broker start ${leader}`,
      wait,
    ],
    questions: ['t-1', 't'],
    causes: () => [],
    says: /unclean election/,
  },
  {
    name: 'retention that has overtaken a group',
    plant: () => [write, alter('retention.ms=1000'), 'kafka-lab clock advance 11m'],
    questions: ['g'],
    causes: () => [],
    says: /retention/i,
  },
  {
    name: 'a limit that refuses every record',
    plant: () => [alter('max.message.bytes=10')],
    causes: () => ['size-limit'],
    says: /max\.message\.bytes/,
  },
];
