import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { Film } from '../../../../src/features/views/picture/film';
import { beatsOf } from '../../../../src/features/views/picture/historySteps';
import { describeBeat } from '../../../../src/features/views/picture/page/captions';
import {
  describeGroupLag,
  describeRecord,
  partitionNotes,
} from '../../../../src/features/views/picture/page/descriptions';
import { healthOf } from '../../../../src/features/views/picture/page/health';
import { lagLabel } from '../../../../src/features/views/picture/page/lagLabel';
import { neighbourOf, shownAt, shownPresent } from '../../../../src/features/views/picture/page/position';
import { restingCue } from '../../../../src/features/views/picture/page/restCaption';
import { numberedOffsets, rulerOf } from '../../../../src/features/views/picture/page/ruler';
import { scriptOf } from '../../../../src/features/views/picture/page/script';
import { nothingReceived, type Shown, sceneAt, withUpdate } from '../../../../src/features/views/picture/page/story';
import { sceneOf } from '../../../../src/features/views/picture/scene';
import type { Step } from '../../../../src/features/views/picture/step';
import { LogTail } from '../../../../src/sim/nodeLogs/logTail';
import { projectFolder } from '../../../process/sandbox';
import { Console } from '../../../property/console';
import { mayFail } from '../../../uncheckedFailures';

const servers = '--bootstrap-server localhost:9092';
let console: Console;

const create = (options: string) =>
  console.ok(`kafka-topics ${servers} --create --topic orders --replica-assignment ${options}`);
const present = () => console.withSession((session) => session.read((view) => sceneOf(view)));
const notes = () => partitionNotes(present().partitions[0]!).map(({ text }) => english(text));
const health = () => healthOf(present()).map(({ text }) => english(text));

function readStory() {
  const film = new Film(undefined, english, new LogTail(projectFolder));
  const data = console.withSession((session) => session.read((view) => film.framesSinceLastCall(view)));
  film.close();
  return withUpdate(nothingReceived, { name: 'past', data }).story;
}

/** Runs commands, and returns what the picture draws for each of their beats. */
async function played(...commands: readonly string[]): Promise<readonly Shown[]> {
  const firstNewFrame = readStory().frames.length;
  // The picture also shows writes that are refused.
  for (const command of commands)
    if (command.startsWith('kafka-lab produce')) mayFail(await console.run(command));
    else await console.run(command);
  const story = readStory();
  const shown: Shown[] = [];
  const before = { frame: firstNewFrame - 1, beat: Number.POSITIVE_INFINITY };
  for (let at = neighbourOf(story, before, 1); at; at = neighbourOf(story, at, 1)) shown.push(shownAt(story, at));
  return shown.filter(({ beat }) => beat.length > 0);
}

const kinds = (shown: readonly Shown[]) => shown.map(({ beat }) => `${beat[0]!.kind} ${beat[0]!.broker}`);
const caption = ({ beat, partitions }: Shown) => english(describeBeat(beat, partitions));

beforeEach(async () => {
  console = new Console();
  await console.ok('kafka-lab init --seed 7 --profile 4.3-kraft');
});
afterEach(() => console.remove());

describe('the steps of a command', () => {
  test.each([
    ['1:2:3,1:2:3', /Broker 2 is elected.* Likewise in one other partition\.$/],
    ['1:2:3,1:3:2', /Broker 2 is elected.* One other partition changes too\.$/],
  ])('say "likewise" only of the same event, with the replicas %s', async (replicas, text) => {
    await create(replicas);
    const shown = await played('kafka-lab broker stop 1');
    expect(caption(shown.find(({ beat }) => beat[0]!.kind === 'election')!)).toMatch(text);
  });

  test('show a write with acks=all: the fetches, the high watermark, and then the acknowledgement', async () => {
    await create('1:2:3');
    const shown = await played('kafka-lab produce orders tea --acks all');
    expect(kinds(shown)).toEqual(['write 1', 'fetch 2', 'fetch 3', 'watermark 1', 'acknowledgement 1']);
    const states = shown.map(({ partitions: [partition] }) => {
      const { heldBy, fate, acknowledged } = partition!.records[0]!;
      return [heldBy.join(), fate, acknowledged, partition!.logs[0]!.highWatermark];
    });
    expect(states).toEqual([
      ['1', 'waiting', false, 0],
      ['1,2', 'waiting', false, 0],
      ['1,2,3', 'waiting', false, 0],
      ['1,2,3', 'committed', false, 1],
      ['1,2,3', 'committed', true, 1],
    ]);
    expect(caption(shown[0]!)).toBe('The leader, broker 1, writes "tea" at offset 0 (acks=all).');
  });

  test('show the empty fetches of stepwise replication', async () => {
    await create('1:2');
    await console.ok('kafka-lab replication stepwise', 'kafka-lab produce orders tea --acks 1');
    const shown = await played(...Array(3).fill('kafka-lab clock step'));
    expect(kinds(shown)).toEqual(['fetch 2', 'empty-fetch 2', 'watermark 1', 'empty-fetch 2']);
    expect(caption(shown[3]!)).toContain('It learns the high watermark 1');
  });

  test('show a stale leader also in the past', async () => {
    await create('1:2:3');
    const shown = await played('kafka-lab fault cut 1 controllers', 'kafka-lab clock advance 20s');
    expect(present().staleLeaders).toHaveLength(1);
    expect(shown.at(-1)!.scene.staleLeaders).toEqual(present().staleLeaders);
  });

  test('show that acks=1 waits for no follower, and that acks=0 gets no acknowledgement', async () => {
    await create('1:2');
    expect(kinds(await played('kafka-lab produce orders a --acks 1', 'kafka-lab produce orders b --acks 0'))).toEqual([
      ...['write 1', 'acknowledgement 1', 'fetch 2', 'watermark 1'],
      ...['write 1', 'fetch 2', 'watermark 1'],
    ]);
  });

  test('show that acks=all waits until a slow follower has left the ISR, and a refused write', async () => {
    await create('1:2:3 --config min.insync.replicas=2');
    await console.ok('kafka-lab fault slow-follower 3');
    const waited = await played('kafka-lab produce orders one --acks all');
    expect(kinds(waited)).toEqual(['write 1', 'fetch 2', 'leave 3', 'watermark 1', 'acknowledgement 1']);
    const refused = await played('kafka-lab broker stop 2', 'kafka-lab produce orders two --acks all');
    expect(kinds(refused)).toEqual(['leave 2', 'refusal 1']);
    expect(notes()).toEqual(['The ISR is smaller than min.insync.replicas (2), so writes with acks=all are refused.']);
  });

  test('show an unclean election and the truncation, and the result names the lost record and its cause', async () => {
    await create('2:3');
    await console.ok(
      'kafka-lab produce orders one',
      'kafka-lab broker stop 3',
      'kafka-lab produce orders two --acks all',
    );
    expect(notes()).toEqual(['Acknowledged, but on only one replica: 1 record on broker 2.']);
    const shown = await played(
      'kafka-lab broker stop 2',
      'kafka-lab broker start 3',
      `kafka-leader-election ${servers} --election-type unclean --topic orders --partition 0`,
      'kafka-lab broker start 2',
    );
    expect(kinds(shown)).toEqual(['offline 2', 'election 3', 'truncation 2', 'join 2']);
    expect(caption(shown[1]!)).toMatch(/^An unclean election makes broker 3/);
    expect(caption(shown[2]!)).toContain(
      'at offset 1, and removes "two". The log of the leader, broker 3, ended at offset 1.',
    );
    expect(shown.map(({ truncations }) => truncations.map(({ from }) => from))).toEqual([[], [], [1], [1]]);
    expect(notes()).toEqual([
      'Acknowledged (acks=all), but missing on the leader. ' +
        'Cause: unclean election of broker 3, which lacked the record.',
    ]);
    // A saved film has only frames.
    const story = readStory();
    expect(sceneAt(story, story.frames.length - 1)!.partitions).toEqual(present().partitions);
  });

  test('show the elections of several partitions together', async () => {
    await create('1:2,1:3,2:1');
    const shown = await played('kafka-lab broker stop 1');
    expect(shown.map(({ beat }) => beat.map(({ kind, partition }) => `${kind} ${partition}`))).toEqual([
      ['election orders-0', 'election orders-1'],
      ['leave orders-2'],
    ]);
  });

  test('keep the order within each partition when they are combined', () => {
    const steps = (partition: string, ...names: string[]) => names.map((kind) => ({ partition, kind }) as Step);
    const beats = beatsOf([steps('a', 'write', 'watermark'), [], steps('b', 'write', 'fetch', 'watermark')]);
    expect(beats.map((beat) => beat.map(({ partition, kind }) => `${partition} ${kind}`))).toEqual([
      ['a write', 'b write'],
      ['b fetch'],
      ['a watermark', 'b watermark'],
    ]);
  });

  test('include the commit of a consumer group, and name no internal topic', async () => {
    await create('1');
    await console.ok('kafka-lab produce orders a b c');
    const shown = await played(
      `kafka-console-consumer ${servers} --topic orders --from-beginning --max-messages 2 --group g`,
    );
    expect(shown.map(caption)).toEqual(['The group g commits offset 2. Its next read begins there.']);
    const headlines = readStory().frames.map(({ headline }) => headline);
    expect(headlines.join()).not.toContain('__consumer_offsets');
  });
});

describe('the replay of new frames', () => {
  const script = () => scriptOf(readStory(), 0)!;
  const totalMs = () => script().cues.reduce((sum, { ms }) => sum + ms, 0);

  test('plays only the last command, and rests on its key event', async () => {
    await create('1:2:3');
    await console.ok(
      'kafka-lab produce orders a',
      'kafka-lab fault slow-follower 3',
      'kafka-lab produce orders b --acks all',
    );
    const { cues, keyIndex } = script();
    const played = cues.map(({ steps }) => steps[0]?.kind);
    expect(played).toEqual(['write', 'fetch', 'leave', 'watermark', 'acknowledgement']);
    expect(played[keyIndex]).toBe('leave');
    expect(cues[keyIndex]!.ms).toBeGreaterThan(cues[0]!.ms);
    expect(totalMs()).toBeLessThan(8000);
  });

  test('plays a repeated write quickly, unless its steps differ', async () => {
    await create('1:2:3');
    await console.ok('kafka-lab produce orders a --acks all');
    const first = script();
    expect(first.cues.some(({ isQuick }) => isQuick)).toBe(false);
    await console.ok('kafka-lab produce orders b --acks all');
    expect(scriptOf(readStory(), 0, first)!.cues.every(({ isQuick }) => isQuick)).toBe(true);
    await console.ok('kafka-lab produce orders c --acks 1');
    expect(scriptOf(readStory(), 0, first)!.isRepeat).toBe(false);
  });

  const outcomeOf = async (...commands: readonly string[]) => {
    await console.ok(...commands);
    const outcome = script().keyCaption;
    return outcome && english(outcome);
  };

  test('says what min.insync.replicas demands, and who waits for a slow follower', async () => {
    await create('1:2:3 --config min.insync.replicas=2');
    expect(await outcomeOf()).toContain('A write with acks=all needs 2 or more replicas in sync');
    expect(await outcomeOf('kafka-lab produce orders a --acks 1')).toBeUndefined();
    await console.ok('kafka-lab fault slow-follower 3');
    expect(await outcomeOf('kafka-lab produce orders b --acks 1')).toContain('the high watermark waits for broker 3');
    expect(await outcomeOf('kafka-lab produce orders c --acks all')).toContain('waits until broker 3 leaves the ISR');
  });

  test('says that a new leader has every acknowledged record only if it has', async () => {
    await create('1:2:3');
    await console.ok('kafka-lab produce orders a --acks all');
    expect(await outcomeOf('kafka-lab broker stop 1')).toContain('No acknowledged record is lost.');
    await console.ok(
      'kafka-lab fault slow-follower 3',
      'kafka-lab produce orders b --acks 1',
      'kafka-lab broker kill 2',
    );
    expect(await outcomeOf('kafka-lab clock advance 10s')).toBeUndefined();
    expect(notes()[0]).toContain('Cause: broker 3 became the leader without the record.');
  });

  test('says why a started broker does not lead', async () => {
    await create('2:3');
    expect(await outcomeOf('kafka-lab broker stop 3', 'kafka-lab broker stop 2', 'kafka-lab broker start 3')).toBe(
      'orders-0 has no leader: broker 3 runs, but is not in the ISR.',
    );
    expect(health()).toContain('offline: 1 partition');
  });

  test('says in one caption that the keys chose the partitions', async () => {
    await create('1:2,2:3,3:1');
    const lines = 'ann\t1\nbob\t2\nann\t3\ncy\t4\n';
    await console.run(`kafka-console-producer ${servers} --topic orders --reader-property parse.key=true`, lines);
    expect(english(script().keyCaption!).replaceAll('\u00a0', ' ')).toBe(
      'The key chooses the partition: ann → orders-2, bob → orders-0, cy → orders-1',
    );
    expect(totalMs()).toBeLessThan(6000);
    // A read without a commit is no step, so the caption stays.
    const read = `kafka-console-consumer ${servers} --topic orders --from-beginning --max-messages 4`;
    expect(await outcomeOf(read)).toContain('The key chooses the partition');
    await console.ok(`kafka-topics ${servers} --alter --topic orders --partitions 6`);
    await console.run(`kafka-console-producer ${servers} --topic orders --reader-property parse.key=true`, lines);
    expect(english(script().keyCaption!)).toBe(
      'The key cy now goes to orders-4, but its older records stay in orders-1.',
    );
  });
});

describe('the caption at rest', () => {
  const resting = () => {
    const story = readStory();
    const script = scriptOf(story, 0)!;
    const { index, text } = restingCue(script, shownPresent(story, present()))!;
    return [script.cues[index]!.steps[0]?.kind, text && english(text)];
  };

  test('keeps a truncation only while the lane shows it', async () => {
    await create('1:2');
    await console.ok(
      'kafka-lab fault slow-follower 2',
      'kafka-lab produce orders a --acks 1',
      'kafka-lab broker kill 1',
    );
    await console.ok('kafka-lab clock advance 10s', 'kafka-lab fault clear', 'kafka-lab broker start 1');
    expect(resting()).toEqual(['truncation', undefined]);
    await console.ok('kafka-lab undo', 'kafka-lab produce orders a --acks 1', 'kafka-lab broker start 1');
    expect(resting()).toEqual(['join', "Broker 1 has replaced the end of its log with the leader's records."]);
  });

  test('says who leads after a restart', async () => {
    await create('1:2:3,2:3:1');
    await console.ok('kafka-lab broker stop 2', 'kafka-lab broker start 2');
    expect(resting()[1]).toBe(
      'Broker 2 is back in the ISR. It is the first replica of orders-1, but broker 3 still leads.',
    );
  });

  test('does not keep an unclean election after the followers have returned', async () => {
    await create('1:2:3');
    await console.ok('kafka-lab fault power-off 1 2 3', 'kafka-lab broker start 1 2 3');
    expect(resting()[1]).toBe('orders-0 has a leader again: broker 3. The others in the ISR have copied its log.');
  });

  test('does not let a producer wait that has its answer', async () => {
    await create('1:2:3');
    await console.ok('kafka-lab fault slow-follower 3', 'kafka-lab produce orders a --acks all');
    expect(resting()[1]).toBe('With acks=all, the acknowledgement came only after broker 3 had left the ISR.');
  });

  test('says what a command with --after will do, and when', async () => {
    await console.ok('kafka-lab broker kill 1 --after 20s', 'kafka-lab fault clear --after=1m');
    const headlines = readStory().frames.map(({ headline }) => headline);
    expect(headlines.slice(-2)).toEqual([
      'timer: in 20.0 s, it will run kafka-lab broker kill 1',
      expect.stringMatching(/^timer: in .+, it will run kafka-lab fault clear$/),
    ]);
    expect((await console.run('kafka-lab events --last 1')).out).toContain('it will run kafka-lab fault clear');
  });
});

describe('a power failure', () => {
  test('that empties every log still names the lost record and the cause', async () => {
    await create('1');
    await console.ok('kafka-lab produce orders a', 'kafka-lab fault power-off 1');
    expect(present().partitions[0]!.records).toMatchObject([{ value: 'a', fate: 'lost', heldBy: [] }]);
    expect(notes()[0]).toContain('Cause: power failure of broker 1');
  });

  test('removes the records that the present and the past show as only in memory', async () => {
    await create('1:2');
    await console.ok('kafka-lab produce orders a', 'kafka-lab clock advance 31s');
    expect(present().partitions[0]!.firstUnsaved).toEqual({});
    const written = await played('kafka-lab produce orders b c');
    for (const { partitions } of [present(), written.at(-1)!])
      expect(partitions[0]!.firstUnsaved).toEqual({ 1: 1, 2: 1 });
    const shown = await played('kafka-lab fault power-off 1 2');
    expect(shown.map(caption)).toEqual([
      'The power failure has removed the records that were only in the memory of brokers 1, 2.',
    ]);
    expect(shown[0]!.partitions[0]!.logs.map(({ endOffset }) => endOffset)).toEqual([1, 1]);
    expect(shown[0]!.scene.brokers.map(({ hasLostPower }) => hasLostPower)).toEqual([true, true, undefined]);
  });
});

describe('the picture of the present', () => {
  test('knows what the leader knows of each follower, with stepwise replication', async () => {
    await create('1:2:3');
    await console.ok('kafka-lab replication stepwise', 'kafka-lab produce orders a --acks 1');
    await console.ok('kafka-lab clock step', 'kafka-lab clock step');
    expect(present().partitions[0]!.knownEnds).toEqual({ 2: 0, 3: 0 });
    await console.ok('kafka-lab clock step');
    expect(present().partitions[0]!.knownEnds).toEqual({ 2: 1, 3: 0 });
  });

  test.each([
    ['kafka-lab fault slow-follower 3', 'broker 3 behind'],
    ['kafka-lab broker kill 3', 'broker 3 unavailable'],
    ['kafka-lab fault cut 1 3', 'broker 3 behind'],
  ])('says how far a follower is behind after %s, and when it leaves the ISR', async (fault, problem) => {
    await create('1:2:3');
    await console.ok(fault, 'kafka-lab produce orders one --acks 1', 'kafka-lab produce orders two --acks 1');
    const { nowMs, partitions } = present();
    expect(partitions[0]!.lags).toMatchObject([{ broker: 3, records: 2 }]);
    expect(health()).toEqual(['acks=all waits, nothing new to read: 1 partition', problem]);
    await console.ok(`kafka-lab clock advance ${partitions[0]!.lags[0]!.leavesIsrAtMs! - nowMs - 1}ms`);
    expect(present().partitions[0]!.isr).toContain(3);
    await console.ok('kafka-lab clock advance 1ms');
    expect(present().partitions[0]).toMatchObject({ isr: [1, 2], lags: [{ broker: 3, records: 2 }] });
    expect(present().partitions[0]!.lags[0]).not.toHaveProperty('leavesIsrAtMs');
  });

  test('does not say that all is well while a fault waits for the next write', async () => {
    await create('1:2:3');
    expect(health()).toEqual(['all is well']);
    await console.ok('kafka-lab fault lose-ack orders-0');
    expect(health()).toEqual(['a fault is active']);
  });

  test('does not count a partition whose minimum ISR is capped at its replicas', async () => {
    await create('1 --config min.insync.replicas=2');
    expect(health()).toEqual(['all is well']);
  });

  test('names a record by its key and value', async () => {
    await create('1');
    await console.run(`kafka-console-producer ${servers} --topic orders --reader-property parse.key=true`, 'ann\t1\n');
    expect(english(describeRecord(present().partitions[0]!.records[0]!))).toMatch(/^Record 0 "ann:1", acknowledged/);
  });

  test("has a transaction's marker in each replica, and a broker's fault", async () => {
    await create('1:2');
    await console.ok(
      `kafka-producer-perf-test ${servers} --topic orders --num-records 2 --record-size 3 --throughput -1 ` +
        '--transactional-id t',
      'kafka-lab fault slow-follower 2',
    );
    expect(present().partitions[0]!.markers).toEqual(
      [1, 2].map((broker) => ({ broker, offset: 2, control: 'commit' })),
    );
    expect(present().brokers.map(({ fault }) => fault)).toEqual([undefined, 'slow-follower', undefined]);
  });

  test('has a ruler with the last records if not all of them fit', async () => {
    await create('1');
    await console.ok('kafka-lab produce orders a b c d e f');
    const offsets = (maxRecords: number) => numberedOffsets(rulerOf(present().partitions[0]!, 6, maxRecords));
    expect(offsets(4)).toEqual([2, 3, 4, 5]);
    expect(offsets(16)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  test('reports a lag only if it knows the lag', async () => {
    await create('2');
    const consume = `kafka-console-consumer ${servers} --topic orders --from-beginning --max-messages 2 --group`;
    await console.ok(
      'kafka-lab produce orders a b c',
      `${consume} g`,
      `${consume} h --command-property enable.auto.commit=false`,
    );
    const lags = () => present().groups.map((group) => english(describeGroupLag(group, present().partitions)));
    expect(lags()).toEqual(['lag 1', 'no committed offset']);
    await console.ok('kafka-lab broker stop 2');
    expect(lags()).toEqual(['lag unknown', 'no committed offset']);
  });
});

test.each([
  ['has only fewer records', [], 'paid', '1 record behind'],
  ['has a write that was sent again', ['kafka-lab produce orders paid --acks 0'], 'paid', 'first attempt'],
  ['has another record', ['kafka-lab produce orders paid --acks 0'], 'sent', 'log differs'],
  ['has a lost record with the same text', ['kafka-lab produce orders paid --acks 1'], 'paid', 'log differs'],
])('the lane of a former leader that %s says so', async (_, firstWrite, second, label) => {
  await create('1:2:3');
  await console.ok('kafka-lab fault slow-follower 2 3', ...firstWrite, 'kafka-lab broker kill 1');
  await console.ok('kafka-lab clock advance 10s', 'kafka-lab fault clear', `kafka-lab produce orders ${second}`);
  const partition = present().partitions[0]!;
  expect(partition.lags.map((lag) => english(lagLabel(partition, lag)))).toEqual([label]);
});

test.each([
  [
    'another topic',
    ['kafka-lab undo', `kafka-topics ${servers} --create --topic pay --replica-assignment 1:2:3,1:3:2`],
    [],
  ],
  [
    'the same last command',
    [
      'kafka-lab undo 2',
      `kafka-topics ${servers} --create --topic pay --replica-assignment 1:2:3`,
      'kafka-lab fault pause 3',
    ],
    ['kafka-lab fault pause 3'],
  ],
])('a film begins again if its history was replaced by one with %s', async (_, replacement, later) => {
  await create('1:2:3');
  await console.ok(...later);
  const film = new Film(undefined, english, new LogTail(projectFolder));
  const beginsAgain = () =>
    console.withSession((session) => session.read((view) => film.framesSinceLastCall(view))).isFirst;
  expect([beginsAgain(), beginsAgain()]).toEqual([true, false]);
  await console.ok(...replacement);
  expect(beginsAgain()).toBe(true);
  film.close();
});
