import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { thisRelease } from '../../../../src/base/oldEffects';
import { wordsWithEffectOf } from '../../../../src/features/common/command/replays/olderEffects';
import { server, User } from '../share/user';

test.each([
  ['--group a --group b --topic t', '--group b --topic t'],
  ['--group=a --topic t --group b --group=c', '--topic t --group=c'],
  ['--group a --topic t', '--group a --topic t'],
])('an older --delete-offsets keeps only its last group: %s', (typed, replayed) => {
  const wordsOf = (options: string) => `kafka-consumer-groups --delete-offsets ${options}`.split(' ');
  expect(wordsWithEffectOf('1.2.0', wordsOf(typed))).toEqual(wordsOf(replayed));
  expect(wordsWithEffectOf('1.3.0', wordsOf(typed))).toEqual(wordsOf(typed));
});

test('a new hand-in gets no points for the effect of an older release', async () => {
  const user = new User();
  const groups = `kafka-consumer-groups ${server} --topic orders`;
  await user.ok(
    'kafka-lab drill start 15 --seed 1',
    `kafka-configs ${server} --alter --topic orders --add-config retention.ms=604800000`,
    `${groups} --group shipping --reset-offsets --to-earliest --execute`,
    `${groups} --group accounting --reset-offsets --to-earliest --execute`,
    `${groups} --delete-offsets --group shipping --group accounting`,
    'kafka-lab drill diagnose retention-overtook-group:orders',
  );
  await user.ok('kafka-lab drill finish', 'kafka-lab drill hand-in --out kim.json');
  expect(readFileSync(join(user.folder, 'kim.json'), 'utf8')).toContain(`"release": "${thisRelease}"`);
  const { score } = JSON.parse(await user.ok('kafka-lab lab report kim.json --format json')).data[0].drills[0];
  expect(score).toMatchObject({ total: 97, needlessSteps: 1 });
});
