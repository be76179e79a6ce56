import type { TopicPartition } from '../../../src/base/protocol/topicPartition';
import { Dice } from './dice';
import { addressOf, type Layout, layoutKinds, layoutOf, move, planFile, servers } from './layouts';

export const uncleanElection = `kafka-leader-election ${servers} --election-type unclean --all-topic-partitions`;

/** Command lines that make a cluster, and then damage it. Some of them fail. */
export interface Walk {
  /** It also chooses the language, and the judges that are too slow for every walk. */
  readonly number: number;
  readonly lines: readonly string[];
  /** The partition whose claims are judged. The walk aims most of its steps at it. */
  readonly judged: TopicPartition;
}

/** Each topic has its own replication factor. */
const partitionCounts = { t: 3, u: 2 };
const topics = Object.keys(partitionCounts);

export function walkOf(number: number): Walk {
  const dice = new Dice(number);
  const settings = [
    ...dice.one([], ['broker.rack=r{id}'], ['broker.rack=r{id}']),
    `offsets.topic.replication.factor=${dice.one(3, 3, 2, 1)}`,
    ...dice.one([], [], [], ['min.insync.replicas=2']),
  ];
  const layout = layoutOf(dice, layoutKinds[number % layoutKinds.length]!, settings);
  const steps = new Steps(dice, layout);
  const lines = [
    layout.init,
    ...topics.map((topic) => steps.creation(topic)),
    steps.write(steps.judged),
    steps.write(),
    ...dice.subset(steps.read(), steps.read()),
    ...(number % 13 < 2 ? steps.slowRestart() : []),
    ...(number % 13 === 1 || number % 13 === 4 ? steps.throttledRestart() : []),
    ...(number % 13 === 6 && layout.kind !== 'compose' ? steps.wrongAddress() : []),
    ...Array.from({ length: dice.between(1, 10) }, () => steps.next()).flat(),
    ...(dice.one(true, false, false) ? steps.ending() : []),
    ...(layout.sessionPeer === 'zookeeper' && number % 7 >= 5 ? steps.zooKeeperFailure() : []),
  ];
  return { number, judged: steps.judged, lines };
}

/** A short walk about t-0. @param steps commands of kafka-lab, separated by commas, and other command lines */
export function fixedWalk(options: string, creation: string, steps: string): Walk {
  const lines = [
    `kafka-lab init --seed 7 ${options} --broker-config offsets.topic.num.partitions=1`,
    `kafka-topics ${servers} --create --topic t --replica-assignment ${creation}`,
    `kafka-console-consumer ${servers} --topic t --group g --timeout-ms 5000`,
    ...steps.split(', ').map((step) => (step.startsWith('kafka-') ? step : `kafka-lab ${step}`)),
  ];
  return { number: 4, lines, judged: { topic: 't', partition: 0 } };
}

/** Two of three voters run. No step of a random walk leaves a node that has never started. */
export function walkWithoutThirdVoter(): Walk {
  const fileOf = (id: number) =>
    [
      'plan:process.roles=broker,controller',
      `node.id=${id}`,
      'controller.listener.names=CONTROLLER',
      `log.dirs=/var/lib/kafka-${id}`,
      `controller.quorum.voters=${[1, 2, 3].map((voter) => `${voter}@localhost:1909${voter}`)}`,
      `listeners=PLAINTEXT://${addressOf(id)},CONTROLLER://localhost:1909${id}`,
      'offsets.topic.num.partitions=1',
      'offsets.topic.replication.factor=2',
    ].join('\n');
  const lines = [
    'kafka-lab init --seed 7 --profile 3.9-kraft --empty',
    ...[1, 2].flatMap((id) => [
      `kafka-storage format -t AAAAAAAAQACAAAAAAAAAAQ -c ${fileOf(id)}`,
      `kafka-server-start -daemon ${fileOf(id)}`,
    ]),
    'kafka-lab settle',
    `kafka-topics ${servers} --create --topic t --replica-assignment 1:2`,
    'kafka-lab broker kill 2',
  ];
  return { number: 1, lines, judged: { topic: 't', partition: 0 } };
}

class Steps {
  readonly judged: TopicPartition;
  /** The replicas with which the judged partition was created. */
  private replicas: readonly number[] = [];
  private writeCount = 0;

  constructor(
    private readonly dice: Dice,
    private readonly layout: Layout,
  ) {
    this.judged = this.anyPartition();
  }

  /** From here on, started brokers need time to catch up. */
  slowRestart(): readonly string[] {
    const [time, id] = [this.dice.one('45s', '1h'), this.broker()];
    return [
      `kafka-lab replication catch-up ${time}`,
      `kafka-lab broker stop ${id}`,
      this.write(this.judged),
      `kafka-lab broker start ${id}`,
    ];
  }

  /** At 1 byte/s the follower copies nothing, and at 10 MB/s the throttle adds no time. */
  throttledRestart(): readonly string[] {
    const [id, rate] = [this.replicas.at(-1), this.dice.one(1, 10_000_000)];
    const alter = `kafka-configs ${servers} --alter --add-config leader.replication.throttled`;
    return [
      `${alter}.replicas=* --topic ${this.judged.topic}`,
      ...this.layout.brokerIds.map((each) => `${alter}.rate=${rate} --broker ${each}`),
      `kafka-lab broker stop ${id}`,
      this.write(this.judged, '--acks 1'),
      `kafka-lab broker start ${id}`,
    ];
  }

  wrongAddress(): readonly string[] {
    const id = this.broker();
    const setting = 'advertised.listeners=PLAINTEXT://nowhere:9092';
    return [`kafka-lab broker stop ${id}`, `kafka-lab broker start ${id} --broker-config ${setting}`];
  }

  next(): readonly string[] {
    const { dice, layout } = this;
    const lab = (...words: unknown[]) => `kafka-lab ${words.flat().join(' ')}`.trimEnd();
    const [id, ids] = [this.broker(), this.brokers()];
    const step = dice.weighted<() => string | readonly string[]>([
      [8, () => this.write()],
      [3, () => this.read()],
      [3, () => this.alteration()],
      [6, () => lab(dice.one('broker stop', 'broker stop', 'broker kill', 'fault pause'), ids)],
      [4, () => lab('fault power-off', ids)],
      [6, () => lab(dice.one('broker start', 'broker start', 'broker start', 'fault resume'), id)],
      [1, () => lab('broker start --no-wait', id)],
      [
        2,
        () => [
          lab('broker stop', id),
          lab('broker start', id, '--broker-config broker.rack=r3 --broker-config num.partitions=2'),
        ],
      ],
      [2, () => [lab('broker stop', id), lab('fault lose-disk', id)]],
      [3, () => lab('fault cut', id, dice.one('', '2', '3', '1 --outgoing', layout.sessionPeer, 'clients'))],
      [2, () => lab(dice.one('fault slow-follower', 'fault slow-follower', 'fault fill-disk'), id)],
      [1, () => lab('fault delay', id, dice.one(2, 3), dice.one('200ms', '20s'))],
      [3, () => [lab(dice.one('broker stop', 'fault slow-follower'), ids), lab('fault power-off', this.brokers())]],
      [3, () => [lab(dice.one('broker stop', 'fault slow-follower', 'fault pause'), id), this.moveTo(id)]],
      [2, () => this.moveTo(id, dice.one(this.partition(), { topic: '__consumer_offsets', partition: 1 }))],
      [1, () => lab('fault clear')],
      [
        1,
        () => lab(dice.one('controller stop 101 102', 'controller kill 101', 'controller start 101', 'fault cut 102')),
      ],
      [5, () => lab('clock advance', dice.one('2s', '20s', '20s', '45s', '6m'))],
      [3, () => [...dice.subset(lab('clock advance 20s')), uncleanElection]],
      [3, () => this.divergence()],
      [3, () => this.deletion()],
    ]);
    return [step()].flat();
  }

  /** Random steps mostly end with a partition without a leader. This repairs the cluster, and adds a milder problem. */
  ending(): readonly string[] {
    const { dice, layout, judged, replicas } = this;
    const [id, newId] = [dice.one(...replicas), layout.brokerIds.find((each) => !replicas.includes(each))];
    const repair = [
      'fault clear',
      ...layout.brokerIds.flatMap((each) => [`fault resume ${each}`, `broker start ${each}`]),
    ];
    const fault = dice.one('broker kill', 'fault pause', 'fault slow-follower');
    const write = () => this.write(judged, '--acks 1');
    const problem = dice.one(
      () => [`kafka-lab ${fault} ${id}`, write(), ...dice.subset('kafka-lab clock advance 45s')],
      () => [`kafka-lab ${fault} ${newId ?? id}`, move({ ...judged, replicas: [...new Set([id, newId ?? id])] })],
      () => [
        `kafka-lab broker stop ${id}`,
        write(),
        `kafka-lab broker start ${id} --no-wait`,
        `kafka-lab clock advance ${dice.one('1s', '2s', '3s')}`,
      ],
    );
    // The partitions of the topic then differ in the records that are only in the page cache.
    const writes = Array.from({ length: partitionCounts[judged.topic] }, (_, partition) =>
      this.write({ ...judged, partition }, '--acks 1'),
    );
    return [...[...repair, 'clock advance 45s'].map((words) => `kafka-lab ${words}`), ...writes, ...problem()];
  }

  /** ZooKeeper fails, more happens, and sometimes it returns. */
  zooKeeperFailure(): readonly string[] {
    const { dice } = this;
    const [failure, recovery] = dice.one(
      [['zookeeper stop'], 'zookeeper start'],
      [['fault pause zookeeper'], 'fault resume zookeeper'],
      [['zookeeper kill', 'fault lose-disk zookeeper'], 'zookeeper start'],
    ) as [string[], string];
    return [
      ...failure.map((words) => `kafka-lab ${words}`),
      ...Array.from({ length: dice.between(0, 2) }, () => this.next()).flat(),
      ...dice.one([], [], [`kafka-lab ${recovery}`]),
    ];
  }

  creation(topic: string): string {
    const { dice, layout, judged } = this;
    const factor = dice.one(3, 3, 3, 2, 2, 1);
    const assignment = Array.from({ length: partitionCounts[topic] }, () => dice.some(factor, layout.brokerIds));
    if (topic === judged.topic) this.replicas = assignment[judged.partition]!;
    const configs = [
      ...dice.subset('min.insync.replicas=2', 'flush.messages=3', 'retention.ms=200000', 'segment.ms=1000'),
      ...dice.one([], [], [], ['unclean.leader.election.enable=true']),
    ];
    const command = `kafka-topics ${servers} --create --topic ${topic} --replica-assignment`;
    return [`${command} ${assignment.map((ids) => ids.join(':'))}`, ...configs].join(' --config ');
  }

  /** Writes two records. No other record of the walk has their values. */
  write({ topic, partition } = this.partition(), how = this.writeOptions()): string {
    const count = ++this.writeCount;
    return `kafka-lab produce ${topic} a${count} b${count} --key k --partition ${partition} ${how}`;
  }

  read(): string {
    const options = `--group ${this.dice.one('g', 'h')} --max-messages ${this.dice.one(1, 9)} --timeout-ms 5000`;
    return `kafka-console-consumer ${servers} --topic ${this.partition().topic} --from-beginning ${options}`;
  }

  private writeOptions(): string {
    const { dice } = this;
    const [id, end] = [dice.one('x', 'x', 'y'), dice.one('commit', 'commit', 'abort', 'none')];
    const transaction = `--transactional-id ${id} --end ${end}`;
    return dice.one('--acks all', '--acks all', '--acks 1', transaction, transaction);
  }

  private alteration(): string {
    const ofTopic = `--topic ${this.partition().topic} --add-config`;
    const options = this.dice.one(
      ...[1, 2, 3].map((count) => `${ofTopic} min.insync.replicas=${count}`),
      `${ofTopic} retention.ms=604800000`,
      `${ofTopic} unclean.leader.election.enable=true`,
      '--broker-defaults --add-config min.insync.replicas=2',
      '--broker-defaults --add-config unclean.leader.election.enable=true',
      '--broker 2 --add-config min.insync.replicas=2',
      '--broker 2 --add-config log.retention.ms=900000',
    );
    return `kafka-configs ${servers} --alter ${options}`;
  }

  private moveTo(id: number, partition = this.partition()): string {
    return move({ ...partition, replicas: [...new Set([id, ...this.brokers().slice(1)])] });
  }

  /** Two replicas get different records at the same offsets. Single random steps rarely get that far. */
  private divergence(): readonly string[] {
    const [first, ...others] = this.replicas;
    if (others.length === 0) return [];
    const write = () => this.write(this.judged, '--acks 1');
    return [
      `kafka-lab fault slow-follower ${others.join(' ')}`,
      write(),
      'kafka-lab clock advance 50s',
      `kafka-lab broker stop ${first}`,
      'kafka-lab fault clear',
      uncleanElection,
      write(),
      ...this.dice.one([], ...Array(2).fill([`kafka-lab broker stop ${others.toReversed().join(' ')}`])),
    ];
  }

  private deletion(): readonly string[] {
    const { topic } = this.anyPartition();
    const deleteTopic = `kafka-topics ${servers} --delete --topic ${topic}`;
    return this.dice.one<() => string[]>(
      () => [`kafka-delete-records ${servers} --offset-json-file ${planFile({ ...this.partition(), offset: -1 })}`],
      () => [`kafka-consumer-groups ${servers} --delete --group ${this.dice.one('g', 'h')}`],
      () => [deleteTopic, this.creation(topic)],
      () => [`kafka-lab broker stop ${this.broker()}`, deleteTopic],
    )();
  }

  private partition(): TopicPartition {
    return this.dice.one(this.judged, this.judged, this.anyPartition());
  }

  private anyPartition(): TopicPartition {
    const topic = this.dice.one(...topics);
    return { topic, partition: this.dice.between(0, partitionCounts[topic] - 1) };
  }

  /** The replicas of the judged partition fail more often. */
  private broker(): number {
    return this.dice.one(...this.layout.brokerIds, ...this.replicas);
  }

  private brokers(): readonly number[] {
    return [...new Set(Array.from({ length: this.dice.between(1, 3) }, () => this.broker()))];
  }
}
