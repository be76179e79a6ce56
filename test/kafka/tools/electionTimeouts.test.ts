import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../property/console';

test.each([
  ['4.3-kraft', 'default.api.timeout.ms=15000', 0],
  ['4.3-kraft', 'default.api.timeout.ms=14999', 1],
  ['4.3-kraft', 'request.timeout.ms=30001', 1],
  ['2.8-zk', 'default.api.timeout.ms=1', 0],
])('kafka-leader-election of %s with %s exits with %i', async (profile, line, exitCode) => {
  const lab = new Console(() => line);
  onTestFinished(() => lab.remove());
  await lab.ok(`kafka-lab init --seed 7 --profile ${profile}`);
  const elect = 'kafka-leader-election --bootstrap-server localhost:9092 --election-type preferred';
  const { err } = await lab.expectExit(exitCode, `${elect} --all-topic-partitions --admin.config plan:file`);
  expect(err.includes('must be no smaller than the value of request.timeout.ms')).toBe(exitCode === 1);
});
