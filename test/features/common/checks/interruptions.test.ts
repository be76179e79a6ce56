import { afterAll, describe, expect, test } from 'vitest';
import { Console } from '../../../property/console';

const user = new Console();
afterAll(() => user.remove());

const server = '--bootstrap-server localhost:9092';
const setMinimum = (value) => `kafka-configs ${server} --alter --topic pay --add-config min.insync.replicas=${value}`;

async function verdictAfter(profile, commands, check = 'cluster interruptions none') {
  await user.ok(
    `kafka-lab init --seed 7 --force --profile ${profile}`,
    `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3 --config min.insync.replicas=2`,
    ...commands.map((command) => (command.startsWith('kafka-') ? command : `kafka-lab ${command}`)),
  );
  return user.outputOf(`kafka-lab assert ${check.replaceAll(' ', '␠')}`);
}

describe.each(['4.3-kraft', '2.8-zk'])('cluster interruptions on %s', (profile) => {
  test.each([
    ['a clean stop of the leader', ['broker stop 1']],
    ['a crash of a follower', ['broker kill 3', 'clock advance 1m']],
    ['restarts in turn', ['broker stop 1', 'broker start 1', 'broker stop 2', 'broker start 2']],
  ])('%s is none', async (_, commands) => {
    expect(await verdictAfter(profile, commands)).toBe('');
  });

  test.each([
    [['broker kill 1'], 'pay-0 had no leader, because of this: kafka-lab broker kill 1'],
    [['broker stop 3', 'broker kill 1'], 'pay-0 had no leader, because of this: kafka-lab broker kill 1'],
    [['broker stop 2 3'], 'kafka-lab broker stop 2 3 stopped brokers 2, 3 at once'],
    [['broker kill 3', 'broker stop 2'], 'kafka-lab broker stop 2 came too early, because broker 3'],
    [[setMinimum(1), 'broker stop 3', 'broker stop 2', 'broker start 2 3'], 'had 1 of the 2 in-sync replicas'],
    [['broker stop 3', setMinimum(3)], `needs, because of this: ${setMinimum(3)}`],
  ])('%j is named', async (commands, message) => {
    expect(await verdictAfter(profile, commands)).toContain(message);
  });
});

test('the minimum is the one that the release applies', async () => {
  expect(await verdictAfter('4.3-kraft', [setMinimum(4)])).toBe('');
  expect(await verdictAfter('2.8-zk', [setMinimum(4)])).toContain('had 3 of the 4');
});

describe.each(['interruptions', 'unwritable'])('cluster %s of', (aspect) => {
  const commands = [`kafka-topics ${server} --create --topic probe --replica-assignment 3`, 'broker stop 3'];
  const verdictOn = (topics) => verdictAfter('4.3-kraft', commands, `cluster ${aspect} ${topics}none`);

  test('counts only the listed topics, and all without a list', async () => {
    expect(await verdictOn('of pay ')).toBe('');
    expect(await verdictOn('of pay,probe ')).toContain('probe-0 ha');
    expect(await verdictOn('')).toContain('probe-0 ha');
  });

  test('fails for a mistyped name', async () => {
    expect(await verdictOn('of pay,prbe ')).toContain('there is no topic prbe');
  });
});

test('the preferred leader is the first replica, whichever that is', async () => {
  const check = 'topic pay not-preferred none';
  const restart = ['broker stop 1', 'broker start 1'];
  expect(await verdictAfter('4.3-kraft', restart, check)).toContain('no preferred election has run');
  expect(await verdictAfter('4.3-kraft', [...restart, 'clock advance 6m'], check)).toBe('');
  const other = `kafka-topics ${server} --create --topic other --replica-assignment 3:1,2:1`;
  expect(await verdictAfter('4.3-kraft', [other], 'topic other not-preferred none')).toBe('');
});
