import { expect } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

/** A test file removes its folder after each test. */
export const sandbox = new Sandbox();

export const create =
  'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2';
export const describeOrders = 'kafka-topics --bootstrap-server localhost:9092 --describe --topic orders';

/** Runs commands one after the other, and returns their joined standard output. Each must exit with 0. */
export const runAll = (...commands: readonly string[]) => {
  const printed = commands.map((command) => {
    // A command needs a shell if it is not one of kafka-lab's, or has double quotes or a redirection.
    const answer = /^kafka[^">]*$/.test(command) ? sandbox.run(command) : sandbox.shell(command);
    expect(answer.exitCode, answer.stderr + answer.stdout).toBe(0);
    return answer.stdout;
  });
  return printed.join('');
};
/** The field `data` of a command's JSON output. */
export const jsonOf = (command: string) => {
  const { stdout, stderr } = sandbox.run(`${command} --format json`);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout).data;
};
// The commands that take a learner through lab 1, up to a step.
export const toStep2 = ['kafka-lab lab start 1', create, 'kafka-lab lab next'];
export const toStep3 = [...toStep2, 'kafka-lab lab answer 2', 'kafka-lab lab next'];
export const lastTask = ['kafka-lab lab next', 'kafka-lab broker stop 3', 'kafka-lab broker start 3'];
export const toEnd = [
  ...toStep3,
  'kafka-lab lab answer 1',
  'kafka-lab broker stop 2',
  'kafka-lab lab next',
  'kafka-lab broker start 2',
  ...lastTask,
];
