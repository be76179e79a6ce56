import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fileSystem } from '../../../src/host/host';
import { showsAccessList } from '../../../src/host/node/nodeFiles';
import { replaceUserFile } from '../../../src/storage/files/userFile';
import { userFolder } from '../../../src/storage/locations/userFolder';
import { execFileSync, spawnSync } from '../../childProcess.mjs';
import { hasAccessLists } from '../../machine';
import { isRoot, Sandbox } from '../../process/sandbox';

let sandbox: Sandbox;
const at = (name: string): string => join(sandbox.folder, name);
const textOf = (path = at('file')): string => fs.readFileSync(path, 'utf8');
const replace = (text: string): string | undefined => replaceUserFile(at('file'), text, 'user');
const failWith = (code: string) => (): never => {
  throw Object.assign(new Error(code), { code });
};

beforeEach(() => {
  sandbox = new Sandbox();
  vi.stubEnv('XDG_DATA_HOME', at('data'));
  fs.writeFileSync(at('file'), 'old');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  sandbox.remove();
});

test('the file has its old text until the new one is complete', () => {
  const seen = new Set<string>();
  function* pieces(): Iterable<Uint8Array> {
    for (const letter of 'new') {
      yield Buffer.from(letter);
      seen.add(textOf());
    }
  }
  replaceUserFile(at('file'), pieces, 'user');
  expect([...seen, textOf()]).toEqual(['old', 'new']);
});

test('only unchanged output gets no backup', () => {
  const write = (text: string) => replaceUserFile(at('file'), text, 'kafka-lab');
  expect(textOf(write('one'))).toBe('old');
  expect(write('two')).toBeUndefined();
  fs.appendFileSync(at('file'), ', edited');
  expect(textOf(write('three'))).toBe('two, edited');
});

test("the last ten backups of a file stay, and do not push out another file's", () => {
  fs.writeFileSync(at('other'), 'other');
  const other = replaceUserFile(at('other'), '', 'user');
  const backups = Array.from({ length: 12 }, (_, number) => replace(`${number}`)!);
  expect(backups.filter(fs.existsSync)).toEqual(backups.slice(2));
  expect(textOf(other)).toBe('other');
  expect(fs.statSync(dirname(other!)).mode & 0o77).toBe(0);
});

test('links, the owner and the mode stay', () => {
  fs.chmodSync(at('file'), 0o775);
  if (isRoot) fs.chownSync(at('file'), 65534, 65534);
  const { uid, gid, mode } = fs.statSync(at('file'));
  fs.mkdirSync(at('a/b'), { recursive: true });
  fs.symlinkSync('a/b', at('short'));
  for (const name of ['file', 'missing']) {
    fs.symlinkSync(`../../${name}`, at(`a/b/${name}`));
    replaceUserFile(at(`short/${name}`), 'new', 'user');
    expect(textOf(at(name))).toBe('new');
  }
  expect(fs.statSync(at('file'))).toMatchObject({ uid, gid, mode });
});

test('a failure leaves the old text, and neither a draft nor a backup', () => {
  vi.spyOn(fileSystem(), 'rename').mockImplementation(failWith('ENOSPC'));
  expect(() => replace('new')).toThrow('ENOSPC');
  expect(textOf()).toBe('old');
  expect([...fs.readdirSync(sandbox.folder), ...fs.readdirSync(at('data/kafka-lab/backups'))]).toEqual([
    'data',
    'file',
  ]);
});

test('a file is not replaced without its backup', () => {
  vi.spyOn(fileSystem(), 'makeUniqueFolder').mockImplementation(failWith('ENOSPC'));
  expect(() => replace('new')).toThrow('its backup cannot be written');
  expect(textOf()).toBe('old');
});

test('a mounted file is written in place, and a failure names its backup', () => {
  vi.spyOn(fileSystem(), 'rename').mockImplementation(failWith('EBUSY'));
  expect([textOf(replace('new')), textOf()]).toEqual(['old', 'new']);
  vi.spyOn(fileSystem(), 'write').mockImplementation((path) => {
    fs.truncateSync(path);
    failWith('EIO')();
  });
  expect(() => replace('newer')).toThrow(/Its old content is in .*backups/);
});

test('a file is written in place if its owner has no id in this container', () => {
  const files = fileSystem();
  const { open, status } = files;
  vi.spyOn(files, 'status').mockImplementation((path) => Object.assign(status(path), { gid: 65534 }));
  vi.spyOn(files, 'open').mockImplementation((...all) => ({ ...open(...all), setOwner: failWith('EINVAL') }));
  const { ino } = fs.statSync(at('file'));
  expect([textOf(replace('new')), textOf(), fs.statSync(at('file')).ino]).toEqual(['old', 'new', ino]);
});

test.runIf(hasAccessLists)('an access list stays, so the group does not get its mask', ({ skip }) => {
  skip(spawnSync('setfacl', ['-m', 'u:0:rw,g::-', at('file')]).status !== 0, 'this disk has no access lists');
  replace('new');
  expect(textOf()).toBe('new');
  expect(execFileSync('getfacl', ['-np', at('file')], { encoding: 'utf8' })).toContain('user:0:rw-\ngroup::---');
});

test('a relative XDG_DATA_HOME is ignored', () => {
  vi.stubEnv('XDG_DATA_HOME', '');
  const usual = userFolder();
  vi.stubEnv('XDG_DATA_HOME', '~/.local/share');
  expect(userFolder()).toBe(usual);
});

test.each([
  ['-rw-r--r--+ 1 501 20 3 Jan  1 00:00 a\n', true],
  ['-rw-r--r--@ 1 501 20 3 Jan  1 00:00 a\n 0: 0A1B allow read\n', true],
  ['-rw-r--r--@ 1 501 20 3 Jan  1 00:00 a\n', false],
])('ls shows an access list also beside the attributes of macOS: %j', (listing, hasList) => {
  expect(showsAccessList(listing)).toBe(hasList);
});
