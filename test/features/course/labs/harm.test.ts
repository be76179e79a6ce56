import { expect, test } from 'vitest';
import { oneLine, shellIn } from './verdict/prompt';

test('a task stays open after the deletion of a topic, until the step begins again', async () => {
  const shell = await shellIn(9, 5, 'kafka-topics --bootstrap-server localhost:9093 --delete --topic payments');
  expect(oneLine(await shell.type('kafka-lab broker start 3'))).toContain('the topic payments was deleted');
  expect(await shell.typeAll('reset', 'kafka-lab broker start 3')).toContain('Step 5 is done');
});
