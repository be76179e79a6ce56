import { afterEach, expect, test } from 'vitest';
import { killNode } from '../../src/cluster/nodes';
import type { ProducerIdentity } from '../../src/protocol/fields';
import { TransactionCluster } from './transactionCluster';

let lab: TransactionCluster;
afterEach(() => lab.remove());

/** Starts a producer for a topic on the coordinator's broker. Returns it with a follower of the coordinator. */
function start(...settings: ConstructorParameters<typeof TransactionCluster>): readonly [ProducerIdentity, number] {
  lab = new TransactionCluster(...settings);
  lab.create('a', [lab.coordinator]);
  return [lab.init() as ProducerIdentity, lab.coordinator === 3 ? 2 : 3];
}

test("4.3: a leader writes the first record once the coordinator's replicas know the partition", () => {
  const [producer, follower] = start('4.3-kraft');
  lab.slow(follower, true);
  expect(lab.write('a', producer, 0, { apiVersion: 12 })).toBe('waiting');
  lab.slow(follower, false);
  expect(lab.last?.response).toMatchObject({
    responses: [{ partitionResponses: [{ errorCode: 'NONE', baseOffset: 0 }] }],
  });
  expect(lab.state()).toBe('Ongoing a');
});

test.each(['2.8-zk', '3.9-zk', '4.3-kraft'] as const)(
  '%s: a commit succeeds after the session of a dead follower',
  (id) => {
    const [producer, follower] = start(id);
    lab.add(producer, 'a');
    lab.write('a', producer, 0);
    lab.node(follower, killNode);
    expect(lab.end(producer, true)).toBe('waiting');
    lab.session.advance(20_000);
    expect(lab.last?.response).toMatchObject({ errorCode: 'NONE' });
    expect(lab.state()).toBe('CompleteCommit');
  },
);

test('offsets can join a transaction before __consumer_offsets exists', () => {
  const [producer] = start('3.9-kraft');
  lab.send(lab.coordinator, 'AddOffsetsToTxn', { transactionalId: 'x', ...producer, groupId: 'g' });
  expect(lab.state()).toBe('Ongoing __consumer_offsets');
});

test('a leader forgets a silent producer only at its next check', () => {
  const [producer] = start('3.9-kraft', 3, { 'producer.id.expiration.ms': '1000' });
  const offsets = [0, 2_000, 600_000].map((ms) => {
    lab.session.advance(ms);
    return lab.write('a', producer, 0, { isTransactional: false });
  });
  expect(offsets).toEqual([0, 0, 1]);
});

test('a leader that has run for long detects the duplicate of a batch with old timestamps', () => {
  const [producer] = start('3.9-kraft');
  lab.session.advance(3_660_000);
  const write = () => lab.write('a', producer, 0, { isTransactional: false, ageMs: 172_800_000 });
  expect([write(), write()]).toEqual([0, 0]);
});
