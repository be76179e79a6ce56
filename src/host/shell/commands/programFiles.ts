import type { FileContent, FsStat, IFileSystem } from 'just-bash/browser';
import { toBytes, toText } from '../../../base/bytes';
import { useAndClose } from '../../../base/useAndClose';
import type { FileStatus } from '../../interfaces/files';
import type { Context } from '../context';
import { hostPath, rootedPath } from '../shellPaths';
import { VisibleFiles } from '../visibleFiles';

type EncodingOption = Parameters<IFileSystem['readFile']>[1];

const deviceStatus: FsStat = {
  isFile: true,
  isDirectory: false,
  isSymbolicLink: false,
  mode: 0o666,
  size: 0,
  mtime: new Date(0),
};

const isDevice = (path: string): boolean => path === '/dev/null' || path === '/dev/stdin';

function encodingOf(option: EncodingOption): 'latin1' | 'utf8' {
  const name = typeof option === 'string' ? option : option?.encoding;
  return name === 'binary' || name === 'latin1' ? 'latin1' : 'utf8';
}

function statOf(status: FileStatus, dateOf: (timeMs: number) => Date): FsStat {
  const { mode, size, mtimeMs, dev, ino } = status;
  const kind = { isFile: status.isFile(), isDirectory: status.isDirectory(), isSymbolicLink: status.isSymbolicLink() };
  // A simulated file has no inode. `find` would take equal numbers for the same file.
  return { ...kind, mode: mode & 0o7777, size, mtime: dateOf(mtimeMs), ...(ino !== 0 && { dev, ino }) };
}

/** Lets a time limit and Ctrl-C end a long search. `find` asks for many files at once, but a task has only one wait. */
function sharedBreaks({ task }: Context): () => Promise<void> {
  let running: Promise<void> | undefined;
  return () => {
    // After a signal the failed break stays, so that the program's remaining questions fail at once.
    running ??= task.takeBreak().then(() => {
      running = undefined;
    });
    return running;
  };
}

async function copyTree(context: Context, visible: VisibleFiles, from: string, to: string): Promise<void> {
  const { files, paths } = context.state.system;
  await context.task.takeBreak();
  if (!visible.status(from).isDirectory()) {
    if (files.exists(from)) files.copy(from, to);
    else files.write(to, visible.read(from));
    return;
  }
  const names = visible.list(from);
  files.makeFolder(to, { recursive: true });
  for (const name of names) {
    const [source, target] = [paths.join(from, name), paths.join(to, name)];
    if (files.entryIfExists(source)?.isSymbolicLink()) files.makeLink(files.readLink(source), target);
    else await copyTree(context, visible, source, target);
  }
}

/**
 * The host's files and the simulated disks, as the programs of just-bash use them.
 * @param readInput gives the content of /dev/stdin
 */
export function programFiles(
  context: Context,
  readInput: () => Uint8Array,
  dateOf: (timeMs: number) => Date,
): IFileSystem {
  const { system, folder } = context.state;
  const visible = new VisibleFiles(context);
  const { files } = system;
  const at = (path: string) => hostPath({ system, folder }, path);
  const entry = (path: string) => files.entryIfExists(at(path)) ?? visible.status(at(path));
  const read = (path: string) => {
    if (path === '/dev/stdin') return readInput();
    return path === '/dev/null' ? new Uint8Array() : visible.read(at(path));
  };
  const write = (path: string, content: FileContent, option: EncodingOption, append: boolean) => {
    const bytes = typeof content === 'string' ? toBytes(content, encodingOf(option)) : content;
    if (!isDevice(path)) files.write(at(path), bytes, append ? { ifExists: 'append' } : {});
  };
  const takeBreak = sharedBreaks(context);
  const afterBreak = <T>(ask: () => T) => takeBreak().then(ask);
  return {
    resolvePath: (base, path) =>
      isDevice(path) ? path : rootedPath(system, hostPath({ system, folder: at(base) }, path)),
    readFile: async (path, option) => toText(read(path), encodingOf(option)),
    readFileBuffer: async (path) => read(path),
    writeFile: async (path, content, option) => write(path, content, option, false),
    appendFile: async (path, content, option) => write(path, content, option, true),
    exists: async (path) => isDevice(path) || visible.exists(at(path)),
    stat: (path) => afterBreak(() => (isDevice(path) ? deviceStatus : statOf(visible.status(at(path)), dateOf))),
    lstat: (path) => afterBreak(() => (isDevice(path) ? deviceStatus : statOf(entry(path), dateOf))),
    mkdir: async (path, options) => files.makeFolder(at(path), options?.recursive ? { recursive: true } : {}),
    readdir: (path) => afterBreak(() => visible.list(at(path)).toSorted()),
    rm: async (path, options) => {
      if (options?.force && !files.entryIfExists(at(path))) return;
      if (!entry(path).isDirectory()) files.remove(at(path));
      else if (options?.recursive) files.removeTree(at(path));
      else files.removeEmptyFolder(at(path));
    },
    cp: async (from, to) =>
      isDevice(from) ? files.write(at(to), read(from)) : copyTree(context, visible, at(from), at(to)),
    mv: async (from, to) => files.rename(at(from), at(to)),
    chmod: async (path, mode) => useAndClose(files.open(at(path), 'read'), (file) => file.setMode(mode)),
    symlink: async (target, path) => files.makeLink(target, at(path)),
    link: () => Promise.reject(new Error('this shell makes only symbolic links')),
    readlink: async (path) => files.readLink(at(path)),
    realpath: async (path) =>
      rootedPath(system, visible.simulatedStatus(at(path)) ? at(path) : files.realPath(at(path))),
    // The host cannot set the time of a file.
    utimes: async () => undefined,
    // A list of all files is used only for wildcards, and the shell has already expanded those.
    getAllPaths: () => [],
  };
}
