import {
  accessSync,
  chmodSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { unlessFailed } from '../../base/unlessFailed';

/** File systems allow 255 bytes in a name. */
const maxNameLength = 200;

/** The folder for all caches of the user. It is a relative path if the environment names none. */
export function userCacheFolder(): string {
  const { HOME = '', XDG_CACHE_HOME = '' } = process.env;
  // WSL can inherit the variables of Windows.
  const windowsFolder = process.platform === 'win32' && process.env.LOCALAPPDATA;
  return isAbsolute(XDG_CACHE_HOME) ? XDG_CACHE_HOME : windowsFolder || join(HOME, '.cache');
}

/**
 * The places for the caches of the installation in `dist`: a folder in ~/.cache/kafka-lab, and dist/cache. A cache is
 * created in the first only if the second cannot be written. So if both have a cache, the first is the current one.
 */
export function cacheFolders(dist: string): readonly string[] {
  const userCaches = userCacheFolder();
  const inPackage = join(dist, 'cache');
  if (!isAbsolute(userCaches)) return [inPackage];
  return [join(userCaches, 'kafka-lab', encodeURIComponent(dist).slice(-maxNameLength)), inPackage];
}

/** dist/cache, and the folders of all installations in ~/.cache/kafka-lab, also of those that no longer exist. */
export function allCacheFolders(dist: string): readonly string[] {
  const parent = join(userCacheFolder(), 'kafka-lab');
  const names = isAbsolute(parent) ? (unlessFailed(() => readdirSync(parent)) ?? []) : [];
  // The parent also has folders with other contents, such as SQLite's addon.
  const ofInstallations = names.filter((name) => /%(?:2F|5C)dist$/.test(name));
  return [join(dist, 'cache'), ...ofInstallations.map((name) => join(parent, name))];
}

/**
 * Creates the folder if necessary, and makes it writable only by the user. Returns false if the folder or its nearest
 * existing parent belongs to another user, as the home folder may under sudo. Throws if the user cannot write there.
 */
export function prepareCacheFolder(folder: string): boolean {
  const user = process.geteuid?.();
  if (user === undefined) {
    // Windows has no user ids, and accessSync ignores its permissions. Only creating a file shows them.
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'writable'), '');
    return true;
  }
  let existing = folder;
  while (!existsSync(existing)) existing = dirname(existing);
  if (statSync(existing).uid !== user) return false;
  accessSync(existing, constants.W_OK);
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  if (lstatSync(folder).uid !== user) return false;
  chmodSync(folder, 0o755);
  return true;
}
