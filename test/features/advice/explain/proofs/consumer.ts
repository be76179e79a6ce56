import type { Proof } from './proof';

/** A script for a cluster whose topic t has the record "first" on broker 1. `$T` names the cluster and the topic. */
function withRecord(...lines: readonly string[]): string {
  return [
    'kafka-lab init --force --seed 7 --quiet --broker-config offsets.topic.num.partitions=1',
    'T="$S --topic t"',
    'kafka-topics $T --create --replica-assignment 1:2',
    'kafka-lab produce t first',
    ...lines,
  ].join('\n');
}

function consume(options: string, ...settings: readonly string[]): string {
  return `kafka-console-consumer ${options}${settings.map((each) => ` --command-property ${each}`).join('')}`;
}

const once = '$T --group g --from-beginning --max-messages 1';
const describeGroup = 'kafka-consumer-groups $S --describe --group g';
const assignors = 'org.apache.kafka.clients.consumer';

/** The group of a static member stays as it is when the tool ends. */
const staticMember = 'group.instance.id=a';

export const consumerProofs: readonly Proof[] = [
  {
    names: ['request.timeout.ms'],
    script: (name, value) =>
      withRecord(
        'kafka-lab fault delay 1 clients 2s',
        consume('$T --partition 0 --offset 0 --max-messages 1 --timeout-ms 60000', `${name}=${value}`),
      ),
    results: { 1000: 'a total of 0 messages', 30000: 'a total of 1 messages' },
  },
  {
    names: ['group.id'],
    script: (name, value) =>
      withRecord(`${consume(once)} 2>/dev/null`, consume('$T --from-beginning --timeout-ms 1000', `${name}=${value}`)),
    results: { g: 'a total of 0 messages', other: 'a total of 1 messages' },
  },
  {
    names: ['group.instance.id'],
    script: (name, value) =>
      withRecord(
        `${consume(once, staticMember)} >/dev/null 2>&1`,
        'kafka-lab produce t second',
        consume('$T --group g --timeout-ms 5000', `${name}=${value}`),
      ),
    results: {
      a: 'a total of 1 messages',
      b: 'a total of 0 messages',
      '': 'String must be non-empty',
      '..': "Group instance id is invalid: '..' is not allowed",
    },
  },
  {
    names: ['session.timeout.ms'],
    script: (name, value) =>
      withRecord(
        consume(once, staticMember, `${name}=${value}`),
        'kafka-lab clock advance 20s',
        `${describeGroup} --state`,
      ),
    results: { 10000: /Empty/, 30000: /Stable/, 3001: 'InvalidSessionTimeoutException' },
  },
  {
    names: ['group.protocol'],
    script: (name, value) => withRecord(consume(once, `${name}=${value}`), 'kafka-consumer-groups $S --list --type'),
    results: { classic: /g +Classic/, consumer: /g +Consumer/ },
  },
  {
    names: ['group.remote.assignor'],
    script: (name, value) =>
      withRecord(
        consume(once, 'group.protocol=consumer', staticMember, `${name}=${value}`),
        `${describeGroup} --state`,
      ),
    results: { range: /\) +range /, uniform: /\) +uniform /, other: 'UnsupportedAssignorException' },
  },
  {
    names: ['partition.assignment.strategy'],
    script: (name, value) =>
      withRecord(consume(once, staticMember, `${name}=${assignors}.${value}`), `${describeGroup} --state`),
    results: { RangeAssignor: /range +Stable/, RoundRobinAssignor: /roundrobin +Stable/ },
  },
  {
    names: ['enable.auto.commit'],
    script: (name, value) =>
      withRecord(
        `${consume(once, `${name}=${value}`)} 2>/dev/null`,
        consume('$T --group g --from-beginning --timeout-ms 1000'),
      ),
    results: { true: 'a total of 0 messages', false: 'a total of 1 messages' },
  },
  {
    // The group has three other records, and the consumer commits once more at its end.
    names: ['auto.commit.interval.ms'],
    script: (name, value) =>
      withRecord(
        consume('$T --group g --from-beginning --timeout-ms 32000', `${name}=${value}`),
        'kafka-get-offsets $S --topic __consumer_offsets',
      ),
    results: { 5000: 'offsets:0:10', 10000: 'offsets:0:7' },
  },
  {
    names: ['auto.offset.reset'],
    script: (name, value) =>
      withRecord(
        'kafka-lab clock advance 1h',
        'kafka-lab produce t second',
        consume('$T --timeout-ms 1000', `${name}=${value}`),
      ),
    results: {
      earliest: 'a total of 2 messages',
      'by_duration:PT1M': 'a total of 1 messages',
      latest: /TimeoutException\nProcessed a total of 0/,
      none: 'NoOffsetForPartitionException',
    },
  },
  {
    names: ['isolation.level'],
    script: (name, value) =>
      withRecord(
        'kafka-lab produce t second --transactional-id x --end abort',
        consume('$T --from-beginning --timeout-ms 1000', `${name}=${value}`),
      ),
    results: { read_committed: 'a total of 1 messages', read_uncommitted: 'a total of 2 messages' },
  },
  {
    names: ['allow.auto.create.topics'],
    script: (name, value) =>
      withRecord(
        consume('$S --topic new-a --timeout-ms 1000', `${name}=${value}`),
        consume('$S --topic new-b --partition 0 --timeout-ms 1000', `${name}=${value}`),
        'echo "created: $(kafka-topics $S --list | grep -c new-)."',
      ),
    results: { true: 'created: 2.', false: 'created: 0.' },
  },
  {
    names: ['exclude.internal.topics'],
    script: (name, value) =>
      withRecord(
        `${consume(once)} >/dev/null 2>&1`,
        consume("$S --include '__.*' --from-beginning --max-messages 1 --timeout-ms 1000", `${name}=${value}`),
      ),
    results: { true: 'a total of 0 messages', false: 'a total of 1 messages' },
  },
  {
    names: ['client.rack'],
    script: (name, value) =>
      [
        'kafka-lab init --force --seed 7 --quiet --broker-config broker.rack=rack-{id} --broker-config \\',
        '  replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector',
        'kafka-topics $S --topic t --create --replica-assignment 1:2:3',
        'kafka-lab produce t first',
        consume('$S --topic t --partition 0 --offset 0 --max-messages 1', `${name}=${value}`),
        'kafka-lab events',
      ].join('\n'),
    results: { 'rack-2': 'to read from broker 2', 'rack-3': 'to read from broker 3' },
  },
];
