import { expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { ProducerClient } from '../../../src/kafka/clients/producer/producerClient';
import { TransactionalProducer } from '../../../src/kafka/clients/producer/transactionalProducer';
import { orThrow } from '../../../src/kafka/tools/thrown';
import { TestCluster } from '../../sim/cluster/testCluster';

test('an abort fails the unsent records, and the next transaction commits', () => {
  const lab = new TestCluster('4.3-kraft', /* brokers */ 3);
  try {
    lab.create('t', [1, 2]);
    const environment = commandEnvironment(lab.session, ['test'], () => undefined);
    const settings = { 'bootstrap.servers': 'localhost:9092', 'transactional.id': 'pay', 'linger.ms': '10000' };
    const producer = orThrow(ProducerClient.create(environment, new Map(Object.entries(settings))));
    const transactions = new TransactionalProducer(producer, 'pay');
    expect(atOnce(transactions.init())).toBeUndefined();
    const results = [];
    for (const end of ['abort', 'commit'] as const) {
      atOnce(
        producer.send({ topic: 't', key: null, value: Buffer.from(end) }, (thrown, written) =>
          results.push(thrown?.message ?? written?.offset),
        ),
      );
      expect(atOnce(transactions.end(end))).toBeUndefined();
    }
    expect(results).toEqual(['Failing batch since transaction was aborted', 0]);
  } finally {
    lab.remove();
  }
});
