import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { everyNth } from '../../../long';
import { inBash, inRunbook, newCluster, newSandbox, outputInBothShells, outputInFourWays } from './fourWays';

const scripts = readFileSync(join(import.meta.dirname, 'operatorScripts.txt'), 'utf8')
  .trimEnd()
  .split('\n\n');
const inAllWays = everyNth(5, scripts);

test.each(scripts.map((script) => [script.slice('# '.length, script.indexOf('\n')), script]))(
  '%s',
  async (_, script) => {
    const run = inAllWays.includes(script) ? outputInFourWays : outputInBothShells;
    expect(await run(script)).toMatchSnapshot();
  },
);

test('a lab with --shell has the script clock', () => {
  expect(inRunbook('sleep 1h & sleep 2h; wait; date', { options: '--shell' })).toBe('Thu Jan  1 02:00:00 UTC 2026\n');
});

test('a real bash follows each change of the mode', async () => {
  const cluster = await newCluster({ clock: 'manual' });
  const isSimulated = '[ "$(date +%F)" = 2026-01-01 ] && echo simulated || echo real';
  const script = ['live', 'manual', 'live'].map((mode) => `kafka-lab clock ${mode}; ${isSimulated}`).join('; ');
  expect(inBash(cluster, script).stdout).toBe('real\nsimulated\nreal\n');
  expect(Number(inBash(cluster, 'date +%s').stdout) * 1000).toBeGreaterThan(Date.now() - 600_000);
  await cluster.run('kafka-lab clock script');
  const { stdout } = inBash(cluster, `${isSimulated}; sleep soon 2>/dev/null || echo refused`);
  expect(stdout).toBe('simulated\nrefused\n');
});

test("kafka-lab env leaves the user's sleep and date alone", () => {
  const sandbox = newSandbox();
  sandbox.run('kafka-lab init --seed 7 --clock script');
  const find = 'command -v sleep date';
  expect(sandbox.shell(`eval "$(kafka-lab env)"; ${find}`).stdout).toBe(sandbox.shell(find).stdout);
});

test('a link repeats the tools that have waited beside a sleep', async () => {
  const pay = '--bootstrap-server localhost:9094 --topic pay';
  const cluster = await newCluster({ throwOnFailure: true });
  const { stdout } = await cluster.shell(`
    kafka-console-consumer ${pay} --group g --from-beginning --timeout-ms 20000 > read &
    kafka-verifiable-producer ${pay} --throughput 2 > written & writer=$!
    sleep 6; kafka-lab broker kill 1; sleep 15; kill $writer; wait
    grep -c send_success written; grep -c . read`);
  expect(stdout).toMatch(/^(\d\d)\n\1\n$/);
  const link = (await cluster.run('kafka-lab share')).stdout.trim().split('\n')[0];
  const other = await newCluster({ throwOnFailure: true });
  await other.run(['kafka-lab', 'open', link, '--yes']);
  for (const command of ['events', 'ledger pay', 'clock show'])
    expect((await other.run(`kafka-lab ${command}`)).stdout).toBe((await cluster.run(`kafka-lab ${command}`)).stdout);
});
