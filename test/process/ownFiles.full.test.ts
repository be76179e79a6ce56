import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { expectRefusal } from './refusal';
import { isRoot, projectFolder, Sandbox } from './sandbox';
import { shellWriterId } from './writerId';

// kafka-lab writes files beside a cluster, and output files that the user names. These tests check that it never
// destroys a file of another program or user. kafka-lab first writes a file's new content to NAME.new, so some tests
// put a symbolic link there.

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

describe.runIf(isRoot)("a lab in another user's folder", () => {
  const otherUid = 4321;
  const runInSubfolder = (line: string) => sandbox.runIn('below', line);

  test('is neither shown nor changed', () => {
    sandbox.runIn('.', 'kafka-lab lab start 1');
    const home = join(sandbox.folder, '.kafka-lab');
    const texts = () =>
      ['active-lab', 'labs/a-topic/progress.json'].map((name) => readFileSync(join(home, name), 'utf8'));
    const textsBefore = texts();
    const before = readdirSync(home, { recursive: true });
    sandbox.changeOwner(otherUid);
    for (const words of ['', ' status', ' check', ' hint', ' solution', ' hand-in', ' quit', ' start 2', ' list'])
      expectRefusal(runInSubfolder(`kafka-lab lab${words}`), /\.kafka-lab belongs to another user/);
    expect(readdirSync(home, { recursive: true })).toEqual(before);
    expect(texts()).toEqual(textsBefore);
  });

  test('does not direct commands to a cluster of ours', () => {
    sandbox.runIn('mine', 'kafka-lab lab start 1');
    const home = join(sandbox.folder, '.kafka-lab');
    mkdirSync(home);
    sandbox.changeOwner(otherUid);
    sandbox.shell('chown -R 0 mine');
    writeFileSync(join(home, 'active-lab'), 'a-topic\n');
    symlinkSync(join(sandbox.folder, 'mine/.kafka-lab/labs'), join(home, 'labs'));
    expectRefusal(runInSubfolder('kafka-lab broker kill 1'), /\.kafka-lab belongs to another user/);
    expect(runInSubfolder('kafka-lab init').exitCode).toBe(0);
  });
});

test('a link in the place of our file is replaced, and its target is kept', () => {
  sandbox.run('kafka-lab lab start 1');
  const precious = join(sandbox.folder, 'precious');
  writeFileSync(precious, 'hi');
  // A draft's name has the process id. With exec, the command gets that of the shell.
  const runWithLink = (name, words) =>
    sandbox.shell(`ln -s "$PWD/precious" home/${name}.kafka-lab-new-${shellWriterId()} && exec kafka-lab lab ${words}`);
  expect(runWithLink('labs/a-topic/progress.json', 'solution').exitCode).toBe(0);
  expect(runWithLink('active-lab', 'start 2').exitCode).toBe(0);
  expect(sandbox.shell('find home -type l').stdout).toBe('');
  expect(readFileSync(precious, 'utf8')).toBe('hi');
});

describe("a foreign file with the name of a lab's file", () => {
  test.each(['active-lab', 'labs/a-topic/lab.md', 'labs/a-topic/step-3.db', 'labs/a-topic/progress.json'])(
    'is not replaced: %s',
    (name) => {
      mkdirSync(join(sandbox.home, 'labs', 'a-topic'), { recursive: true });
      writeFileSync(join(sandbox.home, name), 'dear diary');
      expectRefusal(
        sandbox.run('kafka-lab lab start 1'),
        new RegExp(`${name} is not a file of kafka-lab. Move it away`),
      );
      expect(readFileSync(join(sandbox.home, name), 'utf8')).toBe('dear diary');
    },
  );
});

describe('an output file that the user names', () => {
  test.each(['timeline --svg', 'timeline --html', 'lab hand-in --out', 'export'])(
    'can be written again, but replaces no other file: kafka-lab %s',
    (words) => {
      sandbox.run('kafka-lab lab start 1');
      const overwriteOption = words === 'export' ? ' --force' : '';
      writeFileSync(join(sandbox.folder, 'thesis'), 'dear diary');
      expectRefusal(sandbox.run(`kafka-lab ${words} thesis${overwriteOption}`), /thesis.*(?:[Mm]ove it away|not used)/);
      expect(readFileSync(join(sandbox.folder, 'thesis'), 'utf8')).toBe('dear diary');
      expect(sandbox.run(`kafka-lab ${words} new`).exitCode).toBe(0);
      expect(sandbox.run(`kafka-lab ${words} new${overwriteOption}`).exitCode).toBe(0);
      if (words !== 'export')
        expect(sandbox.shell(`kafka-lab ${words} /dev/stdout | head -c 1`).stdout).toMatch(/[<{]/);
    },
  );
});

test('destroy removes our files from a folder behind a symbolic link, but keeps that folder', () => {
  sandbox.run('kafka-lab init');
  sandbox.run('kafka-lab snapshot save one');
  const elsewhere = join(sandbox.folder, 'elsewhere');
  renameSync(join(sandbox.home, 'snapshots'), elsewhere);
  // 'path' is the folder in which `kafka-lab env` puts its links to the tools.
  for (const name of ['snapshots', 'path']) symlinkSync(elsewhere, join(sandbox.home, name));
  symlinkSync(join(projectFolder, 'bin/kafka-lab.cjs'), join(elsewhere, 'kafka-topics'));
  expect(sandbox.run('kafka-lab destroy --yes')).toMatchObject({ exitCode: 0, stderr: '' });
  expect(existsSync(sandbox.file)).toBe(false);
  expect(readdirSync(elsewhere)).toEqual([]);
  rmSync(elsewhere, { recursive: true });
});
