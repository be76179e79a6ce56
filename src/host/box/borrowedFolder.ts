import { unlessFailed } from '../../base/unlessFailed';
import { relativePath } from '../files/relativePath';
import type { Host } from '../host';
import type { SystemError } from '../interfaces/files';

/** The names of the folders on the way to a borrowed one. They are fixed, so that no output has the real ones. */
const ownNames = ['up5', 'up4', 'up3', 'up2', 'up1', 'here'];

/**
 * A private copy of a user's folder and of the folders above it. An entry is copied when it is first used, so the copy
 * costs nothing in a big project. The user's files are only read.
 */
export class BorrowedFolder {
  /** The way from `top` to the copy of the folder itself. */
  static readonly way = ownNames.join('/');
  /** The real path of that copy. */
  readonly folder: string;
  /** The user's files that have been copied. */
  readonly copiedFiles: string[] = [];
  /** The user's folder for each copied one. */
  private readonly sources = new Map<string, string>();
  /** The copy of a folder on the way, by the path that its real name gives it. */
  private readonly aliases = new Map<string, string>();
  /** Each path is copied only once, so a file that the script has removed stays away. */
  private readonly fetched = new Set<string>();
  /** The target of each copied symbolic link. It is an absolute path inside the copy, so a box can rely on it. */
  private readonly links = new Map<string, string>();
  /** The first entry that could not be copied, as on a full disk. The script would take it for missing. */
  failure: { readonly file: string; readonly error: SystemError } | undefined;

  /**
   * @param top a real folder for the copy
   * @param source an absolute path
   * @param isHidden selects the names that the copy lacks
   */
  constructor(
    private readonly host: Pick<Host, 'files' | 'paths'>,
    private readonly top: string,
    source: string,
    private readonly isHidden: (name: string) => boolean,
  ) {
    const { files, paths } = host;
    this.folder = paths.join(top, ...ownNames);
    files.makeFolder(this.folder, { recursive: true });
    for (let [copy, real] = [this.folder, source]; copy !== top; ) {
      this.sources.set(copy, real);
      this.fetched.add(copy);
      const [parent, name] = [paths.dirname(copy), paths.basename(real)];
      if (name !== '') this.aliases.set(paths.join(parent, name), copy);
      [copy, real] = [parent, paths.dirname(real)];
    }
  }

  /** Copies what a real path needs, and returns the path to use. */
  fetch(path: string): string {
    const { sep } = this.host.paths;
    if (!path.startsWith(this.top + sep)) return path;
    const names = path.slice(this.top.length + 1).split(sep);
    return names.reduce(
      (folder, name) => (name === '' ? folder + sep : this.fetchEntry(this.behindLink(folder), name)),
      this.top,
    );
  }

  /** Call it before a folder is listed, or with `isDeep` before it is moved. */
  fetchContent(path: string, isDeep: boolean): void {
    const folder = this.behindLink(this.host.paths.resolve(path));
    for (const name of this.namesIn(folder)) {
      const entry = this.fetchEntry(folder, name);
      if (isDeep && !this.links.has(entry)) this.fetchContent(entry, isDeep);
    }
  }

  /** The user's file for the real path of its copy. Undefined if the script has made the file itself. */
  sourceOf(path: string): string | undefined {
    const { paths } = this.host;
    const copy = this.behindLink(this.fetch(path));
    const folder = this.sources.get(paths.dirname(copy));
    const source = folder === undefined ? undefined : paths.join(folder, paths.basename(copy));
    return source !== undefined && this.copiedFiles.includes(source) ? source : undefined;
  }

  /** Call it when a folder is removed with its content. */
  forget(path: string): void {
    const { paths } = this.host;
    const folder = paths.resolve(path) + paths.sep;
    for (const copy of this.sources.keys()) if ((copy + paths.sep).startsWith(folder)) this.sources.delete(copy);
  }

  private namesIn(folder: string): readonly string[] {
    const { files, paths } = this.host;
    const source = this.sources.get(folder);
    const names = source === undefined ? [] : (unlessFailed(() => files.list(source)) ?? []);
    return names.filter((name) => !this.isHidden(name) && !this.aliases.has(paths.join(folder, name)));
  }

  private fetchEntry(folder: string, name: string): string {
    const { files, paths } = this.host;
    const path = paths.join(folder, name);
    const source = this.sources.get(folder);
    if (source === undefined || this.fetched.has(path) || this.isHidden(name)) return path;
    const alias = this.aliases.get(path);
    if (alias !== undefined) return alias;
    this.fetched.add(path);
    const real = paths.join(source, name);
    // An entry that the user cannot read counts as missing.
    const status = unlessFailed(() => files.statusIfExists(real));
    const target = status && this.linkTargetOf(path, real);
    const bytes = target === undefined && status?.isFile() ? unlessFailed(() => files.read(real)) : undefined;
    try {
      if (target !== undefined) {
        files.makeLink(target, path);
        this.links.set(path, target);
      } else if (status?.isDirectory()) {
        files.makeFolder(path);
        this.sources.set(path, real);
      } else if (bytes) {
        files.write(path, bytes, { mode: (status!.mode & 0o777) | 0o600, ifExists: 'fail' });
        this.copiedFiles.push(real);
      }
    } catch (error) {
      this.failure ??= { file: real, error: error as SystemError };
      unlessFailed(() => files.removeIfExists(path));
    }
    return path;
  }

  /** Where the copy of a symbolic link leads. Undefined for another entry, and for a link that leaves the copy. */
  private linkTargetOf(path: string, real: string): string | undefined {
    const { files, paths } = this.host;
    // On Windows, a link needs a special right.
    if (paths.sep !== '/' || !unlessFailed(() => files.entryIfExists(real)?.isSymbolicLink())) return undefined;
    const way = relativePath(paths, files.realPath(paths.dirname(real)), files.realPath(real));
    const target = paths.resolve(paths.dirname(path), way);
    const copy = target.startsWith(this.top + paths.sep) ? this.fetch(target) : undefined;
    // Inside a folder that is the copy of a link, the same way may lead to another file.
    const source = copy === undefined ? undefined : (this.sources.get(copy) ?? this.sourceOf(copy));
    return source !== undefined && files.realPath(source) === files.realPath(real) ? copy : undefined;
  }

  /** The folder to which a copied link leads, unless the script has replaced the link. */
  private behindLink(path: string): string {
    const target = this.links.get(path);
    return target !== undefined && unlessFailed(() => this.host.files.readLink(path)) === target ? target : path;
  }
}
