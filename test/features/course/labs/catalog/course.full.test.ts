import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { projectFolder, Sandbox } from '../../../../process/sandbox';
import { namesIn } from '../../../../projectFiles';
import { labsFolder } from '../builtInLabs';

const quiz = (choices: readonly string[], front = 'id: quiz') => `---
${front}
title: Quiz
minutes: 5
profiles: [4.3-kraft]
---

## 1. Stop

### Question

What does the broker do?

- [ ] ${choices[0]}
- [x] ${choices[1]}
- [ ] ${choices[2]}

\`\`\`console
$ kafka-lab broker stop 1
\`\`\`

\`\`\`check
broker 1 stopped
\`\`\`

## 2. Count

### Question

Which brokers run?

\`\`\`answer
brokers running
\`\`\`
`;
const choices = ['It sleeps', 'It stops', 'It sings'];

const sandbox = new Sandbox();
const write = (name: string, text: string) => writeFileSync(join(sandbox.folder, name), text);
beforeEach(() => {
  mkdirSync(join(sandbox.folder, 'own'), { recursive: true });
  write('own/quiz.md', quiz(choices));
  write('own/quiz.ko.md', quiz(['잔다', '멈춘다', '노래한다']));
});
afterEach(() => sandbox.remove());

const run = (words: string) => sandbox.run(`kafka-lab ${words}`, { KAFKA_LAB_LABS: 'own' });
/** Runs commands of kafka-lab, and returns the output of the last one. */
const play = (...commands: readonly string[]) =>
  commands
    .map((words) => {
      const answer = run(words);
      expect(answer, words).toMatchObject({ stderr: '', exitCode: 0 });
      return answer.stdout;
    })
    .at(-1)!;
const jsonOf = (words: string) => JSON.parse(play(`${words} --format json`)).data;
const listed = () => jsonOf('lab list').find(({ id }) => id === 'quiz');
const reported = () => {
  play('lab hand-in --name kim --out kim.json');
  return jsonOf('lab report kim.json')[0];
};
const progressFile = join(sandbox.home, 'labs', 'quiz', 'progress.json');
const editProgress = (replace: (key: string, value: unknown) => unknown) =>
  writeFileSync(progressFile, JSON.stringify(JSON.parse(readFileSync(progressFile, 'utf8')), replace));

const start = 'lab start quiz --again';
const finish = ['broker stop 1', 'lab next', 'lab answer 2,3'];

describe('the tracks', () => {
  const { tracks, core } = parse(readFileSync(join(labsFolder, 'tracks.yaml'), 'utf8'));
  const labs = namesIn(labsFolder)
    .filter((name) => /(?<!\.ko)\.md$/.test(name))
    .map((name) => ({
      number: Number.parseInt(name, 10),
      ...parse(readFileSync(join(labsFolder, name), 'utf8').split(/^---$/m)[1]!),
    }));
  const order = tracks.flatMap((track) => track.labs);

  test('have each lab once', () => {
    for (const { number } of labs) expect(order.filter((each) => each === number)).toEqual([number]);
  });

  test.each([
    ['course', order],
    ['core path', core],
  ])('the %s has each lab after those that it requires', (_, numbers) => {
    const taken: string[] = [];
    for (const lab of numbers.flatMap((number) => labs.filter((each) => each.number === number))) {
      expect(taken, lab.id).toEqual(expect.arrayContaining(lab.requires ?? []));
      taken.push(lab.id);
    }
  });

  test.each(['trainers.md', 'trainers.ko.md'])(
    'the evening of %s has slack, and its homework ends the core path',
    (name) => {
      const text = readFileSync(join(projectFolder, 'docs/guide', name), 'utf8');
      const rows = Array.from(text.matchAll(/^\| (\d+)–(\d+) \| (?:(?:lab|실습) (\d+))?.*?\|(.*?)\|/gm), (row) => ({
        from: Number(row[1]),
        to: Number(row[2]),
        lab: labs.find(({ number }) => number === Number(row[3])),
        command: /`(.*?)`/.exec(row[4])?.[1],
      }));
      expect([...rows.map(({ from }) => from), 120]).toEqual([0, ...rows.map(({ to }) => to)]);
      const inClass = rows.filter(({ lab }) => lab);
      for (const { from, to, lab } of inClass) expect(to - from, lab.id).toBeGreaterThanOrEqual(lab.minutes * 1.25);
      expect(new Set(inClass.map(({ command }) => command))).toEqual(
        new Set(['kafka-topics --describe', 'kafka-lab broker stop', 'kafka-leader-election', 'kafka-configs --alter']),
      );
      const atHome = /^(?:The homework|숙제).*\n.*/m
        .exec(text)[0]
        .match(/\d+(?= ?\()/g)
        .map(Number);
      expect(atHome[0]).toBe(core.at(-1));
      expect([...inClass.map(({ lab }) => lab.number), ...atHome].sort((one, other) => one - other)).toEqual(core);
    },
  );

  test("a trainer's lab is listed after the lab that it follows, or at the end", () => {
    write('own/more.md', quiz(choices, 'id: more\nfollows: acks'));
    const entries = jsonOf('lab list');
    const at = entries.findIndex(({ id }) => id === 'acks');
    expect(entries.slice(at, at + 2)).toMatchObject([
      { number: '7', track: 'replication', core: true },
      { number: '', id: 'more', track: 'replication', core: false },
    ]);
    expect(entries.at(-1)).toMatchObject({ id: 'quiz', track: 'other' });
    expect(sandbox.run('kafka-lab lab list', { KAFKA_LAB_LABS: 'typo' }).stderr).toContain('KAFKA_LAB_LABS is typo');
  });
});

describe('progress', () => {
  test('of a lab that was only skipped is not "done"', () => {
    expect(play(start, 'lab skip', 'lab skip')).toContain('Score: 0%    Skipped steps: 2');
    expect(listed()).toMatchObject({ state: 'skipped', score: 0, stepsSkipped: 2 });
    expect(reported()).toMatchObject({ finished: false, skippedCompletely: true, score: 0 });
    play(start);
    expect(listed().state).toBe('begun');
  });

  test('counts an answer before the solution, but none after it', () => {
    expect(play(start, 'lab solution', 'lab answer 2')).toContain('This answer does not count');
    play(...finish);
    expect(reported()).toMatchObject({ rightAnswers: 1, answers: 2, score: 33, attempt: 1 });
    play(start, 'lab answer 2', 'lab solution', ...finish);
    expect(reported()).toMatchObject({ rightAnswers: 2, solutions: 1, score: 67, attempt: 2 });
    play(start);
    expect(listed()).toMatchObject({ state: 'done', score: 67, solutions: 1 });
  });

  test.each([
    ['unchecked', []],
    ['checked', ['lab check']],
    ['checked, with its solution read afterwards', ['lab check', 'lab solution']],
    ['checked and reset', ['lab check', 'lab reset']],
  ])('has no skip for a finished step: %s', (_, commands) => {
    expect(play(start, 'lab answer 2', 'broker stop 1', ...commands, 'lab skip')).not.toContain('skipped');
    play('lab answer 2,3');
    expect(listed()).toMatchObject({ state: 'done', score: 100, stepsSkipped: 0 });
  });

  const newFields = ['isAfterSolution', 'isDoneAlone', 'maxPoints', 'attempt', 'review'];
  const makeOld = () => editProgress((key, value) => (newFields.includes(key) ? undefined : value));

  test('of an earlier release keeps its score', () => {
    play(start, 'lab answer 1', ...finish);
    makeOld();
    expect(listed().score).toBe(67);
    expect(jsonOf('lab review').due).toBe(1);
  });

  test('of an earlier release has no score if the order of solution and answer is unknown', () => {
    play(start, 'lab solution', 'lab answer 2', ...finish);
    makeOld();
    expect(play('lab list')).toContain('done, score unknown');
    expect(reported()).toMatchObject({ score: null, attempt: null });
  });
});

describe('lab review', () => {
  const makeDue = () => editProgress((key, value) => (key === 'dueMs' ? 0 : value));

  test('asks a missed question after growing intervals, also after the lab began again', () => {
    play(start, 'lab answer 1', start);
    expect(jsonOf('lab review').question.choices).toEqual(['It stops', 'It sings', 'It sleeps']);
    expect(run('lab review 9')).toMatchObject({ stderr: 'Answer with a number from 1 to 3\n', exitCode: 1 });
    expect(play('lab review 1')).toContain('comes again in 1 day.');
    expect(run('lab review 1').stderr).toContain('There is no question to answer now');
    makeDue();
    expect(play('lab review 1')).toMatch(/Not right.*"It stops".*comes again in 10 minutes/s);
    for (const text of ['in 1 day', 'in 3 days', 'in 7 days', 'in 21 days', 'It will not come again']) {
      makeDue();
      expect(play('lab review It stops')).toContain(text);
    }
    expect(play('lab review')).toContain('There is nothing to review');
  });

  test('asks for a value that the cluster had', () => {
    play(start, 'lab answer 2', 'broker stop 1', 'lab next', 'lab answer 1,2', 'broker stop 2', 'lab quit');
    expect(play('lab review')).toContain('Which brokers run?');
    expect(jsonOf('lab review 3,2')).toMatchObject({ answer: { isRight: true, value: '2,3' }, missed: 1, due: 0 });
  });
});

test('lab report names the learners for each answer, in whichever language they read the lab', () => {
  play(start, 'lab answer 1', 'lab hand-in --name kim');
  play(`${start} --lang ko`, 'lab answer 1', 'lab hand-in --name lee');
  play(`${start} --lang en`, 'lab answer 2', 'lab hand-in --name park');
  expect(play('lab report . --by question')).toContain(
    'Right answer: It stops\n  right (1 of 3 learners)\n      park\n' +
      '  wrong (2 of 3 learners): It sleeps\n      kim, lee\n',
  );
  expect(jsonOf('lab report . --by question')[1].answers).toEqual([
    { answer: null, result: 'unanswered', names: ['kim', 'lee', 'park'] },
  ]);
  expect(play('lab report . --by question --format csv')).toContain(
    '\nlee,quiz,1,1,What does the broker do?,It sleeps,wrong\n',
  );
});
