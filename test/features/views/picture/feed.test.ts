import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import {
  type ClusterAccess,
  type FeedOwner,
  PictureFeed,
  type PictureUpdate,
} from '../../../../src/features/views/picture/feed';
import { nothingReceived, sceneAt, withUpdate } from '../../../../src/features/views/picture/page/story';
import { currentHost, useHost } from '../../../../src/host/host';
import { innerInvocation, runWithInvocation } from '../../../../src/host/process/commandState';
import { currentPaths } from '../../../../src/storage/locations/clusterPaths';
import { withSession } from '../../../../src/storage/sessions/openSessions';
import { plainCommand } from '../../../cli/plainCommand';
import { projectFolder, Sandbox } from '../../../process/sandbox';

let sandbox: Sandbox;
let updates: PictureUpdate[];
let stopFeed: () => Promise<void>;

function withAccess<T>(work: (access: ClusterAccess) => T): T {
  const place = { folder: sandbox.folder, environment: { KAFKA_LAB_HOME: sandbox.home }, ownsProcess: false };
  return runWithInvocation(innerInvocation(place), () =>
    work({ path: currentPaths.path, withCluster: (path, action) => withSession(path, plainCommand().streams, action) }),
  );
}

function startFeed(settings: Partial<FeedOwner> = {}): PictureFeed {
  let isStopped = false;
  const feed = new PictureFeed({
    packageFolder: projectFolder,
    translate: english,
    wallClock: Date.now,
    pause: async () => setTimeout(1, isStopped ? 'interrupted' : 'slept'),
    runSlice: async (work) => withAccess(work),
    send: (update) => updates.push(update),
    ...settings,
  });
  const running = feed.run();
  stopFeed = () => {
    isStopped = true;
    return running;
  };
  return feed;
}

const received = () => updates.reduce(withUpdate, nothingReceived);
const present = () => {
  const now = received().present;
  return now?.kind === 'cluster' ? now.scene : undefined;
};
const lastCause = () => received().story.frames.at(-1)?.why;
const soon = (check: () => void) => vi.waitFor(check, { timeout: 120_000, interval: 5 });

/** Each look at this clock takes longer than a slice may take. */
function slowClock(): () => number {
  let nowMs = 0;
  return () => {
    nowMs += 100;
    return nowMs;
  };
}

beforeEach(() => {
  sandbox = new Sandbox();
  updates = [];
  sandbox.run('kafka-lab init --seed 7');
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic own --replica-assignment 1:2,2:3');
});

afterEach(async () => {
  await stopFeed();
  sandbox.remove();
});

test('the feed changes to the cluster of a lab, and back', async () => {
  startFeed();
  const topics = () => present()?.partitions.map(({ topic }) => topic);
  await soon(() => expect(topics()).toEqual(['own', 'own']));
  expect(sandbox.run('kafka-lab lab start 1').exitCode).toBe(0);
  await soon(() => expect(JSON.stringify(received())).not.toContain('"own"'));
  expect(present()).toBeDefined();
  sandbox.run('kafka-lab lab quit');
  await soon(() => expect(topics()).toEqual(['own', 'own']));
});

test("the picture never has a lab's present together with the past of the user's own cluster", async () => {
  startFeed({ wallClock: slowClock() });
  await soon(() => expect(lastCause()).toContain('--topic own'));
  const before = updates.length;
  sandbox.run('kafka-lab lab start 1');
  await soon(() => expect(present()?.partitions).toEqual([]));
  const change = updates.findIndex(({ name }, index) => index >= before && name === 'present');
  expect(updates.slice(0, change + 1).reduce(withUpdate, nothingReceived).story.frames).toEqual([]);
});

test('the feed sends nothing about the cluster of a drill until the drill ends', async () => {
  startFeed();
  await soon(() => expect(lastCause()).toContain('--topic own'));
  updates.length = 0;
  expect(sandbox.run('kafka-lab drill start 1 --seed 1').exitCode).toBe(0);
  await soon(() => expect(updates).not.toEqual([]));
  sandbox.run('kafka-lab clock advance 1m');
  await stopFeed();
  expect(updates).toEqual([{ name: 'present', data: { kind: 'drill' } }]);

  startFeed();
  expect(sandbox.run('kafka-lab drill finish --give-up').exitCode).toBe(0);
  await soon(() => expect(received().story.frames.length).toBeGreaterThan(1));
});

test('a running feed sends nothing about the cluster of an exercise', async () => {
  startFeed();
  await soon(() => expect(lastCause()).toContain('--topic own'));
  updates.length = 0;
  expect(sandbox.run('kafka-lab practice find-stopped-brokers').exitCode).toBe(0);
  await soon(() => expect(updates).toEqual([{ name: 'present', data: { kind: 'practice' } }]));
  expect(sandbox.run('kafka-lab practice quit').exitCode).toBe(0);
  await soon(() => expect(lastCause()).toContain('--topic own'));
});

test('a broker that exited differs from a killed one, also in the past', async () => {
  for (const line of ['fault fill-disk 2', 'clock advance 20s', 'broker kill 3']) sandbox.run(`kafka-lab ${line}`);
  startFeed();
  await soon(() => expect(lastCause()).toBe('by kafka-lab broker kill 3'));
  const { story } = received();
  for (const scene of [present()!, sceneAt(story, story.frames.length - 1)!])
    expect(scene.brokers.map(({ process, hasExited }) => (hasExited ? 'exited' : process))).toEqual([
      'running',
      'exited',
      'killed',
    ]);
  expect(sceneAt(story, 0)!.brokers.some(({ hasExited }) => hasExited)).toBe(false);
});

test('slices of one record give the same past as one slice', async () => {
  for (const line of ['produce own a b', 'broker stop 2', 'broker start 2']) sandbox.run(`kafka-lab ${line}`);
  startFeed({ wallClock: () => 0 });
  await soon(() => expect(lastCause()).toBeDefined());
  await stopFeed();
  const whole = received().story;
  updates = [];
  startFeed({ wallClock: slowClock() });
  await soon(() => expect(received().story.isComplete).toBe(true));
  expect(received().story).toEqual(whole);
  expect(updates.length).toBeGreaterThan(whole.frames.length);
});

test('the present gets its log lines late if the history is too long to read them at once', async () => {
  for (let round = 0; round < 5; round++)
    for (const verb of ['stop', 'start']) sandbox.run(`kafka-lab broker ${verb} 2`);
  startFeed({ maxLogRecords: 30 });
  await soon(() => expect(present()?.logLines?.length).toBeGreaterThan(0));
  expect(updates[0]).toMatchObject({ data: { scene: { logLines: [] } } });
});

test("only a later command makes a button's answer outdated, also if the picture is behind", async () => {
  const feed = startFeed();
  await soon(() => expect(present()).toBeDefined());
  for (const button of ['broker stop 2', 'undo', 'redo', 'broker stop 9']) {
    // The feed cannot run between these lines, so it has not sent the typed command before the click.
    if (button === 'broker stop 2') sandbox.run('kafka-lab produce own a');
    expect(sandbox.run(`kafka-lab ${button}`)).toMatchObject({ exitCode: button === 'broker stop 9' ? 1 : 0 });
    const answerMs = withAccess((access) => feed.currentCommandSeenMs(access));
    await soon(() => expect(present()?.commandSeenMs, button).toBe(answerMs));
  }
  for (const typed of ['produce own b', 'undo', 'lab start 1']) {
    const answerMs = withAccess((access) => feed.currentCommandSeenMs(access));
    sandbox.run(`kafka-lab ${typed}`);
    await soon(() => expect(present()?.commandSeenMs, typed).toBeGreaterThan(answerMs));
  }
});

test('the feed uses no file between its slices, because in the page a command in a box may run then', async () => {
  let isInSlice = false;
  const calls = { inSlice: [], between: [] };
  const host = currentHost();
  const noteCall = (files, name) => {
    calls[isInSlice ? 'inSlice' : 'between'].push(name);
    return files[name];
  };
  useHost(Object.create(host, { files: { value: new Proxy(host.files, { get: noteCall }) } }));
  onTestFinished(() => useHost(host));
  startFeed({
    runSlice: async (work) => {
      isInSlice = true;
      withAccess(work);
      isInSlice = false;
    },
  });
  await soon(() => expect(Object.values(calls).flat()).toContain('watch'));
  await soon(() => expect(received().story.isComplete).toBe(true));
  await stopFeed();
  expect(calls.between).toEqual([]);
});
