import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { server, User } from './user';

const oldLinks = JSON.parse(readFileSync(join(import.meta.dirname, '../../../released/oldEffects.json'), 'utf8'));

const missTwoMegabytes = [
  'kafka-lab broker stop 2',
  `kafka-producer-perf-test ${server} --topic t --num-records 20 --record-size 100000 --throughput -1`,
  'kafka-lab broker start 2',
];
const isrOf = async (user: User) => /Isr: (\S+)/.exec(await user.ok(`kafka-topics ${server} --describe`))![1];

async function opened(link: string): Promise<User> {
  const user = new User();
  expect(await user.run('kafka-lab open - --yes', { input: link })).toMatchObject({ stderr: '', exitCode: 0 });
  return user;
}

test('the cluster of an earlier release keeps its unlimited rate, also in its next link', async () => {
  const user = await opened(oldLinks.copyingTakesNoTime);
  await user.ok(...missTwoMegabytes);
  expect(await isrOf(user)).toBe('1,2');
  const receiver = await opened(await user.link());
  await receiver.ok(...missTwoMegabytes);
  expect(await isrOf(receiver)).toBe('1,2');
});

test('a link keeps the chosen rate, and a copy that is under way', async () => {
  const user = new User();
  await user.ok(
    'kafka-lab init --seed 7',
    'kafka-lab replication catch-up --rate 1MB',
    `kafka-topics ${server} --create --topic t --replica-assignment 1:2`,
    ...missTwoMegabytes,
  );
  const receiver = await opened(await user.link());
  await receiver.ok('kafka-lab clock advance 1s');
  expect(await isrOf(receiver)).toBe('1');
  await receiver.ok('kafka-lab clock advance 2s');
  expect(await isrOf(receiver)).toBe('1,2');
});
