import { expect, test } from 'vitest';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const server = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

async function cluster(profile = '4.3-kraft') {
  const user = terminalFolder();
  await user.succeed(`kafka-lab init --seed 7 --profile ${profile}`);
  await user.succeed(`kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`);
  const lab = async (...lines: string[]) => {
    for (const line of lines) await user.succeed(`kafka-lab ${line}`);
  };
  const partition = async () => (await user.succeed(`kafka-topics ${server} --describe`)).out.split('\n')[1];
  const refusal = async (line: string) => {
    const { exitCode, err } = await user.run(`kafka-lab ${line}`);
    expect(exitCode, line).not.toBe(0);
    return err;
  };
  return { ...user, lab, partition, refusal };
}

test.each(['4.3-kraft', '2.8-zk'])('a restart is a stop and a start, and one undo takes it back (%s)', async (id) => {
  const { lab, partition, data } = await cluster(id);
  const state = async () => [await partition(), await data('kafka-lab clock show')];
  const before = await state();
  await lab('broker restart 1');
  const restarted = await state();
  expect(restarted[0]).toContain('Leader: 2');
  await lab('undo');
  expect(await state()).toEqual(before);
  await lab('broker stop 1', 'broker start 1');
  expect(await state()).toEqual(restarted);
});

test('each broker catches up before the next one stops', async () => {
  const { lab, partition, succeed } = await cluster();
  await lab('replication catch-up 5m', 'broker restart 1 2 3');
  expect(await partition()).toMatch(/Isr: \d,\d,\d/);
  const events = (await succeed('kafka-lab events --format json')).out;
  expect(events).toMatch(/"isr": ?\[\s*\d,\s*\d\s*\]/);
  expect(events).not.toMatch(/"isr": ?\[\s*\d\s*\]/);
});

test('a broker that does not return ends the restart', async () => {
  const { lab, partition, refusal } = await cluster();
  await lab('fault cut 2 1');
  expect(await refusal('broker restart 2 3')).toMatch(
    /^broker 2 has not returned to the ISR of pay-0: broker 2 cannot reach the leader.*Not restarted: 3/s,
  );
  expect(await partition()).toContain('Isr: 1,3');
});

test('a wrong id, setting or option stops no broker', async () => {
  const { partition, refusal } = await cluster();
  const before = await partition();
  expect(await refusal('broker restart 1 9')).toContain('There is no broker 9');
  expect(await refusal('broker restart 1 --broker-config num.io.threads=x')).toContain('So it was not stopped');
  expect(await refusal('broker restart 1 --after 5s')).toContain('cannot be scheduled');
  expect(await refusal('broker start --all --after 5s')).toContain('cannot be used with');
  expect(await refusal('broker start --all 1')).toContain('--all takes no ids');
  expect(await partition()).toBe(before);
});

test('start --all and restart start the brokers that are down', async () => {
  const { lab, succeed, refusal } = await cluster();
  await lab('broker stop 1', 'broker kill 2', 'broker start --all', 'broker stop 3', 'broker restart 3');
  await lab('assert "pay-0 isr at least 3"');
  expect((await succeed('kafka-lab broker start --all')).err).toContain('none was started');
  await lab('fault fill-disk 2', 'produce pay a --acks 1', 'broker stop 1');
  expect(await refusal('broker start --all')).toContain('Without the refused ids: kafka-lab broker start 1\n');
});

test.each(['4.3-kraft', '2.8-zk'])('one port for all brokers restarts none of them with %s', async (profile) => {
  const { lab, refusal } = await cluster(profile);
  const restart = 'broker restart 1 2 3 --broker-config listeners=PLAINTEXT://localhost:';
  expect(await refusal(`${restart}9092`)).toMatch(/broker 2 cannot start: port 9092 is taken.*not stopped/s);
  await lab('assert "brokers running 1,2,3" "pay-0 leader 1"', 'broker stop 1');
  expect(await refusal(`${restart}9192`)).toContain('port 9192 is taken');
  await lab('assert "brokers running 2,3"');
});

test('a link repeats both commands', async () => {
  const { lab, partition, succeed } = await cluster();
  await lab('broker restart 1 2', 'broker stop 3', 'broker start --all');
  const before = await partition();
  await lab(`open ${/\S+#\S+/.exec((await succeed('kafka-lab share', { isTerminal: false })).out)![0]} --yes`);
  expect(await partition()).toBe(before);
});

test('both commands are open in practice', async () => {
  const { succeed } = terminalFolder();
  for (const line of ['practice topics --seed 1', 'broker restart 1', 'broker stop 2', 'broker start --all'])
    await succeed(`kafka-lab ${line}`);
});
