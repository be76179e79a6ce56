import { LimitReached } from '../../base/jvm/limit';
import { type Message, type Phrase, phraseOf } from '../../base/text/phrase';
import { unlessFailed } from '../../base/unlessFailed';
import {
  ClusterFileError,
  DiskFullError,
  fileTroubleOf,
  NoClusterError,
  TransientFileError,
} from '../../host/files/fileErrors';
import { withRecentFolders } from '../locations/userFolder';
import type { ClusterSession } from './clusterSession';
import type { ChangeCounts } from './writer';

/**
 * The one-line message for a command that failed. It also says what the command had committed before the error. With
 * `isDebugging`, the stack trace of an internal error follows.
 * @param phraseOfFileError a lesson has its own advice for a damaged file
 */
export function failureText(
  error: unknown,
  sessions: readonly ClusterSession[],
  isDebugging: boolean,
  phraseOfFileError: (error: Error) => Phrase = phraseOf,
): readonly Phrase[] {
  // A deleted cluster explains any error, and none of the command's changes is kept.
  const gone = sessions.map(({ store }) => unlessFailed(() => store.goneError())).find(Boolean);
  if (gone) return [phraseOf(gone)];
  const keptChanges = committedText(sessions.map(({ committed }) => committed));
  const reason = reasonOf(error, sessions, phraseOfFileError);
  // If nothing was committed, the message says so only for a full disk and for a bug.
  if (reason !== undefined)
    return [
      keptChanges === undefined && !(error instanceof DiskFullError)
        ? reason
        : ['{0}: {1}', reason, keptChanges ?? unchanged],
    ];
  const { message, stack } = error instanceof Error ? error : { message: String(error), stack: undefined };
  return [
    ['kafka-lab: this is a bug in kafka-lab itself, {0}: {1}', keptChanges ?? unchanged, message],
    ...(isDebugging && stack !== undefined ? stack.split('\n') : []),
  ];
}

const unchanged: Message = ['nothing was changed'];

/** The reason: a limit of the simulation, a file error, or a damaged cluster. Undefined for a bug in kafka-lab. */
function reasonOf(
  error: unknown,
  sessions: readonly ClusterSession[],
  phraseOfFileError: (error: Error) => Phrase,
): Phrase | undefined {
  if (error instanceof LimitReached) return ['{0}: {1}', 'kafka-lab', phraseOf(error)];
  if (error instanceof NoClusterError) return withRecentFolders(error.phrase);
  if (error instanceof ClusterFileError) return phraseOfFileError(error);
  for (const session of sessions) {
    const transient = asTransientError(error, session);
    if (transient) return transient.phrase;
    const damage = session.view.audit.isDamaged() ? session.store.damagedError() : undefined;
    if (damage !== undefined) return phraseOfFileError(damage);
  }
  return fileTroubleOf(error);
}

/** A read outside of a transaction throws SQLite's own error. A locked or replaced file must not be called damaged. */
function asTransientError(error: unknown, { store }: ClusterSession): TransientFileError | undefined {
  try {
    return store.withReadableErrors(() => {
      throw error;
    });
  } catch (converted) {
    return converted instanceof TransientFileError ? converted : undefined;
  }
}

/**
 * Says what was committed before the error; undefined if nothing was.
 * @param committed for each session, the `requests` that changed something and the `records` written to users' topics
 */
function committedText(committed: readonly ChangeCounts[]): Message | undefined {
  const sum = (count: (changes: ChangeCounts) => number) =>
    committed.reduce((total, changes) => total + count(changes), 0);
  const [requests, records] = [sum((changes) => changes.requests), sum((changes) => changes.records)];
  if (records > 0)
    return records === 1
      ? ['the record written earlier is kept']
      : ['the {0} records written earlier are kept', records];
  if (requests === 0) return undefined;
  return requests === 1 ? ['the change made earlier is kept'] : ['the {0} changes made earlier are kept', requests];
}
