import { unlessMissing } from '../../host/files/unlessMissing';
import { hasWriterEnded, ownWriterId, writerIdPattern } from '../../host/files/writerId';
import { fileSystem } from '../../host/host';
import { join } from '../../host/paths';
import { processStartMs, wallClock } from '../../host/process/wallClock';
import { isClusterFile, isJournal } from '../store/clusterFile';

/**
 * A draft is a new cluster file before it is renamed to its final name. Its name has the id of the writing process.
 * SQLite may create a journal for it while it copies a cluster.
 */
const draftPattern = new RegExp(`^\\.new-(${writerIdPattern})(?:-journal)?$`);
/** No process writes a draft for longer than this, ms. Needed because process ids are reused. */
const maxDraftAgeMs = 60_000;

/** The name of this process's draft. */
export function draftName(): string {
  return `.new-${ownWriterId()}`;
}

/**
 * Deletes the drafts that killed commands have left: their process has ended, or they are too old. To protect the
 * user's files, it deletes only files that are empty or start like a cluster's file or a journal.
 */
export function removeAbandonedDrafts(folder: string): void {
  for (const name of fileSystem().list(folder)) {
    const writerId = draftPattern.exec(name)?.[1];
    if (writerId === undefined) continue;
    const path = join(folder, name);
    const stats = fileSystem().entryIfExists(path);
    if (!stats?.isFile() || mayBeInUse(writerId, stats.mtimeMs)) continue;
    // The draft's command may have just finished, or a third command also deletes the draft.
    unlessMissing(() => {
      if (stats.size === 0 || isClusterFile(path) || isJournal(path)) fileSystem().remove(path);
    });
  }
}

function mayBeInUse(writerId: string, writtenMs: number): boolean {
  // On Windows, the next command often gets the id of a killed one.
  if (writerId === ownWriterId() && writtenMs < processStartMs()) return false;
  return !hasWriterEnded(writerId, writtenMs) && wallClock() - writtenMs < maxDraftAgeMs;
}
