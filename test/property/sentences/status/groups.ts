import { commits, consume, consumeAs, groupRow, isServed } from '../clients';
import { type Hearing, type Judges, judge } from '../judge';
import { hasNoLeader, leaderLog } from '../trials';
import { clause, command, number, partitionName, textLike, time, word } from '../values';

/** The group and the partition that the line, or the nearest one above it, is about. */
function placeOf({ now, line, lines }: Hearing) {
  const named = lines.slice(0, lines.indexOf(line) + 1).findLast((each) => /[Gg]roup \w+ .*\w-\d/.test(each))!;
  return { group: /[Gg]roup (\w+)/.exec(named)![1]!, partition: now.partition(/\w+-\d+/.exec(named)![0]) };
}

const rowOf = (hearing: Hearing) => {
  const { group, partition } = placeOf(hearing);
  return groupRow(hearing.now, group, partition);
};

async function firstOffsetRead(hearing: Hearing, reset: 'earliest' | 'latest', now = hearing.now) {
  const { group, partition } = placeOf(hearing);
  return [...(await consumeAs(now, partition, group, reset)).keys()][0];
}

const lostOffsets = async (hearing: Hearing) =>
  (await hearing.now.lostRecords())
    .filter((each) => each.partition === placeOf(hearing).partition.name)
    .map((each) => each.offset!);

const followsReset = judge([], async (hearing) => {
  const { partition } = placeOf(hearing);
  if (!hearing.now.server || hasNoLeader(partition)) return undefined;
  const [first] = (await consume(hearing.now, partition)).keys();
  return (
    (await firstOffsetRead(hearing, 'earliest')) === first && (await firstOffsetRead(hearing, 'latest')) === undefined
  );
});

/** `status` and `explain` print these. */
export const offsetJudges: Judges = {
  'The offset of group {0} in {1} expired at {2} (offsets.retention.minutes).': judge(
    [word, partitionName, time],
    async (hearing, _, __, atMs) => atMs <= hearing.now.nowMs && (await rowOf(hearing)) === null,
  ),
  'Group {0} has lost its commit of offset {1} in {2}: {3}.': judge(
    [word, number, partitionName, textLike('.+?\\)')],
    async (hearing, _, offset) => {
      const hasLostCommit = (await hearing.now.lostRecords('__consumer_offsets')).length > 0;
      const row = await rowOf(hearing);
      return hasLostCommit && (row === undefined ? undefined : row?.offset !== offset);
    },
  ),
  'Group {0} has a lag of {1} on deleted records of {2}. It is at offset {3}, and the log starts at {4}.': judge(
    [word, number, partitionName, number, number],
    async (hearing, _, lag, name, offset, startOffset) => {
      const row = await rowOf(hearing);
      const hasStart = leaderLog(hearing.now.partition(name))?.startOffset === startOffset;
      return row === undefined ? undefined : row?.offset === offset && hasStart && lag === startOffset - offset;
    },
  ),
  'Group {0} is ahead of the log of {1}: it is at offset {2}, but the log ends at {3}.': judge(
    [word, partitionName, number, number],
    async (hearing, _, __, offset, endOffset) => {
      const row = await rowOf(hearing);
      return row === undefined ? undefined : row?.offset === offset && row.endOffset === endOffset && row.lag < 0;
    },
  ),
  'Group {0} was ahead of the log of {1}. Other records now have the offsets before its offset {2}.': judge(
    [word, partitionName, number],
    async (hearing, _, __, offset) => {
      const row = await rowOf(hearing);
      if (!(await lostOffsets(hearing)).includes(offset - 1)) return false;
      return row === undefined ? undefined : row?.offset === offset && row.lag >= 0;
    },
  ),
};

export const groupJudges: Judges = {
  ...offsetJudges,
  'Its next consumer follows auto.offset.reset: earliest reads all stored records, and latest skips them.':
    followsReset,
  'While the log is shorter, a consumer follows auto.offset.reset.': followsReset,
  'Its next consumer continues at the older offset {0}.': judge([number], async (hearing, offset) =>
    hearing.now.server && !hasNoLeader(placeOf(hearing).partition)
      ? (await firstOffsetRead(hearing, 'latest')) === offset
      : undefined,
  ),
  'Records that it had passed were lost: {0} ({1}).': judge([clause, clause], async (hearing) => {
    const row = await rowOf(hearing);
    return row ? (await lostOffsets(hearing)).some((offset) => offset < row.offset) : undefined;
  }),
  'A consumer that continues at offset {0} skips the new records at offsets {1} to {2}.': judge(
    [number, number, number],
    async (hearing, offset, first, last) => {
      const row = await rowOf(hearing);
      const firstReplaced = Math.min(row?.endOffset ?? 0, ...(await lostOffsets(hearing)));
      return row ? row.offset === offset && last === offset - 1 && first === firstReplaced : undefined;
    },
  ),
  "Kafka's Java consumer checks the leader epoch and goes back to offset {0}, unless auto.offset.reset is none.": judge(
    [number],
    async (hearing, offset) => {
      const { topic, number: partition } = placeOf(hearing).partition;
      if (!hearing.now.server) return undefined;
      const written = await hearing.now.after(`kafka-lab produce ${topic} probe --partition ${partition} --acks 1`);
      return (await firstOffsetRead(hearing, 'earliest', written)) === offset;
    },
  ),
  'More offsets with problems: {0} ({1})': judge([number, command], async ({ now, lines, typed }, count) => {
    const named = lines.filter((line) => /^(?:Group \w+ (?:is|was|has a|has lost)|The offset of)/.test(line)).length;
    const groups = new Set(typed.flatMap((each) => /--group (\w+)/.exec(each.command)?.[1] ?? []));
    let aheadCount = 0;
    for (const group of groups)
      for (const partition of now.partitions) if (((await groupRow(now, group, partition))?.lag ?? 0) < 0) aheadCount++;
    return named + count === aheadCount;
  }),
  'Group {0} has no coordinator: {1} has no working leader ({2})': judge(
    [word, partitionName, textLike('kafka-[^)]+')],
    async ({ now }, group, name) => !isServed(now, now.partition(name)) && !(await commits(now, group)),
  ),
};
