import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { failed } from '../../../../uncheckedFailures';
import { create, describeOrders, jsonOf, lastTask, runAll, sandbox, toEnd, toStep2, toStep3 } from '../learner';

beforeEach(() => {
  mkdirSync(sandbox.folder, { recursive: true });
});
afterEach(() => sandbox.remove());

describe('a lab', () => {
  test('can be finished by a script', () => {
    const text = runAll(...toEnd, 'kafka-lab lab check');
    expect(text).toContain('Before you go on');
    expect(text).toContain('You said "2". That is right.');
    expect(text).toContain(
      'You said "It has no leader until broker 2 is back". The right answer is "Broker 3 leads it',
    );
    expect(text).toContain('Remember:');
    expect(jsonOf('kafka-lab lab status')).toMatchObject({
      lab: 'a-topic',
      finished: true,
      step: { number: 5, done: true },
    });
    expect(jsonOf('kafka-lab lab list')[0]).toMatchObject({ state: 'done' });
  });

  test('shows the text after a question only when it is answered', () => {
    runAll(...toStep3);
    expect(runAll('kafka-lab lab')).not.toContain('kafka-lab broker stop 2');
    expect(jsonOf('kafka-lab lab status').step).toMatchObject({ commands: [], question: { choices: { length: 3 } } });
    expect(sandbox.run('kafka-lab lab check')).toMatchObject({ exitCode: 1, stdout: '' });
    expect(runAll('kafka-lab lab answer 2')).toContain('kafka-lab broker stop 2');
    expect(sandbox.run('kafka-lab lab answer 2').stderr).toMatch(/There is no question to answer now/);
  });

  test('accepts only possible answers', () => {
    runAll(...toStep2);
    for (const said of ['leader 2', 'at least 1', 'some', '1 or 2', 'kafka-lab lab next'])
      expect(sandbox.run(`kafka-lab lab answer ${said}`)).toMatchObject({
        stderr: 'Answer with a number\n',
        exitCode: 1,
      });
    expect(runAll('kafka-lab lab answer broker 2')).toContain('Your answer: 2');
  });

  test('does not continue before the step is done, and names the reason', () => {
    runAll('kafka-lab lab start 1');
    for (const command of ['kafka-lab lab check', 'kafka-lab lab next']) {
      const answer = sandbox.run(command);
      expect(answer).toMatchObject({ stderr: '', exitCode: 1 });
      expect(answer.stdout).toContain('✗ there is no topic orders\n');
    }
    expect(jsonOf('kafka-lab lab status').step).toMatchObject({ number: 1, done: false, failedChecks: 2 });
    expect(jsonOf('kafka-lab lab check').checks[0]).toMatchObject({ check: 'topic orders exists', holds: false });
  });

  test("has its own cluster, and quitting returns to the learner's cluster", () => {
    runAll('kafka-lab init --seed 7', 'kafka-topics --bootstrap-server localhost:9092 --create --topic mine');
    const before = readFileSync(sandbox.file);
    runAll(...toStep3, 'kafka-lab lab answer 1', 'kafka-lab broker stop 2');
    expect(runAll('kafka-topics --bootstrap-server localhost:9092 --list')).toBe('orders\n');
    expect(runAll('kafka-lab lab quit')).toContain('Your own cluster is back');
    expect(readFileSync(sandbox.file)).toEqual(before);
    expect(runAll('kafka-topics --bootstrap-server localhost:9092 --list')).toBe('mine\n');
    expect(sandbox.run('kafka-lab lab quit').exitCode).toBe(1);
    runAll('kafka-lab lab start 1');
    expect(sandbox.run('kafka-lab destroy --yes').stderr).toMatch(/A lab is active.*kafka-lab lab quit/);
  });

  test('continues at the current step, also if its file is deleted', () => {
    const own = readFileSync(new URL('../../../../../fixtures/labs/01-a-topic.md', import.meta.url), 'utf8');
    writeFileSync(join(sandbox.folder, 'copy.md'), own.replace('id: a-topic', 'id: copied'));
    runAll('kafka-lab lab start copy.md', create, 'kafka-lab lab next', 'kafka-lab lab quit');
    rmSync(join(sandbox.folder, 'copy.md'));
    expect(runAll('kafka-lab lab start copied')).toContain('2. Read the line');
    expect(runAll(describeOrders)).toContain('PartitionCount: 3');
    expect(runAll('kafka-lab lab start copied --again')).toContain('1. Create a topic');
    expect(sandbox.run(describeOrders).exitCode).toBe(1);
  });

  test('can go forward, which skips only the steps whose work is not done', () => {
    expect(runAll('kafka-lab lab start 1', create, 'kafka-lab lab goto 4')).toMatch(
      /Step 1 is done.\nStep 2 is skipped.\nStep 3 is skipped.[\s\S]*step 4 of/,
    );
    expect(runAll(describeOrders)).toMatch(/Partition: 1\tLeader: 3/);
  });

  test('can return to the start of each step', () => {
    runAll(...toStep3);
    const atStepStart = runAll(describeOrders);
    runAll('kafka-lab lab answer 1', 'kafka-lab broker stop 2', 'kafka-lab broker kill 3', 'kafka-lab lab reset');
    expect(runAll(describeOrders)).toBe(atStepStart);
    runAll('kafka-lab lab goto 1');
    expect(sandbox.run(describeOrders).exitCode).toBe(1);
    expect(sandbox.run('kafka-lab lab goto 9').stderr).toMatch(/There is no step 9/);
    // Going back does not lose any progress.
    runAll('kafka-lab lab next', 'kafka-lab lab next');
    expect(runAll(describeOrders)).toBe(atStepStart);
    expect(sandbox.run('kafka-lab lab back').stdout).toContain('2. Read the line');
    expect(runAll('kafka-lab verify')).not.toContain('broken');
  });

  test('gives hints in order, and conditional ones only while their condition holds', () => {
    runAll(...toStep3, 'kafka-lab lab answer 1');
    expect(runAll('kafka-lab lab hint')).toContain('Broker 2 is still running');
    expect(runAll('kafka-lab lab hint')).toContain('Use `kafka-topics`');
    expect(runAll('kafka-lab lab hint')).toContain('--describe --topic orders');
    expect(runAll('kafka-lab lab hint')).toMatch(/finish the step from here.*broker stop 2/s);
    runAll('kafka-lab lab reset', 'kafka-lab broker stop 2', 'kafka-lab lab next');
    expect(runAll('kafka-lab lab hint')).toContain('Broker 2 is stopped');
    expect(runAll('kafka-lab lab solution')).toContain('$ kafka-lab broker start 2');
    expect(jsonOf('kafka-lab lab status').step).toMatchObject({ hints: [0], hasSolution: true });
  });

  test('can skip a step, and reports that', () => {
    runAll(...toStep3);
    const text = runAll('kafka-lab lab skip');
    expect(text).toContain('Step 3 is skipped.');
    expect(text).toContain('$ kafka-lab broker stop 2\n');
    expect(text).toContain('4. And back again');
    runAll('kafka-lab assert "orders-1 leader 3"', 'kafka-lab broker start 2', ...lastTask, 'kafka-lab lab check');
    expect(jsonOf('kafka-lab lab status')).toMatchObject({ finished: true });
    runAll('kafka-lab lab hand-in --name kim');
    expect(runAll('kafka-lab lab report . --format csv')).toMatch(
      /,Skipped steps,.*\nkim,a-topic,4,yes,.*,1,\d+%,1\n$/,
    );
    runAll('kafka-lab lab start 1 --again', ...Array(4).fill('kafka-lab lab skip'));
    expect(runAll('kafka-lab lab skip')).toContain('but you skipped steps');
  });

  test('judges a guess at the end of its step', () => {
    runAll(...toStep3);
    expect(runAll('kafka-lab lab answer 1')).toMatch(/^Your guess: "It has no leader/);
    runAll('kafka-lab broker stop 2', describeOrders);
    expect(runAll('kafka-lab lab check')).toMatch(/^You said "It has no leader.* The right answer is "Broker 3/m);
    runAll('kafka-lab lab reset', 'kafka-lab lab start 1 --again', create, 'kafka-lab lab next');
    expect(runAll('kafka-lab lab answer 2')).toMatch(/^Your answer: 2\n/);
    runAll('kafka-lab lab next');
    runAll('kafka-lab lab answer 2', 'kafka-lab broker stop 2', describeOrders);
    expect(runAll('kafka-lab lab check')).toMatch(/^You said "Broker 3.* That is right\./m);
  });

  test('suggests the right command for a mistyped one', () => {
    runAll('kafka-lab lab start 1');
    expect(sandbox.run('kafka-lab check').stderr).toContain('(Did you mean kafka-lab lab check?)');
    expect(sandbox.run('kafka-lab lab chekc')).toMatchObject({
      stderr: "error: unknown command 'chekc' (Did you mean check?) (see --help)\n",
      exitCode: 2,
    });
    expect(sandbox.run('kafka-lab lab 7').stderr).toContain('(Did you mean start 7?)');
  });

  test('shows a here-document that still works when it is pasted', () => {
    const text = runAll('kafka-lab lab start 18');
    const block = /^cat > shop\.mjs <<'EOF'\n[\s\S]*?^EOF\n/m.exec(text)?.[0] ?? '';
    runAll(block);
    expect(readFileSync(join(sandbox.folder, 'shop.mjs'), 'utf8')).toMatch(/^import [\s\S]*write\(\)\);\n$/);
  });

  test('is shown in Korean with an option or a Korean locale', () => {
    expect(runAll('kafka-lab lab start 1 --lang ko')).toContain('1. 토픽 만들기');
    expect(sandbox.run('kafka-lab lab list', { LC_ALL: 'ko_KR.UTF-8' }).stdout).toContain('토픽 하나');
    runAll('kafka-lab lab quit');
    expect(sandbox.shell('kafka-lab lab start 1 --again', { LC_ALL: 'ko_KR.UTF-8' }).stdout).toContain('약 10분');
  });

  test('can change its language while it runs', () => {
    runAll('kafka-lab lab start 1');
    expect(runAll('kafka-lab lab start 1 --lang ko')).toContain('1. 토픽 만들기');
    expect(sandbox.run('kafka-lab lab check').stdout).toContain('토픽 orders가 없음');
    expect(runAll('kafka-lab explain isr')).toContain('직접 보기:');
  });
});

describe('a lab from another person', () => {
  const write = (setup: string, step = '') =>
    writeFileSync(
      join(sandbox.folder, 'strange.md'),
      [
        '---\nid: strange\ntitle: "Strange \\u001b[2J"\nminutes: 1\nprofiles: [4.3-kraft]',
        `setup:\n  - ${setup}\n---\n\n## 1. Look \u001b[31m\n\nRed: \u001b[31m\n${step}`,
      ].join('\n'),
    );

  test("runs no set-up before the user agrees, and then only with kafka-lab's tools", () => {
    write('kafka-lab broker stop 1');
    expect(sandbox.run('kafka-lab lab start strange.md')).toMatchObject({ exitCode: 1, stdout: '' });
    expect(existsSync(join(sandbox.home, 'labs'))).toBe(false);
    expect(sandbox.run('kafka-lab lab start strange.md --yes').exitCode).toBe(0);
    expect(runAll('kafka-lab assert "broker 1 stopped"')).toBe('');
    write(`touch ${sandbox.folder}/here`);
    expect(sandbox.run('kafka-lab lab start strange.md --yes --again').stderr).toMatch(
      /this command changes .*here, outside its own folder/,
    );
    expect(readdirSync(sandbox.folder)).not.toContain('here');
    expect(sandbox.run('kafka-lab lab start strange.md --yes --again --shell').exitCode).toBe(0);
    expect(readdirSync(sandbox.folder)).toContain('here');
  });

  test('cannot send control characters to the terminal', () => {
    write('kafka-lab status');
    const { stdout } = sandbox.run('kafka-lab lab start strange.md --yes');
    expect(stdout).toContain('Red: \\x1b[31m');
    expect(stdout).not.toContain('\u001b');
  });
});

describe('a class of learners', () => {
  test('hands in results, and the trainer gets one table', () => {
    runAll(...toStep3, 'kafka-lab lab answer 2', 'kafka-lab lab hand-in --name kim');
    writeFileSync(join(sandbox.folder, 'other.json'), '{"kind":"lab-hand-in","data":{}}');
    const handedIn = JSON.parse(readFileSync(join(sandbox.folder, 'kim-a-topic.json'), 'utf8')).data;
    expect(handedIn.commands.map(({ text }: { text: string }) => text)).toContain(create);
    expect(handedIn.progress.steps[1].checks[0]).toEqual({
      check: 'topic orders exists',
      holds: true,
      says: 'topic orders is there',
    });
    writeFileSync(
      join(sandbox.folder, 'evil.json'),
      JSON.stringify({ kind: 'lab-hand-in', data: { ...handedIn, name: '=cmd|\u001b[31m', commands: ['$(touch x)'] } }),
    );
    expect(sandbox.run('kafka-lab lab report . --out class.csv')).toMatchObject({ exitCode: 1 });
    expect(readFileSync(join(sandbox.folder, 'class.csv'), 'utf8')).toMatch(/^\ufeffName,Lab,.*\r\n/);
    expect(failed(sandbox.run('kafka-lab lab report . --format csv')).stdout).toBe(
      'Name,Lab,Steps done,Finished,Right answers,Hints,Solutions,Failed checks,Minutes,Skipped steps,Score,Attempt\n' +
        "'=cmd|\\x1b[31m,a-topic,2,no,2 of 2,0,0,0,0,0,50%,1\nkim,a-topic,2,no,2 of 2,0,0,0,0,0,50%,1\n",
    );
    expect(jsonOf('kafka-lab lab report .')[1]).toMatchObject({
      name: 'kim',
      stepsDone: 2,
      stepsBegun: 3,
      finished: false,
    });
    expect(sandbox.run('kafka-lab lab report other.json')).toMatchObject({ exitCode: 1, stdout: '' });
  });
});
