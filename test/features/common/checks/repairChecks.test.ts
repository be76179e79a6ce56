import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';
import { mayFail } from '../../../uncheckedFailures';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';
const alter = `kafka-configs ${server} --alter`;

function run(...commands: readonly string[]): void {
  for (const command of commands) expect(sandbox.run(command), command).toMatchObject({ exitCode: 0 });
}

const resultOf = (check: string) =>
  JSON.parse(mayFail(sandbox.run(['kafka-lab', 'assert', check, '--format', 'json'])).stdout).data[0];

function expectTrue(...checks: readonly string[]): void {
  for (const check of checks) expect(resultOf(check), check).toMatchObject({ holds: true });
}

describe.each(['4.3-kraft', '2.8-zk'])('%s', (profile) => {
  beforeEach(() =>
    run(
      `kafka-lab init --profile ${profile}`,
      `kafka-topics ${server} --create --topic orders --replica-assignment 1:2`,
    ),
  );

  test('each setting of a throttle counts', () => {
    expectTrue('cluster throttles none');
    run(
      `${alter} --topic orders --add-config follower.replication.throttled.replicas=*`,
      `${alter} --broker 2 --add-config replica.alter.log.dirs.io.max.bytes.per.second=9`,
      `${alter} --broker-defaults --add-config leader.replication.throttled.rate=9`,
    );
    expect(resultOf('cluster throttles none').because).toEqual([
      'follower.replication.throttled.replicas is set for topic orders',
      'replica.alter.log.dirs.io.max.bytes.per.second is set for broker 2',
      'leader.replication.throttled.rate is set as the default of all brokers',
    ]);
  });

  test.each([
    ['orders-0 has no working leader', ['kafka-lab broker kill 1']],
    ['no client can reach the leader of orders-0', ['kafka-lab fault cut 1 clients']],
    ['a write to orders-0 waits for broker 2', ['kafka-lab broker kill 2']],
    [
      'the ISR size of orders-0 is 1, but min.insync.replicas requires 2',
      [`${alter} --broker-defaults --add-config min.insync.replicas=2`, 'kafka-lab broker stop 2'],
    ],
    [
      'orders-0 refuses a batch of 1000 bytes: MESSAGE_TOO_LARGE',
      [`${alter} --topic orders --add-config max.message.bytes=999`],
    ],
  ])('a topic is unwritable if %s', (reason, commands) => {
    expectTrue('cluster unwritable none');
    run(...commands);
    expect(resultOf('cluster unwritable none')).toMatchObject({ holds: false, because: [reason] });
  });

  test('the first start of a node is no restart, and a deleted topic keeps its name', () => {
    run('kafka-lab broker stop 2', 'kafka-lab broker start 2', `kafka-topics ${server} --delete --topic orders`);
    expectTrue('happened restart of 2 1', 'happened restart of 1 none', 'happened topic deletion of orders 1');
  });

  test.each([
    ['', 1],
    [' --throttle 1000000', 0],
  ])('a reassignment%s has %i unthrottled copies', (option, count) => {
    sandbox.shell(`echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[3,2]}]}' > plan.json`);
    run(
      `kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json${option}`,
      'kafka-lab settle',
    );
    expectTrue('orders-0 isr 2,3', `happened unthrottled copy of orders-0 ${count}`);
  });

  test.each(['--topic orders', '--broker-defaults'])(
    'an ISR is compared with the minimum of its time: %s',
    (entity) => {
      const restart = ['kafka-lab broker stop 2', 'kafka-lab broker start 2', 'kafka-lab settle'];
      run(...restart, `${alter} ${entity} --add-config min.insync.replicas=2`);
      expectTrue('happened isr below minimum none');
      run(...restart);
      expectTrue('happened isr below minimum of orders-0 1');
    },
  );

  test('a clean shutdown is no kill', () => {
    run('kafka-lab broker stop 2', 'kafka-lab broker kill 3');
    expectTrue('happened kill of 2 none', 'happened kill of 3 1');
  });

  test('the default of all brokers is no override of a broker', () => {
    run(
      `${alter} --broker-defaults --add-config num.io.threads=9`,
      `${alter} --broker 2 --add-config num.io.threads=9`,
    );
    expectTrue('broker 1 overrides none', 'broker 2 overrides num.io.threads');
  });

  test('overrides are sorted by name', () => {
    expectTrue('topic orders overrides none', 'topic orders min-isr 1');
    run(`${alter} --topic orders --add-config retention.ms=9,min.insync.replicas=2`);
    expectTrue('topic orders overrides min.insync.replicas=2,retention.ms=9', 'topic orders min-isr at least 2');
  });
});
