import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { hasScript } from '../../../../machine';
import { Sandbox } from '../../../../process/sandbox';
import { create, describeOrders, jsonOf, runAll, sandbox, toEnd, toStep2, toStep3 } from '../learner';

beforeEach(() => {
  mkdirSync(sandbox.folder, { recursive: true });
});
afterEach(() => sandbox.remove());

describe('a lab', () => {
  test('stays done in the list when it begins again', () => {
    runAll(...toEnd, 'kafka-lab lab check');
    expect(runAll('kafka-lab lab start 1')).toMatch(
      /^You have finished this lab. It begins again. Your best result stays.\n/,
    );
    expect(jsonOf('kafka-lab lab list')[0]).toMatchObject({ state: 'done', active: true });
    expect(runAll('kafka-lab lab list')).toContain('Go on: kafka-lab lab\n');
    expect(runAll(create, 'kafka-lab lab next')).toContain('Answer: kafka-lab lab answer ...');
    expect(runAll('kafka-lab lab answer 2', 'kafka-lab lab next')).toContain('Answer: kafka-lab lab answer NUMBER');
  });

  test('has the same variant for the same seed, and the next one for a learner who repeats it', () => {
    const assertSecondVariant = 'kafka-lab assert "topic payments config max.message.bytes 10"';
    runAll('kafka-lab lab start night-shift --seed 2', assertSecondVariant);
    expect(sandbox.run('kafka-lab lab start night-shift --seed 1').stderr).toMatch(/other options.*--again/);
    runAll('kafka-lab lab start night-shift --again --seed 5', assertSecondVariant);
    runAll('kafka-lab lab start night-shift --again', 'kafka-lab assert "payments-0 isr 2" "brokers running 1,2,3"');
    expect(sandbox.run('kafka-lab lab start 1 --seed 2').stderr).toMatch(/only one scenario/);
  });

  test('prints the same bytes for the same commands', () => {
    const play = (at: Sandbox) =>
      [...toEnd, describeOrders, 'kafka-lab events', 'kafka-lab lab quit'].map((command) => at.run(command));
    const other = new Sandbox();
    try {
      expect(play(other)).toEqual(play(sandbox));
    } finally {
      other.remove();
    }
  });
});

test.runIf(hasScript)('on a terminal, the user selects a lab from a menu, and answers questions there', async () => {
  expect(await sandbox.onTerminal('kafka-lab lab', [['Which', '\r']])).toContain('Create a topic');
  runAll(create);
  // The question is about a command's output, so it waits until the learner has run the command.
  expect(await sandbox.onTerminal('kafka-lab lab next', [])).not.toContain('Before you go on');
  const asked = await sandbox.onTerminal('kafka-lab lab answer', [['Your answer', '2\r']]);
  // The question is printed before the lab waits for an answer.
  expect(asked.indexOf('Before you go on')).toBeGreaterThanOrEqual(0);
  expect(asked.indexOf('Before you go on')).toBeLessThan(asked.indexOf('Your answer'));
  expect(asked).not.toContain('kafka-lab lab answer');
  expect(jsonOf('kafka-lab lab status').step).toMatchObject({ number: 2, answers: [{ text: '2' }] });
  // Enter alone chooses nothing.
  expect(await sandbox.onTerminal('kafka-lab lab next', [['Answer later', '\r']])).toContain('stays open');
  expect(jsonOf('kafka-lab lab status').step).toMatchObject({ number: 3, answers: [] });
});

test.runIf(hasScript)(
  'in a lab, a terminal folds repeated warnings and keeps the fields of --describe whole',
  async () => {
    const describeAt = (port) => `kafka-topics --bootstrap-server localhost:${port} --describe --topic orders`;
    runAll('kafka-lab lab start 1', create, 'kafka-lab broker stop 2');
    const shown = await sandbox.onTerminal(`stty cols 80; ${describeAt(9093)}; ${describeAt(9092)}`, []);
    expect(shown.match(/ WARN .*could not be established/g)).toHaveLength(1);
    expect(shown).toMatch(/left out: \d\d\n/);
    expect(shown).toContain('Leader: 3  Replicas: 2,3,1  Isr: 3,1');
    expect(sandbox.run(describeAt(9093)).stderr.match(/ WARN /g).length).toBeGreaterThan(10);
  },
);

describe('an exported lab', () => {
  test('can return to the start of a step with number 0, in the old folder and in the new one', () => {
    const front = '---\nid: zero\ntitle: Zero\nminutes: 5\nprofiles: [4.3-kraft]\n---\n';
    writeFileSync(join(sandbox.folder, 'zero.md'), `${front}## 0. First\n\nText.\n\n## 1. Second\n\nText.\n`);
    runAll('kafka-lab lab start zero.md --yes', create, 'kafka-lab lab next', 'kafka-lab export zero.klab');
    const there = (command: string) => sandbox.shell(command, { KAFKA_LAB_HOME: join(sandbox.folder, 'elsewhere') });
    expect(there('kafka-lab import zero.klab').exitCode).toBe(0);
    for (const run of [there, (command: string) => sandbox.run(command)]) {
      expect(run(describeOrders).exitCode).toBe(0);
      expect(run('kafka-lab lab goto 0')).toMatchObject({ exitCode: 0, stderr: '' });
      expect(run(describeOrders).exitCode).toBe(1);
    }
  });

  test("continues in another folder with all progress, beside that folder's own cluster", () => {
    runAll(...toStep3, 'kafka-lab lab hint', 'kafka-lab export half.klab');
    const here = [jsonOf('kafka-lab lab status'), sandbox.run(describeOrders).stdout];
    const elsewhere = { KAFKA_LAB_HOME: join(sandbox.folder, 'elsewhere') };
    const there = (command: string) => sandbox.shell(command, elsewhere);
    const own = there('kafka-lab init --seed 3 --clock script >own && kafka-lab status').stdout;
    expect(there('kafka-lab import half.klab')).toMatchObject({ exitCode: 0, stderr: '' });
    expect([JSON.parse(there('kafka-lab lab status --format json').stdout).data, there(describeOrders).stdout]).toEqual(
      here,
    );
    expect(there('kafka-lab lab goto 2').exitCode).toBe(0);
    expect(there('kafka-lab import half.klab').stderr).toContain('kafka-lab import half.klab --force');
    expect(there('kafka-lab import half.klab --force').exitCode).toBe(0);
    expect(there('kafka-lab lab quit >own && kafka-lab status').stdout).toBe(own);
  });

  test('is refused if it is damaged, and replaces another lab only with --force', () => {
    runAll(...toStep2, 'kafka-lab export half.klab', 'head -c 3000 half.klab > cut.klab', 'echo mine > mine.klab');
    expect(sandbox.run('kafka-lab import --force cut.klab')).toMatchObject({ exitCode: 1, stdout: '' });
    runAll(`gunzip < half.klab | sed 's/}$/,"files":null}/' | gzip > empty.klab`);
    expect(sandbox.run('kafka-lab import --force empty.klab').stderr).toContain('or it is damaged');
    expect(jsonOf('kafka-lab lab status')).toMatchObject({ step: { number: 2 } });
    expect(sandbox.run('kafka-lab export half.klab').stderr).toContain('kafka-lab export half.klab --force');
    expect(sandbox.run('kafka-lab export --force half.klab').exitCode).toBe(0);
    expect(sandbox.run('kafka-lab export --force mine.klab').stderr).toContain('is not an exported lab');
  });
});
