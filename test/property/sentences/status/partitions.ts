import { isServed } from '../clients';
import { type Hearing, type Judges, judge, type Verdict } from '../judge';
import { isInternal, type Moment, type Partition } from '../moment';
import { hasNoLeader, holdsForAll, listedBy, underReplicated } from '../trials';
import { counted, number, otherSentence } from '../values';

/** The partitions that a line of the summary counts. */
const isCounted =
  ({ line }: Hearing) =>
  (each: Partition) =>
    isInternal(each) === line.startsWith("Kafka's own");
const countedIn = (hearing: Hearing) => hearing.now.allPartitions.filter(isCounted(hearing));

const countOf = (filter: string, has: (partition: Partition) => boolean) =>
  judge([number], async (hearing, count) => {
    const listed = await listedBy(hearing.now, filter, has);
    return listed.filter(isCounted(hearing)).length === count;
  });

async function lostIn(now: Moment, partitions: readonly Partition[]): Promise<number> {
  return (await now.lostRecords(partitions.some(isInternal) ? '__.*' : '')).filter((record) =>
    partitions.some(({ name }) => name === record.partition),
  ).length;
}

/** One partition of each topic and leader stands for the others in the trial. */
async function isAllWell({ now }: Hearing): Promise<Verdict> {
  const { partitions } = now;
  const lacking = await underReplicated(now);
  if (!lacking.every(isInternal) || partitions.some((each) => each.leader !== each.replicas[0])) return false;
  const samples = new Map(partitions.map((each) => [`${each.topic} ${each.leader}`, each.name]));
  return holdsForAll([...samples.values()], (name) => now.takesWrite(name));
}

const topicCount = ({ now }: Hearing) => new Set(now.partitions.map(({ topic }) => topic)).size;

/** A judge of the column "Problem". */
const rowOf = ({ now, subject }: Hearing) => now.partition(subject);

export const partitionJudges: Judges = {
  '1 topic': judge([], (hearing) => topicCount(hearing) === 1),
  '{0} topics': judge([number], (hearing, count) => topicCount(hearing) === count),
  '1 partition': judge([], (hearing) => countedIn(hearing).length === 1),
  '{0} partitions': judge([number], (hearing, count) => countedIn(hearing).length === count),
  "Kafka's own topics, {0}: {1}": judge(
    [counted('partition'), otherSentence],
    (hearing, count) => countedIn(hearing).length === count,
  ),
  '{0}: no problems': judge([otherSentence], isAllWell),
  '{0} offline': countOf('unavailable', hasNoLeader),
  '{0} under min ISR': countOf('under-min-isr', (each) => hasNoLeader(each) || each.isr.length < each.configuredMinIsr),
  '{0} under-replicated': countOf('under-replicated', ({ isr, replicas }) => isr.length < replicas.length),
  '{0} not led by the preferred leader': judge(
    [number],
    (hearing, count) => countedIn(hearing).filter((each) => each.listedLeader !== each.replicas[0]).length === count,
  ),
  '{0} lost after an acknowledgement (kafka-lab ledger)': judge(
    [counted('record')],
    async (hearing, count) => (await lostIn(hearing.now, countedIn(hearing))) === count,
  ),
  'No topics yet. Create one with:': judge([], ({ now }) => now.partitions.length === 0),
  'No brokers yet. Start one with: kafka-server-start FILE': judge([], ({ now }) => now.brokers.length === 0),

  offline: judge([], (hearing) => rowOf(hearing).listedLeader === null),
  'offline: {0} is gone': judge([number], async (hearing, id) => {
    const { name, listedLeader } = rowOf(hearing);
    return listedLeader === id && (await hearing.now.write(name)) !== 'confirmed';
  }),
  'leader {0} does not answer': judge([number], async (hearing, id) => {
    const partition = rowOf(hearing);
    if (isInternal(partition)) return partition.listedLeader === id && !isServed(hearing.now, partition);
    return partition.listedLeader === id && (await hearing.now.write(partition.name, '1')) !== 'confirmed';
  }),
  'under min ISR: {0} < {1}': judge([number, number], (hearing, count, needed) => {
    const { isr, configuredMinIsr } = rowOf(hearing);
    return isr.length === count && configuredMinIsr === needed && count < needed;
  }),
  '{0} lost after an acknowledgement': judge(
    [counted('record')],
    async (hearing, count) => (await lostIn(hearing.now, [rowOf(hearing)])) === count,
  ),
  '{0} of {1} in sync': judge([number, number], (hearing, count, total) => {
    const { isr, replicas } = rowOf(hearing);
    return isr.length === count && replicas.length === total;
  }),
  'led by {0}, not {1}': judge([number, number], (hearing, leader, preferred) => {
    const { listedLeader, replicas } = rowOf(hearing);
    return listedLeader === leader && replicas[0] === preferred && leader !== preferred;
  }),
};
