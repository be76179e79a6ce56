import { expect, test } from 'vitest';
import { oneLine, shellIn, skips } from './prompt';

const server = '--bootstrap-server localhost:9092';

test('a remark names the wrong broker, but nothing of a hidden solution', async () => {
  const shell = await shellIn(9, 2, 'kafka-lab lab answer 3');
  expect(oneLine(await shell.type('kafka-lab broker kill 1'))).toContain(
    'You typed broker kill 1, but the step needs broker kill 2.',
  );
  await shell.typeAll(...skips(3));
  const printed = await shell.type('kafka-lab broker start 2');
  expect(printed).toContain('✗ That command has failed.');
  expect(printed).not.toContain('start 3');
});

test('the records of one command may come one by one, and a command that is too early gets the reason', async () => {
  const shell = await shellIn(9, 1);
  const write = (value: string) => `echo ${value} | kafka-console-producer ${server} --topic payments`;
  expect(oneLine(await shell.type('kafka-lab broker stop 3'))).toContain('✗ That command came too early.');
  await shell.type('kafka-lab undo');
  expect(oneLine(await shell.type(`printf 'a\\nb\\n' | ${write('a').split('| ')[1]}`))).toMatch(
    /✗ .*It must be down when you write the other two/,
  );
  await shell.type('kafka-lab undo');
  for (const command of [write('one'), 'kafka-lab broker stop 3', write('two'), write('three')])
    expect(await shell.type(command), command).not.toContain('✗ ');
});

test('a task may leave the way of its solution, until it breaks a check for good', async () => {
  const shell = await shellIn(36, 1);
  expect(await shell.type('kafka-lab broker stop 3')).not.toContain('✗ ');
  expect(await shell.type('check')).not.toMatch(/went wrong|too early/);
  expect(oneLine(await shell.type('kafka-lab broker stop 2'))).toContain('came too early, because broker 3');
});
