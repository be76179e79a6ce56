import { lstatSync, readdirSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { isClusterFile, isJournal } from '../store/clusterFile';

/**
 * Names of new cluster files before they are moved into place, with the id of the writing process. SQLite may add a
 * journal while it copies.
 */
const draftPattern = /^\.new-(\d+)(?:-journal)?$/;
/** No process writes a draft for longer than this, ms. Needed because process ids are reused. */
const maxDraftAgeMs = 60_000;

/** The name of this process's draft. */
export function draftName(): string {
  return `.new-${process.pid}`;
}

/**
 * Deletes drafts of killed commands. It only deletes files with such a name that are empty or start like a cluster or
 * its journal, and that no process writes any more.
 */
export function removeDrafts(folder: string): void {
  for (const name of readdirSync(folder)) {
    const pid = Number(draftPattern.exec(name)?.[1]);
    if (Number.isNaN(pid)) continue;
    const path = join(folder, name);
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (!stats?.isFile() || (isRunning(pid) && Date.now() - stats.mtimeMs < maxDraftAgeMs)) continue;
    if (stats.size === 0 || isClusterFile(path) || isJournal(path)) unlinkSync(path);
  }
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}
