import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const kafkaTopics = 'kafka-topics --bootstrap-server localhost:9092';

/** The snapshot "morning" is empty, and the cluster has the topic "work". */
async function afternoon() {
  const { run, succeed, folder } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed('kafka-lab snapshot save morning');
  await succeed(`${kafkaTopics} --create --topic work`);
  return {
    run,
    restore: async (name: string) => (await succeed(`kafka-lab snapshot restore ${name}`)).out,
    topics: async () => (await succeed(`${kafkaTopics} --list`)).out.trim(),
    path: (name: string) => join(folder, '.kafka-lab', name),
  };
}

const damage = (file: string) => writeFileSync(file, readFileSync(file).fill(7, 100, 4096));

test('restore names the way back, and keeps only the latest replaced cluster', async () => {
  const { run, restore, topics, path } = await afternoon();
  expect(await restore('morning')).toContain('kafka-lab snapshot restore _before-restore-1\n');
  expect(await topics()).toBe('');
  expect(await restore('_before-restore-1')).toContain('kafka-lab snapshot restore _before-restore-2\n');
  expect(await topics()).toBe('work');
  expect(readdirSync(path('snapshots')).sort()).toEqual(['_before-restore-2.db', 'morning.db']);
  expect((await run('kafka-lab snapshot save _before-restore-9')).err).toContain('is reserved');
});

test('a restore that fails keeps the earlier way back', async () => {
  const { run, restore, topics, path } = await afternoon();
  await restore('morning');
  damage(path('snapshots/morning.db'));
  for (const name of ['morning', 'missing']) expect((await run(`kafka-lab snapshot restore ${name}`)).exitCode).toBe(1);
  expect(readdirSync(path('snapshots')).sort()).toEqual(['_before-restore-1.db', 'morning.db']);
  await restore('_before-restore-1');
  expect(await topics()).toBe('work');
});

test.each([
  ['damaged', damage],
  ['damaged in its tables', (file: string) => writeFileSync(file, readFileSync(file).fill(7, 40_000))],
  ['cut', (file: string) => writeFileSync(file, readFileSync(file).subarray(0, 5000))],
  ['missing', (file: string) => rmSync(file)],
])('a snapshot replaces a cluster that is %s', async (_, harm) => {
  const { restore, topics, path } = await afternoon();
  harm(path('cluster.db'));
  expect(await restore('morning')).toBe('Restored snapshot morning\n');
  expect(await topics()).toBe('');
});
