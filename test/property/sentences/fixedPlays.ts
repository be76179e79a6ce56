import type { Play } from './play';

const unclean = 'unclean.leader.election.enable=true';
const fewPartitions =
  '--broker-config offsets.topic.num.partitions=2 --broker-config transaction.state.log.num.partitions=1';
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
    { partitions: 7, init: fewPartitions },
  ),
};
