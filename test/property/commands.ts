import fc from 'fast-check';
import type { ProfileId } from '../../src/base/profiles/profile';
import { profiles } from '../../src/base/profiles/profiles';

/** A command line, its standard input, and the real time (ms) that passes before it runs. */
export interface Step {
  readonly line: string;
  readonly input: string;
  readonly waitMs: number;
}

/** One random test run: the command line that creates a cluster, and the commands that follow. */
export interface Walk {
  readonly init: string;
  readonly steps: readonly Step[];
}

const choice = (...words: readonly string[]) => `(${words.join('|')})`;

/** The values of {name} in a template. (a|b) means a random choice. A repeated alternative is chosen more often. */
const placeholders: Readonly<Record<string, string>> = {
  servers: '--bootstrap-server localhost:9092,localhost:9093,localhost:9094,localhost:9095',
  one: '--bootstrap-server localhost:9092',
  topic: '(a|a|b|b|c)',
  broker: '(1|1|2|2|3|3|4)',
  brokers: '(1|2|3|1|2|3|1 2|2 3|3 1|1 2 3|4)',
  replicas: '(1|2|3|1:2|2:1|3:1|2:3|1:2:3|3:2:1|2:3:1:4)',
  partitions: '({replicas}|{replicas}|{replicas},{replicas})',
  time: '(0ms|1ms|400ms|3s|10s|31s|31s|5m|24h|876600h)',
  topicConfig: choice(
    'min.insync.replicas=1',
    'min.insync.replicas=2',
    'min.insync.replicas=2',
    'min.insync.replicas=3',
    'min.insync.replicas=4',
    'unclean.leader.election.enable=true',
    'unclean.leader.election.enable=false',
    'max.message.bytes=0',
    'max.message.bytes=90',
    'follower.replication.throttled.replicas=*',
    'leader.replication.throttled.replicas=*',
  ),
  brokerConfig: choice(
    'min.insync.replicas=1',
    'min.insync.replicas=2',
    'unclean.leader.election.enable=true',
    'follower.replication.throttled.rate=0',
    'follower.replication.throttled.rate=1',
    'leader.replication.throttled.rate=9223372036854775807',
  ),
  anyTopic: '({topic}|{topic}|__transaction_state|__transaction_state|__consumer_offsets)',
  id: '(t|t|u)',
  perf: '--topic {topic} --num-records 3 --record-size 9 --throughput -1',
  to: '(to-earliest|to-latest|shift-by 5)',
  props: 'bootstrap.servers=localhost:9092',
  timeout: '(1|5000|900000)',
  ofTopic: '--entity-type topics --entity-name {anyTopic}',
  ofTransactions: '--entity-type topics --entity-name __transaction_state',
  ofBroker: '--entity-type brokers --entity-(default|name 1|name 2)',
  moves: '--reassignment-json-file {plan}',
  // The name of a virtual file. `planText` builds the file's content from this name.
  plan: 'plan:{topic}:(0|0|1):{replicas}(||:x|:y)',
};

/** Commands that change the cluster or its clock, with their relative frequency. */
const changingCommands: Readonly<Record<string, number>> = {
  'kafka-lab broker (stop|kill|kill|start|start|start --no-wait) {brokers}': 12,
  'kafka-lab broker (add|remove 4|remove 1|start 2 --as-duplicate)': 1,
  'kafka-lab controller (stop|kill|start|start) (101|102|103)': 2,
  'kafka-lab fault (pause|pause|resume|resume|resume) ({broker}|{broker}|101)': 4,
  'kafka-lab (zookeeper (stop|kill|start|start|start)|fault (pause|resume|resume|lose-disk) zookeeper)': 5,
  'kafka-lab fault slow-follower {broker}': 6,
  'kafka-lab fault (clear|clear|clear 1|lose-ack a-0|lose-disk {broker})': 3,
  'kafka-lab fault fill-disk ({broker}|1 --dir /var/kafka/y-1|2 --dir /var/kafka/x-2|2 --dir /var/kafka/y-2)': 2,
  'kafka-lab fault cut {broker} ({broker}|controllers|zookeeper|clients|{broker} --outgoing)': 4,
  'kafka-lab fault cut (101|102|103|1) (|controllers|101|102|103 --outgoing|--outgoing)': 3,
  'kafka-lab fault delay {broker} (||{broker}|clients) (0ms|200ms|3s|12s|40s)': 4,
  'kafka-lab replication (stepwise|settled)': 1,
  'kafka-lab replication catch-up (45s|5s|0s)': 2,
  'kafka-lab clock advance {time}': 12,
  'kafka-lab clock (manual|live|step)': 1,
  'kafka-lab settle': 4,
  'kafka-lab migrate (next|next|next|rollback)': 1,
  'kafka-lab produce {topic} x y --acks (0|1|1|all|all)(| --key k)': 8,
  'kafka-lab produce {topic} x --transactional-id {id} --end (commit|abort|none|none)(|||| --epoch 0)': 8,
  'kafka-topics {servers} --create --topic {topic} --replica-assignment {partitions}(| --config {topicConfig})': 2,
  'kafka-topics {servers} (--create|--create --partitions 2|--delete|--alter --partitions 3) --topic {topic}': 2,
  'kafka-configs {servers} --alter {ofTopic} --add-config {topicConfig}': 6,
  'kafka-configs {servers} --alter {ofTransactions} --add-config min.insync.replicas=(1|3|3|4)': 3,
  'kafka-configs {servers} --alter {ofTopic} --delete-config min.insync.replicas': 1,
  'kafka-configs {servers} --alter {ofBroker} --add-config {brokerConfig}': 3,
  'kafka-leader-election {servers} --election-type (preferred|unclean) --all-topic-partitions': 2,
  'kafka-reassign-partitions {servers} {moves} --(execute|execute --additional|verify|cancel)': 4,
  'kafka-reassign-partitions {servers} {moves} --execute --throttle (1|1000000)': 2,
  'kafka-reassign-partitions {servers} {moves} --execute --replica-alter-log-dirs-throttle (0|1|1000000)': 2,
  'kafka-delete-records {servers} --offset-json-file {plan}': 1,
  'kafka-console-producer {one} --topic {topic} --request-required-acks (0|1|all)(| --producer-property {producer})': 2,
  'kafka-console-consumer {servers} --topic {topic} --timeout-ms (0|10000|2147483647){consumer}': 3,
  'kafka-consumer-groups {servers} --reset-offsets --group g --topic a --execute --{to}': 1,
  'kafka-producer-perf-test {perf} --transactional-id t --producer-props {props} transaction.timeout.ms={timeout}': 1,
  'kafka-transactions {one} abort --partition 0 --start-offset 0 --topic {topic}': 1,
};
const producer = '(retry.backoff.ms=0|delivery.timeout.ms=2147483647|request.timeout.ms=0|max.block.ms=0)';
const consumer = '(| --group g)(| --from-beginning)(| --isolation-level read_committed)(| --max-messages 1)';

/** Commands that only read, with their relative frequency. */
const readingCommands: Readonly<Record<string, number>> = {
  'kafka-lab (status|events --last 9|explain a-0|ledger|ledger --summary)': 2,
  'kafka-lab (metadata log|replication show a-0|migrate status|verify)': 1,
  'kafka-topics {servers} --describe(| --unavailable-partitions| --under-min-isr-partitions)': 2,
  'kafka-configs {servers} --describe --entity-type (topics|brokers) --all': 1,
  'kafka-consumer-groups {servers} (--describe --all-groups|--list --state)': 1,
  'kafka-(get-offsets|log-dirs --describe|features describe|metadata-quorum describe --status) {servers}': 1,
  'kafka-transactions {one} (list|describe --transactional-id t|find-hanging --broker-id 1)': 1,
};

const zooKeeperShellInput = `${choice(
  'create /n',
  'create -e /e',
  'delete /controller',
  'get /controller',
  'create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[2,1]}]}',
)}\n`;

/** Lines for server.properties, many with extreme times or sizes. `kafka-lab init` refuses some in some releases. */
const serverProperties = choice(
  'replica.lag.time.max.ms=0',
  'replica.lag.time.max.ms=1',
  'replica.lag.time.max.ms=500',
  'replica.lag.time.max.ms=9223372036854775807',
  'replica.fetch.wait.max.ms=0',
  'replica.fetch.wait.max.ms=2147483647',
  'replica.fetch.max.bytes=0',
  'broker.session.timeout.ms=1',
  'broker.session.timeout.ms=2147483647',
  'zookeeper.session.timeout.ms=1',
  'leader.imbalance.check.interval.seconds=0',
  'leader.imbalance.check.interval.seconds=1',
  'leader.imbalance.per.broker.percentage=0',
  'unclean.leader.election.interval.ms=1',
  'auto.leader.rebalance.enable=false',
  'controlled.shutdown.enable=false',
  'min.insync.replicas=2',
  'min.insync.replicas=5',
  'default.replication.factor=2',
  'num.partitions=2',
  'auto.create.topics.enable=false',
  'unclean.leader.election.enable=true',
  'transaction.state.log.min.isr=1',
  'transaction.state.log.min.isr=3',
  'transaction.state.log.replication.factor=1',
  'offsets.topic.replication.factor=2',
  // ({)id} gives the literal text {id}, which kafka-lab replaces with the broker's id. Without the parentheses, it
  // would be a placeholder of the template.
  'log.dirs=/var/kafka/x-({)id},/var/kafka/y-({)id}',
);

/** Generates the texts of a template part by part, so that fast-check can shrink them. */
function fromTemplate(template: string): fc.Arbitrary<string> {
  const pieces = [...template.matchAll(/\{(\w+)\}|\(((?:[^()]|\(\{\))*)\)|[^{(]+|\{/g)].map(
    ([piece, name, choices]) => {
      if (name !== undefined) return fromTemplate({ producer, consumer, ...placeholders }[name]!);
      if (choices !== undefined) return fc.oneof(...choices.split('|').map(fromTemplate));
      return fc.constant(piece);
    },
  );
  return fc.tuple(...pieces).map((drawn) => drawn.join(''));
}

const fromWeightedTemplates = (table: Readonly<Record<string, number>>) =>
  fc.oneof(...Object.entries(table).map(([template, weight]) => ({ weight, arbitrary: fromTemplate(template) })));

const waits = fc.constantFrom(0, 0, 1, 700, 30_000, 3_600_000);
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 16,
    arbitrary: fc.record({
      line: fromWeightedTemplates(changingCommands),
      input: fc.constantFrom('x\n', 'x\ny\n', ''),
      waitMs: waits,
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ line: fromWeightedTemplates(readingCommands), input: fc.constant(''), waitMs: waits }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      line: fc.constant('zookeeper-shell localhost:2181'),
      input: fromTemplate(zooKeeperShellInput),
      waitMs: waits,
    }),
  },
);

const init = fc
  .record({
    profile: fc.constantFrom(...(Object.keys(profiles) as ProfileId[])),
    quorum: fromTemplate('(|| --controllers 1| --combined| --dynamic-quorum)'),
    rest: fromTemplate('--brokers (3|3|3|4|2|1) --seed (1|7|42)(|| --clock live)'),
    properties: fc.array(fromTemplate(serverProperties), { maxLength: 4 }),
  })
  .map(({ profile, quorum, rest, properties }) => {
    const smallInternalTopics = ['transaction.state.log.num.partitions=2', 'offsets.topic.num.partitions=1'];
    const lines = [...smallInternalTopics, ...properties].map((line) => ` --broker-config ${line}`).join('');
    return `kafka-lab init --profile ${profile}${profiles[profile].mode === 'kraft' ? quorum : ''} ${rest}${lines}`;
  });

/** Every walk first tries to create two topics and to open a transaction. This succeeds in most clusters. */
const setupSteps = fc.tuple(
  ...[
    'kafka-topics {servers} --create --topic a --replica-assignment {partitions} --config {topicConfig}',
    'kafka-topics {servers} --create --topic b --replica-assignment (1|2|3)',
    'kafka-lab produce (a|b|b) x --transactional-id t --end none',
  ].map((template) => fromTemplate(template).map((line): Step => ({ line, input: '', waitMs: 0 }))),
);

/** @param length maximum number of commands after the three setup steps */
export function walks(length: number): fc.Arbitrary<Walk> {
  return fc
    .record({
      init,
      first: setupSteps,
      steps: fc.array(step, { minLength: length / 2, maxLength: length, size: 'max' }),
    })
    .map(({ init: initLine, first: firstSteps, steps }) => ({ init: initLine, steps: [...firstSteps, ...steps] }));
}

/**
 * The JSON of a virtual file with a name like "plan:TOPIC:PARTITION:1:2", where 1 and 2 are the replicas. It works for
 * kafka-reassign-partitions and kafka-delete-records. The offset for a deletion is the id of the first replica.
 * If the name ends with x or y, the replicas go to the log directories with that letter.
 */
export function planText(name: string): string {
  const [, topic, partition, ...rest] = name.split(':');
  const replicas = rest.map(Number).filter((id) => !Number.isNaN(id));
  const letter = /[xy]$/.exec(name)?.[0];
  const dirs = letter !== undefined && { log_dirs: replicas.map((id) => `/var/kafka/${letter}-${id}`) };
  return JSON.stringify({
    version: 1,
    partitions: [{ topic, partition: Number(partition), replicas, offset: replicas[0], ...dirs }],
  });
}
