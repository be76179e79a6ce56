import { describe, expect, test } from 'vitest';
import { hasGnuShell, hasScript } from '../../../machine';
import { newSandbox } from './fourWays';

const server = '--bootstrap-server localhost:9093';
/** It waits for an hour, which is longer than any test. */
const hourWait = `kafka-topics --bootstrap-server localhost:1 --list --command-config hour.properties`;
const shortWait = 'kafka-lab broker stop 1';
/** No wait of these tests is shorter. */
const shortWaitMs = 300;

function liveCluster() {
  const sandbox = newSandbox();
  sandbox.run('kafka-lab init --clock live');
  sandbox.run(`kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`);
  sandbox.shell(
    'echo default.api.timeout.ms=3600000 > hour.properties # kafka-lab kafka-topics kafka-console-consumer',
  );
  const aheadMs = () => {
    const { nowMs } = JSON.parse(sandbox.run('kafka-lab clock show --format json').stdout).data;
    return nowMs - Date.now();
  };
  return { sandbox, aheadMs };
}

const prompts = {
  bash: 'PS1="ready$ " bash --norc -i',
  'our prompt': 'kafka-lab shell',
};

describe.runIf(hasScript && hasGnuShell).each(Object.entries(prompts))('at the prompt of %s', (_, prompt) => {
  const type = (sandbox, line: string) =>
    sandbox.onTerminal(
      prompt,
      [
        ['$ ', `${line}; echo "ended"$?\n`],
        ['\nended', 'exit\n'],
      ],
      { TERM: 'dumb' },
    );

  test.each([`${hourWait} > log 2>&1`, `true | ${hourWait} 2>&1 | tail -1`])('%s skips its wait', async (line) => {
    const { sandbox, aheadMs } = liveCluster();
    await type(sandbox, line);
    expect(aheadMs()).toBeGreaterThan(3_000_000);
  });

  test.each([
    `${shortWait} & wait`,
    `timeout 100 ${shortWait}`,
    `sh -c '${shortWait}; true'`,
    `kafka-lab broker kill 3; kafka-console-consumer ${server} --topic pay --timeout-ms 2000 | cat`,
  ])('%s waits', async (line) => {
    const { sandbox, aheadMs } = liveCluster();
    await type(sandbox, line);
    const { stdout } = sandbox.run('kafka-lab broker list');
    expect(stdout).toMatch(/stopped|killed/);
    expect(aheadMs()).toBeLessThan(shortWaitMs);
  });

  test('init gives a live clock', async () => {
    const { sandbox } = liveCluster();
    await type(sandbox, 'kafka-lab init --force --seed 7 | cat');
    expect(sandbox.run('kafka-lab clock show').stdout).toContain('(live');
  });
});

test.runIf(hasScript && hasGnuShell)('after 5 s, a script says once on a terminal why it waits', async () => {
  const { sandbox } = liveCluster();
  const text = await sandbox.onTerminal(`timeout --foreground 100 ${hourWait}; true`, [['time.md', '\x03']]);
  expect(text.match(/the clock is live/g)).toHaveLength(1);
});

test("a waiting command notices another command's change", () => {
  const { sandbox, aheadMs } = liveCluster();
  sandbox.run('kafka-lab broker kill 1 2 3');
  const list = `kafka-topics ${server} --list --command-config hour.properties 2> log`;
  const { stdout } = sandbox.shell(
    `${list} & until [ -s log ]; do sleep 0.1; done; kafka-lab broker start 1 2 3; wait`,
  );
  expect(stdout).toBe('pay\n');
  expect(aheadMs()).toBeLessThan(shortWaitMs);
});
