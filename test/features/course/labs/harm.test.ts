import { expect, onTestFinished, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';
import { oneLine, shellIn } from './verdict/prompt';

test('a pipe gets the note about a deletion beside a tick', () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  for (const command of ['lab start 9', 'lab goto 5']) sandbox.run(`kafka-lab ${command}`);
  sandbox.run('kafka-topics --bootstrap-server localhost:9093 --delete --topic payments');
  const { stdout, exitCode } = sandbox.run('kafka-lab lab check');
  expect([exitCode, stdout.includes('✓ number of lost'), stdout.includes('deleted')]).toEqual([1, true, true]);
});

test('a task stays open after the deletion of a topic, until the step begins again', async () => {
  const shell = await shellIn(9, 5, 'kafka-topics --bootstrap-server localhost:9093 --delete --topic payments');
  expect(oneLine(await shell.type('kafka-lab broker start 3'))).toContain('the topic payments was deleted');
  expect(await shell.typeAll('reset', 'kafka-lab broker start 3')).toContain('Step 5 is done');
});
