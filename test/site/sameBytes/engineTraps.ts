const server = '--bootstrap-server localhost:9092';
const init = 'kafka-lab init --profile 4.3-kraft --seed 7 --clock manual --force';
const createTopic = `kafka-topics ${server} --create --topic a --partitions 2 --replication-factor 3`;

/** Prints the error and the exit code of a command that may fail. */
const mayFail = (command: string) => `${command}; echo $?`;
const nested = (open: string, inner: string, close: string, depth: number) =>
  `${open.repeat(depth)}${inner}${close.repeat(depth)}`;
const listTopics = (pattern: string) => mayFail(`kafka-topics ${server} --list --topic '${pattern}'`);
const readMetrics = (port: number, type: string, options: string) =>
  `kafka-jmx --one-time true --jmx-url service:jmx:rmi:///jndi/rmi://localhost:${port}/jmxrmi ` +
  `--object-name 'kafka.server:type=${type}' ${options}`;
const reassign = (json: string) =>
  mayFail(`echo '${json}' > r.json; kafka-reassign-partitions ${server} --execute --reassignment-json-file r.json`);

/** Commands whose output could depend on the JavaScript engine, by the feature of the engine that they use. */
export const engineTraps: Readonly<Record<string, readonly string[]>> = {
  'time zones': [
    'Asia/Seoul',
    'america/new_york',
    'Europe/Berlin',
    'Asia/Kolkata',
    'Asia/Calcutta',
    'Etc/UTC',
    'GMT',
  ].flatMap((zone) => [
    `${init} --time-zone ${zone}`,
    createTopic,
    'kafka-lab clock advance 180d',
    'kafka-lab broker stop 1',
    'kafka-lab events',
    'kafka-lab log 2 | tail -n 3',
    readMetrics(10000, 'ReplicaManager,name=LeaderCount', "--date-format 'EEEE d MMM yyyy HH:mm'"),
  ]),
  'moving averages': [
    init,
    createTopic,
    ...[7, 61, 333, 1234, 5000].flatMap((seconds) => [
      'kafka-lab produce a x y z',
      `kafka-lab clock advance ${seconds}s`,
      readMetrics(9999, 'BrokerTopicMetrics,*', '--report-format properties'),
    ]),
  ],
  'the order of equal keys': [
    init,
    `kafka-topics ${server} --create --topic a --partitions 12`,
    `kafka-topics ${server} --create --topic a1 --partitions 2`,
    `kafka-consumer-groups ${server} --group g --reset-offsets --to-earliest --topic a --topic a1 --execute`,
    // The rows are sorted by topic and partition without a separator, so a 11 and a1 1 are equal.
    `kafka-consumer-groups ${server} --group g --delete-offsets --topic a --topic a1`,
  ],
  'regular expressions': [
    init,
    createTopic,
    ...[
      '(',
      'a{2,1}',
      '\\p{IsLatin}',
      '\\p{Nothing}',
      '[a-z&&[^b]]',
      '(?i)A',
      '(?<=a*)a',
      '(?>a)\\b',
      '(a)?\\1?',
      'a{99999}',
    ].map(listTopics),
  ],
  'deep nesting': [
    init,
    createTopic,
    ...[200, 1201].flatMap((depth) => [nested('(', 'a', ')', depth), nested('[', 'a', ']', depth)]).map(listTopics),
    // The engine of a worker may refuse a pattern that Node's engine still runs.
    `{ ${listTopics(nested('(', 'a', ')', 1199))}; } 2>&1 | grep -qE '^a$|pattern is too big'`,
    ...[999, 1001].map((depth) => reassign(nested('[', '', ']', depth))),
    mayFail(`echo '${nested('[', '', ']', 20_000)}' > deep.yaml; kafka-lab exam start deep.yaml`),
    mayFail('kafka-lab init --force --like deep.yaml'),
    mayFail('kafka-lab lab report deep.yaml'),
  ],
  'damaged files': [
    init,
    reassign('{"version":1,'),
    `echo '{"version":1,"kind":"drill-hand-in","data":{' > bad.json`,
    ...['lab report', 'exam start', 'lab start', 'lab lint', 'import --force', 'init --force --like'].map((command) =>
      mayFail(`kafka-lab ${command} bad.json`),
    ),
  ],
};
