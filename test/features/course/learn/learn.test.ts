import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { courseLabs } from '../../../../src/features/course/labs/catalog/course';
import { exercisesNamed } from '../../../../src/features/course/practice/format/catalog';
import { projectFolder } from '../../../process/sandbox';
import { create } from '../labs/learner';
import { oneLine, TypedShell } from '../labs/verdict/prompt';

const withHints = { KAFKA_LAB_NO_HINTS: '' };

test('the labs name exercises that exist', () => {
  const lists = courseLabs(projectFolder, 'en').flatMap(({ exercises }) => (exercises ? [exercises] : []));
  expect(lists).not.toEqual([]);
  for (const exercises of lists)
    expect(exercisesNamed(projectFolder, exercises).map(({ id }) => id)).toEqual(exercises);
});

test('adopts the latest work with its language, unless KAFKA_LAB_HOME is set', async () => {
  const monday = await TypedShell.open();
  await monday.typeAll('kafka-lab lab start 1 --lang ko', 'skip');
  const person = { XDG_DATA_HOME: monday.folder, ...withHints };
  mkdirSync(join(monday.folder, 'kafka-lab'), { recursive: true });
  writeFileSync(join(monday.folder, 'kafka-lab', 'clusters'), dirname(monday.home));

  const tuesday = await TypedShell.open(person, ['learn']);
  expect(tuesday.printed).toContain(dirname(monday.home));
  expect(tuesday.prompt).toContain('실습 1.2 $');
  const { data } = JSON.parse(await tuesday.type('kafka-lab learn --format json'));
  expect(data).toMatchObject({ home: monday.home, language: 'ko', next: { command: 'kafka-lab lab status' } });

  const elsewhere = await TypedShell.open(person);
  expect(oneLine(await elsewhere.type('kafka-lab'))).toContain(`Your course is in ${dirname(monday.home)}`);
  expect(oneLine(await elsewhere.type('kafka-lab lab hand-in --all'))).toContain('work is not included');
  expect((await TypedShell.open({ ...person, KAFKA_LAB_HOME: 'own' }, ['learn'])).prompt).toContain('1.1 $');
});

test('after a round from the menu or a drill, the lab goes on', async () => {
  const shell = await TypedShell.open(withHints, ['learn']);
  expect(await shell.type('kafka-lab status')).toContain('This is the cluster of lab 1.');
  await shell.type('kafka-lab drill start 1 --seed 1');
  expect(await shell.type('answer 2')).toContain('"answer" does not apply here. These do: goal, hint, menu, quit');
  expect(await shell.type('kafka-lab drill quit')).toContain('Next: Continue lab 1');
  shell.menuChoices = [2];
  await shell.typeAll('', 'menu');
  expect(shell.prompt).toContain('practice 1/10 $');
  expect(await shell.type('quit')).toContain('you are back in lab 1');
  expect(shell.prompt).toContain('lab 1.1 $');
});

test('a second terminal joins the step, and Enter leaves a step that is done', async () => {
  const first = await TypedShell.open({}, ['learn']);
  await first.type(
    'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2',
  );
  const second = await TypedShell.open({ XDG_DATA_HOME: first.folder }, ['learn']);
  expect(second.printed).toMatch(/Lab 1, step 1 of 5.*You have done this step/s);
  await second.type('');
  expect(second.prompt).toContain('lab 1.2 $');
});

test('an exam has the short words, but none gives up a task', async () => {
  const shell = await TypedShell.open();
  expect(await shell.typeAll('kafka-lab exam start example', 'skip')).toContain('does not apply here');
  expect(await shell.typeAll('answer 1', 'next', 'kafka-lab learn')).toContain('task 2 of 5');
  expect(shell.prompt).toBe('exam 2/5 $ ');
});

test('a skipped last step is done only after the learner has returned to it and solved it', async () => {
  const shell = await TypedShell.open();
  await shell.type('kafka-lab lab start 1');
  const stateOfLab = async () => JSON.parse(await shell.type('kafka-lab lab list --format json')).data[0].state;
  await shell.typeAll('kafka-lab lab goto 5', 'skip');
  for (const line of ['kafka-lab status', 'kafka-lab lab check', 'kafka-lab lab next', 'kafka-lab lab skip']) {
    await shell.type(line);
    expect(await stateOfLab(), line).toBe('skipped');
  }
  await shell.typeAll('kafka-lab lab reset', 'kafka-lab broker stop 3', 'kafka-lab broker start 3');
  expect(await stateOfLab()).toBe('done');
});

test('after the learner has reread a finished lab, the next lab is offered', async () => {
  const shell = await TypedShell.open();
  await shell.type('kafka-lab lab start 1');
  const next = async () => JSON.parse(await shell.type('kafka-lab learn --format json')).data.next.command;
  await shell.typeAll(create, 'kafka-lab lab goto 5', 'skip');
  const afterLab = await next();
  for (const line of ['kafka-lab lab goto 2', 'kafka-lab lab start 1', 'kafka-lab lab quit']) {
    await shell.type(line);
    expect(await next(), line).toBe(afterLab);
  }
});
