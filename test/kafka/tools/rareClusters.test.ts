// The recorded clusters have the ids 1 to 3, equal settings and no mixed racks. These answers follow Kafka's source.
import { expect, test } from 'vitest';
import { readToolCall } from '../../../src/kafka/tools/readToolCall';
import { server, User } from '../../features/course/share/user';

test('broker 0 counts as a leader for the filters of kafka-topics', async () => {
  const user = new User();
  await user.ok('kafka-lab init --first-id 0', `kafka-topics ${server} --create --topic t --replica-assignment 0:1`);
  for (const filter of ['--unavailable-partitions', '--under-min-isr-partitions'])
    expect(await user.ok(`kafka-topics ${server} --describe ${filter}`)).toBe('');
});

test('with --zookeeper, kafka-topics itself refuses brokers of which only some have a rack', async () => {
  const user = new User();
  await user.ok('kafka-lab init --profile 2.8', 'kafka-lab broker add --rack a');
  const creation = '--create --topic t --partitions 1 --replication-factor 2';
  expect((await user.run(`kafka-topics --zookeeper localhost:2181 ${creation}`)).stderr).toContain(
    'kafka.admin.AdminOperationException: Not all brokers have rack information',
  );
});

test("a topic's default message format is the last internal version of the broker's", async () => {
  const user = new User();
  await user.ok(
    'kafka-lab init --profile 2.8 --broker-config log.message.format.version=2.7',
    `kafka-topics ${server} --create --topic t --replica-assignment 1`,
  );
  expect(await user.ok(`kafka-configs ${server} --describe --all --topic t`)).toContain(
    ' message.format.version=2.7-IV2 ',
  );
});

test.each([
  ['--entity-type topics --entity-name t', ['topic=t']],
  ['--entity-type users --entity-type clients --entity-name u --entity-default', ['user=u', 'client-defaults=']],
  ['--entity-type users --entity-name u --entity-name v', ['user=u', 'entity-name=v']],
])('kafka-configs pairs the types with the names in %s', (words, options) => {
  const call = readToolCall('kafka-configs', words.split(' '));
  expect(call.options.map(({ name, value }) => `${name}=${value}`)).toEqual(options);
});
