import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../../process/sandbox';

const sandbox = new Sandbox();
beforeEach(() => {
  mkdirSync(sandbox.folder, { recursive: true });
});
afterEach(() => sandbox.remove());

/**
 * The text of a lab with two steps. Step 1 passes with any number of records above 0. If `secondCheck` requires exactly
 * one record, a learner who wrote twice in step 1 cannot pass step 2.
 */
const labText = (secondCheck: string) => `---
id: narrow
title: Narrow
minutes: 1
profiles: [4.3-kraft]
setup:
  - kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3
requires: [a-topic]
---

## 1. Write

\`\`\`console
$ kafka-lab produce orders one
Wrote 1 record to orders
\`\`\`

\`\`\`check
records orders count some
\`\`\`

## 2. Stop

\`\`\`console
$ kafka-lab broker stop 3
\`\`\`

\`\`\`check
broker 3 stopped
${secondCheck}
\`\`\`
`;
const file = join(sandbox.folder, 'narrow.md');
const run = (command: string) => sandbox.run(command);
const jsonDataOf = (command: string) => JSON.parse(run(`${command} --format json`).stdout).data;

describe('lab lint tries the mistakes that learners make', () => {
  test('and runs the job of a later step', () => {
    const text = labText('').replace('setup:', 'clock: script\nsetup:');
    const withJob = text.replace('kafka-lab broker stop 3', '(sleep 10; $&) &\n$ wait');
    writeFileSync(file, withJob);
    expect(run(`kafka-lab lab lint ${file} --yes`).stdout).not.toContain('impossible');
    writeFileSync(file, withJob.replace('3 stopped\n', '$&records orders count 1'));
    expect(run(`kafka-lab lab lint ${file} --yes`).stdout).toContain('"records orders count 1" never passes');
  });

  test('and warns of a command after which the lab cannot be finished', () => {
    writeFileSync(file, labText('records orders count 1'));
    const { stdout, exitCode } = run(`kafka-lab lab lint ${file} --yes`);
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/warning: .*a learner can pass/);
    expect(stdout).toContain('can pass step 1 with this command twice: kafka-lab produce orders one. Then step 2');
    expect(stdout).toContain('"records orders count 1" never passes');
  });

  test('and reports nothing if the lab can always be finished', () => {
    writeFileSync(file, labText('records orders count some'));
    expect(run(`kafka-lab lab lint ${file} --yes`).stdout).toBe(`ok ${file}\n`);
  });
});

describe('a learner who cannot finish the lab any more', () => {
  beforeEach(() => {
    writeFileSync(file, labText('records orders count 1'));
    expect(run('kafka-lab lab start narrow.md --yes').exitCode).toBe(0);
    run('kafka-lab produce orders one');
  });

  test('gets a message at once, and a reset helps', () => {
    run('kafka-lab produce orders two');
    for (const command of ['check', 'next']) {
      const { stdout, exitCode } = run(`kafka-lab lab ${command}`);
      expect(exitCode).toBe(1);
      expect(stdout).toContain('All checks pass, but step 2 would not work');
    }
    expect(jsonDataOf('kafka-lab lab check').stuck).toEqual({
      step: 2,
      wayBack: 'kafka-lab lab reset',
      mistake: 'kafka-lab produce orders two',
      repair: 'kafka-lab undo',
      remaining: [],
    });
    run('kafka-lab lab reset');
    run('kafka-lab produce orders one');
    expect(run('kafka-lab lab next').exitCode).toBe(0);
    run('kafka-lab broker stop 3');
    expect(run('kafka-lab lab check').exitCode).toBe(0);
  });

  test('gets no message if the setup of the next step starts a broker that is already running', () => {
    writeFileSync(
      file,
      labText('records orders count some').replace(
        '## 2. Stop\n',
        '## 2. Stop\n\n```setup\nkafka-lab broker start 1\n```\n',
      ),
    );
    expect(run('kafka-lab lab start narrow.md --again --yes').exitCode).toBe(0);
    run('kafka-lab produce orders one');
    expect(run('kafka-lab lab next')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(jsonDataOf('kafka-lab lab status').step.number).toBe(2);
  });

  test("gets a message also after the step's check", () => {
    expect(run('kafka-lab lab check').exitCode).toBe(0);
    run('kafka-lab produce orders two');
    expect(run('kafka-lab lab next').stdout).toContain('kafka-lab lab reset');
    expect(jsonDataOf('kafka-lab lab status').step.number).toBe(1);
  });

  test('gets a message within a step whose solution does not work any more', () => {
    run('kafka-lab lab next');
    expect(run('kafka-lab lab check').stdout).not.toContain('reset');
    run('kafka-lab produce orders two');
    expect(run('kafka-lab lab check').stdout).toContain(
      'The step went wrong at this command: kafka-lab produce orders two\n',
    );
  });
});
