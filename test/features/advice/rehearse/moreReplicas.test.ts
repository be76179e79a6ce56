import { expect, test } from 'vitest';
import { terminalFolder } from '../explain/terminalFolder';

test('a rehearsal counts the partitions that get more replicas', async () => {
  const { succeed, write } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed('kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1,2');
  const partitions = [[1, 2], [3]].map((replicas, partition) => ({ topic: 't', partition, replicas }));
  write('plan.json', JSON.stringify({ version: 1, partitions }));
  expect((await succeed('kafka-lab rehearse reassign plan.json')).out).toContain('factor of 1 partition rises: 1 -> 2');
});
