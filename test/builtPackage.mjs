// Most tests call the sources, and need no build. So if dist is outdated, a test process watches Node's own functions.
// It builds just before it reads a file in dist or starts a program, because any program may start kafka-lab.
import { Module, syncBuiltinESMExports } from 'node:module';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isBuilt } from '../scripts/build/fingerprint.mjs';

const fs = process.getBuiltinModule('node:fs');
const childProcess = process.getBuiltinModule('node:child_process');

/** test/build.ts sets it for the processes of a test run. */
export const outdatedBuildVariable = 'KAFKA_LAB_OUTDATED_BUILD';

const buildLimitMs = 600_000;
const lockRetryMs = 100;

let isWatching = false;
let isPaused = false;

/** Runs an action that uses nothing in dist, although it starts a program. */
export function withoutBuild<T>(action: () => T): T {
  const wasPaused = isPaused;
  isPaused = true;
  try {
    return action();
  } finally {
    isPaused = wasPaused;
  }
}

/** Makes this process build an outdated dist before its first use. */
export function buildBeforeUse(project: string): void {
  if (isWatching || !process.env[outdatedBuildVariable]) return;
  isWatching = true;
  // A test may change the environment, such as the PATH.
  const environment = { ...process.env };
  const dist = join(project, 'dist', sep);
  const isInDist = (path: unknown) =>
    path instanceof URL
      ? isInDist(fileURLToPath(path))
      : typeof path === 'string' && (resolve(path) + sep).startsWith(dist);
  let isCurrent = false;

  function watch(owner: object, names: readonly string[], needsBuild: (first: unknown) => boolean): void {
    for (const name of names) {
      owner[name] = new Proxy(owner[name], {
        apply(original, self, parameters) {
          if (!isCurrent && !isPaused && needsBuild(parameters[0])) {
            withoutBuild(() => buildIfOutdated(project, environment));
            isCurrent = true;
          }
          return Reflect.apply(original, self, parameters);
        },
      });
    }
  }

  const functionsOf = (owner: object) =>
    Object.keys(owner).filter((name) => /^[a-z]/.test(name) && typeof owner[name] === 'function');
  for (const owner of [fs, fs.promises]) watch(owner, functionsOf(owner), isInDist);
  watch(Module.prototype, ['require'], (name) => name === 'kafka-lab' || isInDist(name));
  watch(childProcess, ['execFileSync', 'execSync', 'spawnSync'], () => true);
  // All other functions of node:child_process call this method.
  watch(childProcess.ChildProcess.prototype, ['spawn'], () => true);
  syncBuiltinESMExports();
}

/** Several processes may call it at once. One builds, and the others wait. */
export function buildIfOutdated(project: string, env = process.env): void {
  if (isBuilt(project)) return;
  const lock = join(project, 'node_modules/.cache/kafka-lab/build.lock');
  fs.mkdirSync(dirname(lock), { recursive: true });
  while (!tryToLock(lock)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, lockRetryMs);
  try {
    if (isBuilt(project)) return;
    const options = { cwd: project, env, stdio: 'pipe', timeout: buildLimitMs } as const;
    childProcess.execFileSync(process.execPath, ['scripts/build.mjs'], options);
  } finally {
    fs.rmSync(lock, { force: true });
  }
}

/** The lock is a link to its owner's process id, because a link gets its name and its content in one step. */
function tryToLock(lock: string): boolean {
  try {
    fs.symlinkSync(String(process.pid), lock);
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
  }
  try {
    // Signal 0 does nothing, but the call throws if the process does not exist.
    process.kill(Number(fs.readlinkSync(lock)), 0);
  } catch (error) {
    if (error.code === 'ESRCH') fs.rmSync(lock, { force: true });
  }
  return false;
}
