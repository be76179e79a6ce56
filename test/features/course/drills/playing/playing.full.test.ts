import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { readCall } from '../../../../../src/cli/readCall';
import { DrillCatalog } from '../../../../../src/features/course/drills/format/catalog';
import { blindStrategyErrors } from '../../../../../src/features/course/drills/lint/blindStrategies';
import { kindOf } from '../../../../../src/features/course/drills/playing/moves';
import { projectFolder, Sandbox } from '../../../../process/sandbox';
import { mayFail } from '../../../../uncheckedFailures';

let sandbox = new Sandbox();
afterEach(() => {
  sandbox.remove();
  sandbox = new Sandbox();
});

const run = (command: string) => sandbox.run(command, { XDG_DATA_HOME: join(sandbox.folder, 'data') });
function runAll(...commands: string[]): string {
  return commands
    .map((command) => {
      const answer = run(command);
      expect(answer.exitCode, `${command}: ${answer.stderr}`).toBe(0);
      return answer.stdout;
    })
    .at(-1)!;
}
const dataOf = (command: string) => JSON.parse(runAll(`${command} --format json`)).data;
const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
/** Broker 1 is slow, and the topic is bookings. */
const startSlowFollower = 'kafka-lab drill start 1 --seed 3';
const runningFile = () => join(sandbox.home, 'labs', 'current-drill', 'running.json');

const ownDrill = (setup: string, solution: string, symptom = 'under-replicated') => `---
id: mine
title: Mine
symptom: ${symptom}
lab: acks
profiles: [4.3-kraft]
---

## Setup

\`\`\`setup
${setup}
\`\`\`

## What happened

Something.

## Where it was visible

Here.

\`\`\`console
$ kafka-lab metrics
\`\`\`

## Solution

This.

\`\`\`console
$ ${solution}
\`\`\`
`;
const writeDrill = (...parts: Parameters<typeof ownDrill>) =>
  writeFileSync(join(sandbox.folder, 'mine.md'), ownDrill(...parts));

describe('the score', () => {
  test('is full for the right diagnosis and the shortest repair, and the list remembers it', () => {
    runAll(
      startSlowFollower,
      'kafka-lab metrics',
      'kafka-lab drill repair disk 1',
      'kafka-lab drill diagnose slow-follower 1',
    );
    const debriefing = runAll('kafka-lab drill finish --full');
    expect(debriefing).toContain('100 of 100 points, passed');
    expect(debriefing).toMatch(
      /broker 1: stops fetching[\s\S]*drill repair disk 1[\s\S]*ISR grows[\s\S]*lab start falling-behind/,
    );
    expect(runAll('kafka-lab events')).toContain('slow follower');
    expect(dataOf('kafka-lab drill list')[0].best).toEqual([{ level: 1, seed: 3, total: 100, passed: true }]);
  });

  test('falls with a wrong place, a needless repair and a harmful command', () => {
    runAll(
      startSlowFollower,
      'kafka-lab drill repair disk 2',
      'kafka-lab drill repair disk 1',
      `kafka-consumer-groups ${servers} --group ticketing --topic bookings --reset-offsets --to-latest --dry-run`,
      `kafka-configs ${servers} --alter --entity-type topics --entity-name invoices --add-config max.message.bytes=10`,
      'kafka-lab clock advance 25m',
      `kafka-configs ${servers} --alter --entity-type topics --entity-name invoices --delete-config max.message.bytes`,
      'kafka-lab drill diagnose slow-follower:2',
    );
    expect(dataOf('kafka-lab drill finish').score).toMatchObject({
      points: { diagnosis: 20, repair: 20, loss: 20, time: 7, steps: 3 },
      needlessSteps: 2,
      harmfulSteps: 1,
    });
  });

  test('takes one cause with two places as one diagnosis', () => {
    runAll('kafka-lab drill start 7 --seed 3');
    expect(runAll('kafka-lab drill diagnose lost-quorum')).toContain('The place is missing');
    const killed = runAll('kafka-lab controller list').match(/10\d(?=.*killed)/g)!;
    expect(killed).toHaveLength(2);
    runAll(`kafka-lab drill diagnose lost-quorum:${killed[0]} lost-quorum:${killed[1]}`);
    expect(dataOf('kafka-lab drill finish').score.points.diagnosis).toBe(30);
    runAll(startSlowFollower, 'kafka-lab drill diagnose slow-follower:1 slow-follower:2');
    expect(dataOf('kafka-lab drill finish').score.points.diagnosis).toBe(20);
  });

  test('does not count a preferred election or a sensible change', () => {
    runAll(
      'kafka-lab drill start 3 --seed 3',
      'kafka-lab drill repair disk 1',
      'kafka-lab broker start 1',
      `kafka-leader-election ${servers} --election-type PREFERRED --all-topic-partitions`,
      `kafka-configs ${servers} --alter --topic bookings --add-config min.insync.replicas=2`,
    );
    const { score, steps } = dataOf('kafka-lab drill finish --give-up');
    expect(steps.map(({ changes }) => changes)).toEqual([1, 1, 1, 1]);
    expect(score).toMatchObject({ repaired: true, needlessSteps: 0 });
  });

  test.each([
    [14_000_000, false],
    [-1, true],
  ])('of drill 15 with retention.ms=%i: repaired is %s', (retention, repaired) => {
    runAll(
      'kafka-lab drill start 15 --seed 3',
      `kafka-configs ${servers} --alter --topic bookings --add-config retention.ms=${retention}`,
      `kafka-consumer-groups ${servers} --group ticketing --topic bookings --reset-offsets --to-earliest --execute`,
    );
    expect(dataOf('kafka-lab drill finish --give-up').score.repaired).toBe(repaired);
  });

  test('counts records that a consumer skips as lost', () => {
    runAll(
      startSlowFollower,
      'kafka-lab drill repair disk 1',
      'kafka-lab drill app stop ticketing',
      `kafka-consumer-groups ${servers} --group ticketing --topic bookings --reset-offsets --to-latest --execute`,
      'kafka-lab drill app start ticketing',
      'kafka-lab drill diagnose slow-follower:1',
    );
    expect(dataOf('kafka-lab drill finish').score).toMatchObject({ repaired: true, avoidableLoss: 3, passed: false });
  });

  test('comes from a replay, which has the input and the files, and skips closed commands', () => {
    const plan = join(sandbox.folder, 'plan.json');
    writeFileSync(plan, '{"partitions":[{"topic":"bookings","partition":0,"replicas":[3,2]}]}');
    runAll(startSlowFollower, `kafka-reassign-partitions ${servers} --execute --reassignment-json-file plan.json`);
    expect(sandbox.shell(`echo tea | kafka-console-producer ${servers} --topic bookings`).exitCode).toBe(0);
    rmSync(plan);
    const record = JSON.parse(readFileSync(runningFile(), 'utf8'));
    expect(atob(record.moves[1].input)).toBe('tea\n');
    record.moves.push({ words: ['kafka-lab', 'fault', 'clear'] }, { words: ['touch', 'made'] });
    writeFileSync(runningFile(), JSON.stringify(record));
    const { elapsedMs } = dataOf('kafka-lab drill');
    runAll('kafka-lab metrics');
    const { score, steps } = dataOf('kafka-lab drill finish --give-up');
    expect(score).toMatchObject({ total: 0, repaired: false });
    expect(steps.map(({ changes }) => changes)).toEqual([1, 1, 0]);
    expect(steps[2].atMs).toBe(elapsedMs);
  });

  test('needs both diagnoses at level 3', () => {
    runAll('kafka-lab drill start 1 --seed 3 --level 3', 'kafka-lab drill diagnose slow-follower:1');
    const { score, causes } = dataOf('kafka-lab drill finish');
    expect(causes).toHaveLength(2);
    expect(score).toMatchObject({ total: 15, passed: false });
  });
});

describe('during a drill', () => {
  test('a closed command prints one line, and nothing names the cause', () => {
    const start = runAll(`${startSlowFollower} --lang ko`);
    expect(start).toContain('토픽에 복제가 부족한');
    for (const command of [
      'status',
      'events --topic --help',
      'undo',
      'fault clear',
      'export x',
      'lab list',
      '-- status',
    ])
      expect(run(`kafka-lab ${command}`)).toEqual({
        stdout: '',
        stderr: expect.stringMatching(/^훈련 중에는 [^\n]*\n$/),
        exitCode: 1,
      });
    const outputs = ['drill', 'drill list', 'drill apps', 'metrics', 'broker list', 'log 1'].map((command) =>
      runAll(`kafka-lab ${command} --format json`),
    );
    expect([start, ...outputs].join()).not.toMatch(/slow.follower/i);
    expect(sandbox.shell('kafka-lab complete --line "kafka-lab fault slow-follower "').stdout).toBe('');
    expect(sandbox.shell('kafka-lab complete --line "kafka-lab drill diagnose slow-f"').stdout).toContain(
      'slow-follower',
    );
    runAll('kafka-lab drill quit', 'kafka-lab init');
  });

  test('a broker with a full disk does not tell why it cannot start', () => {
    writeDrill('kafka-lab fault fill-disk {a}\nkafka-lab clock advance 15s', 'kafka-lab drill repair disk {a}');
    runAll('kafka-lab drill start mine.md --seed 3');
    expect(run('kafka-lab broker start 1').stderr).toBe(
      'broker 1 cannot start: its process exits with an error. See: kafka-lab log 1\n',
    );
    expect(runAll('kafka-lab log 1')).toContain('No space left on device');
  });

  test('only the link that is asked for is repaired', () => {
    writeDrill('kafka-lab fault cut 1 2', 'kafka-lab drill repair link 1 2');
    runAll('kafka-lab drill start mine.md --seed 3');
    expect(runAll('kafka-lab drill repair link 1 3')).toContain('nothing wrong');
    expect(runAll('kafka-lab drill repair link 2 1')).toContain('repaired the link');
  });

  test('a place is understood in other words, or refused at once', () => {
    runAll(startSlowFollower);
    expect(runAll('kafka-lab drill diagnose slow-follower Broker 1')).toContain('understood as slow-follower:1');
    const { stderr, exitCode } = run('kafka-lab drill diagnose slow-follower:booking');
    expect(exitCode).toBe(1);
    expect(stderr).toMatch(/^"booking" is not understood as a place.* bookings, invoices, ticketing, accounting, /);
    expect(run('kafka-lab drill diagnose slow-follower:1 ful-disk').stderr).toContain('There is no cause ful-disk');
    expect(dataOf('kafka-lab drill').diagnoses).toEqual([{ cause: 'slow-follower', where: '1' }]);
  });

  test('a command that reads input prints its question once, and is one move', () => {
    runAll(startSlowFollower);
    const remove = `kafka-acls ${servers} --remove --allow-principal User:a --topic bookings`;
    expect(sandbox.shell(`echo n | ${remove}`).stdout.match(/Are you sure/g)).toHaveLength(1);
    expect(JSON.parse(readFileSync(runningFile(), 'utf8')).moves).toHaveLength(1);
  });

  test.each([true, undefined])('kafka-lab can move to another folder (isBundled: %s)', (isBundled) => {
    runAll(startSlowFollower);
    const record = JSON.parse(readFileSync(runningFile(), 'utf8'));
    expect(record.isBundled).toBe(true);
    const path = record.path.replace(projectFolder, join(sandbox.folder, 'gone'));
    // Release 1.0.0 also stored a place as it was typed.
    const moves = [{ words: ['kafka-lab', 'drill', 'diagnose', 'slow-follower:broker 1'] }];
    writeFileSync(runningFile(), JSON.stringify({ ...record, path, isBundled, moves }));
    expect(dataOf('kafka-lab drill finish --give-up').score.points.diagnosis).toBe(30);
  });

  test('bad input gets one line', () => {
    const expectLine = (command: string, text: string) =>
      expect(run(`kafka-lab ${command}`)).toMatchObject({
        stderr: expect.stringMatching(`^[^\n]*${text}[^\n]*\n$`),
        exitCode: 1,
      });
    expectLine('drill start nothing', 'no drill nothing');
    expectLine('drill finish', 'No drill is running');
    runAll(startSlowFollower);
    expectLine('drill start', 'A drill is running');
    expectLine('drill diagnose ghosts', 'no cause ghosts');
    expectLine('drill repair link 1', 'link ID PEER');
    expectLine('drill repair disk 9', '9');
    expectLine('drill finish', '--give-up');
    writeFileSync(runningFile(), '{');
    expectLine('metrics', 'is damaged');
    runAll('kafka-lab drill quit');
  });
});

test('consecutive seeds choose every drill once', () => {
  const catalog = new DrillCatalog(projectFolder);
  expect(new Set(catalog.files.map((_, index) => catalog.choose(index + 1, 1))).size).toBe(catalog.files.length);
});

describe('lab lint of a drill', () => {
  test.each([
    ['kafka-lab fault slow-follower {a}\nkafka-lab clock advance 1m', 'kafka-lab fault clear', 'a learner cannot run'],
    ['kafka-lab broker stop {a}', 'kafka-lab broker start {b}', 'after the solution'],
    ['kafka-lab clock advance 1s', 'kafka-lab metrics', 'the alert is not true'],
    ['touch made', 'kafka-lab metrics', 'a set-up cannot run this command: touch made'],
    ['kafka-lab broker stop {a}', 'kafka-lab broker start {q}', 'no placeholder {q}'],
  ])('%s, %s: %s', (setup, solution, message) => {
    writeDrill(setup, solution);
    expect(run('kafka-lab lab lint mine.md')).toMatchObject({ stdout: expect.stringContaining(message), exitCode: 1 });
  });

  test('finds the blind strategies that pass', () => {
    writeDrill('kafka-lab broker stop {a}', 'kafka-lab broker start {a}');
    expect(dataOf('kafka-lab lab lint mine.md')[0].blindPasses).toEqual(['restarting everything']);
    expect(blindStrategyErrors([['doing nothing'], [], [], []])).toEqual([]);
    expect(blindStrategyErrors([['doing nothing'], ['doing nothing'], [], []])).toHaveLength(1);
  });
});

test('a command that is added later is closed', () => {
  expect(kindOf(['kafka-lab', 'x-ray'], readCall)).toBe('closed');
});

test('a script that acts despite --help is recorded', () => {
  expect(kindOf(['kafka-server-stop', '--help'], readCall)).toBe('run');
});

test('lab 17 names no cause, and restarts pass only one of its scenarios', () => {
  const results = [1, 2, 3].map((seed) => {
    runAll(`kafka-lab lab start 17 --again --seed ${seed}`);
    expect(run('kafka-lab lab check').stdout).not.toMatch(/Reason|kill|fault|max\.message/);
    for (const command of ['broker start 2', 'broker kill 1 2 3', 'broker start 1 2 3', 'settle', 'produce payments x'])
      mayFail(run(`kafka-lab ${command}`));
    return run('kafka-lab lab check').exitCode;
  });
  expect(results).toEqual([0, 1, 1]);
});
