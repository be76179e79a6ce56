import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { server, User } from '../../share/user';

test('a step without checks notes its commands without passwords, and a script can go on', async () => {
  const user = new User();
  await user.ok('kafka-lab lab start 2', 'kafka-lab lab skip', 'kafka-lab lab skip');
  expect(await user.run(`kafka-topics ${server} --list --config ssl.key.password=open-sesame`)).toMatchObject({
    exitCode: 1,
  });
  const file = join(user.folder, '.kafka-lab/labs/finding-the-cluster/step-runs.json');
  const runs = readFileSync(file, 'utf8');
  expect(JSON.parse(runs)).toMatchObject([{ hasFailed: true }]);
  expect(runs).not.toContain('open-sesame');
  expect(await user.ok('kafka-lab lab check')).toContain('A command of this step has not worked yet.');
  await user.ok('kafka-lab lab next');
  expect(readFileSync(file, 'utf8')).toBe('[]');
});
