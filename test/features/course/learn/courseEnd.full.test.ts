import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { displayWidth } from '../../../../src/base/text/columns';
import { courseLabs } from '../../../../src/features/course/labs/catalog/course';
import { projectFolder, Sandbox } from '../../../process/sandbox';
import { oneLine, TypedShell } from '../labs/verdict/prompt';

const core = courseLabs(projectFolder, 'en').filter(({ isCore }) => isCore);
const coreNumbers = core.map(({ number }) => number);
const exercisesOf = (number) => core.find((lab) => lab.number === number).exercises;
const step = {
  startedMs: 1,
  doneMs: 1,
  hints: [],
  hasSolution: false,
  resets: 0,
  failedChecks: 0,
  checks: [],
  answers: [],
};

/** Stores the progress of finished labs as 1.11.0 does. The lab with the highest number is the latest. */
function finish(home, numbers, fields = {}) {
  for (const { front, number } of core.filter((lab) => numbers.includes(lab.number))) {
    const head = { version: 1, id: front.id, title: front.title, profile: '4.3-kraft', variant: 0, language: 'en' };
    const state = { startedMs: number, finishedMs: number, step: 1, steps: { 1: step }, maxPoints: 1 };
    mkdirSync(join(home, 'labs', front.id), { recursive: true, mode: 0o700 });
    writeFileSync(join(home, 'labs', front.id, 'progress.json'), JSON.stringify({ ...head, ...state, ...fields }));
  }
}

/** The prompt of the course, after `prepare` has filled its folder. */
async function courseAfter(prepare) {
  const first = await TypedShell.open();
  prepare(first.home);
  return TypedShell.open({ KAFKA_LAB_HOME: first.home }, ['learn']);
}

/** The prompt repeats its offer after the JSON. */
const planIn = async (shell) =>
  JSON.parse(/^\{.*^\}/ms.exec(await shell.type('kafka-lab learn --format json'))[0]).data;

test('older exercises join the round after a lab, and do not come before the next lab by themselves', async () => {
  const shell = await courseAfter((home) => finish(home, [1, 2]));
  expect(shell.printed).toContain('Next: Practise what lab 2 and earlier labs have taught');
  const ids = [...exercisesOf(2), ...exercisesOf(1)];
  expect((await planIn(shell)).next.command).toBe(`kafka-lab practice ${ids.join(' ')}`);

  await shell.type('');
  for (const _ of exercisesOf(2)) await shell.typeAll('skip', '');
  await shell.type('quit');
  // The skipped exercises are due at once. The rest of the round is older, and stays owed.
  expect(await shell.type('skip')).toContain('Next: Start lab 3');
  expect(await planIn(shell)).toMatchObject({
    exercisesUnplayed: exercisesOf(1).length,
    next: { isUnfinished: false },
  });
});

test('a round that was left does not hide the exercises of later labs', async () => {
  let home = '';
  const shell = await courseAfter((folder) => {
    home = folder;
    finish(home, [1]);
  });
  await shell.typeAll('', 'quit');
  expect((await planIn(shell)).next.title).toBe('Continue the round');
  finish(home, [2, 3]);
  const ids = [3, 1, 2].flatMap(exercisesOf);
  expect((await planIn(shell)).next.command).toBe(`kafka-lab practice ${ids.join(' ')}`);
});

test('the exercises of a skipped offer do not return, but the menu has them', async () => {
  const shell = await courseAfter((home) => finish(home, [1]));
  await shell.type('skip');
  expect((await planIn(shell)).next.command).toBe('kafka-lab lab start 2');
  shell.menuChoices = [4];
  await shell.type('menu');
  expect(shell.prompt).toContain(`practice 1/${exercisesOf(1).length} $`);
});

test('a learner who finished the core path of 1.11.0 keeps its labs, and is offered those that are new', async () => {
  const released = [1, 2, 3, 4, 5, 6, 7, 9, 19];
  const added = coreNumbers.filter((number) => !released.includes(number));
  const shell = await courseAfter((home) => finish(home, released));
  expect(shell.printed).toContain(`Core path: 9 of ${9 + added.length} labs.`);
  expect(shell.printed.includes('You have finished the core path')).toBe(added.length === 0);
  await shell.type('skip');
  if (added.length > 0) expect(shell.printed).toContain(`Next: Start lab ${added[0]}:`);
  expect(await planIn(shell)).toMatchObject({ coreLabsDone: 9, isAtEndOfCorePath: added.length === 0 });
});

test.each([
  [
    'en',
    /finished the core path.*You can now.*skipped steps: 4\..*Wrong answers: 1\..*not played: \d+.*no `kafka-lab`/,
  ],
  ['ko', /모두 마쳤습니다.*할 수 있는 일.*건너뛴 실습: 4\..*틀린 질문 1개.*풀지 않은 연습 문제 \d+개.*`kafka-lab`도/],
])('the end of the path comes before all other offers, and fits a screen in %s', async (language, expected) => {
  const shell = await courseAfter((home) => {
    finish(home, coreNumbers);
    const review = [{ step: 1, index: 0, dueMs: 1, rightInARow: 0, reviews: 0 }];
    finish(home, [4], { steps: { 1: step, 2: { ...step, doneMs: null, isSkipped: true } }, review });
  });
  expect(shell.printed).toMatch(/You have finished the core path.*Next: See what you can do now/s);
  await shell.type(`kafka-lab learn --lang ${language} --format json`);
  const summary = await shell.type('');
  expect(oneLine(summary)).toMatch(expected);
  expect(summary.split('\n').length).toBeLessThanOrEqual(24);

  const page = await shell.type('');
  expect(page).toContain('kafka-server-stop');
  expect(/[가-힣]/.test(page)).toBe(language === 'ko');
  expect(page.split(/[\r\n]/).filter((line) => displayWidth(line) > 80)).toEqual([]);
  expect(page).not.toMatch(/\(#/);
});

test('a lab that was skipped completely ends the path, but gives no ability', async () => {
  const shell = await courseAfter((home) => {
    finish(home, coreNumbers);
    finish(home, [9], { steps: { 1: { ...step, doneMs: null, isSkipped: true } } });
  });
  expect(shell.printed).toContain('but you skipped labs');
  const summary = await shell.type('');
  expect(summary).toContain('change a setting');
  expect(summary).not.toContain('end an outage');
});

test.each([
  ['en', 'real-cluster.md'],
  ['ko', 'real-cluster.ko.md'],
])('a pipe gets the guide for real clusters as Markdown in %s', (language, name) => {
  const { stdout } = new Sandbox().run(`kafka-lab learn --real-cluster --lang ${language}`);
  expect(stdout).toBe(readFileSync(join(projectFolder, 'docs', 'guide', name), 'utf8'));
});
