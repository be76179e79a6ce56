import { describe, expect, test } from 'vitest';
import { failureOf, memoryStorage, nodeStorage, type Storage, storages } from './hosts';

function withTable({ files, databases, folder }: Storage) {
  const path = `${folder}/a.db`;
  files.write(path, '');
  const open = () => databases.open(path, { timeoutMs: 0 });
  const db = open();
  db.exec('PRAGMA journal_mode = WAL; CREATE TABLE t (id INTEGER PRIMARY KEY, v); INSERT INTO t VALUES (1, 10)');
  return { db, open, path };
}

const count = 'SELECT count(*) FROM t';

describe.each(storages)('the databases of %s', (_, create) => {
  test('return each value as it was stored, and integers as numbers', async () => {
    const db = (await create()).databases.inMemory();
    const echo = db.prepare('SELECT ?').pluck();
    for (const value of [0, -1, 1.5, 2 ** 53 - 1, null, '', 'a\0b', '\ufeffa', 'é', '주문 😀', 'long '.repeat(50_000)])
      expect(echo.get(value)).toBe(value);
    expect([echo.get(undefined), echo.get(5n), echo.get(Number.NaN)]).toEqual([null, 5, null]);
    for (const bytes of [[], [0, 255]]) expect([...(echo.get(Uint8Array.from(bytes)) as Uint8Array)]).toEqual(bytes);
    const types = db.prepare('SELECT typeof(?), typeof(?), ? / 2, 7 / 2').raw();
    expect(types.get(1, 1n, 7)).toEqual(['real', 'integer', 3.5, 3]);
  });

  test('bind values by position and by name, and refuse wrong ones', async () => {
    const db = (await create()).databases.inMemory();
    const named = db.prepare('SELECT @a AS a, :b AS b, ? AS c, @a AS d');
    expect(named.get(3, { a: 1, b: 2, other: 9 })).toEqual({ a: 1, b: 2, c: 3, d: 1 });
    expect(named.columns().map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd']);
    const pair = db.prepare('SELECT ?, ?').raw();
    expect(pair.get([1, 2])).toEqual([1, 2]);
    expect(failureOf(() => named.get(3, { a: 1 }))).toBe('RangeError');
    expect(failureOf(() => pair.get(1))).toBe('RangeError');
    expect(failureOf(() => pair.get(1, 2, 3))).toBe('RangeError');
    expect(failureOf(() => pair.get(1, 2n ** 63n))).toBe('RangeError');
    expect(failureOf(() => pair.get(1, true))).toBe('TypeError');
    expect(failureOf(() => db.prepare('SELECT 1; SELECT 2'))).toBe('RangeError');
  });

  test('count changes, and report errors with their extended codes', async () => {
    const storage = await create();
    const { db, path } = withTable(storage);
    const insert = db.prepare('INSERT INTO t VALUES (?, ?)');
    expect(insert.run(7, 'x')).toEqual({ changes: 1, lastInsertRowid: 7 });
    expect(db.prepare('CREATE UNIQUE INDEX i ON t (v)').run().changes).toBe(0);
    expect(failureOf(() => insert.run(7, 'y'))).toBe('SQLITE_CONSTRAINT_PRIMARYKEY');
    expect(failureOf(() => insert.run(8, 'x'))).toBe('SQLITE_CONSTRAINT_UNIQUE');
    expect(() => db.prepare('SELECT * FROM other')).toThrow('no such table: other');
    expect(db.prepare('SELECT * FROM t WHERE id = 99').get()).toBeUndefined();
    const reader = storage.databases.open(path, { isReadOnly: true });
    expect(failureOf(() => reader.exec('DELETE FROM t'))).toBe('SQLITE_READONLY');
    expect(failureOf(() => storage.databases.open(`${path}.missing`))).toBe('SQLITE_CANTOPEN');
    storage.files.write(`${path}.txt`, 'text '.repeat(200));
    expect(failureOf(() => storage.databases.open(`${path}.txt`).pragma('user_version'))).toBe('SQLITE_NOTADB');
    db.close();
    expect(failureOf(() => insert.run(9, 'z'))).toBe('TypeError');
  });

  test('allow only reads while rows are iterated', async () => {
    const { db } = withTable(await create());
    const select = db.prepare('SELECT v FROM t');
    for (const row of select.iterate()) {
      expect(row).toEqual({ v: 10 });
      expect(db.prepare(count).pluck().get()).toBe(1);
      const refused = [() => select.get(), () => db.exec(''), () => db.prepare('DELETE FROM t').run()];
      expect(refused.map(failureOf)).toEqual(refused.map(() => 'TypeError'));
      break;
    }
    db.exec('ALTER TABLE t ADD w');
    expect([...select.iterate()]).toEqual([{ v: 10 }]);
  });

  test('let one connection write while another keeps its snapshot', async () => {
    const { db, open } = withTable(await create());
    const other = open();
    const version = () => other.pragma('data_version', { simple: true });
    const before = version();
    other.exec('BEGIN').prepare(count).get();
    db.exec('BEGIN IMMEDIATE; INSERT INTO t VALUES (2, 20)');
    expect(failureOf(() => open().exec('BEGIN IMMEDIATE'))).toBe('SQLITE_BUSY');
    expect(db.inTransaction).toBe(true);
    db.exec('COMMIT');
    expect(other.prepare(count).pluck().get()).toBe(1);
    expect(failureOf(() => other.exec('DELETE FROM t'))).toBe('SQLITE_BUSY_SNAPSHOT');
    other.exec('ROLLBACK');
    expect(version()).not.toBe(before);
    expect(other.prepare(count).pluck().get()).toBe(2);
  });

  test('give an exclusive lock only to the last connection, which also merges the journal', async () => {
    const storage = await create();
    const { db, open } = withTable(storage);
    const lock = 'PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT';
    const refused = open();
    expect(failureOf(() => refused.exec(lock))).toBe('SQLITE_BUSY');
    refused.close();
    expect(storage.files.list(storage.folder)).toContain('a.db-wal');
    db.close();
    expect(storage.files.list(storage.folder)).toEqual(['a.db']);
    const owner = open().exec(lock);
    expect(failureOf(() => open().pragma('user_version'))).toBe('SQLITE_BUSY');
    owner.close();
    expect(open().prepare(count).pluck().get()).toBe(1);
  });

  test('recover the commits in the journal of a killed process, and nothing else', async () => {
    const storage = await create();
    const { db, path } = withTable(storage);
    const manyRows = 'WITH n(i) AS (SELECT 2 UNION SELECT i + 1 FROM n LIMIT 500) SELECT i, zeroblob(3000) FROM n';
    db.exec(`PRAGMA cache_size = 5; BEGIN; INSERT INTO t ${manyRows}`);
    for (const suffix of ['', '-wal']) storage.files.copy(path + suffix, `${storage.folder}/b.db${suffix}`);
    expect(storage.files.status(`${path}-wal`).size).toBeGreaterThan(1_000_000);
    expect(storage.databases.open(`${storage.folder}/b.db`).prepare(count).pluck().get()).toBe(1);
  });

  test('stay usable after their folder was removed', async () => {
    const storage = await create();
    const { db } = withTable(storage);
    storage.files.removeTree(storage.folder);
    expect(db.exec('INSERT INTO t VALUES (2, 20)').prepare(count).pluck().get()).toBe(2);
    db.close();
  });

  test('copy a database into a file and into memory', async () => {
    const storage = await create();
    const { db, path } = withTable(storage);
    storage.files.write(`${path}.copy`, '');
    db.prepare('VACUUM INTO ?').run(`${path}.copy`);
    const bytes = storage.files.read(`${path}.copy`);
    const copy = storage.databases.inMemory(bytes).exec('INSERT INTO t VALUES (2, zeroblob(100000)); VACUUM');
    const fixed = storage.databases.inMemory(copy.serialize(), { isReadOnly: true });
    expect(fixed.prepare(count).pluck().get()).toBe(2);
    expect(failureOf(() => fixed.exec('DELETE FROM t'))).toBe('SQLITE_READONLY');
    expect(fixed.pragma('page_size')).toEqual([{ page_size: 4096 }]);
  });
});

test.each([
  ['from Node to memory', nodeStorage, memoryStorage],
  ['from memory to Node', memoryStorage, nodeStorage],
])('a database with its journal moves %s', async (_, createSource, createTarget) => {
  const [source, target] = [await createSource(), await createTarget()];
  const { path } = withTable(source);
  for (const suffix of ['', '-wal'])
    target.files.write(`${target.folder}/b${suffix}`, source.files.read(path + suffix));
  const db = target.databases.open(`${target.folder}/b`);
  expect(db.prepare('SELECT * FROM t').all()).toEqual([{ id: 1, v: 10 }]);
  expect(db.pragma('integrity_check', { simple: true })).toBe('ok');
  db.close();
});

test('in memory, closing a connection ends its unfinished read and releases its lock', async () => {
  const { db, open } = withTable(await memoryStorage());
  const rows = db.prepare('SELECT v FROM t').iterate();
  rows.next();
  db.close();
  expect(failureOf(() => rows.next())).toBe('TypeError');
  expect(failureOf(() => open().exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE'))).toBe('no failure');
});
