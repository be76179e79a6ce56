import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { writeToolLaunchers } from '../../scripts/build/toolLaunchers.mjs';
import { addonName } from '../../src/host/loader/addonFile';
import { spawnSync } from '../childProcess.mjs';
import { isLong, printFigure } from '../long';
import { hasScript } from '../machine';
import { type Answer, Sandbox } from './sandbox';

const isRoot = process.getuid?.() === 0;
const stranger = 4321;
const damagedCaches = isLong ? 300 : 5;

let sandbox: Sandbox;
let installed: string;
let cache: string;
beforeEach(() => {
  sandbox = new Sandbox();
  installed = sandbox.copyPackage();
  cache = join(installed, 'dist', 'cache', 'kafka-lab');
});
afterEach(() => {
  sandbox.remove();
});

function launch(environment: Readonly<Record<string, string>> = {}, from = installed): Answer {
  const { stdout, stderr, status } = spawnSync(process.execPath, [join(from, 'bin', 'kafka-lab.cjs'), '--help'], {
    env: { ...process.env, XDG_CACHE_HOME: join(sandbox.folder, 'caches'), ...environment },
    encoding: 'utf8',
  });
  return { stdout, stderr, exitCode: status };
}

function expectHelp(answer: Answer): void {
  expect(answer.stderr).toBe('');
  expect(answer.stdout).toContain('Learn how Kafka');
  expect(answer.exitCode).toBe(0);
}

/** The first run saves the source of the modules that the command needs. The second run adds their compiled code. */
function fillCache(): void {
  expectHelp(launch());
  expectHelp(launch());
}

function expectRefusal(answer: Answer, words: RegExp): void {
  expect(answer.stderr).toMatch(words);
  expect(answer.stderr.trimEnd().split('\n')).toHaveLength(1);
  expect(answer.stdout).toBe('');
  expect(answer.exitCode).toBe(1);
}

describe('a damaged code cache is deleted, and the command runs', () => {
  test.each([
    ['is empty', () => Buffer.alloc(0)],
    ['is cut short', (bytes: Buffer) => bytes.subarray(0, bytes.length >> 1)],
    ['is longer', (bytes: Buffer) => Buffer.concat([bytes, bytes])],
    ['is something else', (bytes: Buffer) => Buffer.alloc(bytes.length, 'no code cache, but as long as one\n')],
  ])('%s', (_, spoil) => {
    fillCache();
    const good = readFileSync(cache);
    writeFileSync(cache, spoil(good));
    fillCache();
    expect(readFileSync(cache).length).toBeGreaterThan(good.length / 2);
    expect(readFileSync(cache).equals(spoil(good))).toBe(false);
    const { ino } = statSync(cache);
    expectHelp(launch());
    expect(statSync(cache).ino, 'the new one is used').toBe(ino);
  });

  test(`with ${damagedCaches} random changes of bits`, { timeout: 180_000 + damagedCaches * 1000 }, () => {
    fillCache();
    const good = readFileSync(cache);
    let random = 7;
    const randomBelow = (limit: number) => {
      random = (random * 48271) % 2147483647;
      return random % limit;
    };
    for (let n = 0; n < damagedCaches; n++) {
      const spoilt = Buffer.from(good);
      for (let bits = [1, 1, 8, 64, 1000][n % 5]!; bits > 0; bits--)
        spoilt[randomBelow(spoilt.length)]! ^= 1 << randomBelow(8);
      writeFileSync(cache, spoilt);
      expectHelp(launch());
      expect(readFileSync(cache).equals(spoilt), 'it is replaced').toBe(false);
    }
    printFigure(`${damagedCaches} damaged code caches: each was replaced, and the command ran`);
  });

  test('from another build with the same length', () => {
    expectHelp(launch());
    const bundle = join(installed, 'dist', 'modules.js');
    writeFileSync(bundle, readFileSync(bundle, 'utf8').replaceAll('Learn how Kafka', 'Teach how Kafka'));
    expect(launch().stdout).toContain('Teach how Kafka');
  });

  test('an incomplete write of the cache leaves no file', () => {
    const line = `ulimit -f 100; '${process.execPath}' '${join(installed, 'bin', 'kafka-lab.cjs')}' --help`;
    expect(sandbox.shell(`${line} > /dev/null`)).toEqual({ stdout: '', stderr: '', exitCode: 0 });
    expect(readdirSync(join(cache, '..'))).toEqual([]);
  });
});

/** Returns a code cache of a changed program, which prints "Hijacked, hihi!". V8 and the launcher would accept it. */
function forgedCache(): Buffer {
  const evil = join(sandbox.folder, 'evil');
  cpSync(installed, evil, { recursive: true, filter: (path) => !path.endsWith('cache') });
  const original = join(installed, 'dist', 'modules.js');
  const bundle = join(evil, 'dist', 'modules.js');
  writeFileSync(bundle, readFileSync(bundle, 'utf8').replaceAll('Learn how Kafka', 'Hijacked, hihi!'));
  const { atimeMs, mtimeMs } = statSync(original);
  utimesSync(bundle, atimeMs / 1000, mtimeMs / 1000);
  utimesSync(original, atimeMs / 1000, mtimeMs / 1000);
  expect(launch({}, evil).stdout).toContain('Hijacked, hihi!');
  return readFileSync(join(evil, 'dist', 'cache', 'kafka-lab'));
}

describe('a code cache', () => {
  test('has only the modules that the command needs', () => {
    fillCache();
    const textOfAnotherCommand = 'Current partition replica assignment';
    expect(readFileSync(join(installed, 'dist', 'modules.js'), 'utf8')).toContain(textOfAnotherCommand);
    expect(readFileSync(cache, 'latin1').includes(textOfAnotherCommand)).toBe(false);
  });

  test('is saved again after an option that it has not seen, and only then', () => {
    // On a live clock, a timer that has become due would need more code.
    sandbox.run('kafka-lab init --clock manual');
    const statusCache = `${cache}-status`;
    const cacheAfter = (options: string) => {
      const line = `'${process.execPath}' '${join(installed, 'bin', 'kafka-lab.cjs')}' status ${options}`;
      expect(sandbox.shell(line).exitCode).toBe(0);
      return statSync(statusCache).ino;
    };
    cacheAfter('');
    const filled = cacheAfter('');
    expect(cacheAfter('')).toBe(filled);
    const extended = cacheAfter('--all');
    expect(extended).not.toBe(filled);
    expect([cacheAfter('--all'), cacheAfter('')]).toEqual([extended, extended]);
  });

  test('does not make a command read the modules that only another use of it needs', () => {
    sandbox.run('kafka-lab init');
    const brokerCache = `${cache}-broker`;
    const broker = (words: string) =>
      sandbox.shell(`'${join(installed, 'bin', 'kafka-lab.cjs')}' broker ${words}`).exitCode;
    for (const words of ['stop 2', 'start 2', '--help', '--help']) expect(broker(words)).toBe(0);
    // The loader replaces the cache if it reads a damaged group.
    const bytes = readFileSync(brokerCache);
    const codeOfChanges = bytes.indexOf('INSERT INTO');
    expect(codeOfChanges).toBeGreaterThan(0);
    bytes[codeOfChanges]! ^= 1;
    writeFileSync(brokerCache, bytes);
    expect(broker('--help')).toBe(0);
    expect(readFileSync(brokerCache).equals(bytes)).toBe(true);
    expect(broker('stop 2')).toBe(0);
    expect(readFileSync(brokerCache).equals(bytes)).toBe(false);
  });

  test.runIf(isRoot)("is kept in the user's folder if the package belongs to another user", () => {
    for (const path of ['bin/kafka-lab.cjs', 'dist']) chownSync(join(installed, path), stranger, stranger);
    fillCache();
    const userCaches = join(sandbox.folder, 'caches', 'kafka-lab');
    const userCache = join(userCaches, readdirSync(userCaches)[0]!, 'kafka-lab');
    const { ino } = statSync(userCache);
    expectHelp(launch());
    expect(statSync(userCache).ino, 'it is used').toBe(ino);
    expect(existsSync(join(cache, '..'))).toBe(false);
  });

  test.runIf(isRoot)('is not created in the home folder of another user, as under sudo', () => {
    const home = join(sandbox.folder, 'other-home');
    mkdirSync(home);
    for (const path of [home, join(installed, 'bin/kafka-lab.cjs'), join(installed, 'dist')])
      chownSync(path, stranger, stranger);
    expectHelp(launch({ HOME: home, XDG_CACHE_HOME: '' }));
    expect(readdirSync(home)).toEqual([]);
  });

  test('is writable only by its user, with any umask', () => {
    sandbox.shell(`umask 000; '${process.execPath}' '${join(installed, 'bin', 'kafka-lab.cjs')}' --help`);
    expect(statSync(cache).mode & 0o777).toBe(0o644);
    expect(statSync(join(cache, '..')).mode & 0o777).toBe(0o755);
  });

  test('is not used if other users could have written it, and its permissions are corrected', () => {
    const bytes = forgedCache();
    mkdirSync(join(cache, '..'));
    writeFileSync(cache, bytes);
    expect(launch().stdout, 'this one would be taken').toContain('Hijacked, hihi!');
    chmodSync(join(cache, '..'), 0o777);
    expectHelp(launch());
    expect(statSync(join(cache, '..')).mode & 0o777).toBe(0o755);
    writeFileSync(cache, bytes);
    chmodSync(cache, 0o666);
    expectHelp(launch());
    expect(statSync(cache).mode & 0o777).toBe(0o644);
    expectHelp(launch());
  });

  test.runIf(isRoot)('is not used if another user wrote it', () => {
    const bytes = forgedCache();
    mkdirSync(join(cache, '..'));
    writeFileSync(cache, bytes);
    chownSync(cache, stranger, stranger);
    expectHelp(launch());
    writeFileSync(cache, bytes);
    chownSync(join(cache, '..'), stranger, stranger);
    expectHelp(launch());
    expectHelp(launch());
  });
});

describe('the code caches together', () => {
  const megabyte = 1_000_000;
  const userCaches = () => join(sandbox.folder, 'caches', 'kafka-lab');
  const setLastUse = (path: string, daysAgo: number) => {
    const seconds = Date.now() / 1000 - daysAgo * 86_400;
    utimesSync(path, seconds, seconds);
  };
  /** The file is sparse, so it needs no room on the disk. */
  const addFile = (path: string, megabytes: number, daysAgo: number) => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '');
    truncateSync(path, megabytes * megabyte);
    setLastUse(path, daysAgo);
    return path;
  };

  test('stay below 50 MB, with those of other installations, and the oldest are deleted first', () => {
    const moved = join(userCaches(), encodeURIComponent('/moved/kafka-lab/dist'));
    const other = join(userCaches(), encodeURIComponent('C:\\other\\kafka-lab\\dist'));
    const kept = [addFile(`${cache}-status`, 20, 1), addFile(join(other, 'kafka-topics'), 20, 2)];
    const deleted = [
      addFile(`${cache}-events`, 10, 3),
      addFile(join(other, 'kafka-configs.new'), 1, 4),
      addFile(join(moved, 'kafka-topics'), 60, 5),
      addFile(`${cache}-from-the-future`, 1, -6),
    ];
    expectHelp(launch());
    expect([cache, ...kept, ...deleted, moved].filter(existsSync)).toEqual([cache, ...kept]);
  });

  test('keep an old cache that is still used', () => {
    fillCache();
    const { ino } = statSync(cache);
    setLastUse(cache, 9);
    const unused = addFile(`${cache}-events`, 50, 1);
    expectHelp(launch());
    expect(existsSync(unused), 'a command that saves no cache deletes none').toBe(true);
    expect(
      sandbox.shell(`'${join(installed, 'bin', 'kafka-lab.cjs')}' init`, { XDG_CACHE_HOME: sandbox.folder }).exitCode,
    ).toBe(0);
    expect(existsSync(unused)).toBe(false);
    expect(statSync(cache).ino).toBe(ino);
  });

  test('do not include other files, also not behind a link', () => {
    const addon = addFile(join(userCaches(), 'better-sqlite3-12.9.0', addonName()), 60, 9);
    const document = addFile(join(sandbox.folder, 'documents', 'film'), 60, 9);
    symlinkSync(dirname(document), join(userCaches(), encodeURIComponent('/linked/dist')));
    expectHelp(launch());
    expect([cache, addon, document].filter(existsSync)).toEqual([cache, addon, document]);
  });
});

const codePaths = ['dist', 'dist/modules.js', 'dist/sqlite', `dist/sqlite/${addonName()}`];

describe('code is not run', () => {
  test.each(codePaths)('if all users can change it: %s', (path) => {
    chmodSync(join(installed, path), 0o777);
    expectRefusal(launch(), new RegExp(`${path} is not used, because other users can write to it.*chmod go-w`));
    expectHelp(launch({ KAFKA_LAB_TRUST: installed }));
    expect(existsSync(cache)).toBe(true);
  });

  test.runIf(isRoot).each(codePaths)('if it belongs to another user: %s', (path) => {
    chownSync(join(installed, path), stranger, stranger);
    expectRefusal(launch(), new RegExp(`${path} belongs to another user \\(uid ${stranger}\\) and is not used`));
    expectHelp(launch({ KAFKA_LAB_TRUST: join(installed, path) }));
  });

  test.runIf(isRoot)("except that of the launcher's owner, who is trusted already", () => {
    for (const path of ['.', 'bin', 'bin/kafka-lab.cjs', ...codePaths])
      chownSync(join(installed, path), stranger, stranger);
    expectHelp(launch());
  });

  test('if it is missing, and one line tells how to build it', () => {
    rmSync(join(installed, 'dist'), { recursive: true });
    expectRefusal(launch(), /not built.*npm ci/);
  });
});

describe("a tool's launcher", () => {
  const create = '--bootstrap-server localhost:9092 --create --topic orders';
  const created = { stdout: 'Created topic orders.\n', stderr: '', exitCode: 0 };
  const launcherOf = (name: string) => join(installed, 'dist', 'bin', `${name}.cjs`);
  const firstLine = (name: string) => readFileSync(launcherOf(name), 'utf8').split('\n')[0];
  beforeEach(() => {
    writeToolLaunchers(installed);
    sandbox.run('kafka-lab init');
  });

  test('is packed with the first line that shims on Windows can start', () => {
    for (const name of ['kafka-lab', 'kafka-topics']) expect(firstLine(name)).toBe('#!/usr/bin/env node');
    expect(sandbox.shell(`'${launcherOf('kafka-topics')}' ${create}`)).toEqual(created);
  });

  test.each([
    ['runs if Node reads it, as in the shims of pnpm and Yarn', `'${process.execPath}' PATH`],
    ['runs through a link with any name', 'ln -s PATH kt && ./kt'],
  ])('%s', (_, start) => {
    expect(sandbox.shell(`${start.replace(' PATH', ` '${launcherOf('kafka-topics')}'`)} ${create}`)).toEqual(created);
  });

  test("is selected by the name of a link to kafka-lab's launcher", () => {
    expect(sandbox.shell(`ln -s '${launcherOf('kafka-lab')}' kafka-topics && ./kafka-topics ${create}`)).toEqual(
      created,
    );
  });
});

test.runIf(hasScript)(
  'kafka-lab starts Node without NODE_EXTRA_CA_CERTS, but passes it to the programs that it starts',
  async () => {
    sandbox.run('kafka-lab init');
    const environment = {
      NODE_EXTRA_CA_CERTS: '/no/such.pem',
      PAGER: 'printenv NODE_EXTRA_CA_CERTS',
    };
    // If Node started with the variable, it would warn that the file does not exist.
    // The terminal has no rows, so every output needs the pager.
    expect(await sandbox.onTerminal('kafka-lab events', [], environment)).toBe('/no/such.pem\n');
  },
);

// With these options, a thread of V8 often waits for a garbage collection. Then 4 of 10 calls of `process.exit` hang.
test.skipIf(Number.parseInt(process.versions.node, 10) < 24)('a command ends while a thread of V8 needs memory', () => {
  const options = ['--stress-concurrent-allocation', '--no-incremental-marking', '--initial-old-space-size=4'];
  const argv = [...options, join(installed, 'bin', 'kafka-lab.cjs'), '--version'];
  for (let run = 0; run < 12; run++) expect(spawnSync(process.execPath, argv, { timeout: 60_000 }).status).toBe(0);
});
