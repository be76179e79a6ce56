import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { sleepUntilChange } from '../../src/features/common/command/cluster/sleepUntilChange';
import { WakeUp } from '../../src/host/files/wakeUp';

test.each([
  ['linux', 500],
  ['darwin', 70],
])('on %s, a command that gets no report of a change checks the file after %i ms', async (platform, expectedMs) => {
  const real = process.platform;
  const wakeUp = new WakeUp();
  Object.defineProperty(process, 'platform', { value: platform });
  onTestFinished(() => {
    Object.defineProperty(process, 'platform', { value: real });
    wakeUp.stop();
  });
  let sleptMs = 0;
  const pause = async (ms: number) => {
    sleptMs += ms;
  };
  await sleepUntilChange({ pause }, wakeUp, `${tmpdir()}/cluster.db`);
  expect(sleptMs).toBe(expectedMs);
});
