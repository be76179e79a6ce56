import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Console } from '../../property/console';
import { expectWithinTimeLimit } from '../../soon';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const maxInt = '2147483647';
const maxLong = '9223372036854775807';
const yearMs = 365.25 * 86_400_000;

let console: Console;
beforeEach(async () => {
  console = new Console();
  await console.run('kafka-lab init --seed 7');
});
afterEach(() => {
  console.remove();
});

const nowMs = () => console.withSession((session) => session.read((view) => view.nowMs));

/**
 * Runs a command that waits. Checks that it ends within seconds, and that it moves the cluster's clock by `forMs` or a
 * little more. Returns its output.
 */
async function expectWait(line: string, forMs: number, input = ''): Promise<string> {
  const before = nowMs();
  const { out, err, tookMs } = await console.run(line, input);
  expect(err).not.toContain('bug in kafka-lab');
  expectWithinTimeLimit(tookMs, 8000);
  const waitedMs = nowMs() - before;
  expect(waitedMs).toBeGreaterThanOrEqual(forMs);
  expect(waitedMs).toBeLessThan(forMs * 1.1 + 60_000);
  return out + err;
}

/** Writes a file with client settings. Returns the option that uses it. */
function settingsFileOption(option: string, ...lines: readonly string[]): string {
  const path = join(console.home, 'client.properties');
  writeFileSync(path, lines.join('\n'));
  return `${option} ${path}`;
}

describe('a waiting client moves the clock or ends', () => {
  test('with retry.backoff.ms=0 a producer ends while too few replicas are in sync', async () => {
    await console.run(
      `kafka-topics ${servers} --create --topic a --replica-assignment 1:2 --config min.insync.replicas=3`,
    );
    const producer =
      `kafka-console-producer ${servers} --topic a ` +
      `${settingsFileOption('--command-config', 'retry.backoff.ms=0', 'retries=2147483647')}`;
    await console.run('kafka-lab broker kill 2');
    await console.run('kafka-lab settle');
    await console.run(
      `kafka-configs ${servers} --alter --entity-type topics --entity-name a --add-config min.insync.replicas=2`,
    );
    expect(await expectWait(producer, 120_000, 'x\n')).toContain('Expiring 1 record(s) for a-0:120000 ms');
  });

  test('a producer with the largest delivery.timeout.ms ends', async () => {
    await console.run(
      `kafka-topics ${servers} --create --topic a --replica-assignment 1:2 --config min.insync.replicas=2`,
    );
    await console.run('kafka-lab broker kill 2');
    await console.run('kafka-lab settle');
    const config = settingsFileOption('--command-config', `delivery.timeout.ms=${maxInt}`, `retries=${maxInt}`);
    await expectWait(`kafka-console-producer ${servers} --topic a ${config}`, Number(maxInt), 'x\n');
  });

  test('a producer with the largest max.block.ms ends', async () => {
    await console.run('kafka-lab init --force --seed 7 --broker-config auto.create.topics.enable=false');
    const config = settingsFileOption('--command-config', `max.block.ms=${maxLong}`);
    await expectWait(`kafka-console-producer ${servers} --topic a ${config}`, 100 * yearMs, 'x\n');
  });

  test('a transactional producer with retry.backoff.ms=0 ends without a coordinator', async () => {
    await console.run('kafka-lab init --force --seed 7 --broker-config transaction.state.log.replication.factor=5');
    const perf =
      'kafka-producer-perf-test --topic a --num-records 1 --record-size 1 --throughput -1 --transactional-id t';
    expect(
      await expectWait(`${perf} --producer-props bootstrap.servers=localhost:9092 retry.backoff.ms=0`, 60_000),
    ).toContain('TimeoutException');
  });

  test('an admin client ends if there is no broker or the broker is dead', async () => {
    const config = settingsFileOption(
      '--command-config',
      `default.api.timeout.ms=${maxInt}`,
      `request.timeout.ms=${maxInt}`,
    );
    await console.run('kafka-lab broker kill 1 2 3');
    await expectWait(`kafka-topics ${servers} --list ${config}`, Number(maxInt));
    await expectWait(`kafka-log-dirs ${servers} --describe --broker-list 2 ${config}`, Number(maxInt));
  });

  test('a tool with its own timeout ends', async () => {
    await console.run('kafka-lab init --force --seed 7 --broker-config offsets.topic.replication.factor=5');
    await expectWait(`kafka-consumer-groups ${servers} --describe --group g --timeout ${maxLong}`, 100 * yearMs);
    await console.run('kafka-lab broker kill 1 2 3');
    await expectWait(`kafka-console-consumer ${servers} --topic a --timeout-ms ${maxInt}`, Number(maxInt));
  });
});
