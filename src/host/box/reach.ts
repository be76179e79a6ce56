import { unlessFailed } from '../../base/unlessFailed';
import type { Host } from '../host';

/** A folder outside the box, of which the box may use some entries. */
export interface LentFolder {
  /** An absolute path without symbolic links. */
  readonly path: string;
  /** Whether the box may use the entry with this name, and everything below it. */
  readonly includes: (name: string) => boolean;
}

/**
 * Where a path leads. 'own' is below the box's folder, and 'lent' is an entry of the lent folder. 'top' is one of these
 * two folders, which the box cannot remove or replace. 'package' is data of kafka-lab, which the box can only read.
 */
export type Area = 'own' | 'lent' | 'top' | 'package' | 'outside';

/** What the commands of kafka-lab read from their package. A checkout has more, such as its user's clusters. */
export const packageData = ['fixtures', 'docs', 'package.json', 'dist/jq.wasm', 'dist/page.js', 'dist/page.css'];

/** Whether a path is the folder itself, or below it. */
export const isIn = (path: string, folder: string, sep: string): boolean =>
  path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);

/** Decides which paths a box can reach. It never touches a file outside. */
export class Reach {
  private readonly readable: readonly string[];

  /** @param folder an absolute path without symbolic links */
  constructor(
    private readonly outer: Pick<Host, 'files' | 'paths' | 'packageFolder'>,
    readonly folder: string,
    private readonly lent: LentFolder | undefined,
  ) {
    this.readable = [...packageData.map((name) => outer.paths.resolve(outer.packageFolder, name)), '/dev/null'];
  }

  /** @param path an absolute path without `..` */
  areaOf(path: string): Area {
    const { folder, lent } = this;
    if (path === folder || path === lent?.path) return 'top';
    if (this.isBelow(path, folder)) return 'own';
    if (lent && this.isBelow(path, lent.path)) return this.isLent(path, lent) ? 'lent' : 'outside';
    return this.readable.some((each) => path === each || this.isBelow(path, each)) ? 'package' : 'outside';
  }

  /** Whether the path is a folder above the box's own or the lent one. */
  leadsToTop(path: string): boolean {
    return [this.folder, this.lent?.path ?? ''].some((top) => this.isBelow(top, path));
  }

  private isBelow(path: string, folder: string): boolean {
    const { sep } = this.outer.paths;
    return path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
  }

  /** The box has not made the links in the lent folder, so they may lead anywhere. */
  private isLent(path: string, lent: LentFolder): boolean {
    const { files, paths } = this.outer;
    const names = path.slice(lent.path.length + 1).split(paths.sep);
    if (!lent.includes(names[0]!)) return false;
    let partial = lent.path;
    for (const name of names) {
      partial = paths.join(partial, name);
      if (unlessFailed(() => files.entryIfExists(partial)?.isSymbolicLink())) return false;
    }
    return true;
  }
}
