import { expect, test } from 'vitest';
import { server, User } from '../share/user';

const elect = `kafka-leader-election ${server} --election-type preferred --topic payments --partition 1`;

test.each([
  ['an election', 0, [elect]],
  ['a stop of the leader', 1, ['kafka-lab broker stop 3']],
  ['a restart of the leader', 1, ['kafka-lab broker restart 3']],
])('after %s, the check of step 5.2 exits with %i', async (_, exitCode, lines) => {
  const user = new User();
  await user.ok('kafka-lab lab start 5', 'kafka-lab lab skip', ...lines);
  expect(await user.ok(`kafka-topics ${server} --describe`)).toMatch(/Partition: 1\tLeader: 2/);
  expect((await user.run('kafka-lab lab check')).exitCode).toBe(exitCode);
});
