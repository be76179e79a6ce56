import { copyFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { execFileSync } from '../childProcess.mjs';
import { projectFolder } from '../process/sandbox';

test('the script restores the marks that npm drops from the lockfile', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-lock-'));
  const lockfile = join(folder, 'package-lock.json');
  const right = readFileSync(join(projectFolder, 'package-lock.json'), 'utf8');
  const fromNpm = right.replaceAll('"gypfile": false', '"hasInstallScript": true');
  expect(fromNpm).not.toBe(right);
  copyFileSync(join(projectFolder, 'package.json'), join(folder, 'package.json'));
  writeFileSync(lockfile, fromNpm.replace('"node_modules/chalk": {', '$& "engines": { "node": ">=22" },'));
  execFileSync(process.execPath, [join(projectFolder, 'scripts/markAddons.mjs')], { cwd: folder });
  expect(JSON.parse(readFileSync(lockfile, 'utf8'))).toEqual(JSON.parse(right));
});
