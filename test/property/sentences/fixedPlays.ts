import type { Play } from './play';

const unclean = 'unclean.leader.election.enable=true';
const settings = (...lines: string[]) => lines.map((line) => `--broker-config ${line}`).join(' ');
const forGroups = (...lines: string[]) =>
  settings(
    'offsets.topic.num.partitions=1',
    'transaction.state.log.num.partitions=1',
    'group.initial.rebalance.delay.ms=0',
    ...lines,
  );
const read = (count: number) =>
  `kafka-console-consumer --topic b --group g --from-beginning --timeout-ms 9000 --max-messages ${count}`;
const commit = (group: string, offset: number) =>
  `kafka-consumer-groups --group ${group} --topic b --reset-offsets --to-offset ${offset} --execute`;
const grow = (topic: string) => `kafka-topics --alter --topic ${topic} --partitions 2`;
const send = (...lines: string[]) => ['kafka-console-producer --topic b', ...lines].join(' --producer-property ');
const stream = (setting: string, rate = 10, count = rate) =>
  `kafka-producer-perf-test --topic b --num-records ${count} --throughput ${rate} --payload-monotonic ` +
  `--command-property ${setting}`;
const faultsOfLeader = ['fault pause 2', 'broker kill 2', 'fault cut 2 clients', 'fault delay 2 clients 10m'];
const eachOf = <T>(items: readonly T[], step: (item: T) => string) => items.map(step).join(';');
const reassign = (file: string) => `kafka-reassign-partitions --execute --reassignment-json-file ${file}`;
const fill = (topic: string) =>
  `kafka-producer-perf-test --topic ${topic} --num-records 30 --record-size 100000 --throughput -1`;
const configure = (topic: string, setting: string) => `kafka-configs --alter --topic ${topic} --add-config ${setting}`;

/** @param steps one on each line, or with semicolons between them */
export const play = (steps: string, setUp: Partial<Play> = {}): Play => ({
  ...{ profile: '4.3-kraft', partitions: 1, config: 'min.insync.replicas=2', ...setUp },
  steps: steps.split(/\s*[;\n]\s*/),
});

/** They produce the kinds of sentence that random plays seldom or never meet. */
export const fixedPlays: Readonly<Record<string, Play>> = {
  'nodes come and go': play(`broker add; broker add; broker remove 4 5; undo; broker remove 4
    broker restart 1 2; broker restart 3; broker stop 1 2; broker start 1 2 --no-wait; clock advance 5s
    broker stop 3; broker start 3 --no-wait; clock advance 5s`),
  'frozen brokers': play(`fault pause 1 2; fault resume 1; fault resume 2
    fault pause 1 --after 1s; fault resume 1 --after 3s; clock advance 4s
    fault pause 1 2 --after 1s; fault resume 1 2 --after 3s; clock advance 4s
    fault pause 3; clock advance 10s; fault resume 3; broker kill 1 2; clock advance 10s; broker stop 3`),
  'the quorum fails': play(`controller kill 101; clock advance 5s; controller stop 102 103; broker kill 3
    broker stop 1 --no-wait; controller start 102 103; clock advance 1m; controller kill 101 102 103
    broker kill 2; broker start 2 --no-wait; fault power-off 2 --after 1s; broker start 1 --no-wait`),
  'the clock changes its mode': play(`clock manual; clock advance 1s; undo; fault clear; clock live; broker kill 1
    clock script`),
  'ZooKeeper fails': play(
    `fault pause zookeeper; fault clear; fault resume zookeeper; zookeeper stop; broker kill 3; fault clear
    fault lose-disk zookeeper; zookeeper start; fault clear`,
    { profile: '3.9-zk' },
  ),
  'a wait loses records': play(
    `fault slow-follower 2 3; produce b x# --acks 1; broker kill 2; clock advance 1m; undo; undo
    produce b y# z# --acks 1; broker kill 2; clock advance 1m; undo; replication load a; fault clear 1`,
    { profile: '2.8-zk', config: unclean },
  ),
  'a stale broker wakes up': play('fault pause 1; clock advance 1m; produce a x#; broker stop 2 3; fault clear', {
    config: unclean,
  }),
  'settings and moves': play(
    `produce a x#; produce b x#; clock advance 1m; ${configure('b', 'retention.ms=1000')}
    ${configure('b', 'max.message.bytes=10')}
    ${reassign('move-b.json')}; ${reassign('move-a.json')}`,
    { partitions: 7 },
  ),
  'one partition recovers': play(
    `broker stop 1; broker start 1 --no-wait; clock advance 1m; fault slow-follower 1; produce a x#; clock advance 1m
    fault clear; broker stop 1 2 3; broker start --all`,
    { init: '--broker-config auto.leader.rebalance.enable=false' },
  ),
  'brokers cannot join': play(`fault cut 1 controllers; fault cut 2 controllers; clock advance 1m
    broker kill 1 2 --after 1s; broker start 1 2 --after 2s; clock advance 3s
    broker kill 1 --after 1s; broker start 1 --after 2s; clock advance 3s`),
  'copies take time': play(`replication catch-up --rate 10kB; broker stop 3; ${fill('b')}; broker start 3; settle
    ${reassign('move-b.json')} --throttle 100000; settle`),
  'a report is full': play(
    `replication load a; clock advance 1s; replication load --off; ${configure('a', 'retention.ms=1')}; clock advance 6m
    fault slow-follower 1 2 3; fault fill-disk 1 2 3; fault delay 1 5ms; fault delay 2 5ms; fault delay 3 5ms
    fault lose-ack a-0; fault lose-ack a-1; fault clear`,
    { partitions: 20 },
  ),
  'restarts take time': play(`broker stop 1; broker restart 2; replication catch-up 30s; broker start 1; fault clear`),
  'a frozen leader is ahead': play('fault slow-follower 3; produce b x# --acks 1; fault pause 2; fault clear 1'),
  'many leaders change': play('broker restart 1 2 3 4 5', { partitions: 20, init: '--brokers 5' }),
  'many partitions fail': play(
    `produce a x# --transactional-id pay; broker stop 1; broker stop 2; fault clear; broker stop 3; broker start 3
    broker start 2; broker start 1; fault slow-follower 1 2 3; fault cut 1 2; fault clear 9`,
    { partitions: 7, init: forGroups() },
  ),
  'a cluster is empty': play('clock advance 1s', { partitions: 0, init: '--empty' }),
  'a cluster is too small': play('clock advance 1s; produce c x#', {
    partitions: 0,
    init: `--brokers 1 ${settings('offsets.topic.replication.factor=3', 'transaction.state.log.replication.factor=3')}`,
  }),
  'own topics are weak': play(`produce b x#; ${read(1)}`, {
    profile: '2.8-zk',
    init: forGroups('offsets.topic.replication.factor=1', 'transaction.state.log.replication.factor=1'),
  }),
  'own topics have no spare replica': play(
    `produce b x# --transactional-id pay; ${grow('__transaction_state')}; ${read(1)}; ${grow('__consumer_offsets')}
    broker stop 1 2; broker kill 3`,
    { init: forGroups('transaction.state.log.replication.factor=2', 'min.insync.replicas=2') },
  ),
  'a group is ahead': play(
    `produce b x#; ${read(1)}; broker stop 3; produce b y# z#; ${read(2)}
    ${eachOf(['h', 'i', 'j'], (group) => commit(group, 3))}
    ${configure('b', unclean)}; broker stop 2; broker start 3; broker start 2
    ${eachOf(['i', 'j'], (group) => commit(group, 0))}; produce b u# v# w#`,
    { profile: '3.9-zk', init: forGroups() },
  ),
  'a group falls behind': play(
    `produce b x# y# z#; ${commit('g', 1)}; kafka-delete-records --offset-json-file delete-b.json; clock advance 8d`,
    { profile: '3.9-zk', init: forGroups() },
  ),
  'a commit is lost': play(
    `produce b x# y# z#; ${commit('g', 1)}; broker stop 3; ${commit('g', 2)}
    ${configure('__consumer_offsets', unclean)}
    broker stop 1 2; broker start 3; broker start 1 2`,
    { profile: '3.9-zk', init: forGroups() },
  ),
  'a leader is stale': play(
    `produce a x#; kafka-topics --create --topic c --replica-assignment 2; fault cut 2 zookeeper; clock advance 1m
    fault cut 1 zookeeper; fault cut 3 zookeeper; clock advance 1m`,
    { profile: '3.9-zk', partitions: 12 },
  ),
  'the quorum is split': play(
    'controller add; fault pause 102; fault cut 103; clock advance 10s; fault pause 101; broker kill 1',
    { init: '--dynamic-quorum' },
  ),
  'a broker gets a new id': play('broker stop 3; broker add --properties broker-5.properties', { profile: '3.9-zk' }),
  'addresses are wrong': play('clock advance 1s', {
    partitions: 0,
    init: `--brokers 4 ${settings('advertised.listeners=PLAINTEXT://nowhere:{port}')}`,
  }),
  'moves wait': play(
    `replication load a; clock advance 1s; broker add; fault slow-follower 4; ${reassign('spread-a.json')}`,
    { partitions: 5 },
  ),
  'racks are shared': play(`broker add --rack other`, { partitions: 7, init: settings('broker.rack=one') }),
  'many commands are due': play(
    `broker start 1 --after 1s; clock advance 2s
    ${eachOf([1, 2, 3, 4, 5, 6, 7], (each) => `fault clear --after ${each}m`)}`,
  ),
  'writes go wrong': play(
    `fault lose-ack b-0; ${send('enable.idempotence=false')}; produce b x# --acks 1; broker kill 2
    clock advance 1m; broker stop 1; produce a x#; broker start --all
    produce b x# --transactional-id pay --end none`,
    { init: forGroups() },
  ),
  'a retry is overtaken': play(`fault pause 2 --after 300ms; ${stream('enable.idempotence=false')}`),
  'writes with acks=0 vanish': play(
    `${configure('b', 'max.message.bytes=10')}; produce b x# --acks 0; ${configure('b', 'max.message.bytes=1000')}
    ${eachOf(faultsOfLeader, (fault) => `${fault} --after 300ms; ${stream('acks=0', 50)}; undo; undo`)}`,
  ),
  'a leader moves under a producer': play(
    `broker stop 2; broker start 2; clock advance 280s; ${stream('acks=0', 10, 30)}`,
  ),
  'a commit marker is lost': play(
    `produce b x# --transactional-id pay --end none; broker stop 3; produce a y# --transactional-id pay --epoch 0
    ${configure('b', unclean)}; broker stop 2; broker start 3; produce b z# --transactional-id pay --end abort`,
    { init: forGroups(), profile: '3.9-zk' },
  ),
  'a write gets no answer': play('fault slow-follower 3; broker kill 2 --after 1s; produce b x# --acks all'),
  'a topic with a loss is deleted': play(
    `fault slow-follower 3; produce b x# --acks 1; produce b y# --acks 0; broker kill 2; clock advance 1m
    kafka-topics --delete --topic b`,
  ),
};
