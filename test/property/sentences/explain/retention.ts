import { type Hearing, type Judges, judge, judgedBy } from '../judge';
import type { Moment } from '../moment';
import { leaderLog } from '../trials';
import { number, otherSentence, textLike, time, word } from '../values';
import { partitionOf } from './symptoms';

const logOf = (hearing: Hearing) => leaderLog(partitionOf(hearing))!;

/** Whether `kafka-configs` shows each of these settings for the topic, or for its leader. */
async function hasSettings(hearing: Hearing, ...settings: string[]) {
  const { now } = hearing;
  const { topic, leader } = partitionOf(hearing);
  if (!now.server) return undefined;
  const describe = async (entity: string) =>
    (await now.ask(`kafka-configs ${now.server} --describe --all ${entity}`)).out;
  const shown = (await describe(`--topic ${topic}`)) + (await describe(`--broker ${leader}`));
  return settings.every((each) => shown.includes(`  ${each} `));
}

const setting = textLike('[\\w.]+=-?\\w+');
const settingHolds = judge([setting], hasSettings);

export const retentionJudges: Judges = {
  'Without its oldest segment the log would be below that limit, so the segment stays.': judge(
    [],
    async ({ now, subject }) => {
      const startOf = (moment: Moment) => leaderLog(moment.partition(subject))?.startOffset;
      return startOf(await now.later(10 * 60_000)) === startOf(now);
    },
  ),
  'The cleaner stops at the last stable offset, {0}. Later records are not decided.': judge(
    [number],
    async ({ now, subject }, offset) => {
      const { records } = await now.data(`ledger ${subject}`);
      return records.find(({ fate }) => fate === 'waiting')?.offset === offset;
    },
  ),
  'The records before offset {0} were deleted, last at {1} ({2}).': judge(
    [number, time, textLike('.+')],
    async (hearing, offset, atMs) => {
      const events = await hearing.now.data(`events --all ${hearing.subject}`);
      return (
        logOf(hearing).startOffset === offset && events.some((each) => each.kind === 'deletion' && each.timeMs === atMs)
      );
    },
  ),
  'The oldest segment has expired ({0}).': settingHolds,
  'Records do not expire ({0}).': settingHolds,
  'Nothing is removed, because of {0}.': settingHolds,
  'A write closes it once it exceeds segment.bytes={0} or segment.ms={1}.': judge([word, word], (hearing, bytes, ms) =>
    hasSettings(hearing, `segment.bytes=${bytes}`, `segment.ms=${ms}`),
  ),
  'The log has {0} bytes, which exceeds retention.bytes={1}.': judge([number, number], async (hearing, size, limit) => {
    const { now } = hearing;
    const { name, topic, leader } = partitionOf(hearing);
    if (!now.server) return undefined;
    const { out } = await now.ask(
      `kafka-log-dirs ${now.server} --describe --topic-list ${topic} --broker-list ${leader}`,
    );
    return (
      size > limit &&
      out.includes(`"partition":"${name}","size":${size},`) &&
      hasSettings(hearing, `retention.bytes=${limit}`)
    );
  }),
  'All records are in the open segment. {0}': judge([otherSentence], async (hearing) => {
    const { name, leader } = partitionOf(hearing);
    const { startOffset, endOffset } = logOf(hearing);
    const file = `/var/kafka/data-${leader}/${name}/${String(startOffset).padStart(20, '0')}.log`;
    return (await hearing.now.ask(`kafka-dump-log --files ${file}`)).out.includes(`lastOffset: ${endOffset - 1} `);
  }),
  'The oldest segment stays until the high watermark reaches its end, offset {0}.': judge(
    [number],
    (hearing, offset) => logOf(hearing).highWatermark < offset && offset <= logOf(hearing).endOffset,
  ),
  'The next check deletes the oldest segment at {0} ({1}).': judgedBy('retention deletes on time'),
  'The oldest segment expires with its newest record at {0} ({1}). The next check after that deletes it ({2}).':
    judgedBy('retention deletes on time'),
  'Compaction leaves the open segment as it is, from offset {0} on. {1}': judgedBy(
    'the open segment stays',
    number,
    otherSentence,
  ),
};
