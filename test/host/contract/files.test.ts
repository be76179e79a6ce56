import { posix } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import type { FileStatus, FileSystem } from '../../../src/host/interfaces/files';
import { MemoryFiles } from '../../../src/host/memory/memoryFiles';
import { posixPaths } from '../../../src/host/memory/posixPaths';
import { failureOf, nodeStorage, storages } from './hosts';

describe.each(storages)('the files of %s', (_, create) => {
  test('are read and written at positions, also after their removal', async () => {
    const { files, folder } = await create();
    const file = files.open(`${folder}/a`, 'create');
    file.write(Uint8Array.of(1, 2));
    file.write(Uint8Array.of(9), 5);
    file.write(Uint8Array.of(3));
    file.close();
    const reader = files.open(`${folder}/a`, 'read');
    files.remove(`${folder}/a`);
    const into = new Uint8Array(4);
    expect([reader.read(into), ...into]).toEqual([4, 1, 2, 3, 0]);
    expect([reader.read(into), reader.read(into), reader.read(into, 5), into[0]]).toEqual([2, 0, 1, 9]);
    expect(failureOf(() => reader.write(into))).toBe('EBADF');
    reader.close();
  });

  test('keep their identity in a rename, and get a new mark with each change', async () => {
    const { files, folder } = await create();
    const [a, b] = [`${folder}/a`, `${folder}/b`];
    expect(files.changeMark(a)).toBe('');
    files.write(a, '\ufeff주문');
    const [mark, { ino, mtimeMs }] = [files.changeMark(a), files.status(a)];
    expect(Math.abs(mtimeMs - Date.now())).toBeLessThan(600_000);
    expect([files.readText(a), files.changeMark(a)]).toEqual(['\ufeff주문', mark]);
    files.write(a, '!', { ifExists: 'append' });
    expect(files.changeMark(a)).not.toBe(mark);
    files.rename(a, b);
    expect([files.status(b).ino, files.status(b).size]).toEqual([ino, 10]);
    expect(() => files.read(a)).toThrow(`ENOENT: no such file or directory, open '${a}'`);
    expect(failureOf(() => files.write(`${folder}/${'가'.repeat(100)}`, ''))).toBe('ENAMETOOLONG');
    expect(files.makeUniqueFolder(`${folder}/x-`)).toMatch(/\/x-\w{6}$/);
  });

  test('remove a link without a target, and never the target of a link', async () => {
    const { files, folder } = await create();
    for (const name of ['kept', 'tree/주문']) files.makeFolder(`${folder}/${name}`, { recursive: true });
    files.write(`${folder}/kept/a`, '');
    files.makeLink('../kept', `${folder}/tree/link`);
    for (const name of ['lock', 'other-lock', 'tree/주문/lock']) files.makeLink('missing', `${folder}/${name}`);
    for (const name of ['lock', 'missing']) files.removeIfExists(`${folder}/${name}`);
    for (const name of ['other-lock', 'tree', 'missing']) files.removeTree(`${folder}/${name}`);
    expect(files.list(folder, { recursive: true })).toEqual(['kept', 'kept/a']);
  });

  test('report a change in a watched folder', async () => {
    const { files, folder } = await create();
    files.write(`${folder}/a`, '');
    const onChange = vi.fn();
    const watcher = files.watch(folder, onChange, () => undefined);
    files.write(`${folder}/a`, 'x', { ifExists: 'append' });
    expect(onChange).not.toHaveBeenCalled();
    await vi.waitFor(() => expect(onChange).toHaveBeenCalled(), 20_000);
    watcher.close();
  });
});

const describeStatus = (status: FileStatus | undefined) =>
  status && [status.isFile() && status.size, status.isDirectory(), status.isSymbolicLink()];

const operations: Readonly<Record<string, (files: FileSystem, path: string, other: string) => unknown>> = {
  write: (files, path, other) => files.write(path, other),
  append: (files, path) => files.write(path, '+', { ifExists: 'append' }),
  create: (files, path) => files.write(path, 'new', { ifExists: 'fail' }),
  read: (files, path) => files.readText(path),
  status: (files, path) => describeStatus(files.status(path)),
  entry: (files, path) => describeStatus(files.entryIfExists(path)),
  makeFolder: (files, path) => files.makeFolder(path),
  makeLink: (files, path, other) => files.makeLink(posix.basename(other), path),
  readLink: (files, path) => files.readLink(path),
  realPath: (files, path) => files.realPath(path),
  list: (files, path) => files.list(path),
  rename: (files, path, other) => failureOf(() => files.rename(path, other)) === 'no failure',
  copy: (files, path, other) => files.status(path).isFile() && files.copy(path, other),
  remove: (files, path) => files.remove(path),
  removeEmptyFolder: (files, path) => files.removeEmptyFolder(path),
};

test.runIf(process.platform === 'linux')('random operations have the same results in memory as on Linux', async () => {
  const { files: onDisk, folder: root } = await nodeStorage();
  const path = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 2 }).map((names) => names.join('/'));
  const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(operations)), path, path), { minLength: 60 });
  const property = fc.property(steps, (list) => {
    const folder = onDisk.makeUniqueFolder(`${root}/`);
    const resultsOf = (files: FileSystem) =>
      list.map(([name, first, second]) => {
        let result: unknown;
        const failure = failureOf(() => {
          result = operations[name]!(files, `${folder}/${first}`, `${folder}/${second}`);
        });
        return [name, first, second, failure, result];
      });
    expect(resultsOf(new MemoryFiles(folder))).toEqual(resultsOf(onDisk));
  });
  fc.assert(property, { numRuns: 100, seed: 1 });
});

test('a read-only file in memory is loaded at its first use, and cannot be changed', () => {
  const files = new MemoryFiles('/home');
  const load = vi.fn(() => Uint8Array.of(65));
  files.addReadOnly('/package/labs/a', load);
  expect([files.list('/package', { recursive: true }), load.mock.calls.length]).toEqual([['labs', 'labs/a'], 0]);
  files.copy('/package/labs/a', 'mine');
  files.write('mine', 'B', { ifExists: 'append' });
  expect([files.readText('/home/mine'), files.readText('/package/labs/a')]).toEqual(['AB', 'A']);
  expect(load).toHaveBeenCalledOnce();
  const changes = [
    () => files.write('/package/labs/a', ''),
    () => files.write('/package/b', ''),
    () => files.rename('/package/labs/a', 'b'),
    () => files.removeTree('/package'),
    () => files.requireAccess('/package/labs', 'write'),
  ];
  expect(changes.map(failureOf)).toEqual(changes.map(() => 'EROFS'));
});

test('paths in memory are those of Node', () => {
  const path = fc.array(fc.constantFrom('/', '/', '.', '..', 'a', 'b.db')).map((parts) => parts.join(''));
  const property = fc.property(path, path, (first, second) => {
    const resultsOf = (paths: typeof posixPaths) => [
      ...[paths.join(first, second), paths.resolve('/x/y', first, second), paths.dirname(first)],
      ...[paths.basename(first), paths.basename(`x${first}y.db`, '.db'), paths.isAbsolute(first)],
    ];
    expect(resultsOf(posixPaths)).toEqual(resultsOf(posix));
  });
  fc.assert(property, { numRuns: 1000, seed: 1 });
});
