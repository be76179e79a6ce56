import { existsSync, readdirSync, rmSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readCall } from '../../../src/cli/readCall';
import { answerCall, runAsProgram, runCaptured } from '../../../src/entry/commands';
import { Sandbox as LabSandbox } from '../../../src/features/course/labs/running/sandbox';
import { createTestCluster } from '../../../src/features/waysIn/api/testCluster';
import { currentHost, fileSystem, useHost } from '../../../src/host/host';
import { currentCommand, innerInvocation, runWithInvocation } from '../../../src/host/process/commandState';
import { Output } from '../../../src/host/terminal/output';
import { closeSessionsOf, openSession, withSession } from '../../../src/storage/sessions/openSessions';
import { peekAtCluster } from '../../../src/storage/sessions/peekAtCluster';
import { KeptFile } from '../../../src/storage/store/keptFile';
import { memoryStorage } from '../../host/contract/hosts';
import { projectFolder, Sandbox } from '../../process/sandbox';
import { LikeWindows } from '../files/likeWindows';

const topics = 'kafka-topics --bootstrap-server localhost:9092';
const create = (name: string) => `${topics} --create --topic ${name} >/dev/null`;
const list = `${topics} --list`;
const init = 'kafka-lab init --seed 7 --clock script >/dev/null';
const output = new Output(() => undefined);
const namesIn = (view) => view.topics().map(({ name }) => name);

/** Records the connections to files that the host opens from now on. */
function watchConnections() {
  const opened: { path: string; isOpen: boolean; prepared: string[] }[] = [];
  const { databases } = currentHost();
  const open = databases.open.bind(databases);
  const spy = vi.spyOn(databases, 'open').mockImplementation((path, options) => {
    const [db, entry] = [open(path, options), { path, isOpen: true, prepared: [] as string[] }];
    const [close, prepare] = [db.close.bind(db), db.prepare.bind(db)];
    opened.push(entry);
    db.close = () => {
      close();
      entry.isOpen = false;
    };
    db.prepare = (sql) => {
      entry.prepared.push(sql);
      return prepare(sql);
    };
    return db;
  });
  onTestFinished(() => spy.mockRestore());
  return opened;
}

async function useFilesOfPage(): Promise<void> {
  const host = currentHost();
  const { files, databases, folder } = await memoryStorage();
  useHost({
    ...host,
    files,
    databases,
    user: { id: undefined, name: 'learner', homeFolder: folder, tempFolder: folder },
  });
  onTestFinished(() => useHost(host));
}

const systems = { Node: () => undefined, Windows: () => new LikeWindows(), 'the page': useFilesOfPage };

type Run = (script: string) => Promise<string>;

const labHost = {
  runCall: answerCall,
  invocation: currentCommand(),
  readCall,
  withCluster: (path, action) => withSession(path, { invocation: currentCommand(), output }, action),
  wallClock: Date.now,
  packageFolder: projectFolder,
};

const inLab = (action: (run: Run, sandbox: LabSandbox) => Promise<void>) =>
  LabSandbox.use(labHost, async (sandbox) => {
    await sandbox.run(init);
    await action(async (script) => (await sandbox.run(script)).output, sandbox);
  });

const newCluster = () =>
  createTestCluster({ runCaptured, runAsProgram }, { seed: 7, clock: 'script' }, () => undefined);

async function inCreateCluster(action: (run: Run) => Promise<void>): Promise<void> {
  const cluster = await newCluster();
  try {
    await action(async (script) => {
      const { stdout, stderr, exitCode } = await cluster.shell(script);
      return exitCode === 0 ? stdout : stdout + stderr;
    });
  } finally {
    await cluster.close();
  }
}

describe.each([
  ["a lab's sandbox", 'Node', inLab],
  ["a lab's sandbox", 'Windows', inLab],
  ["a lab's sandbox", 'the page', inLab],
  ['createCluster', 'Node', inCreateCluster],
  ['createCluster', 'Windows', inCreateCluster],
])('%s with the files of %s', (_, system, inCluster) => {
  test('opens the file once, prepares each statement once, and frees the file at its end', async () => {
    await systems[system]();
    const opened = watchConnections();
    await inCluster(async (run) => {
      opened.splice(0, opened.length, ...opened.filter(({ isOpen }) => isOpen));
      for (const name of ['a', 'b']) await run(`${create(name)}; kafka-lab broker list; kafka-lab events`);
      expect(await run(list)).toBe('a\nb\n');
      expect(opened).toMatchObject([{ isOpen: true }]);
      expect(opened[0]!.prepared).toEqual([...new Set(opened[0]!.prepared)]);
    });
    expect(opened.filter(({ isOpen }) => isOpen)).toEqual([]);
  });

  test.each([
    ['undo', 'kafka-lab undo', 'a\n'],
    ['reset', 'kafka-lab reset --yes', '\n'],
    ['import', 'kafka-lab import a.db --force', 'a\n'],
    ['a deleted folder', `rm -r .kafka-lab/*; ${init}; ${create('c')}`, 'c\n'],
    ['a copy over the file', 'cp copy.db .kafka-lab/cluster.db', 'a\n'],
  ])('sees %s at once', async (_name, change, left) => {
    await systems[system]();
    await inCluster(async (run) => {
      await run(`${create('a')}; cp .kafka-lab/cluster.db copy.db; kafka-lab export a.db`);
      expect(await run(`${create('b')}; ${list}`)).toBe('a\nb\n');
      expect(await run(`{ ${change}; } >/dev/null && ${list}`)).toBe(left);
    });
  });

  test('shows no journal to a script, and runs the tools of a pipeline together', async () => {
    await systems[system]();
    await inCluster(async (run) => {
      const [producer, consumer] = ['producer', 'consumer'].map(
        (kind) => `kafka-console-${kind} --bootstrap-server localhost:9092 --topic`,
      );
      const first = '--from-beginning --max-messages 1 2>/dev/null';
      await run(`${create('a')}; ${create('b')}; echo x | ${producer} a; ${consumer} a ${first} | ${producer} b`);
      expect(await run(`${consumer} b ${first}; ls .kafka-lab | grep cluster`)).toBe('x\ncluster.db\n');
    });
  });
});

test.each(Object.keys(systems))('a sandbox returns to a checkpoint with the files of %s', async (system) => {
  await systems[system]();
  await inLab(async (run, sandbox) => {
    await run(create('a'));
    const restore = sandbox.checkpoint('start');
    await run(create('b'));
    restore();
    expect(sandbox.read(namesIn)).toEqual(['a']);
    await run('rm -r .kafka-lab');
    expect(fileSystem().exists(sandbox.cluster)).toBe(false);
    expect(await run('kafka-lab status')).toContain('kafka-lab init');
  });
});

test('cluster.run keeps the file also for kafka-lab, and close removes it on Windows', async () => {
  const windows = new LikeWindows();
  const cluster = await newCluster();
  await cluster.run(`${topics} --create --topic a`);
  const opened = watchConnections();
  await cluster.run('kafka-lab undo');
  expect(await cluster.run(list)).toMatchObject({ stdout: '\n', exitCode: 0 });
  expect(opened).toEqual([]);
  await cluster.close();
  expect([windows.refused, windows.openPaths, readdirSync(windows.tempFolder)]).toEqual([[], [], []]);
});

describe('a kept file', () => {
  function keptCluster() {
    const other = new Sandbox();
    other.run('kafka-lab init --seed 7 --clock script');
    const kept = new KeptFile(other.file);
    kept.keep();
    onTestFinished(() => {
      kept.close();
      other.remove();
    });
    const names = () => peekAtCluster(other.file, namesIn);
    expect(names()).toEqual([]);
    return { other, kept, names };
  }

  test('shows the change and the undo of another process', () => {
    const { other, names } = keptCluster();
    other.run(`${topics} --create --topic a`);
    expect(names()).toEqual(['a']);
    other.run('kafka-lab undo');
    expect(names()).toEqual([]);
  });

  test('shows that another process has deleted its folder, and has made a new cluster there', () => {
    const { other, names } = keptCluster();
    rmSync(other.home, { recursive: true });
    other.run('kafka-lab init');
    other.run(`${topics} --create --topic new`);
    expect(names()).toEqual(['new']);
    rmSync(other.home, { recursive: true });
    expect(names).toThrow(/cluster/);
  });

  test('shows that another program has overwritten it', () => {
    const { other, names } = keptCluster();
    other.shell('cp home/cluster.db copy.db');
    other.run(`${topics} --create --topic a`);
    expect(names()).toEqual(['a']);
    other.shell('cp copy.db home/cluster.db');
    expect(names()).toEqual([]);
  });

  test('can be replaced by another process after close', () => {
    const { other, kept } = keptCluster();
    kept.close();
    expect(existsSync(`${other.file}-wal`)).toBe(false);
    expect(other.run('kafka-lab reset --yes').exitCode).toBe(0);
  });

  test('is taken from a killed command', () => {
    const { other, names } = keptCluster();
    const killed = innerInvocation({ folder: other.folder, environment: {}, ownsProcess: false });
    const session = runWithInvocation(killed, () => openSession(other.file, { invocation: killed, output }));
    closeSessionsOf((command) => command === killed);
    expect(() => session.read(namesIn)).toThrow(/not open/);
    expect(names()).toEqual([]);
  });
});
