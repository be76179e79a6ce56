import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ErrorCode } from '../../../src/base/protocol/errors';
import type { ProducerIdentity } from '../../../src/base/protocol/fields';
import { atOnce, withoutWait } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { AdminClient } from '../../../src/kafka/clients/adminClient';
import { orThrow } from '../../../src/kafka/tools/thrown';
import { hangingTransactions } from '../../../src/kafka/tools/transactions/hanging';
import type { CommandOf } from '../../../src/kafka/tools/transactions/options';
import { TransactionCluster } from '../../sim/coordinators/transactionCluster';

let lab: TransactionCluster;
beforeEach(() => {
  lab = new TransactionCluster('4.3-kraft');
  lab.create('t', [1]);
  // Leave a transaction open: InitProducerId, AddPartitionsToTxn, and one record with sequence number 0.
  const producer = lab.init() as unknown as ProducerIdentity;
  lab.add(producer, 't');
  lab.write('t', producer, 0);
});
afterEach(() => lab.remove());

/** The topics with hanging transactions. With `errorCode`, the coordinator refuses to describe the transaction. */
function hangingTopics(errorCode?: ErrorCode): readonly string[] {
  const environment = commandEnvironment(lab.session, ['test'], () => undefined);
  const admin = orThrow(AdminClient.create(environment, { bootstrapServers: 'localhost:9092', properties: new Map() }));
  const call = admin.call.bind(admin);
  vi.spyOn(admin, 'call').mockImplementation((...args) =>
    errorCode && args[1] === 'DescribeTransactions'
      ? withoutWait({ transactionStates: [{ errorCode }] })
      : call(...args),
  );
  const options = { topic: 't', maxTransactionTimeoutMinutes: 15 } as CommandOf<'find-hanging'>;
  // The time is far in the future, so that the transaction is older than the timeout.
  const nowMs = Number.MAX_SAFE_INTEGER;
  return atOnce(hangingTransactions(admin, options, nowMs)).map(({ topic }) => topic);
}

test('an old transaction hangs only if its coordinator does not know it', () => {
  expect(hangingTopics()).toEqual([]);
  expect(hangingTopics('TRANSACTIONAL_ID_NOT_FOUND')).toEqual(['t']);
});

test.each(['TRANSACTIONAL_ID_AUTHORIZATION_FAILED', 'COORDINATOR_LOAD_IN_PROGRESS'] as const)(
  'find-hanging stops if the coordinator answers %s',
  (errorCode) => {
    expect(() => hangingTopics(errorCode)).toThrow(/^Failed to describe 1 transactions: /);
  },
);
