import { unlessMissing } from '../../host/files/unlessMissing';
import { draftsIn, hasWriterEnded, ownWriterId } from '../../host/files/writerId';
import { fileSystem } from '../../host/host';
import { processStartMs, wallClock } from '../../host/process/wallClock';
import { isClusterFile, isJournal } from '../store/clusterFile';

/**
 * A draft is a new cluster file before it is renamed to its final name. Its name has the id of the writing process.
 * SQLite may create a journal for it while it copies a cluster.
 */
const draftPrefix = '.new-';
/** No process writes a draft for longer than this, ms. Needed because process ids are reused. */
const maxDraftAgeMs = 60_000;

/** The name of this process's draft. */
export function draftName(): string {
  return draftPrefix + ownWriterId();
}

/**
 * Deletes the drafts that killed commands have left: their process has ended, or they are too old. To protect the
 * user's files, it deletes only files that are empty or start like a cluster's file or a journal.
 */
export function removeAbandonedDrafts(folder: string): void {
  for (const { path, writerId, entry } of draftsIn(folder, draftPrefix)) {
    if (!entry.isFile() || mayBeInUse(writerId, entry.mtimeMs)) continue;
    // The draft's command may have just finished, or a third command also deletes the draft.
    unlessMissing(() => {
      if (entry.size === 0 || isClusterFile(path) || isJournal(path)) fileSystem().remove(path);
    });
  }
}

function mayBeInUse(writerId: string, writtenMs: number): boolean {
  // On Windows, the next command often gets the id of a killed one.
  if (writerId === ownWriterId() && writtenMs < processStartMs()) return false;
  return !hasWriterEnded(writerId, writtenMs) && wallClock() - writtenMs < maxDraftAgeMs;
}
