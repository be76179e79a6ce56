import { isServed } from '../clients';
import { type Hearing, type Judges, judge } from '../judge';
import { isInternal, type Moment, type Partition } from '../moment';
import { counted, number } from '../values';

async function lostIn(now: Moment, partitions: readonly Partition[]): Promise<number> {
  return (await now.lostRecords(partitions.some(isInternal) ? '__.*' : '')).filter((record) =>
    partitions.some(({ name }) => name === record.partition),
  ).length;
}

/** A judge of the column "Problem". */
const rowOf = ({ now, subject }: Hearing) => now.partition(subject);

export const partitionJudges: Judges = {
  'Create a topic with:': judge([], ({ now }) => now.partitions.length === 0),
  'Start one with: {0}': judge([], ({ now }) => now.brokers.length === 0),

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

/** No fixed play loses a record of Kafka's own topics. */
export const rarePartitionJudges: Judges = {
  'min ISR {0} is capped at {1}': judge([number, number], (hearing, configured, cap) => {
    const { replicas, configuredMinIsr, minIsr } = rowOf(hearing);
    return configuredMinIsr === configured && minIsr === cap && replicas.length === cap;
  }),
  "Kafka's own topics have lost {0}.": judge(
    [counted('record')],
    async ({ now }, count) => (await lostIn(now, now.allPartitions.filter(isInternal))) === count,
  ),
};
