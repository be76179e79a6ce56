import { requireCluster } from '../store/clusterFile';
import { ClusterFileError, damagedFileError } from '../store/fileErrors';
import { openStore } from '../store/sqliteStore';
import { homeOf } from './clusterPaths';
import { ClusterSession } from './clusterSession';
import { requireTrusted } from './ownership';
import type { Output } from './streams';

/** The user's time zone. `closeSessions` restores it, because a cluster may set another one. */
const userTimeZone = process.env.TZ;

/** Sessions that are open in this process. */
export const sessions: ClusterSession[] = [];

/**
 * Opens a cluster's file for a command, and switches to the cluster's time zone.
 * @param words the command line as typed; undefined if `kafka-lab undo` should ignore the command
 */
export function openSession(path: string, output: Output, words?: readonly string[]): ClusterSession {
  // These checks open and close the file, so they must not run while a session is open. When a process closes any
  // handle of a file, the operating system releases all locks that the process has on that file.
  if (sessions.length === 0) {
    requireTrusted(path, homeOf(path));
    requireCluster(path);
  }
  try {
    const session = new ClusterSession(openStore(path), Date.now, output.printMessage, words);
    sessions.push(session);
    const zone = session.view.meta('timeZone');
    if (zone !== undefined) process.env.TZ = zone;
    return session;
  } catch (error) {
    // An error that is not a ClusterFileError means that the file lacks data that every cluster has.
    throw error instanceof ClusterFileError ? error : damagedFileError(path);
  }
}

/** Runs `action` on a cluster's file, and closes the file afterwards. */
export function withSession<T>(path: string, output: Output, action: (session: ClusterSession) => T): T {
  const session = openSession(path, output);
  try {
    return action(session);
  } finally {
    sessions.splice(sessions.indexOf(session), 1);
    session.close();
  }
}

/**
 * Closes all sessions and restores the user's time zone. When the last process closes a cluster's file, SQLite moves
 * the content of its write-ahead log into that file.
 */
export function closeSessions(): void {
  for (const session of sessions.splice(0)) session.close();
  if (process.env.TZ === userTimeZone) return;
  if (userTimeZone === undefined) delete process.env.TZ;
  else process.env.TZ = userTimeZone;
}
