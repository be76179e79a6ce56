import { expect, onTestFinished, test, vi } from 'vitest';
import { ClusterSession } from '../../../src/storage/sessions/clusterSession';
import { Console } from '../../property/console';

const server = '--bootstrap-server localhost:9092';

test('a lone consumer whose assignment waits for slow replicas does not wait for other clients', async () => {
  const console = new Console(undefined, undefined, /* tickMs */ 100);
  const waitForClients = vi.spyOn(ClusterSession.prototype, 'waitForOtherProcesses');
  onTestFinished(() => {
    waitForClients.mockRestore();
    console.remove();
  });
  await console.run('kafka-lab init --profile 3.9-zk --seed 7 --broker-config offsets.topic.num.partitions=1');
  await console.run(`kafka-topics ${server} --create --topic a --replica-assignment 3:2:1`);
  await console.run('kafka-lab produce a x');
  for (const link of ['1 2', '1 3', '2 3']) await console.run(`kafka-lab fault delay ${link} 3s`);
  const { err } = await console.run(
    `kafka-console-consumer ${server} --topic a --group g --from-beginning --timeout-ms 20000`,
  );
  expect(err).toContain('Processed a total of 0 messages');
  expect(waitForClients).not.toHaveBeenCalled();
});
