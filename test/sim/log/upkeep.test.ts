import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { BatchBuilder } from '../../../src/base/protocol/records';
import { english } from '../../../src/base/text/phrase';
import { appendBatch } from '../../../src/sim/log/append';
import { segmentsOf } from '../../../src/sim/log/segments';
import type { ReplicaLog } from '../../../src/sim/model/log';
import { isLong, printFigure } from '../../long';
import { TestCluster } from '../cluster/testCluster';

const cause = { kind: 'command', words: ['test'] } as const;
const hourMs = 3_600_000;

let lab: TestCluster;
afterEach(() => lab.remove());

/** Writes batches of "key:value" records to partition 0 of a topic. */
function write(
  topic: string,
  batches: readonly (readonly string[])[],
  timestampMs = (_: number) => lab.session.view.nowMs,
) {
  const partition = lab.partition(topic);
  lab.session.change(cause, (turn) => {
    for (const [index, batch] of batches.entries()) {
      const builder = new BatchBuilder(Number.MAX_SAFE_INTEGER);
      for (const [key = '', value = ''] of batch.map((text) => text.split(':')))
        builder.add(timestampMs(index), Buffer.from(key), Buffer.from(value));
      const { recordCount, baseTimestampMs, maxTimestampMs } = builder;
      const producer = { producerId: -1, producerEpoch: -1, baseSequence: -1, isTransactional: false } as const;
      const records = builder.records();
      const written = { recordCount, baseTimestampMs, maxTimestampMs, ...producer, control: 'none', records } as const;
      expect(appendBatch(turn, partition, /* acks */ -1, written)).toMatchObject({ status: 'written' });
    }
  });
}

function logOf(topic: string): ReplicaLog {
  const partition = lab.partition(topic);
  return lab.session.read((view) => view.replicaLogs(partition).get(partition.leader)!);
}

function segments(topic: string): readonly (readonly [baseOffset: number, bytes: number])[] {
  const partition = lab.partition(topic);
  return lab.session.read((view) =>
    Array.from(segmentsOf(view, partition, logOf(topic)), ({ baseOffset, bytes }) => [baseOffset, bytes] as const),
  );
}

/** What happened to each record of a topic, and what removed it, if it was removed. */
function fates(topic: string): readonly (readonly [fate: string, by: string | undefined])[] {
  return lab.session.read((view) =>
    Array.from(
      view.ledger.fates(view.topic(topic)!),
      ({ fate, removedBy }) => [fate, removedBy && english(removedBy.what)] as const,
    ),
  );
}

describe.each<ProfileId>(['2.8-zk', '4.3-kraft'])('segments in %s', (profile) => {
  test('retention.ms also deletes the active segment, and an empty one replaces it', () => {
    lab = new TestCluster(profile, 1);
    lab.createWith('aged', { 'retention.ms': '6000' }, [[1]]);
    write('aged', [['a:1', 'b:2', 'c:3', 'd:4']]);
    lab.session.advance(hourMs);
    expect(logOf('aged')).toMatchObject({ startOffset: 4, endOffset: 4 });
    expect(segments('aged')).toEqual([[4, 0]]);
    expect(fates('aged')).toEqual(Array(4).fill(['deleted', 'retention.ms=6000']));
  });

  test('retention.bytes=1 deletes nothing until the next write starts a segment', () => {
    lab = new TestCluster(profile, 1);
    lab.createWith('sized', { 'retention.bytes': '1', 'segment.ms': '1000' }, [[1]]);
    write('sized', [['a:1']]);
    lab.session.advance(hourMs);
    expect(logOf('sized').startOffset).toBe(0);
    write('sized', [['b:2']]);
    lab.session.advance(hourMs);
    expect(logOf('sized').startOffset).toBe(1);
    expect(fates('sized')).toEqual([
      ['deleted', 'retention.bytes=1'],
      ['committed', undefined],
    ]);
  });

  test('the cleaner skips the active segment, and stores its position', () => {
    lab = new TestCluster(profile, 1);
    lab.createWith('comp', { 'cleanup.policy': 'compact', 'segment.ms': '1000' }, [[1]]);
    write('comp', [['k1:one', 'k2:two', 'k1:three', 'k3:x']]);
    lab.session.advance(hourMs);
    write('comp', [['k2:y']]);
    lab.session.advance(hourMs);
    // cleaner-offset-checkpoint contains "comp 0 4", and the start of the log is unchanged.
    expect(logOf('comp')).toMatchObject({ startOffset: 0, cleaned: { endOffset: 4, segments: [0] } });
    expect(fates('comp')).toEqual([
      ['compacted', 'compaction'],
      ['committed', undefined],
      ['committed', undefined],
      ['committed', undefined],
      ['committed', undefined],
    ]);
  });
});

/** The processor time of a simulated year in which retention deletes this many segments of one log. */
function millisecondsToDelete(count: number): number {
  lab = new TestCluster('4.3-kraft', 3);
  const allowsFuture = { 'message.timestamp.after.max.ms': String(8000 * hourMs) };
  lab.createWith('long', { 'segment.ms': '1000', 'retention.ms': String(24 * hourMs), ...allowsFuture }, [[1, 2, 3]]);
  const startMs = lab.session.view.nowMs;
  const everyMs = (8000 * hourMs) / count;
  write('long', Array(count).fill(['k:v']), (index) => startMs + index * everyMs);
  expect(segments('long')).toHaveLength(count);
  const before = process.cpuUsage();
  lab.session.advance(8760 * hourMs);
  const { user, system } = process.cpuUsage(before);
  expect(segments('long')).toEqual([[count, 0]]);
  return (user + system) / 1000;
}

test('retention needs about the same time for a segment of a long log as for one of a short log', () => {
  const count = isLong ? 10_000 : 2000;
  const shortLogMs = millisecondsToDelete(count / 10);
  lab.remove();
  const growth = millisecondsToDelete(count) / shortLogMs;
  printFigure(`retention of ${count} segments: growth ${growth.toFixed(1)}`);
  // Linear work grows 10 times, and a scan of the log for each deletion up to 100 times.
  expect(growth).toBeLessThan(25);
});

test('segment.jitter.ms ends segments earlier, at random times that the seed determines', () => {
  const lengths = () => {
    lab = new TestCluster('4.3-kraft', 1);
    lab.createWith('even', { 'segment.ms': '10000' }, [[1]]);
    lab.createWith('jitter', { 'segment.ms': '10000', 'segment.jitter.ms': '9000' }, [[1]]);
    const batches = Array.from({ length: 60 }, () => ['k:v']);
    const startMs = lab.session.view.nowMs;
    return ['even', 'jitter'].map((topic) => {
      write(topic, batches, (index) => startMs + index * 1000);
      const bases = segments(topic).map(([baseOffset]) => baseOffset);
      return bases.slice(1).map((base, index) => base - bases[index]!);
    });
  };
  const [even, jitter] = lengths();
  expect(new Set(even)).toEqual(new Set([11]));
  expect(new Set(jitter).size).toBeGreaterThan(2);
  expect(Math.max(...jitter!)).toBeLessThanOrEqual(11);
  lab.remove();
  expect(lengths()).toEqual([even, jitter]);
});

test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)(
  '%s: a broker without a cleaner neither compacts its logs nor deletes their old segments',
  (profile) => {
    lab = new TestCluster(profile, 2);
    const configs = { 'cleanup.policy': 'compact,delete', 'segment.ms': '1000', 'retention.ms': String(hourMs) };
    lab.createWith('cleaned', configs, [[1, 2]]);
    lab.createWith('kept', configs, [[2, 1]]);
    lab.session.change(cause, (turn) => {
      const properties = { ...turn.node(2)!.properties, 'log.cleaner.enable': 'false' };
      turn.emit({ type: 'NodeConfigRecord', id: 2, properties });
    });
    for (const value of ['1', '2', '3']) {
      for (const topic of ['cleaned', 'kept']) write(topic, [[`key:${value}`]]);
      lab.session.advance(2 * hourMs);
    }
    expect(logOf('cleaned').startOffset).toBeGreaterThan(0);
    expect(logOf('kept')).toMatchObject({ startOffset: 0, cleaned: null });
  },
);
