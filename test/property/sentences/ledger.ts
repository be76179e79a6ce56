import { consume, isReadable, isServed } from './clients';
import { type Court, claim, type Hearing, judge, type Output, type Scene, type Statement, type Verdict } from './judge';
import type { Moment, Written } from './moment';
import { staleLeaderJudges } from './staleLeaders';
import { holdsForAll, leaderLog, runs } from './trials';
import { command, counted, number, otherSentence, restOfLine, textLike, time, word } from './values';

const topicOf = ({ line }: Hearing) => /^\w+/.exec(line)![0];

async function recordsOf(hearing: Hearing, topic = topicOf(hearing)): Promise<readonly Written[]> {
  return (await hearing.now.records()).filter(({ partition }) => partition.startsWith(`${topic}-`));
}

/** The subject of a record's row is its place in the ledger. */
const recordOf = async ({ now, subject }: Hearing) => (await now.records())[Number(subject)]!;

/** A record whose commit marker is gone stays in the log, but counts as aborted. */
const isolationFor = ({ transaction }: Written) => (transaction === 'commit lost' ? 'read_committed' : undefined);

/** A retry can write a value again at the same offset, on another leader. Only the leader epoch tells the two apart. */
async function isOtherAttemptInItsPlace(now: Moment, { partition, offset, value, leaderEpoch }: Written) {
  const isAlike = (each: Written) => each.partition === partition && each.offset === offset && each.value === value;
  if ((await now.records()).filter(isAlike).length < 2) return false;
  const { leader, replicas } = await now.data(`replication show ${partition}`);
  const { epochs } = replicas.find(({ broker }) => broker === leader);
  return epochs.findLast(({ startOffset }) => startOffset <= offset!).epoch !== leaderEpoch;
}

/** Whether the record is no longer where it was written, although nobody has deleted it. */
async function isMissing(now: Moment, record: Written): Promise<Verdict> {
  const { partition: name, offset, value } = record;
  const partition = now.partition(name);
  if (!isServed(now, partition)) return undefined;
  const { startOffset = 0, highWatermark = 0, endOffset = 0 } = leaderLog(partition) ?? {};
  if (offset! < startOffset) return false;
  if (offset! >= highWatermark) return offset! >= endOffset || undefined;
  const isRead = (await consume(now, partition, isolationFor(record))).get(offset!)?.startsWith(value.slice(0, 20));
  return !isRead || isOtherAttemptInItsPlace(now, record);
}

/** A consumer must miss each record that counts as lost, and no other one with an acknowledgement. */
async function hasCounts(hearing: Hearing, topic: string, written: number, acknowledged: number, lost = 0) {
  const records = (await recordsOf(hearing, topic)).filter(({ offset }) => offset !== null);
  const promised = records.filter((each) => each.promised !== null);
  const hasLost = promised.filter(({ fate }) => fate === 'lost').length === lost;
  if (records.length !== written || promised.length !== acknowledged || !hasLost) return false;
  const verdict = await holdsForAll(promised, async (record) => {
    const missing = await isMissing(hearing.now, record);
    return missing === undefined ? undefined : missing === (record.fate === 'lost');
  });
  return promised.length === 0 || verdict;
}

const timesRead = async (now: Moment, { partition, value }: Written) =>
  [...(await consume(now, now.partition(partition))).values()].filter((each) => each === value).length;

/** The command that has sent the record, if `kafka-lab produce` has. */
const produceOf = ({ typed }: Hearing, { value }: Written) =>
  typed.findLast(({ command: line }) => line.startsWith('kafka-lab produce') && line.split(' ').includes(value));

const acks = textLike('0|1|all');
const answerWas = (fits: (record: Written, exitCode: number) => boolean) =>
  judge([acks], async (hearing, sent) => {
    const record = await recordOf(hearing);
    const produce = produceOf(hearing, record);
    const defaultAcks = hearing.now.stored.profile === '2.8-zk' ? '1' : 'all';
    return (
      produce && (/--acks (\w+)/.exec(produce.command)?.[1] ?? defaultAcks) === sent && fits(record, produce.exitCode)
    );
  });

const isHeldBack = async (hearing: Hearing): Promise<Verdict> => {
  const { partition: name, offset } = await recordOf(hearing);
  const partition = hearing.now.partition(name);
  return isServed(hearing.now, partition)
    ? !(await consume(hearing.now, partition, 'read_committed')).has(offset!)
    : undefined;
};

/** The values that follow a higher one in the log. A producer with --payload-monotonic counts upwards. */
async function overtakenValues(now: Moment, name: string): Promise<readonly string[] | undefined> {
  if (!isReadable(now, now.partition(name))) return undefined;
  const values = [...(await consume(now, now.partition(name))).values()];
  return values.filter((value, index) => values.slice(0, index).some((each) => Number(each) > Number(value)));
}

/** A record with acks=0 is missing, and the cluster has been in this state. */
const droppedWhen = (wasSo: (moment: Moment, id: number) => boolean) =>
  judge([number], async ({ now, earlier }, id) => {
    const isDropped = ({ acks: sent, fate }: Written) => sent === '0' && fate !== 'committed';
    return (await now.records()).some(isDropped) && [...earlier, now].some((moment) => wasSo(moment, id));
  });

export const ledger: Output = {
  sources: ['features/views/ledger/', 'sim/story/lossText.ts'],
  faultsOf,
  exempt: {
    'it is a label, or about the screen or the file': [
      ...['on {0}', 'offset {0}', 'epoch {0}', 'Not listed: {0}. See all: {1}'],
      '{0} is damaged at offset {1}: {2}. Find everything that is damaged: {3}',
    ],
    'no play has a missing record without a cause': ['no leader has it'],
    [claim('a loss names the needed events, and no others')]: ['{0}, and then {1}'],
  },
  judges: {
    ...staleLeaderJudges,
    'There are no topics yet.': judge([], ({ now }) => now.partitions.length === 0),
    '{0}: {1} written, {2} acknowledged, none of these lost': judge([word, counted('record'), number], hasCounts),
    '{0}: {1} written, {2} acknowledged, {3} lost': judge([word, counted('record'), number, number], hasCounts),
    '{0}: {1} written, 0 acknowledged': judge([word, counted('record')], (hearing, topic, written) =>
      hasCounts(hearing, topic, written, 0),
    ),
    // A cause of a loss. property/claims tests that the loss needed it.
    '{0} at {1} ({2})': judge(
      [textLike('(?<=\\d lost: |; |^: )[^;]+?'), time, textLike('[^;]+')],
      async ({ now }, _, atMs, why) => {
        const events = await now.data('events --all');
        return events.some((each) => each.timeMs === atMs && each.why.endsWith(why));
      },
    ),
    '{0} (deleted topic): {1} lost: {2}': judge(
      [word, number, otherSentence],
      async ({ now, earlier }, topic, count) => {
        const last = earlier.findLast(({ partitions }) => partitions.some((each) => each.topic === topic))!;
        const lost = (await last.lostRecords()).filter(({ partition }) => partition.startsWith(`${topic}-`));
        return lost.length === count && !now.partitions.some((each) => each.topic === topic);
      },
    ),
    '{0}; {1} refused': judge([otherSentence, number], async (hearing, _, count) => {
      const refused = (await recordsOf(hearing)).filter(({ fate }) => fate === 'refused');
      return refused.length === count;
    }),
    '{0}; {1} doubled by a retry': judge([otherSentence, number], async (hearing, _, count) => {
      const values: string[] = [];
      for (const partition of hearing.now.partitions.filter(({ topic }) => topic === topicOf(hearing))) {
        if (!isReadable(hearing.now, partition)) return undefined;
        values.push(...(await consume(hearing.now, partition)).values());
      }
      return values.length - new Set(values).size === count;
    }),
    '{0}; {1} sent with acks=0 and not in the topic:': judge([otherSentence, number], async (hearing, _, count) => {
      const sent = (await recordsOf(hearing)).filter((each) => each.acks === '0');
      if (!sent.every(({ partition }) => isReadable(hearing.now, hearing.now.partition(partition)))) return undefined;
      let missingCount = 0;
      for (const record of sent) if ((await timesRead(hearing.now, record)) === 0) missingCount++;
      return missingCount === count;
    }),
    'acks={0}: the ISR got it': answerWas(({ acks: sent }, exitCode) => sent === 'all' && exitCode === 0),
    'acks={0}: the leader got it': answerWas(({ acks: sent }, exitCode) => sent === '1' && exitCode === 0),
    'acks={0}: did not wait': answerWas(({ acks: sent }) => sent === '0'),
    'acks={0}: an error': answerWas(({ offset }) => offset === null),
    'acks={0}: no answer': answerWas(({ acks: sent, offset }) => sent !== '0' && offset !== null),
    'cause: {0}': judge([restOfLine], async (hearing) => {
      const record = await recordOf(hearing);
      const partition = hearing.now.partition(record.partition);
      if (!isServed(hearing.now, partition)) return undefined;
      const read = (await consume(hearing.now, partition, isolationFor(record))).get(record.offset!);
      return read !== record.value || isOtherAttemptInItsPlace(hearing.now, record);
    }),
    'its commit marker is gone, so a later marker has aborted it': judge([], isHeldBack),
    'reordered: later records overtook its retry': judge([], async (hearing) => {
      const record = await recordOf(hearing);
      return (await overtakenValues(hearing.now, record.partition))?.includes(record.value);
    }),
    '{0}; {1} reordered by a retry': judge([otherSentence, number], async (hearing, _, count) => {
      const overtaken = await overtakenValues(hearing.now, `${topicOf(hearing)}-0`);
      return overtaken && overtaken.length === count;
    }),
    'the paused leader never read it': droppedWhen((moment) =>
      moment.brokers.some(({ process }) => process === 'paused'),
    ),
    'broker {0} was not running': droppedWhen((moment, id) => !runs(moment.node(id))),
    'broker {0} was cut off from the clients': droppedWhen((moment) => moment.hasFault('cut')),
    'the link to broker {0} was too slow': droppedWhen((moment) => moment.hasFault('delay')),
    'broker {0} was not the leader': droppedWhen((moment, id) => moment.partitions.some(({ leader }) => leader !== id)),
    'refused with {0}': judge([word], async ({ now }, error) =>
      (await now.records()).some((each) => each.error === error),
    ),
    'its transaction is open': judge([], isHeldBack),
    'doubled: a retry wrote it again': judge([], async (hearing) => {
      const record = await recordOf(hearing);
      return isReadable(hearing.now, hearing.now.partition(record.partition))
        ? (await timesRead(hearing.now, record)) > 1
        : undefined;
    }),
    'acks=1 lost nothing: the ISR had kept up when broker {0} died. To see a loss, run this before you write: {1}':
      judge([number, command], async ({ now, earlier }, id) => {
        const moments = [...earlier, now];
        const hadKeptUp = (moment: Moment) =>
          moment.partitions.some(({ leader, isr, logs }) => {
            const ends = logs.filter(({ broker }) => isr.includes(broker)).map(({ endOffset }) => endOffset);
            return leader === id && ends.length > 1 && new Set(ends).size === 1;
          });
        const diedAfter = (moment: Moment, index: number) =>
          moment.node(id).process !== 'killed' && moments[index + 1]?.node(id).process === 'killed';
        return (await now.lostRecords()).length === 0 && moments.filter(diedAfter).some(hadKeptUp);
      }),
  },
};

/** The summaries, and for each record its answer and its notes. */
function statementsIn(text: string): readonly Statement[] {
  const statements: Statement[] = [];
  let recordCount = 0;
  for (const line of text.split('\n')) {
    const answer = /^\w+-\d+, (?:epoch \d+, )?(.*)/.exec(line)?.[1];
    const cells = /^ {2}(?:offset \d+|-) {2}/.test(line) ? line.trim().split(/ {2,}/) : [];
    if (answer) statements.push({ text: answer, subject: String(recordCount) });
    // Kafka's name of an error is no sentence.
    const notes = cells.slice(4).filter((note) => note.includes(' '));
    statements.push(...notes.map((note) => ({ text: note, subject: String(recordCount) })));
    if (cells.length > 0) recordCount++;
    else if (!answer) statements.push({ text: line.replace(/^kafka-lab: |^ {2}\d+ records?(?=: )/, '') });
  }
  return statements;
}

async function faultsOf(court: Court, scene: Scene): Promise<string[]> {
  return court.faultsOf(statementsIn(await scene.now.shown('kafka-lab ledger')), scene);
}
