import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { profiles } from '../../../src/base/profiles/profiles';
import { loadPaint } from '../../../src/base/text/paint';
import { english } from '../../../src/base/text/phrase';
import { readTable } from '../../../src/features/advice/explain/glossary/entries';
import { logSubjectIn } from '../../../src/features/advice/explain/logLines/lines';
import { Film } from '../../../src/features/views/picture/film';
import { HistoryReplay } from '../../../src/features/views/watch/historyReplay';
import { screenLines } from '../../../src/features/views/watch/layout';
import { readScreenData } from '../../../src/features/views/watch/screenData';
import { initialOptions } from '../../../src/features/views/watch/viewOptions';
import type { StoredCluster } from '../../../src/sim/model/storedCluster';
import type { NodeLogLine } from '../../../src/sim/nodeLogs/loggedCluster';
import { LogTail } from '../../../src/sim/nodeLogs/logTail';
import { NodeLogs } from '../../../src/sim/nodeLogs/nodeLogs';
import { readLogTexts } from '../../../src/sim/nodeLogs/texts';
import { projectFolder, Sandbox } from '../../process/sandbox';
import { Console } from '../../property/console';

const servers = '--bootstrap-server localhost:9092';
const replicas = '--replica-assignment 1:2,2:3 --config min.insync.replicas=2';
const create = `kafka-topics ${servers} --create --topic orders ${replicas}`;
const texts = readLogTexts(projectFolder);

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const reading = <T>(read: (view: StoredCluster) => T): T => console.withSession((session) => session.read(read));

/** Returns a function that reads the new log lines of the selected nodes, and returns all lines read so far. */
function logReader(readsNode = (_: number) => true): () => readonly NodeLogLine[] {
  const lines: NodeLogLine[] = [];
  const logs = reading(
    (view) =>
      new NodeLogs(view, texts, {
        includesNode: readsNode,
        includesLine: () => true,
        onLine: (line) => lines.push(line),
      }),
  );
  return () => {
    reading((view) => logs.read(view));
    return lines;
  };
}

const messagesOf = (node: number) => logReader((id) => id === node)().map(({ message }) => message);

test.each(Object.keys(profiles))(
  '%s: the lines do not depend on when or for which nodes they are read',
  async (profile) => {
    await console.ok(`kafka-lab init --seed 7 --profile ${profile}`, create, 'kafka-lab produce orders a b c');
    const readInSteps = logReader();
    const steps = [
      'fault cut 3',
      'broker kill 1',
      'fault clear',
      'fault lose-disk 1',
      'broker start 1',
      'fault pause 2',
      'fault resume 2',
      'broker stop 2 3',
    ];
    for (const step of steps)
      for (const command of [step, 'clock advance 5s', 'clock advance 70s']) {
        await console.ok(`kafka-lab ${command}`);
        readInSteps();
      }
    const all = logReader()();
    expect(readInSteps()).toEqual(all);
    expect(logReader((id) => id === 2)()).toEqual(all.filter(({ node }) => node === 2));
    expect(all.filter((line, at) => at > 0 && line.timeMs < all[at - 1]!.timeMs)).toEqual([]);
    expect(all.filter(({ message, exception }) => /(?<!<)undefined|NaN|\[object/.test(message + exception))).toEqual(
      [],
    );
  },
);

test('a controller without a majority resigns, and a week of failed connections does not fill its log', async () => {
  await console.ok('kafka-lab init --seed 7', 'kafka-lab controller kill 102 103', 'kafka-lab clock advance 168h');
  const messages = messagesOf(101);
  expect(messages.filter((text) => text.includes('majority of the voters within 3000ms'))).toHaveLength(1);
  // kafka-lab logs a failed connection once, and repeats the line at most 60 times.
  expect(messages.filter((text) => text.includes('Connection to node 102'))).toHaveLength(61);
});

test('a broker that restarts right after its crash waits for its old session', async () => {
  await console.ok(
    'kafka-lab init --seed 7',
    'kafka-lab broker kill 2',
    'kafka-lab broker start 2',
    'kafka-lab clock advance 1m',
  );
  const registrations = messagesOf(2).filter((text) => /register(ed)? broker 2/.test(text));
  expect(registrations.at(-2)).toContain('DUPLICATE_BROKER_REGISTRATION');
  expect(registrations.at(-1)).toContain('Successfully registered');
});

test('the controller names the wrong address of a broker', async () => {
  const start = 'kafka-lab broker start 2 --broker-config advertised.listeners=PLAINTEXT://localhost:9999';
  await console.ok(
    'kafka-lab init --seed 7 --profile 3.9-zk',
    create,
    'kafka-lab broker stop 2',
    start,
    'kafka-lab clock advance 5s',
  );
  expect(messagesOf(1).join()).toContain('Connection to node 2 (localhost/127.0.0.1:9999) could not be established');
});

test.each([
  ['fault pause 2', ['WARN', 'ERROR'], 'java.io.IOException: Client was shutdown before response was read'],
  ['broker kill 2', ['WARN'], 'java.lang.InterruptedException'],
])('after %s, the controller logs its unanswered request when the session ends', async (fault, levels, exception) => {
  await console.ok('kafka-lab init --seed 7 --profile 2.8-zk', `kafka-lab ${fault}`);
  await console.ok(`kafka-topics ${servers} --create --topic late --replica-assignment 1:2`);
  const failures = () => logReader((id) => id === 1)().filter(({ message }) => message.includes('fails to send'));
  expect(failures()).toEqual([]);
  await console.ok('kafka-lab clock advance 30s');
  expect(failures().map(({ level }) => level)).toEqual(levels);
  expect(failures()[0]!.exception).toBe(exception);
  expect(failures()[0]!.message).toMatch(/LeaderAndIsRequest.*topicName='late'.* isr=\[1, 2\].* isNew=true.*\(id: 2 /);
});

test('a broker with a full disk names the reason before it ends', async () => {
  await console.ok('kafka-lab init --seed 7', create, 'kafka-lab fault fill-disk 2', 'kafka-lab clock advance 20s');
  const errors = logReader((id) => id === 2)().filter(({ level }) => level === 'ERROR');
  expect(errors[0]!.exception).toBe('java.io.IOException: No space left on device');
  expect(messagesOf(2).at(-1)).toBe('Shutdown broker because all log dirs in /var/kafka/data-2 have failed');
});

test('a film reads each failed election only a few times', async () => {
  await console.ok('kafka-lab init --seed 7 --profile 3.9-zk', create, 'kafka-lab broker stop 2');
  for (let count = 0; count < 40; count++) {
    await console.expectExit(1, `kafka-leader-election ${servers} --election-type preferred --all-topic-partitions`);
    await console.ok('kafka-lab produce orders x --partition 0 --acks 1');
  }
  reading((view) => {
    const storedCount = view.past.failedActions(1).length;
    expect(storedCount).toBe(40);
    const reads = vi.spyOn(view.past, 'failedActions');
    new Film(undefined, english, new LogTail(projectFolder)).framesSinceLastCall(view);
    expect(reads.mock.results.flatMap(({ value }) => value).length).toBeLessThan(5 * storedCount);
  });
});

test('alerts and the latest log lines match the moment that is shown, also in the past and after an undo', async () => {
  await console.ok('kafka-lab init --seed 7', create, 'kafka-lab broker kill 3', 'kafka-lab clock advance 20s');
  const [past, tail] = [new HistoryReplay(), new LogTail(projectFolder)];
  const ink = { paint: await loadPaint(undefined), translate: english };
  const rows = 50;
  /** The screen of `kafka-lab watch`. `chapters` is 0 for the present, and -1 for one chapter back in the history. */
  const screen = (chapters: number) => {
    const options = { ...initialOptions, chapters };
    const found = reading((view) => readScreenData(view, past, options, rows, english, tail));
    return screenLines(found, options, ink, { columns: 160, rows }).join('\n');
  };
  expect(screen(0)).toMatch(/ALERT UnderMinIsrPartitionCount 1[\s\S]*101 INFO .* Fencing broker 3/);
  expect(screen(-1)).toMatch(/UnderMinIsrPartitionCount 0[\s\S]*Leader orders-1/);
  expect(screen(-1)).not.toMatch(/ALERT|Fencing/);
  // The film has the frames of the web page's timeline.
  const film = new Film(undefined, english, tail);
  const { frames } = reading((view) => film.framesSinceLastCall(view));
  // The alerts: ActiveControllerCount, OfflinePartitionsCount, UnderMinIsrPartitionCount, UnderReplicatedPartitions.
  expect(frames.slice(-2).map(({ scene }) => scene.alerts.map(({ value }) => value))).toEqual([
    [1, 0, 0, 0],
    [1, 0, 1, 1],
  ]);
  expect(frames.at(-1)!.logLines.map(({ message }) => message)).toEqual([expect.stringContaining('Fencing broker 3')]);
  await console.ok('kafka-lab undo');
  expect(screen(0)).not.toMatch(/ALERT|Fencing/);
  for (const each of [past, film]) each.close();
});

describe('explain', () => {
  test('has an entry for each subject (kind of log line), and no entry that no line can get', () => {
    const entries = readTable(projectFolder, 'logs');
    const written = new Set([...texts.passages.values()].map(({ subject }) => subject));
    expect(entries.map(({ subject }) => subject)).toEqual(expect.arrayContaining([...written]));
    expect(entries.filter(({ subject, says }) => !says && !written.has(subject))).toEqual([]);
  });

  test.each([
    ['Shrinking ISR from 1,2,3 to 1,2', 'isr-shrinks'],
    ['INFO [Log partition=a-0, dir=/d] Truncating to offset 7 (kafka.log.Log)', 'truncation'],
    [
      'INFO [Log partition=a-0, dir=/d] Truncating to 7 has no effect as the largest offset in the log is 6',
      'truncation-check',
    ],
    ['Fencing broker 2 because its session has timed out.', 'lost-broker'],
    [
      'WARN [RaftManager id=1] Connection to node 101 (a/10.0.0.1:9093) could not be established.',
      'controller-unreachable',
    ],
    ['WARN [AdminClient clientId=a] Connection to node 1 (a/127.0.0.1:9092) could not be established.', undefined],
    ['Topic: orders Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1', undefined],
  ])('recognizes %s', (line, subject) =>
    expect(logSubjectIn(readTable(projectFolder, 'logs'), texts, line)?.subject).toBe(subject),
  );
});

describe('kafka-lab log', () => {
  let sandbox: Sandbox;
  beforeEach(() => {
    sandbox = new Sandbox();
    for (const command of ['kafka-lab init --seed 7 --broker-config offsets.topic.num.partitions=1', create])
      sandbox.run(command);
  });
  afterEach(() => sandbox.remove());

  test('selects lines, and shows the decisions of a KRaft controller', () => {
    sandbox.run('kafka-lab broker stop 3');
    expect(sandbox.run('kafka-lab log 3 --grep shut --last 1').stdout).toBe(
      '[2026-01-01 00:00:00,000] INFO [BrokerServer id=3] shut down completed (kafka.server.BrokerServer)\n',
    );
    expect(sandbox.run('kafka-lab log 3 --level ERROR').stdout).toBe('');
    expect(sandbox.run('kafka-lab log 101').stdout).toContain('Unfenced broker 3 has requested');
    expect(sandbox.run('kafka-lab log 101 --file server.log').stdout).not.toContain('Unfenced broker 3');
    expect(sandbox.run('kafka-lab log 9').stderr).toContain('There is no node 9');
  });

  test('a line break in a group id or client id is escaped, so it cannot forge a log line', () => {
    sandbox.run('kafka-lab produce orders a');
    const names = `--group 'g\nFORGED {id}' --consumer-property 'client.id=c\rFORGED'`;
    sandbox.shell(`kafka-console-consumer ${servers} --topic orders --from-beginning --max-messages 1 ${names}`);
    const all = [1, 2, 3].map((id) => sandbox.run(`kafka-lab log ${id}`).stdout).join('');
    expect(all).toContain('Stabilized group g\\nFORGED {id} generation 1');
    expect(all).toContain('member id c\\rFORGED-');
    expect(all).not.toMatch(/^FORGED/m);
  });

  test('--dir replaces its own files, but no others', () => {
    const [own, other] = [join(sandbox.folder, 'own'), join(sandbox.folder, 'other')];
    for (const _ of [1, 2]) sandbox.run(`kafka-lab log --dir ${own}`);
    expect(readFileSync(join(own, '2/server.log'), 'utf8')).toBe(sandbox.run('kafka-lab log 2').stdout);
    mkdirSync(join(other, '2'), { recursive: true });
    writeFileSync(join(other, '2/server.log'), 'real');
    expect(sandbox.run(`kafka-lab log --dir ${other}`).stderr).toContain('contains other files');
    expect(readFileSync(join(other, '2/server.log'), 'utf8')).toBe('real');
  });

  test('-f prints new lines, and begins again after an undo', () => {
    const until = (text: string) => `for i in $(seq 300); do grep -q '${text}' out && break; sleep 0.1; done`;
    const steps = [
      `cd ${sandbox.folder}`,
      'kafka-lab log 3 -f -n 1 > out 2>&1 & true',
      until('INFO'),
      'kafka-lab broker stop 3',
      until('shut down completed'),
      'kafka-lab undo',
      until('begins again'),
      'kill $!',
      'cat out',
    ];
    expect(sandbox.shell(steps.join('; ')).stdout).toMatch(
      /shutting down[\s\S]*shut down completed[\s\S]*begins again/,
    );
  });
});

test('the latest log lines follow a new history that ends with the same command', async () => {
  const [first, second] = [2, 3].map((id) => [`kafka-lab broker stop ${id}`, 'kafka-lab fault pause 1']);
  await console.ok('kafka-lab init --seed 7', ...first!);
  const linesOf = (tail: LogTail) => reading((view) => tail.linesAt(view));
  const tail = new LogTail(projectFolder);
  const before = linesOf(tail);
  await console.ok('kafka-lab undo 2', ...second!);
  expect(linesOf(tail)).toEqual(linesOf(new LogTail(projectFolder)));
  expect(linesOf(tail)).not.toEqual(before);
});
