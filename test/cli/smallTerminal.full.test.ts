import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, describe, expect, test } from 'vitest';
import { displayWidth } from '../../src/base/text/columns';
import { markdownLines } from '../../src/base/text/markdownLines';
import { loadPaint } from '../../src/base/text/paint';
import { fittedOutput } from '../../src/base/text/tabs';
import { labsFolder } from '../features/course/labs/builtInLabs';
import { hasScript } from '../machine';
import { Sandbox } from '../process/sandbox';
import { namesIn } from '../projectFiles';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const tooWide = (lines) => lines.filter((line) => displayWidth(line) > 80);

describe.runIf(hasScript).each(['en_US.UTF-8', 'ko_KR.UTF-8'])('on a terminal of 80 × 24, with %s', (locale) => {
  const show = async (command) => {
    const output = await sandbox.onTerminal(`stty cols 80 rows 24; LC_ALL=${locale} ${command}`, []);
    // A slow machine shows a line of progress, and erases it.
    return stripVTControlCharacters(output.replace(/^.*\u001b\[2?K/gm, '')).trimEnd();
  };
  const expectOneScreen = (text) => {
    const lines = text.split('\n');
    expect(tooWide(lines)).toEqual([]);
    // The next prompt needs a row.
    expect(lines.length, text).toBeLessThan(24);
  };

  test('kafka-lab alone names the first commands on one screen', async () => {
    const text = await show('kafka-lab');
    expectOneScreen(text);
    expect(text.match(/(?<=^ {2}(?:kafka-lab )?)[a-z-]+(?<!kafka-lab)(?= )/gm)).toEqual([
      ...['learn', 'init', 'broker', 'status', 'explain'],
      ...['kafka-topics', 'kafka-configs', 'kafka-leader-election'],
    ]);
  });

  test('--help has the main commands on one screen, and help --all has the others', async () => {
    const text = await show('kafka-lab --help');
    expectOneScreen(text);
    expect(text).toMatch(/kafka-lab learn.*kafka-lab help --all/s);
    const names = (await show('kafka-lab help --all')).match(/(?<=^ {2})[a-z]+(?= \[)/gm)!;
    expect(names.length).toBeGreaterThan(40);
  });

  test('a long error is wrapped', async () => {
    const lines = (await show('kafka-lab init --profile none')).split('\n');
    expect(lines.length).toBeGreaterThan(1);
    expect(tooWide(lines)).toEqual([]);
  });

  test('explain keeps the cause and the fix of a topic on one screen, and --all has the rest', async () => {
    const home = `KAFKA_LAB_HOME=${join(sandbox.folder, locale)}`;
    const layout = '--partitions 3 --replication-factor 3';
    const settings = '--config min.insync.replicas=2 --config retention.ms=600000';
    const setUp = sandbox.shell(`export ${home}; kafka-lab init --seed 7 --clock script &&
      kafka-topics --bootstrap-server localhost:9092 --create --topic pay ${layout} ${settings} &&
      kafka-lab produce pay a && kafka-lab broker stop 2 3`);
    expect(setUp.exitCode).toBe(0);
    const text = await show(`${home} kafka-lab explain pay`);
    expectOneScreen(text);
    expect(text).toMatch(/\$ kafka-lab broker start 2$.*kafka-lab explain pay --all/ms);
    expect((await show(`${home} kafka-lab explain pay --all`)).split('\n').length).toBeGreaterThan(30);
  });

  test('each step of the tour fits, and no list of brokers is split', async () => {
    const text = await show('kafka-lab tour --no-wait');
    const steps = text.split(/\n\n(?=\d+\. |Your turn|이제 직접)/);
    expect(steps).toHaveLength(13);
    // A blank row and the request for a key follow each step.
    for (const step of steps.slice(0, -1)) expectOneScreen(`${step}\n\n`);
    expect(text).toContain('Leader: 1   Replicas: 1,2,3   Isr: 1,2,3');
  });

  test('the list of labs begins with the core path, and lab 1 begins on one screen', async () => {
    const list = await show('kafka-lab lab list');
    expectOneScreen(list);
    expect(list).toMatch(/: kafka-lab lab(?: start 1)? {4}/);
    expect(list.match(/^\d+/gm)!.join(' ')).toBe('1 2 3 4 5 6 7 9 19 45');
    expect(list).toContain('21, 15, 10, 42, 43, 37');
    const all = (await show('kafka-lab lab list --all')).split('\n');
    expect(tooWide(all)).toEqual([]);
    expect(all.filter((line) => /^(?:Lab .*Progress|실습 .*진행 상황)$/.test(line))).toHaveLength(7);
    expectOneScreen(await show('kafka-lab lab start 1 --again'));
  });
});

test.runIf(hasScript)('a terminal and a pipe get the hint of a drill, and the mark of an unknown lag', async () => {
  const where = new Sandbox();
  const both = async (command) => [await where.onTerminal(`stty cols 80; ${command}`, []), where.run(command).stdout];
  where.shell(`kafka-lab init --seed 7 --clock script; kafka-lab produce orders a b
    kafka-console-consumer --bootstrap-server localhost:9092 --topic orders --group g --from-beginning \\
      --max-messages 1 --command-property enable.auto.commit=false`);
  const lags = (await both('kafka-lab status')).map((text) => /^g +Empty +0 +(\S+)$/m.exec(text)?.[1]);
  expect(lags).toEqual(['unknown', 'unknown']);
  where.run('kafka-lab drill start 6 --seed 1');
  expect((await both('kafka-lab drill')).map((text) => text.includes('--broker-config'))).toEqual([true, true]);
  where.remove();
});

test.runIf(hasScript)('the last core lab offers practice, and kafka-lab alone says what waits', async () => {
  const where = new Sandbox();
  const show = (command) => where.onTerminal(`stty cols 80; ${command}`, []);
  for (const words of ['lab start 45', 'lab goto 5', 'lab skip']) where.run(`kafka-lab ${words}`);
  expect(await show('kafka-lab lab status')).toMatch(/Core path: . of \d+.*lab start 1\b[\s\S]*kafka-lab practice/);
  where.run('kafka-lab practice find-stopped-brokers');
  expect(await show('kafka-lab')).toContain('Exercise 1 of 1 is waiting');
  where.run('kafka-lab practice skip');
  const text = await show('kafka-lab');
  expect(text).toMatch(/Core path: . of \d+[\s\S]*Exercises that are due: 1/);
  expect(text.trimEnd().split('\n').length).toBeLessThan(24);
  where.remove();
});

test('the diagrams and tables of the built-in labs fit 80 columns', async () => {
  const paint = await loadPaint(undefined);
  const lines = namesIn(labsFolder)
    .filter((name) => name.endsWith('.md'))
    .flatMap((name) => readFileSync(join(labsFolder, name), 'utf8').match(/^```[\s\S]*?^```$|^(?:\|.*\n)+/gm) ?? [])
    .filter((block) => /^(?:```\n|\|)/.test(block))
    .flatMap((block) => markdownLines(block, 80, paint));
  expect(lines.length).toBeGreaterThan(20);
  expect(tooWide(lines)).toEqual([]);
});

test.each([
  [40, ['        Leader: 1       Isr: 1,2,3']],
  [30, ['  Leader: 1  Isr: 1,2,3']],
  [20, ['  Leader: 1', '      Isr: 1,2,3']],
])('a line with tabs is fitted into %i columns', (columns, lines) => {
  expect(fittedOutput('\tLeader: 1\tIsr: 1,2,3', columns)).toEqual(lines);
});
