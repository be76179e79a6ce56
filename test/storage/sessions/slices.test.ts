import { expect, onTestFinished, test, vi } from 'vitest';
import { ClusterSession } from '../../../src/storage/sessions/clusterSession';
import { beginImmediate, openDatabase } from '../../../src/storage/store/database';
import { openStore } from '../../../src/storage/store/sqliteStore';
import { server, User } from '../../features/course/share/user';

const cause = { kind: 'command', words: ['load'] } as const;

test('a slice is stored after its time, before a read, and not at all after an error', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 1');
  let wallMs = 0;
  const [writer, other] = [1, 2].map(() => new ClusterSession(openStore(user.file), () => wallMs));
  onTestFinished(() => [writer!, other!].forEach((each) => void each.close()));
  const write = (value: string) => writer!.change(cause, (turn) => turn.setMeta('last', value));
  const stored = () => [other!.read((view) => view.meta('last')), writer!.committed.requests];
  writer!.useSlices(true);
  write('a');
  expect(stored()).toEqual([undefined, 0]);
  wallMs += 50;
  write('b');
  expect(stored()).toEqual(['b', 2]);
  write('c');
  writer!.read(() => undefined);
  expect(stored()).toEqual(['c', 3]);
  write('d');
  expect(() => writer!.change(cause, () => JSON.parse(''))).toThrow(SyntaxError);
  writer!.useSlices(false);
  expect(stored()).toEqual(['c', 3]);
});

test('another writer takes the lock in the first gap, and can then wait long again', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 1');
  const [loader, other] = [openDatabase(user.file), openDatabase(user.file)];
  onTestFinished(() => [loader, other].forEach((each) => void each.close()));
  const longTimeout = other.pragma('busy_timeout', { simple: true });
  beginImmediate(loader);
  let attempts = 0;
  const exec = other.exec.bind(other);
  vi.spyOn(other, 'exec').mockImplementation((sql) => {
    if (sql.includes('BEGIN') && ++attempts === 5) loader.exec('COMMIT');
    return exec(sql);
  });
  beginImmediate(other);
  expect([attempts, other.inTransaction, other.pragma('busy_timeout', { simple: true })]).toEqual([
    5,
    true,
    longTimeout,
  ]);
});

test.each(['--seed 1', '--clock live'])(
  'a link repeats a load without slices, and undo reverts it (%s)',
  async (clock) => {
    const user = new User();
    const offsets = `kafka-get-offsets ${server} --topic a`;
    const empty = await user.ok(
      `kafka-lab init ${clock}`,
      `kafka-topics ${server} --create --topic a --partitions 3`,
      offsets,
    );
    const load = `kafka-producer-perf-test ${server} --topic a --num-records 600 --record-size 1000 --throughput -1`;
    const full = await user.ok(load, offsets);
    const link = await user.link();
    expect(await user.ok('kafka-lab undo', 'kafka-lab verify', offsets)).toBe(empty);
    const opened = await user.run(`kafka-lab open '${link}' --yes`);
    expect(opened.stderr).toBe('');
    expect(await user.ok(offsets)).toBe(full);
  },
);
