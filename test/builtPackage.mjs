// Most tests call the sources, and need no build. A test that needs dist asks for it here.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readlinkSync, rmSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { isBuilt } from '../scripts/build/fingerprint.mjs';

/** test/build.ts sets it for the processes of a test run, so that none of them compares the sources again. */
export const outdatedBuildVariable = 'KAFKA_LAB_OUTDATED_BUILD';

const buildLimitMs = 600_000;
const lockRetryMs = 100;

// A test may change the environment, such as the PATH.
const environment = { ...process.env };
let isCurrent = !environment[outdatedBuildVariable];

/** Builds dist if it is outdated. childProcess.mjs calls this, because any program may start kafka-lab. */
export function needBuild() {
  if (!isCurrent) buildIfOutdated(resolve(import.meta.dirname, '..'));
  isCurrent = true;
}

/** The package as a user's test imports it. */
export function builtPackage() {
  needBuild();
  return createRequire(import.meta.url)('kafka-lab');
}

/** Several processes may call it at once. One builds, and the others wait. */
export function buildIfOutdated(project) {
  if (isBuilt(project)) return;
  const lock = join(project, 'node_modules/.cache/kafka-lab/build.lock');
  mkdirSync(dirname(lock), { recursive: true });
  while (!tryToLock(lock)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, lockRetryMs);
  try {
    if (isBuilt(project)) return;
    const options = { cwd: project, env: environment, stdio: 'pipe', timeout: buildLimitMs };
    execFileSync(process.execPath, ['scripts/build.mjs'], options);
  } finally {
    rmSync(lock, { force: true });
  }
}

/** The lock is a link to its owner's process id, because a link gets its name and its content in one step. */
function tryToLock(lock) {
  try {
    symlinkSync(String(process.pid), lock);
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
  }
  try {
    // Signal 0 does nothing, but the call throws if the process does not exist.
    process.kill(Number(readlinkSync(lock)), 0);
  } catch (error) {
    if (error.code === 'ESRCH') rmSync(lock, { force: true });
  }
  return false;
}
