import { afterAll, expect, test } from 'vitest';
import { User } from './features/course/share/user';
import { Sandbox } from './process/sandbox';
import { Console } from './property/console';
import { failed, mayFail, throwUncheckedFailure } from './uncheckedFailures';

const sandbox = new Sandbox();
const console = new Console();
afterAll(() => {
  sandbox.remove();
  console.remove();
});

const wrongInit = 'kafka-lab init --brokers many';

test.each([
  ['Sandbox.run', () => sandbox.run(wrongInit)],
  ['Sandbox.shell', () => sandbox.shell(wrongInit)],
  ['Console.run', () => console.run(wrongInit)],
  ['User.run', () => new User().run(wrongInit)],
])('a failure in %s is reported, also if the test searches the empty output', async (_, run) => {
  const { stdout, out } = await run();
  expect(stdout ?? out).not.toContain('broken');
  expect(throwUncheckedFailure).toThrow(/exit code 2.*\nkafka-lab init --brokers many\n.*not a valid value/);
});

test.fails('a test fails if it ignores a failure', () => {
  sandbox.run(wrongInit);
});

test('a test expects a failure by its exit code, by its message, or with mayFail', () => {
  expect(sandbox.run(wrongInit)).toMatchObject({ exitCode: 2 });
  expect(sandbox.run(wrongInit).stderr).toContain('not a valid value');
  expect(sandbox.shell('echo no; false').stdout).toBe('no\n');
  expect(failed(sandbox.shell('echo no >&2; false')).stdout).toBe('');
  expect(() => failed(sandbox.shell('true'))).toThrow('should be 1');
  mayFail(sandbox.run(wrongInit));
  expect(throwUncheckedFailure).not.toThrow();
});
