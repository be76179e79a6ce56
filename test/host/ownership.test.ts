import { chmodSync, chownSync, lchownSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { english } from '../../src/base/text/phrase';
import { shellQuote } from '../../src/base/text/shell';
import { type ProcessUser, whyCommandsUntrusted, whyUntrusted } from '../../src/host/files/ownership';
import { currentHost, useHost } from '../../src/host/host';
import { currentCommand, runWithInvocation } from '../../src/host/process/commandState';
import { installClusterFile } from '../../src/storage/files/createCluster';

const isRoot = process.getuid!() === 0;
/** The owner of the test files. Everybody trusts root's files, so as root the tests give them to another user. */
const owner = isRoot ? 4321 : process.getuid!();
const stranger: ProcessUser = { uid: owner + 1, trustedPaths: [] };
const me: ProcessUser = { uid: owner, trustedPaths: [] };

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "kafka-lab-it's-"));
  if (isRoot) chownSync(folder, owner, owner + 1);
});
afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

describe('a folder', () => {
  test('of the current user is accepted, and so is a missing one', () => {
    expect(whyUntrusted(folder, me)).toBeUndefined();
    expect(whyUntrusted(join(folder, 'nothing'), stranger)).toBeUndefined();
  });

  test('of another user is refused, in one line that tells how to trust it', () => {
    const reason = english(whyUntrusted(folder, stranger)!);
    expect(reason).toContain(`${folder} belongs to another user (uid ${owner})`);
    expect(reason).toContain(`export KAFKA_LAB_TRUST='${folder.replace("'", String.raw`'\''`)}'`);
    expect(reason).not.toContain('\n');
  });

  test('of root is accepted, and so is that of the user who became root with sudo', () => {
    expect(whyUntrusted('/', stranger)).toBeUndefined();
    expect(english(whyUntrusted(folder, { uid: 0, trustedPaths: [] })!)).toContain('another user');
    expect(whyUntrusted(folder, { uid: 0, sudoUid: owner, trustedPaths: [] })).toBeUndefined();
  });

  test('that everybody or a shared group can write to is refused', () => {
    chmodSync(folder, 0o777);
    expect(english(whyUntrusted(folder, me)!)).toContain('chmod go-w');
    chmodSync(folder, 0o775);
    const reason = english(whyUntrusted(folder, me)!);
    if (isRoot) expect(reason).toContain('other users can write to it');
  });

  test.runIf(isRoot)("that only its owner's private group can write to is accepted", () => {
    chownSync(folder, owner, owner);
    chmodSync(folder, 0o2775);
    expect(whyUntrusted(folder, me)).toBeUndefined();
    chmodSync(folder, 0o777);
    expect(english(whyUntrusted(folder, me)!)).toContain('chmod go-w');
  });

  test('where other users can only add files, like /tmp, is accepted, but not a file with these rights', () => {
    chmodSync(folder, 0o1777);
    expect(whyUntrusted(folder, me)).toBeUndefined();
    const file = join(folder, 'file');
    writeFileSync(file, '');
    chmodSync(file, 0o1666);
    expect(english(whyUntrusted(file, me)!)).toContain('chmod go-w');
  });

  test('is accepted if the user trusts it or a folder above it', () => {
    for (const trusted of [folder, tmpdir(), '/'])
      expect(whyUntrusted(folder, { ...stranger, trustedPaths: [trusted] })).toBeUndefined();
    expect(english(whyUntrusted(folder, { ...stranger, trustedPaths: [`${folder}-2`, `${folder}/below`] })!)).toContain(
      'another user',
    );
  });
});

test('a folder for PATH is refused if other users can add files to it, or replace it or a folder above it', () => {
  const commands = join(folder, 'a', 'path');
  mkdirSync(commands, { recursive: true, mode: 0o755 });
  if (isRoot) for (const each of [join(folder, 'a'), commands]) chownSync(each, owner, owner + 1);
  expect(whyCommandsUntrusted(commands, me)).toBeUndefined();
  chmodSync(join(folder, 'a'), 0o777);
  expect(english(whyCommandsUntrusted(commands, me)!)).toContain(`${join(folder, 'a')} is not used`);
  chmodSync(join(folder, 'a'), 0o1777);
  expect(whyCommandsUntrusted(commands, me)).toBeUndefined();
  chmodSync(commands, 0o1777);
  expect(english(whyCommandsUntrusted(commands, me)!)).toContain(`${commands} is not used`);
  expect(whyCommandsUntrusted(commands, { ...me, trustedPaths: [folder] })).toBeUndefined();
});

test.runIf(isRoot)('a symbolic link of another user is refused', () => {
  const link = join(folder, 'link');
  symlinkSync('/', link);
  expect(whyUntrusted(link, me)).toBeUndefined();
  lchownSync(link, owner + 1, 0);
  expect(english(whyUntrusted(link, me)!)).toContain('another user');
});

test.each([
  ['mode 777', { mode: 0o40777 }],
  ['another owner', { uid: owner + 1 }],
])('on a mount that shows %s, no cluster is created, and the advice works', (_, shown) => {
  const host = currentHost();
  onTestFinished(() => useHost(host));
  const entryIfExists = (path: string) => {
    const entry = host.files.entryIfExists(path);
    return entry && Object.assign(entry, shown);
  };
  useHost({ ...host, files: { ...host.files, entryIfExists, showsTrueModes: true } });
  const home = join(folder, '.kafka-lab');
  const create = () => installClusterFile(join(home, 'labs/a/cluster.db'), (draft) => writeFileSync(draft, ''), false);
  expect(create).toThrow(`on another disk, or if you trust it: export KAFKA_LAB_TRUST=${shellQuote(home)}`);
  expect(host.files.list(folder)).toEqual([]);
  runWithInvocation({ ...currentCommand(), environment: { KAFKA_LAB_TRUST: home } }, create);
  expect(host.files.list(join(home, 'labs/a'))).toEqual(['cluster.db']);
});
