import fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../src/base/profiles/profile';
import { atOnce } from '../../src/base/waiting';
import { commandEnvironment } from '../../src/features/common/command/toolRuns/commandEnvironment';
import { ProducerClient } from '../../src/kafka/clients/producer/producerClient';
import { orThrow } from '../../src/kafka/tools/thrown';
import { killNode, startNode } from '../../src/sim/cluster/nodes';
import { noLeader } from '../../src/sim/model/cluster';
import { tablesThatDifferFromReplay } from '../../src/storage/store/rebuild';
import { isLong } from '../long';
import { TestCluster } from '../sim/cluster/testCluster';
import { readRecords } from '../sim/log/readRecords';
import { dumpOf } from './dump';

/** An acknowledged record, with the cluster's time when it was sent. A null value is a tombstone. */
interface Written {
  readonly key: string;
  readonly value: string | null;
  readonly atMs: number;
}

const retentionMs = 600_000;
/** Longer than the session timeout of a broker in every release. */
const afterSessionTimeoutMs = 60_000;
const retentionConfigs = { 'segment.ms': '60000', 'retention.ms': String(retentionMs) };
const compactionConfigs = {
  'cleanup.policy': 'compact',
  'segment.ms': '60000',
  'min.cleanable.dirty.ratio': '0.1',
  'delete.retention.ms': '120000',
};

const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('produce' as const),
      topic: fc.constantFrom('aged', 'compacted'),
      records: fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c', 'd'), fc.constantFrom('value', null)), {
        minLength: 1,
        maxLength: 4,
      }),
    }),
  },
  {
    weight: 5,
    arbitrary: fc.record({ kind: fc.constant('advance' as const), seconds: fc.constantFrom(1, 61, 300, 700, 90_000) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constantFrom('kill' as const, 'start' as const),
      broker: fc.integer({ min: 1, max: 3 }),
    }),
  },
);

let lab: TestCluster | undefined;
afterEach(() => lab?.remove());

function produce(cluster: TestCluster, topic: string, records: readonly Omit<Written, 'atMs'>[]): readonly Written[] {
  const environment = commandEnvironment(cluster.session, ['test'], () => undefined);
  const producer = orThrow(
    ProducerClient.create(
      environment,
      new Map([
        ['bootstrap.servers', 'localhost:9092,localhost:9093,localhost:9094'],
        ['acks', 'all'],
        ['delivery.timeout.ms', '3000'],
        ['request.timeout.ms', '1000'],
        ['max.block.ms', '1000'],
      ]),
    ),
  );
  const written: Written[] = [];
  const atMs = cluster.session.view.nowMs;
  for (const { key, value } of records)
    atOnce(
      producer.send({ topic, key: Buffer.from(key), value: value === null ? null : Buffer.from(value) }, (thrown) => {
        if (!thrown) written.push({ key, value, atMs });
      }),
    );
  atOnce(producer.flush());
  return written;
}

/** The records of a topic as a consumer reads them. Undefined without a leader. */
function read(
  cluster: TestCluster,
  topic: string,
): readonly { readonly key: string; readonly value: string | null }[] | undefined {
  const partition = cluster.partition(topic);
  if (partition.leader === noLeader) return undefined;
  return cluster.session.read((view) =>
    Array.from(readRecords(view, partition, 0, 'read_committed'), ({ key, value }) => ({
      key: Buffer.from(key!).toString(),
      value: value && Buffer.from(value).toString(),
    })),
  );
}

describe.each<ProfileId>(['2.8-zk', '4.3-kraft'])('segments in %s', (profile) => {
  test("compaction keeps each key's last value, retention keeps newer records, and undo restores all", () => {
    fc.assert(
      fc.property(fc.array(step, { minLength: 5, maxLength: 25 }), (steps) => {
        lab?.remove();
        const cluster = new TestCluster(profile, 3);
        lab = cluster;
        cluster.createWith('aged', retentionConfigs, [[1, 2, 3]]);
        cluster.createWith('compacted', compactionConfigs, [[2, 3, 1]]);
        const written: Record<string, Written[]> = { aged: [], compacted: [] };
        let number = 0;
        for (const each of steps) {
          if (each.kind === 'produce') {
            const records = each.records.map(([key, value]) => ({ key, value: value && `${value}${number++}` }));
            written[each.topic]!.push(...produce(cluster, each.topic, records));
          } else if (each.kind === 'advance') cluster.session.advance(each.seconds * 1000);
          else {
            cluster.applyToNode(each.broker, each.kind === 'kill' ? killNode : startNode);
            // Let the session of a killed broker expire. Until then, writes would wait for that broker.
            cluster.session.advance(afterSessionTimeoutMs);
          }

          const aged = read(cluster, 'aged')?.map(({ value }) => value);
          const { nowMs } = cluster.session.view;
          const young = written.aged!.filter(({ atMs }) => nowMs - atMs <= retentionMs);
          if (aged) expect(aged.slice(aged.length - young.length)).toEqual(young.map(({ value }) => value));

          const left = read(cluster, 'compacted');
          const last = new Map(written.compacted!.map(({ key, value }) => [key, value]));
          const lastLeft = new Map(left?.map(({ key, value }) => [key, value]));
          for (const [key, value] of last) if (left) expect(lastLeft.get(key) ?? null, key).toBe(value);
        }
        // A replay of the history gives the same tables.
        expect(cluster.session.read((view) => tablesThatDifferFromReplay(view))).toEqual([]);

        const dump = () => cluster.session.read(({ db }) => dumpOf(db));
        const before = dump();
        cluster.command(['kafka-lab', 'clock', 'advance', '48h'], (session) => session.advance(48 * 3_600_000));
        const after = dump();
        cluster.command(['kafka-lab', 'undo'], (session) => session.undo(1));
        expect(dump()).toEqual(before);
        cluster.command(['kafka-lab', 'redo'], (session) => session.redo(1));
        expect(dump()).toEqual(after);
      }),
      { numRuns: isLong ? 300 : 15 },
    );
  });
});
