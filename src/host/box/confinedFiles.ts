import type { Host } from '../host';
import type { Databases } from '../interfaces/databases';
import type { FileLock, FileStatus, FileSystem, OpenFile, WriteOptions } from '../interfaces/files';
import type { Need } from '../interfaces/needs';
import { systemError } from '../memory/systemError';
import type { Area, Reach } from './reach';

// Two rules keep symbolic links from leading outside. The outer host gets only paths without `..`. And each link that
// the box makes points to a neighbour by its plain name, or into the box by an absolute path. So no move of a link or
// of a folder changes where it can lead.

/** SQLite removes the file that a rollback journal names, so a forged journal could remove any file. */
const journalName = /-journal$/i;
const plainName = /^(?!\.\.?$)[^\\/:]+$/;
/** No other user may change a file of the box. The owner can always remove it. */
const allowedModeBits = 0o755;
const ownerModeBits = 0o700;
/** The lent folder outlives the box, so it gets no program. */
const lentFileModeBits = 0o644;

/** The files of a box. For a question such as `exists`, a file outside does not exist. Any other use is refused. */
export class ConfinedFiles implements FileSystem {
  readonly canRemoveOpenFiles: boolean;
  declare readonly ignoresCase?: true;
  declare readonly tryToLock?: (path: string) => FileLock | undefined;
  private readonly files: FileSystem;

  constructor(
    private readonly outer: Pick<Host, 'files' | 'paths' | 'databases'>,
    private readonly reach: Reach,
    private readonly workFolder: string,
    private readonly refuse: (need: Need) => void,
  ) {
    const { files } = outer;
    this.files = files;
    this.canRemoveOpenFiles = files.canRemoveOpenFiles;
    if (files.ignoresCase) this.ignoresCase = true;
    if (files.tryToLock) this.tryToLock = (path) => files.tryToLock!(this.writable(path));
  }

  get showsTrueModes(): boolean {
    return this.files.showsTrueModes;
  }

  get databases(): Databases {
    const { databases } = this.outer;
    return {
      ...(databases.isWaitingUseless && { isWaitingUseless: true }),
      open: (path, options) => databases.open(this.writable(path), options),
      inMemory: (file, options) => databases.inMemory(file, options),
      nameInSql: (path) => databases.nameInSql?.(this.writable(path)) ?? this.writable(path),
    };
  }

  status = (path: string): FileStatus => this.files.status(this.readable(path));
  statusIfExists = (path: string): FileStatus | undefined =>
    this.ifVisible(path, (at) => this.files.statusIfExists(at));
  entryIfExists = (path: string): FileStatus | undefined => this.ifVisible(path, (at) => this.files.entryIfExists(at));
  exists = (path: string): boolean => this.ifVisible(path, (at) => this.files.exists(at)) ?? false;
  changeMark = (path: string): string => this.ifVisible(path, (at) => this.files.changeMark(at)) ?? '';

  requireAccess = (path: string, access: 'read' | 'write'): void => {
    const isOnlyReadable = access === 'write' && this.areaOf(path) === 'package';
    if (isOnlyReadable || this.areaOf(path) === 'outside') throw systemError('EACCES', 'access', path);
    this.files.requireAccess(this.normal(path), access);
  };

  read = (path: string): Uint8Array => this.files.read(this.readable(path));
  readText = (path: string): string => this.files.readText(this.readable(path));
  write = (path: string, content: Uint8Array | string, options?: WriteOptions): void =>
    this.files.write(this.writable(path), content, options);
  copy = (from: string, to: string): void => {
    // A copy would bring its permissions.
    if (this.areaOf(to) === 'lent') this.write(to, this.read(from));
    else this.files.copy(this.readable(from), this.writable(to));
  };
  rename = (from: string, to: string): void => this.files.rename(...this.movable(from, to));
  placeNew = (draft: string, path: string): void => this.files.placeNew(...this.movable(draft, path));
  remove = (path: string): void => this.files.remove(this.removable(path));
  removeIfExists = (path: string): void => this.files.removeIfExists(this.removable(path));

  open = (path: string, purpose: 'read' | 'change' | 'create', mode?: number): OpenFile => {
    const file = this.files.open(purpose === 'read' ? this.readable(path) : this.writable(path), purpose, mode);
    return {
      read: (into, position) => file.read(into, position),
      write: (bytes, position) => file.write(bytes, position),
      setMode: (bits) => {
        const isFolder = this.files.status(this.writable(path)).isDirectory();
        const allowedBits = isFolder || this.areaOf(path) === 'own' ? allowedModeBits : lentFileModeBits;
        file.setMode((bits & allowedBits) | (isFolder ? ownerModeBits : 0));
      },
      sync: () => file.sync(),
      close: () => file.close(),
    };
  };

  list: FileSystem['list'] = (folder, options) => this.files.list(this.readable(folder), options);
  makeUniqueFolder = (prefix: string): string => this.files.makeUniqueFolder(this.writable(prefix));
  removeEmptyFolder = (path: string): void => this.files.removeEmptyFolder(this.removable(path));
  removeTree = (path: string): void => this.files.removeTree(this.removable(path));
  watch: FileSystem['watch'] = (folder, ...listeners) => this.files.watch(this.readable(folder), ...listeners);

  makeFolder: FileSystem['makeFolder'] = (path, options) => {
    if (this.areaOf(path) !== 'top' || !options?.recursive) this.files.makeFolder(this.writable(path), options);
  };

  /** Commands outside the box use the lent folder later, so it gets no link. */
  makeLink = (target: string, path: string): void => {
    const { paths } = this.outer;
    const link = this.within(['own'], 'write', path);
    const safeTarget = plainName.test(target)
      ? target
      : this.within(['own'], 'read', paths.resolve(paths.dirname(link), target));
    // A write through the link would create its target.
    this.writable(paths.resolve(paths.dirname(link), safeTarget));
    this.files.makeLink(safeTarget, this.writable(link));
  };

  readLink = (path: string): string => this.files.readLink(this.readable(path));

  realPath = (path: string): string => {
    if (this.areaOf(path) !== 'outside') return this.files.realPath(this.normal(path));
    if (this.reach.leadsToTop(this.absolute(path))) return this.absolute(path);
    throw systemError('ENOENT', 'realpath', path);
  };

  private absolute(path: string): string {
    return this.outer.paths.resolve(this.workFolder, path);
  }

  /** The path for the outer host. A final slash keeps its error for a file. */
  private normal(path: string): string {
    return this.absolute(path) + (path.endsWith('/') ? this.outer.paths.sep : '');
  }

  private areaOf(path: string): Area {
    return path === '' ? 'outside' : this.reach.areaOf(this.absolute(path));
  }

  private ifVisible<T>(path: string, ask: (path: string) => T): T | undefined {
    return this.areaOf(path) === 'outside' ? undefined : ask(this.normal(path));
  }

  private readable(path: string): string {
    return this.within(['own', 'lent', 'top', 'package'], 'read', path);
  }

  private removable(path: string): string {
    return this.within(['own', 'lent'], 'write', path);
  }

  private writable(path: string): string {
    return this.within(journalName.test(this.absolute(path)) ? [] : ['own', 'lent'], 'write', path);
  }

  /** A move stays in its area, because a folder may contain links. */
  private movable(from: string, to: string): [from: string, to: string] {
    return [this.removable(from), this.within([this.areaOf(from)], 'write', this.writable(to))];
  }

  /** @throws SystemError if the path is in none of the areas */
  private within(areas: readonly Area[], access: 'read' | 'write', path: string): string {
    if (areas.includes(this.areaOf(path))) return this.normal(path);
    if (path === '') throw systemError('ENOENT', 'open', path);
    this.refuse({ kind: access, path: this.absolute(path) });
    throw systemError('EACCES', 'open', path);
  }
}
