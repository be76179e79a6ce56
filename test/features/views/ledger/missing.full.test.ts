import { afterEach, beforeEach, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

const pings = '--bootstrap-server localhost:9093 --topic pings';
const load = `kafka-producer-perf-test ${pings} --num-records 400 --throughput 100 --record-size 10`;

const sandbox = new Sandbox();
const run = (...lines: string[]) => lines.map((line) => sandbox.run(line)).at(-1)!;
const json = () => JSON.parse(run('kafka-lab ledger pings --format json').stdout).data;
const inTopic = () => Number(run(`kafka-get-offsets ${pings}`).stdout.split(':')[2]);

beforeEach(() => void run('kafka-lab init --seed 7', `kafka-topics ${pings} --create --replica-assignment 1:2:3`));
afterEach(() => sandbox.remove());

test.each([
  [['fault cut 1 clients --after 2s'], ['broker 1 was cut off from the clients']],
  [['fault delay 1 clients 1m --after 2s'], ['the link to broker 1 was too slow']],
  [['fault pause 1 --after 2s'], ['the paused leader never read it']],
  [['broker kill 1 --after 2s'], ['broker 1 was not running']],
  [
    ['fault delay 1 2 1s', 'broker kill 1 --after 3s'],
    ['clean election of broker 2', 'broker 1 was not running'],
  ],
  [['fault cut 1 clients --after 1s', 'fault clear --after 2s'], []],
  [['fault pause 1 --after 1s', 'fault resume 1 --after 2s'], []],
])('the ledger accounts for every record with acks=0 after %j', (faults, reasons) => {
  run(...faults.map((fault) => `kafka-lab ${fault}`), `${load} --command-property acks=0`);
  run('kafka-lab fault clear', 'kafka-lab settle');
  const missing = 400 - inTopic();
  expect(missing > 0).toBe(reasons.length > 0);
  expect(json().topics[0].missingWithAcks0).toEqual(
    missing === 0
      ? undefined
      : {
          records: missing,
          reasons: reasons.map((what) => ({ records: expect.any(Number), what: expect.stringContaining(what) })),
        },
  );
  expect(sandbox.run(['kafka-lab', 'assert', `records pings missing ${missing}`, 'no record lost']).exitCode).toBe(0);
  expect(run('kafka-lab verify').exitCode).toBe(0);
});

test('equal records with acks=0 count one by one, and an equal later record does not make up for them', () => {
  const limit = `kafka-configs ${pings} --alter`;
  const write = `kafka-lab produce pings ${'x'.repeat(200)} --acks 0`;
  run(`${limit} --add-config max.message.bytes=100`, write, write, `${limit} --delete-config max.message.bytes`, write);
  expect(run('kafka-lab ledger pings --summary').stdout).toBe(
    'pings: 1 record written, 0 acknowledged; 2 refused; 2 sent with acks=0 and not in the topic:\n' +
      '  2 records: refused with MESSAGE_TOO_LARGE\n',
  );
  const check = sandbox.run(['kafka-lab', 'assert', 'no record missing']);
  expect(check.exitCode).toBe(1);
  expect(check.stdout + check.stderr).toContain('refused with MESSAGE_TOO_LARGE');
});

test('only the copy that a retry wrote is doubled', () => {
  const write = 'kafka-lab produce pings same --acks 1';
  run(write, write, 'kafka-lab fault lose-ack pings-0');
  run(`kafka-producer-perf-test ${pings} --num-records 1 --throughput -1 --record-size 5 --command-property acks=1`);
  const { records, topics } = json();
  expect(records.map(({ retry }: { retry?: string }) => retry)).toEqual([undefined, undefined, undefined, 'doubled']);
  expect(topics[0].doubled).toBe(1);
  expect(run('kafka-lab ledger pings').stdout.match(/^.*doubled: .*/gm)).toEqual([expect.stringContaining('offset 3')]);
});

test.each([
  [5, ['6', '5', '4', '3']],
  [1, []],
])('with %i requests in flight, the records that others have overtaken are %j', (inFlight, values) => {
  const settings = `enable.idempotence=false max.in.flight.requests.per.connection=${inFlight}`;
  run(
    'kafka-lab fault pause 1 --after 300ms',
    `kafka-producer-perf-test ${pings} --num-records 12 --throughput 10 --payload-monotonic ` +
      `--command-property ${settings}`,
  );
  const records: { value: string; retry?: string }[] = json().records;
  expect(records.filter(({ retry }) => retry === 'reordered').map(({ value }) => value)).toEqual(values);
});

test('a record with acks=0 is not missing if its producer has reported an error', () => {
  run('kafka-lab broker stop 2 3', 'kafka-lab broker kill 1 --after 1500ms');
  const { stdout } = run(
    'kafka-verifiable-producer --bootstrap-server localhost:9092 --topic pings ' +
      '--acks 0 --max-messages 4 --throughput 1',
  );
  expect(stdout).toContain('producer_send_error');
  expect(json().topics[0]).not.toHaveProperty('missingWithAcks0');
});
