import { lstatSync, readdirSync, rmdirSync, type Stats, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { unlessFailed } from '../../base/unlessFailed';
import { allCacheFolders } from './cacheFolder';

/** docs/guide/install.md promises less than 50 MB. The rest is for disk blocks that files use only in part. */
const maxTotalBytes = 48_000_000;

/**
 * Deletes the caches that were not used for the longest time, until the others fit the limit. The limit is for the
 * installation in `dist` and the user's cache folder together. A cache's modification time is the time of its last use.
 */
export function deleteOldCaches(dist: string): void {
  const folders = allCacheFolders(dist).filter((folder) => statsIfOwn(folder)?.isDirectory());
  const now = Date.now();
  const caches = folders
    .flatMap((folder) => unlessFailed(() => readdirSync(folder).map((name) => join(folder, name))) ?? [])
    .flatMap((path) => {
      const stats = statsIfOwn(path);
      // After the clock was set back, a time in the future must not keep a cache forever.
      return stats?.isFile() ? [{ path, bytes: stats.size, ageMs: Math.abs(now - stats.mtimeMs) }] : [];
    });
  let totalBytes = 0;
  for (const { path, bytes } of caches.sort((a, b) => a.ageMs - b.ageMs)) {
    totalBytes += bytes;
    if (totalBytes > maxTotalBytes) unlessFailed(() => unlinkSync(path));
  }
  // This removes only empty folders.
  if (totalBytes > maxTotalBytes) for (const folder of folders) unlessFailed(() => rmdirSync(folder));
}

/** Does not follow a link, because the link may lead to files that are no caches. */
function statsIfOwn(path: string): Stats | undefined {
  const stats = unlessFailed(() => lstatSync(path));
  const user = process.geteuid?.();
  return user === undefined || stats?.uid === user ? stats : undefined;
}
