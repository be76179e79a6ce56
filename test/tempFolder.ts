import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  statfsSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';
import { spawnSync } from './childProcess.mjs';
import { isLong } from './long';

/** A file system in memory on Linux. */
const memoryDisk = '/dev/shm';
const neededFreeBytes = (isLong ? 8 : 1) * 2 ** 30;
const folderPrefix = 'kafka-lab-tests-';

// A run shows that it lives by renewing the time of its folder. A process id would not tell, because containers can
// share a disk without seeing each other's processes.
const renewalMs = 60_000;
const staleAfterMs = 60 * renewalMs;

/** Runs before all tests: creates a folder for the tests' files. Returns a function that deletes the folder. */
export default function setup(): () => void {
  // Tests compare paths, and the temporary folder of macOS is behind a symbolic link.
  const parentFolder = realpathSync(fastestTempFolder());
  removeStaleFolders(parentFolder);
  const folder = mkdtempSync(join(parentFolder, folderPrefix));
  const renewal = setInterval(() => utimesSync(folder, new Date(), new Date()), renewalMs).unref();
  // Some tests run commands as another user.
  chmodSync(folder, 0o755);
  process.env.TMPDIR = folder;
  // kafka-lab keeps the results of drills and the list of recent clusters there.
  process.env.XDG_DATA_HOME = join(folder, 'user-data');
  return () => {
    clearInterval(renewal);
    rmSync(folder, { recursive: true, force: true });
  };
}

/** Deletes the folders of runs that were killed. */
export function removeStaleFolders(parentFolder: string): void {
  for (const name of readdirSync(parentFolder).filter((each) => each.startsWith(folderPrefix))) {
    // Another run may delete the same folder.
    const status = statSync(join(parentFolder, name), { throwIfNoEntry: false });
    if (!status || status.uid !== process.getuid?.() || Date.now() - status.mtimeMs < staleAfterMs) continue;
    rmSync(join(parentFolder, name), { recursive: true, force: true });
  }
}

/** A folder in memory if possible, because thousands of small clusters would wait for a disk. */
function fastestTempFolder(): string {
  let trial: string | undefined;
  try {
    const { bavail, bsize } = statfsSync(memoryDisk);
    if (Math.min(bavail * bsize, freemem()) < neededFreeBytes) return tmpdir();
    // Tests copy the package there and run it, so programs must be allowed to run.
    trial = mkdtempSync(join(memoryDisk, folderPrefix));
    writeFileSync(join(trial, 'program'), '#!/bin/sh\n', { mode: 0o755 });
    return spawnSync(join(trial, 'program')).status === 0 ? memoryDisk : tmpdir();
  } catch {
    return tmpdir();
  } finally {
    if (trial) rmSync(trial, { recursive: true });
  }
}
