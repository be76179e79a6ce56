import { currentHost, fileSystem } from '../host';
import type { FileStatus } from '../interfaces/files';
import { join } from '../paths';
import { wallClock } from '../process/wallClock';

// A temporary file has its writer's id in its name, so that a later command can delete what a killed one has left.
// Containers can share a folder, but each has its own process ids. So the id also has their namespace: 71n4026531836.

/** The source of a regular expression. */
export const writerIdPattern = String.raw`\d+(?:n\d+)?`;

/** After this time without a change, a file of another container counts as abandoned. */
const maxUnseenMs = 24 * 60 * 60 * 1000;

export const ownWriterId = (): string => writerIdOf(currentHost().processes.ownId);

export function writerIdOf(processId: number): string {
  const { namespace } = currentHost().processes;
  return namespace === undefined ? `${processId}` : `${processId}n${namespace}`;
}

/** Whether the writer is in another container, so that this process cannot see whether it runs. */
export function isUnseenWriter(writerId: string): boolean {
  const [, namespace] = writerId.split('n');
  return namespace !== undefined && namespace !== currentHost().processes.namespace;
}

/** @param writtenMs the real time of the file's last change */
export function hasWriterEnded(writerId: string, writtenMs: number): boolean {
  if (isUnseenWriter(writerId)) return wallClock() - writtenMs > maxUnseenMs;
  return !currentHost().processes.exists(Number.parseInt(writerId, 10));
}

export interface Draft {
  readonly path: string;
  readonly writerId: string;
  readonly entry: FileStatus;
}

/** The entries of a folder whose names are `prefix` and a writer's id, and SQLite's journals for them. */
export function draftsIn(folder: string, prefix: string): readonly Draft[] {
  const ending = new RegExp(`^(${writerIdPattern})(?:-journal)?$`);
  return fileSystem()
    .list(folder)
    .flatMap((name) => {
      const writerId = name.startsWith(prefix) && ending.exec(name.slice(prefix.length))?.[1];
      if (!writerId) return [];
      const path = join(folder, name);
      const entry = fileSystem().entryIfExists(path);
      return entry ? [{ path, writerId, entry }] : [];
    });
}
