import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { readExam } from '../../../../src/features/course/exams/readExam';
import { loadSitting, newSitting, saveSitting } from '../../../../src/features/course/exams/sitting';
import { projectFolder, Sandbox } from '../../../process/sandbox';

const head = 'id: quiz\ntitle: Quiz\nseed: 7\ntasks:\n';
const question = `  - question: Which one?
    choices: [1.10, No, null]
    answer: 1
    points: 5
    ko: {question: 어느 것인가요?, choices: [하나, 둘, 셋]}
`;
const quiz = `${head}${question}  - drill: slow-follower\n`;

const sandbox = new Sandbox();
const pathOf = (name: string) => join(sandbox.folder, name);
const write = (name: string, text: string) => writeFileSync(pathOf(name), text);
const handIn = (name: string, kind: string, data: object) =>
  write(`${name}.json`, JSON.stringify({ version: 1, kind: `${kind}-hand-in`, data: { name, ...data } }));
const run = (words: string) => sandbox.run(`kafka-lab ${words}`);
const play = (words: string) => {
  const answer = run(words);
  expect(answer, words).toMatchObject({ stderr: '', exitCode: 0 });
  return answer.stdout;
};
const jsonOf = (words: string) => JSON.parse(play(`${words} --format json`)).data;
beforeEach(() => {
  mkdirSync(sandbox.folder, { recursive: true });
  write('quiz.yaml', quiz);
});
afterEach(() => sandbox.remove());

describe('the file of an exam', () => {
  test('the example has its answers, in both languages', () => {
    const questions = readExam(projectFolder, 'example').tasks.filter(({ kind }) => kind === 'question');
    expect(questions).toHaveLength(3);
    for (const { text, choices, rightChoices } of questions) {
      expect(rightChoices).toHaveLength(1);
      for (const { ko } of [text, ...choices]) expect(ko).toMatch(/[가-힣]/);
    }
  });

  test.each([
    ['id: [', 'this is not valid YAML'],
    ['', 'these fields are expected: id, title, seed, tasks, ko'],
    [quiz.replace('seed: 7\n', ''), 'seed takes a whole number'],
    [head, 'tasks takes a list of 1 to 100 entries'],
    [`${head}  - drill: 999`, 'task 1: There is no drill 999'],
    [`${head}  - {drill: 1, levle: 2}`, 'task 1: there is no field levle'],
    [`${head}  - {lab: acks, step: 99}`, 'task 1: step 99 of the lab acks has no question with choices'],
    [quiz.replace('answer: 1', 'answer: 4'), 'task 1: answer takes a whole number from 1 to 3'],
    [quiz.replace('No, null', 'No, No'), 'task 1: choices takes two or more different texts'],
    [quiz.replace(', 셋', ''), 'task 1: ko: a translation needs as many choices as its original'],
  ])('a mistake is named: %#', (text, message) => {
    write('quiz.yaml', text);
    expect(() => readExam(projectFolder, pathOf('quiz.yaml'))).toThrow(`quiz.yaml: ${message}`);
  });

  test('each sitting shuffles the choices, and does not store which is right', () => {
    const exam = readExam(projectFolder, pathOf('quiz.yaml'));
    const sittings = Array.from({ length: 100 }, () => newSitting(exam, 'en'));
    expect(new Set(sittings.map(({ tasks }) => tasks[0].choices[0].text))).toEqual(new Set(['1.10', 'No', 'null']));
    expect(JSON.stringify(sittings[0])).not.toMatch(/right|answer/i);
  });
});

test('a learner takes a copy without answers in Korean, and the report computes the score', () => {
  write('copy.yaml', quiz.replace(/^ *answer:.*\n/m, ''));
  const { choices } = jsonOf('exam start copy.yaml --lang ko').question;
  expect(run('exam next').stderr).toContain('--skip');
  expect(run('exam start copy.yaml').stderr).toContain('--again');
  play(`exam answer ${choices.indexOf('하나') + 1}`);
  expect(play('exam next')).toContain('2문항 중 2번');
  expect(play('drill')).toContain('kafka-lab exam next');
  play('drill diagnose slow-follower');
  for (const id of [1, 2, 3]) play(`drill repair disk ${id}`);
  expect(jsonOf('exam next').task).toBeNull();
  play('exam hand-in --name kim');
  expect(readFileSync(pathOf('kim-exam-quiz.json'), 'utf8')).not.toMatch(/score|right|points/i);
  expect(run('lab report . --exam copy.yaml').stderr).toContain('Task 1 of copy.yaml has no answer');
  // The place of the cause is missing (10 points), and two repairs were needless (6 points).
  expect(jsonOf('lab report . --exam quiz.yaml')).toMatchObject([
    { kind: 'exam', score: 92, questions: [{ answer: '1.10', result: 'right' }], drills: [{ score: { total: 84 } }] },
  ]);
}, 120_000);

test('a drill outside an exam gets the same score in the report, and its replay runs no closed command', () => {
  expect(run('drill hand-in').stderr).toContain('No drill was finished');
  play('drill start slow-follower --seed 3');
  play('drill diagnose slow-follower');
  const { score } = jsonOf('drill finish');
  play('drill hand-in --name kim --out kim.json');
  const { data } = JSON.parse(readFileSync(pathOf('kim.json'), 'utf8'));
  expect(data).not.toHaveProperty('score');
  const moves = [
    `touch ${pathOf('made')}`,
    `kafka-lab export ${pathOf('made')}`,
    `kafka-lab log 1 --out ${pathOf('made')}`,
    'kafka-lab fault clear',
  ].map((line) => ({ words: line.split(' ') }));
  handIn('lee', 'drill', { ...data, name: 'lee', score: { total: 100 }, moves: [...data.moves, ...moves] });
  const [kim, lee] = jsonOf('lab report .');
  expect(kim).toMatchObject({ lab: 'drill 1 (seed 3, level 1)', score: 20, drills: [{ score }] });
  expect(lee.score).toBe(20);
  expect(existsSync(pathOf('made'))).toBe(false);
}, 120_000);

test('a replayed command reads the file in the hand-in, and not that of the trainer', () => {
  const [path, text] = [pathOf('own.properties'), 'log.retention.ms=86400000\n'];
  writeFileSync(path, text);
  const alter = 'kafka-configs --bootstrap-server localhost:9092 --alter --entity-type brokers --entity-default';
  const words = [...alter.split(' '), '--add-config-file', path];
  const repair = { words: 'kafka-lab drill repair disk 1'.split(' ') };
  const played = { drill: 'slow-follower', seed: 3, level: 1 };
  handIn('kim', 'drill', { ...played, moves: [repair, { words, files: { [path]: btoa(text) } }] });
  handIn('lee', 'drill', { ...played, moves: [repair, { words }] });
  expect(jsonOf('lab report .').map(({ drills }) => drills[0].score.needlessSteps)).toEqual([1, 0]);
}, 120_000);

test('an edited or damaged hand-in gains nothing, gets one line, and does not stop the report', () => {
  const answer = { task: 1, answer: '1.10' };
  const drill = { task: 2, drill: 'slow-follower', seed: 8, level: 1, moves: [] };
  const exam = (name: string, tasks: unknown, more = {}) => handIn(name, 'exam', { exam: 'quiz', tasks, ...more });
  exam('left-out', [answer], { score: 100 });
  exam('seed', [{ ...drill, seed: 9 }]);
  exam('level', [{ ...drill, level: 2 }]);
  exam('drill', [{ ...drill, drill: 'min-isr-too-high' }]);
  exam('extra', [answer, { ...answer, task: 3 }]);
  exam('twice', [{ task: 1, answer: 'No' }, answer]);
  exam('null', [null]);
  exam('long', [{ ...drill, moves: Array(1001).fill({ words: ['kafka-lab', 'metrics'] }) }]);
  exam('path', [answer], { exam: '../exams/example' });
  write('cut.json', readFileSync(pathOf('seed.json'), 'utf8').slice(0, 60));
  const { stdout, stderr, exitCode } = run('lab report . --exam quiz.yaml --format csv');
  expect(exitCode).toBe(1);
  expect(stdout.trim().split('\n').slice(1)).toEqual(['left-out,exam quiz,1,no,1 of 1,,,,,,50%,']);
  const damaged = 'was handed in and cannot be read: it is damaged or incomplete. Ask for it again';
  expect(stderr.trim().split('\n').sort()).toEqual([
    `cut.json ${damaged}`,
    'drill.json has no score: its task 2 differs from that of the exam quiz',
    'extra.json has no score: its task 3 differs from that of the exam quiz',
    'level.json has no score: its task 2 differs from that of the exam quiz',
    'long.json has no score: a drill has more than 1000 commands',
    `null.json ${damaged}`,
    'path.json has no score: its exam is ../exams/example. Name the file of that exam with --exam',
    'seed.json has no score: its task 2 differs from that of the exam quiz',
    `twice.json ${damaged}`,
  ]);
});

test('a hand-in that needs too much work gets no score, and the others get theirs', () => {
  const played = { drill: 'slow-follower', seed: 1, level: 1 };
  const perfTest = 'kafka-producer-perf-test --topic a --num-records 1000000 --record-size 1 --throughput -1';
  const scram = 'SCRAM-SHA-512=[iterations=2000000000,password=x]';
  const addUser = `kafka-configs --bootstrap-server localhost:9092 --alter --user u --add-config ${scram}`;
  // The producer's setting is invalid, so the counted records are never written.
  const counted = { words: `${perfTest} --producer-props acks=none`.split(' ') };
  handIn('kim', 'drill', { ...played, moves: Array(5).fill(counted) });
  handIn('lee', 'drill', { ...played, moves: [{ words: addUser.split(' ') }] });
  expect(run('lab report kim.json lee.json --format csv')).toMatchObject({
    stdout: expect.stringContaining('\nlee,'),
    stderr: 'kim.json has no score: its commands need more than 20000000 steps of calculation\n',
    exitCode: 1,
  });
});

describe('--lang in a running exam', () => {
  test('switches the questions and the drills, and keeps the answer', () => {
    play('exam start quiz.yaml');
    const answer = jsonOf('exam').question.choices.indexOf('No') + 1;
    // As in a lab, a position may have its full stop.
    play(`exam answer ${answer}.`);
    const { question } = jsonOf('exam --lang ko');
    expect([question.text, question.answer, question.choices[answer - 1]]).toEqual(['어느 것인가요?', answer, '둘']);
    expect(jsonOf('exam next').alert).toMatch(/[가-힣]/);
    expect(play('exam --lang en')).not.toMatch(/[가-힣]/);
    play('exam hand-in --name kim --out kim.json');
    expect(JSON.parse(readFileSync(pathOf('kim.json'), 'utf8')).data.tasks[0]).toEqual({ task: 1, answer: 'No' });
  });

  test('says that the questions of an older sitting stay as they are', () => {
    play('exam start quiz.yaml');
    const { home } = sandbox;
    const withoutTexts = (key: string, value: unknown) => (key === 'texts' || key === 'titles' ? undefined : value);
    saveSitting(home, JSON.parse(JSON.stringify(loadSitting(home), withoutTexts)));
    const { stdout, stderr } = run('exam --lang ko');
    expect(stdout).toContain('Which one?');
    expect(stderr).toContain('문제의 언어는 바뀌지 않습니다');
  });
});

test('a new start keeps a finished sitting, and its file', () => {
  write('quiz.yaml', `${head}${question}`);
  play('exam start quiz.yaml');
  const right = jsonOf('exam').question.choices.indexOf('1.10') + 1;
  for (const words of [`answer ${right}`, 'next', 'hand-in --name kim']) play(`exam ${words}`);
  expect(run('exam start quiz.yaml')).toMatchObject({ exitCode: 0, stderr: expect.stringContaining('are kept') });
  expect(play('exam hand-in --name kim')).toContain('kim-exam-quiz-2.json');
  play('lab hand-in --all --name kim');
  for (const file of ['kim-exam-quiz.json', 'kim-all.json'])
    expect(play(`lab report ${file} --exam quiz.yaml --format json`), file).toMatch(/"score": 100/);
});
