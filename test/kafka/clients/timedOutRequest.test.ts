import { expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { ProducerClient } from '../../../src/kafka/clients/producer/producerClient';
import { orThrow } from '../../../src/kafka/tools/thrown';
import { pauseNode } from '../../../src/sim/cluster/nodes';
import { TestCluster } from '../../sim/cluster/testCluster';

test.each([
  ['2.8-zk', 'NETWORK_EXCEPTION. Error Message: Disconnected from node 1 ('],
  ['3.9-kraft', 'REQUEST_TIMED_OUT. Error Message: Disconnected from node 1 due to timeout ('],
  ['4.3-kraft', 'REQUEST_TIMED_OUT. Error Message: Disconnected from node 1 due to timeout ('],
])(
  '%s: a producer logs the node that it disconnects from when a request to a paused leader times out',
  (profile, text) => {
    const lab = new TestCluster(profile, /* brokers */ 2);
    try {
      lab.create('t', [1, 2]);
      const lines: string[] = [];
      const environment = commandEnvironment(lab.session, ['test'], (line) => lines.push(line));
      const settings = { 'bootstrap.servers': 'localhost:9093', 'request.timeout.ms': '2000', 'linger.ms': '0' };
      const producer = orThrow(ProducerClient.create(environment, new Map(Object.entries(settings))));
      const send = (value: string) => {
        atOnce(producer.send({ topic: 't', key: null, value: Buffer.from(value) }, () => undefined));
        atOnce(producer.flush());
      };
      send('the connection is open');
      expect(lines.join()).not.toContain('Disconnected');
      lab.applyToNode(1, pauseNode);
      send('no answer');
      expect(lines.join('\n')).toContain(`Error: ${text}`);
    } finally {
      lab.remove();
    }
  },
);
