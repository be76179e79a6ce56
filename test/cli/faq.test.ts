import { expect, test } from 'vitest';
import { server, User } from '../features/course/share/user';

test.each([
  ['seed', 'init --clock manual'],
  ['sleep', 'env --clock'],
  ['KAFKA_LAB_HOME', 'cluster.db'],
  ['two', 'two folders'],
  ['python', 'kafka-lab serve'],
  ['sqlite', '--format json'],
  ['report', 'KAFKA_LAB_REPORT=never'],
  ['uninstall', 'npm uninstall --global'],
  ['제거', 'How do I uninstall'],
  ['uninstall --lang ko', '제거하려면'],
])('help %s answers with %s', async (word, answer) => {
  const text = await new User().ok(`kafka-lab help ${word}`);
  expect(text).toContain(answer);
  expect(text).not.toMatch(/Start here|<!--|\]\(/);
});

test('help faq has each answer in both languages', async () => {
  for (const language of ['en', 'ko'])
    expect((await new User().ok(`kafka-lab help faq --lang ${language}`)).match(/^\S.*\?$/gm)).toHaveLength(11);
});

test('the help of assert ends with checks that work', async () => {
  const user = new User();
  const text = await user.ok('kafka-lab help assert');
  const examples = text.slice(text.indexOf('What can')).match(/(?<=^ {4})kafka-lab assert .*/gm)!;
  expect(text).toMatch(/^Usage: kafka-lab assert/);
  expect(examples).toHaveLength(3);
  const create = `kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3`;
  await user.ok(
    'kafka-lab init --seed 7',
    `${create} --config min.insync.replicas=2`,
    'kafka-lab broker stop 1',
    ...examples,
  );
});

test.each([
  ['banana', "unknown word 'banana'"],
  ['kafka-topics', 'kafka-topics --help'],
])('help %s says that it has no answer', async (word, message) => {
  const expected = { stdout: '', stderr: expect.stringContaining(message), exitCode: 2 };
  expect(await new User().run(`kafka-lab help ${word}`)).toEqual(expected);
});
