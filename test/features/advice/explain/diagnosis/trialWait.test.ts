import { expect, it } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';

/** Broker 2, the preferred leader of t-0, has just started, and lacks one record. */
async function afterStart(catchUp: string, rate: number) {
  const { run, succeed } = terminalFolder();
  const say = async (line: string, exitCode = 0) => {
    const answer = await run(`kafka-lab ${line}`);
    expect(answer.exitCode, answer.err).toBe(exitCode);
    return answer.out.replaceAll(/\s+/g, ' ');
  };
  await say('init --seed 7');
  const configs = '--config min.insync.replicas=2 --config leader.replication.throttled.replicas=0:1';
  await succeed(`kafka-topics ${server} --create --topic t --replica-assignment 2:1:3 ${configs}`);
  await succeed(`kafka-configs ${server} --alter --broker 1 --add-config leader.replication.throttled.rate=${rate}`);
  for (const line of [`replication catch-up ${catchUp}`, 'broker stop 2', 'produce t one', 'broker start 2'])
    await say(line);
  return say;
}

it('waits for a long catch-up, says so, and does not blame an idle throttle', async () => {
  const say = await afterStart('10m', 10_000_000);
  expect(await say('explain t-0 --all')).toMatch(/In \d+ min: t-0 is healthy\./);
  expect(await say('explain')).toContain('In 10 min: t-0 is healthy, but the preferred leader does not lead');
  expect(await say('rehearse restart 1', 1)).toMatch(/In sync again after 10 min: broker 2\. An earlier stop/);
  await say('clock advance 10m');
  const events = await say('events');
  expect(events).toContain('broker 2 caught up');
  expect(events).not.toContain('under a throttle');
});

it('says how far it has looked if a throttled copy outlasts the trial', async () => {
  const say = await afterStart('0s', 1);
  const page = await say('explain t-0');
  expect(page).toContain('The dry run ended there.');
  expect(page).not.toContain('does not end by itself');
});
