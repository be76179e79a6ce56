import { expect, test } from 'vitest';
import { User } from '../../course/share/user';

const name = 'PartitionsWithLateTransactionsCount';
const server = '--bootstrap-server localhost:9092';

async function valuesIn(user: User, field: 'metrics' | 'unlistedMetrics'): Promise<readonly number[]> {
  const { nodes } = JSON.parse(await user.ok('kafka-lab metrics 1 2 3 --format json')).data;
  return nodes.flatMap((node) => node[field].filter(({ shortName }) => shortName === name).map(({ value }) => value));
}

test('the leader counts a transaction that is open five minutes after the longest timeout', async () => {
  const user = new User();
  await user.ok(
    'kafka-lab init --seed 7 --broker-config transaction.state.log.min.isr=1',
    `kafka-topics ${server} --create --topic orders --replica-assignment 2:3`,
    'kafka-lab produce orders one --transactional-id job --end none',
    'kafka-lab broker stop 2 3',
    'kafka-lab clock advance 2m',
    'kafka-lab broker start 3 2',
    'kafka-lab clock advance 17m',
  );
  expect(await valuesIn(user, 'unlistedMetrics')).toEqual([0, 0, 0]);
  expect(await user.ok('kafka-lab metrics')).toMatch(new RegExp(`^All metrics are healthy.*${name} +0 +0 +0`, 's'));

  await user.ok('kafka-lab clock advance 1m');
  expect(await valuesIn(user, 'metrics')).toEqual([0, 1, 0]);
  expect(await user.ok('kafka-lab metrics')).toMatch(new RegExp(`${name} +1 on node 2`));
  const url = 'service:jmx:rmi:///jndi/rmi://localhost:10000/jmxrmi';
  const jmx = `kafka-jmx --jmx-url ${url} --one-time --object-name kafka.server:type=ReplicaManager,name=${name}`;
  expect(await user.ok(jmx)).toMatch(/,1\n$/);

  await user.ok(`kafka-transactions ${server} abort --topic orders --partition 0 --start-offset 0`);
  expect(await valuesIn(user, 'unlistedMetrics')).toEqual([0, 0, 0]);
}, 60_000);

test('Kafka 2.8 does not have the metric', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 7 --profile 2.8-zk');
  expect(await user.ok('kafka-lab metrics --format json')).not.toContain(name);
});
