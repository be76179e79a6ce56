// Ways through the tasks that differ a little from their solutions.

/** Changes the solution, which has one command on each line. */
export type Way = (solution: string) => string;

const before =
  (...commands: readonly string[]): Way =>
  (solution) =>
    [...commands, solution].join('\n');
const after =
  (...commands: readonly string[]): Way =>
  (solution) =>
    [solution, ...commands].join('\n');
const swap =
  (part: string | RegExp, other: string): Way =>
  (solution) =>
    solution.replace(part, other);
const without = (word: string): Way => swap(new RegExp(`.*${word}.*`, 'g'), '');
const both =
  (first: Way, second: Way): Way =>
  (solution) =>
    second(first(solution));

const server = '--bootstrap-server localhost:9093';
const lab = (...commands: readonly string[]) => commands.map((command) => `kafka-lab ${command}`).join('\n');
const configs = (words: string) => `kafka-configs ${server} --alter ${words}`;
const set = (topic: string, setting: string) => configs(`--topic ${topic} --add-config ${setting}`);
const setDefault = (setting: string) => configs(`--entity-type brokers --entity-default --add-config ${setting}`);
const topics = (words: string) => `kafka-topics ${server} ${words}`;
const electUnclean =
  'kafka-leader-election --bootstrap-server localhost:9092 --election-type unclean --all-topic-partitions';
const recreate = (topic: string, replicas: string) =>
  `${topics(`--delete --topic ${topic}`)}\n${topics(`--create --topic ${topic} --replica-assignment ${replicas}`)}`;
const planFile = (entry: object) => `echo '${JSON.stringify({ version: 1, partitions: [entry] })}' > own.json`;
const move = (topic: string, partition: number, replicas: readonly number[]) =>
  [
    planFile({ topic, partition, replicas }),
    `kafka-reassign-partitions ${server} --execute --reassignment-json-file own.json`,
    lab('clock advance 5s'),
  ].join('\n');
const deleteRecords = (topic: string, partition: number) =>
  `${planFile({ topic, partition, offset: -1 })}\nkafka-delete-records ${server} --offset-json-file own.json`;
const withKeys = '--reader-property parse.key=true --reader-property key.separator=:';
const pay = `echo ann:10 | kafka-console-producer ${server} --topic payments ${withKeys}`;
const throttled = swap('--execute', '--execute --throttle 1000000');
/** A topic of the learner's own, with its only replica on this broker. */
const probe = (id: number) => topics(`--create --topic probe --replica-assignment ${id}`);
const killedFirst = (id: number) => swap(`kafka-lab broker stop ${id}`, lab(`broker kill ${id}`, 'clock advance 15s'));
const tinyLimit = 'max.message.bytes=100';

/** Goals count from 1. Exactly `goal` and `otherGoals` must fail. */
type NearMiss = readonly [step: string, goal: number, name: string, way: Way, otherGoals?: readonly number[]];

export const nearMisses: readonly NearMiss[] = [
  ['35.1', 1, 'a fourth partition', after(topics('--alter --topic payments --partitions 4'))],
  ['35.1', 2, 'two replicas', swap('factor 3', 'factor 2')],
  ['35.1', 2, 'compaction', after(set('payments', 'cleanup.policy=compact'))],
  ['35.1', 3, 'the right partition, but no key', swap(/printf.*/, lab('produce payments a b c --partition 2'))],
  ['35.1', 4, 'a test record', after(lab('produce payments test --partition 2'))],
  ['35.1', 5, 'a stopped broker', after(lab('broker stop 3')), [2]],
  ['35.1', 6, 'a min ISR of 3', after(set('payments', 'min.insync.replicas=3'))],
  ['35.1', 6, 'a tiny size limit', after(set('payments', tinyLimit))],
  ['35.2', 1, 'a dry run', swap('--execute', '--dry-run')],
  ['35.2', 1, 'deleted payments', after(deleteRecords('payments', 2), pay, pay, pay), [2]],
  ['35.2', 2, 'a reset of all groups', swap(/--group billing/g, '--all-groups')],
  ['35.2', 2, 'a payment that is written again', after(pay)],
  ['35.2', 3, 'a start of broker 1', before(lab('broker start 1'))],
  ['35.2', 4, 'a min ISR of 3', after(set('payments', 'min.insync.replicas=3'))],

  ['36.1', 1, 'one broker with the old value', swap(/start 2 .*/, 'start 2')],
  ['36.1', 2, 'a restart before the follower has caught up', before(lab('broker stop 2', 'broker start 2'))],
  ['36.1', 2, 'a stop right after a start', swap('kafka-lab clock advance 1m', '')],
  ['36.1', 2, 'a killed leader', killedFirst(1)],
  [
    '36.1',
    2,
    'a minimum that each stop breaks',
    swap('kafka-lab settle', `$&\n${set('orders', 'min.insync.replicas=2')}`),
  ],
  ['36.1', 3, 'a new topic', after(recreate('orders', '1:2,2:3,3:1'), lab('produce orders a b --partition 1'))],
  ['36.1', 4, 'a removed follower', after(move('orders', 1, [2]))],
  ['36.1', 5, 'no election', without('leader-election')],
  ['36.1', 5, 'another preferred leader', after(move('orders', 0, [2, 1]))],
  ['36.1', 6, 'a follower that hangs in the ISR', after(lab('fault slow-follower 3'))],

  ['37.1', 1, 'no election', without('leader-election'), [7]],
  ['37.1', 2, 'a short start of broker 4', after(lab('broker start 4', 'broker stop 4'))],
  ['37.1', 3, 'a moved replica', after(move('clicks', 0, [3, 1]))],
  ['37.1', 4, 'an unclean election for all topics', both(without('leader-election'), before(electUnclean))],
  ['37.1', 5, 'a min ISR of 3', swap('replicas=2', 'replicas=3')],
  ['37.1', 6, 'unclean elections left on', after(set('clicks', 'unclean.leader.election.enable=true'))],
  [
    '37.1',
    6,
    'unclean elections left on for later topics',
    after(
      ...['payments', 'clicks'].map((topic) => set(topic, 'unclean.leader.election.enable=false')),
      setDefault('unclean.leader.election.enable=true'),
    ),
  ],
  ['37.1', 7, 'a min ISR for all topics', swap(/kafka-configs.*/, setDefault('min.insync.replicas=2'))],

  ['38.1', 1, 'a tiny size limit of the brokers', after(setDefault('message.max.bytes=100'))],
  ['38.1', 2, 'acks=1', swap('acks=all', 'acks=1')],
  ['38.1', 3, 'deleted records', after(deleteRecords('orders', 0))],
  ['38.1', 4, 'another setting', after(set('orders', 'unclean.leader.election.enable=true'))],
  ['38.1', 5, 'a controller of the rack', swap('start 104', 'start 101')],
  ['38.1', 5, 'a short start of that controller', before(lab('controller start 101', 'controller kill 101'))],
  ['38.1', 6, 'a restart', after(lab('broker stop 3', 'broker start 3'))],

  ['39.1', 1, 'a min ISR of 3', after(set('orders', 'min.insync.replicas=3'))],
  ['39.1', 1, 'compaction of records without a key', after(set('orders', 'cleanup.policy=compact'))],
  ['39.1', 2, 'a min ISR of 1', after(set('orders', 'min.insync.replicas=1'))],
  ['39.1', 3, 'no election', without('leader-election')],
  ['39.1', 4, 'a leader that is not preferred', after(move('orders', 1, [1, 2, 3]))],
  ['39.1', 5, 'a restart before the third replica', before(lab('broker stop 1', 'broker start 1'))],
  ['39.1', 5, 'replaced records', after(deleteRecords('orders', 0), lab('produce orders a b'))],
  [
    '39.1',
    6,
    'a slow follower',
    after(
      lab(
        'fault slow-follower 3',
        'produce orders a --partition 0 --acks 1',
        'produce orders b --partition 1 --acks 1',
        'clock advance 1m',
      ),
    ),
  ],
  [
    '39.1',
    7,
    'one deleted setting in place of --verify',
    both(
      throttled,
      swap(/.*--verify.*/, configs('--topic orders --delete-config leader.replication.throttled.replicas')),
    ),
  ],
  ['39.1', 7, 'a default rate', before(setDefault('follower.replication.throttled.rate=1000000'))],

  ['40.1', 1, 'a broker that is still registered', without('unregister')],
  ['40.1', 1, 'a frozen broker', swap('broker stop 3', 'fault pause 3')],
  ['40.1', 2, 'no move of the offsets', swap(/,\{"topic":"__consumer[^}]*\}/, ''), [3]],
  ['40.1', 3, 'fewer replicas', swap('[2,4,1]', '[2,1]')],
  ['40.1', 4, 'a stop before the move', before(lab('broker stop 3', 'broker start 3'))],
  ['40.1', 4, 'a killed leader', before(lab('broker kill 1', 'clock advance 15s', 'broker start 1'))],
  ['40.1', 4, 'a tiny size limit', after(set('audit', tinyLimit))],
  ['40.1', 5, 'a new topic', after(recreate('audit', '4'), lab('produce audit login logout'))],
  ['40.1', 5, 'a deleted group', after(`kafka-consumer-groups ${server} --delete --group billing`)],
  ['40.1', 6, 'no throttle', swap(/ --throttle \d+/, '')],
  ['40.1', 6, 'one move without a throttle', before(move('audit', 0, [1]))],
  [
    '40.1',
    6,
    'a list of replicas without a rate',
    both(
      swap(/ --throttle \d+/, ''),
      before(
        ...['orders', 'audit', '__consumer_offsets'].map((topic) =>
          set(topic, "'leader.replication.throttled.replicas=*'"),
        ),
      ),
    ),
  ],
  ['40.1', 7, 'no --verify', without('--verify')],
  ['40.1', 7, 'the rate of one broker', after(configs('--broker 4 --add-config leader.replication.throttled.rate=9'))],

  ['41.1', 1, 'a restart alone', swap(/ --broker-config.*/, '')],
  ['41.1', 2, 'localhost for the containers', swap('INTERNAL://kafka-3', 'INTERNAL://localhost')],
  ['41.1', 3, 'two stopped brokers', before(lab('broker stop 1 3', 'broker start 1 3'))],
  ['41.1', 3, 'a killed leader', killedFirst(3)],
  ['41.1', 4, 'a removed replica', after(move('orders', 1, [1]))],
  ['41.1', 5, 'more partitions', after(topics('--alter --topic clicks --partitions 4'))],
  ['41.1', 6, 'a tiny size limit', after(set('orders', tinyLimit))],
  ['41.2', 1, 'three partitions', swap('--partitions 4', '--partitions 3')],
  ['41.2', 2, 'more partitions for keys', after(topics('--alter --topic orders --partitions 4'))],
  ['41.2', 3, 'a new topic', after(recreate('clicks', '1:2,2:3,3:1,1:2'), lab('produce clicks home cart'))],
  ['41.2', 4, 'a leader that has just died', after(lab('broker kill 1'))],
];

export const rightWays: readonly (readonly [step: string, name: string, way: Way])[] = [
  ['35.2', 'a min ISR of 2', before(set('payments', 'min.insync.replicas=2'))],
  ['35.2', 'a topic of my own that refuses writes', before(probe(2), set('probe', tinyLimit))],
  ['36.1', 'a topic of my own with one replica', before(probe(1))],
  ['36.1', 'a third replica', after(move('orders', 0, [1, 2, 3]))],
  [
    '37.1',
    'unclean elections for a while',
    swap(
      /kafka-leader-election.*/,
      [
        set('clicks', 'unclean.leader.election.enable=true'),
        lab('clock advance 5m'),
        set('clicks', 'unclean.leader.election.enable=false'),
      ].join('\n'),
    ),
  ],
  ['38.1', "kafka-lab's producer", swap(/echo.*/, lab('produce orders coffee'))],
  ['39.1', 'a throttle that --verify removes', throttled],
  ['39.1', 'a deleted test topic', before(topics('--create --topic test'), topics('--delete --topic test'))],
  ['40.1', '--verify after the stop', swap(/(.*--verify.*)\n(.*\n.*broker stop.*)/, '$2\n$1')],
  ['40.1', 'broker remove', swap(/.*unregister.*/, lab('broker remove 3'))],
  ['40.1', 'a low throttle that is raised', swap(/(.* --throttle) \d+/, '$1 1\n$& --additional')],
  ['40.1', 'a topic of my own that stays on broker 3', before(probe(3))],
  ['40.1', 'a trial move of my own topic without a throttle', before(probe(1), move('probe', 0, [2]))],
  ['41.1', 'a probe for the bad broker', before(probe(3))],
  ['41.2', 'six partitions', swap('--partitions 4', '--partitions 6')],
];
