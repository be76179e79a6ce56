import { expect, it } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';

/** A cluster with the topic pay, after these commands of kafka-lab. */
async function clusterAfter(options: string, replicas: string, ...commands: string[]) {
  const terminal = terminalFolder();
  await terminal.succeed(`kafka-lab init --seed 7 ${options} --broker-config offsets.topic.num.partitions=1`);
  await terminal.succeed(`kafka-topics ${server} --create --topic pay --replica-assignment ${replicas}`);
  for (const command of commands) await terminal.succeed(`kafka-lab ${command}`);
  return terminal;
}

it('warns of the start of a stale replica only if it loses a record', async () => {
  const replicas = '1:2 --config unclean.leader.election.enable=true';
  const { run, succeed } = await clusterAfter('--profile 3.9-zk', replicas, 'broker stop 1', 'produce pay a');
  expect((await run(`kafka-topics ${server} --list`)).hints[0]).toMatch(/kafka-lab broker start 1$/);
  await succeed('kafka-lab broker stop 2');
  expect((await run(`kafka-topics ${server} --list`)).hints[0]).toMatch(
    /broker start 1\. Careful, that command loses 1 acknowledged record of pay-0\. .*explain pay-0$/,
  );
  expect((await succeed('kafka-lab explain broker 1')).out).toMatch(
    /Fix that loses 1 record.*kafka-lab explain pay-0/s,
  );
});

it('warns of the command in a refusal, but not in a pipe', async () => {
  const { run } = await clusterAfter('', '1:2', 'fault slow-follower 2', 'produce pay a --acks 1', 'fault pause 1');
  expect((await run('kafka-lab broker stop 1')).hints.at(-1)).toMatch(/Careful, waiting loses 1 .*explain pay-0$/);
  expect((await run('kafka-lab broker stop 1', { isTerminal: false })).err).not.toContain('Careful');
  expect((await run('kafka-lab broker kill 1 9')).hints).toEqual([
    expect.stringMatching(/kafka-lab broker kill 1$/),
    expect.stringContaining('Careful, waiting loses 1 '),
  ]);
});

it('does not warn of a command that loses nothing, although a replica in the ISR lacks a record', async () => {
  const { run } = await clusterAfter('', '1:2:3', 'fault slow-follower 3', 'produce pay a --acks 1', 'broker kill 1');
  const { out, hints } = await run('kafka-lab assert "pay-0 leader 2"');
  expect([out, hints]).toEqual([expect.stringContaining('clock advance'), []]);
  const paused = await clusterAfter('', '1:2', 'fault pause 2', 'produce pay a --acks 1');
  const refusal = await paused.run('kafka-lab broker start 2');
  expect([refusal.err, refusal.hints]).toEqual([expect.stringContaining('fault resume 2'), []]);
});

it('warns of the command in a reason of a check, also in Korean', async () => {
  const { run } = await clusterAfter('', '1:2', 'fault slow-follower 2', 'produce pay a --acks 1', 'broker kill 1');
  const { out, hints } = await run('kafka-lab assert "pay-0 leader 2" --lang ko');
  expect([out, hints[0]]).toEqual([expect.stringContaining('clock advance'), expect.stringMatching(/explain pay-0$/)]);
});

it('keeps the failure of the offsets topic apart from that of a line', async () => {
  const { data } = await clusterAfter('--brokers 2', '1');
  const error = 'org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 3';
  expect(await data(`kafka-lab explain --line "${error}"`)).toMatchObject({
    diagnoses: [{ kind: 'few-brokers', causes: [] }],
    otherDiagnoses: [{ kind: 'no-internal-topic' }],
  });
  expect(await data(`kafka-lab explain --line "ERROR ${error}"`)).not.toHaveProperty('otherDiagnoses');
});

it('diagnoses the partition that a line names', async () => {
  const { succeed } = await clusterAfter('--profile 2.8-zk', '3:1', 'fault cut 1 3');
  const line = '[Partition pay-0 broker=3] Cached zkVersion [4] not equal to that in zookeeper, skip updating ISR';
  expect((await succeed(`kafka-lab explain --line "${line}"`)).out).toContain('Broker 1 is cut off from broker 3');
});

it("does not blame a group's first delay if a dead broker has delayed it", async () => {
  const { run, succeed } = await clusterAfter(
    '--broker-config group.initial.rebalance.delay.ms=3000',
    '2',
    'produce pay a',
  );
  const consume = `kafka-console-consumer ${server},localhost:9093 --topic pay --from-beginning --max-messages 1`;
  await succeed(consume);
  await succeed('kafka-lab broker kill 1');
  const { hints, out } = await run(`${consume} --timeout-ms 11000`);
  expect([out, hints[0]]).toEqual(['', expect.stringMatching(/no partition in time.*broker 1 was killed/)]);
});

it('blames no healthy controller for a write that waits', async () => {
  const { succeed } = await clusterAfter(
    '--profile 2.8-zk',
    '3:2:1',
    'fault slow-follower 3 1',
    'clock advance 1m',
    'produce pay a --acks 1',
    'clock advance 10s',
  );
  const { out } = await succeed('kafka-lab explain pay-0');
  expect(out).toContain('pay-0 delays writes with acks=all');
  expect(out).not.toContain('controller');
});

it('says that a voter has never started', async () => {
  const { succeed, write } = terminalFolder();
  await succeed('kafka-lab init --profile 3.9-kraft --empty --seed 7');
  write(
    'node.properties',
    'process.roles=controller',
    'node.id=1',
    'controller.listener.names=CONTROLLER',
    'log.dirs=./data',
    'controller.quorum.voters=1@localhost:19091,2@localhost:19092',
    'listeners=CONTROLLER://localhost:19091',
  );
  await succeed('kafka-storage format -t AAAAAAAAQACAAAAAAAAAAQ -c node.properties');
  await succeed('kafka-server-start -daemon node.properties');
  expect((await succeed('kafka-lab explain')).out).toContain('Controller 2 has never started');
});

it('does not take a group that the cluster has lost for a slip', async () => {
  const { run, succeed } = await clusterAfter(
    '--brokers 1 --broker-config offsets.topic.replication.factor=1',
    '1',
    'produce pay a',
  );
  await succeed(`kafka-console-consumer ${server} --topic pay --group billing --from-beginning --max-messages 1`);
  await succeed('kafka-lab broker stop 1');
  await succeed('kafka-lab fault lose-disk 1');
  const { hints } = await run(`kafka-consumer-groups ${server} --describe --group billing`);
  expect(hints).toEqual([expect.stringContaining('broker 1 was stopped')]);
});
