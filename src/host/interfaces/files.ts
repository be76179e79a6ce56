/** Facts about a file, a folder or a link. */
export interface FileStatus {
  isFile(): boolean;
  isDirectory(): boolean;
  isSymbolicLink(): boolean;
  readonly size: number;
  readonly mtimeMs: number;
  /** When the file was created, if the host knows it. */
  readonly birthtimeMs?: number;
  /** Permissions and owners, as on Unix. They matter only if the host's user has an id. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Together they identify the file, also after a rename. */
  readonly dev: number;
  readonly ino: number;
}

/** What a failed method of `FileSystem` throws. */
export interface SystemError extends Error {
  /** The name of the error in POSIX, such as ENOENT. */
  readonly code?: string | undefined;
  /** The failed operation. It distinguishes this error from others with a code. */
  readonly syscall?: string | undefined;
  readonly path?: string | undefined;
}

/** Without a position, reading and writing continue where they stopped. */
export interface OpenFile {
  /** Returns the number of bytes; 0 at the end. */
  read(into: Uint8Array, position?: number): number;
  /** Writes all of the bytes. */
  write(bytes: Uint8Array, position?: number): void;
  /** Sets exactly these permissions, whatever the umask. */
  setMode(mode: number): void;
  /** Only on a host with several users. */
  setOwner?(uid: number, gid: number): void;
  /** Returns when the content would survive a power failure. */
  sync(): void;
  close(): void;
}

/** A lock that one process holds. */
export interface FileLock {
  release(): void;
}

export interface WriteOptions {
  /** The permissions of a new file. The umask may remove some of them. */
  readonly mode?: number;
  /** Default: replace the content. 'fail' throws EEXIST, also for a symbolic link. */
  readonly ifExists?: 'append' | 'fail';
}

/** Files and folders. Every method throws a `SystemError` if it fails. Texts are UTF-8. */
export interface FileSystem {
  /** Follows symbolic links. */
  status(path: string): FileStatus;
  statusIfExists(path: string): FileStatus | undefined;
  /** Does not follow a symbolic link. */
  entryIfExists(path: string): FileStatus | undefined;
  /** Follows symbolic links. Never throws: any error means false. */
  exists(path: string): boolean;
  /** A text that changes with each write or replacement; '' if there is no file. It opens no file. */
  changeMark(path: string): string;
  requireAccess(path: string, access: 'read' | 'write'): void;
  /** Whether the file is known to have a POSIX access list. A box and the page do not ask. */
  hasAccessList?(path: string): boolean;

  read(path: string): Uint8Array;
  readText(path: string): string;
  write(path: string, content: Uint8Array | string, options?: WriteOptions): void;
  /** 'create' throws EEXIST if the path exists. */
  open(path: string, purpose: 'read' | 'change' | 'create', mode?: number): OpenFile;
  copy(from: string, to: string): void;
  /** Replaces `to` in one step: at each moment it is either the old file or the new one. */
  rename(from: string, to: string): void;
  /** Gives a finished draft its name in one step, or throws EEXIST. The caller removes the draft if it remains. */
  placeNew(draft: string, path: string): void;
  remove(path: string): void;
  removeIfExists(path: string): void;
  /** Only on a system that has its own locks, and may refuse symbolic links. Use `tryToLock` of host/files. */
  tryToLock?(path: string): FileLock | undefined;

  /** The names in a folder. With `recursive`, also the relative paths of everything below it. */
  list(folder: string, options?: { readonly recursive: true }): readonly string[];
  makeFolder(path: string, options?: { readonly recursive?: true; readonly mode?: number }): void;
  /** Creates a folder for this user only, and returns its path: `prefix` and six random letters or digits. */
  makeUniqueFolder(prefix: string): string;
  removeEmptyFolder(path: string): void;
  /** Removes a folder with its content, if it exists. */
  removeTree(path: string): void;
  /**
   * Reports changes in a folder until `close` or an error. It does not keep the process alive. It throws on a system
   * that does not report changes reliably.
   */
  watch(folder: string, onChange: () => void, onError: () => void): { close(): void };

  makeLink(target: string, path: string): void;
  readLink(path: string): string;
  /** The absolute path without symbolic links. */
  realPath(path: string): string;

  /**
   * A removed file stays usable for those who have it open. If this is false, removing or replacing an open database
   * throws EBUSY, also in the process that has opened it.
   */
  readonly canRemoveOpenFiles: boolean;
  /** Names that differ only in upper and lower case are known to mean the same file. */
  readonly ignoresCase?: true;
  /** False if `mode` may show permissions that other users do not really have. */
  readonly showsTrueModes: boolean;
}

export interface Paths {
  readonly sep: string;
  join(...parts: string[]): string;
  dirname(path: string): string;
  basename(path: string, suffix?: string): string;
  isAbsolute(path: string): boolean;
  /** The normal form of a path that is followed from an absolute one. */
  resolve(absolute: string, ...parts: string[]): string;
}
