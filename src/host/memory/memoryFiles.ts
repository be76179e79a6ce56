import { unlessFailed } from '../../base/unlessFailed';
import { unlessMissing } from '../files/unlessMissing';
import type { FileStatus, FileSystem, OpenFile, WriteOptions } from '../interfaces/files';
import { type Entry, FileEntry, FolderEntry, LinkEntry } from './entries';
import { posixPaths } from './posixPaths';
import { systemError } from './systemError';

/** The limits and the usual umask of Linux. */
const maxLinks = 40;
const maxNameBytes = 255;
const umask = 0o022;
const typeBits = { file: 0o100000, folder: 0o040000, link: 0o120000 } as const;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Where a path leads. The folder exists, but the entry may be missing. */
export interface Place {
  readonly folder: FolderEntry;
  /** '' if the path ends at a folder without naming it, like `/` and `..`. */
  readonly name: string;
  readonly entry: Entry | undefined;
  /** The names from the root to the entry, without links. */
  readonly realNames: readonly string[];
}

/** A file system in memory that behaves like that of Linux. It has one user, and does not enforce permissions. */
export class MemoryFiles implements FileSystem {
  readonly canRemoveOpenFiles = true;
  readonly showsTrueModes = false;
  readonly root = new FolderEntry(0o755);

  /** @param workingFolder is created. Relative paths begin there */
  constructor(private readonly workingFolder: string) {
    this.makeFolder(workingFolder, { recursive: true });
  }

  /** Adds a file that cannot be changed, in folders that cannot be changed. `load` runs when the file is first used. */
  addReadOnly(path: string, load: () => Uint8Array): void {
    const names = path.split('/').filter((name) => name !== '');
    const fileName = names.pop()!;
    let folder = this.root;
    for (const name of names) {
      if (!folder.children.has(name)) folder.attach(name, Object.assign(new FolderEntry(0o555), { isReadOnly: true }));
      folder = folder.children.get(name) as FolderEntry;
    }
    folder.attach(fileName, Object.assign(new FileEntry(0o444, load), { isReadOnly: true }));
  }

  status(path: string): FileStatus {
    return statusOf(this.entryAt(path, 'stat'));
  }

  statusIfExists(path: string): FileStatus | undefined {
    const entry = this.findIfExists(path, 'stat', 'follow');
    return entry && statusOf(entry);
  }

  entryIfExists(path: string): FileStatus | undefined {
    const entry = this.findIfExists(path, 'lstat', 'keep');
    return entry && statusOf(entry);
  }

  exists(path: string): boolean {
    return unlessFailed(() => this.locate(path, 'access', 'follow').entry !== undefined) ?? false;
  }

  changeMark(path: string): string {
    const entry = this.findIfExists(path, 'stat', 'follow');
    return entry ? `${entry.ino} ${entry.version}` : '';
  }

  requireAccess(path: string, access: 'read' | 'write'): void {
    if (this.entryAt(path, 'access').isReadOnly && access === 'write') throw systemError('EROFS', 'access', path);
  }

  read(path: string): Uint8Array {
    return new Uint8Array(this.fileAt(path, 'read').view());
  }

  readText(path: string): string {
    return decoder.decode(this.fileAt(path, 'read').view());
  }

  write(path: string, content: Uint8Array | string, { mode, ifExists }: WriteOptions = {}): void {
    const file = this.fileAt(path, ifExists === 'fail' ? 'create' : 'changeOrCreate', mode);
    if (ifExists !== 'append') file.resize(0);
    file.write(typeof content === 'string' ? encoder.encode(content) : content, file.size);
  }

  open(path: string, purpose: 'read' | 'change' | 'create', mode?: number): OpenFile {
    const file = this.fileAt(path, purpose, mode);
    let next = 0;
    return {
      read: (into, position) => {
        const piece = file.view(position ?? next, into.length);
        into.set(piece);
        if (position === undefined) next += piece.length;
        return piece.length;
      },
      write: (bytes, position) => {
        if (purpose === 'read') throw systemError('EBADF', 'write');
        file.write(bytes, position ?? next);
        if (position === undefined) next += bytes.length;
      },
      setMode: (newMode) => {
        if (file.isReadOnly) throw systemError('EROFS', 'fchmod');
        file.mode = newMode & 0o7777;
        file.noteChange();
      },
      sync: () => undefined,
      close: () => undefined,
    };
  }

  /** Opens a file for code that works on its content directly. */
  fileAt(path: string, purpose: 'read' | 'change' | 'create' | 'changeOrCreate', mode = 0o666): FileEntry {
    const place = this.locate(path, 'open', purpose === 'create' ? 'keep' : 'follow');
    const { entry } = place;
    if (purpose === 'create' || (purpose === 'changeOrCreate' && !entry)) {
      if (path.endsWith('/')) throw systemError('EISDIR', 'open', path);
      return addEntry(place, new FileEntry(mode & ~umask), 'open', path);
    }
    if (!entry) throw systemError('ENOENT', 'open', path);
    if (entry.kind !== 'file') throw systemError('EISDIR', 'open', path);
    if (entry.isReadOnly && purpose !== 'read') throw systemError('EROFS', 'open', path);
    return entry;
  }

  copy(from: string, to: string): void {
    const source = this.fileAt(from, 'read');
    if (this.findIfExists(to, 'copyfile', 'follow') !== source)
      this.write(to, source.view(), { mode: source.mode | 0o200 });
  }

  rename(from: string, to: string): void {
    const source = this.locate(from, 'rename', 'keep');
    const target = this.locate(to, 'rename', 'keep');
    const { entry } = source;
    if (!entry) throw systemError('ENOENT', 'rename', from);
    if (entry === target.entry) return;
    requireRemovable(source, 'rename', from);
    requireRemovable(target, 'rename', to);
    for (let above: FolderEntry | undefined = target.folder; above; above = above.parent) {
      if (above === entry) throw systemError('EINVAL', 'rename', from);
    }
    if (target.entry?.kind === 'folder') {
      if (entry.kind !== 'folder') throw systemError('EISDIR', 'rename', to);
      if (target.entry.children.size > 0) throw systemError('ENOTEMPTY', 'rename', to);
    } else if (target.entry && entry.kind === 'folder') throw systemError('ENOTDIR', 'rename', to);
    source.folder.detach(source.name);
    target.folder.attach(target.name, entry);
  }

  placeNew(draft: string, path: string): void {
    if (this.locate(path, 'link', 'keep').entry) throw systemError('EEXIST', 'link', path);
    this.rename(draft, path);
  }

  remove(path: string): void {
    const place = this.locate(path, 'unlink', 'keep');
    if (!place.entry) throw systemError('ENOENT', 'unlink', path);
    if (place.entry.kind === 'folder') throw systemError('EISDIR', 'unlink', path);
    removeEntry(place, 'unlink', path);
  }

  removeIfExists(path: string): void {
    if (this.findIfExists(path, 'lstat', 'keep')) this.remove(path);
  }

  list(folder: string, options?: { readonly recursive: true }): readonly string[] {
    const entry = this.entryAt(folder, 'scandir');
    if (entry.kind !== 'folder') throw systemError('ENOTDIR', 'scandir', folder);
    return (options?.recursive ? pathsBelow(entry) : [...entry.children.keys()]).sort();
  }

  makeFolder(path: string, options: { readonly recursive?: true; readonly mode?: number } = {}): void {
    if (options.recursive) {
      if (this.findIfExists(path, 'mkdir', 'follow')?.kind === 'folder') return;
      const parent = posixPaths.dirname(path);
      if (!this.exists(parent)) this.makeFolder(parent, options);
      // A path that ends with `.` or `..` exists as soon as its parent does.
      if (this.findIfExists(path, 'mkdir', 'follow')?.kind === 'folder') return;
    }
    addEntry(this.locate(path, 'mkdir', 'keep'), new FolderEntry((options.mode ?? 0o777) & ~umask), 'mkdir', path);
  }

  makeUniqueFolder(prefix: string): string {
    for (;;) {
      const path = prefix + Math.random().toString(36).slice(2, 8).padEnd(6, '0');
      if (this.entryIfExists(path)) continue;
      this.makeFolder(path, { mode: 0o700 });
      return path;
    }
  }

  removeEmptyFolder(path: string): void {
    const place = this.locate(path, 'rmdir', 'keep');
    if (!place.entry) throw systemError('ENOENT', 'rmdir', path);
    if (place.entry.kind !== 'folder') throw systemError('ENOTDIR', 'rmdir', path);
    if (place.entry.children.size > 0) throw systemError('ENOTEMPTY', 'rmdir', path);
    removeEntry(place, 'rmdir', path);
  }

  removeTree(path: string): void {
    if (this.findIfExists(path, 'lstat', 'keep')) removeEntry(this.locate(path, 'rm', 'keep'), 'rm', path);
  }

  /** Like a real system, it reports changes later, and several of them as one. */
  watch(folder: string, onChange: () => void): { close(): void } {
    const entry = this.entryAt(folder, 'watch');
    if (entry.kind !== 'folder') throw systemError('ENOTDIR', 'watch', folder);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const report = () => {
      timer = undefined;
      onChange();
    };
    const watcher = {
      isRecursive: false,
      onChange: () => {
        timer ??= setTimeout(report);
      },
    };
    entry.watchers.add(watcher);
    return {
      close: () => {
        entry.watchers.delete(watcher);
        clearTimeout(timer);
      },
    };
  }

  makeLink(target: string, path: string): void {
    if (target === '') throw systemError('ENOENT', 'symlink', path);
    addEntry(this.locate(path, 'symlink', 'keep'), new LinkEntry(target), 'symlink', path);
  }

  readLink(path: string): string {
    const { entry } = this.locate(path, 'readlink', 'keep');
    if (entry?.kind !== 'link') throw systemError(entry ? 'EINVAL' : 'ENOENT', 'readlink', path);
    return entry.target;
  }

  realPath(path: string): string {
    const { entry, realNames } = this.locate(path, 'lstat', 'follow');
    if (!entry) throw systemError('ENOENT', 'lstat', path);
    return `/${realNames.join('/')}`;
  }

  /** The entry at a path, if there is one. `lastLink` applies if the entry itself is a symbolic link. */
  findIfExists(path: string, syscall: string, lastLink: 'follow' | 'keep'): Entry | undefined {
    return unlessMissing(() => this.locate(path, syscall, lastLink).entry);
  }

  private entryAt(path: string, syscall: string): Entry {
    const { entry } = this.locate(path, syscall, 'follow');
    if (!entry) throw systemError('ENOENT', syscall, path);
    return entry;
  }

  protected locate(path: string, syscall: string, lastLink: 'follow' | 'keep'): Place {
    if (path === '') throw systemError('ENOENT', syscall, path);
    const needsFolder = path.endsWith('/');
    const remaining = namesFromLast(path.startsWith('/') ? path : `${this.workingFolder}/${path}`);
    let realNames: string[] = [];
    let folder = this.root;
    let links = 0;
    for (let name = remaining.pop(); name !== undefined; name = remaining.pop()) {
      if (name === '.') continue;
      if (name === '..') {
        folder = folder.parent ?? folder;
        realNames.pop();
        continue;
      }
      if (isTooLong(name)) throw systemError('ENAMETOOLONG', syscall, path);
      const entry = folder.children.get(name);
      const isLast = remaining.length === 0;
      if (entry?.kind === 'link' && (!isLast || needsFolder || lastLink === 'follow')) {
        if (++links > maxLinks) throw systemError('ELOOP', syscall, path);
        remaining.push(...namesFromLast(entry.target));
        if (entry.target.startsWith('/')) [folder, realNames] = [this.root, []];
        continue;
      }
      realNames.push(name);
      if (isLast && !(needsFolder && entry?.kind === 'file')) return { folder, name, entry, realNames };
      if (entry?.kind !== 'folder') throw systemError(entry ? 'ENOTDIR' : 'ENOENT', syscall, path);
      folder = entry;
    }
    return { folder, name: '', entry: folder, realNames };
  }
}

function namesFromLast(path: string): string[] {
  return path
    .split('/')
    .filter((name) => name !== '')
    .reverse();
}

function isTooLong(name: string): boolean {
  const maxBytesOfCharacter = 3;
  return name.length * maxBytesOfCharacter > maxNameBytes && encoder.encode(name).length > maxNameBytes;
}

function addEntry<T extends Entry>(place: Place, entry: T, syscall: string, path: string): T {
  if (place.entry) throw systemError('EEXIST', syscall, path);
  if (place.folder.isReadOnly) throw systemError('EROFS', syscall, path);
  place.folder.attach(place.name, entry);
  return entry;
}

function requireRemovable({ folder, name, entry }: Place, syscall: string, path: string): void {
  if (name === '') throw systemError('EBUSY', syscall, path);
  if (folder.isReadOnly || entry?.isReadOnly) throw systemError('EROFS', syscall, path);
}

function removeEntry(place: Place, syscall: string, path: string): void {
  requireRemovable(place, syscall, path);
  if (place.entry?.kind === 'folder') empty(place.entry);
  place.folder.detach(place.name);
}

/** Detaches each entry by itself, because watchers and open databases must notice the removal. */
function empty(folder: FolderEntry): void {
  for (const [name, entry] of folder.children) {
    if (entry.kind === 'folder') empty(entry);
    folder.detach(name);
  }
}

function pathsBelow(folder: FolderEntry, prefix = '', paths: string[] = []): string[] {
  for (const [name, entry] of folder.children) {
    paths.push(prefix + name);
    if (entry.kind === 'folder') pathsBelow(entry, `${prefix}${name}/`, paths);
  }
  return paths;
}

function statusOf(entry: Entry): FileStatus {
  const { kind, ino, mtimeMs } = entry;
  return {
    isFile: () => kind === 'file',
    isDirectory: () => kind === 'folder',
    isSymbolicLink: () => kind === 'link',
    size: sizeOf(entry),
    mtimeMs,
    mode: typeBits[kind] | entry.mode,
    uid: 0,
    gid: 0,
    dev: 0,
    ino,
  };
}

function sizeOf(entry: Entry): number {
  if (entry.kind === 'link') return encoder.encode(entry.target).length;
  return entry.kind === 'file' ? entry.size : 0;
}
