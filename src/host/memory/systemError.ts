import type { SystemError } from '../interfaces/files';

const descriptions = {
  EACCES: 'permission denied',
  EBADF: 'bad file descriptor',
  EBUSY: 'resource busy or locked',
  EEXIST: 'file already exists',
  EINVAL: 'invalid argument',
  EISDIR: 'illegal operation on a directory',
  ELOOP: 'too many symbolic links encountered',
  ENAMETOOLONG: 'name too long',
  ENOENT: 'no such file or directory',
  ENOSPC: 'no space left on device',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EROFS: 'read-only file system',
} as const;

/** An error with the same fields and the same message as in Node. */
export function systemError(code: keyof typeof descriptions, syscall: string, path?: string): SystemError {
  const place = path === undefined ? '' : ` '${path}'`;
  return Object.assign(new Error(`${code}: ${descriptions[code]}, ${syscall}${place}`), { code, syscall });
}
