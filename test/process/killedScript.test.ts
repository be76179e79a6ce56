import { afterAll, expect, test } from 'vitest';
import { Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

test('after kill -9 of its script, a broker is dead before the next command moves the clock', () => {
  const { stdout } = sandbox.shell(`
    kafka-lab init --seed 1 --clock script --profile 3.9-zk --quiet
    kafka-lab broker config 1 > server.properties
    kafka-lab broker stop 1 > /dev/null
    kafka-server-start server.properties > log &
    until grep -qs 'KafkaServer id=1. started' log; do sleep 0.05; done
    kill -9 $!; wait $!
    kafka-lab clock advance 30s > /dev/null
    zookeeper-shell localhost:2181 ls /brokers/ids | tail -1`);
  expect(stdout).toBe('[2, 3]\n');
});
