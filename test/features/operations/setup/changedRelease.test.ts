import { expect, test } from 'vitest';
import { User } from '../../course/share/user';

test('init --force says so if it changes the release, and only then', async () => {
  const user = new User();
  await user.ok('kafka-lab init --profile 2.8-zk');
  expect(await user.ok('kafka-lab init --force')).toMatch(/had Kafka 2\.8.*--profile 2\.8-zk\n.*kafka-lab reset\n$/);
  expect(await user.ok('kafka-lab init --force')).not.toContain('kafka-lab reset');
  expect(await user.ok('kafka-lab init --force --profile 3.9-zk --quiet')).toBe('');
});
