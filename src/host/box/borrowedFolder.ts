import { unlessFailed } from '../../base/unlessFailed';
import type { Host } from '../host';

/** The names of the folders on the way to a borrowed one. They are fixed, so that no output has the real ones. */
const ownNames = ['up5', 'up4', 'up3', 'up2', 'up1', 'here'];

/** A copy for other programs gets links to these folders, and to what lies beyond these limits. */
const linkedNames = ['node_modules', '.git'];
const maxCopiedEntries = 5000;
const maxCopiedBytes = 200_000_000;
const maxScannedBytes = 100_000;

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
    return names.reduce((folder, name) => (name === '' ? folder + sep : this.fetchEntry(folder, name)), this.top);
  }

  /** Call it before a folder is listed, or with `isDeep` before it is moved. */
  fetchContent(path: string, isDeep: boolean): void {
    const folder = this.host.paths.resolve(path);
    for (const name of this.namesIn(folder)) {
      const entry = this.fetchEntry(folder, name);
      if (isDeep) this.fetchContent(entry, isDeep);
    }
  }

  /** Call it when a folder is removed with its content. */
  forget(path: string): void {
    const { paths } = this.host;
    const folder = paths.resolve(path) + paths.sep;
    for (const copy of this.sources.keys()) if ((copy + paths.sep).startsWith(folder)) this.sources.delete(copy);
  }

  /**
   * Prepares the copy for programs, which cannot call `fetch`. It copies the folder itself, what a script names in the
   * folders above, and each folder that the script reaches with `..`. All other entries become links.
   */
  fetchForPrograms(script: string): void {
    const { files, paths } = this.host;
    const left = { entries: maxCopiedEntries, bytes: maxCopiedBytes };
    let scripts = script;
    const copy = (folder: string, names: readonly string[]): void => {
      const queue = names.map((name) => [folder, name] as const);
      for (const [parent, name] of queue) {
        const status = unlessFailed(() => files.status(paths.join(this.sources.get(parent)!, name)));
        if (!status || linkedNames.includes(name) || left.entries <= 0 || status.size > left.bytes) continue;
        if (this.fetched.has(paths.join(parent, name))) continue;
        [left.entries, left.bytes] = [left.entries - 1, left.bytes - status.size];
        const entry = this.fetchEntry(parent, name);
        for (const inner of this.namesIn(entry)) queue.push([entry, inner]);
        const isScript = name.endsWith('.sh') && status.isFile() && status.size < maxScannedBytes;
        if (isScript) scripts += `\n${unlessFailed(() => files.readText(entry)) ?? ''}`;
      }
    };
    copy(this.folder, this.namesIn(this.folder));
    // A name such as usr in the root folder is part of an absolute path.
    const above = [...this.sources].filter(
      ([path, real]) => path.length < this.folder.length && real !== paths.dirname(real),
    );
    // A copied script may name further files.
    for (let scanned = ''; scanned !== scripts; ) {
      scanned = scripts;
      for (const [folder] of above)
        copy(
          folder,
          this.namesIn(folder).filter((name) => hasName(scanned, name)),
        );
    }
    // A pattern or a variable can stand for any entry there. These come last, because they may use up the limits.
    for (const [folder] of above.slice(0, levelsUpIn(scripts))) copy(folder, this.namesIn(folder));
    this.linkTheRest();
  }

  private linkTheRest(): void {
    const { files, paths } = this.host;
    for (const [path, copy] of this.aliases) unlessFailed(() => files.makeLink(copy, path));
    for (const [folder, source] of this.sources) {
      for (const name of this.namesIn(folder)) {
        const path = paths.join(folder, name);
        if (!this.fetched.has(path)) unlessFailed(() => files.makeLink(paths.join(source, name), path));
      }
    }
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
    unlessFailed(() => {
      const status = files.statusIfExists(real);
      if (status?.isDirectory()) {
        files.makeFolder(path);
        this.sources.set(path, real);
      } else if (status?.isFile()) {
        files.write(path, files.read(real), { mode: (status.mode & 0o777) | 0o600, ifExists: 'fail' });
        this.copiedFiles.push(real);
      }
    });
    return path;
  }
}

/** How far a script can reach upwards: by all its changes of the folder, and from there by its longest other path. */
function levelsUpIn(script: string): number {
  let [entered, longest] = [0, 0];
  for (const command of script.split(/[\n;&|]/)) {
    // `{1..3}` and `...` are no paths.
    for (const path of command.match(/(?<![\w.])\.\.(?:\/\.\.)*(?![\w.])/g) ?? []) {
      const levels = path.split('/').length;
      if (/\b(?:cd|pushd)\s/.test(command)) entered += levels;
      else longest = Math.max(longest, levels);
    }
  }
  return entered + longest;
}

/** Whether a text has a file's name, and not only a longer one that contains it. */
export function hasName(text: string, name: string): boolean {
  const parts = text.split(name);
  return parts.some((after, at) => at > 0 && !/[\w.-]$/.test(parts[at - 1]!.slice(-1)) && !/^[\w.-]/.test(after));
}
