import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { currentPlatform } from '../../../src/base/platform';
import { Box } from '../../../src/host/box/box';
import { readFileFromDisk } from '../../../src/host/files/wholeText';
import { currentHost, fileSystem } from '../../../src/host/host';
import { createHttpServer, createTcpServer, loadKafkaLibrary } from '../../../src/host/node/sockets';
import { currentCommand, innerInvocation, runWithInvocation } from '../../../src/host/process/commandState';

let top: string;
let box: Box;
const at = (name: string) => join(top, name);
const snapshot = () =>
  ['user', 'lent'].flatMap((folder) =>
    fs.readdirSync(at(folder)).map((name) => [name, fs.lstatSync(at(`${folder}/${name}`)).ctimeMs]),
  );

beforeEach(() => {
  top = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'box-')));
  for (const folder of ['box', 'user', 'lent']) fs.mkdirSync(at(folder));
  for (const name of ['user/secret', 'lent/progress.json', 'lent/cluster.db']) fs.writeFileSync(at(name), 'text');
  fs.symlinkSync(at('user'), at('lent/cluster.link'));
  box = new Box(at('box'), { path: at('lent'), includes: (name) => name.startsWith('cluster.') });
  box.run(() => fileSystem().write('own', 'own'));
});
afterEach(() => fs.rmSync(top, { recursive: true }));

describe.each([
  ['an absolute path', () => at('user/secret')],
  ['a relative path', () => '../../user/secret'],
  ['a folder whose name begins like that of the box', () => at('box2')],
  ['an entry of the lent folder that is not lent', () => at('lent/progress.json')],
  ['a link in the lent folder', () => at('lent/cluster.link/secret')],
])('no method of the files reaches %s', (_, outside) => {
  const uses = {
    copy: (files, path) => files.copy(path, 'copy'),
    copyOver: (files, path) => files.copy('own', path),
    rename: (files, path) => files.rename(path, 'moved'),
    renameOver: (files, path) => files.rename('own', path),
    placeNew: (files, path) => files.placeNew(path, 'hard'),
    makeLink: (files, path) => files.makeLink(path, 'link'),
    write: (files, path) => files.write(path, 'new'),
    open: (files, path) => files.open(path, 'change'),
    database: (_files, path) => currentHost().databases.open(path),
    sql: (_files, path) => currentHost().databases.nameInSql!(path),
  };
  const withOnePath = 'status read readText list makeFolder makeUniqueFolder remove removeIfExists removeTree readLink';

  test('to use it', () => {
    const before = snapshot();
    const simple = withOnePath.split(' ').map((name) => [name, (files, path) => files[name](path)] as const);
    for (const [name, use] of [...Object.entries(uses), ...simple]) {
      expect(() => box.run(() => use(fileSystem(), outside())), name).toThrow(/EACCES/);
      expect(box.takeRefusal()?.kind, name).toMatch(/^(?:read|write)$/);
    }
    expect(snapshot()).toEqual(before);
  });

  test('to ask for it, which is no refusal', () => {
    const files = box.run(fileSystem);
    const path = outside();
    expect([files.exists(path), files.statusIfExists(path), files.entryIfExists(path)]).toEqual([
      false,
      undefined,
      undefined,
    ]);
    expect(() => files.realPath(path)).toThrow(/ENOENT/);
    expect(box.takeRefusal()).toBeUndefined();
  });
});

test('an empty path names no folder of the process', () => {
  const files = box.run(fileSystem);
  for (const use of [files.realPath, files.makeUniqueFolder, files.list]) expect(() => use('')).toThrow(/ENOENT/);
  expect(box.takeRefusal()).toBeUndefined();
});

test('a link works inside, and no move or chain lets it lead outside', () => {
  const files = box.run(fileSystem);
  files.makeFolder('a/b/c', { recursive: true });
  files.makeLink('../../../own', 'a/b/c/up');
  files.makeLink('../../..', 'a/b/c/work');
  files.rename('a/b/c', '../c');
  expect(files.readText('../c/up')).toBe('own');
  expect(files.exists('../c/work/../../user/secret')).toBe(false);
  expect(() => files.makeLink('..', '../top')).toThrow(/EACCES/);
  expect(() => files.rename('../c', at('lent/cluster.c'))).toThrow(/EACCES/);
  expect(() => files.makeLink('progress.json', at('lent/cluster.p'))).toThrow(/EACCES/);
});

test('the box cannot replace its own folder, open it to other users, change the package or forge a journal', () => {
  const files = box.run(fileSystem);
  const ownFile = join(currentHost().packageFolder, 'package.json');
  expect(() => files.removeTree('..')).toThrow(/EACCES/);
  expect(() => files.write('own-journal', '')).toThrow(/EACCES/);
  expect(files.readText(ownFile)).toContain('kafka-lab');
  expect(() => files.list(currentHost().packageFolder)).toThrow(/EACCES/);
  for (const [path, isRefused] of [
    [ownFile, true],
    ['..', true],
    ['own', false],
  ] as const) {
    const file = files.open(path, 'read');
    const change = () => file.setMode(isRefused ? fs.statSync(ownFile).mode : 0o4777);
    if (isRefused) expect(change).toThrow(/EACCES/);
    else change();
    file.close();
  }
  expect(fs.statSync(at('box/work/own')).mode & 0o7777).toBe(0o755);
  expect(files.readText(at('lent/cluster.db'))).toBe('text');
});

test('a command that starts in the box stays there, also with a new state and after a wait', async () => {
  const secret = at('user/secret');
  await box.run(() =>
    runWithInvocation(innerInvocation({ folder: top, environment: {}, ownsProcess: false }), async () => {
      await new Promise((resolve) => setTimeout(resolve));
      expect(() => readFileFromDisk(secret)).toThrow(/EACCES/);
      expect(() => currentPlatform().files.readText(secret)).toThrow(/EACCES/);
      expect(Object.keys(currentHost().processes.ownCommand.environment)).toEqual(['HOME', 'TZ', 'LC_ALL']);
    }),
  );
  expect(readFileFromDisk(secret)).toHaveLength(4);
  expect(currentCommand().environment.PATH).toBeDefined();
});

test('the box has no sockets and no programs', async () => {
  for (const open of [() => createTcpServer(() => {}), () => createHttpServer(() => {}), loadKafkaLibrary]) {
    expect(() => box.run<unknown>(open)).toThrow(/uses the network/);
    expect(box.takeRefusal()).toEqual({ kind: 'network' });
  }
  expect(await box.run(() => currentHost().programs.run('true', []))).toBe(127);
  expect(box.takeRefusal()).toEqual({ kind: 'program', name: 'true' });
  expect(box.run(() => currentHost().shell.startsPrograms)).toBe(false);
});
