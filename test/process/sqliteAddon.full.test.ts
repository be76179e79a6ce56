// What happens if the package's SQLite addon does not load. The long suite `install` tests a repair with the registry.
import { chmodSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { addonName, runsVersion13 } from '../../src/host/loader/addonFile';
import { processIdentity } from '../../src/host/node/runningProcess';
import { sqlitePackage } from '../sqlitePackage.mjs';
import { projectFolder, Sandbox } from './sandbox';

let sandbox: Sandbox;
let installed: string;
let addon: string;
let repairCommand: string;
beforeEach(() => {
  sandbox = new Sandbox();
  installed = sandbox.copyPackage();
  addon = join(installed, 'dist', 'sqlite', addonName());
  repairCommand = `node '${installed}/dist/repair.cjs'`;
});
afterEach(() => {
  sandbox.remove();
});

/** Runs a command with an empty cache folder. npm is offline and has an empty cache, so each installation fails. */
function run(line: string, environment = {}) {
  const cache = join(sandbox.folder, 'cache');
  const offline = { npm_config_offline: 'true', npm_config_cache: join(cache, 'npm') };
  return sandbox.shell(line, { XDG_CACHE_HOME: cache, TMPDIR: sandbox.folder, ...offline, ...environment });
}

const init = (environment = {}) => run(`node ${installed}/bin/kafka-lab.cjs init`, environment);

test('one line names the damaged addon and the command that repairs it', () => {
  writeFileSync(addon, 'no library');
  const { stdout, stderr, exitCode } = init();
  expect(stderr).toMatch(/^Cannot load \S+\.node \(.+\)\. kafka-lab needs it for SQLite\. Repair it: .*\n$/);
  expect(stderr).toContain(`Repair it: ${repairCommand}\n`);
  expect([stdout, exitCode]).toEqual(['', 1]);
  expect(init({ LC_ALL: 'ko_KR.UTF-8' }).stderr).toContain(`복구 명령: ${repairCommand}\n`);
});

test.runIf(runsVersion13)('a command installs nothing if the addon is missing', () => {
  rmSync(addon);
  const message = `The file ${addon} is missing. kafka-lab needs it for SQLite. Repair it: ${repairCommand}\n`;
  expect(init()).toEqual({ stdout: '', stderr: message, exitCode: 1 });
});

test.runIf(!runsVersion13)('a command tries to install the missing addon for an older Node', () => {
  rmSync(addon);
  const { stdout, stderr, exitCode } = init();
  expect(stderr).toMatch(/^Installing SQLite for Node .*\n(?:Still .*\n)*Cannot install SQLite: "npm install .*\n$/);
  expect([stdout, exitCode]).toEqual(['', 1]);
});

test('a failed repair names the log and what it needs, and is not blocked by the lock of a killed repair', () => {
  rmSync(addon);
  const { stderr, exitCode } = run(`sh -c 'echo $$' > ${addon}.lock; ${repairCommand}`);
  expect(stderr).toContain(`Python 3, make and a C++ compiler. Try again: ${repairCommand}\n`);
  expect(readFileSync(/\(see (\S+)\)/.exec(stderr)![1]!, 'utf8')).toContain('ENOTCACHED');
  expect(existsSync(`${addon}.lock`)).toBe(false);
  expect(exitCode).toBe(1);
});

test('a repair waits for another one, and uses its result', () => {
  writeFileSync(`${addon}.lock`, processIdentity(process.pid));
  const other = `mv ${addon} saved; (sleep 1; mv saved ${addon}; rm ${addon}.lock) &`;
  expect(run(`${other} ${repairCommand}`)).toMatchObject({ stdout: `SQLite is installed: ${addon}\n`, exitCode: 0 });
});

test("the addon in the user's cache is used, but not if other users can change it", () => {
  const { version } = JSON.parse(
    readFileSync(join(projectFolder, 'node_modules', sqlitePackage, 'package.json'), 'utf8'),
  );
  const cached = join(sandbox.folder, 'cache', 'kafka-lab', `better-sqlite3-${version}`, addonName());
  cpSync(addon, cached);
  rmSync(addon);
  expect(init()).toMatchObject({ stderr: '', exitCode: 0 });
  chmodSync(dirname(cached), 0o777);
  expect(init()).toMatchObject({ stderr: expect.stringContaining('other users can write to it'), exitCode: 1 });
});
