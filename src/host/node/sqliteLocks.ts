import { unlessFailed } from '../../base/unlessFailed';
import type { Connection } from '../interfaces/databases';
import type { FileSystem, OpenFile } from '../interfaces/files';

// When a process closes any handle of a file, Linux and macOS release all its locks on that file, also those of SQLite.
// So a handle that reads a database or its `-shm` file stays open until this process has no connection to the database.

const fs = process.getBuiltinModule('node:fs');

interface OpenDatabase {
  readonly connections: Set<Connection>;
  /** By the id of the file. */
  readonly handles: Map<string, OpenFile>;
}

/** By the id of the file, because several paths can lead to it. */
const openDatabases = new Map<string, OpenDatabase>();

function fileIdOf(path: string): string | undefined {
  const stats = unlessFailed(() => fs.statSync(path, { bigint: true, throwIfNoEntry: false }));
  return stats && `${stats.dev}:${stats.ino}`;
}

/** Protects the locks of a connection until it closes. */
export function keepLocksOf(connection: Connection, path: string): void {
  const id = fileIdOf(path);
  if (id === undefined) return;
  const database: OpenDatabase = openDatabases.get(id) ?? { connections: new Set(), handles: new Map() };
  openDatabases.set(id, database);
  database.connections.add(connection);
  const close = connection.close.bind(connection);
  connection.close = () => {
    close();
    if (!database.connections.delete(connection) || database.connections.size > 0) return;
    openDatabases.delete(id);
    for (const handle of database.handles.values()) handle.close();
  };
}

/** Adapts a file system, so that reading or copying an open database releases no lock. */
export function keepingSqliteLocks(files: FileSystem): FileSystem {
  /** Undefined if the file belongs to no open database. */
  function openLocked(path: string): OpenFile | undefined {
    if (openDatabases.size === 0) return undefined;
    const database = openDatabases.get(fileIdOf(path.replace(/-shm$/, '')) ?? '');
    const id = database && fileIdOf(path);
    if (!id) return undefined;
    const handle = database.handles.get(id) ?? files.open(path, 'read');
    database.handles.set(id, handle);
    return borrowed(handle);
  }

  function readLocked(path: string): Buffer | undefined {
    const file = openLocked(path);
    if (!file) return undefined;
    const bytes = Buffer.alloc(files.status(path).size);
    return bytes.subarray(0, file.read(bytes));
  }

  return {
    ...files,
    open: (path, purpose, mode) => (purpose === 'read' && openLocked(path)) || files.open(path, purpose, mode),
    read: (path) => readLocked(path) ?? files.read(path),
    readText: (path) => readLocked(path)?.toString() ?? files.readText(path),
    copy: (from, to) => {
      const bytes = readLocked(from);
      if (bytes) files.write(to, bytes, { mode: files.status(from).mode });
      else files.copy(from, to);
    },
  };
}

/** A reader with its own position, which leaves the handle open. */
function borrowed(handle: OpenFile): OpenFile {
  let ownPosition = 0;
  return {
    ...handle,
    read: (into, position) => {
      const count = handle.read(into, position ?? ownPosition);
      if (position === undefined) ownPosition += count;
      return count;
    },
    close: () => undefined,
  };
}
