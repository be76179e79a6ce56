import { describe, expect, test } from 'vitest';
import { mergeTrees } from '../../../src/host/browser/saving/mergeTrees';
import { changesBetween, type SavedTree, withChanges } from '../../../src/host/browser/saving/savedTree';
import { TrackedFolder } from '../../../src/host/browser/saving/trackedFolder';
import { blockBytes } from '../../../src/host/memory/entries';
import { failureOf, memoryStorage } from '../contract/hosts';

/** The files and databases of a tab. `save` and `load` do what its page would do. */
async function newTab(start: SavedTree = new Map()) {
  const { files, databases, folder } = await memoryStorage();
  const tracked = new TrackedFolder(files, databases.vfs, folder, () => undefined);
  let tree: SavedTree = new Map();
  const save = () => {
    tree = withChanges(tree, tracked.takeChanges());
    return tree;
  };
  const load = (next: SavedTree) => {
    tracked.apply(changesBetween(save(), next));
    tree = next;
  };
  load(start);
  const content = () =>
    files
      .list('.', { recursive: true })
      .map((path) => (files.entryIfExists(path)?.isFile() ? `${path}=${files.readText(path)}` : path));
  return { files, tracked, save, load, content, open: (path = 'a.db') => databases.open(path) };
}

type Tab = Awaited<ReturnType<typeof newTab>>;

async function tabsWithDatabase(): Promise<[Tab, Tab]> {
  const first = await newTab();
  first.files.write('a.db', '');
  first.open().exec('PRAGMA journal_mode = WAL; CREATE TABLE t (v)').close();
  return [first, await newTab(first.save())];
}

const count = 'SELECT count(*) FROM t';

test('files, folders, links, modes and times arrive in another tab, but /tmp does not', async () => {
  const first = await newTab();
  first.files.makeFolder('a/empty', { recursive: true });
  first.files.write('a/run', 'echo', { mode: 0o755 });
  first.files.write('gone', '');
  first.files.makeLink('a/run', 'link');
  first.files.makeFolder('/tmp');
  first.files.write('/tmp/x', 'x');
  const second = await newTab(first.save());
  first.files.remove('gone');
  first.files.rename('a', 'b');
  second.load(first.save());
  expect(second.content()).toEqual(['b', 'b/empty', 'b/run=echo', 'link']);
  const { mode, mtimeMs } = first.files.status('b/run');
  expect(second.files.status('b/run')).toMatchObject({ mode, mtimeMs });
  expect([second.files.readLink('link'), second.files.exists('/tmp')]).toEqual(['a/run', false]);
  expect(second.tracked.takeChanges()).toEqual([]);
});

test('only changed blocks are sent, also after a file has shrunk and grown', async () => {
  const { files, tracked } = await newTab();
  files.write('a', new Uint8Array(4 * blockBytes).fill(1));
  tracked.takeChanges();
  const sentLengths = () => tracked.takeChanges().flatMap(({ blocks }) => blocks.map((bytes) => bytes?.length));
  files.open('a', 'change').write(Uint8Array.of(2), blockBytes);
  files.write('a', 'xy', { ifExists: 'append' });
  expect(sentLengths()).toEqual([undefined, blockBytes, undefined, undefined, 2]);
  files.fileAt('a', 'change').resize(blockBytes + 1);
  files.fileAt('a', 'change').resize(3 * blockBytes);
  expect(sentLengths()).toEqual([undefined, blockBytes, blockBytes]);
});

test('reading a database leaves nothing to save', async () => {
  const [, tab] = await tabsWithDatabase();
  const db = tab.open();
  db.prepare(count).get();
  expect(tab.tracked.takeChanges()).toEqual([]);
  db.close();
  expect(tab.tracked.takeChanges()).toEqual([]);
});

test('two tabs write in turns, with every mix of open connections and checkpoints', async () => {
  const tabs = await tabsWithDatabase();
  const kept: (ReturnType<Tab['open']> | undefined)[] = [undefined, undefined];
  const versions: unknown[] = [];
  let tree = tabs[0].save();
  let random = 1;
  const below = (limit: number) => {
    random = (random * 48_271) % 2_147_483_647;
    return random % limit;
  };
  for (let row = 0, last = -1; row < 200; row++) {
    const index = below(2);
    const tab = tabs[index]!;
    tab.load(tree);
    const db = kept[index] ?? tab.open();
    const version = db.pragma('data_version', { simple: true });
    if (kept[index] && index !== last) expect(version).not.toBe(versions[index]);
    expect(db.prepare(count).pluck().get()).toBe(row);
    db.prepare('INSERT INTO t VALUES (randomblob(?))').run(BigInt(below(9000)));
    if (below(4) === 0) db.pragma(`wal_checkpoint(${['PASSIVE', 'RESTART', 'TRUNCATE'][below(3)]})`);
    kept[index] = below(3) === 0 ? void db.close() : db;
    [tree, versions[index], last] = [tab.save(), version, index];
  }
  const reopened = (await newTab(tree)).open();
  expect([reopened.prepare(count).pluck().get(), reopened.pragma('integrity_check', { simple: true })]).toEqual([
    200,
    'ok',
  ]);
});

test('an idle connection sees a merged change, also if another connection has rebuilt the index first', async () => {
  const [first, second] = await tabsWithDatabase();
  const [idle, busy] = [first.open(), first.open()];
  const seenBy = (db: typeof idle) => [db.prepare(count).pluck().get(), db.pragma('data_version', { simple: true })];
  let [, version] = seenBy(idle);
  for (const rows of [1, 2, 3]) {
    second.open().exec('INSERT INTO t VALUES (1)').close();
    first.load(second.save());
    expect(seenBy(busy)[0]).toBe(rows);
    expect(seenBy(idle)).toEqual([rows, expect.toSatisfy((now) => now !== version)]);
    [, version] = seenBy(idle);
  }
});

test('a connection fails after another tab has replaced its file, and leaves the new file alone', async () => {
  const [first, second] = await tabsWithDatabase();
  const old = first.open().exec('INSERT INTO t VALUES (1)');
  second.load(first.save());
  for (const path of ['a.db', 'a.db-wal']) second.files.remove(path);
  second.files.write('a.db', '');
  second.open().exec('PRAGMA journal_mode = WAL; CREATE TABLE t (v); INSERT INTO t VALUES (1), (2), (3)');
  first.load(second.save());
  expect(failureOf(() => old.exec('DELETE FROM t'))).toBe('SQLITE_READONLY_DBMOVED');
  old.close();
  expect(first.open().prepare(count).pluck().get()).toBe(3);
});

test('a transaction that is open during the change of another tab cannot write', async () => {
  const [first, second] = await tabsWithDatabase();
  const db = first.open().exec('BEGIN');
  db.prepare(count).get();
  second.open().exec('INSERT INTO t VALUES (1)').close();
  first.load(second.save());
  expect(failureOf(() => db.exec('INSERT INTO t VALUES (2)'))).toBe('SQLITE_BUSY_SNAPSHOT');
  expect(db.exec('ROLLBACK').prepare('SELECT v FROM t').pluck().all()).toEqual([1]);
});

test('a transaction that has begun to write cannot commit after the change of another tab', async () => {
  const [first, second] = await tabsWithDatabase();
  const db = first.open().exec('BEGIN IMMEDIATE; INSERT INTO t VALUES (2)');
  second.open().exec('INSERT INTO t VALUES (1)');
  first.load(second.save());
  expect(failureOf(() => db.exec('COMMIT'))).toBe('SQLITE_BUSY_SNAPSHOT');
  db.close();
  expect(first.open().prepare('SELECT v FROM t').pluck().all()).toEqual([1]);
});

describe('unsaved changes and those of another tab', () => {
  type Change = (files: Tab['files']) => void;
  const write =
    (path: string, text: string): Change =>
    (files) =>
      files.write(path, text);
  const folderToFile: Change = (files) => {
    files.removeTree('d');
    files.write('d', 'file');
  };

  test.each<[string, Change, Change, string]>([
    ['are joined if the files differ', write('a', 'ours'), write('b', 'theirs'), 'a=ours b=theirs d'],
    ['both remain in one file', write('a', 'ours'), write('a', 'theirs'), 'a=theirs d unsaved-1 unsaved-1/a=ours'],
    [
      'never mix a database with a foreign journal',
      write('a-wal', 'ours'),
      write('a', 'theirs'),
      'a=theirs d unsaved-1 unsaved-1/a-wal=ours unsaved-1/a=old',
    ],
    ['keep a file that only this tab removed', (files) => files.remove('a'), write('a', 'theirs'), 'a=theirs d'],
    ['keep the folder of a new file', write('d/x', 'ours'), (files) => files.removeTree('d'), 'a=old d d/x=ours'],
    ['move a file out of the way', folderToFile, write('d/x', 'x'), 'a=old d d/x=x unsaved-1 unsaved-1/d=file'],
  ])('%s', async (_, ourChange, theirChange, expected) => {
    const ours = await newTab();
    ours.files.write('a', 'old');
    ours.files.makeFolder('d');
    const base = ours.save();
    const theirs = await newTab(base);
    ourChange(ours.files);
    theirChange(theirs.files);
    const { tree, rescueFolder } = mergeTrees(base, ours.save(), theirs.save());
    ours.load(tree);
    expect(ours.content().sort().join(' ')).toBe(expected);
    expect(rescueFolder).toBe(expected.includes('unsaved') ? 'unsaved-1' : undefined);
  });
});
