import { shellLine } from '../text/shell';
import type { Profile } from './profile';
import { byProfile, byRelease } from './releases';

// The settings have the values and the order of Kafka's files, because courses edit these lines with sed.

/** A comment, and the lines that it explains. A line that begins with # is an example, as in Kafka's file. */
type Paragraph = readonly [comment: string, ...lines: string[]];
type Files = Readonly<Record<string, readonly Paragraph[]>>;

const protocols = 'PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL';
const protocolComment = 'The security protocol of each listener name.';
const exampleProtocols: Paragraph = [protocolComment, `#listener.security.protocol.map=${protocols}`];
const kraftProtocols: Paragraph = [protocolComment, `listener.security.protocol.map=CONTROLLER:PLAINTEXT,${protocols}`];

const listenersComment = 'The ports that this node opens. Each node on one computer needs its own ports.';
const advertisedComment = 'The addresses that clients and other nodes get for this node.';
const listeners = (value: string): Paragraph => [listenersComment, `listeners=${value}`];
const advertised = (value: string): Paragraph => [advertisedComment, `advertised.listeners=${value}`];
const exampleAdvertised: Paragraph = [advertisedComment, '#advertised.listeners=PLAINTEXT://your.host.name:9092'];
const interBroker: Paragraph = ['Brokers reach each other at this listener.', 'inter.broker.listener.name=PLAINTEXT'];
const controllerListener = (name: string): Paragraph => [
  'Nodes reach the controllers at this listener.',
  `controller.listener.names=${name}`,
];

const votersComment = 'A static quorum: all controllers, each as ID@HOST:PORT. Every node needs the same list.';
const voters = 'controller.quorum.voters=1@localhost:9093';
const staticQuorum: Paragraph = [votersComment, voters];
const dynamicQuorum: Paragraph = [
  'A dynamic quorum: the node asks these addresses for the current controllers.',
  'controller.quorum.bootstrap.servers=localhost:9093',
];

const rolesName = 'process.roles';
const identity = (roles: string, id: number): readonly Paragraph[] => [
  ['A broker stores records. A controller manages the metadata. A node can be both.', `${rolesName}=${roles}`],
  ['Each node of the cluster needs its own id.', `node.id=${id}`],
];

/** What differs between the releases in the settings that all nodes have. */
interface Storage {
  readonly recoveryThreads: number;
  readonly hasShareState?: true;
  readonly isSegmentSizeExample?: true;
}

const shareState = ['share.coordinator.state.topic.replication.factor=1', 'share.coordinator.state.topic.min.isr=1'];

const commonSettings = (dir: string, storage: Storage): readonly Paragraph[] => [
  ['Threads for the connections, and threads that handle the requests.', 'num.network.threads=3', 'num.io.threads=8'],
  [
    'The buffers of a connection, and the size limit of a request.',
    'socket.send.buffer.bytes=102400',
    'socket.receive.buffer.bytes=102400',
    'socket.request.max.bytes=104857600',
  ],
  ["The node's data. Each node needs its own directories. kafka-lab only simulates them.", `log.dirs=/tmp/${dir}`],
  ['A new topic gets this many partitions, unless its creator asks for another number.', 'num.partitions=1'],
  ['Threads that load the partitions at the start.', `num.recovery.threads.per.data.dir=${storage.recoveryThreads}`],
  [
    "Kafka's own topics get one replica, so that one broker is enough. With three brokers, 3 replicas are safer.",
    'offsets.topic.replication.factor=1',
    ...(storage.hasShareState ? shareState : []),
    'transaction.state.log.replication.factor=1',
    'transaction.state.log.min.isr=1',
  ],
  [
    'Without these limits, the operating system decides when records reach the disk.',
    '#log.flush.interval.messages=10000',
    '#log.flush.interval.ms=1000',
  ],
  [
    'Old segments are deleted after this time, or if their partition is bigger than this size.',
    'log.retention.hours=168',
    '#log.retention.bytes=1073741824',
  ],
  [
    'A partition begins a new segment at this size.',
    `${storage.isSegmentSizeExample ? '#' : ''}log.segment.bytes=1073741824`,
  ],
  ['The time between two searches for segments to delete.', 'log.retention.check.interval.ms=300000'],
];

const zooKeeperBroker = (storage: Storage): readonly Paragraph[] => [
  ['Each broker of the cluster needs its own id.', 'broker.id=0'],
  [listenersComment, '#listeners=PLAINTEXT://:9092'],
  exampleAdvertised,
  exampleProtocols,
  ...commonSettings('kafka-logs', storage),
  [
    'The address of ZooKeeper, and how long the broker tries to reach it.',
    'zookeeper.connect=localhost:2181',
    'zookeeper.connection.timeout.ms=18000',
  ],
  ['A new consumer group does not wait for more members.', 'group.initial.rebalance.delay.ms=0'],
];

const zooKeeper: readonly Paragraph[] = [
  ["ZooKeeper's data. kafka-lab only simulates this directory.", 'dataDir=/tmp/zookeeper'],
  ['Brokers connect to this port.', 'clientPort=2181'],
  ['With 0, one computer may open any number of connections.', 'maxClientCnxns=0'],
  ["ZooKeeper's web server is off.", 'admin.enableServer=false'],
];

const brokerAddress = 'PLAINTEXT://localhost:9092';
const controllerAddress = 'CONTROLLER://localhost:9093';
const bothAddresses = `${brokerAddress},${controllerAddress}`;

const combinedNode = (quorum: Paragraph, addresses: string, storage: Storage): readonly Paragraph[] => [
  ...identity('broker,controller', 1),
  quorum,
  listeners('PLAINTEXT://:9092,CONTROLLER://:9093'),
  interBroker,
  advertised(addresses),
  controllerListener('CONTROLLER'),
  kraftProtocols,
  ...commonSettings('kraft-combined-logs', storage),
];

const kraftBroker = (id: number, quorum: Paragraph, storage: Storage): readonly Paragraph[] => [
  ...identity('broker', id),
  quorum,
  listeners(brokerAddress),
  interBroker,
  advertised(brokerAddress),
  controllerListener('CONTROLLER'),
  kraftProtocols,
  ...commonSettings('kraft-broker-logs', storage),
];

const controller = (storage: Storage): readonly Paragraph[] => [
  ...identity('controller', 1),
  [votersComment, `#${voters}`],
  dynamicQuorum,
  listeners('CONTROLLER://:9093'),
  advertised(controllerAddress),
  controllerListener('CONTROLLER'),
  exampleProtocols,
  ...commonSettings('kraft-controller-logs', storage),
];

const bootstrap: Paragraph = ['The client asks these brokers for all others.', 'bootstrap.servers=localhost:9092'];

const clientFiles: Files = {
  'consumer.properties': [
    bootstrap,
    ['Consumers with the same group share the partitions.', 'group.id=test-consumer-group'],
    ['Where a group without an offset begins: earliest, latest or none.', '#auto.offset.reset='],
  ],
  'producer.properties': [
    bootstrap,
    ['Batches can be compressed with gzip, snappy, lz4 or zstd.', 'compression.type=none'],
    ["The class that chooses a record's partition.", '#partitioner.class='],
    [
      'How long the producer waits for a response, and for metadata or memory.',
      '#request.timeout.ms=',
      '#max.block.ms=',
    ],
    ['How long a batch waits for more records.', '#linger.ms='],
    [
      'The size limits of a request, a batch and all unsent records.',
      '#max.request.size=',
      '#batch.size=',
      '#buffer.memory=',
    ],
  ],
};

const before4: Storage = { recoveryThreads: 1 };
const since4: Storage = { recoveryThreads: 2, hasShareState: true };

const serverFiles = byRelease<Files>({
  '2.8': {
    'server.properties': zooKeeperBroker(before4),
    'zookeeper.properties': zooKeeper,
    'kraft/server.properties': combinedNode(staticQuorum, brokerAddress, before4),
    'kraft/broker.properties': kraftBroker(1, staticQuorum, before4),
    'kraft/controller.properties': [
      ...identity('controller', 1),
      staticQuorum,
      listeners('PLAINTEXT://:9093'),
      exampleAdvertised,
      controllerListener('PLAINTEXT'),
      exampleProtocols,
      ...commonSettings('raft-controller-logs', before4),
    ],
  },
  '3.9': {
    'server.properties': zooKeeperBroker({ ...before4, isSegmentSizeExample: true }),
    'zookeeper.properties': zooKeeper,
    'kraft/server.properties': combinedNode(staticQuorum, bothAddresses, before4),
    'kraft/reconfig-server.properties': combinedNode(dynamicQuorum, bothAddresses, before4),
    'kraft/broker.properties': kraftBroker(2, dynamicQuorum, before4),
    'kraft/controller.properties': controller(before4),
  },
  '4.1': {
    'server.properties': combinedNode(dynamicQuorum, bothAddresses, since4),
    'broker.properties': kraftBroker(2, dynamicQuorum, since4),
    'controller.properties': controller(since4),
  },
});

/** The texts of a release's folder `config`, by their paths in it. */
export function configFiles({ toolVersion }: Profile): ReadonlyMap<string, string> {
  const heading: Paragraph = [`kafka-lab wrote this file with the settings of Kafka ${toolVersion}. You may edit it.`];
  const textOf = ([comment, ...lines]: Paragraph) => [`# ${comment}`, ...lines, ''].join('\n');
  return new Map(
    Object.entries({ ...serverFiles[toolVersion], ...clientFiles }).map(([name, paragraphs]) => [
      name,
      [heading, ...paragraphs].map(textOf).join('\n'),
    ]),
  );
}

/** Any valid cluster id will do, and a fixed one needs no variable. */
const kraftStart = (file: string): readonly string[] => [
  shellLine`kafka-storage format --standalone -t a2Fma2EtbGFiLWNvdXJzZQ -c ${file}`,
  shellLine`kafka-server-start -daemon ${file}`,
];

/** The commands that start one node from these files. */
export const firstCommands = byProfile<readonly string[]>({
  '2.8-zk': [
    'zookeeper-server-start -daemon config/zookeeper.properties',
    'kafka-server-start -daemon config/server.properties',
  ],
  '3.9-kraft': kraftStart('config/kraft/reconfig-server.properties'),
  '4.1-kraft': kraftStart('config/server.properties'),
});
