import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Sandbox } from '../process/sandbox';
import { namesIn } from '../projectFiles';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const oldLabsFolder = join(import.meta.dirname, 'labs');
const oldFiles = namesIn(oldLabsFolder);
cpSync(oldLabsFolder, sandbox.folder, { recursive: true });

test.each(oldFiles.filter((name) => !name.endsWith('.ko.md')))('%s passes lint after --update', (name) => {
  const withTranslations = oldFiles.filter((each) => each.startsWith(name.replace(/md$/, '')));
  expect(sandbox.run(`kafka-lab lab run ${name} --yes --update`)).toMatchObject({ stderr: '', exitCode: 0 });
  const { stdout, stderr, exitCode } = sandbox.run(`kafka-lab lab lint ${withTranslations.join(' ')} --yes`);
  expect([stderr, exitCode], stdout).toEqual(['', 0]);
  expect(stdout.match(/^ok .*/gm)).toEqual(withTranslations.map((each) => `ok ${each}`));
});

test("every released lab keeps its id, because users' labs name it in `requires`", () => {
  const releasedIds = readFileSync(join(import.meta.dirname, 'labIds.txt'), 'utf8').match(/.+/g)!;
  const labs = JSON.parse(sandbox.run('kafka-lab lab list --format json').stdout).data;
  expect(labs.map(({ id }: { id: string }) => id)).toEqual(expect.arrayContaining(releasedIds));
});
