import type { Paths } from '../interfaces/files';

/** The paths of Linux and macOS. The results are those of Node's `path.posix`. */
export const posixPaths: Paths = {
  sep: '/',
  isAbsolute: (path) => path.startsWith('/'),
  join: (...parts) => normalize(parts.filter((part) => part !== '').join('/')),

  resolve(...parts) {
    const lastAbsolute = parts.findLastIndex((part) => part.startsWith('/'));
    return `/${normalNames(parts.slice(Math.max(lastAbsolute, 0)).join('/'), true).join('/')}`;
  },

  dirname(path) {
    const lastSlash = withoutEndSlashes(path).lastIndexOf('/');
    if (lastSlash <= 0) return path.startsWith('/') ? '/' : '.';
    return lastSlash === 1 && path.startsWith('/') ? '//' : path.slice(0, lastSlash);
  },

  basename(path, suffix) {
    if (path === suffix) return '';
    const trimmed = withoutEndSlashes(path);
    const name = trimmed.slice(trimmed.lastIndexOf('/') + 1);
    return suffix && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
  },
};

function withoutEndSlashes(path: string): string {
  let end = path.length;
  while (path[end - 1] === '/') end--;
  return path.slice(0, end);
}

function normalize(path: string): string {
  const isAbsolute = path.startsWith('/');
  const names = normalNames(path, isAbsolute).join('/');
  if (isAbsolute && names === '') return '/';
  return `${isAbsolute ? '/' : ''}${names || '.'}${path.endsWith('/') ? '/' : ''}`;
}

/** The names in a path, without `.`. Only a relative path keeps `..`, at its start. */
function normalNames(path: string, isAbsolute: boolean): string[] {
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '' || name === '.') continue;
    if (name !== '..') names.push(name);
    else if (names.length > 0 && names.at(-1) !== '..') names.pop();
    else if (!isAbsolute) names.push(name);
  }
  return names;
}
