import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { BatchBuilder } from '../../../src/base/protocol/records';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { ConsumerClient } from '../../../src/kafka/clients/consumer/consumerClient';
import { orThrow } from '../../../src/kafka/tools/thrown';
import { killNode } from '../../../src/sim/cluster/nodes';
import { appendBatch } from '../../../src/sim/log/append';
import type { ClusterRecord } from '../../../src/sim/model/records';
import { history } from '../../../src/storage/store/history';
import { TestCluster } from '../../sim/cluster/testCluster';

const metadataMaxAgeMs = 60_000;
const brokerCount = 3;
const seed = 1n;
const batchSizeBytes = 1000;
const acksAll = -1;
const pollTimeoutMs = 1000;
const discardLogLine = () => undefined;

describe.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)('%s', (profile) => {
  let lab: TestCluster;
  let consumer: ConsumerClient;
  beforeEach(() => {
    lab = new TestCluster(profile, brokerCount, seed, {
      'broker.rack': 'rack-{id}',
      'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector',
    });
    // Topic t has one partition. Broker 1 leads it, and follower 3 is in the consumer's rack.
    lab.create('t', [1, 2, 3]);
    const properties = new Map([
      ['bootstrap.servers', 'localhost:9092,localhost:9093'],
      ['client.rack', 'rack-3'],
      ['metadata.max.age.ms', String(metadataMaxAgeMs)],
    ]);
    const subscription = { kind: 'partition', topic: 't', partition: 0, offset: 'earliest' } as const;
    consumer = orThrow(
      ConsumerClient.create(commandEnvironment(lab.session, ['read'], discardLogLine), properties, subscription),
    );
  });
  afterEach(() => lab.remove());

  const write = (value: string) =>
    lab.session.change({ kind: 'command', words: ['write'] }, (turn) => {
      const builder = new BatchBuilder(batchSizeBytes);
      builder.add(turn.nowMs, null, Buffer.from(value));
      const times = { baseTimestampMs: turn.nowMs, maxTimestampMs: turn.nowMs };
      const noProducer = { producerId: -1, producerEpoch: -1, baseSequence: -1, isTransactional: false } as const;
      const batch = { ...times, ...noProducer, recordCount: 1, control: 'none', records: builder.records() } as const;
      appendBatch(turn, turn.partition(turn.topic('t')!, 0)!, acksAll, batch);
    });
  const read = () => {
    const record = atOnce(consumer.poll(pollTimeoutMs));
    return record && Buffer.from(record.value!).toString();
  };
  /** The brokers that the leader redirected the consumer to, in order. */
  const redirects = () =>
    [...history(lab.session.view, { type: 'ConsumerRedirectRecord' })].map(
      ({ record }) => (record as Extract<ClusterRecord, { type: 'ConsumerRedirectRecord' }>).replica,
    );

  test('a consumer stays with the follower for metadata.max.age.ms, and asks the leader again', () => {
    write('one');
    expect(read()).toBe('one');
    write('two');
    expect(read()).toBe('two');
    expect(redirects()).toEqual([3]);
    lab.session.advance(metadataMaxAgeMs + 1);
    write('three');
    expect(read()).toBe('three');
    expect(redirects()).toEqual([3, 3]);
  });

  test('a consumer goes back to the leader when the follower is gone', () => {
    write('one');
    expect(read()).toBe('one');
    lab.applyToNode(3, killNode);
    lab.session.advance(60_000);
    write('two');
    expect(read()).toBe('two');
    expect(redirects()).toEqual([3]);
  });
});
