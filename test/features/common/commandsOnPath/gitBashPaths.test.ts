import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { withGitBashPathsRestored } from '../../../../src/features/common/commandsOnPath/gitBashPaths';
import { innerInvocation } from '../../../../src/host/process/commandState';

const restored = (environment, ...argv) =>
  withGitBashPathsRestored(innerInvocation({ folder: tmpdir(), environment, ownsProcess: false }), argv);

test.each(['', '\\bin', '\\usr\\bin'])('a znode and a simulated directory get their paths back: Git%s', (folder) => {
  const environment = { MSYSTEM: 'MINGW64', EXEPATH: `C:\\Program Files\\Git${folder}` };
  const typed = ['get', '/controller', '/', 'log.dirs=/var/kafka', 'C:/Users/plan.json'];
  const passed = typed.map((word) => word.replace(/(?<=^|=)\//, 'C:/Program Files/Git/'));
  expect(restored(environment, ...passed)).toEqual(typed);
  expect(restored({}, ...passed)).toEqual(passed);
});

test("a real file in Git's folder keeps its path", () => {
  const root = mkdtempSync(join(tmpdir(), 'kafka-lab-git-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'etc'));
  expect(restored({ MSYSTEM: 'MINGW64', EXEPATH: root }, `${root}/etc`, `${root}/admin`)).toEqual([
    `${root}/etc`,
    '/admin',
  ]);
});
