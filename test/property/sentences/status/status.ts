import { descriptionJudges } from '../description';
import { type Court, claim, judge, type Output, partOfValue, type Scene, type Statement } from '../judge';
import type { Moment } from '../moment';
import { dueCommand } from '../report/waits';
import { staleLeaderJudges } from '../staleLeaders';
import { aWhileMs, holdsForAll, isDisturbed, leaderLog } from '../trials';
import {
  clause,
  nodes,
  number,
  numbers,
  otherSentence,
  partitionName,
  restOfLine,
  textLike,
  time,
  word,
} from '../values';
import { zooKeeperJudges } from '../zooKeeper';
import { groupJudges } from './groups';
import { internalTopicJudges } from './internalTopics';
import { headlineIn, largeScreenOf, wrongRowsIn } from './largeCluster';
import { nodeJudges } from './nodes';
import { partitionJudges, rarePartitionJudges } from './partitions';

const clockIs = (...modes: string[]) =>
  judge([time], ({ now }, ms) => ms === now.nowMs && modes.includes(now.stored.clockMode));

/** The rows of `kafka-reassign-partitions --list`. */
async function runningMoves(now: Moment): Promise<readonly string[] | undefined> {
  if (!now.server) return undefined;
  return (await now.ask(`kafka-reassign-partitions ${now.server} --list`)).out.match(/^\S+-\d+: .*/gm) ?? [];
}

const countLines = (lines: readonly string[], start: RegExp) => lines.filter((line) => start.test(line)).length;

export const status: Output = {
  sources: [
    'features/views/status/',
    'features/views/description/',
    'features/common/findings/',
    'sim/story/zooKeeperFailure.ts',
  ],
  faultsOf,
  borrowed: { ...descriptionJudges, ...rarePartitionJudges },
  exempt: {
    'it is a title, a label or a pointer': [
      ...['The cluster sees it', 'Log end', 'High watermark', 'In sync', "(+N) counts Kafka's own topics"],
      ...[
        'Why: {0}    One topic: {1}',
        'controller {0}',
        'What happened last',
        'Why: {0}    History: {1}',
        '{0}, without the pending commands',
        'If nobody acts',
        '{0} (the clock stands still)',
        '(more: --all)',
      ],
      ...['Brokers: {0}', 'Other brokers: {0}', 'group {0}', 'no coordinator', '{0} listener', 'SCRAM users'],
    ],
    'it is about the screen or about kafka-lab': [
      'In a cluster of this size, ask: {0}',
      'Not listed: {0} (use --all)',
      '... {0} more',
      'Not listed: {0} (use --all without --problems)',
      'This is {0}.',
      'Back to your own cluster: {0}',
      'Back to your own cluster: {0}',
      'Stored, but not enforced here: {0}',
    ],
    'it is a cell of a table, whose rows `wrongRowsIn` counts': [
      ...['lost records', 'broker {0} is out of sync', 'all {0}', '{1} of {0}'],
    ],
    'it quotes an event': ['{0} similar events, such as {1}', 'in {0}, it will run {1}'],
    'it is the short form of a judged sentence': ['alive, {0} left'],
    'only another command prints it': [
      'Clock: {0}, as it was then',
      ...['{0} cannot reach broker {1}: {2}.', 'Broker {0}'],
      'Give the broker its old id again: {0}',
      'The groups in {0} cannot join or commit.',
      'The transactions in {0} cannot start or end.',
      'writes with acks=all fail',
    ],
    [claim("the lag is that of Kafka's tool")]: [
      'at least {0}',
      '-{0} (ahead of the log)',
      '{0}, and {1} ahead of the log',
    ],
    [claim('a move has a reason')]: [
      'no controller is active that could end it',
      'its new replicas are in sync, but the controller looks again only after an ISR change or a restart',
    ],
    'only a real client can commit such an offset': ['No lost record explains this offset.'],
    'no play has a copy of a real cluster, a compose file or a server.properties of its own': [
      '{0} (assumed)',
      '"killed" is an assumption for broker {0}. The source shows only its absence.',
      'Warning: {0} {1}',
      'To keep the records, see: {0}',
      'No controller can be elected, because these lack controller.quorum.voters: {0}. A static quorum needs it.',
    ],
  },
  judges: {
    ...{ ...partitionJudges, ...nodeJudges, ...groupJudges, ...internalTopicJudges },
    ...{ ...zooKeeperJudges, ...staleLeaderJudges },
    '{0}, and {1} more': partOfValue,
    '{0} and {1} more': partOfValue,
    '{0} ({1}), cluster {2}': judge(
      [textLike('Kafka [\\d.]+'), word, textLike('[\\w-]+')],
      async ({ start, now }, release, mode, id) => {
        const [version, modeId] = now.stored.profile.split('-');
        if (!release.startsWith(`Kafka ${version}.`) || (mode === 'ZooKeeper') !== (modeId === 'zk')) return false;
        return start.server
          ? (await start.ask(`kafka-cluster cluster-id ${start.server}`)).out.includes(id)
          : undefined;
      },
    ),
    'Clock: {0}, live': clockIs('live'),
    'Clock: {0}, stands still ({1})': clockIs('manual', 'script'),
    'Fault: {0}': judge([restOfLine], ({ now }, text) =>
      now.stored.faults.some(({ kind, target }) => `${kind} ${target}`.trimEnd() === text),
    ),
    'A producer writes to {0} while the clock moves.': judge([word], async ({ now }, topic) => {
      const writable = now.partitions.filter(
        (each) => each.topic === topic && each.isr.length === each.replicas.length,
      );
      const then = await now.later(5000);
      const endOf = (moment: Moment, name: string) => leaderLog(moment.partition(name))?.endOffset ?? 0;
      return now.server ? holdsForAll(writable, ({ name }) => endOf(then, name) > endOf(now, name)) : undefined;
    }),
    'Pending, due in {0}: {1}': dueCommand,
    'Failed at {0}: {1} ({2})': judge([time, clause, restOfLine], ({ now, typed }, atMs, command) => {
      const wasTyped = typed.some((each) => each.command === command);
      return wasTyped && atMs <= now.nowMs && now.stored.scheduled?.some((each) => each.atMs === atMs && each.problem);
    }),
    'More scheduled actions: {0}': judge(
      [number],
      ({ now, lines }, count) => countLines(lines, /^(?:Pending,|Failed at)/) + count === now.stored.scheduled?.length,
    ),
    'A reassignment moves {0} to the replicas {1}.': judge([partitionName, numbers], async ({ now }, name, target) => {
      const moves = await runningMoves(now);
      const row = moves?.find((each) => each.startsWith(`${name}:`));
      const removed = /removing: ([\d,]+)/.exec(row ?? '')?.[1]?.split(',') ?? [];
      const kept = now.partition(name).replicas.filter((id) => !removed.includes(String(id)));
      return moves && row !== undefined && kept.join() === target.join();
    }),
    '{0} Not in sync yet: {1}.': judge([otherSentence, nodes], ({ now, line }, _, { ids }) => {
      const [, name, target] = /moves (\S+) to the replicas ([\d,]+)/.exec(line)!;
      return (
        target!
          .split(',')
          .filter((id) => !now.partition(name!).isr.includes(Number(id)))
          .join() === ids.join()
      );
    }),
    'More running reassignments: {0}': judge([number], async ({ now, lines }, count) => {
      const moves = await runningMoves(now);
      return moves && moves.length === countLines(lines, /^A reassignment moves/) + count;
    }),
    'The reassignment of {0} waits: {1}.': judge([partitionName, restOfLine], async ({ now }, name, reason) => {
      const { replicas, isr } = now.partition(name);
      if (/throttle|copying|catching up/.test(reason)) return replicas.some((id) => !isr.includes(id));
      return isDisturbed(now, aWhileMs)
        ? undefined
        : (await now.later(aWhileMs)).partition(name).replicas.join() === replicas.join();
    }),
  },
};

/** The summary, the notes, and the cells of the tables that are sentences. The section of events only quotes them. */
function statementsIn(text: string): readonly Statement[] {
  return text
    .trimEnd()
    .split('\n\n')
    .flatMap((section): readonly Statement[] => {
      const [first = '', ...rows] = section.split('\n');
      const cellsBelow = (title: string) =>
        rows.map((row) => ({ subject: row.split(' ')[0], text: row.slice(first.indexOf(title)).split('  ')[0]! }));
      if (/^Broker {2}/.test(first)) return cellsBelow('The cluster sees it').filter((each) => each.text.includes(' '));
      if (/^Partition {2}/.test(first)) return cellsBelow('Problem').filter((each) => each.text !== '-');
      if (/^(?:Problem {2}|Group {2}|What happened last|Kafka \d.*\d\d:\d\d)/.test(first)) return [];
      if (first.startsWith('If nobody acts')) return rows.map((row) => ({ text: row.trim() }));
      return [first, ...rows].filter((row) => !row.startsWith(' ')).map((row) => ({ text: row }));
    });
}

const minLargePartitions = 7;

async function faultsOf(court: Court, scene: Scene): Promise<string[]> {
  const { now } = scene;
  const faults = await court.faultsOf(statementsIn(await now.shown('kafka-lab status')), scene);
  // Only this screen has the release, the clock and a controller that works.
  const header = (await now.shown('kafka-lab status --all')).match(/^(?:Kafka .*, cluster|Clock:|Controller:) .*/gm)!;
  faults.push(
    ...(await court.faultsOf(
      header.map((text) => ({ text })),
      scene,
    )),
  );
  if (now.partitions.length < minLargePartitions) return faults;
  const screen = await largeScreenOf(now);
  const wrongRows = wrongRowsIn(screen, now).map((row) => `false: ${row}`);
  return [...faults, ...wrongRows, ...(await court.faultsOf([headlineIn(screen)], scene))];
}
