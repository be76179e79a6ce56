import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { server, User } from '../../share/user';

const runbook = (...lines) => ['```console', '$ kafka-lab init --seed 7 --quiet', ...lines, '```', ''].join('\n');

test.each([
  [`kafka-topics ${server} --list | grep -q pay`, [], 1],
  ['echo checking; test -f plan.json', ['checking'], 1],
  ["echo checking; kafka-lab assert 'broker 1 stopped' >/dev/null 2>&1", ['checking'], 1],
  ['(exit 3)', [], 3],
])('%s fails a runbook until --update records its exit code', async (command, output, exitCode) => {
  const user = new User();
  user.write('r.md', runbook(`$ ${command}`, ...output));
  const record = `[exit code ${exitCode}]`;
  expect(await user.run('kafka-lab lab run r.md --yes')).toMatchObject({
    stdout: expect.stringContaining(`+ ${record}`),
    exitCode: 1,
  });
  await user.ok('kafka-lab lab run r.md --yes --update', 'kafka-lab lab run r.md --yes');
  expect(readFileSync(join(user.folder, 'r.md'), 'utf8')).toBe(runbook(`$ ${command}`, ...output, record));
});

test('a command that must fail does not pass if it succeeds', async () => {
  const user = new User();
  user.write('r.md', runbook('$ true', '[exit code 1]'));
  expect(await user.run('kafka-lab lab run r.md --yes')).toMatchObject({ exitCode: 1 });
});

test.each(['kafka-lab broker stop 9', 'kafka-lab broker stop 9 && echo stopped', 'cat missing'])(
  'the error message of %s needs no record',
  async (command) => {
    const user = new User();
    user.write('r.md', runbook(`$ ${command}`));
    await user.ok('kafka-lab lab run r.md --yes --update', 'kafka-lab lab run r.md --yes');
    expect(readFileSync(join(user.folder, 'r.md'), 'utf8')).not.toContain('[exit code');
  },
);

test('the last line counts the blocks that did not run', async () => {
  const user = new User();
  user.write('r.md', `${runbook()}\n\`\`\`bash\nkafka-topics --wrong\n\`\`\`\n`);
  expect(await user.ok('kafka-lab lab run r.md --yes')).toMatch(/Blocks that did not run: 1 \(line 5\)\n$/);
});
