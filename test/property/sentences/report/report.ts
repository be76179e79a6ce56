import { type Court, judge, type Output, type Scene, type Statement } from '../judge';
import type { Partition } from '../moment';
import { reportedReasons } from '../reasons';
import { hasNoLeader, refuses } from '../trials';
import { command, listOf, number, textLike } from '../values';
import { zooKeeperJudges } from '../zooKeeper';
import { clockJudges } from './clock';
import { lossJudges, lostBeyond, lostByWait } from './losses';
import { meanwhileJudges } from './meanwhile';
import { nodeJudges } from './nodes';
import { hasNewLeader, partitionJudges } from './partitions';
import { offeredWait, waitJudges } from './waits';

/** The user causes these with `kafka-lab fault`. The others follow from them, or have a sentence of their own. */
const usersFaults = ['slow-follower', 'cut', 'delay', 'lose-ack', 'full-disk', 'failed-dir'];

export const report: Output = {
  sources: [
    'features/views/changes/',
    'features/common/command/hints/lossWarning.ts',
    'features/common/command/cluster/lastingFaults.ts',
    'features/common/obstacles/sizeLimitText.ts',
    'sim/story/zooKeeperFailure.ts',
  ],
  faultsOf,
  borrowed: reportedReasons,
  exempt: { 'it is not about a cluster': ["KAFKA_LAB_REPORT must be always or never, not '{0}'. It is ignored."] },
  judges: {
    ...{ ...nodeJudges, ...partitionJudges, ...meanwhileJudges, ...waitJudges },
    ...{ ...lossJudges, ...clockJudges, ...zooKeeperJudges },
    'ZooKeeper has stopped.': judge([], async ({ now }) => (await now.ask('kafka-lab zookeeper start')).exitCode === 0),
    'ZooKeeper is running again.': judge(
      [],
      async ({ now }) => (await now.ask('kafka-lab zookeeper stop')).exitCode === 0,
    ),
    'Faults that remain: {0}.': judge([listOf('[a-z][\\w /-]*\\w', '; ')], ({ now }, named) =>
      named.is(
        now.stored.faults
          .filter(({ kind }) => usersFaults.includes(kind))
          .map(({ kind, target }) => `${kind} ${target}`),
      ),
    ),
    '{0} similar events, such as {1}': judge(
      [number, textLike('.+?\\.(?= [A-Z]|$)')],
      async ({ before, now }, count, example) => {
        const groups = await now.eventsSince(before, '');
        return groups.some((each) => each.count === count && `${each.subject}: ${each.what}.` === example);
      },
    ),
    'More has changed: {0}': judge([command], async ({ before, now }, listing) => {
      const countIn = async (moment) => (await moment.data('events --all')).length;
      return (await now.ask(listing)).exitCode === 0 && (await countIn(now)) !== (await countIn(before));
    }),
    'List the partitions: {0}': judge([command], async ({ now }, listing) => {
      const { out } = await now.ask(listing);
      return now.partitions.every(({ name }) => out.includes(`\n${name} `));
    }),
  },
};

const drawnRow = /^ {4}(?:broker \d+ {2}|lost {2}|\| is the)/;

/** The lines of a report, without its drawings. */
function linesOf(rows: readonly string[]): readonly string[] {
  const text = rows.filter((row) => !drawnRow.test(row)).join('\n');
  return text === ''
    ? []
    : text
        .replaceAll(/\n +/g, ' ')
        .replaceAll(/^kafka-lab: /gm, '')
        .split('\n');
}

async function faultsOf(court: Court, scene: Scene): Promise<string[]> {
  const { rows } = scene;
  const lines = linesOf(rows);
  // A quoted event is true to `kafka-lab events`, or else no judge knows it.
  const events = await scene.now.eventsSince(scene.before);
  const quotations = events.map(({ subject, what }) =>
    `${subject}: ${what.replace('frozen', 'paused')}.`.toLowerCase(),
  );
  const statements = lines.map((line): Statement => {
    const subject = /^\w+-\d+(?=:)/.exec(line)?.[0];
    const quotation = quotations.find((each) => `${line.toLowerCase()} `.startsWith(`${each} `));
    return { subject, text: line.slice((quotation ?? subject)?.length ?? 0) };
  });
  const isTooLarge = rows.length > 10 || rows.some((row) => row.length > 80);
  return [
    ...(await court.faultsOf(statements, scene)),
    ...(await omissionsOf(lines, scene)).map((each) => `missing: ${each}`),
    ...(isTooLarge ? ['too large'] : []),
  ];
}

async function omissionsOf(lines: readonly string[], { before, now }: Scene): Promise<readonly string[]> {
  const text = lines.join('\n');
  const hasGot = (problem: (partition: Partition) => boolean) =>
    now.partitions.some((each) => problem(each) && !problem(before.partition(each.name) ?? each));
  const omissions: string[] = [];
  if ((await lostBeyond(now, before)).length > 0 && !/^\d+ acknowledged/.test(text))
    omissions.push('the loss, as the first line');
  if (hasGot(hasNoLeader) && !/has no leader|Without a leader/.test(text)) omissions.push('no leader');
  if (hasGot(refuses) && !/acks=all fail|Refusing/.test(text)) omissions.push('refused writes');
  if (now.partitions.some(hasNewLeader(before)) && !/leads now|new leader|Leader \w+ ->|More has changed/.test(text))
    omissions.push('an election');
  const isCalledHarmless = offeredWait(lines) && !/^(?:Careful|Not checked)/m.test(text);
  if (isCalledHarmless && (await now.records()).length > 0 && (await lostByWait({ now, lines })).length > 0)
    omissions.push('that the wait loses records');
  return omissions;
}
