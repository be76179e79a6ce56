import { describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { userText, withPlainSpaces } from '../../../../src/base/text/userText';
import { areBrokerConfigsComplete, sharedProperties } from '../../../../src/features/otherClusters/copies/plan';
import { parseSavedOutput } from '../../../../src/features/otherClusters/copies/readSaved';

const read = (...lines: readonly string[]) => parseSavedOutput([{ name: 'f', text: lines.join('\n') }]);
const unread = (...lines: readonly string[]) => read(...lines).unreadLines.map((location) => location[2]);
const server = '--bootstrap-server k.invalid:9092';

const topic = [
  'Topic: crates\tTopicId: u6O_All9Rb61kVrzHkDZsg\tPartitionCount: 2\tConfigs: min.insync.replicas=2',
  '\tTopic: crates\tPartition: 0\tLeader: 11\tReplicas: 11,12,13\tIsr: 11,12',
  '\tTopic: crates\tPartition: 1\tLeader: none\tReplicas: 13\tIsr: 13',
];
const kcat = [
  'Metadata for all topics (from broker 11: n11.invalid:9092/11):',
  ' 2 brokers:',
  '  broker 11 at n11.invalid:9092',
  '  broker 12 at n12.invalid:9092 (controller)',
  ' 1 topics:',
  '  topic "crates" with 2 partitions:',
  '    partition 1, leader -1, replicas: 13, isrs: 13, Broker: Leader not available',
  '    partition 0, leader 11, replicas: 11,12,13, isrs: 11,12',
];
const setting = (name: string, value: string, source = 'STATIC_BROKER_CONFIG') =>
  `  ${name}=${value} sensitive=false synonyms={${source}:${name}=${value}}`;
const session = [
  ...topic,
  'Dynamic configs for broker 11 are:',
  setting('num.io.threads', '9', 'DYNAMIC_BROKER_CONFIG'),
  '',
  'GROUP    TOPIC   PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST        CLIENT-ID',
  'packers  crates  0          310             4000            3690 app-1-77ab   /192.0.2.7  app-1',
  'Current partition reassignments:',
  'crates-0: replicas: 11,12,13. adding: 13.',
  'crates:0:4000',
  'NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  \t',
  '21    \t880         \t0  \t1700000090000     \t1700000090000        \tLeader  \t',
  '22    \t700         \t180\t1700000000000     \t1700000000000        \tFollower\t',
  '{"version":1,"brokers":[{"broker":12,"logDirs":[{"logDir":"/d","error":null,"partitions":[]}]}]}',
];

function facts(...lines: readonly string[]) {
  const cluster = read(...lines);
  return { ...cluster, topics: [...cluster.topics].map(([name, each]) => [name, { ...each, location: 0 }]) };
}
const partitions = (...lines: readonly string[]) => read(...lines).topics.get('crates')!.partitions;
const wrapped = (width: number) => session.flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? ['']);

test('a session with all tools is read', () => {
  const cluster = read(...session);
  expect(cluster).toMatchObject({ unreadLines: [], controllerPlan: { voters: [21, 22], activeId: 21 } });
  expect([...cluster.deadVoters]).toEqual([22]);
  expect([...cluster.brokers.keys()].sort()).toEqual([11, 12]);
  expect(cluster.brokers.get(11)!.dynamicConfigs.get('num.io.threads')).toBe('9');
  expect(cluster.groups.get('packers')).toEqual([{ topic: 'crates', partition: 0, offset: 310, endOffset: 4000 }]);
  expect([cluster.reassignments.size, cluster.offsets.latest.size, cluster.logDirs.size]).toEqual([1, 1, 1]);
});

test.each<[string, (line: string, index: number) => string]>([
  ['a host', (line) => `node-7.example: ${line}`],
  ['a container', (line) => `kafka-1  | ${line}`],
  ['a pod and a time', (line, at) => `[pod/kafka-0/kafka] 2024-03-04T10:11:${10 + at}.5Z ${line}`],
  ['Fabric', (line) => `[node7] out: ${line}`],
  ['grep -n', (line, at) => `${at + 5}:${line}`],
  ['cat -n', (line, at) => `${String(at + 5).padStart(6)}\t${line}`],
  ['nested quotes', (line) => `> > ${line}`],
  ['the strings of Ansible', (line) => `        ${JSON.stringify(line)},`],
  ['colors and the line ends of docker -t', (line) => `\u001b[01;31m${line}\u001b[m\r`],
  ['single spaces', (line) => line.replaceAll(/\s+/g, ' ').trim()],
  ['an empty line after each line', (line) => `${line}\n`],
])('the same is read with %s', (_, change) => expect(facts(...session.map(change))).toEqual(facts(...session)));

test.each([60, 66, 72, 80, 100])('the same is read if wrapped after %i columns', (width) => {
  expect(facts(...wrapped(width))).toEqual(facts(...session));
});

test('the same is read from UTF-16 with a byte order mark and CRLF', () => {
  const text = withPlainSpaces(userText(Buffer.from(`\ufeff${session.join('\r\n')}`, 'utf16le'), 'saved.txt'));
  expect(facts(text)).toEqual(facts(...session));
});

test.each<[string, readonly string[]]>([
  ['lost tabs', topic.map((line) => line.replaceAll('\t', ''))],
  ['lost line breaks', [`$ kafka-topics.sh ${server} --describe ${topic.join(' ')}`]],
  ['Confluent', [topic[0]!, `${topic[1]}\tOffline: 13`, `${topic[2]}\tOffline: 13\tObservers: `]],
  ['a note', [topic[0]!, `${topic[1]}   <-- 13 is gone`, topic[2]!]],
  ['a hidden id', [topic[0]!.replace(/u6\S+/, 'xxx'), ...topic.slice(1)]],
  ['Markdown', ['```console', ...topic, '```']],
  ['Ansible', ['node7 | CHANGED | rc=0 >>', ...topic]],
  ['kcat', kcat],
  ['kcat on two hosts at once', kcat.flatMap((line) => [`one: ${line}`, `two: ${line}`])],
  [
    'kcat -J',
    [
      '{"originating_broker":{"id":11},"query":{"topic":"*"},"brokers":[{"id":11}],"topics":[{"topic":"crates",',
      '"partitions":[{"partition":0,"leader":11,"replicas":[{"id":11},{"id":12},{"id":13}],"isrs":[{"id":11},',
      '{"id":12}]},{"partition":1,"leader":-1,"replicas":[{"id":13}],"isrs":[{"id":13}]}]}]}',
    ],
  ],
  [
    'a plan',
    [
      ...topic,
      'Proposed partition reassignment configuration',
      '{"version":1,"partitions":[{"topic":"crates","partition":0,"replicas":[12]}]}',
    ],
  ],
])('the partitions are read with %s', (_, lines) => {
  expect(partitions(...lines)).toEqual(partitions(...topic));
  expect(unread(...lines)).toEqual([]);
});

test.each([
  ['GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG OWNER', 'packers crates 0 31 40 9 app_/192.0.2.7'],
  ['GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER', 'packers, crates, 0, 31, 40, 9, none'],
  ['Group Topic Pid Offset logSize Lag Owner', 'packers crates 0 31 40 9 none'],
  ['TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID', 'crates 0 31 40 9 - - -'],
  ['', 'packers crates 0 31 40 9 - - -'],
])('a group is read under the heading %j', (heading, row) => {
  const cluster = read(`$ kafka-consumer-groups ${server} --describe \\`, '  --group packers | grep .', heading, row);
  expect(cluster.groups.get('packers')).toEqual([{ topic: 'crates', partition: 0, offset: 31, endOffset: 40 }]);
});

describe('a command', () => {
  test.each([
    [`kafka-topics.sh ${server} --describe`, []],
    [`[ops@n1 ~]$ docker exec -it kafka kafka-topics ${server} --describe 2>&1 | tee out`, []],
    [`# kafka-topics.sh ${server} --describe --topic crates`, ['--topic']],
    [`kafka-topics.sh ${server} \\\n --describe \\\n --under-min-isr-partitions`, ['--under-min-isr-partitions']],
    [`kafka-topics.sh ${server} \u2013describe \u2013exclude-internal`, ['--exclude-internal']],
    [`ssh n1 "kafka-topics.sh ${server} --describe" | head -3`, ['head']],
    [`kafka-topics.sh ${server} --describe | cat | jq 'select(.)'`, ['jq']],
    ['$ grep crates topics.txt', ['grep']],
  ])('%j has the filters %j', (command, filters) => {
    const { topicFilters, completeLists, unreadLines } = read(command, ...topic);
    expect([[...topicFilters], completeLists.has('topics'), unreadLines]).toEqual([filters, filters.length === 0, []]);
  });

  test('names the broker of a setting whose heading grep has removed', () => {
    const line = setting('min.insync.replicas', '2');
    const cluster = read(`$ kafka-configs.sh ${server} --describe --all --broker 11 | grep insync`, line);
    expect(cluster.brokers.get(11)!.staticConfigs).toEqual(new Map([['min.insync.replicas', '2']]));
    expect([...cluster.brokersWithPartialConfigs]).toEqual([11]);
    expect(unread(`$ kafka-configs.sh ${server} --describe --all --entity-type brokers | grep insync`, line)).toEqual([
      2,
    ]);
  });

  test('tells that offsets are start offsets', () => {
    const { offsets } = read(`$ kafka-get-offsets.sh ${server} --time -2`, 'crates:0:7');
    expect([offsets.earliest.get('crates-0'), offsets.latest.size]).toEqual([7, 0]);
  });
});

test.each<[string, readonly string[], readonly number[]]>([
  ['a sentence', [...topic, 'and this is odd'], [4]],
  ['a word after the settings', [topic[0]!, 'done', ...topic.slice(1)], [2]],
  ['an omission', [...topic, '...'], [4]],
  ['a line after a long log line', [`[2024-03-04 10:11:12,013] WARN ${'x'.repeat(90)}`, 'something'], [2]],
  ['a line of server.properties', ['$ cat server.properties', 'min.insync.replicas=2'], [2]],
  ['a row without a group', ['TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG', 'crates 0 1 2 1'], [2]],
  ['a started reassignment', [...topic, '', 'Successfully started partition reassignment for crates-0'], [5]],
  ['other JSON', ['{', '  "a": 1', '}', ...topic], [1, 2, 3]],
])('%s is named', (_, lines, numbers) => expect(unread(...lines)).toEqual(numbers));

test('a text that is cut off anywhere is read or refused with its line', () => {
  const text = [...session, ...kcat].join('\n');
  for (let length = 0; length < text.length; length += 3) {
    try {
      read(text.slice(0, length));
    } catch (error) {
      expect((error as Error).message).toMatch(/^f, line \d+ cannot be read/);
    }
  }
});

test('10,000 foreign lines are named one by one', () => {
  const foreign = Array.from({ length: 10_000 }, (_, at) => `${'some other words '.repeat(5)}${at}`);
  expect(unread(...topic, ...foreign)).toHaveLength(10_000);
});

test.each([
  ['Leader: 11\tReplicas: 11\tIsr: 12', 'The leader 11 is not in the ISR'],
  ['Leader: 11\tReplicas: 11\tIsr: 11,12', 'Broker 12 is not one of the replicas'],
  ['Leader: 1\tReplicas: 1,2147483648\tIsr: 1', 'A broker id is a number from 0 to 2147483647'],
])('the refusal of %j names the cause', (fields, cause) => {
  expect(() => read(`Topic: crates\tPartition: 0\t${fields}`)).toThrow(cause);
});

test('a broker does not count as running because of a failed command or a line from ZooKeeper', () => {
  const failed = ['All configs for broker 13 are:', 'Error while executing config command with args'];
  const cluster = read(...topic, "Configs for brokers '13' are ", "Configs for brokers '11' are a.b=1", ...failed);
  expect([...cluster.brokers.keys()]).toEqual([11]);
  expect(cluster.unreadLines.map(english)).toEqual(['f, line 7']);
});

test('a heading without settings says nothing about server.properties', () => {
  const silent = 'All configs for broker 12 are:';
  const cluster = read(...topic, silent, 'All configs for broker 11 are:', setting('min.insync.replicas', '2'));
  expect(areBrokerConfigsComplete(cluster, [12])).toBe(false);
  expect(sharedProperties(cluster)).toEqual(new Map([['min.insync.replicas', '2']]));
  expect(sharedProperties(read(...topic, silent))).toBeUndefined();
});

test('a description through ZooKeeper does not show inherited settings', () => {
  const cluster = read('Topic:crates\tPartitionCount:2\tReplicationFactor:3\tConfigs:flush.ms=5', ...topic.slice(1));
  expect(cluster.topics.get('crates')!.nonDefaultConfigs).toBeUndefined();
  expect(cluster.topicConfigs.get('crates')).toEqual(new Map([['flush.ms', '5']]));
});

test('an observer outside the ISR is left out, and a cut listing of kcat has a gap', () => {
  const lines = [topic[0]!, `${topic[1]}\tOffline: \tObservers: 13`];
  expect(partitions(...lines).get(0)!.replicas).toEqual([11, 12]);
  expect(read(...lines).gaps.size).toBe(1);
  expect([...read(...kcat).completeLists]).toEqual(['topics']);
  const cut = read(...kcat.map((line) => line.replace('1 topics', '4 topics')));
  expect([cut.completeLists.size, cut.gaps.size]).toEqual([0, 1]);
});

test.each([
  ['[21,22,23]'],
  ['[{"id": 21, "endpoints": ["C://a:1"]}, {"id": 22, "endpoints": ["C://b:1"]}, {"id": 23, "endpoints": []}]'],
])('--status shows the voters %s, but not which of them run', (voters) => {
  const status = ['LeaderId:  22', 'LeaderEpoch:  4', 'MaxFollowerLag:  0', `CurrentVoters:  ${voters}`];
  expect(read(...status, 'CurrentObservers:  []')).toMatchObject({
    controllerPlan: { voters: [21, 22, 23], activeId: 22, epoch: 4 },
    hasVoterStates: false,
    unreadLines: [],
  });
});

test('a stray dump is refused by its name, before its lines take memory', () => {
  const texts = [
    { name: 'records.txt', text: '1\n'.repeat(3_000_000) },
    { name: 'topics.txt', text: 'Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n' },
  ];
  expect(() => parseSavedOutput(texts)).toThrow(/^records\.txt brings the files to more than 1000000 lines/);
});
