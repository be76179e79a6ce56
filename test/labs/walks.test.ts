import { afterEach, expect, test } from 'vitest';
import { Sandbox } from '../process/sandbox';

let sandbox: Sandbox;
afterEach(() => sandbox.remove());

const run = (command: string) =>
  /["'|>\n]/.test(command) ? sandbox.shell(command) : sandbox.run(command.replace(/ +/g, ' '));
const data = (command: string) => JSON.parse(run(`${command} --format json`).stdout).data;

/** Random commands of a learner who does not read the lab. */
const attempts = [1, 2, 3].flatMap((id) => [
  `kafka-lab broker stop ${id}`,
  `kafka-lab broker kill ${id}`,
  `kafka-lab broker start ${id}`,
  `kafka-lab fault slow-follower ${id}`,
  'kafka-lab fault clear',
  'kafka-lab clock advance 20s',
]);

/**
 * Runs random commands before each step, and then the step's solution. If the check fails, it resets the step and tries
 * again.
 */
function walk(lab: string, seed: number): void {
  sandbox = new Sandbox();
  let state = seed;
  const chosen = <T>(from: readonly T[]): T => {
    state = (state * 1_103_515_245 + 12_345) % 2 ** 31;
    return from[(state >> 8) % from.length]!;
  };
  const solve = () => data('kafka-lab lab solution').commands.forEach(run);
  expect(run(`kafka-lab lab start ${lab}`).exitCode).toBe(0);
  const { steps } = data('kafka-lab lab status');
  for (let step = 1; step <= steps; step++) {
    while (data('kafka-lab lab status').step.question) run('kafka-lab lab answer 1');
    const before = [chosen(attempts), chosen(attempts)];
    for (const command of before) run(command);
    solve();
    if (run('kafka-lab lab check').exitCode !== 0) {
      run('kafka-lab lab reset');
      solve();
      expect(run('kafka-lab lab check'), `${lab}, step ${step}, after ${before.join(', ')}`).toMatchObject({
        exitCode: 0,
      });
    }
    if (step < steps) expect(run('kafka-lab lab next')).toMatchObject({ stderr: '', exitCode: 0 });
  }
  expect(data('kafka-lab lab status').finished).toBe(true);
}

test.each([
  ['a-broker-stops', 1],
  ['falling-behind', 2],
  ['acks', 3],
])('%s can be finished after random commands before each step', walk);
