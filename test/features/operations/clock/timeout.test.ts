import { expect, test } from 'vitest';
import { newCluster } from './fourWays';

const server = '--bootstrap-server localhost:9094';

test.each(['script', 'manual', 'live'])('timeout fails a health check of a frozen broker: %s clock', async (clock) => {
  const cluster = await newCluster({ clock });
  await cluster.shell('kafka-lab fault pause 3; kafka-lab fault resume 3 --after 25s');
  expect(await cluster.shell(`timeout 5 kafka-topics ${server} --list`)).toEqual({
    stdout: '',
    stderr: '',
    exitCode: 124,
  });
  expect(await cluster.shell(`timeout 50 kafka-topics ${server} --list`)).toMatchObject({
    stdout: 'pay\n',
    exitCode: 0,
  });
});

test('the limit reaches a tool in a container', async () => {
  const input = 'services:\n  k:\n    image: apache/kafka:4.3.1\n    container_name: k1\n';
  const list = '/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9 --list';
  const script = `cat > c.yaml; kafka-lab init --force --quiet --seed 1 --compose c.yaml; SECONDS=0
    timeout 5 docker exec k1 ${list}; echo $? $SECONDS
    timeout 5 docker exec k1 bash -c '${list}; echo never'; echo $? $SECONDS`;
  expect((await (await newCluster()).shell(script, { input })).stdout).toBe('124 5\n124 10\n');
});

test('a link repeats the tools that a timeout has ended', async () => {
  const cluster = await newCluster({ throwOnFailure: true });
  const { stdout } = await cluster.shell(`
    timeout 4 kafka-verifiable-producer ${server} --topic pay --throughput 2 >/dev/null; echo $?
    timeout -s KILL 20 kafka-console-consumer ${server} --topic pay --group g >/dev/null; echo $?
    kafka-lab fault pause 3; kafka-lab fault resume 3 --after 20s
    timeout 5 kafka-topics ${server} --create --topic late; echo $?; sleep 1m`);
  expect(stdout).toBe('124\n137\n124\n');
  const link = (await cluster.run('kafka-lab share')).stdout.trim().split('\n')[0];
  const other = await newCluster({ throwOnFailure: true });
  await other.run(['kafka-lab', 'open', link, '--yes']);
  for (const command of ['events --all', 'ledger pay', 'clock show'])
    expect((await other.run(`kafka-lab ${command}`)).stdout).toBe((await cluster.run(`kafka-lab ${command}`)).stdout);
});
