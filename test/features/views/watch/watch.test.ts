import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { displayWidth } from '../../../../src/base/text/columns';
import { loadPaint } from '../../../../src/base/text/paint';
import { english } from '../../../../src/base/text/phrase';
import { noChange } from '../../../../src/features/views/description/forecast';
import { descriptionOf } from '../../../../src/features/views/description/headline';
import {
  type ClusterOverview,
  clusterOverview,
  type OverviewScope,
} from '../../../../src/features/views/status/overview';
import { HistoryReplay } from '../../../../src/features/views/watch/historyReplay';
import { screenLines } from '../../../../src/features/views/watch/layout';
import { readScreenData } from '../../../../src/features/views/watch/screenData';
import { afterKey, initialOptions, type ViewOptions } from '../../../../src/features/views/watch/viewOptions';
import { Console } from '../../../property/console';

const servers = '--bootstrap-server localhost:9092';

const maxEvents = 50;

/** A cluster whose commands run in this process. `withSession` opens its file to read the state. */
let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => {
  console.remove();
});

const overviewOf = (scope: OverviewScope = {}): ClusterOverview =>
  console.withSession((session) => session.read((view) => clusterOverview(view, { events: maxEvents, ...scope })));

const description = () => console.withSession((session) => session.read((view) => descriptionOf(view, noChange)));

/** The lines of a screen with this size. Checks the width of every line, except for events (they have a date). */
async function screen(overview: ClusterOverview, columns: number, rows: number, options = initialOptions) {
  const paintAndLanguage = { paint: await loadPaint(undefined), translate: english };
  const lines = screenLines(
    { overview, description: description(), topicCounts: [], position: undefined, alerts: [], logLines: [] },
    options,
    paintAndLanguage,
    {
      columns,
      rows,
    },
  );
  expect(lines).toHaveLength(rows);
  for (const line of lines)
    if (!line.includes('  2026-')) expect(displayWidth(line), line).toBeLessThanOrEqual(columns);
  return lines;
}

describe('the screen', () => {
  beforeEach(() =>
    console.ok(
      'kafka-lab init --seed 7 --brokers 5',
      `kafka-topics ${servers} --create --topic quiet --replica-assignment 2:3,3:2`,
      `kafka-topics ${servers} --create --topic broken --partitions 10 --replication-factor 1`,
      'kafka-lab produce quiet a b c',
      `kafka-console-consumer ${servers} --topic quiet --group readers --from-beginning --max-messages 1`,
      'kafka-lab broker kill 1',
      'kafka-lab clock advance 20s',
    ),
  );

  test.each([60, 100, 200])('shows all important parts at %d columns', async (columns) => {
    const all = (await screen(overviewOf(), columns, 60)).join('\n');
    expect(all).toMatch(/^broken-\d and broken-\d have no leader/);
    expect(all).toMatch(/^1 .* killed .*fenced/m);
    expect(all).toMatch(/^broken-\d+ +none +1 .*offline/m);
    expect(all).toMatch(/^quiet-0 +2 +2,3 +2,3 /m);
    expect(all).toMatch(/^readers +Empty +0 +2$/m);
    expect(all).toMatch(/broker 1: process killed/);
    expect(all).toMatch(/(?:by|\$) kafka-lab broker kill 1/);
  });

  test('hides log lines before a failed broker, and shows the newest failure first', async () => {
    await console.ok('kafka-lab broker kill 2', 'kafka-lab clock advance 3s');
    const logLines = Array(2).fill({ timeMs: 0, node: 3, level: 'WARN', message: 'Connection failed' });
    const content = {
      overview: overviewOf(),
      description: description(),
      topicCounts: [],
      position: undefined,
      alerts: [],
      logLines,
    };
    const style = { paint: await loadPaint(undefined), translate: english };
    const shown = (rows: number) => screenLines(content, initialOptions, style, { columns: 80, rows }).join('\n');
    expect(shown(24)).toMatch(/^2 +killed.*\n1 +killed/m);
    expect(shown(50)).toContain('Last log lines');
  });

  test('groups the problems if the partitions do not fit, and a selected topic all its partitions', async () => {
    await console.ok('kafka-topics --bootstrap-server localhost:9093 --create --topic big --partitions 48');
    const style = { paint: await loadPaint(undefined), translate: english };
    const shown = (rows: number, options: ViewOptions) => {
      const content = console.withSession((session) =>
        session.read((view) => readScreenData(view, new HistoryReplay(), options, rows)),
      );
      return screenLines(content, options, style, { columns: 80, rows }).join('\n');
    };
    for (const rows of [10, 24]) {
      expect(shown(rows, initialOptions)).toMatch(/^no leader +2 +broken$/m);
      expect(shown(rows, initialOptions)).toMatch(/^1 +killed|^Brokers: 1 killed/m);
    }
    expect(shown(18, { ...initialOptions, topic: 'broken' }).match(/^broken-\d {2}/gm)).toHaveLength(10);
    expect(shown(24, { ...initialOptions, scrollOffset: 1 })).not.toContain('Topics');
  });

  test('shows no empty table', async () => {
    expect((await screen({ ...overviewOf(), groups: [] }, 100, 60)).join('\n')).not.toContain('Group ');
  });

  test('shows the worst partitions first at any height, and the number of hidden ones', async () => {
    for (let rows = 1; rows <= 60; rows++) {
      const lines = await screen(overviewOf(), 100, rows);
      expect(lines.at(-1)).toContain('q quit');
      // A smaller screen may have no space for partitions.
      if (rows < 12) continue;
      const partitions = lines.filter((line) => /^(?:broken|quiet)-\d+ {2}/.test(line));
      expect(partitions[0]).toContain('offline');
      const { partitionCount } = overviewOf();
      if (partitions.length < partitionCount) expect(lines).toContain(`... ${partitionCount - partitions.length} more`);
    }
  });
});

test('the user can go back in the history, and the screen shows the cluster of that time', async () => {
  await console.ok(
    'kafka-lab init --seed 7',
    `kafka-topics ${servers} --create --topic a --replica-assignment 1:2`,
    'kafka-lab produce a x y',
    'kafka-lab broker kill 1',
    'kafka-lab clock advance 20s',
    'kafka-lab produce a z',
  );
  const past = new HistoryReplay();
  let untilOffset: number | undefined;
  const screenRows = 50;
  /**
   * Moves through the history, or back if negative. Returns what the screen shows: [chapters before the present
   * (undefined in the present), leader of a-0, end offset of the leader's log, subject of the last event].
   */
  const go = (chapters: number) => {
    const { overview, position } = console.withSession((session) =>
      session.read((view) => readScreenData(view, past, { ...initialOptions, untilOffset, chapters }, screenRows)),
    );
    untilOffset = position?.offset;
    const [partition] = overview.partitions;
    const log = partition?.logs.find(({ broker }) => broker === partition.leader);
    const event = overview.events.at(-1);
    return [position && position.chapters - position.chapter, partition?.leader, log?.endOffset, event?.subject];
  };
  expect(go(0)).toEqual([undefined, 2, 3, 'broker 1']);
  expect(go(-1)).toEqual([1, 2, 2, 'broker 1']);
  expect(go(-1)).toEqual([2, 1, 2, 'broker 1']);
  expect(go(-1)).toEqual([3, 1, 2, 'topic a']);
  expect(go(-1)).toEqual([4, 1, undefined, 'topic a']);
  expect(go(-1)).toEqual([5, undefined, undefined, 'cluster']);
  expect(go(-1)).toEqual([5, undefined, undefined, 'cluster']);
  expect(go(3)).toEqual([2, 1, 2, 'broker 1']);
  await console.ok('kafka-lab produce a more');
  expect(go(0).slice(1)).toEqual([1, 2, 'broker 1']);
  expect(go(9)).toEqual([undefined, 2, 4, 'broker 1']);
  past.close();
});

describe('keys', () => {
  const topics = ['a', 'b'];
  const press = (...keys: readonly string[]): ViewOptions =>
    keys.reduce((options, key) => afterKey(options, key, { pageSize: 10, topics, lastOffset: 7 }), initialOptions);

  test('select a topic', () => {
    expect(press('t', 't').topic).toBe('b');
    expect(press('t', 't', 't').topic).toBe('');
    expect(press('T').topic).toBe('b');
    expect(press('/', 'q', 'x', 'backspace', 's', 'return')).toMatchObject({ topic: 'qs', isTyping: false });
    expect(press('/', 'q', 'escape')).toEqual(initialOptions);
  });

  test('pause and continue', () => {
    expect(press('p').untilOffset).toBe(7);
    expect(press('p', ' ').untilOffset).toBeUndefined();
    expect(press('left', 'left', 'right').chapters).toBe(-1);
  });

  test('scroll, sort and quit', () => {
    expect(press('pagedown', 'down', 'up', 'up').scrollOffset).toBe(9);
    expect(press('up').scrollOffset).toBe(0);
    expect(press('down', 's')).toMatchObject({ scrollOffset: 0, byName: true });
    for (const key of ['q', 'ctrl-c']) expect(press(key).hasQuit).toBe(true);
    expect(press('/', 'ctrl-c').hasQuit).toBe(true);
  });
});
