import { expect, test } from 'vitest';
import { server, User } from '../../features/course/share/user';

test('the cleaner applies retention.bytes to the compacted log', async () => {
  const user = new User();
  const configs = '--config cleanup.policy=compact,delete --config retention.bytes=300 --config segment.ms=1';
  await user.ok(
    'kafka-lab init --seed 7 --profile 2.8-zk',
    `kafka-topics ${server} --create --topic t --replica-assignment 1 ${configs}`,
    'kafka-lab produce t keep --key rare',
  );
  for (let number = 1; number <= 7; number++)
    await user.ok('kafka-lab clock advance 100ms', `kafka-lab produce t v${number} --key hot`);
  await user.ok('kafka-lab clock advance 1m');
  const read = `kafka-console-consumer ${server} --topic t --partition 0 --offset earliest --timeout-ms 3000`;
  expect((await user.run(read)).stdout).toBe('keep\nv6\nv7\n');
});
