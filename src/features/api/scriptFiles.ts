import { readFileFromDisk } from '../../host/files/wholeText';
import { currentHost, fileSystem } from '../../host/host';
import type { FileSystem } from '../../host/interfaces/files';
import type { ShellSystem } from '../../host/interfaces/shell';
import { posixPaths } from '../../host/memory/posixPaths';
import { join } from '../../host/paths';
import { absolutePath, currentCommand } from '../../host/process/commandState';

/** The user of `cluster.shell`. A script starts in its home folder. */
export const scriptUser = { id: undefined, name: 'learner', homeFolder: '/home/learner', tempFolder: '/tmp' } as const;
const scriptProcessId = 1000;

/** The files of `cluster.shell`. A script sees one folder as `/`, so its paths are the same on every system. */
export class ScriptFiles {
  readonly root: string;
  readonly system: ShellSystem;

  /** @param clusterFolder the cluster's temporary folder */
  constructor(private readonly clusterFolder: string) {
    this.root = join(clusterFolder, 'files');
    const files = this.filesBelowRoot();
    this.system = { files, paths: posixPaths, user: scriptUser, processes: { ownId: scriptProcessId } };
  }

  /** The computer's path for a path of a script. */
  realPath(path: string): string {
    return join(this.root, posixPaths.resolve(scriptUser.homeFolder, path));
  }

  /** Reads a file for a tool of a script. */
  readonly readInScript = (path: string): Uint8Array => readFileFromDisk(this.insideRoot(absolutePath(path)));

  /** Reads a file for `run`: the test's file, or else the script's file with this path. */
  readonly readInRun = (path: string): Uint8Array => {
    const absolute = absolutePath(path);
    const prefix = currentCommand().folder + currentHost().paths.sep;
    const ofScript = absolute.startsWith(prefix)
      ? this.realPath(absolute.slice(prefix.length))
      : this.insideRoot(absolute);
    return readFileFromDisk(!fileSystem().exists(absolute) && fileSystem().exists(ofScript) ? ofScript : path);
  };

  /** kafka-lab also reads its own files. Windows puts a drive before a path such as /tmp/plan.json. */
  private insideRoot(absolute: string): string {
    const { packageFolder, paths } = currentHost();
    const ownFolders = [this.clusterFolder, join(packageFolder, 'fixtures')];
    return ownFolders.some((each) => absolute.startsWith(each + paths.sep))
      ? absolute
      : join(this.root, absolute.replace(/^[a-z]:/i, ''));
  }

  private shownPath(real: string): string {
    if (!real.startsWith(this.root)) return real;
    return real.slice(this.root.length).replaceAll(currentHost().paths.sep, '/') || '/';
  }

  private filesBelowRoot(): FileSystem {
    const files = fileSystem();
    const real = (path: string) => this.realPath(path);
    const withSlashes = (path: string) => path.replaceAll(currentHost().paths.sep, '/');
    return {
      canRemoveOpenFiles: files.canRemoveOpenFiles,
      showsTrueModes: false,
      status: (path) => files.status(real(path)),
      statusIfExists: (path) => files.statusIfExists(real(path)),
      entryIfExists: (path) => files.entryIfExists(real(path)),
      exists: (path) => files.exists(real(path)),
      changeMark: (path) => files.changeMark(real(path)),
      requireAccess: (path, access) => files.requireAccess(real(path), access),
      read: (path) => files.read(real(path)),
      readText: (path) => files.readText(real(path)),
      write: (path, content, options) => files.write(real(path), content, options),
      open: (path, purpose, mode) => files.open(real(path), purpose, mode),
      copy: (from, to) => files.copy(real(from), real(to)),
      rename: (from, to) => files.rename(real(from), real(to)),
      placeNew: (draft, path) => files.placeNew(real(draft), real(path)),
      remove: (path) => files.remove(real(path)),
      removeIfExists: (path) => files.removeIfExists(real(path)),
      list: (folder, options) => files.list(real(folder), options).map(withSlashes).sort(),
      makeFolder: (path, options) => files.makeFolder(real(path), options),
      makeUniqueFolder: (prefix) => this.shownPath(files.makeUniqueFolder(real(prefix))),
      removeEmptyFolder: (path) => files.removeEmptyFolder(real(path)),
      removeTree: (path) => files.removeTree(real(path)),
      watch: (folder, onChange, onError) => files.watch(real(folder), onChange, onError),
      makeLink: (target, path) => files.makeLink(posixPaths.isAbsolute(target) ? real(target) : target, real(path)),
      readLink: (path) => this.shownPath(files.readLink(real(path))),
      realPath: (path) => this.shownPath(files.realPath(real(path))),
    };
  }
}
