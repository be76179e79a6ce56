import { expect, test } from 'vitest';
import { User } from '../share/user';

const korean = /[가-힣]/;

test('--lang switches a running lab, and keeps its progress', async () => {
  const user = new User();
  await user.ok('kafka-lab lab start 1', 'kafka-lab lab skip');
  const before = await user.ok('kafka-lab lab status');
  expect(before).not.toMatch(korean);
  expect(await user.ok('kafka-lab lab --lang ko')).toMatch(korean);
  expect(await user.ok('kafka-lab lab status')).toMatch(korean);
  expect(await user.ok('kafka-lab lab status --lang en')).toBe(before);
});

test('after a Korean tour, the suggested commands are Korean too', async () => {
  const [, end] = (await new User().ok('kafka-lab tour --lang ko')).split('kafka-lab tolerance');
  expect(end).toMatch(/--lang ko\n[\s\S]*kafka-lab learn --lang ko\n[\s\S]*kafka-lab init --lang ko\n$/);
});

test.each(['--lang ko', '--lang=ko'])('kafka-lab %s prints the short welcome in Korean', async (option) => {
  const user = new User();
  const welcome = await user.run('kafka-lab', { language: 'ko' });
  expect(welcome.stderr).toMatch(/[가-힣]/);
  expect(await user.run(`kafka-lab ${option}`)).toEqual(welcome);
});

test('lab new writes its example in the language of the user', async () => {
  const user = new User();
  await user.ok('kafka-lab lab new mine --lang ko');
  expect(await user.ok('kafka-lab lab start mine.md --yes')).toContain('1. 토픽 만들기');
});
