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

const server = '--bootstrap-server localhost:9092';
const allowUnclean = `kafka-configs ${server} --alter --add-config unclean.leader.election.enable=true`;

/** pay-0 has no leader, and its running replica lacks a record. */
async function withoutLeader(profile: string) {
  const folder = terminalFolder();
  for (const line of [
    `kafka-lab init --seed 7 --profile ${profile}`,
    `kafka-topics ${server} --create --topic pay --replica-assignment 2:3`,
    'kafka-lab broker stop 3',
    'kafka-lab produce pay a',
    'kafka-lab broker stop 2',
    'kafka-lab broker start 3',
  ])
    await folder.succeed(line);
  return folder;
}

it('gives the cause of a failed kafka-lab produce, but only to a terminal', async () => {
  const { run, succeed } = await withoutLeader('4.3-kraft');
  const produce = 'kafka-lab produce pay b --partition';
  expect(await run(`${produce} 0`)).toMatchObject({
    exitCode: 1,
    err: expect.stringMatching(/Exception.*\nkafka-lab: pay-0 has no leader.*broker 2 was stopped/),
  });
  expect((await run(`${produce} 0`, { isTerminal: false })).hints).toEqual([]);
  expect((await run(`${produce} 1`)).hints.join()).toContain('pay has no partition 1');
  await succeed('kafka-lab broker stop 1 3');
  expect((await run(`${produce} 0`)).hints.join()).toContain('reaches no broker: broker 1 was stopped');
});

it('does not call a leader silent that has only missed its new epoch', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7 --profile 2.8-zk');
  await succeed(`kafka-topics ${server} --create --topic pay --replica-assignment 2:3`);
  await succeed('kafka-lab fault cut 1 2');
  await succeed('kafka-lab broker stop 3');
  await succeed('kafka-lab produce pay a --acks 1');
  expect((await run('kafka-lab assert "cluster unwritable none"')).out).toContain('pay-0 has no working leader');
  expect((await run('kafka-lab produce pay b --acks all')).hints.join()).toContain(
    'The leader of pay-0 has missed its new epoch: broker 1 is cut off from broker 2',
  );
});

it('gives no cause of a failed kafka-lab produce during practice', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab practice topics --seed 1');
  await succeed('kafka-lab produce pay a');
  expect(await run('kafka-lab produce pay a --partition 99')).toMatchObject({ exitCode: 1, hints: [] });
});

it.each([
  ['4.3-kraft', '--topic pay', true],
  ['3.9-kraft', '--broker-defaults', true],
  ['3.9-zk', '--topic pay', false],
])('tells of the wait for an unclean leader if there is one: %s %s', async (profile, entity, waits) => {
  const { succeed } = await withoutLeader(profile);
  const described = async () => (await succeed(`kafka-topics ${server} --describe --topic pay`)).out;
  const { hints } = await succeed(`${allowUnclean} ${entity}`);
  const hint = waits ? /every 300 s.*kafka-lab settle.*are lost/ : /1 acknowledged record of pay-0 is lost/;
  expect(hints).toEqual([expect.stringMatching(hint)]);
  expect(await described()).toContain(waits ? 'Leader: none' : 'Leader: 3');
  await succeed('kafka-lab settle');
  expect(await described()).toContain('Leader: 3');
});

it('promises no unclean election that cannot come', async () => {
  const { succeed } = await withoutLeader('4.3-kraft');
  expect((await succeed(`${allowUnclean} --broker 3`)).err).toContain('the controller elects leaders');
  expect((await succeed(`${allowUnclean.replace('true', 'false')} --topic pay`)).hints).toEqual([]);
  expect((await succeed(`${allowUnclean} --broker-defaults`)).err).toContain("the topic's own");
  await succeed('kafka-lab broker stop 3');
  expect((await succeed(`${allowUnclean} --topic pay`)).err).toContain('No replica of pay-0 can lead');
});

it('names the policy that forbids deleting records', async () => {
  const { run, succeed, write } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed(`kafka-topics ${server} --create --topic pay --config cleanup.policy=compact`);
  write('cut.json', '{"partitions":[{"topic":"pay","partition":0,"offset":-1}]}');
  const { hints } = await run(`kafka-delete-records ${server} --offset-json-file cut.json`);
  expect(hints).toEqual([expect.stringContaining('pay has cleanup.policy=compact')]);
});

it('leads to a reassignment only if one broker is first in every list', async () => {
  const { succeed } = terminalFolder();
  const afterElection = async (topic: string, replicas: string) => {
    await succeed(`kafka-topics ${server} --create --topic ${topic} --replica-assignment ${replicas}`);
    return (await succeed(`kafka-leader-election ${server} --election-type preferred --all-topic-partitions`)).err;
  };
  await succeed('kafka-lab init --seed 7');
  expect(await afterElection('a', '1:2')).not.toContain('reassign');
  expect(await afterElection('b', '1:3')).toContain('Broker 1 is first in every partition of these 2 topics');
  expect(await afterElection('c', '2:1,3:1')).not.toContain('reassign');
  expect(await afterElection('d', '2:1,2:3')).toMatch(/Broker 2 is first in every partition of d\..*reassign/);
});
