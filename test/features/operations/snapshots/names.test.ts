import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { terminalFolder } from '../../advice/explain/terminalFolder';

test('on a disk that ignores case, the reserved name and existing ones are refused in any spelling', async () => {
  const { run, succeed, folder } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed('kafka-lab snapshot save mine');
  try {
    // A stand-in: the cluster's file is also found in capitals.
    symlinkSync('cluster.db', join(folder, '.kafka-lab', 'CLUSTER.DB'));
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
  }
  expect((await run('kafka-lab snapshot save Imported')).err).toContain('is reserved for kafka-lab reset');
  expect((await run('kafka-lab snapshot save Mine')).err).toContain('Snapshot mine already exists');
});
