import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { canMountDisks, canRunWithoutRights, projectFolder, Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());
const at = (name: string): string => join(sandbox.folder, name);
const environmentOf = (home: string) => ({ KAFKA_LAB_HOME: home, XDG_DATA_HOME: at('data'), TMPDIR: sandbox.folder });
const commandOf = (words: string): string => (words.startsWith('docker') ? words : `kafka-lab ${words}`);
const run = (home: string, words: string) => sandbox.run(commandOf(words), environmentOf(at(home)));

/** Commands that end with the path to write, each with the home that it needs. */
const writers = [
  ['plain', 'export'],
  ['plain', 'timeline --svg'],
  ['plain', 'timeline --html'],
  ['plain', 'log --dir'],
  ['lab', 'export'],
  ['lab', 'lab hand-in --name ana --out'],
  ['lab', `lab report ${at('ana.json')} --out`],
  ['drill', 'drill hand-in --name ana --out'],
  ['exam', 'exam hand-in --name ana --out'],
  ['compose', 'docker cp kafka:/tmp/ana.json'],
] as const;
/** Commands that write a new home. */
const starters = [
  'init',
  'lab start 1',
  'practice --seed 1',
  'drill start slow-follower --seed 3',
  `exam start ${at('exam.yaml')}`,
  `import ${at('saved.klab')}`,
];
const staleLab = '```console\n$ echo new\nold\n```\n';

beforeAll(() => {
  fs.copyFileSync(join(projectFolder, 'fixtures/exams/example.yaml'), at('exam.yaml'));
  fs.writeFileSync(
    at('compose.yaml'),
    'services:\n  kafka:\n    image: apache/kafka:3.9.1\n    container_name: kafka\n',
  );
  const setUp = {
    plain: ['init', 'export saved.klab'],
    lab: ['lab start 1', 'lab hand-in --name ana --out ana.json'],
    drill: ['drill start slow-follower --seed 3', 'drill finish --give-up'],
    exam: ['exam start exam.yaml'],
    practice: ['practice --seed 1'],
    compose: ['init --compose compose.yaml', 'docker cp ana.json kafka:/tmp'],
  };
  for (const [home, lines] of Object.entries(setUp))
    for (const words of lines) expect(run(home, words), words).toMatchObject({ exitCode: 0 });
}, 120_000);

function expectReason(words: string, answer: ReturnType<Sandbox['run']>, reason: RegExp): void {
  expect.soft(answer.exitCode, words).toBe(1);
  expect.soft(answer.stderr, words).toMatch(reason);
  expect.soft(answer.stderr, words).not.toMatch(/bug in kafka-lab|\bE[A-Z]{4,}\b(?!\/)|kafka-lab-new/);
}

function expectAllToFail(path: string, reason: RegExp, method: 'run' | 'runWithoutRights' = 'run'): void {
  let count = 0;
  for (const [home, words] of writers)
    expectReason(words, sandbox[method](`${commandOf(words)} ${path}-${count++}`, environmentOf(at(home))), reason);
  for (const words of starters) expectReason(words, sandbox[method](`kafka-lab ${words}`, environmentOf(path)), reason);
}

test.each([
  ['lab', 'lab report ana.json --out class.csv', 'class.csv'],
  ['plain', 'log 1 --dir logs', 'logs/1/server.log'],
])('%s: a terminal names the backup after %s', async (home, words, file) => {
  run(home, words);
  fs.appendFileSync(at(file), 'my remark');
  const shown = await sandbox.onTerminal(`kafka-lab ${words}`, [], environmentOf(at(home)));
  const backups = shown.match(/\/\S+\/backups\/[\w./-]+/g) ?? [];
  expect(backups.map((path) => fs.readFileSync(path, 'utf8'))).toEqual([expect.stringContaining('my remark')]);
});

describe('each command that writes gives the reason for', { timeout: 120_000 }, () => {
  test('a file in the place of a folder', () => expectAllToFail(at('ana.json/out'), /not a folder/));

  test('a broken link in the place of a folder', () => {
    fs.symlinkSync(at('nowhere'), at('link'));
    expectAllToFail(at('link/out'), /not a folder|folder does not exist/);
  });

  test('a folder in the place of a file', () => {
    fs.mkdirSync(at('folder/ana.json'), { recursive: true });
    for (const [home, words] of writers)
      expectReason(words, run(home, `${words} folder`), /is a folder|not an exported|other files|already/);
    expectReason('lab run', run('plain', 'lab run folder --update'), /is a folder/);
    expectReason('lab run', run('plain', 'lab run missing/mine.md --update'), /There is no file/);
  });

  test.runIf(canMountDisks()).each([
    ['a full disk', 'remount,rw', /disk is full/],
    ['a read-only disk', 'remount,ro', /read-only disk|permissions/],
  ])('%s', (_, options, reason) => {
    const disk = new Sandbox();
    try {
      disk.mountHome('size=8m,mode=755');
      for (const home of ['plain', 'practice']) fs.cpSync(at(home), join(disk.home, home), { recursive: true });
      fs.writeFileSync(join(disk.home, 'mine.md'), staleLab);
      expect(() => fs.writeFileSync(join(disk.home, 'filler'), Buffer.alloc(8 << 20))).toThrow('ENOSPC');
      disk.mountHome(options);
      for (const [home, words] of [
        ['plain', 'lab new other'],
        ['plain', 'lab run mine.md --yes --update'],
        ['plain', 'snapshot save one'],
        ['practice', 'practice hint'],
        ['practice', 'practice skip'],
      ] as const)
        expectReason(words, disk.runIn('home', `kafka-lab ${words}`, environmentOf(join(disk.home, home))), reason);
      expect(fs.readdirSync(disk.home)).toEqual(['filler', 'mine.md', 'plain', 'practice']);
      expect(fs.readFileSync(join(disk.home, 'mine.md'), 'utf8')).toBe(staleLab);
      expectReason('init --kafka-home', disk.runIn('home', 'kafka-lab init --kafka-home'), reason);
      expectAllToFail(join(disk.home, 'out'), reason);
    } finally {
      disk.remove();
    }
  });

  test.runIf(canRunWithoutRights())('a read-only folder', () => {
    fs.mkdirSync(at('closed'), { mode: 0o555 });
    // This user has another process, and files in a container last only for one process.
    sandbox.runWithoutRights(`docker cp ${at('ana.json')} kafka:/tmp`, environmentOf(at('compose')));
    expectAllToFail(at('closed/out'), /permissions/, 'runWithoutRights');
  });
});
