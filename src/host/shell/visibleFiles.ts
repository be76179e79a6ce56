import type { FileStatus, FileSystem } from '../interfaces/files';
import type { ShellDisks, ShellSystem } from '../interfaces/shell';
import { changedInvocation, runWithInvocation } from '../process/commandState';
import { readWholeFile } from './channels';
import type { Context } from './context';
import { noteFileRead } from './leads';
import { hostPath, rootedPath } from './shellPaths';

/** A simulated directory: its path on the simulated disk, and the rooted path at which the shell shows it. */
interface Mount {
  readonly diskPath: string;
  readonly shownAt: string;
}

const systemError = (code: string, message: string): Error => Object.assign(new Error(message), { code });

/** The rest of a rooted path after a folder, with its first slash. Undefined if the path is not in the folder. */
function restAfter(folder: string, path: string): string | undefined {
  const prefix = folder.replace(/\/$/, '');
  if (path === folder) return '';
  return path.startsWith(`${prefix}/`) ? path.slice(prefix.length) : undefined;
}

/**
 * The files that a command of the shell can read: those of the host, and the simulated disks. If both have a file, the
 * host's is used. All paths are the host's. An instance serves one command, because it remembers the directories.
 */
export class VisibleFiles {
  private readonly system: ShellSystem;
  private readonly files: FileSystem;
  private knownMounts: readonly Mount[] | undefined;

  constructor(private readonly context: Context) {
    this.system = context.state.system;
    this.files = this.system.files;
  }

  /** Follows symbolic links. @throws SystemError */
  status(path: string): FileStatus {
    return this.simulatedStatus(path) ?? this.files.status(path);
  }

  exists(path: string): boolean {
    return this.files.exists(path) || this.simulatedStatus(path) !== undefined;
  }

  /** Undefined if the host has the path, or if no simulated disk has it. */
  simulatedStatus(path: string): FileStatus | undefined {
    if (this.files.exists(path)) return undefined;
    const diskPath = this.diskPath(path);
    const parent = this.mountsAtOrBelow(path).length > 0 ? { isFolder: true, size: 4096, modifiedMs: 0 } : undefined;
    const found = (diskPath === undefined ? undefined : this.ask((disks) => disks.status(diskPath))) ?? parent;
    if (!found) return undefined;
    const { isFolder, size, modifiedMs: mtimeMs } = found;
    const kind = { isFile: () => !isFolder, isDirectory: () => isFolder, isSymbolicLink: () => false };
    return { ...kind, size, mtimeMs, mode: isFolder ? 0o755 : 0o644, uid: 0, gid: 0, dev: 0, ino: 0 };
  }

  /** @throws SystemError */
  list(folder: string): readonly string[] {
    const diskPath = this.diskPath(folder);
    const inside = diskPath === undefined ? undefined : this.ask((disks) => disks.list(diskPath));
    const below = this.mounts().flatMap(
      ({ shownAt }) => restAfter(rootedPath(this.system, folder), shownAt)?.split('/')[1] ?? [],
    );
    if (!inside && below.length === 0) return this.files.list(folder);
    const real = this.files.statusIfExists(folder)?.isDirectory() ? this.files.list(folder) : [];
    return [...new Set([...real, ...below, ...(inside ?? [])])];
  }

  /** @throws SystemError */
  read(path: string): Uint8Array {
    noteFileRead(this.context, path);
    const status = this.simulatedStatus(path);
    if (!status) return readWholeFile(this.files, path);
    if (status.isDirectory()) throw systemError('EISDIR', 'Is a directory');
    const content = this.ask((disks) => disks.read(this.diskPath(path)!));
    if (!content) throw systemError('ENODATA', 'kafka-lab does not simulate the content of this file');
    return content;
  }

  /** The paths on the simulated disks that go away with a path: the directories below it, or the path itself. */
  diskPathsAt(path: string): readonly string[] {
    const mounts = this.mountsAtOrBelow(path);
    if (mounts.length > 0) return mounts.map(({ diskPath }) => diskPath);
    const diskPath = this.diskPath(path);
    return diskPath !== undefined && this.ask((disks) => disks.status(diskPath)) ? [diskPath] : [];
  }

  /** Whether a word begins with the path of a simulated directory, as its setting spells it. */
  isOnDisks(word: string): boolean {
    return this.mounts().some(
      ({ diskPath }) => /^(?:$|[/*,])/.test(word.slice(diskPath.length)) && word.startsWith(diskPath),
    );
  }

  /** The path on the simulated disk; undefined if the host's path is in no simulated directory. */
  private diskPath(path: string): string | undefined {
    for (const { diskPath, shownAt } of this.mounts()) {
      const rest = restAfter(shownAt, rootedPath(this.system, path));
      if (rest !== undefined) return diskPath + rest;
    }
    return undefined;
  }

  private mountsAtOrBelow(path: string): readonly Mount[] {
    return this.mounts().filter(({ shownAt }) => restAfter(rootedPath(this.system, path), shownAt) !== undefined);
  }

  private mounts(): readonly Mount[] {
    if (this.knownMounts) return this.knownMounts;
    const { system } = this;
    const { paths = [], relativeTo = '' } = this.ask((disks) => disks.dirs()) ?? {};
    this.knownMounts = paths.map((diskPath) => ({
      diskPath,
      shownAt: rootedPath(system, hostPath({ system, folder: relativeTo }, diskPath)),
    }));
    return this.knownMounts;
  }

  /** The shell's folder and variables select the cluster, as they do for a tool. */
  private ask<T>(question: (disks: ShellDisks) => T): T | undefined {
    const { session, state } = this.context;
    const place = { folder: state.folder, environment: state.variables.environment() };
    const { disks } = session.tools;
    if (!disks) return undefined;
    const invocation = changedInvocation(this.context.process, place);
    return runWithInvocation(invocation, () => question(disks({ invocation, output: session.own.streams.output })));
  }
}
