import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { User } from '../../share/user';

test('a hand-in replays a tool only until the end of its timeout', async () => {
  const user = new User();
  await user.ok('kafka-lab drill start 13 --seed 1');
  const dataOf = async (command: string) => JSON.parse(await user.ok(`kafka-lab ${command} --format json`)).data;
  const deadline = { atMs: (await dataOf('clock show')).nowMs + 20_000, signal: 143 };
  const answer = await user.run('kafka-topics --bootstrap-server localhost:9 --list', { timeLimit: { deadline } });
  expect(answer.exitCode).toBe(143);
  const { score } = await dataOf('drill finish --give-up');
  await user.ok('kafka-lab drill hand-in --out kim.json');
  const reportedScore = async () => (await dataOf('lab report kim.json'))[0].drills[0].score;
  expect(await reportedScore()).toEqual(score);

  user.write('kim.json', readFileSync(join(user.folder, 'kim.json'), 'utf8').replace('"deadline"', '"unknown"'));
  expect(await reportedScore()).not.toEqual(score);
});
