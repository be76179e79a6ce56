import { toBytes } from '../../../base/bytes';

/** A file on a simulated disk. Its functions read the cluster, so call them in the transaction that found the file. */
export interface DiskFile {
  readonly kind: 'file';
  /** Cluster time, ms. */
  readonly modifiedMs: number;
  size(): number;
  /** Missing if kafka-lab does not simulate the content. */
  read?(): Uint8Array;
}

/** A folder on a simulated disk. Like a file, it is valid in one transaction. */
export interface DiskFolder {
  readonly kind: 'folder';
  readonly modifiedMs: number;
  /** Sorted. */
  names(): readonly string[];
  entry(name: string): DiskEntry | undefined;
}

export type DiskEntry = DiskFile | DiskFolder;

/** The entries of a folder by their names. */
export type Entries = Record<string, DiskEntry>;

/** A folder whose entries are calculated when they are needed. */
export function folderOf(modifiedMs: number, entries: () => Entries): DiskFolder {
  const entry = (name: string) => new Map(Object.entries(entries())).get(name);
  return { kind: 'folder', modifiedMs, names: () => Object.keys(entries()).sort(), entry };
}

/** A file whose content is calculated when it is needed. */
export function binaryFile(modifiedMs: number, read: () => Uint8Array, size = () => read().length): DiskFile {
  return { kind: 'file', modifiedMs, size, read };
}

/** Like `binaryFile`, for a text. */
export function textFile(modifiedMs: number, text: () => string): DiskFile {
  return binaryFile(modifiedMs, () => toBytes(text()));
}

/** A file whose content kafka-lab does not simulate. */
export function unreadableFile(modifiedMs: number, size = () => 0): DiskFile {
  return { kind: 'file', modifiedMs, size };
}

/** The text of a checkpoint file: its version, the number of entries, and the entries (CheckpointFile). */
export function checkpointText(entries: readonly string[]): string {
  return ['0', entries.length, ...entries, ''].join('\n');
}
