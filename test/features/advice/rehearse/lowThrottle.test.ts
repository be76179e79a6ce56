import { expect, test } from 'vitest';
import { terminalFolder } from '../explain/terminalFolder';

test('a rehearsal promises no end if writes can use up the throttle', async () => {
  const { run, succeed, write } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed('kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2');
  await succeed('kafka-lab produce t tea');
  write('plan.json', JSON.stringify({ version: 1, partitions: [{ topic: 't', partition: 0, replicas: [1, 3] }] }));
  const rehearse = (rest: string) => run(`kafka-lab rehearse reassign plan.json --throttle ${rest}`);
  expect(await rehearse('500')).toMatchObject({
    out: expect.stringMatching(/^In the simulation, the plan completed without writes.*\nWrites to any topic/),
    exitCode: 0,
  });
  expect(JSON.parse((await rehearse('500 --format json')).out).data.canStall).toBe(true);
  expect(await rehearse('1000000')).toMatchObject({ out: expect.stringContaining('the plan completed:'), exitCode: 0 });
});
