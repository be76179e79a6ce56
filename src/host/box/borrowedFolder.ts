import { unlessFailed } from '../../base/unlessFailed';
import { relativePath } from '../files/relativePath';
import type { Host } from '../host';
import type { SystemError } from '../interfaces/files';
import { systemError } from '../memory/systemError';
import type { Project } from './project';

/** A script has at least this many folders above its own, so that its path is the same in most projects. */
const minLevels = 5;
const maxLinkHops = 40;

/** One of the user's files, folders or links, or a folder of the box on the way to one. */
export interface Entry {
  readonly kind: 'file' | 'folder' | 'link';
  /** The user's path. */
  readonly source?: string;
  /** Of a link: an absolute path in the box. */
  readonly target?: string;
  /** The box's disk has it. A copied folder still lacks the entries that the script has not changed. */
  isCopied: boolean;
  /** The entries that have been looked up. Undefined stands for a hidden or removed one. */
  readonly children: Map<string, Entry | undefined>;
  /** The names in the user's folder, once they have been read. */
  names?: ReadonlySet<string>;
  /** The fixed name of the next folder on the way to the script, which its real name leads to as well. */
  readonly way?: { readonly name: string; readonly realName: string };
}

/** What a path of the box leads to. */
export interface Spot {
  /** Without symbolic links before its last name. */
  readonly path: string;
  /** Undefined if only the box's disk can have something there. */
  readonly entry: Entry | undefined;
  /** Undefined for the box's folder, and for a path outside it. */
  readonly parent: Spot | undefined;
}

const ownFolder = (): Entry => ({ kind: 'folder', isCopied: true, children: new Map() });

/**
 * A user's project inside a box's folder. The user's files are only read, in place. The box's disk gets an entry when
 * the script changes it, so a big project costs nothing. `BorrowedFiles` makes a file system of this.
 */
export class BorrowedFolder {
  /** The way from `top` to the script's folder. Its names are fixed, so that no output has the real ones. */
  readonly way: string;
  /** The user's files that the script has named. */
  readonly usedFiles = new Set<string>();
  /** The first of the user's files that the script has named, and may not see. */
  unseenFile: string | undefined;
  /** The first file that could not be copied, as on a full disk. */
  failure: { readonly file: string; readonly error: SystemError } | undefined;
  /** Until the script makes a link, no path needs a look at the box's disk. */
  hasOwnLinks = false;
  private readonly root: Spot;
  /** The script's folder in the box. */
  private readonly folder: string;

  /**
   * @param host has the user's files
   * @param boxFolder has no symbolic links yet
   * @param top a new folder in `boxFolder`
   */
  constructor(
    readonly host: Pick<Host, 'files' | 'paths'>,
    readonly project: Project,
    boxFolder: string,
    top: string,
  ) {
    const { files, paths } = host;
    const depth = relativePath(paths, project.top, project.folder).split(paths.sep).length;
    const levels = Math.max(minLevels, depth);
    const nameAt = (level: number) => (level === 0 ? 'here' : `up${level}`);
    this.way = Array.from({ length: levels + 1 }, (_, at) => nameAt(levels - at)).join('/');
    this.folder = paths.join(top, this.way);
    files.makeFolder(this.folder, { recursive: true });
    this.root = { path: boxFolder, entry: ownFolder(), parent: undefined };
    let entry: Entry = { ...ownFolder(), source: project.folder };
    for (let level = 0; level < levels; level++) {
      const way = { name: nameAt(level), realName: paths.basename(entry.source!) };
      const source = paths.dirname(entry.source!);
      entry = { ...ownFolder(), source, way, children: new Map([[way.name, entry]]) };
    }
    this.put(this.find(paths.join(top, nameAt(levels)), 'link'), entry);
  }

  /** @param wanted what counts if the last name is a symbolic link. @throws SystemError for a loop of links */
  find(path: string, wanted: 'link' | 'target', hops = 0): Spot {
    const { paths } = this.host;
    if (!path.startsWith(this.root.path + paths.sep)) return { path, entry: undefined, parent: undefined };
    if (hops > maxLinkHops) throw systemError('ELOOP', 'open');
    const names = path
      .slice(this.root.path.length)
      .split(paths.sep)
      .filter((name) => name !== '');
    let spot = this.root;
    for (const [at, name] of names.entries()) {
      const folder = spot.path;
      spot = this.step(spot, name);
      const target = wanted === 'target' || at < names.length - 1 ? this.targetAt(spot) : undefined;
      if (target !== undefined)
        return this.find(paths.resolve(folder, target, ...names.slice(at + 1)), wanted, hops + 1);
    }
    if (spot.entry?.kind === 'file') this.usedFiles.add(spot.entry.source!);
    return spot;
  }

  /** The user's file for a path in the box. Undefined if the script has made the file itself. */
  sourceOf(path: string): string | undefined {
    return unlessFailed(() => this.find(path, 'target').entry?.source);
  }

  /** The names that the box's disk lacks in a folder. */
  uncopiedNames({ entry }: Spot): readonly string[] {
    if (entry?.kind !== 'folder') return [];
    const names = new Set([...this.namesIn(entry), ...entry.children.keys()]);
    return [...names].filter((name) => name !== entry.way?.realName && this.childOf(entry, name)?.isCopied === false);
  }

  /** Puts an entry at a spot, or removes the one that is there. */
  put({ parent, path }: Spot, entry: Entry | undefined): void {
    if (!parent || (!parent.entry && !entry)) return;
    const folder = parent.entry ?? ownFolder();
    if (!parent.entry) this.put(parent, folder);
    folder.children.set(this.host.paths.basename(path), entry);
  }

  private step(parent: Spot, typedName: string): Spot {
    const { paths } = this.host;
    const folder = parent.entry;
    if (folder?.kind !== 'folder') return { path: parent.path + paths.sep + typedName, entry: undefined, parent };
    const listedName = this.spellingIn(folder, typedName);
    const name = listedName === folder.way?.realName ? folder.way.name : listedName;
    const entry = this.childOf(folder, name);
    if (!entry && folder.names?.has(name) && !this.project.isOurs(name)) {
      const source = paths.join(folder.source!, name);
      const real = unlessFailed(() => this.host.files.realPath(source));
      if (real !== undefined && !this.realPathIfSeen(source)) this.unseenFile ??= real;
    }
    return { path: parent.path + paths.sep + name, entry, parent };
  }

  /** macOS and Windows accept other spellings of a name. Only the listed one shows whether it is hidden. */
  private spellingIn(folder: Entry, name: string): string {
    const { files, paths } = this.host;
    if (folder.source === undefined || folder.children.has(name) || this.namesIn(folder).has(name)) return name;
    if (!files.exists(paths.join(folder.source, name))) return name;
    const folded = (text: string) => text.normalize().toLowerCase();
    return [...this.namesIn(folder)].find((each) => folded(each) === folded(name)) ?? name;
  }

  private namesIn(folder: Entry): ReadonlySet<string> {
    const { source } = folder;
    folder.names ??= new Set(source === undefined ? [] : unlessFailed(() => this.host.files.list(source)));
    return folder.names;
  }

  private childOf(folder: Entry, name: string): Entry | undefined {
    if (!folder.children.has(name) && this.namesIn(folder).has(name))
      folder.children.set(name, this.entryFor(this.host.paths.join(folder.source!, name)));
    return folder.children.get(name);
  }

  /** Undefined for what the script may not see, and for a device, a pipe or a socket. */
  private entryFor(source: string): Entry | undefined {
    const { files, paths } = this.host;
    const status = this.project.includes(source) ? unlessFailed(() => files.entryIfExists(source)) : undefined;
    const facts = { source, isCopied: false, children: new Map() };
    if (status?.isFile()) return { ...facts, kind: 'file' };
    if (status?.isDirectory()) return { ...facts, kind: 'folder' };
    const target = status?.isSymbolicLink() ? this.realPathIfSeen(source) : undefined;
    if (target === undefined) return undefined;
    return {
      ...facts,
      kind: 'link',
      target: paths.join(this.folder, relativePath(paths, this.project.folder, target)),
    };
  }

  private realPathIfSeen(source: string): string | undefined {
    const real = this.project.includes(source) ? unlessFailed(() => this.host.files.realPath(source)) : undefined;
    return real !== undefined && this.project.includes(real) ? real : undefined;
  }

  private targetAt({ path, entry }: Spot): string | undefined {
    if (entry || !this.hasOwnLinks) return entry?.target;
    const { files } = this.host;
    return unlessFailed(() => (files.entryIfExists(path)?.isSymbolicLink() ? files.readLink(path) : undefined));
  }
}
