import { afterEach, expect, test } from 'vitest';
import { Sandbox } from '../process/sandbox';

let sandbox: Sandbox;
afterEach(() => sandbox.remove());

const run = (command: string) => (/["'|]/.test(command) ? sandbox.shell(command) : sandbox.run(command));

/** Begins a lab, skips the steps before a step, and answers the questions of that step. */
function goToStep(lab: number, step: number): void {
  sandbox = new Sandbox();
  run(`kafka-lab lab start ${lab}`);
  for (let skipped = 1; skipped < step; skipped++) run('kafka-lab lab skip');
  while (JSON.parse(run('kafka-lab lab status --format json').stdout).data.step.question) run('kafka-lab lab answer 1');
}

const setRetention =
  'kafka-configs --bootstrap-server localhost:9092 --alter --entity-type topics --add-config retention.ms=3600000';

test.each([
  [1, 3, ['kafka-lab broker stop 1'], 'kafka-lab broker start 1'],
  [4, 1, ['kafka-lab broker stop 2'], 'kafka-lab lab reset'],
  [
    4,
    2,
    ['kafka-lab broker start 2', 'kafka-lab produce payments one two', 'kafka-lab fault slow-follower 2'],
    'Write two more records',
  ],
  [4, 3, ['kafka-lab broker kill 3'], 'kafka-lab clock advance 20s'],
  [5, 1, ['kafka-lab broker kill 3'], 'kafka-lab broker start 3'],
  [7, 2, ['kafka-lab fault slow-follower 2', 'kafka-lab produce orders two --acks 1'], 'kafka-lab lab reset'],
  [9, 1, ['kafka-lab broker stop 2'], 'kafka-lab broker start 2'],
  [19, 2, [`${setRetention} --entity-name clicks`], '--delete-config retention.ms'],
])('lab %i, step %i: the first hint after %j names %s', (lab, step, mistake, help) => {
  goToStep(lab, step);
  for (const command of mistake) run(command);
  expect(run('kafka-lab lab hint').stdout.replace(/\s+/g, ' ')).toContain(help);
});

test('a hint names a command that helps, also after a mistake that the lab does not know', () => {
  goToStep(4, 1);
  run('kafka-lab broker stop 1');
  expect(run('kafka-lab lab hint').stdout).toContain('This command helps here: kafka-lab broker start 1 ');
  expect(JSON.parse(run('kafka-lab lab hint --format json').stdout).data).toEqual({
    step: 1,
    hint: null,
    repair: 'kafka-lab broker start 1',
  });
  run('kafka-lab broker start 1');
  expect(run('kafka-lab lab hint').stdout).toContain('kafka-lab broker kill 2');
});

test('a leader that was killed in place of stopped also finishes step 3 of lab 4', () => {
  goToStep(4, 3);
  run('kafka-lab broker kill 3');
  run('kafka-lab clock advance 20s');
  expect(run('kafka-lab lab check').exitCode).toBe(0);
});

test.each([
  [1, 3, ['kafka-lab broker stop 1'], 'kafka-lab broker start 1'],
  [6, 2, ['kafka-lab broker stop 3'], 'kafka-lab broker start 3'],
  [
    1,
    1,
    ['kafka-topics --bootstrap-server localhost:9092 --create --topic orders'],
    'kafka-topics --bootstrap-server localhost:9092 --delete --topic orders',
  ],
])('lab %i, step %i: the check after %j names one command that helps', (lab, step, mistake, repair) => {
  goToStep(lab, step);
  for (const command of mistake) run(command);
  const { stdout } = run('kafka-lab lab check');
  expect(stdout).toContain(`This command helps here: ${repair} `);
  run(repair);
  expect(run('kafka-lab lab check').stdout).not.toContain('reset');
  for (const command of JSON.parse(run('kafka-lab lab solution --format json').stdout).data.commands) run(command);
  expect(run('kafka-lab lab check').exitCode).toBe(0);
});
