import { expect, test } from 'vitest';
import { profiles } from '../../../../src/base/profiles/profiles';
import { settingNames } from '../../../../src/features/advice/slips/settingNames';
import { terminalFolder } from '../explain/terminalFolder';
import realSettings from './facts/clientSettings.json';

// property/slips has generated slips. These are the kinds that it does not make.

const server = '--bootstrap-server localhost:9092';
const topics = `kafka-topics ${server}`;
const alter = `kafka-configs ${server} --alter`;
const produce = `kafka-console-producer ${server} --topic`;
const consume = `kafka-console-consumer ${server} --timeout-ms 9000 --topic`;
const elect = `kafka-leader-election ${server} --election-type preferred --topic orders`;
const move = `kafka-reassign-partitions ${server} --execute --reassignment-json-file`;
const reset = `kafka-consumer-groups ${server} --reset-offsets --to-earliest --execute --group`;

async function withOrders(profile = '4.3-kraft') {
  const terminal = terminalFolder();
  await terminal.succeed(`kafka-lab init --seed 7 --profile ${profile} --broker-config offsets.topic.num.partitions=1`);
  await terminal.succeed(`${topics} --create --topic orders --replica-assignment 1,2`);
  await terminal.succeed('kafka-lab produce orders a --partition 0');
  return terminal;
}

test.each(['2.8-zk', '4.3-kraft'])('a slip gets one note in %s, and a right command none', async (profile) => {
  const { run, write } = await withOrders(profile);
  write('comma.json', '{"partitions":[', '{"topic":"orders","partition":0,"replicas":[1]},]}');
  write('broker.json', '{"partitions":[{"topic":"orders","partition":0,"replicas":[7]}]}');
  write('field.json', '{"partitions":[{"topic":"orders","partition":0,"replica":[1]}]}');
  write('list.json', '{"topics":[{"topic":"orders"}]}');
  for (const [line, part] of [
    [`${topics} --create --topic x --replicaton-factor 3`, `Try: ${topics} --create --topic x --replication-factor 3`],
    [`${topics} --create --topic=x --config=log.retention.hours=1`, '--topic=x --config=retention.ms=3600000'],
    [`${topics} --create --topic dashed —partitions 2`, 'run kafka-lab undo first'],
    [`${topics} --topic orders`, 'one of these: --create, --delete, --describe, --list, --alter --partitions N.'],
    [`${topics} --alter --topic orders --replication-factor 2`, 'kafka-reassign-partitions'],
    [`${topics} --alter --topic orders --partitions 1`, 'orders has 2 partitions'],
    [`${topics} --alter --topic orders --config flush.ms=5`, `Try: ${alter} --topic orders --add-config flush.ms=5`],
    [`${topics} --delete --topic ordres`, 'There is no topic ordres. Similar: orders.'],
    [`${topics} --list --topic ord*`, "--topic 'ord.*'"],
    [`${topics} --describe --topic orders-1`, 'names a partition'],
    ['kafka-topics --bootstrap-server localhost:2181 --list', `needs a broker. Try: ${topics} --list`],
    [`${alter} --topic orders --add-config cleanup.policy=compact,delete`, "'cleanup.policy=[compact,delete]'"],
    [`${alter} --topic orders --add-config flush.ms=9 segment.ms=7d`, 'flush.ms=9,segment.ms=604800000'],
    [`${alter} --topic orders --add-config acks=all`, 'acks is a setting of a producer, not of a topic.'],
    [`${alter} --broker 1 --add-config auto.create.topics.enable=false`, 'needs a restart'],
    [`${alter} --broker 1 --add-config log.retension.ms=900000`, 'no effect here. Did you mean log.retention.ms?'],
    [`${produce} orders --producer-property ack=all`, 'Did you mean acks?'],
    [`${produce} orders --property parse.key=true`, 'needs a tab'],
    [`${produce} orders --property key.separator=: all`, "Kafka ignores 'all', because it belongs to no option."],
    [`${topics} localhost:9093 --list`, 'Join the values of --bootstrap-server with commas.'],
    [`${produce} orders --partition 1`, 'key decides'],
    [`${produce} orders2`],
    [`${produce} ordres`, 'so Kafka has created it. Similar: orders.'],
    [`${consume} orders`, 'ones, add --from-beginning'],
    [`${consume} orders --group billing`, 'use a new group and add --from-beginning'],
    [`${consume} orders --from-beginning`],
    [`${consume} dashed`, 'dashed has no records. See: kafka-lab explain dashed'],
    [`${reset} billing`, "Kafka's error was: One of the reset scopes"],
    [`${reset} audit --topic orders`],
    [elect, 'also needs --partition N.'],
    [`${elect} --partition 2`, 'Its partitions are 0 to 1.'],
    [`${elect} --partition 1`, 'No election was needed: orders-1 already has its preferred leader, broker 2'],
    [`${move} comma.json`, 'line 2, column 49. JSON allows no comma'],
    [`${move} broker.json`, 'There is no broker 7. The brokers are 1, 2, 3.'],
    [`${move} field.json`, 'lacks "replicas"'],
    [`${move} list.json`, '--generate'],
    [`${move} lsit.json`, 'Similar: list.json.'],
    [`${alter} --topic orders --add-config cleanup.policy=[compact,delete],retention.ms=900000`],
    [`${topics} --help`],
  ]) {
    const { hints, err } = await run(line, { input: 'x\n' });
    expect.soft(hints, `${line}\n${err.slice(0, 300)}`).toEqual(part ? [expect.stringContaining(part)] : []);
  }
});

test('a note ends with a command only if that does what was meant, and works', async () => {
  const { run } = await withOrders();
  const set = `${alter} --topic orders --add-config`;
  for (const [line, end] of [
    [`${topics} --delete --topic my-orders`, 'Similar: orders.'],
    [`${topics} --describe --topic my-orders`, `Try: ${topics} --describe --topic orders`],
    [`kafka-get-offsets ${server} orders:0,orders:1`, `${server} --topic-partitions orders:0,orders:1`],
    [`kafka-consumer-groups ${server} orders:0 --reset-offsets --to-earliest --group g`, /Try: .* --topic orders:0 /],
    [`${topics} --delet --topic orders`, 'Careful, such a command deletes the whole topic with its records.'],
    [`${topics} —delete --topic orders`, `with its records. Try: ${topics} --delete --topic orders`],
    [`${set} retention.hrs=24`, `Careful, this can remove records. Try: ${set} retention.ms=86400000`],
    [`${set} retention.days=30`, `Use retention.ms. Try: ${set} retention.ms=2592000000`],
    [`${set} retention.mb=500`, `Try: ${set} retention.bytes=524288000`],
    [`${set} retention.ms=6M`, 'retention.ms takes milliseconds, as a plain number.'],
    [`${set} segment.s=60`, 'Similar: segment.ms. segment.ms takes milliseconds, as a plain number.'],
    [`${set} unclean.leader.election.disable=false`, 'Similar: unclean.leader.election.enable.'],
    [`${alter} --broker 1 --add-config auto.leader.rebalance.enable=false`, /^kafka-lab: The controller reads/],
    [`${set} segment.bytes=2GB`, 'segment.bytes can be at most 2147483647.'],
    [`${topics} --create --topic x --replicaton-factor 9`, /After that correction, Kafka says: .*factor of 9/],
    [`${topics} --alter --topic orders --delete retention.ms`, /no option. Kafka's error was: .*exactly one action/],
    [`${topics} --create --if-not-exists --topic orders —partitions 3`, /two hyphens\. Try: /],
    [`${alter} --entity-type topics --entity-default --add-config retention.ms=9`, 'There, use log.retention.ms.'],
    [`${produce} orders --property compression.type=gzip`, `Try: ${produce} orders --compression-codec gzip`],
    [`${produce} orders --command-property batch.size=4GB`, /After that correction, Kafka says: Invalid value/],
    [`${set} retention.ms=7 days`, /expire after 7 ms\. kafka-lab undo [^.]*\. Try: .*=604800000$/],
    [`${topics} --topic orders --delete retention.ms`, /has deleted the whole topic orders\. kafka-lab undo/],
  ] as const) {
    const note = (await run(line, { input: 'x\n' })).hints.join('\n');
    if (typeof end === 'string') expect.soft(note.slice(-end.length), note).toBe(end);
    else expect.soft(note).toMatch(end);
  }
});

/** Runs each command in turn, and compares its note with the pattern. */
async function expectNotes({ run }, rows: readonly (readonly [line: string, note: RegExp])[]) {
  for (const [line, note] of rows) expect.soft((await run(line, { input: 'k:v\n' })).hints[0], line).toMatch(note);
}

test('an option or a value gets no guess at its opposite', async () => {
  await expectNotes(await withOrders(), [
    [`${topics} --topic orders --undelete`, /no --undelete\.$/],
    [`${reset.replace('--execute', '--no-execute')} a --topic orders`, /no --no-execute\.$/],
    [`kafka-acls ${server} --add --topic orders --disallow-principal User:a`, /^(?!.*--allow-principal)/],
    [`kafka-cluster uncluster-id ${server}`, /^(?!.*(?:mean|Try))/],
    [`${alter} --topic orders --add-config cleanup.policy=uncompact`, /It takes compact, delete\.$/],
  ]);
});

test.each(['2.8-zk', '4.3-kraft'])('a note names the objects of a pattern or a list in %s', async (profile) => {
  const terminal = await withOrders(profile);
  for (const name of ['test-red', 'test-blue', 'axb', ...'12345'].map((each) => each.replace(/^\d/, 'n$&')))
    await terminal.succeed(`${topics} --create --topic ${name} --replica-assignment 1`);
  for (const group of ['audit', 'billing']) await terminal.succeed(`${reset} ${group} --topic orders`);
  const groups = `kafka-consumer-groups ${server}`;
  await expectNotes(terminal, [
    [`${topics} —delete --topic test-.*`, /its records\. It applies to 2 topics \(test-blue, test-red\)\. Try/],
    [`${topics} --delet --topic a.*`, /It applies to 1 topic \(axb\)\.$/],
    [`${topics} --alter --partitions 2 --topic test-.* x`, /It has changed 2 topics \(test-blue, test-red\)\. /],
    [`${topics} --delete --topic test-.* orders`, /has deleted 2 topics \(test-blue, test-red\)\. kafka-lab undo/],
    [`${topics} --delete --topic a.b,none orders`, /has deleted the whole topic axb\. /],
    [`${topics} --delete --topic n. orders`, /has deleted 5 topics \(n1, n2, n3, n4 and 1 more\)\. /],
    [`${groups} —delete --all-groups`, /It applies to 2 groups \(audit, billing\)\. Try/],
    [`${groups} --describe --group audit --group biling`, /There is no group biling\. Similar: billing/],
    [`${groups} --delete --group audit --group absent x`, /It has changed 1 group \(audit\)\. kafka-lab undo/],
    [`${groups} --delete --group absent x`, /^(?!.*(?:has run|undo))/],
    [
      `${alter} --topic orders --add-config retention.bytes=5,retention.ms=7 -`,
      /retention.bytes is now 5\. retention.ms is now 7,/,
    ],
  ]);
});

test('a deletion that waits for a broker is not called done', async () => {
  const terminal = await withOrders('2.8-zk');
  await terminal.succeed(`${topics} --create --topic other --replica-assignment 1`);
  await terminal.succeed('kafka-lab broker stop 2');
  await expectNotes(terminal, [
    [
      `${topics} --delete --topic o.* x`,
      /deleted the whole topic other\. Kafka has begun to delete 1 topic \(orders\)\./,
    ],
  ]);
});

test.each(['manual', 'live'])('an offer for a producer or a consumer is tried, with a %s clock', async (clock) => {
  const terminal = await withOrders();
  const create = `${topics} --create --replica-assignment 1:2 --topic`;
  await terminal.succeed(`${create} keyed --config cleanup.policy=compact`);
  await terminal.succeed(`${create} strict --config min.insync.replicas=2`);
  await terminal.succeed('kafka-lab broker stop 2');
  await terminal.succeed(`kafka-lab clock ${clock}`);
  const ends = async () => (await terminal.succeed(`kafka-get-offsets ${server} --topic keyed`)).out;
  const before = await ends();
  const reader = '--reader-property parse.key=true --reader-property key.separator=:';
  const headers = '--reader-property parse.headers=true --reader-property headers.delimiter=;';
  const load = `kafka-producer-perf-test ${server} --num-records 9000000 --record-size 100 --throughput -1`;
  const endless = `kafka-verifiable-producer ${server}`;
  const refused = (error: string) => new RegExp(`After that correction, Kafka says: .*${error}(?!.* Try: )`);
  await expectNotes(terminal, [
    [`kafka-console-producer ${server} --topci keyed`, refused('without key')],
    [`kafka-console-producer ${server} --topci keyed ${reader}`, / Try: /],
    [`kafka-console-producer ${server} --topci keyed ${reader} ${headers}`, / Try: /],
    [`kafka-console-producer ${server} --topci strict`, refused('fewer in-sync replicas')],
    ['kafka-console-producer --bootstrap-server localhost:9099 --topci keyed', refused('not present in metadata')],
    [`${load} --topci strict --command-property acks=1`, / Try: /],
    [`${load} --topci strict --command-property acks=0`, / Try: /],
    [`${load} --topci strict`, refused('(?:NOT_ENOUGH_REPLICAS|fewer in-sync|Expiring)')],
    [`${endless} --topci strict --acks 1`, / Try: /],
    [`${endless} --topci strict --max-messages 3`, refused('fewer in-sync replicas')],
    [`kafka-console-consumer ${server} --topci keyed`, / Try: /],
    [`kafka-console-consumer ${server} --topci keyed --timeout-ms 9000`, / Try: /],
    [`kafka-verifiable-consumer ${server} --topci keyed --group-id g`, / Try: /],
    [
      `kafka-console-consumer ${server} --topci keyed --command-property auto.offset.reset=none`,
      refused('reset policy'),
    ],
    ['kafka-console-consumer --bootstrap-server localhost:9099 --topci keyed', refused('(?:disconnected|established)')],
  ]);
  expect(await ends()).toBe(before);
});

test.each(['producer', 'consumer'] as const)('the notes know each setting of a real %s', (client) => {
  const known = new Set(Object.values(profiles).flatMap((profile) => settingNames(client, profile, process.cwd())));
  expect([...known].sort()).toEqual(realSettings[client].filter((name) => !/^(?:ssl|sasl)\./.test(name)));
});

test('a slip that Kafka ignores does not hide the cause in the cluster', async () => {
  const { run, succeed } = await withOrders();
  await succeed('kafka-lab broker stop 2');
  expect((await run(`${consume} orders --from-beginning --property print.keys=true`)).hints).toEqual([
    expect.stringContaining('Did you mean print.key?'),
    expect.stringContaining('cannot read orders-1'),
  ]);
});

test('a drill corrects the words, but names nothing of its cluster', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab drill start --seed 1');
  expect((await run('kafka-topics --lisst')).hints).toEqual([
    'kafka-lab: This tool has no --lisst. Did you mean --list? The command also needs --bootstrap-server HOST:PORT.',
  ]);
});

test('the note is in Korean, and a pipe gets none', async () => {
  const { run } = await withOrders();
  expect((await run(`${topics} list`, { language: 'ko' })).hints[0]).toContain(`고친 명령: ${topics} --list`);
  expect((await run(`${topics} list`, { isTerminal: false })).hints).toEqual([]);
});
