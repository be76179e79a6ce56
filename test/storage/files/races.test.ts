import {
  existsSync,
  lutimesSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { tryToLock } from '../../../src/host/files/processLock';
import { inScratchFolder } from '../../../src/host/files/scratchFolder';
import { replaceText } from '../../../src/host/files/wholeText';
import { currentHost, useHost } from '../../../src/host/host';
import { removeIfExists } from '../../../src/host/node/removal';
import { processIdentity } from '../../../src/host/node/runningProcess';
import { installClusterFile } from '../../../src/storage/files/createCluster';
import { removeAbandonedDrafts } from '../../../src/storage/files/drafts';
import { saveSnapshot, snapshotsOf } from '../../../src/storage/files/snapshots';
import { addStepRun, resetStepRuns, stepRunsIn } from '../../../src/storage/files/stepRuns';
import { labFolder } from '../../../src/storage/locations/clusterPaths';
import { snapshotPathOf } from '../../../src/storage/store/snapshotPaths';
import { spawnSync } from '../../childProcess.mjs';
import { Sandbox } from '../../process/sandbox';
import { sqlitePackage } from '../../sqlitePackage.mjs';

const sandbox = new Sandbox();
beforeEach(() => void sandbox.run('kafka-lab init'));
afterEach(() => sandbox.remove());

/** No system gives a process such a high id. */
const endedId = 2 ** 30;

/**
 * Runs `command` once for each of its calls to the files or the processes. In each run, `otherCommand` acts before
 * another of these calls. Real processes hit such a moment only rarely.
 */
function interruptEverywhere({ prepare, command, otherCommand, check }) {
  const host = currentHost();
  for (let moment = 0; ; moment++) {
    let calls = 0;
    const interrupted = (part) =>
      new Proxy(part, {
        get(target, name) {
          if (typeof target[name] === 'function' && calls++ === moment) {
            useHost({ ...host, processes: { ...host.processes, ownId: process.ppid } });
            otherCommand();
            useHost(host);
          }
          return target[name];
        },
      });
    prepare();
    useHost({ ...host, files: interrupted(host.files), processes: interrupted(host.processes) });
    try {
      const result = command();
      if (calls <= moment) return expect(moment).toBeGreaterThan(1);
      check(result);
    } finally {
      useHost(host);
    }
  }
}

test('a cluster is created while the draft of another command disappears', () => {
  const bytes = readFileSync(sandbox.file);
  const otherDraft = join(sandbox.home, `.new-${endedId}`);
  interruptEverywhere({
    prepare() {
      removeIfExists(sandbox.file);
      writeFileSync(otherDraft, bytes);
    },
    command: () => installClusterFile(sandbox.file, (draft) => writeFileSync(draft, bytes), /* mayReplace */ false),
    otherCommand: () => removeIfExists(otherDraft),
    check: () => expect(readdirSync(sandbox.home)).toEqual(['cluster.db']),
  });
});

test('the snapshots are listed while another command deletes one', () => {
  saveSnapshot(sandbox.file, 'kept', Date.now);
  interruptEverywhere({
    prepare: () => saveSnapshot(sandbox.file, 'deleted', Date.now),
    command: () => snapshotsOf(sandbox.file).map(({ name }) => name),
    otherCommand: () => removeIfExists(snapshotPathOf(sandbox.file, 'deleted')),
    check: (names) => expect(names).toContain('kept'),
  });
});

test('two commands replace the same text', () => {
  const path = join(sandbox.home, 'progress');
  interruptEverywhere({
    prepare: () => writeFileSync(path, 'old'),
    command: () => replaceText(path, 'own'),
    otherCommand: () => replaceText(path, 'other'),
    check() {
      expect(readFileSync(path, 'utf8')).toBe('own');
      expect(readdirSync(sandbox.home).sort()).toEqual(['cluster.db', 'progress']);
    },
  });
});

test("replacing a text deletes a killed command's draft, and no file of the user", () => {
  const path = join(sandbox.home, 'server.properties');
  const neighbours = [`${path}.kafka-lab-new-${endedId}`, `${path}.new`];
  for (const each of neighbours) writeFileSync(each, 'node.id=2');
  replaceText(path, 'node.id=1');
  expect(neighbours.map(existsSync)).toEqual([false, true]);
});

test('a waiting command leaves a lock that has just passed from an ended command to a third one', () => {
  const host = currentHost();
  const path = join(sandbox.home, 'lock');
  const third = processIdentity(process.ppid);
  symlinkSync(processIdentity(endedId), path);
  const isRunning = (identity) => {
    removeIfExists(path);
    symlinkSync(third, path);
    return host.processes.isRunning(identity);
  };
  useHost({ ...host, processes: { ...host.processes, isRunning } });
  try {
    expect(tryToLock(path)).toBeUndefined();
  } finally {
    useHost(host);
  }
  expect(readlinkSync(path)).toBe(third);
});

test('only one of two waiters gets the lock of a killed command', () => {
  const path = join(sandbox.home, 'lock');
  const wait = () => tryToLock(path) ?? tryToLock(path);
  let otherLock: unknown;
  interruptEverywhere({
    prepare() {
      removeIfExists(path);
      symlinkSync(processIdentity(endedId), path);
    },
    command: wait,
    otherCommand() {
      otherLock = wait();
    },
    check: (lock) => expect([lock, otherLock].filter(Boolean)).toHaveLength(1),
  });
});

test('a waiter that was killed while it removed a lock does not block the next one', () => {
  const path = join(sandbox.home, 'lock');
  for (const link of [path, `${path}.removal`]) symlinkSync(processIdentity(endedId), link);
  (tryToLock(path) ?? tryToLock(path) ?? tryToLock(path))!.release();
  expect(readdirSync(sandbox.home)).toEqual(['cluster.db']);
});

test('a lab notes both of two commands that end at the same time', () => {
  const folder = labFolder(sandbox.home, 'lab');
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  const add = (name: string) => addStepRun(sandbox.home, 'lab', { words: [name], hasFailed: false });
  let isOtherWaiting = false;
  interruptEverywhere({
    prepare: () => resetStepRuns(folder),
    command: () => add('own'),
    otherCommand() {
      isOtherWaiting = readdirSync(folder).includes('step-runs.json.lock');
      if (!isOtherWaiting) add('other');
    },
    check() {
      if (isOtherWaiting) add('other');
      expect(
        stepRunsIn(folder)!
          .map(({ words }) => words[0])
          .sort(),
      ).toEqual(['other', 'own']);
    },
  });
});

test('the temporary files and the lock of another container stay until they are old', async () => {
  const writer = `${endedId}n1`;
  const [text, lock] = [join(sandbox.home, 'text'), join(sandbox.home, 'lock')];
  const folder = join(currentHost().user.tempFolder, `kafka-lab-race-${writer}-abcdef`);
  const drafts = [`${text}.kafka-lab-new-${writer}`, join(sandbox.home, `.new-${writer}`)];
  mkdirSync(folder);
  for (const draft of drafts) writeFileSync(draft, '');
  symlinkSync(`${processIdentity(endedId)} by ${writer}`, lock);
  const all = [folder, lock, ...drafts];
  const leftAfterCleaning = async () => {
    await inScratchFolder('race', async () => undefined);
    replaceText(text, '');
    removeAbandonedDrafts(sandbox.home);
    tryToLock(lock);
    return all.filter((path) => currentHost().files.entryIfExists(path));
  };
  expect(await leftAfterCleaning()).toEqual(all);
  for (const path of all) lutimesSync(path, 0, 0);
  expect(await leftAfterCleaning()).toEqual([]);
});

test("an open cluster stays locked, however its process reads the cluster's file", () => {
  const { databases, files } = currentHost();
  const takeFile = `new (require('${sqlitePackage}'))(process.argv[1], { timeout: 0 })
    .exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE')`;
  const errorOfOther = () => spawnSync(process.execPath, ['-e', takeFile, sandbox.file], { encoding: 'utf8' }).stderr;
  const db = databases.open(sandbox.file);
  db.pragma('user_version');
  saveSnapshot(sandbox.file, 'a', Date.now);
  const copy = join(sandbox.home, 'copy');
  files.copy(sandbox.file, copy);
  expect(readFileSync(copy).equals(files.read(sandbox.file))).toBe(true);
  expect(files.readText(sandbox.file)).toMatch(/^SQLite format/);
  expect(errorOfOther()).toContain('SQLITE_BUSY');
  db.close();
  expect(errorOfOther()).toBe('');
});
