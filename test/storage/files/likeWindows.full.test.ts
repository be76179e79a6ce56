import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { windowsText } from '../../../src/base/text/shell';
import { replacementLockOf, tryToLock } from '../../../src/host/files/processLock';
import { currentHost } from '../../../src/host/host';
import { isWindowsPath } from '../../../src/host/node/windows/windowsRules';
import { openDatabase } from '../../../src/storage/store/database';
import { LikeWindows } from './likeWindows';

const init = 'kafka-lab init --seed 7';
const topics = 'kafka-topics --bootstrap-server localhost:9092';
const create = (name: string) => `${topics} --create --topic ${name} --replication-factor 3`;

/** Each command must succeed, touch no open file, and leave no file open. Returns the last output. */
async function play(windows: LikeWindows, ...commands: string[]): Promise<string> {
  let output = '';
  for (const command of commands) {
    const answer = await windows.run(command);
    output = answer.output;
    expect(answer.exitCode, `${command}\n${output}`).toBe(0);
    expect([...windows.refused, ...windows.openPaths, ...readdirSync(windows.tempFolder)], command).toEqual([]);
  }
  return output;
}

describe('no command removes or replaces an open file', () => {
  test('a script as a test, an export and a lab', async () => {
    const windows = new LikeWindows();
    await play(windows, init, create('a'), 'kafka-lab export --script a.sh', 'kafka-lab test a.sh --update');
    expect(await play(windows, 'kafka-lab lab new a --from a.sh', 'kafka-lab test a.sh a.md')).toContain('2 passed');
  });

  test('snapshots, exports, reset and destroy', async () => {
    const windows = new LikeWindows();
    const topicsAfter = (...commands: string[]) => play(windows, ...commands, `${topics} --list`);
    await topicsAfter(init, create('a'), 'kafka-lab snapshot save one', 'kafka-lab snapshot save one --force');
    await topicsAfter(
      'kafka-lab export a.klab',
      create('b'),
      'kafka-lab export a.klab --force',
      'kafka-lab snapshot list',
    );
    expect(await topicsAfter('kafka-lab snapshot restore one', 'kafka-lab snapshot delete one')).toBe('a\n');
    expect(await topicsAfter('kafka-lab reset --yes')).toBe('\n');
    expect(await topicsAfter('kafka-lab import a.klab --force', create('c'), 'kafka-lab reset --yes')).toBe('a\nb\n');
    expect(await topicsAfter(`${init} --force`)).toBe('\n');
    await play(windows, 'kafka-lab destroy --yes');
    expect(readdirSync(windows.folder)).toEqual(['a.klab']);
  });

  test('a damaged cluster', async () => {
    const windows = new LikeWindows();
    await play(windows, init);
    writeFileSync(windows.file, readFileSync(windows.file).fill(0xff, 100, 4096));
    await play(windows, `${init} --force`, 'kafka-lab verify');
  });

  test('a migration, and a file of an older release', async () => {
    const windows = new LikeWindows();
    await play(windows, `${init} --profile 3.9-zk`, 'kafka-lab migrate next', 'kafka-lab migrate rollback');
    writeFileSync(
      windows.file,
      gunzipSync(readFileSync(join(import.meta.dirname, '../store/facts/version9.kraft.db.gz'))),
    );
    await play(windows, 'kafka-lab verify');
  });

  test('rehearsals, explanations and links', async () => {
    const windows = new LikeWindows();
    await play(windows, init, create('a'), 'kafka-lab rehearse restart', 'kafka-lab broker kill 1');
    await play(windows, 'kafka-lab settle', 'kafka-lab explain');
    const link = (await play(windows, 'kafka-lab share')).match(/\S{40,}/)![0];
    await play(windows, `kafka-lab open ${link} --yes`, 'kafka-lab open --back');
  });

  test('labs', async () => {
    const windows = new LikeWindows();
    await play(windows, 'kafka-lab lab start 1');
    expect(await windows.run('kafka-lab lab check')).toMatchObject({ exitCode: 1 });
    await play(windows, 'kafka-lab lab skip', 'kafka-lab lab reset', 'kafka-lab export lab.klab');
    await play(windows, 'kafka-lab export lab.klab --force', 'kafka-lab import lab.klab --force', 'kafka-lab lab quit');
  });

  test('drills', async () => {
    const windows = new LikeWindows();
    await play(windows, 'kafka-lab drill start 1 --seed 1', `${topics} --list`, 'kafka-lab drill quit');
    await play(windows, 'kafka-lab drill start 1 --seed 2');
  });
});

describe('while a command replaces the closed file', () => {
  test('another command waits, and then opens the new file', async () => {
    const windows = new LikeWindows();
    await play(windows, init, 'kafka-lab export empty.klab', create('old'));
    const lock = tryToLock(replacementLockOf(windows.file))!;
    windows.onSleep = () => {
      currentHost().files.rename(join(windows.folder, 'empty.klab'), windows.file);
      lock.release();
    };
    expect(await play(windows, create('new'), `${topics} --list`)).toBe('new\n');
  });

  test.each([`${init} --force`, 'kafka-lab destroy --yes'])('%s lets no other command open it', async (command) => {
    const windows = new LikeWindows();
    await play(windows, init);
    let attempts = 0;
    windows.beforeRemoval = (path) => {
      if (path !== windows.file) return;
      attempts++;
      expect(() => openDatabase(path)).toThrow('is still locked by another kafka-lab command');
    };
    await play(windows, command);
    expect(attempts).toBe(1);
  });

  test('a command that has just opened it closes it again', async () => {
    const windows = new LikeWindows();
    await play(windows, init);
    const { databases } = currentHost();
    const { open } = databases;
    const openWhileWaiting: (readonly string[])[] = [];
    databases.open = (path, options) => {
      databases.open = open;
      const lock = tryToLock(replacementLockOf(path))!;
      windows.onSleep = () => {
        openWhileWaiting.push(windows.openPaths);
        lock.release();
      };
      return open(path, options);
    };
    await play(windows, create('a'));
    expect(openWhileWaiting).toEqual([[]]);
  });

  test('the file of a lock without an owner blocks nothing', async () => {
    const windows = new LikeWindows();
    await play(windows, init);
    writeFileSync(replacementLockOf(windows.file), '');
    await play(windows, create('a'));
    expect(readdirSync(dirname(windows.file))).toEqual(['cluster.db']);
  });
});

describe('a file that another program has open', () => {
  test('is replaced when a virus scanner closes it', async () => {
    const windows = new LikeWindows();
    await play(windows, init, create('a'));
    windows.onSleep = windows.keepOpen(windows.file);
    expect((await windows.run(`${init} --force`)).exitCode).toBe(0);
    expect(windows.refused).toEqual([windows.file]);
    expect((await windows.run(`${topics} --list`)).output).toBe('\n');
  });

  test('is opened again if SQLite could open it only for reading', async () => {
    const windows = new LikeWindows();
    await play(windows, init);
    const { databases } = currentHost();
    const { open } = databases;
    databases.open = (path, options) => open(path, { ...options, isReadOnly: true });
    windows.onSleep = () => (databases.open = open);
    expect(await play(windows, create('a'))).toBe('Created topic a.\n');
  });

  test.each([`${init} --force`, 'kafka-lab destroy --yes'])('stays after %s', async (command) => {
    const windows = new LikeWindows();
    await play(windows, init, create('a'));
    windows.keepOpen(windows.file);
    expect(await windows.run(command)).toEqual({
      output: `${windows.file} is open in another command or program. Close it, then try again\n`,
      exitCode: 1,
    });
    expect((await windows.run(`${topics} --list`)).output).toBe('a\n');
    expect(readdirSync(dirname(windows.file))).toEqual(['cluster.db']);
  });
});

test.each([
  [['export', 'C:\\실습\\a.klab', '--force'], 'export C:\\실습\\a.klab --force'],
  [['C:\\My Labs\\a (1).klab', 'a,b', "o'k"], `"C:\\My Labs\\a (1).klab" "a,b" "o'k"`],
  [["$it's", 'a b\\'], `'$it''s' 'a b\\'`],
])('a suggested command quotes %j for cmd and PowerShell', (words, line) => expect(windowsText(words)).toBe(line));

describe('names', () => {
  test.each(['C:\\Users\\김 민수\\.kafka-lab', '\\\\server\\share\\a.b', '..\\console.db', 'D:com10', '\\\\?\\C:\\a'])(
    'Windows allows %s',
    (path) => expect(isWindowsPath(path)).toBe(true),
  );

  test.each(['C:\\a\\CON', 'nul.db', 'aux\\a', 'lpt1.tar.gz', 'C:\\10:30.klab', 'a?', 'a.\\b', 'a ', 'a\tb'])(
    'Windows refuses %j',
    (path) => expect(isWindowsPath(path)).toBe(false),
  );

  test.each([
    'snapshot save con',
    'export 10:30.klab',
    'export a.',
    'lab new aux',
    'log --dir nul',
    'timeline --svg con.svg',
  ])('kafka-lab %s says why it fails', async (command) => {
    const windows = new LikeWindows();
    await play(windows, init);
    const { output, exitCode } = await windows.run(`kafka-lab ${command}`);
    expect(output).toMatch(/^[^\n]+ be written: Windows does not allow names such as CON[^\n]+\n$/);
    expect(exitCode).toBe(1);
    expect(readdirSync(windows.folder)).toEqual(['.kafka-lab']);
  });

  test('of snapshots are the same in upper and lower case', async () => {
    const windows = new LikeWindows();
    await play(windows, init, 'kafka-lab snapshot save healthy');
    expect((await windows.run('kafka-lab snapshot save Healthy')).output).toMatch(/^Snapshot healthy already exists/);
    expect((await windows.run('kafka-lab snapshot save Imported --force')).output).toMatch(/is reserved/);
  });
});
