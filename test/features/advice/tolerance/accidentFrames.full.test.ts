import { expect, onTestFinished, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { Film } from '../../../../src/features/views/picture/film';
import { describeBeat } from '../../../../src/features/views/picture/page/captions';
import { neighbourOf, shownAt } from '../../../../src/features/views/picture/page/position';
import { type Shown, sceneAt, wholeFilm } from '../../../../src/features/views/picture/page/story';
import { LogTail } from '../../../../src/sim/nodeLogs/logTail';
import { isLong } from '../../../long';
import { projectFolder } from '../../../process/sandbox';
import { Console } from '../../../property/console';
import { mayFail } from '../../../uncheckedFailures';

// The accidents are whatever `tolerance` finds. The events and the ledger say what their frames must show.

const settings = [
  '--replication-factor 1',
  '--replication-factor 3',
  '--config min.insync.replicas=2 --acks 1',
  '--config min.insync.replicas=2 --profile 3.9-kraft',
  '--config min.insync.replicas=2',
  '--config min.insync.replicas=2 --profile 3.9-zk',
  '--config unclean.leader.election.enable=true --profile 3.9-zk',
];

/** The options for the shortest loss. A long run also has those for each number in the table. */
async function accidentsOf(options: string): Promise<readonly string[]> {
  if (!isLong) return ['--script lose'];
  const { kinds } = await dataOf(newConsole(), `kafka-lab tolerance ${options}`);
  return Object.entries<Record<string, number | null>>(kinds).flatMap(([kind, { stopsWrites, losesRecord }]) => [
    ...(stopsWrites === null ? [] : [`--kind ${kind} --script stop`]),
    ...(losesRecord === null ? [] : [`--kind ${kind} --script lose`]),
  ]);
}

function newConsole(): Console {
  const console = new Console();
  onTestFinished(() => console.remove());
  return console;
}

const dataOf = async (console: Console, line: string) => JSON.parse(await console.ok(`${line} --format json`)).data;
const statesOf = (records: readonly { fate: string; heldBy: readonly number[] }[]) =>
  records.map(({ fate, heldBy }) => `${fate} on ${heldBy}`).sort();

/** Runs the commands, and compares the last frame of each with the ledger. Returns all steps that the picture shows. */
async function play(console: Console, commands: readonly string[]): Promise<readonly Shown[]> {
  const film = new Film(undefined, english, new LogTail(projectFolder));
  const parts = [];
  for (const command of commands) {
    mayFail(await console.run(command));
    parts.push(console.withSession((session) => session.read((view) => film.framesSinceLastCall(view))));
    const { story } = wholeFilm(parts);
    const [partition] = sceneAt(story, story.frames.length - 1)!.partitions;
    if (!partition) continue;
    const { records, topics } = await dataOf(console, 'kafka-lab ledger orders');
    // A refused record never reaches a log.
    const written = records.filter(({ fate }: { fate: string }) => fate !== 'refused');
    expect(statesOf(partition.records), command).toEqual(statesOf(written));
    expect(partition.lostRecords, command).toBe(topics[0]?.lost ?? 0);
  }
  film.close();
  const { story } = wholeFilm(parts);
  const shown = [];
  for (let at = neighbourOf(story, { frame: 0, beat: 0 }, 1); at; at = neighbourOf(story, at, 1))
    shown.push(shownAt(story, at));
  return shown.filter(({ partitions }) => partitions.length > 0);
}

const captionOf = ({ beat, scene }: Shown) => english(describeBeat(beat, scene.partitions));
const whyOf = ({ story, frameIndex }: Shown) => story.frames[frameIndex]!.why;

function expectSameEvents(shown: readonly Shown[], events: readonly { what: string; why: string }[]): void {
  const stepsOf = (kind: string) => shown.filter(({ beat }) => beat[0]?.kind === kind);
  const elections = events.filter(({ what }) => /election: leader/.test(what));
  expect(
    stepsOf('election').map((each) => [each.beat[0]!.broker, /unclean/.test(captionOf(each)), whyOf(each)]),
  ).toEqual(elections.map(({ what, why }) => [Number(/-> (\d+)/.exec(what)![1]), what.startsWith('unclean'), why]));
  for (const each of stepsOf('election').filter((step) => /unclean/.test(captionOf(step))))
    expect(captionOf(each)).toMatch(/The ISR and the ELR were empty|unclean\.leader\.election\.enable/);

  const shrinks = events.flatMap(({ what, why }) => {
    const [before, after] =
      /^ISR shrinks (\S+) -> ([^\s;]+)/
        .exec(what)
        ?.slice(1)
        .map((ids) => ids.split(',')) ?? [];
    return before
      ? [
          [
            before
              .filter((id) => !after!.includes(id))
              .sort()
              .join(', '),
            why,
          ],
        ]
      : [];
  });
  expect(stepsOf('leave').map((each) => [/^Brokers? (.*) leaves?/.exec(captionOf(each))![1], whyOf(each)])).toEqual(
    shrinks,
  );
}

function expectTrueLosses(shown: readonly Shown[]): void {
  const counts = shown.map(({ scene }) => scene.lostRecords);
  expect(counts, 'a loss never disappears').toEqual(counts.toSorted((one, other) => one - other));
  for (const { scene, partitions, beat } of shown) {
    const { records, lostRecords, logs } = partitions[0]!;
    expect([scene.lostRecords, lostRecords]).toEqual(
      Array(2).fill(records.filter(({ fate }) => fate === 'lost').length),
    );
    for (const { offset, heldBy } of records)
      for (const { endOffset } of logs.filter(({ broker }) => heldBy.includes(broker)))
        expect(offset).toBeLessThan(endOffset);
    // No copy outlives the power failure that removes it.
    if (beat[0]?.kind === 'truncation' && beat[0].isPowerFailure) expect(records).toEqual(scene.partitions[0]!.records);
  }
}

test.each(settings)('each frame of the accidents with %s is true', { timeout: 600_000 }, async (options) => {
  for (const accident of await accidentsOf(options)) {
    const console = newConsole();
    const script = await console.ok(`kafka-lab tolerance ${options} ${accident}`);
    const commands = script.match(/^kafka-.*?(?= \|\| |$)/gm)!;
    const shown = await play(console, commands);
    const events = await dataOf(console, 'kafka-lab events --topic orders');
    expectSameEvents(shown, events);
    expectTrueLosses(shown);
    if (accident.endsWith('lose')) expect(shown.at(-1)!.scene.lostRecords).toBeGreaterThan(0);
  }
});
