import { release } from 'node:os';
import type { FileSystem, OpenFile } from '../interfaces/files';
import { removeIfExists, removeTree } from './removal';

const fs = process.getBuiltinModule('node:fs');
const writeFlags = { replace: 'w', append: 'a', fail: 'wx' } as const;
const openFlags = { read: 'r', change: 'r+', create: 'wx' } as const;

/** The files of a computer with Linux or macOS. */
export const nodeFiles: FileSystem = {
  status: (path) => fs.statSync(path),
  statusIfExists: (path) => fs.statSync(path, { throwIfNoEntry: false }),
  entryIfExists: (path) => fs.lstatSync(path, { throwIfNoEntry: false }),
  exists: fs.existsSync,
  changeMark: (path) => {
    const stats = fs.statSync(path, { bigint: true, throwIfNoEntry: false });
    return stats ? `${stats.ino} ${stats.size} ${stats.mtimeNs}` : '';
  },
  requireAccess: (path, access) => fs.accessSync(path, access === 'read' ? fs.constants.R_OK : fs.constants.W_OK),
  hasAccessList: (path) => {
    if (process.platform === 'win32') return false;
    // Node cannot read the list.
    const { spawnSync } = process.getBuiltinModule('node:child_process');
    const options = process.platform === 'darwin' ? '-ldne' : '-ldn';
    return showsAccessList(spawnSync('/bin/ls', [options, '--', path], { encoding: 'utf8', env: {} }).stdout ?? '');
  },

  read: (path) => fs.readFileSync(path),
  readText: (path) => fs.readFileSync(path, 'utf8'),
  write: (path, content, { mode = 0o666, ifExists } = {}) =>
    fs.writeFileSync(path, content, { mode, flag: writeFlags[ifExists ?? 'replace'] }),
  open: (path, purpose, mode) => openFile(fs.openSync(path, openFlags[purpose], mode)),
  copy: (from, to) => fs.copyFileSync(from, to),
  rename: (from, to) => fs.renameSync(from, to),
  placeNew,
  remove: (path) => fs.unlinkSync(path),
  removeIfExists: (path) => removeIfExists(path),

  list: (folder, options) => fs.readdirSync(folder, { ...options, encoding: 'utf8' }),
  makeFolder: (path, options) => void fs.mkdirSync(path, options),
  makeUniqueFolder: (prefix) => fs.mkdtempSync(prefix),
  removeEmptyFolder: (path) => fs.rmdirSync(path),
  removeTree: (path) => removeTree(path),
  watch: (folder, onChange, onError) => {
    // On macOS, Node watches a folder with FSEvents. That may report a write only when the writer closes the file,
    // and a producer keeps its journal open.
    if (process.platform === 'darwin')
      throw Object.assign(new Error('changes are not reported in time'), { code: 'ENOTSUP' });
    return fs.watch(folder, { persistent: false }, onChange).on('error', onError);
  },

  makeLink: (target, path) => fs.symlinkSync(target, path),
  readLink: (path) => fs.readlinkSync(path),
  realPath: (path) => fs.realpathSync(path),

  canRemoveOpenFiles: true,
  // WSL shows Windows drives with all permissions for everyone, although only one person uses them.
  get showsTrueModes() {
    return !/microsoft/i.test(release());
  },
};

function openFile(descriptor: number): OpenFile {
  return {
    read: (into, position) => fs.readSync(descriptor, into, 0, into.length, position ?? null),
    write: (bytes, position) => {
      for (let at = 0; at < bytes.length; ) {
        at += fs.writeSync(descriptor, bytes, at, bytes.length - at, position === undefined ? null : position + at);
      }
    },
    setMode: (mode) => fs.fchmodSync(descriptor, mode),
    setOwner: (uid, gid) => fs.fchownSync(descriptor, uid, gid),
    sync: () => fs.fsyncSync(descriptor),
    close: () => fs.closeSync(descriptor),
  };
}

/** The errors of a file system without hard links, such as some shared folders of virtual machines. */
const noHardLinks: readonly unknown[] = ['EPERM', 'ENOTSUP', 'ENOSYS'];

/** Makes a hard link, because a rename would replace a file that another process has just created. */
function placeNew(draft: string, path: string): void {
  try {
    fs.linkSync(draft, path);
  } catch (error) {
    if (!noHardLinks.includes((error as NodeJS.ErrnoException).code)) throw error;
    if (nodeFiles.entryIfExists(path)) throw Object.assign(error as Error, { code: 'EEXIST' });
    fs.renameSync(draft, path);
  }
}

/** ls prints a plus after the mode. On macOS, an @ for other attributes hides it, and -e adds the list's entries. */
export const showsAccessList = (listing: string): boolean => listing[10] === '+' || /\n 0: /.test(listing);
