import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { spawnSync } from '../childProcess.mjs';
import { projectFolder, Sandbox } from '../process/sandbox';

test('npm start installs again after an installation without the development libraries', () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const { folder } = sandbox;
  for (const path of ['scripts', 'package.json', 'package-lock.json'])
    cpSync(join(projectFolder, path), join(folder, path), { recursive: true });
  mkdirSync(join(folder, 'node_modules'));
  const npm = join(folder, 'npm.cjs');
  writeFileSync(npm, 'console.log(process.argv.slice(2).join(" "));');
  const run = (script: string, command: string) =>
    spawnSync(process.execPath, [script], {
      cwd: folder,
      env: { ...process.env, npm_execpath: npm, npm_command: command },
      encoding: 'utf8',
    });
  expect(run('scripts/build/prepare.mjs', 'ci').stderr).toContain('ERR_MODULE_NOT_FOUND');
  expect(run('scripts/setUp.mjs', 'run-script').stderr).toContain('ci --include=dev');
});
