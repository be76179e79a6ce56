import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { innerInvocation, runWithInvocation } from '../../src/host/process/commandState';
import { userFolder } from '../../src/storage/locations/userFolder';

test("tests keep the user's results in their temporary folder, also with an environment of their own", () => {
  const state = innerInvocation({ folder: tmpdir(), environment: {}, ownsProcess: false });
  expect(userFolder()).toContain(tmpdir());
  expect(runWithInvocation(state, userFolder)).toContain(tmpdir());
});
