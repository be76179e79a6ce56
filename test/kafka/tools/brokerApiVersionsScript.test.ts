import { expect, test } from 'vitest';
import { server, User } from '../../features/course/share/user';

test.each([
  ['4.4', 'kafka-broker-api-versions', true],
  ['4.4', 'kafka-run-class org.apache.kafka.tools.BrokerApiVersionsCommand', false],
  ['4.3', 'kafka-broker-api-versions', false],
])('in %s, %s warns that it is deprecated: %s', async (version, tool, warns) => {
  const user = new User();
  await user.ok(`kafka-lab init --profile ${version}`);
  expect(await user.run(`${tool} ${server}`)).toEqual({
    stdout: expect.stringContaining('Produce(0)'),
    stderr: warns ? expect.stringMatching(/^WARNING: kafka-broker-api-versions\.sh is deprecated .* instead\.\n$/) : '',
    exitCode: 0,
  });
});
