import { afterEach, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';
import { mayFail } from '../../../uncheckedFailures';

let sandbox: Sandbox;
afterEach(() => sandbox.remove());

const run = (command: string) =>
  /["'|>\n]/.test(command) ? sandbox.shell(command) : sandbox.run(command.replace(/ +/g, ' '));
const jsonDataOf = (command: string) => JSON.parse(run(`${command} --format json`).stdout).data;

/** Random commands of a learner who does not read the lab. */
const randomCommands = [1, 2, 3].flatMap((id) => [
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
  const pickRandom = <T>(from: readonly T[]): T => {
    // A linear congruential generator, so that the same seed gives the same commands.
    state = (state * 1_103_515_245 + 12_345) % 2 ** 31;
    return from[(state >> 8) % from.length]!;
  };
  const solve = () => jsonDataOf('kafka-lab lab solution').commands.map(run).forEach(mayFail);
  expect(run(`kafka-lab lab start ${lab}`).exitCode).toBe(0);
  const { steps } = jsonDataOf('kafka-lab lab status');
  for (let step = 1; step <= steps; step++) {
    while (jsonDataOf('kafka-lab lab status').step.question) run('kafka-lab lab answer 1');
    const before = [pickRandom(randomCommands), pickRandom(randomCommands)];
    for (const command of before) mayFail(run(command));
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
  expect(jsonDataOf('kafka-lab lab status').finished).toBe(true);
}

test.each<[lab: string, seed: number]>([
  ['a-broker-stops', 1],
  ['falling-behind', 2],
  ['acks', 3],
])('%s can be finished after random commands before each step', walk);
