import { expect, test } from 'vitest';
import { terminalFolder } from '../explain/terminalFolder';

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';

test('a terminal names the conditions of "safe", and the only copy', async () => {
  const { succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed(`${create} orders --replica-assignment 1:2:3`);
  const hintsOf = async (words) => (await succeed(`kafka-lab rehearse ${words}`)).hints.join('\n');
  expect(await hintsOf('lose 3')).toContain('only for producers with acks=all');
  expect(await hintsOf('restart')).toContain('wait for the full ISR after each broker');
  await succeed(`${create} single --replica-assignment 3,1`);
  expect(await hintsOf('lose 3')).toContain('Broker 3 has the only copy in sync of single-0.');
  expect(await hintsOf('restart')).toBe('');
  expect((await succeed('kafka-lab rehearse lose 3', { isTerminal: false })).err).toBe('');
});

test('rehearse lose --rack kills the brokers of a rack', async () => {
  const { run, succeed, data } = terminalFolder();
  await succeed('kafka-lab init --seed 7 --brokers 2 --broker-config broker.rack=a');
  await succeed('kafka-lab broker add --rack b');
  expect((await data('kafka-lab rehearse lose --rack a')).brokers).toEqual([1, 2]);
  expect(await run('kafka-lab rehearse lose --rack c')).toMatchObject({
    exitCode: 1,
    err: 'No running broker is in the rack c. The racks are: a, b\n',
  });
  expect(await run('kafka-lab rehearse lose')).toMatchObject({
    exitCode: 2,
    err: "error: missing required argument 'id' (see --help)\n",
  });
});

test('a lagging replica takes over if it is in the ELR', async () => {
  const { succeed, data } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed(`${create} eligible --replica-assignment 1:2 --config min.insync.replicas=2`);
  await succeed(`${create} behind --replica-assignment 1:2`);
  await succeed('kafka-lab fault cut 1 2');
  for (const topic of ['eligible', 'behind']) await succeed(`kafka-lab produce ${topic} a --acks 1`);
  await succeed('kafka-lab clock advance 1m');
  expect((await data('kafka-lab rehearse lose 1')).partitions).toMatchObject([
    { topic: 'behind', withoutLeaderMs: null, nextLeader: null },
    { topic: 'eligible', withoutLeaderMs: 9000, nextLeader: 2, isrSize: 1 },
  ]);
});
