import { expect, test } from 'vitest';
import { User } from '../share/user';

test('a hand-in names a lab by its number', async () => {
  const user = new User();
  await user.ok('kafka-lab lab start 1', 'kafka-lab lab start 2');
  expect(await user.ok('kafka-lab lab hand-in 1 --name kim')).toContain('Wrote kim-a-topic.json');
  expect((await user.run('kafka-lab lab hand-in 3')).stderr).toBe('You have not started the lab 3 in this folder\n');
});

test('one file has all labs, drills and the exam, and the report lists each of them once', async () => {
  const user = new User();
  expect((await user.run('kafka-lab lab hand-in --all')).exitCode).toBe(1);
  await user.ok('kafka-lab lab start 1', 'kafka-lab lab hand-in --name kim');
  await user.ok('kafka-lab drill start 2 --seed 1', 'kafka-lab drill hint', 'kafka-lab drill finish --give-up');
  await user.ok('kafka-lab drill start 2 --seed 2', 'kafka-lab drill finish --give-up', 'kafka-lab exam start example');
  expect(await user.ok('kafka-lab lab hand-in --all --name kim')).toContain('(labs: 1, drills: 2, exams: 1)');
  const { data } = JSON.parse(await user.ok('kafka-lab lab report . --format json'));
  expect(data.map(({ lab, hints }) => [lab, hints])).toEqual([
    ['a-topic', 0],
    ['drill 2 (seed 1, level 1)', 1],
    ['drill 2 (seed 2, level 1)', undefined],
    ['exam example', undefined],
  ]);
});

test('--by person has one row for each person, with their practice', async () => {
  const user = new User();
  await user.ok(
    'kafka-lab practice find-stopped-brokers',
    'kafka-lab practice skip',
    'kafka-lab lab hand-in --all --name ann',
  );
  expect(await user.ok('kafka-lab lab report ann-all.json')).toMatch(/Exercises known\nann +0 of 1/);
  expect((await user.run('kafka-lab lab report ann-all.json --format csv')).stderr).toContain('only practice');
  await user.ok('kafka-lab lab start 1', 'kafka-lab lab hand-in --name kim', 'kafka-lab lab hand-in --name lee');
  await user.ok('kafka-lab lab solution', 'kafka-lab lab start 2', 'kafka-lab lab hand-in --all --name kim');
  const report = (format: string) => user.ok(`kafka-lab lab report . --by person --format ${format}`);
  const practice = { tried: 1, known: 0, due: 1, learned: 0 };
  expect(JSON.parse(await report('json')).data).toMatchObject([
    { name: 'ann', labsBegun: 0, score: null, practice },
    { name: 'kim', labsBegun: 2, labsDone: 0, solutions: 1, practice },
    { name: 'lee', labsBegun: 1, solutions: 0, practice },
  ]);
  expect((await report('csv')).split('\n')[2]).toMatch(/^kim,a-topic finding-the-cluster,.*,2,0,1,1,0,0,0,$/);
  expect(await report('text')).toMatch(/^kim +0\/2 +0% +0 +1 +0\/1 +- +-$/m);
  expect(await user.ok('kafka-lab lab report . --by learner --format csv')).toContain('\nkim,finding-the-cluster,');
});

test('every command takes --lang', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 7');
  const inKorean = (await user.run('kafka-lab status', { language: 'ko' })).stdout;
  expect(await user.ok('kafka-lab status --lang ko')).toBe(inKorean);
  expect(await user.ok('kafka-lab status')).not.toBe(inKorean);
});

test('the trainer sees the exercise that the learner knew, although it will return', async () => {
  const user = new User();
  user.write('a.yaml', '{title: a, goal: b, answer: 2, solution: [c], other: [d], wrong: [e]}');
  await user.ok('kafka-lab practice a.yaml', 'kafka-lab practice answer 2');
  expect(await user.ok('kafka-lab practice next')).toContain('You knew 1 of 1');
  await user.ok('kafka-lab lab hand-in --all --name ann');
  expect(await user.ok('kafka-lab lab report ann-all.json')).toMatch(/Exercises known\nann +1 of 1/);
});

test("during an exam's drill, each way to hand in works or names one that does", async () => {
  const user = new User();
  user.write('exam.yaml', 'id: one\ntitle: One\nseed: 2\ntasks:\n  - drill: 1\n');
  await user.ok('kafka-lab exam start exam.yaml');
  for (const words of ['lab hand-in', 'drill hand-in'])
    expect(await user.run(`kafka-lab ${words} --name ann`)).toMatchObject({
      stderr: expect.stringContaining('kafka-lab exam hand-in'),
      exitCode: 1,
    });
  expect(await user.ok('kafka-lab lab hand-in --all --name ann')).toContain('exams: 1');
});

test.each([
  ['exam hand-in', 'drill repair disk 1', 0],
  ['lab hand-in --all', 'drill diagnose slow-follower:1', 1],
])("%s ends an exam's drill, which after %s counts as %i done", async (handIn, move, tasksDone) => {
  const user = new User();
  user.write('exam.yaml', 'id: one\ntitle: One\nseed: 2\ntasks:\n  - drill: 1\n');
  await user.ok('kafka-lab exam start exam.yaml', `kafka-lab ${move}`);
  // The second file is written after the end of the drill.
  for (const file of ['first.json', 'second.json']) {
    await user.ok(`kafka-lab ${handIn} --name ann --out ${file}`);
    const { data } = JSON.parse(await user.ok(`kafka-lab lab report ${file} --exam exam.yaml --format json`));
    expect(data).toMatchObject([{ tasksDone, drills: [{ commands: 1 }] }]);
  }
  await user.ok('kafka-lab lab start 1');
});
