import type { Play } from './play';
import {
  commit,
  configure,
  eachOf,
  faultsOfLeader,
  fill,
  forGroups,
  grow,
  outrun,
  play,
  read,
  reassign,
  send,
  settings,
  stream,
  unclean,
} from './steps';

/** Together they produce each kind of sentence, so that this does not depend on a seed. */
export const fixedPlays: Readonly<Record<string, Play>> = {
  'nodes come and go': play(`broker add; broker add; broker remove 4 5; undo; broker remove 4
    broker restart 1 2; broker restart 3; broker stop 1 2; broker start 1 2 --no-wait; clock advance 5s
    broker stop 3; broker start 3 --no-wait; clock advance 5s`),
  'frozen brokers': play(`fault pause 1 2; fault resume 1; fault resume 2
    fault pause 1 --after 1s; fault resume 1 --after 3s; clock advance 4s
    fault pause 1 2 --after 1s; fault resume 1 2 --after 3s; clock advance 4s
    fault pause 3; clock advance 10s; fault resume 3; broker kill 1 2; clock advance 10s; broker stop 3`),
  'followers fall behind': play(
    `${eachOf([1, 2, 3], (id) => `fault slow-follower ${id}`)}; produce a x --acks 1; clock advance 1m`,
    { config: 'min.insync.replicas=1' },
  ),
  'a broker exits': play('fault fill-disk 2'),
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
  'an unclean election returns to the first attempt of a record': play(
    `broker stop 3; broker kill 2 --after 5s; fault cut 1 2; produce a x#; broker stop 1; broker start 2
    fault clear; broker start 1`,
    { profile: '3.9-kraft', config: unclean },
  ),
  'the ISR is too small until a follower has caught up': play(
    'replication catch-up 30s; broker stop 2; broker start 2; fault pause 1; explain a-0',
  ),
  'a stale broker wakes up': play('fault pause 1; clock advance 1m; produce a x#; broker stop 2 3; fault clear', {
    config: unclean,
  }),
  'an undo brings back a cut-off preferred leader': play(
    'broker restart 3; fault cut 3; produce a x# --acks all; clock advance 1m; undo',
    { partitions: 7 },
  ),
  'an undo brings back a cut-off leader': play(
    'fault power-off 1 2; clock advance 1m; fault cut 3; clock advance 1m; undo',
  ),
  'settings and moves': play(
    `produce a x#; produce b x#; clock advance 1m; ${configure('b', 'retention.ms=1000')}
    ${configure('b', 'max.message.bytes=10')}
    ${reassign('move-b.json')}; ${reassign('move-a.json')}`,
    { partitions: 7 },
  ),
  'one partition recovers': play(
    `broker stop 1; broker start 1 --no-wait; clock advance 1m; fault slow-follower 1; produce a x#; clock advance 1m
    fault clear; broker stop 1 2 3; broker start --all; explain`,
    { init: '--broker-config auto.leader.rebalance.enable=false' },
  ),
  'brokers cannot join': play(`fault cut 1 controllers; fault cut 2 controllers; clock advance 1m
    broker kill 1 2 --after 1s; broker start 1 2 --after 2s; clock advance 3s
    broker kill 1 --after 1s; broker start 1 --after 2s; clock advance 3s`),
  'copies take time': play(`replication catch-up --rate 10kB; broker stop 3; ${fill('b')}; broker start 3
    explain; explain b-0; settle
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
  'a cluster is empty': play('clock advance 1s; explain', { partitions: 0, init: '--empty' }),
  'a cluster with ZooKeeper is empty': play('clock advance 1s; explain', {
    partitions: 0,
    init: '--empty',
    profile: '3.9-zk',
  }),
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
    broker stop 1 2; explain __consumer_offsets-0; broker start 3; broker start 1 2`,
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
    `replication load a; clock advance 1s; broker add; fault slow-follower 4; ${reassign('spread-a.json')}
    explain a-0`,
    { partitions: 5 },
  ),
  'a leader misses its new epoch': play('fault cut 1 2; broker restart 3; explain; explain b-0', { profile: '3.9-zk' }),
  'racks are shared': play('broker add --rack other; explain a', { partitions: 7, init: settings('broker.rack=one') }),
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
  'the high watermark stands still': play(
    'fault slow-follower 3; produce b x# --acks 1; clock advance 1m; explain b-0; explain',
    { profile: '2.8-zk' },
  ),
  'a consumer has read lost records': play(
    `produce b x# y#; ${read(2)}; ${commit('h', 1)}; clock advance 1s; fault power-off 2 3
    broker start 2 3; explain b-0
    produce b z#; clock advance 1s; fault power-off 2 3; broker start 2 3; explain b-0`,
    { profile: '3.9-zk', init: forGroups('offsets.topic.replication.factor=1') },
  ),
  'a transaction hangs': play(
    `${configure('b', 'flush.messages=2')}; produce b x# y# --transactional-id pay; fault power-off 2 3
    clock advance 30s; broker start 2 3; explain b-0`,
    { init: forGroups(), profile: '3.9-zk' },
  ),
  'a topic is deleted and comes back': play(
    `broker stop 3; kafka-topics --delete --topic b; explain b-0; broker start 3; clock advance 1m
    produce b x#; explain b-0`,
    { profile: '3.9-zk' },
  ),
  'a partition has one replica': play(
    `kafka-topics --create --topic c --replica-assignment 1,2 --config min.insync.replicas=2; explain c-0; explain c
    broker stop 1; explain c-0`,
  ),
  'links are slow or cut': play(
    `produce b x#; fault delay 2 200ms; explain b-0; fault clear; fault cut 2 3; explain b-0; fault clear
    fault cut 3 clients; explain b; fault clear; fault cut 3 controllers; explain b-0; fault clear
    fault cut 2 clients; explain b-0; explain`,
  ),
  'the ISR cannot change': play(
    `broker stop 1 2; zookeeper stop; explain a-0; zookeeper start; broker stop 3; zookeeper stop; explain a-0`,
    { profile: '3.9-zk' },
  ),
  'retention has rules': play(
    `produce b x#; ${configure('b', 'retention.ms=-1')}; explain b
    ${configure('b', 'cleanup.policy=compact')}; explain b-0
    produce a x# y#; ${configure('a', 'retention.bytes=1')}; explain a-0`,
  ),
  'many causes meet': play(
    'kafka-topics --create --topic c --replica-assignment 1,2,3,4,5,6; broker stop 1 2 3 4 5; explain',
    { init: '--brokers 6' },
  ),
  'a broker catches up': play('replication catch-up 30s; broker stop 1 2; broker start 1; explain'),
  'an unclean election is due': play(
    `broker stop 3; produce b x#; broker stop 2; broker start 3; ${configure('b', unclean)}; explain b-0`,
    { profile: '3.9-kraft' },
  ),
  'the controller is out of reach': play(
    `fault slow-follower 3; controller kill 101; explain b-0; clock advance 5s; fault clear; fault pause 3
    clock advance 5s; fault cut 2 controllers; clock advance 5s; explain b-0; explain a-0`,
  ),
  'an election fails': play('broker stop 2; broker start 2; fault cut 3 controllers; explain b-0; explain', {
    profile: '3.9-kraft',
  }),
  'a move is cancelled': play(
    `kafka-topics --create --topic c --replica-assignment 2; fault slow-follower 1; produce c x#
    ${reassign('move-c.json')}
    broker restart 2; explain; broker stop 2; kafka-reassign-partitions --cancel --reassignment-json-file move-c.json
    broker start 2; explain c-0; explain`,
    { profile: '2.8-zk' },
  ),
  'a successor is out of reach': play('produce b x#; explain; fault cut 3 clients; explain b'),
  'a leader returns': play('broker stop 3; broker kill 2; broker start 2 --no-wait; explain b-0'),
  'a throttle holds a move': play(`${fill('b')}; ${reassign('move-b.json')} --throttle 1000; explain`),
  'a throttle holds a follower': play(
    `${configure('b', 'follower.replication.throttled.replicas=*')}
    kafka-configs --alter --broker 3 --add-config follower.replication.throttled.rate=1
    broker stop 3; ${fill('b')}; broker start 3; explain b-0`,
    { init: settings('replica.fetch.max.bytes=1') },
  ),
  'a new leader is not told': play(
    `kafka-topics --create --topic c --replica-assignment 3; broker stop 3; fault cut 1 3; broker start 3; explain c-0`,
    { profile: '3.9-zk' },
  ),
  'a fix costs other records': play(
    `kafka-topics --create --topic c --replica-assignment 1:3 --config ${unclean}; broker stop 3; produce c x#
    broker stop 1; explain b-0; broker start 1 3; broker stop 2 3; produce c y#; broker stop 1; explain b-0`,
    { profile: '3.9-zk' },
  ),
  'no leader can help a follower': play(
    'replication catch-up 30s; broker restart 1; broker kill 2 3; clock advance 20s',
    {
      profile: '2.8-zk',
    },
  ),
  'no controller can help a follower': play('replication catch-up 30s; broker restart 2; zookeeper stop', {
    profile: '2.8-zk',
  }),
  'the first broker is cut off': play('fault cut 1; explain a; clock advance 10s; broker restart 3', {
    partitions: 7,
  }),
  'a frozen leader does not die': play('produce a x# --acks 1; fault pause 1; broker kill 3', { profile: '2.8-zk' }),
  'a loss repeats': play(
    `kafka-topics --create --topic c --replica-assignment 2; ${commit('h', 0, 'c')}; produce c x#
    ${commit('h', 1, 'c')}; fault power-off 2; broker start 2; produce c y#; clock advance 1s
    fault power-off 2; broker start 2; explain c-0`,
    { init: forGroups() },
  ),
  'ZooKeeper stops last': play('broker stop 1 2 3; zookeeper stop; zookeeper start', { profile: '2.8-zk' }),
  'a partition never had a leader': play(
    `broker stop 3; kafka-topics --create --topic c --replica-assignment 3,9; explain c-0; explain c-1`,
    { profile: '2.8-zk' },
  ),
  'segments are small': play(
    `${configure('b', 'segment.bytes=100')}; produce b x#; produce b y#; ${configure('b', 'retention.bytes=100')}
    explain b-0; ${configure('a', 'segment.bytes=100,cleanup.policy=compact')}
    produce a x# --key k --transactional-id pay --end none; produce a y# --key k; explain a-0`,
    { profile: '3.9-zk', init: forGroups() },
  ),
  'too few brokers': play(
    'kafka-topics --create --topic c; explain; ' +
      `explain --line "InvalidReplicationFactorException: Replication factor: 2 larger than available brokers: 1."`,
    { partitions: 0, init: `--brokers 1 ${settings('offsets.topic.replication.factor=2')}` },
  ),
  'a group must be moved': play(
    `produce b x# y# z#; ${commit('g', 1)}; kafka-delete-records --offset-json-file delete-b.json; explain`,
    { init: forGroups() },
  ),
  'producers outrun a throttle': play(
    `${fill('b')}; ${reassign('move-b.json')} --throttle 1000; ${outrun(20)}; explain b-0`,
  ),
  'producers outrun a copy': play(
    `replication catch-up --rate 1kB; ${fill('b')}; ${reassign('move-b.json')}; ${outrun(20)}; explain b-0`,
  ),
  'a fix stops a broker': play(
    `kafka-topics --create --topic c --replica-assignment 2; broker stop 1; fault lose-disk 2 --dir /a2; explain a-0`,
    { profile: '2.8-zk', init: settings('log.dirs=/a{id},/b{id}') },
  ),
  'a start would lose records': play(
    `produce a x#; produce b y#; broker stop 3; broker stop 2; broker kill 1; fault lose-disk 1; fault lose-disk 2
    broker start 3; clock advance 30s; explain`,
    { profile: '2.8-zk' },
  ),
  'a crashed replica leaves the ELR': play(
    'broker stop 3; broker stop 2; broker kill 1; clock advance 1m; explain a-0',
  ),
  'two replicas are behind': play('broker stop 2 3; broker stop 1; broker start 2 3; explain a-0', {
    profile: '2.8-zk',
  }),
  'many leaders are out of reach': play('fault cut 1 clients', { partitions: 7 }),
  'an open transaction is all that is wrong': play('produce b x# --transactional-id pay --end none; explain'),
  'a leader has a wrong address': play(
    'broker stop 2; broker start 2 --broker-config advertised.listeners=PLAINTEXT://nowhere:9093; ' +
      'clock advance 6m; explain b-0',
  ),
  'the minimum is too high': play(`${configure('b', 'min.insync.replicas=3')}; explain b-0`, { profile: '2.8-zk' }),
  'empty answers use up a throttle': play(
    `${configure('b', 'leader.replication.throttled.replicas=*')}
    kafka-configs --alter --broker 2 --add-config leader.replication.throttled.rate=1
    broker stop 3; ${fill('b')}; broker start 3; explain b-0`,
  ),
  'the cleaner is off': play(`produce b x#; ${configure('b', 'cleanup.policy=compact')}; explain b-0`, {
    profile: '3.9-zk',
    init: settings('log.cleaner.enable=false'),
  }),
  'a slow follower holds a segment': play(
    `${configure('b', 'retention.ms=1000')}; fault slow-follower 3; produce b x# --acks 1
    clock advance 2s; explain b-0`,
  ),
};
