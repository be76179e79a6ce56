import type { Proof } from './proof';

const init = (...settings: string[]) =>
  ['kafka-lab init --force --quiet --seed 7', ...settings.map((each) => `--broker-config ${each}`)].join(' ');
const create = (replicas = '1:2:3', ...settings: string[]) =>
  [`kafka-topics $S --create --topic t --replica-assignment ${replicas}`, ...settings].join(' --config ');
const lines = (...commands: string[]) => commands.join('\n');
const lab = (...commands: string[]) => lines(...commands.map((each) => `kafka-lab ${each}`));

/** A cluster with the topic t. A name that begins with `log.` is set for the brokers, and another one for the topic. */
function withLogSetting(name: string, value: string, ...topicSettings: string[]): string {
  return name.startsWith('log.') || name === 'message.max.bytes'
    ? lines(init(`${name}=${value}`), create('1', ...topicSettings))
    : lines(init(), create('1', `${name}=${value}`, ...topicSettings));
}

const describe = 'kafka-topics $S --describe --topic t';
const firstOffset = 'kafka-get-offsets $S --topic t --time -2';
const endOffset = 'kafka-get-offsets $S --topic t';
const segment = '/var/kafka/data-1/t-0/00000000000000000000';
const countSegments = "echo segments $(kafka-dump-log --files '/var/kafka/data-1/t-0/*.log' | grep -c ^Dumping)";
const values = 'echo values $(kafka-console-consumer $S --topic t --from-beginning --timeout-ms 1000 2>/dev/null) end';
const load = (count: number, bytes: number) =>
  `kafka-producer-perf-test $S --topic t --num-records ${count} --record-size ${bytes} --throughput -1 >/dev/null`;
const zeros = (settings = '') =>
  `printf '%02000d\\n' 0 | kafka-console-producer $S --topic t ${settings} >/dev/null 2>&1; ${endOffset}`;
const commit = 'kafka-console-consumer $S --topic t --group g --from-beginning --max-messages 1';
const groups = 'echo groups $(kafka-consumer-groups $S --list) end';
const oneGroupPartition = 'offsets.topic.num.partitions=1';
const oneTransactionPartition = 'transaction.state.log.num.partitions=1';
const transactions = 'echo state $(kafka-transactions $S list | tail -n +2 | awk "{print \\$4}") end';

/** Two closed segments with the same key, and the active one. */
const compactable = lab('produce t old --key k', 'clock advance 2s', 'produce t new --key k', 'clock advance 2s');
const compacting = (name: string, value: string, ...more: string[]) =>
  lines(
    withLogSetting(name, value, 'cleanup.policy=compact', 'segment.ms=1000', ...more),
    compactable,
    lab('produce t last --key other', 'clock advance 1m'),
    values,
  );
const [compacted, kept] = ['values new last end', 'values old new last end'];

const expiring = (name: string, value: string) =>
  lines(withLogSetting(name, value), lab('produce t a', 'clock advance 2h'), firstOffset);
const [deleted, notDeleted] = ['t:0:1', 't:0:0'];

const rolling =
  (time: string, ...more: string[]) =>
  (name: string, value: string) =>
    lines(
      withLogSetting(name, value, ...more),
      lab('produce t a', `clock advance ${time}`, 'produce t b'),
      countSegments,
    );
const [rolled, notRolled] = ['segments 2', 'segments 1'];

const powerFailure = lines(lab('fault power-off 1', 'broker start 1'), endOffset);

/** Broker 2 returns, and must copy 5 MB. */
const catchingUp = (...commands: string[]) =>
  lines(
    init(),
    create('1:2'),
    ...commands,
    lab('broker stop 2'),
    load(50, 100_000),
    lab('broker start 2'),
    lab('clock advance 2s'),
    describe,
  );
const setRate = (name: string, value: string) =>
  `kafka-configs $S --alter --broker ${name.startsWith('leader') ? 1 : 2} --add-config ${name}=${value}`;
const setReplicas = (name: string, value: string) =>
  `kafka-configs $S --alter --topic t --add-config '${name}=${value}'`;
const [inSync, outOfSync] = [/Isr: 1,2\s/, /Isr: 1\s/];

const twoDirs = 'log.dirs=/var/kafka/data-{id},/var/kafka/more-{id}';
const movingDir = (...commands: string[]) =>
  lines(
    ...commands,
    create('1'),
    load(50, 100_000),
    `echo '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],` +
      `"log_dirs":["/var/kafka/more-1"]}]}' >p`,
    'kafka-reassign-partitions $S --reassignment-json-file p --execute',
    lab('clock advance 5s'),
    'echo copies $(kafka-log-dirs $S --describe --broker-list 1 | grep -c \'"isFuture":true\')',
  );
const dirRate = 'replica.alter.log.dirs.io.max.bytes.per.second';

/** Proofs for the settings of brokers and topics that Kafka's tools can show. */
export const nodeProofs: readonly Proof[] = [
  {
    names: ['min.insync.replicas'],
    script: (name, value) => lines(init(), create('1:2', `${name}=${value}`), lab('broker stop 2', 'produce t a')),
    results: { 1: 'Wrote 1 record', 2: 'NOT_ENOUGH_REPLICAS', 3: 'NOT_ENOUGH_REPLICAS' },
  },
  {
    names: ['unclean.leader.election.enable'],
    script: (name, value) =>
      lines(
        init(),
        create('1:2', `${name}=${value}`),
        lab('broker stop 2', 'broker stop 1', 'broker start 2', 'clock advance 6m'),
        'kafka-topics --bootstrap-server localhost:9093 --describe --topic t',
      ),
    results: { true: 'Leader: 2', false: 'Leader: none' },
  },
  {
    names: ['unclean.leader.election.interval.ms'],
    script: (name, value) =>
      lines(
        init(`${name}=${value}`),
        create('1:2'),
        lab('broker stop 2', 'broker stop 1', 'broker start 2'),
        'S=--bootstrap-server=localhost:9093',
        'kafka-configs $S --alter --topic t --add-config unclean.leader.election.enable=true',
        lab('clock advance 10s'),
        'kafka-topics --bootstrap-server localhost:9093 --describe --topic t',
      ),
    results: { 1000: 'Leader: 2', 300000: 'Leader: none' },
  },
  {
    names: ['replica.lag.time.max.ms'],
    script: (name, value) =>
      lines(
        init(`${name}=${value}`),
        create('1:2'),
        lab('fault slow-follower 2', 'produce t a --acks 1', 'clock advance 10s'),
        describe,
      ),
    results: { 5000: outOfSync, 30000: inSync },
  },
  {
    names: ['controlled.shutdown.enable'],
    script: (name, value) => lines(init(`${name}=${value}`), create('2:1'), lab('broker stop 2'), describe),
    results: { true: 'Leader: 1', false: 'Leader: 2' },
  },
  ...[
    { name: 'auto.leader.rebalance.enable', back: 'true', stays: 'false' },
    { name: 'leader.imbalance.check.interval.seconds', back: '10', stays: '3600' },
  ].map(({ name, back, stays }) => ({
    names: [name],
    script: (_: string, value: string) =>
      lines(
        init(`${name}=${value}`),
        create('2:1'),
        lab('broker stop 2', 'broker start 2', 'clock advance 6m'),
        describe,
      ),
    results: { [back]: 'Leader: 2', [stays]: 'Leader: 1' },
  })),
  {
    names: ['auto.create.topics.enable'],
    script: (name, value) =>
      lines(init(`${name}=${value}`), 'echo a | kafka-console-producer $S --topic t >/dev/null 2>&1', describe),
    results: { true: 'PartitionCount: 1', false: 'does not exist' },
  },
  {
    names: ['delete.topic.enable'],
    script: (name, value) => lines(init(`${name}=${value}`), create(), 'kafka-topics $S --delete --topic t', describe),
    results: { true: 'does not exist', false: 'TopicDeletionDisabledException' },
  },
  ...[
    ['num.partitions', 'PartitionCount'],
    ['default.replication.factor', 'ReplicationFactor'],
  ].map(([name, label]) => ({
    names: [name],
    script: (_: string, value: string) =>
      lines(init(`${name}=${value}`), 'kafka-topics $S --create --topic t', describe),
    results: { 1: `${label}: 1`, 3: `${label}: 3` },
  })),
  {
    names: ['max.message.bytes', 'message.max.bytes'],
    script: (name, value) => lines(withLogSetting(name, value), zeros()),
    results: { 0: 't:0:0', 1000: 't:0:0', 3000: 't:0:1' },
  },
  {
    // The batch fits as it arrives, but not after the leader has decompressed it.
    names: ['compression.type'],
    script: (name, value) =>
      lines(withLogSetting(name, value, 'max.message.bytes=1000'), zeros('--compression-codec gzip')),
    results: { producer: 't:0:1', lz4: 't:0:1', uncompressed: 't:0:0' },
  },
  {
    names: ['offsets.topic.segment.bytes'],
    script: (name, value) =>
      lines(
        init(`${name}=${value}`, oneGroupPartition),
        create(),
        lab('produce t a'),
        commit,
        'kafka-topics $S --describe',
      ),
    results: { 2000000: 'segment.bytes=2000000', 3000000: 'segment.bytes=3000000' },
  },
  ...[
    { name: 'offsets.retention.minutes', other: 'offsets.retention.check.interval.ms=1000', short: '1', long: '60' },
    {
      name: 'offsets.retention.check.interval.ms',
      other: 'offsets.retention.minutes=1',
      short: '1000',
      long: '9000000',
    },
  ].map(({ name, other, short, long }) => ({
    names: [name],
    script: (_: string, value: string) =>
      lines(
        init(`${name}=${value}`, other, oneGroupPartition),
        create(),
        lab('produce t a'),
        commit,
        lab('clock advance 5m'),
        groups,
      ),
    results: { [short]: 'groups end', [long]: 'groups g end' },
  })),
  ...[
    { name: 'transaction.state.log.num.partitions', results: { 1: 'PartitionCount: 1\t', 2: 'PartitionCount: 2\t' } },
    { name: 'transaction.state.log.segment.bytes', results: { 2000000: '=2000000', 3000000: '=3000000' } },
  ].map(({ name, results }) => ({
    names: [name],
    script: (_: string, value: string) =>
      lines(
        init(`${name}=${value}`),
        create(),
        lab('produce t a --transactional-id x'),
        'kafka-topics $S --describe --topic __transaction_state | head -n 1',
      ),
    results,
  })),
  {
    names: ['transaction.abort.timed.out.transaction.cleanup.interval.ms'],
    script: (name, value) =>
      lines(
        init(`${name}=${value}`, oneTransactionPartition),
        create(),
        lab('produce t a --transactional-id x --end none', 'clock advance 20m'),
        transactions,
      ),
    results: { 1000: 'state CompleteAbort', 9000000: 'state Ongoing' },
  },
  ...[
    ['transactional.id.expiration.ms', 'transaction.remove.expired.transaction.cleanup.interval.ms'],
    ['transaction.remove.expired.transaction.cleanup.interval.ms', 'transactional.id.expiration.ms'],
  ].map(([name, other]) => ({
    names: [name],
    script: (_: string, value: string) =>
      lines(
        init(`${name}=${value}`, `${other}=1000`, oneTransactionPartition),
        create(),
        lab('produce t a --transactional-id x', 'clock advance 1m'),
        transactions,
      ),
    results: { 1000: 'state end', 9000000: 'state CompleteCommit' },
  })),
  {
    names: ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'],
    script: (name, value) => catchingUp(setReplicas(name.replace('rate', 'replicas'), '*'), setRate(name, value)),
    results: { 0: outOfSync, 1000: outOfSync, 100000000: inSync },
  },
  {
    names: ['leader.replication.throttled.replicas', 'follower.replication.throttled.replicas'],
    script: (name, value) => catchingUp(setRate(name.replace(/replicas$/, 'rate'), '1000'), setReplicas(name, value)),
    results: { '*': outOfSync, '[0:1,0:2]': outOfSync, '0:3': inSync },
  },
  {
    names: [dirRate],
    script: (name, value) =>
      value.startsWith('file')
        ? movingDir(init(twoDirs, `${name}=1000`))
        : movingDir(init(twoDirs), `kafka-configs $S --alter --broker 1 --add-config ${name}=${value}`),
    results: { 1000: 'copies 1', 100000000: 'copies 0', 'file only': 'copies 0' },
  },
  {
    // With one rack, the second replica is on any broker. With broker 4 in its own rack, each partition has it.
    names: ['broker.rack'],
    script: (name, value) =>
      lines(
        init(`${name}=a`),
        `kafka-lab broker add --rack ${value}`,
        'kafka-topics $S --create --topic t --partitions 8 --replication-factor 2',
        `echo on broker 4: $(${describe} | grep -c 'Replicas: [0-9,]*4')`,
      ),
    results: { a: /on broker 4: [1-7]/, b: 'on broker 4: 8' },
  },
  {
    names: ['replica.selector.class'],
    script: (name, value) =>
      lines(
        init("'broker.rack=r{id}'", `${name}=org.apache.kafka.common.replica.${value}`),
        create(),
        lab('produce t a'),
        'kafka-console-consumer $S --topic t --from-beginning --max-messages 1 --command-property client.rack=r3',
        "echo redirects $(kafka-lab events | grep -c 'to read from broker 3')",
      ),
    results: { RackAwareReplicaSelector: 'redirects 1', OtherSelector: 'redirects 0' },
  },
  {
    names: ['log.dirs', 'log.dir'],
    script: (name, value) =>
      lines(
        `${init()} --profile 3.9-zk`,
        'kafka-lab broker config 3 | grep -v ^log.dir | sed "s/^broker.id=3/broker.id=4/; s/9094/9095/" > p',
        `echo ${name}=${value} >> p`,
        'kafka-lab broker add --properties p',
        'kafka-log-dirs $S --describe --broker-list 4',
      ),
    results: { '/one': '"logDir":"/one"', '/two': '"logDir":"/two"' },
  },
  {
    names: ['cleanup.policy', 'log.cleanup.policy'],
    script: (name, value) =>
      lines(
        withLogSetting(name, value, 'segment.ms=1000'),
        compactable,
        lab('produce t last --key o', 'clock advance 1m'),
        values,
      ),
    results: { compact: compacted, 'compact,delete': compacted, delete: kept },
  },
  {
    names: ['retention.ms', 'log.retention.ms'],
    script: expiring,
    results: { 1: deleted, 60000: deleted, '-1': notDeleted },
  },
  { names: ['retention.ms'], script: expiring, results: { 0: deleted, 9000000: notDeleted } },
  { names: ['log.retention.minutes'], script: expiring, results: { 60: deleted, 180: notDeleted, '-1': notDeleted } },
  { names: ['log.retention.hours'], script: expiring, results: { 1: deleted, 3: notDeleted, '-1': notDeleted } },
  {
    names: ['retention.bytes', 'log.retention.bytes'],
    script: expiring,
    results: { 0: deleted, 1: notDeleted, '-1': notDeleted },
  },
  {
    names: ['retention.bytes'],
    script: (name, value) =>
      lines(withLogSetting(name, value, 'segment.ms=1000'), compactable, lab('clock advance 6m'), firstOffset),
    results: { 1: deleted, 1000: notDeleted },
  },
  {
    names: ['log.retention.check.interval.ms'],
    script: (name, value) =>
      lines(withLogSetting(name, value, 'retention.ms=60000'), lab('produce t a', 'clock advance 2m'), firstOffset),
    results: { 1000: deleted, 9000000: notDeleted },
  },
  {
    names: ['segment.bytes', 'log.segment.bytes'],
    script: (name, value) => lines(withLogSetting(name, value), load(3, 500_000), countSegments),
    results: { 1048576: rolled, 2097152: notRolled },
  },
  {
    names: ['segment.ms', 'log.roll.ms'],
    script: rolling('2s'),
    results: { 1: rolled, 1000: rolled, 2000: notRolled },
  },
  { names: ['log.roll.hours'], script: rolling('2h'), results: { 1: rolled, 3: notRolled } },
  {
    names: ['segment.jitter.ms', 'log.roll.jitter.ms'],
    script: rolling('3599s', 'segment.ms=3600000'),
    results: { 0: notRolled, 3600000: rolled },
  },
  {
    names: ['log.roll.jitter.hours'],
    script: rolling('3599s', 'segment.ms=3600000'),
    results: { 0: notRolled, 1: rolled },
  },
  {
    names: ['message.timestamp.type', 'log.message.timestamp.type'],
    script: (name, value) =>
      lines(withLogSetting(name, value), lab('produce t a'), `kafka-dump-log --files ${segment}.log`),
    results: { CreateTime: ' CreateTime: ', LogAppendTime: ' LogAppendTime: ' },
  },
  {
    names: ['flush.messages', 'log.flush.interval.messages'],
    script: (name, value) => lines(withLogSetting(name, value), lab('produce t a'), powerFailure),
    results: { 1: 't:0:1', 2: 't:0:0' },
  },
  {
    names: ['flush.ms'],
    script: (name, value) =>
      lines(
        init('log.flush.scheduler.interval.ms=1000'),
        create('1', `${name}=${value}`),
        lab('clock advance 30s', 'produce t a', 'clock advance 2s'),
        powerFailure,
      ),
    results: { 0: 't:0:1', 1000: 't:0:1', 600000: 't:0:0' },
  },
  {
    names: ['min.cleanable.dirty.ratio', 'log.cleaner.min.cleanable.ratio'],
    script: compacting,
    results: { 0: compacted, 1: kept },
  },
  {
    names: ['min.compaction.lag.ms', 'log.cleaner.min.compaction.lag.ms'],
    script: compacting,
    results: { 0: compacted, 600000: kept },
  },
  {
    names: ['max.compaction.lag.ms', 'log.cleaner.max.compaction.lag.ms'],
    script: (name, value) => compacting(name, value, 'min.cleanable.dirty.ratio=1'),
    results: { 1000: compacted, 600000: kept },
  },
  {
    names: ['log.cleaner.backoff.ms'],
    script: (name, value) => compacting(name, value, 'min.cleanable.dirty.ratio=0'),
    results: { 1000: compacted, 9000000: kept },
  },
  {
    names: ['delete.retention.ms', 'log.cleaner.delete.retention.ms'],
    script: (name, value) =>
      lines(
        withLogSetting(name, value, 'cleanup.policy=compact', 'segment.ms=1000', 'min.cleanable.dirty.ratio=0'),
        "echo 'k:-' | kafka-console-producer $S --topic t --reader-property parse.key=true " +
          '--reader-property key.separator=: --reader-property null.marker=-',
        ...['a', 'b', 'c'].map((key) => lab('clock advance 1m', `produce t ${key} --key ${key}`)),
        values,
      ),
    results: { 0: 'values a b c end', 600000: 'values null a b c end' },
  },
  {
    names: ['index.interval.bytes', 'log.index.interval.bytes'],
    script: (name, value) =>
      lines(
        withLogSetting(name, value),
        lab('produce t a', 'produce t b', 'produce t c'),
        // A later value changes no existing index.
        'kafka-configs $S --alter --topic t --add-config index.interval.bytes=100',
        `echo entries $(kafka-dump-log --files ${segment}.index | grep -c '^offset: [1-9]')`,
      ),
    results: { 0: 'entries 2', 4096: 'entries 0' },
  },
  {
    names: ['listeners'],
    script: (name, value) =>
      lines(
        init(),
        lab(
          'broker stop 1',
          `broker start 1 --broker-config ${name}=PLAINTEXT://:${value} --broker-config advertised.listeners=`,
        ),
        'kafka-broker-api-versions --bootstrap-server localhost:9093 | grep "id: 1 "',
      ),
    results: { 9092: ':9092 (id: 1', 9099: ':9099 (id: 1' },
  },
  {
    names: ['advertised.listeners'],
    script: (name, value) =>
      lines(
        init(),
        create('2'),
        lab('broker stop 2', `broker start 2 --broker-config ${name}=PLAINTEXT://${value}:9093`),
        'echo a | kafka-console-producer $S --topic t && echo ended',
      ),
    results: { localhost: /^Created topic t\.\nended/, nowhere: 'UnknownHostException' },
  },
  {
    // Only the listener B has a wrong address, so followers fetch only through A.
    names: ['inter.broker.listener.name'],
    script: (name, value) =>
      lines(
        init(
          `${name}=${value}`,
          "'listeners=A://:{port},B://:2{port}'",
          "'advertised.listeners=A://localhost:{port},B://localhost:3{port}'",
          'listener.security.protocol.map=A:PLAINTEXT,B:PLAINTEXT,CONTROLLER:PLAINTEXT',
        ),
        create('1:2'),
        lab('produce t a --acks 1', 'clock advance 1m'),
        describe,
      ),
    results: { A: inSync, B: outOfSync },
  },
];
