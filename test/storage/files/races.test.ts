import { existsSync, readdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { tryToLock } from '../../../src/host/files/processLock';
import { replaceText } from '../../../src/host/files/wholeText';
import { currentHost, useHost } from '../../../src/host/host';
import { removeIfExists } from '../../../src/host/node/removal';
import { processIdentity } from '../../../src/host/node/runningProcess';
import { installClusterFile } from '../../../src/storage/files/createCluster';
import { saveSnapshot, snapshotsOf } from '../../../src/storage/files/snapshots';
import { snapshotPathOf } from '../../../src/storage/store/snapshotPaths';
import { Sandbox } from '../../process/sandbox';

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
