import type { Host } from '../host';
import { posixPaths } from '../memory/posixPaths';
import { systemError } from '../memory/systemError';
import type { BorrowedFiles } from './borrowedFiles';
import { isIn, packageData } from './reach';

/** Where the files of a simulated computer really are. */
export interface Layout {
  /** HOME and the first working directory, as the scripts see it. */
  readonly home: string;
  /** The real folders by the paths at which the scripts see them. One path is `/`. */
  readonly mounts: Readonly<Record<string, string>>;
  /** A path outside the script's own folders is only missing. Otherwise a box refuses it as one of the user's. */
  readonly hidesUsersPaths?: true;
  /** They replace the outer host's files, and add a user's project to one of the real folders. */
  readonly borrowed?: BorrowedFiles | undefined;
}

interface Mount {
  readonly shown: string;
  readonly real: string;
  readonly isReadOnly?: true;
}

/** Converts between the paths of a simulated computer, which are the same on every system, and the real ones. */
export class Mounts {
  readonly packageFolder: string;
  private readonly byShown: readonly Mount[];
  private readonly byReal: readonly Mount[];

  constructor(
    private readonly outer: Host,
    readonly layout: Layout,
  ) {
    // A started lab or drill stores the path of its file, so the package keeps its path if it can.
    this.packageFolder = outer.paths.sep === '/' ? outer.packageFolder : '/opt/kafka-lab';
    const mounts: Mount[] = Object.entries(layout.mounts).map(([shown, real]) => ({ shown, real }));
    for (const name of packageData) {
      const real = outer.paths.join(outer.packageFolder, name);
      mounts.push({ shown: posixPaths.join(this.packageFolder, name), real, isReadOnly: true });
    }
    this.byShown = mounts.toSorted((one, other) => other.shown.length - one.shown.length);
    this.byReal = mounts.toSorted((one, other) => other.real.length - one.real.length);
  }

  /** @param use 'make' creates a folder with its parents. @throws SystemError for a change of the package */
  real(path: string, use: 'read' | 'write' | 'make' = 'read'): string {
    if (path === '') return path;
    const { paths, noteRefusal } = this.outer;
    const absolute = posixPaths.resolve(this.layout.home, path);
    const mount = this.byShown.find(({ shown }) => isIn(absolute, shown, '/'))!;
    if (mount.isReadOnly && use !== 'read') {
      noteRefusal?.({ kind: 'write', path: absolute });
      throw systemError('EACCES', 'open', path);
    }
    const isRefused = noteRefusal && use !== 'make' && !this.layout.hidesUsersPaths;
    const usersPath = isRefused ? this.usersPath(absolute, mount) : undefined;
    // A final slash keeps its error for a file.
    const real = paths.join(mount.real, absolute.slice(mount.shown.length), path.endsWith('/') ? '/' : '');
    return usersPath ?? real;
  }

  /** Whether the path is a folder on the way to a mount. It need not exist. */
  leadsToMount(path: string): boolean {
    return path !== '' && this.byShown.some(({ shown }) => shown.startsWith(`${path}/`));
  }

  shown(path: string): string {
    const { sep } = this.outer.paths;
    const mount = this.byReal.find(({ real }) => isIn(path, real, sep));
    return mount ? posixPaths.join(mount.shown, path.slice(mount.real.length).replaceAll(sep, '/')) : path;
  }

  /**
   * A path on a drive, or in a folder of / or /tmp that the script has not made, is meant for the user's computer. The
   * box gets it unchanged, and refuses it with a better message than "No such file".
   */
  private usersPath(absolute: string, mount: Mount): string | undefined {
    const { paths, files } = this.outer;
    const onDrive = paths.sep === '/' ? undefined : /\/([a-z]:.*)/is.exec(absolute)?.[1];
    if (onDrive !== undefined || mount.shown !== '/') return onDrive;
    const folder = /^(?:\/tmp)?\/[^/]+(?=\/)/.exec(absolute)?.[0];
    return folder === undefined || files.exists(paths.join(mount.real, folder)) ? undefined : absolute;
  }
}
