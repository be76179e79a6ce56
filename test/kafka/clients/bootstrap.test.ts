import { describe, expect, test } from 'vitest';
import { User } from '../../features/course/share/user';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

// Kafka 4.3.1 prints none or one, because its client begins with a random address.
describe.each(['2.8-zk', '4.3-kraft'])('with the first of three bootstrap servers down, in %s', (profile) => {
  test('each tool warns once', async () => {
    const user = new User();
    await user.ok(
      `kafka-lab init --seed 7 --clock manual --profile ${profile}`,
      `kafka-topics ${servers} --create --topic t --replica-assignment 1:2:3`,
      `kafka-console-consumer ${servers} --topic t --group g --timeout-ms 5000`,
      'kafka-lab broker stop 1',
    );
    for (const line of [
      `kafka-topics ${servers} --describe --topic t`,
      `kafka-topics ${servers} --create --topic u --replication-factor 2 --partitions 1`,
      `kafka-configs ${servers} --alter --topic t --add-config retention.ms=1000000`,
      `kafka-configs ${servers} --describe --entity-type topics`,
      `kafka-consumer-groups ${servers} --describe --group g`,
      `kafka-leader-election ${servers} --election-type unclean --topic t --partition 0`,
      `kafka-log-dirs ${servers} --describe`,
    ]) {
      const { stderr, exitCode } = await user.run(line);
      expect([exitCode, stderr.match(/Connection to node/g)?.length], line).toEqual([0, 1]);
    }
  });
});
