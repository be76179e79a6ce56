import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { User } from '../../share/user';

test('lab lint warns of a misspelt block, but not of another language', async () => {
  const user = new User();
  const blocks = ['checks', 'Setup', 'json', 'text'].map((name) => `\`\`\`${name}\nbroker 1 stopped\n\`\`\`\n`);
  await user.ok('kafka-lab lab new my-lab');
  appendFileSync(join(user.folder, 'my-lab.md'), `\n${blocks.join('\n')}`);
  const { stdout, stderr } = await user.run('kafka-lab lab lint my-lab.md --yes');
  expect((stdout + stderr).match(/the \w+ block is only.*/g)).toEqual([
    'the checks block is only shown as text. Did you mean check?',
    'the Setup block is only shown as text. Did you mean setup?',
  ]);
});
