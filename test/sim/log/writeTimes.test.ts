import { afterEach, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { BatchBuilder } from '../../../src/base/protocol/records';
import { retentionOf } from '../../../src/features/advice/explain/partition/retention';
import { partitionFolder } from '../../../src/sim/cluster/disks/partitionFolders';
import { appendBatch } from '../../../src/sim/log/append';
import { leaderLog } from '../../../src/sim/log/read';
import { segmentsOf } from '../../../src/sim/log/segments';
import { Console } from '../../property/console';

const startMs = Date.UTC(2026, 0, 1);
const [minuteMs, dayMs] = [60_000, 86_400_000];
const undated = -1;
const dates = [undated, startMs - dayMs, startMs + dayMs];

let lab: Console;
afterEach(() => lab.remove());

async function createTopic(profile: ProfileId, ...configs: string[]): Promise<void> {
  lab = new Console();
  await lab.ok(
    `kafka-lab init --seed 7 --brokers 1 --profile ${profile}`,
    ['kafka-topics --bootstrap-server localhost:9092 --create --topic t', ...configs].join(' --config '),
  );
}

/** Writes one batch. Without a value, its record is a tombstone. */
function write(timestampMs: number, key: string, value?: string): void {
  const builder = new BatchBuilder(1024);
  builder.add(timestampMs, Buffer.from(key), value === undefined ? null : Buffer.from(value));
  const { recordCount, baseTimestampMs, maxTimestampMs } = builder;
  const producer = { producerId: -1, producerEpoch: -1, baseSequence: -1, isTransactional: false };
  const batch = { recordCount, baseTimestampMs, maxTimestampMs, ...producer, records: builder.records() };
  lab.withSession((session) =>
    session.change({ kind: 'command', words: ['test'] }, (turn) =>
      appendBatch(turn, turn.partition(turn.topic('t')!, 0)!, /* acks */ 1, { ...batch, control: 'none' }),
    ),
  );
}

const wait = (duration: string) => lab.ok(`kafka-lab clock advance ${duration}`);

function state() {
  return lab.withSession((session) =>
    session.read((view) => {
      const partition = view.partition(view.topic('t')!, 0)!;
      const log = leaderLog(view, partition);
      const folder = partitionFolder(view, view.node(1)!, { partition, log });
      return {
        segments: Array.from(segmentsOf(view, partition, log), ({ baseOffset }) => baseOffset),
        fates: Array.from(view.ledger.fates(view.topic('t')!), ({ fate }) => fate),
        deletesAtMs: retentionOf(view, partition).deletesAtMs,
        firstFileMs: folder.entry('00000000000000000000.log')?.modifiedMs,
      };
    }),
  );
}

test.each([
  ['2.8-zk', 'None'],
  ['3.9-kraft', '-1'],
] as const)('in %s, a segment without timestamps expires by the time of its file', async (profile, largest) => {
  await createTopic(profile, 'retention.ms=3600000', 'segment.bytes=100');
  await wait('10m');
  write(undated, 'a', '1');
  write(startMs, 'b', '1');
  await wait('59m');
  const nextCheckMs = Date.parse('2026-01-01T01:10:20Z');
  expect(state()).toMatchObject({ fates: ['committed', 'committed'], deletesAtMs: nextCheckMs });
  await wait('2m');
  expect(state().fates).toEqual(['deleted', 'deleted']);
  const [first, second] = (await lab.ok('kafka-lab log 1 --grep breach')).split('\n');
  const fileTime = `lastModifiedTime=${startMs + 10 * minuteMs}`;
  expect(first).toContain(`${fileTime}, largestRecordTimestamp=${largest})`);
  expect(first).toContain('based on the last modified time of the segment');
  expect(second).toContain(fileTime);
  expect(second).toContain('based on the largest record timestamp in the segment');
});

test.each(dates)('a record dated %i gives its file the time of the write', async (ms) => {
  await createTopic('3.9-kraft');
  await wait('1m');
  write(ms, 'a', '1');
  await wait('1m');
  expect(state().firstFileMs).toBe(startMs + minuteMs);
});

test('a segment that begins without a timestamp rolls by the time of its creation', async () => {
  await createTopic('3.9-kraft', 'segment.ms=600000');
  await wait('6m');
  write(undated, 'a', '1');
  write(startMs + dayMs, 'b', '1');
  expect(state().segments).toEqual([0]);
  await wait('5m');
  write(undated, 'c', '1');
  await wait('9m');
  write(undated, 'd', '1');
  expect(state().segments).toEqual([0, 2]);
  await wait('2m');
  write(undated, 'e', '1');
  expect(state().segments).toEqual([0, 2, 4]);
});

test('a segment that begins with a timestamp rolls by the timestamps', async () => {
  await createTopic('3.9-kraft', 'segment.ms=600000');
  write(startMs, 'a', '1');
  await wait('1h');
  write(undated, 'b', '1');
  write(startMs + 11 * minuteMs, 'c', '1');
  expect(state().segments).toEqual([0, 2]);
});

const compacted = ['cleanup.policy=compact', 'segment.bytes=100', 'min.cleanable.dirty.ratio=0'];

test('without timestamps, min.compaction.lag.ms counts from the write', async () => {
  await createTopic('3.9-kraft', ...compacted, 'min.compaction.lag.ms=600000');
  for (const value of '123') write(undated, 'a', value);
  await wait('9m');
  expect(state().fates[0]).toBe('committed');
  await wait('2m');
  expect(state().fates[0]).toBe('compacted');
});

test.each(dates)('Kafka 2.8 keeps a tombstone dated %i by the times of files', async (ms) => {
  await createTopic('2.8-zk', ...compacted, 'delete.retention.ms=3600000');
  write(ms, 'gone');
  const fateAfterCleanings = async () => {
    for (const key of 'abc') {
      write(startMs, key + state().fates.length, '1');
      await wait('1m');
    }
    return state().fates[0];
  };
  expect(await fateAfterCleanings()).toBe('committed');
  await wait('1h');
  expect(await fateAfterCleanings()).toBe('compacted');
});
