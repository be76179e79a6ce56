import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { isLong } from '../long';
import { Sandbox } from '../process/sandbox';
import { runJavaScript, tokensOf, vitestArgv } from './pageExamples';

const page = 'docs/guide/failure-under-load.md';
const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

test('the snapshot test passes, and in a long run writes the same bytes in another project', () => {
  const snapshots = (isLong ? ['crash', 'again'] : ['crash']).map((name) => {
    const report = JSON.parse(runJavaScript(sandbox, page, `${name}.test.mjs`, vitestArgv));
    expect(report).toMatchObject({ numPassedTests: 3, snapshot: { added: 6 } });
    return readFileSync(join(sandbox.folder, name, '__snapshots__', `${name}.test.mjs.snap`), 'utf8');
  });
  for (const again of snapshots.slice(1)) expect(again).toBe(snapshots[0]);
});

test('the bash script kills the leader under a running writer, and loses nothing', () => {
  const { stdout, stderr } = sandbox.shell(tokensOf(page).find(({ lang }) => lang === 'bash').text);
  expect(stdout).toMatch(/acknowledged: \d{3,}, failed: [1-9]\d*\nlost: 0, doubled: 0\n$/);
  expect(stderr).toBe('');
  expect(sandbox.shell('cat warnings.log').stdout).toContain('Connection to node 1');
});
