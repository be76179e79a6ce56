import type { Paths } from '../interfaces/files';

/** The way from a folder to a path. Both are absolute and normal. To another drive, it is the path itself. */
export function relativePath({ sep }: Paths, folder: string, path: string): string {
  const [from, to] = [folder.split(sep), path.split(sep)];
  if (from[0] !== to[0]) return path;
  if (from.at(-1) === '') from.pop();
  let shared = 0;
  while (shared < from.length && from[shared] === to[shared]) shared++;
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join(sep) || '.';
}
