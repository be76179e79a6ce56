import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { removeTree } from '../../src/host/node/removal';

afterEach(() => vi.restoreAllMocks());

/** A script's folder, to which a job adds `count` files, each right before an attempt to remove the emptied folder. */
function folderWithLateFiles(count) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'removal-'));
  const clock = join(folder, 'clock');
  fs.mkdirSync(clock);
  const { rmdirSync } = fs;
  let added = 0;
  vi.spyOn(fs, 'rmdirSync').mockImplementation((path) => {
    if (`${path}` === clock && added < count) fs.writeFileSync(join(clock, `mark-${added++}`), '');
    rmdirSync(path);
  });
  return folder;
}

test('a folder is removed although a job adds files to it meanwhile', () => {
  const folder = folderWithLateFiles(3);
  removeTree(folder);
  expect(fs.existsSync(folder)).toBe(false);
});

test('a job that never stops adding files does not make the removal endless', () => {
  const folder = folderWithLateFiles(Number.POSITIVE_INFINITY);
  expect(() => removeTree(folder)).toThrow('ENOTEMPTY');
});
