import { expect, test } from 'vitest';
import { server, User } from '../../course/share/user';

// Broker 2 fetches every 2 s. It lacks what the leader wrote since the last even second.
test.each([
  ['4.3-kraft', 'kill 1 --after 4300ms', 1, '30 lost'],
  ['4.3-kraft', 'stop 1 --after 5900ms', 1, '190 lost'],
  ['2.8-zk', 'kill 1 --after 5s', 1, '100 lost'],
  ['2.8-zk', 'kill 1 --after 5s', -1, 'none of these lost'],
])('%s, broker %s, acks=%i: %s, also through a link', async (profile, command, acks, loss) => {
  const [user, receiver] = [new User(), new User()];
  const ledger = 'kafka-lab ledger t --summary';
  const summary = await user.ok(
    `kafka-lab init --seed 7 --profile ${profile}`,
    `kafka-topics ${server} --create --topic t --replica-assignment 1:2:3`,
    'kafka-lab fault delay 1 2 1s',
    `kafka-lab broker ${command}`,
    `kafka-verifiable-producer ${server} --topic t --max-messages 6000 --throughput 100 --acks ${acks}`,
    'kafka-lab verify',
    ledger,
  );
  expect(summary).toContain(`acknowledged, ${loss}`);
  expect(await receiver.ok(`kafka-lab open ${await user.link()} --yes`, ledger)).toBe(summary);
  expect(await user.ok('kafka-lab undo', 'kafka-lab status')).toContain('Pending, due in');
});
