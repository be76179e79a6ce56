import type Database from 'better-sqlite3';
import { unlessFailed } from '../../../base/unlessFailed';

let connections: readonly Database.Database[] = [];

/** Keeps a connection for `closeAllConnections`. */
export function rememberConnection(connection: Database.Database): void {
  connections = [...connections.filter(({ open }) => open), connection];
}

/** Closes the databases of a process that is about to end, so that Windows can remove their files. */
export function closeAllConnections(): void {
  // An unfinished read keeps the file open.
  for (const connection of connections) unlessFailed(() => connection.close());
}
