import { expect, it } from 'vitest';
import { terminalFolder } from '../terminalFolder';

it('says that no broker has started, or too few, also with --zookeeper', async () => {
  const { run, succeed } = terminalFolder();
  const create = 'kafka-topics --zookeeper localhost:2181 --create --topic t --partitions 1 --replication-factor 2';
  await succeed('kafka-lab init --profile 2.8-zk --kafka-home');
  await succeed('zookeeper-server-start -daemon config/zookeeper.properties');
  expect((await run(create)).hints).toEqual([expect.stringContaining('No broker has started yet')]);
  const { out } = await succeed('kafka-lab explain');
  expect(out).toContain('kafka-server-start');
  expect(out).not.toContain('no cause');
  await succeed('kafka-server-start -daemon config/server.properties');
  expect((await run(create)).hints).toEqual([expect.stringContaining('the cluster has 1 broker')]);
});

it('names the partitions that a consumer cannot read, also after it has read a record', async () => {
  const { run, succeed } = terminalFolder();
  const topic = '--bootstrap-server localhost:9092 --topic pay';
  // The second record is no integer, so it ends the consumer.
  const deserializer = 'org.apache.kafka.common.serialization.IntegerDeserializer';
  const consume = `kafka-console-consumer ${topic} --from-beginning --value-deserializer ${deserializer}`;
  await succeed('kafka-lab init --seed 7');
  await succeed(`kafka-topics ${topic} --create --replica-assignment 1,2,3`);
  await succeed('kafka-lab produce pay four two --partition 0');
  expect((await run(consume)).err).not.toContain('cannot read');
  await succeed('kafka-lab broker stop 2');
  expect((await run(consume)).err).toContain('The consumer cannot read pay-1. pay-1 has no leader');
});
