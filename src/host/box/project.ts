import { unlessFailed } from '../../base/unlessFailed';
import type { Host } from '../host';
import { isIn } from './reach';

const gitFolderName = '.git';
/** Windows and macOS hide these two folders of a user without a dot. */
const hiddenInHome = /^(?:\.|AppData$|Library$)/;

/** Decides which of the user's files a tested script may see. Its paths are absolute, without symbolic links. */
export class Project {
  /** The script's own folder. */
  readonly folder: string;
  /** The Git work tree, or else the working directory if the script is below it, or else the script's folder. */
  readonly top: string;
  private readonly openFolders = new Map<string, boolean>();

  /** @param isOurs selects the names of kafka-lab's own folders, which are no part of a project */
  constructor(
    private readonly host: Pick<Host, 'files' | 'paths' | 'user'>,
    scriptFolder: string,
    workingFolder: string,
    readonly isOurs: (name: string) => boolean,
  ) {
    const { files, paths } = host;
    this.folder = files.realPath(scriptFolder);
    const working = unlessFailed(() => files.realPath(workingFolder));
    const isBelowWorking = working !== undefined && isIn(this.folder, working, paths.sep);
    this.top = this.workTreeOf(this.folder) ?? (isBelowWorking ? working : this.folder);
  }

  /** The path need not exist. */
  includes(path: string): boolean {
    const { paths } = this.host;
    if (path === this.top) return true;
    return isIn(path, this.top, paths.sep) && this.isOpen(paths.dirname(path)) && !this.isHidden(path);
  }

  /** Whether two paths lead to the same file or folder. They may have links, and another case. */
  isSame(one: string, other: string): boolean {
    const [first, second] = [one, other].map((path) => unlessFailed(() => this.host.files.status(path)));
    return first !== undefined && first.dev === second?.dev && first.ino === second.ino;
  }

  private workTreeOf(folder: string): string | undefined {
    const { files, paths } = this.host;
    if (files.exists(paths.join(folder, gitFolderName))) return folder;
    return paths.dirname(folder) === folder ? undefined : this.workTreeOf(paths.dirname(folder));
  }

  private isOpen(folder: string): boolean {
    if (!this.openFolders.has(folder)) this.openFolders.set(folder, this.includes(folder) && !this.isProc(folder));
    return this.openFolders.get(folder)!;
  }

  private isHidden(path: string): boolean {
    const { paths, user } = this.host;
    const name = paths.basename(path);
    if (name.toLowerCase() === gitFolderName) return true;
    if (isIn(this.folder, path, paths.sep)) return false;
    return this.isOurs(name) || (hiddenInHome.test(name) && this.isSame(paths.dirname(path), user.homeFolder));
  }

  /** Linux can mount /proc at any folder, so only the content shows what it is. */
  private isProc(folder: string): boolean {
    const { files, paths } = this.host;
    const hasOwnProcess = unlessFailed(() => files.entryIfExists(paths.join(folder, 'self'))?.isSymbolicLink());
    return hasOwnProcess === true && ['meminfo', 'self/environ'].some((name) => files.exists(paths.join(folder, name)));
  }
}
