import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { server, User } from '../share/user';

test('a drill refuses a stray comma, but replays the command of an older release without it', async () => {
  const user = new User();
  expect(await user.ok('kafka-lab drill start 13 --seed 1')).toContain('Kafka 4.3');
  const create = `kafka-topics ${server}, --create --topic extra`;
  expect((await user.run(create)).exitCode).toBe(1);
  await user.ok('kafka-lab drill finish --give-up', 'kafka-lab drill hand-in --out kim.json');
  const handIn = JSON.parse(readFileSync(join(user.folder, 'kim.json'), 'utf8'));
  const needlessSteps = async (moves: unknown, release?: string) => {
    user.write('kim.json', JSON.stringify({ ...handIn, data: { ...handIn.data, moves, release } }));
    return JSON.parse(await user.ok('kafka-lab lab report kim.json --format json')).data[0].drills[0].score
      .needlessSteps;
  };
  const words = create.split(' ');
  expect(await needlessSteps(handIn.data.moves, handIn.data.release)).toBe(0);
  expect(await needlessSteps([{ words, keepsEmptyServers: true }])).toBe(0);
  expect(await needlessSteps([{ words }])).toBe(1);
});
