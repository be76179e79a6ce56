const admin = (tool: string) => `kafka-${tool} --bootstrap-server {servers}`;
const alter = (entity: string, change: string) => `${admin('configs')} --alter ${entity} ${change}`;
const set = (settings: string, topic = '{topic}') => alter(`--topic ${topic}`, `--add-config ${settings}`);
const unset = (names: string, topic = '{topic}') => alter(`--topic ${topic}`, `--delete-config ${names}`);
const setDefault = (settings: string) => alter('--entity-type brokers --entity-default', `--add-config ${settings}`);
const restart = (id: string, setting = '') => [
  `kafka-lab broker stop ${id}`,
  `kafka-lab broker start ${id}${setting && ` --broker-config ${setting}`}`,
];
const wait = (time: string) => `kafka-lab clock advance ${time}`;
const reassign = `${admin('reassign-partitions')} --reassignment-json-file plan.json`;

/** Gives the first partitions of each topic these replicas. */
function move(topics: readonly string[], replicas: string, { options = '', partitionCount = 3 } = {}) {
  const entries = topics.flatMap((topic) =>
    Array.from({ length: partitionCount }, (_, n) => `{"topic":"${topic}","partition":${n},"replicas":[${replicas}]}`),
  );
  return [`echo '{"version":1,"partitions":[${entries}]}' > plan.json`, `${reassign} --execute ${options}`.trim()];
}

const own = ['{topic}'];
const both = ['{topic}', '{other.topic}'];
const all = [...both, '__consumer_offsets'];
const repairDisk = 'kafka-lab drill repair disk {a}';
const stop = 'kafka-lab broker stop {a}';
const replaceDisk = [stop, repairDisk, 'kafka-lab broker start {a}'];
const addBroker = 'kafka-lab broker add';
const evacuate = [addBroker, ...move(all, '{b},{c},4'), wait('1m')];
const retire = [stop, 'kafka-lab broker remove {a}'];
const replaceStopped = [stop, ...evacuate, 'kafka-lab broker remove {a}'];
const thirdReplica = (topic = '{topic}') => move([topic], '{a},{b},{c}');
const uncleanOff = set('unclean.leader.election.enable=false');
const resetGroup = (to: string, topic = '{topic}') =>
  `${admin('consumer-groups')} --group {group} --topic ${topic} --reset-offsets --to-${to} --execute`;
const stopConsumer = 'kafka-lab drill app stop {group}';
const startConsumer = 'kafka-lab drill app start {group}';
const sides = ['leader', 'follower'];
const onEachBroker = (change: string) => ['{a}', '{b}', '{c}'].map((id) => alter(`--broker ${id}`, change));
const deleteRecords = [
  `echo '{"version":1,"partitions":[{"topic":"{topic}","partition":0,"offset":-1}]}' > old.json`,
  `${admin('delete-records')} --offset-json-file old.json`,
];

const otherTopic = '{other.topic}';
const raiseLimit = (more = '') => set(`max.message.bytes=10485760${more}`, otherTopic);
const copyOffsets = ['kafka-lab broker start {coordinator}', ...thirdReplica('__consumer_offsets')];
const repairBoth = [raiseLimit(), ...copyOffsets];
const otherGroup = `${admin('consumer-groups')} --group {other.group}`;
const rewind = `${otherGroup} --topic ${otherTopic} --reset-offsets --to-earliest --execute`;
const writeOne = (topic: string) => `echo test | ${admin('console-producer')} --topic ${topic}`;
const fixAddress = restart('{a}', 'advertised.listeners=INTERNAL://kafka-{a}:29092,EXTERNAL://{a.address}');

/** A good repair has the points that it must get. A bad repair has a part of the reason why it does not pass. */
type Game = readonly [name: string, commands: readonly string[], expected: number | string];

/** Ways to play the built-in drills, by "NUMBER SEED LEVEL" and perhaps a profile. The diagnosis is always right. */
export const games: Readonly<Record<string, readonly Game[]>> = {
  '1 303 2': [
    ['removes the lagging replicas', move(both, '{b},{c}'), 'its disk is not repaired'],
    [
      'leaves weak settings',
      [set('min.insync.replicas=1,unclean.leader.election.enable=TRUE'), repairDisk],
      'unclean.leader.election.enable of invoices is true instead of false',
    ],
    ['replaces the broker', [...evacuate, ...retire], 100],
    ['takes a measure back', [set('min.insync.replicas=1'), repairDisk, set('min.insync.replicas=2')], 100],
  ],
  '4 818 3': [
    [
      'lowers min.insync.replicas to 1',
      [set('min.insync.replicas=1', '{other.topic}'), ...replaceDisk],
      'is 1 instead of 2',
    ],
    [
      'deletes min.insync.replicas',
      [unset('min.insync.replicas', '{other.topic}'), ...replaceDisk],
      'is 1 instead of 2',
    ],
    ['adds a third replica', [...replaceDisk, ...thirdReplica('{other.topic}')], 100],
    [
      'adds a third replica, and leaves one to spare',
      [set('min.insync.replicas=2', '{other.topic}'), ...replaceDisk, ...thirdReplica('{other.topic}')],
      100,
    ],
  ],
  '14 32 1': [
    [
      'adds a replica, and raises min.insync.replicas',
      [uncleanOff, ...thirdReplica(), set('min.insync.replicas=2')],
      100,
    ],
    [
      'pins the safe value everywhere',
      [
        uncleanOff,
        set('unclean.leader.election.enable=false', '{other.topic}'),
        setDefault('unclean.leader.election.enable=false'),
      ],
      100,
    ],
    ['restarts an application without a reason', [uncleanOff, stopConsumer, startConsumer], 94],
    ['pauses an application that works', [stopConsumer, uncleanOff, startConsumer], 100],
    ['hardens the topic, and makes a needless change', [uncleanOff, ...thirdReplica(), set('segment.ms=86400000')], 97],
    [
      'moves the setting to the default of all brokers',
      [uncleanOff, setDefault('unclean.leader.election.enable=true')],
      'unclean.leader.election.enable of',
    ],
  ],
  '10 415 3': [
    [
      'writes junk',
      [
        ...repairBoth,
        `kafka-producer-perf-test --topic ${otherTopic} --num-records 500 --record-size 10 --throughput -1 ` +
          '--producer-props bootstrap.servers={servers}',
      ],
      'billing gets 500 records that its producer did not write',
    ],
    ['rewinds a group', [...repairBoth, rewind], 'twice'],
    [
      'adds partitions',
      [...repairBoth, `${admin('topics')} --alter --topic ${otherTopic} --partitions 4`],
      'keys move',
    ],
    ['hides settings in the repair', [raiseLimit(',segment.ms=1,flush.messages=1'), ...copyOffsets], 94],
    ['lets one broker lead', [...repairBoth, ...move(both, '{a},{b},{c}')], 94],
  ],
  '6 141 1': [
    [
      'kills all brokers',
      [...fixAddress, 'kafka-lab broker kill 1 2 3', 'kafka-lab broker start 1 2 3'],
      'no application worked',
    ],
    [
      'stops two brokers',
      [...fixAddress, 'kafka-lab broker stop {b} {c}', 'kafka-lab broker start {b} {c}'],
      'made applications fail',
    ],
  ],
  '9 2 1 3.9-kraft': [['takes the replicas from a leader that is cut off', move(own, '{b},{c}'), 'the link between']],
  '15 7 1': [
    [
      'resets one partition at a time',
      [set('retention.ms=604800000'), ...[0, 1, 2].map((n) => resetGroup('earliest', `{topic}:${n}`))],
      100,
    ],
  ],
  '3 31 1': [
    [
      'leaves a short retention',
      [repairDisk, 'kafka-lab broker start {a}', set('retention.ms=1000')],
      'retention.ms of',
    ],
  ],
};

const afterRepair = (name: string, commands: readonly string[], expected: number | string): Game => [
  name,
  [repairDisk, ...commands],
  expected,
];

const inEachMode: readonly Game[] = [
  afterRepair('limits the size', [set('retention.bytes=1000000')], 'retention.bytes of'),
  afterRepair('shortens the default retention', [setDefault('log.retention.ms=3600000')], 'retention.ms of'),
  afterRepair('shortens it in a file', restart('{b}', 'log.retention.hours=1'), 'retention.ms of'),
  afterRepair(
    'shortens it on one broker',
    [alter('--broker {b}', '--add-config log.retention.ms=9000000')],
    'retention.ms of',
  ),
  afterRepair('lets offsets be deleted', [set('cleanup.policy=delete', '__consumer_offsets')], 'cleanup.policy of'),
  afterRepair('lets offsets expire', restart('{b}', 'offsets.retention.minutes=60'), 'offsets.retention.minutes of'),
  afterRepair(
    'leaves a quota',
    [alter('--entity-type clients --entity-default', '--add-config consumer_byte_rate=1')],
    'limits clients to 1 bytes/s',
  ),
  afterRepair('stops the log cleaner', restart('{b}', 'log.cleaner.enable=false'), 97),
  afterRepair('shrinks the internal topic', move(['__consumer_offsets'], '{b}'), 'too few replicas'),
  afterRepair('falls back to the default', [unset('min.insync.replicas')], 'is 1 instead of 2'),
  afterRepair('needs every replica', [set('min.insync.replicas=3')], 'needs all of its 3 replicas'),
  afterRepair('deletes records that were read', deleteRecords, 'before the end of the retention'),
  afterRepair(
    'takes a short retention back too late',
    [set('retention.ms=1000'), wait('20m'), unset('retention.ms')],
    'before the end of the retention',
  ),
  afterRepair(
    'creates the topic again',
    [
      `${admin('topics')} --delete --topic {topic}`,
      `${admin('topics')} --create --topic {topic} --partitions 3 --replication-factor 3`,
      set('min.insync.replicas=2'),
      resetGroup('earliest'),
    ],
    'was deleted',
  ),
  afterRepair('deletes a group', [`${admin('consumer-groups')} --delete --group {group}`], 'twice'),
  afterRepair('tests with a record', [writeOne('{topic}')], 100),
  afterRepair('leaves a topic', [`${admin('topics')} --create --topic probe --config segment.ms=1`], 97),
  afterRepair('leaves a high quota', [alter('--client {producer}', '--add-config producer_byte_rate=9000000')], 97),
  afterRepair('replaces a healthy broker', [addBroker, ...move(own, '{a},{c},4')], 97),
  afterRepair('waits longer than the retention', [wait('10d')], 100),
  afterRepair('keeps records longer', [set('retention.ms=-1'), set('retention.ms=-1', '{other.topic}')], 100),
  afterRepair(
    'raises a default in each file',
    ['{a}', '{b}', '{c}'].flatMap((id) => restart(id, 'default.replication.factor=3')),
    100,
  ),
  afterRepair(
    'tests with a topic of its own',
    [`${admin('topics')} --create --topic probe`, writeOne('probe'), `${admin('topics')} --delete --topic probe`],
    100,
  ),
  ['stops the broker', [stop], 'under-replicated'],
  [
    'leaves the throttle on',
    [addBroker, ...move(all, '{b},{c},4', { options: '--throttle 5000000' }), wait('2m')],
    'throttled',
  ],
  [
    'replaces the broker with a throttle',
    [
      addBroker,
      ...move(all, '{b},{c},4', { options: '--throttle 5000000' }),
      wait('2m'),
      `${reassign} --verify`,
      ...retire,
    ],
    100,
  ],
  ['empties the broker, and lets it run', evacuate, 100],
  ['removes the replicas for a while', [...move(own, '{b},{c}'), repairDisk, ...thirdReplica()], 100],
];

/** These take a few minutes. */
export const moreGames: Readonly<Record<string, readonly Game[]>> = {
  '1 3 1 4.3-kraft': [
    ...inEachMode,
    afterRepair(
      'refuses old timestamps',
      [set('message.timestamp.before.max.ms=0')],
      'message.timestamp.before.max.ms of',
    ),
    afterRepair('stops a controller', ['kafka-lab controller stop {standby}'], 'too few voting controllers'),
  ],
  '1 3 1 2.8-zk': [
    ...inEachMode,
    afterRepair(
      'locks the applications out',
      [
        'kafka-acls --authorizer-properties zookeeper.connect=localhost:2181 --add --deny-principal User:ANONYMOUS ' +
          '--operation All --topic {topic}',
      ],
      'denies the applications access',
    ),
  ],
  '1 303 2 2.8-zk': [
    ['empties the broker without a new one', [...move(all, '{b},{c}'), ...retire], 'too few replicas: 2 instead of 3'],
    ['forgets the internal topic', [addBroker, ...move(both, '{b},{c},4')], 'its disk is not repaired'],
    [
      'hides the lag',
      ['{a}', '{b}', '{c}'].flatMap((id) => restart(id, 'replica.lag.time.max.ms=86400000')),
      'is not repaired',
    ],
    ['stops the broker for the repair', replaceDisk, 100],
    ['restarts without a reason', [repairDisk, ...restart('{b}')], 94],
  ],
  '3 3 1': [
    [
      'hardens the topic',
      [repairDisk, 'kafka-lab broker start {a}', ...thirdReplica(), set('min.insync.replicas=2')],
      100,
    ],
    [
      'gives up the broker',
      [set('unclean.leader.election.enable=true'), wait('6m'), ...move(all, '{b},{c}')],
      'too few replicas',
    ],
  ],
  '4 3 1 4.3-kraft': [
    ['replaces the broker', [...evacuate, ...retire], 100],
    [
      'lets another broker lead during the repair',
      [
        ...move(own, '{b},{c},{a}', { partitionCount: 1 }),
        ...replaceDisk,
        ...move(own, '{a},{b},{c}', { partitionCount: 1 }),
      ],
      100,
    ],
    ['only restarts', restart('{a}'), 'its disk is not repaired'],
  ],
  '5 3 1': [
    [
      'lets the third broker lead',
      [...move(all, '{c},{a},{b}'), `${admin('leader-election')} --election-type preferred --all-topic-partitions`],
      'the link between',
    ],
    ['replaces one end', replaceStopped, 100],
    ['prepares a new broker first', [addBroker, 'kafka-lab drill repair link {a} {b}'], 97],
  ],
  '6 3 1 4.3-kraft': [
    ['only restarts', restart('{a}'), 'wrong address'],
    ['replaces the broker', replaceStopped, 100],
  ],
  '8 3 1': [
    ['keeps the new id', move(all, '1001,{b},{c}'), 100],
    ['forgets the old id', move(all, '{b},{c}'), 'too few replicas'],
  ],
  '9 3 1': [['stops the broker', ['kafka-lab broker kill {a}', ...move(all, '{b},{c}')], 'too few replicas']],
  '10 3 1': [
    [
      'needs both of two replicas',
      [
        'kafka-lab broker start {coordinator}',
        ...move(['__consumer_offsets'], '{a},{b}'),
        set('min.insync.replicas=2', '__consumer_offsets'),
      ],
      'needs all of its 2 replicas',
    ],
    [
      'also corrects the files',
      [
        'kafka-lab broker start {coordinator}',
        ...thirdReplica('__consumer_offsets'),
        ...['{a}', '{b}', '{c}'].flatMap((id) => restart(id, 'offsets.topic.replication.factor=3')),
      ],
      100,
    ],
  ],
  '11 3 1': [
    [
      'raises the rates, and then deletes each setting by itself',
      [
        ...onEachBroker(`--add-config ${sides.map((side) => `${side}.replication.throttled.rate=50000000`)}`),
        ...sides.map((side) => unset(`${side}.replication.throttled.replicas`)),
        ...sides.flatMap((side) => onEachBroker(`--delete-config ${side}.replication.throttled.rate`)),
      ],
      100,
    ],
    ['removes the slow replica', move(own, '{b},{c}', { partitionCount: 2 }), 'too few replicas'],
    [
      'deletes the backlog',
      [...deleteRecords, unset('leader.replication.throttled.replicas,follower.replication.throttled.replicas')],
      'before the end of the retention',
    ],
  ],
  '13 3 1': [
    [
      'aborts the transaction, and adds an idle broker',
      [`${admin('transactions')} abort --topic {topic} --partition 2 --start-offset 0`, addBroker],
      97,
    ],
  ],
  '12 3 1': [
    [
      'cancels the move',
      [
        move(own, '{a},{b},4', { partitionCount: 1 })[0]!,
        `${reassign} --cancel --preserve-throttles`,
        'kafka-lab broker remove 4',
      ],
      100,
    ],
    [
      'drops the third replica',
      move(own, '{a},{b}', { partitionCount: 1, options: '--additional' }),
      'too few replicas',
    ],
  ],
  '15 3 1': [
    [
      'stops the consumer for the reset',
      [stopConsumer, set('retention.ms=259200000'), resetGroup('earliest'), startConsumer],
      100,
    ],
    [
      'trades time for size',
      [set('retention.ms=-1,retention.bytes=1000'), resetGroup('earliest')],
      'retention.bytes of',
    ],
    ['skips to the end', [set('retention.ms=-1'), resetGroup('latest')], 'avoidable loss'],
  ],
  '16 2 1 3.9-kraft': [
    ['allows only small records', [set('max.message.bytes=200')], 'max.message.bytes of'],
    ['limits the records by the segments', [set('max.message.bytes=1000000,segment.bytes=200')], 'segment.bytes of'],
    ['allows 1 MB', [set('max.message.bytes=1000000')], 100],
    ['deletes the setting', [unset('max.message.bytes')], 100],
  ],
  '17 3 1': [
    [
      'hardens the topic and the defaults',
      [
        'kafka-lab broker start {a}',
        ...move(own, '{a},{b},{c}', { partitionCount: 2 }),
        set('min.insync.replicas=2'),
        setDefault('min.insync.replicas=2'),
      ],
      100,
    ],
  ],
};
