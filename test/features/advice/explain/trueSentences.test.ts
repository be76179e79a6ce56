import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../../property/console';

const server = '--bootstrap-server localhost:9092';

async function labAfter(...lines) {
  const lab = new Console();
  onTestFinished(() => lab.remove());
  await lab.ok(...lines);
  return lab;
}

const oneLine = (text) => text.replaceAll(/\s+/g, ' ');
const createPay = `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`;

test("a setting that the controller reads has the controller's value", async () => {
  const lab = await labAfter(
    'kafka-lab init --seed 7',
    'kafka-lab broker stop 1 2 3',
    'kafka-lab broker start 1 2 3 --broker-config num.partitions=4 --broker-config replica.lag.time.max.ms=9000',
  );
  const page = oneLine(await lab.ok('kafka-lab explain num.partitions'));
  expect(page).toMatch(/Here 1 on controller \d+, which decides as the controller/);
  expect(page).toContain('4 on broker 1, 2, 3, only for topics that are created automatically');
  expect(page).toContain('server.properties of broker 1, 2, 3: 4 (the controller does not read it)');
  expect(page).toContain(': 1 (wins on the controller)');
  expect(await lab.ok('kafka-lab explain replica.lag.time.max.ms')).toContain('9000 (wins)');
});

test('a broker without replicas says what gives it some', async () => {
  const lab = await labAfter('kafka-lab init --seed 7', createPay, 'kafka-lab broker add');
  expect(oneLine(await lab.ok('kafka-lab explain broker 4'))).toMatch(/Broker 4 has no replicas.*a reassignment/);
  expect(await lab.ok('kafka-lab explain broker 3')).not.toContain('no replicas');
});

test.each([
  'ERROR There was an error in one of the threads during logs loading:',
  'ERROR Exiting Kafka due to fatal exception',
  'ERROR Encountered fatal fault: Error starting LogManager',
  'WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Error in response for fetch request',
])('a whole line gets the answer of its exception: %s', async (prefix) => {
  const lab = await labAfter('kafka-lab init --seed 7');
  const exception =
    "org.apache.kafka.common.KafkaException: Found directory /a/b, 'b' is not in the form of topic-partition";
  const page = await lab.ok(`kafka-lab explain --line ${`${prefix} ${exception}`.replaceAll(' ', '␠')}`);
  expect(page).toContain('A log directory has a foreign folder');
  expect(oneLine(page)).not.toMatch(/exception (?:below|after)/);
});

test.each([
  ['2.8-zk', false],
  ['3.9-zk', true],
])("only the node's own words are quoted about a changed id: %s", async (profile, isQuoted) => {
  const lab = await labAfter(`kafka-lab init --seed 7 --profile ${profile}`, 'kafka-lab broker stop 3');
  const settings = await lab.ok('kafka-lab broker config 3');
  writeFileSync(join(lab.home, 'other.properties'), settings.replaceAll(/^(broker|node)\.id=3/gm, '$1.id=7'));
  await lab.expectExit(1, 'kafka-server-start other.properties');
  const [page, log] = [oneLine(await lab.ok('kafka-lab explain')), await lab.ok('kafka-lab log 7')];
  expect(page).toContain('Its disk has the id 3.');
  expect([page.includes('Stored node id'), log.includes('Stored node id')]).toEqual([isQuoted, isQuoted]);
});

test.each([
  ['2.8-zk', 'another process had port 9092', 'Address already in use'],
  ['3.9-zk', 'another broker had registered its address', 'already registered by broker 1'],
])('the cause of a failed start is the first one in its log: %s', async (profile, cause, logged) => {
  const lab = await labAfter(`kafka-lab init --seed 7 --profile ${profile}`, 'kafka-lab broker stop 3');
  const settings = await lab.ok('kafka-lab broker config 3');
  writeFileSync(join(lab.home, 'other.properties'), settings.replaceAll(':9094', ':9092'));
  await lab.expectExit(1, 'kafka-server-start other.properties');
  expect(oneLine(await lab.ok('kafka-lab explain'))).toContain(`Cause: ${cause}.`);
  expect(await lab.ok('kafka-lab log 3')).toContain(logged);
});

test('a failed start names its cause, and first the repair that keeps the records', async () => {
  const lab = await labAfter(
    'kafka-lab init --seed 7',
    `kafka-topics ${server} --create --topic pay --replica-assignment 1`,
    'kafka-lab produce pay a',
    'kafka-lab fault lose-disk 1 --dir /var/kafka/data-1',
  );
  expect(await lab.outputOf('kafka-lab broker start 1', { exitCode: 1 })).toMatch(/fault clear 1.*fault lose-disk 1/s);
  expect(oneLine(await lab.ok('kafka-lab explain'))).toContain('a log directory that it needs had failed');
  await lab.ok('kafka-lab fault clear 1', 'kafka-lab broker start 1', 'kafka-lab settle');
  expect(await lab.ok(`kafka-get-offsets ${server} --topic pay`)).toBe('pay:0:1\n');
});

test("a follower's own minimum is a risk, because it may become the leader", async () => {
  const lab = await labAfter(
    'kafka-lab init --seed 7 --profile 3.9-zk',
    `kafka-topics ${server} --create --topic pay --replica-assignment 1:2`,
    `kafka-configs ${server} --alter --broker 2 --add-config min.insync.replicas=2`,
  );
  expect(oneLine(await lab.ok('kafka-lab explain pay'))).toContain('min.insync.replicas needs every replica of pay-0');
});

test('a rehearsal knows that a starting broker can become the leader', async () => {
  const lab = await labAfter(
    'kafka-lab init --seed 7',
    `kafka-topics ${server} --create --topic pay --replica-assignment 3:2 --config min.insync.replicas=2`,
    'kafka-lab broker stop 3',
    'kafka-lab broker start 3 --no-wait',
    'kafka-lab clock advance 3s',
  );
  const { offline, partitions } = JSON.parse(
    await lab.outputOf('kafka-lab rehearse lose 2 --format json', { exitCode: 1 }),
  ).data;
  expect([offline, partitions[0].nextLeader]).toEqual([0, 3]);
});

test.each([
  ['2.8-zk', true],
  ['4.3-kraft', false],
])('produce names the duplicate of its retry: %s', async (profile, isDoubled) => {
  const lab = await labAfter(
    `kafka-lab init --seed 7 --profile ${profile}`,
    createPay,
    'kafka-lab fault lose-ack pay-0',
  );
  expect((await lab.ok('kafka-lab produce pay a')).includes('A retry has added 1 record')).toBe(isDoubled);
  expect(await lab.ok('kafka-lab produce pay a')).toBe('Wrote 1 record to pay\n');
});
