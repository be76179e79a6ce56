import { unlessFailed } from '../../base/unlessFailed';
import { useAndClose } from '../../base/useAndClose';
import type { Databases } from '../interfaces/databases';
import type { FileStatus, FileSystem, OpenFile, SystemError, WriteOptions } from '../interfaces/files';
import { systemError } from '../memory/systemError';
import type { BorrowedFolder, Spot } from './borrowedFolder';

const pieceBytes = 1 << 20;

type Wanted = Parameters<BorrowedFolder['find']>[1];

/** A box's files, together with those of a borrowed folder. Only a read ever gets a path of the user. */
export class BorrowedFiles implements FileSystem {
  readonly canRemoveOpenFiles: boolean;
  readonly showsTrueModes = false;
  declare readonly ignoresCase?: true;
  declare readonly tryToLock?: NonNullable<FileSystem['tryToLock']>;

  /** @param own the box's files */
  constructor(
    private readonly own: FileSystem,
    private readonly borrowed: BorrowedFolder,
  ) {
    this.canRemoveOpenFiles = own.canRemoveOpenFiles;
    if (own.ignoresCase) this.ignoresCase = true;
    if (own.tryToLock) this.tryToLock = (path) => this.changing(path, (at) => own.tryToLock!(at));
  }

  /** SQLite may write to each file that it opens, so it gets a copy. */
  databasesOf(databases: Databases): Databases {
    return {
      ...(databases.isWaitingUseless && { isWaitingUseless: true }),
      open: (path, options) => this.changing(path, (at) => databases.open(at, options)),
      inMemory: (file, options) => databases.inMemory(file, options),
      nameInSql: (path) => this.changing(path, (at) => databases.nameInSql?.(at) ?? at),
    };
  }

  status = (path: string): FileStatus => this.reading(path, (files, at) => files.status(at));
  statusIfExists = (path: string): FileStatus | undefined =>
    this.reading(path, (files, at) => files.statusIfExists(at));
  entryIfExists = (path: string): FileStatus | undefined =>
    this.reading(path, (files, at) => files.entryIfExists(at), 'link');
  exists = (path: string): boolean => unlessFailed(() => this.reading(path, (files, at) => files.exists(at))) ?? false;
  changeMark = (path: string): string => this.reading(path, (files, at) => files.changeMark(at));
  /** A change needs only a copy of the user's file. */
  requireAccess = (path: string, access: 'read' | 'write'): void =>
    this.reading(path, (files, at) => files.requireAccess(at, files === this.own ? access : 'read'));
  read = (path: string): Uint8Array => this.reading(path, (files, at) => files.read(at));
  readText = (path: string): string => this.reading(path, (files, at) => files.readText(at));

  write = (path: string, content: Uint8Array | string, options?: WriteOptions): void => {
    const write = (at: string) => this.own.write(at, content, options);
    if (options?.ifExists === 'fail') this.creating(path, write);
    else this.changing(path, write, options?.ifExists === 'append' ? 'whole' : 'empty');
  };

  open = (path: string, purpose: 'read' | 'change' | 'create', mode?: number): OpenFile => {
    const open = (at: string) => this.own.open(at, purpose, mode);
    if (purpose !== 'read') return purpose === 'create' ? this.creating(path, open) : this.changing(path, open);
    const file = this.reading(path, (files, at) => files.open(at, 'read'));
    return {
      read: (into, position) => file.read(into, position),
      write: () => {
        throw systemError('EBADF', 'write');
      },
      // A file that is open for reading can still change its permissions.
      setMode: (bits) => useAndClose(this.changing(path, open), (copy) => copy.setMode(bits)),
      sync: () => file.sync(),
      close: () => file.close(),
    };
  };

  copy = (from: string, to: string): void => {
    const spot = this.find(from, 'target');
    const source = usersPathAt(spot);
    if (this.find(to, 'target').path === spot.path && source !== undefined) return;
    this.requireAccess(from, 'read');
    if (spot.entry?.kind === 'folder') throw systemError('EISDIR', 'copyfile', from);
    const copyTo = (at: string) => (source === undefined ? this.own.copy(spot.path, at) : this.copyIn(source, at));
    this.changing(to, copyTo, 'empty');
  };

  rename = (from: string, to: string): void => {
    const { borrowed, own } = this;
    const [source, target] = [this.find(from, 'link'), this.find(to, 'link')];
    const isFolder = this.entryIfExists(from)?.isDirectory();
    if (isFolder === undefined) throw systemError('ENOENT', 'rename', from);
    if (source.path === target.path) return;
    if (isFolder && borrowed.uncopiedNames(target).length > 0) throw systemError('ENOTEMPTY', 'rename', to);
    if (isFolder && target.entry && target.entry.kind !== 'folder') throw systemError('ENOTDIR', 'rename', to);
    this.putOnDisk(isFolder ? source : source.parent);
    this.putOnDisk(target.entry?.kind === 'folder' ? target : target.parent);
    // An empty file moves in place of one that is not copied, so that the box refuses what it always does.
    const needsStandIn = source.entry?.isCopied === false;
    if (needsStandIn) own.write(source.path, '');
    try {
      this.withPath(from, source.path, (old) => this.withPath(to, target.path, (at) => own.rename(old, at)));
      if (needsStandIn) own.remove(target.path);
    } finally {
      if (needsStandIn) own.removeIfExists(source.path);
    }
    borrowed.put(source, undefined);
    borrowed.put(target, source.entry);
  };

  placeNew = (draft: string, path: string): void =>
    this.changing(draft, (source) => this.creating(path, (at) => this.own.placeNew(source, at)));
  remove = (path: string): void => this.removing(path, 'file', (at) => this.own.remove(at));
  removeIfExists = (path: string): void => this.removing(path, 'file', (at) => this.own.removeIfExists(at));
  removeTree = (path: string): void => this.removing(path, 'any', (at) => this.own.removeTree(at));

  removeEmptyFolder = (path: string): void => {
    const spot = this.find(path, 'link');
    if (spot.entry && spot.entry.kind !== 'folder') throw systemError('ENOTDIR', 'rmdir', path);
    if (this.borrowed.uncopiedNames(spot).length > 0) throw systemError('ENOTEMPTY', 'rmdir', path);
    this.removing(path, 'any', (at) => this.own.removeEmptyFolder(at));
  };

  list: FileSystem['list'] = (folder, options) => {
    const { paths } = this.borrowed.host;
    const spot = this.find(folder, 'target');
    if (spot.entry?.kind === 'file') throw systemError('ENOTDIR', 'scandir', folder);
    const isOnDisk = spot.entry?.isCopied !== false;
    const onDisk = isOnDisk ? this.withPath(folder, spot.path, (at) => this.own.list(at)) : [];
    const names = [...onDisk, ...this.borrowed.uncopiedNames(spot)];
    if (!options?.recursive) return names;
    return names.flatMap((name) => {
      const path = paths.join(spot.path, name);
      const below = this.entryIfExists(path)?.isDirectory() ? this.list(path, options) : [];
      return [name, ...below.map((each) => paths.join(name, each))];
    });
  };

  makeFolder: FileSystem['makeFolder'] = (path, options) => {
    const make = (at: string) => this.own.makeFolder(at, options);
    if (options?.recursive && this.find(path, 'target').entry?.kind !== 'file') this.changing(path, make);
    else this.creating(path, make);
  };

  makeUniqueFolder = (prefix: string): string => this.changing(prefix, (at) => this.own.makeUniqueFolder(at));
  watch: FileSystem['watch'] = (folder, ...listeners) =>
    this.changing(folder, (at) => this.own.watch(at, ...listeners));

  makeLink = (target: string, path: string): void => {
    this.borrowed.hasOwnLinks = true;
    this.creating(path, (at) => this.own.makeLink(target, at));
  };

  readLink = (path: string): string =>
    this.find(path, 'link').entry?.target ?? this.reading(path, (files, at) => files.readLink(at), 'link');

  realPath = (path: string): string => {
    const spot = this.find(path, 'target');
    return spot.entry ? spot.path : this.withPath(path, spot.path, (at) => this.own.realPath(at));
  };

  private find(path: string, wanted: Wanted): Spot {
    return this.borrowed.find(path, path.endsWith(this.borrowed.host.paths.sep) ? 'target' : wanted);
  }

  private reading<T>(path: string, read: (files: FileSystem, at: string) => T, wanted: Wanted = 'target'): T {
    const spot = this.find(path, wanted);
    const source = usersPathAt(spot);
    const files = source === undefined ? this.own : this.borrowed.host.files;
    return this.withPath(path, source ?? spot.path, (at) => read(files, at));
  }

  private changing<T>(path: string, change: (at: string) => T, content?: 'whole' | 'empty'): T {
    const spot = this.find(path, 'target');
    return this.withPath(path, spot.path, (at) => {
      this.putOnDisk(spot, content);
      return change(at);
    });
  }

  private creating<T>(path: string, create: (at: string) => T): T {
    const spot = this.find(path, 'link');
    if (spot.entry) throw systemError('EEXIST', 'open', path);
    return this.withPath(path, spot.path, (at) => {
      this.putOnDisk(spot);
      return create(at);
    });
  }

  private removing(path: string, kind: 'file' | 'any', remove: (at: string) => void): void {
    const spot = this.borrowed.find(path, 'link');
    if (kind === 'file' && spot.entry?.kind === 'folder') throw systemError('EISDIR', 'unlink', path);
    if (spot.entry?.isCopied !== false) this.withPath(path, spot.path, remove);
    this.borrowed.put(spot, undefined);
  }

  /**
   * Copies a spot's file or folder to the box's disk, with the folders above it. A link is never copied.
   * @param content 'empty' is for a file that is about to be replaced
   */
  private putOnDisk(spot: Spot | undefined, content: 'whole' | 'empty' = 'whole'): void {
    if (!spot || spot.entry?.isCopied) return;
    const { path, entry, parent } = spot;
    if (parent?.entry?.kind === 'file') throw systemError('ENOTDIR', 'open', path);
    this.putOnDisk(parent);
    if (!entry || entry.kind === 'link') return;
    try {
      if (entry.kind === 'folder') this.own.makeFolder(path);
      else if (content === 'whole') this.copyIn(entry.source!, path);
      else this.own.write(path, '');
      entry.isCopied = true;
    } catch (error) {
      this.borrowed.failure ??= { file: entry.source!, error: error as SystemError };
      unlessFailed(() => this.own.removeIfExists(path));
      throw error;
    }
  }

  /** A user's file may not fit into memory. */
  private copyIn(source: string, path: string): void {
    const piece = new Uint8Array(pieceBytes);
    const opened = this.withPath(path, source, (at) => this.borrowed.host.files.open(at, 'read'));
    useAndClose(opened, (file) => {
      this.own.write(path, '');
      for (let length = file.read(piece); length > 0; length = file.read(piece))
        this.own.write(path, piece.subarray(0, length), { ifExists: 'append' });
    });
  }

  /** Runs an action on the path that stands for the caller's. An error names the caller's, and never the user's. */
  private withPath<T>(path: string, standIn: string, action: (at: string) => T): T {
    const { sep } = this.borrowed.host.paths;
    // A final slash keeps its error for a file.
    const at = path.endsWith(sep) && !standIn.endsWith(sep) ? standIn + sep : standIn;
    try {
      return action(at);
    } catch (error) {
      if (error instanceof Error) error.message = error.message.replaceAll(`'${at}'`, () => `'${path}'`);
      throw error;
    }
  }
}

/** Undefined if the box's own disk is to be read. */
const usersPathAt = ({ entry }: Spot): string | undefined => (entry?.isCopied === false ? entry.source : undefined);
