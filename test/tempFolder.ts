import {
  accessSync,
  chmodSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmSync,
  statfsSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';
import { spawnSync } from './childProcess.mjs';
import { isLong } from './long';

/** A file system in memory on Linux. */
const memoryDisk = '/dev/shm';
const neededFreeBytes = (isLong ? 8 : 1) * 2 ** 30;
/** The folder of a test run has this prefix, followed by the process id. */
const folderPrefix = 'kafka-lab-tests-';

/** Runs before all tests: creates a folder for the tests' files. Returns a function that deletes the folder. */
export default function setup(): () => void {
  // Tests compare paths, and the temporary folder of macOS is behind a symbolic link.
  const parentFolder = realpathSync(fastestTempFolder());
  removeStaleFolders(parentFolder);
  const folder = join(parentFolder, `${folderPrefix}${process.pid}`);
  mkdirSync(folder);
  // Some tests run commands as another user.
  chmodSync(folder, 0o755);
  process.env.TMPDIR = folder;
  // kafka-lab keeps the results of drills and the list of recent clusters there.
  process.env.XDG_DATA_HOME = join(folder, 'user-data');
  return () => rmSync(folder, { recursive: true, force: true });
}

/** Deletes the folders of runs that were killed. */
function removeStaleFolders(parentFolder: string): void {
  for (const name of readdirSync(parentFolder)) {
    const id = name.startsWith(folderPrefix) ? Number(name.slice(folderPrefix.length)) : Number.NaN;
    // Another run may delete the same folder.
    const status = Number.isInteger(id) ? statSync(join(parentFolder, name), { throwIfNoEntry: false }) : undefined;
    if (!status || status.uid !== process.getuid?.()) continue;
    try {
      // Signal 0 does nothing, but the call throws if the process does not exist.
      process.kill(id, 0);
    } catch {
      rmSync(join(parentFolder, name), { recursive: true, force: true });
    }
  }
}

/** A folder in memory if possible, because thousands of small clusters would wait for a disk. */
function fastestTempFolder(): string {
  const program = join(memoryDisk, `kafka-lab-${process.pid}`);
  try {
    accessSync(memoryDisk);
    const { bavail, bsize } = statfsSync(memoryDisk);
    if (Math.min(bavail * bsize, freemem()) < neededFreeBytes) return tmpdir();
    // Tests copy the package there and run it, so programs must be allowed to run.
    writeFileSync(program, '#!/bin/sh\n', { mode: 0o755 });
    return spawnSync(program).status === 0 ? memoryDisk : tmpdir();
  } catch {
    return tmpdir();
  } finally {
    rmSync(program, { force: true });
  }
}
