import type { Host } from '../host';
import type { Databases } from '../interfaces/databases';
import type { FileSystem } from '../interfaces/files';
import { posixPaths } from '../memory/posixPaths';
import type { Mounts } from './mounts';

/**
 * The files of a simulated computer. No result and no error has a real path.
 * @param release gets each real path that is about to be changed or listed, so that an open file there can be closed
 */
export function mountedFiles(outer: Host, mounts: Mounts, release?: (real: string) => void): FileSystem {
  const { paths } = outer;
  const files = mounts.layout.borrowed ?? outer.files;
  const at =
    (use: Parameters<Mounts['real']>[1]) =>
    <T>(path: string, action: (real: string) => T): T => {
      const real = mounts.real(path, use);
      if (use === 'write') release?.(real);
      try {
        return action(real);
      } catch (error) {
        if (error instanceof Error) error.message = error.message.replaceAll(`'${real}'`, () => `'${path}'`);
        throw error;
      }
    };
  const [reading, writing, making] = [at('read'), at('write'), at('make')];
  return {
    canRemoveOpenFiles: files.canRemoveOpenFiles,
    showsTrueModes: false,
    ...(files.ignoresCase && { ignoresCase: true }),
    ...(files.tryToLock && { tryToLock: (path) => writing(path, (real) => files.tryToLock!(real)) }),
    status: (path) => reading(path, (real) => files.status(real)),
    statusIfExists: (path) => reading(path, (real) => files.statusIfExists(real)),
    entryIfExists: (path) => reading(path, (real) => files.entryIfExists(real)),
    exists: (path) => reading(path, (real) => files.exists(real)),
    changeMark: (path) => reading(path, (real) => files.changeMark(real)),
    requireAccess: (path, access) => reading(path, (real) => files.requireAccess(real, access)),
    read: (path) => reading(path, (real) => files.read(real)),
    readText: (path) => reading(path, (real) => files.readText(real)),
    write: (path, content, options) => writing(path, (real) => files.write(real, content, options)),
    open: (path, purpose, mode) =>
      (purpose === 'read' ? reading : writing)(path, (real) => files.open(real, purpose, mode)),
    copy: (from, to) => reading(from, (source) => writing(to, (target) => files.copy(source, target))),
    rename: (from, to) => writing(from, (source) => writing(to, (target) => files.rename(source, target))),
    placeNew: (from, to) => writing(from, (source) => writing(to, (target) => files.placeNew(source, target))),
    remove: (path) => writing(path, (real) => files.remove(real)),
    removeIfExists: (path) => writing(path, (real) => files.removeIfExists(real)),
    list: (folder, options) => {
      const names = reading(folder, (real) => {
        release?.(real);
        return files.list(real, options);
      });
      return names.map((name) => name.replaceAll(paths.sep, '/')).sort();
    },
    makeFolder: (path, options) =>
      (options?.recursive ? making : writing)(path, (real) => files.makeFolder(real, options)),
    // No other user shares these folders, so the name need not be random.
    makeUniqueFolder: (prefix) => {
      for (let number = 1; ; number++) {
        const path = prefix + String(number).padStart(6, '0');
        if (files.entryIfExists(mounts.real(path))) continue;
        writing(path, (real) => files.makeFolder(real, { mode: 0o700 }));
        return path;
      }
    },
    removeEmptyFolder: (path) => writing(path, (real) => files.removeEmptyFolder(real)),
    removeTree: (path) => writing(path, (real) => files.removeTree(real)),
    watch: (folder, onChange, onError) => reading(folder, (real) => files.watch(real, onChange, onError)),
    makeLink: (target, path) =>
      writing(path, (link) => {
        if (posixPaths.isAbsolute(target)) writing(target, (real) => files.makeLink(real, link));
        else files.makeLink(target, link);
      }),
    readLink: (path) => mounts.shown(reading(path, (real) => files.readLink(real))),
    realPath: (path) =>
      mounts.leadsToMount(path) ? path : mounts.shown(reading(path, (real) => files.realPath(real))),
  };
}

export function mountedDatabases(outer: Host, mounts: Mounts): Databases {
  const databases = mounts.layout.borrowed?.databasesOf(outer.databases) ?? outer.databases;
  return {
    ...(databases.isWaitingUseless && { isWaitingUseless: true }),
    open: (path, options) => databases.open(mounts.real(path, 'write'), options),
    inMemory: (file, options) => databases.inMemory(file, options),
    nameInSql: (path) => databases.nameInSql?.(mounts.real(path, 'write')) ?? mounts.real(path, 'write'),
  };
}
