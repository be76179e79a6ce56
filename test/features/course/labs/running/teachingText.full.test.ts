import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { printsTeachingText } from '../../../../../src/features/course/labs/running/teachingText';
import { Sandbox } from '../../../../process/sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

test.each([
  ['kafka-lab explain isr', true],
  ['kafka-lab explain orders-0 | head -3', true],
  ['kafka-lab log 1 --last 1|kafka-lab explain --line -', true],
  ['KAFKA_LAB_FROM=inside kafka-lab \\\n  tour', true],
  ['echo $(kafka-lab lab list)', true],
  ['kafka-lab broker stop --help', true],
  ['kafka-lab help', true],
  ['kafka-lab', true],
  ['kafka-lab --version', false],
  ['kafka-lab produce orders explain', false],
  ['kafka-lab status | grep -h lab', false],
  ['kafka-topics --help', false],
  ['echo kafka-lab explain', false],
  ["echo 'kafka-lab explain'", false],
])('%j prints teaching text: %s', (command, expected) => {
  expect(printsTeachingText(command, '')).toBe(expected);
});

function writeLab(command: string) {
  const frontMatter = '---\nid: mine\ntitle: Mine\nminutes: 1\nprofiles: [4.3-kraft]\n---\n';
  writeFileSync(
    join(sandbox.folder, 'mine.md'),
    `${frontMatter}\n## 1. Read\n\n\`\`\`console\n$ ${command}\nOld text\n\`\`\`\n`,
  );
}

test.each(['run', 'lint'])('lab %s only warns of outdated teaching text, and --update renews it', (action) => {
  const run = (options: string) => sandbox.run(`kafka-lab lab ${action} mine.md --yes ${options}`.trim());
  writeLab('kafka-lab explain isr | cat');
  expect(run('')).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('warning: ') });
  expect(run('--format json').stdout).toContain('"warnings"');
  expect(run('--strict').exitCode).toBe(1);
  sandbox.run('kafka-lab lab run mine.md --yes --update');
  expect(run('--strict').exitCode).toBe(0);
  writeLab('kafka-lab broker list');
  expect(run('').exitCode).toBe(1);
});
