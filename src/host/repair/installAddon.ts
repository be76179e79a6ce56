import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { PhraseError } from '../../base/text/phrase';
import { unlessFailed } from '../../base/unlessFailed';
import { addonName, runsVersion13 } from '../loader/addonFile';
import { removeIfExists, removeTree } from '../node/removal';
import { isRunning, processIdentity, sleepSync } from '../node/runningProcess';

const lockPollMs = 200;

/** better-sqlite3: a version to get from the registry, or the folder in a checkout that has it already. */
export type AddonSource = { readonly version: string } | { readonly library: string };

/**
 * Puts an addon that works on this computer at `target`. If several commands start at once, one does the work and the
 * others wait for it.
 */
export function installAddon(source: AddonSource, target: string): void {
  mkdirSync(dirname(target), { recursive: true, mode: 0o755 });
  const lock = `${'library' in source ? source.library : target}.lock`;
  while (!tryLock(lock)) sleepSync(lockPollMs);
  try {
    if (!loads(target)) downloadOrCompile(source, target);
  } finally {
    removeIfExists(lock);
  }
}

/** Where node-gyp and the download put the addon. */
export function compiledAddonIn(library: string): string {
  return join(library, 'build', 'Release', 'better_sqlite3.node');
}

function downloadOrCompile(source: AddonSource, target: string): void {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-sqlite-'));
  const log = join(folder, 'npm.log');
  const library = 'library' in source ? source.library : join(folder, 'node_modules', 'better-sqlite3');
  const compiled = compiledAddonIn(library);
  if ('version' in source) {
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies: { 'better-sqlite3': source.version } }));
    npm(folder, ['install', '--ignore-scripts'], log);
  }
  // Version 13 contains its binaries. The install script of version 12 downloads one, or compiles it.
  if (!runsVersion13) npm(library, ['run', 'install'], log);
  const ready = runsVersion13 ? join(library, 'prebuilds', addonName()) : compiled;
  if (!copyIfLoads(ready, target)) {
    npm(library, ['run', 'build-release'], log);
    if (!copyIfLoads(compiled, target)) throw new PhraseError(['the compiled file does not load (see {0})', log]);
  }
  unlessFailed(() => removeTree(folder));
}

/** Runs npm with this process's Node, so that the addon is built for that Node. */
function npm(folder: string, args: readonly string[], log: string): void {
  const PATH = `${dirname(process.execPath)}${delimiter}${process.env.PATH ?? ''}`;
  // SQLite compiles several times faster than with its own -O3.
  const flags = process.env.CFLAGS || process.env.CXXFLAGS ? {} : { CFLAGS: '-Og', CXXFLAGS: '-Og' };
  const { status, error, stdout, stderr } = spawnSync(`npm ${args.join(' ')} --global=false --prefix=.`, {
    cwd: folder,
    // JOBS=max makes node-gyp use all cores.
    env: { JOBS: 'max', ...process.env, ...flags, PATH },
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
    // On Windows, npm is a batch file.
    shell: true,
  });
  appendFileSync(log, error ? `${error.message}\n` : stdout + stderr);
  if (status !== 0) throw new PhraseError(['"npm {0}" failed (see {1})', args.join(' '), log]);
}

function copyIfLoads(source: string, target: string): boolean {
  if (!existsSync(source)) return false;
  // The copy is tested, because the temporary folder may forbid running code.
  const copy = `${target}.${process.pid}`;
  copyFileSync(source, copy);
  chmodSync(copy, 0o644);
  const works = loads(copy);
  if (works) renameSync(copy, target);
  else unlinkSync(copy);
  return works;
}

/** Tests an addon in another process, because a damaged file can crash Node. */
export function loads(path: string): boolean {
  return spawnSync(process.execPath, ['-e', 'process.dlopen({ exports: {} }, process.argv[1])', path]).status === 0;
}

/** The lock file names its owner. The lock of a process that has ended is removed. */
function tryLock(lock: string): boolean {
  try {
    writeFileSync(lock, processIdentity(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    // Only one waiter at a time may check and remove the lock, as in host/files/processLock.
    const removal = `${lock}.removal`;
    if (isAbandoned(lock) && tryLock(removal)) {
      if (isAbandoned(lock)) removeIfExists(lock);
      removeIfExists(removal);
    }
    return false;
  }
}

function isAbandoned(lock: string): boolean {
  try {
    return !isRunning(readFileSync(lock, 'utf8'));
  } catch {
    // The owner has just removed the lock.
    return false;
  }
}
