import assert from 'node:assert/strict';
import { test } from './harness';

test('kafka-lab --version prints what it prints on Linux', async (computer) => {
  const version = await computer.output('kafka-lab --version');
  assert.match(version, /^kafka-lab \d/);
  assert.equal(version, computer.runOnLinux('kafka-lab --version').stdout);
});
