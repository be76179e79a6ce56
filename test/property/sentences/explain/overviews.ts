// The sentences of plain `explain` and of `explain TOPIC` that are no symptom, cause or fix.

import { type Hearing, type Judges, judge, partOfValue } from '../judge';
import { idsIn, type Partition } from '../moment';
import { runs } from '../trials';
import { counted, listOf, number, numbers, otherSentence, partitionList, textLike, word } from '../values';

/** Those of the page's topic, or else all. */
function partitionsOf({ now, lines }: Hearing): readonly Partition[] {
  const topic = /^Topic (\w+):/.exec(lines[0]!)?.[1];
  return now.allPartitions.filter((each) => topic === undefined || each.topic === topic);
}

const isDisplaced = ({ listedLeader, replicas }: Partition) => listedLeader !== null && listedLeader !== replicas[0];

export const overviewJudges: Judges = {
  'Topic {0}: {1}, replication factor {2}': judge(
    [word, counted('partition'), numbers],
    (hearing, _, count, factors) => {
      const all = partitionsOf(hearing);
      const isMoving = 'reassignments' in hearing.now.stored;
      return all.length === count && (isMoving || all.every(({ replicas }) => factors.includes(replicas.length)));
    },
  ),
  "It has no settings of its own, so the brokers' values apply.": judge([], async (hearing) => {
    const { now } = hearing;
    if (!now.server) return undefined;
    return !(
      await now.ask(`kafka-configs ${now.server} --describe --topic ${partitionsOf(hearing)[0]!.topic}`)
    ).out.includes('=');
  }),
  'Broker {0} in rack {1}': partOfValue,
  '{0} leads {1}. Its partitions: {2}': judge(
    [textLike('Broker \\d+(?: in rack \\w+)?'), number, listOf('\\d+')],
    (hearing, broker, count, named) => {
      const id = idsIn(broker)[0]!;
      const hosted = partitionsOf(hearing).filter(({ replicas }) => replicas.includes(id));
      const hasRack = (/rack (\w+)/.exec(broker)?.[1] ?? null) === hearing.now.node(id).rack;
      return (
        hasRack &&
        hosted.filter(({ listedLeader }) => listedLeader === id).length === count &&
        named.is(hosted.map((each) => String(each.number)))
      );
    },
  ),
  'The preferred leader runs, but does not lead in {0}:': judge([counted('partition')], (hearing, count) => {
    const { now } = hearing;
    // A partition that moves, or whose leader does not answer, has a diagnosis of its own.
    if ('reassignments' in now.stored || now.hasFault('cut')) return undefined;
    const isAlive = (id: number | null) => now.node(id!).state === 'alive';
    return (
      partitionsOf(hearing).filter(
        (each) => isDisplaced(each) && isAlive(each.listedLeader) && runs(now.node(each.replicas[0]!)),
      ).length === count
    );
  }),
  'It must first return to the ISR of {0}.': judge([partitionList], ({ now }, { names }) =>
    names.map((name) => now.partition(name)).every(({ replicas, isr }) => !isr.includes(replicas[0]!)),
  ),
  'An election makes it the leader of {0} now, tested on a copy:': judge(
    [counted('partition')],
    async (hearing, count) => {
      const { now } = hearing;
      const servers = now.brokers.map(({ address }) => address).join();
      const elected = await now.after(
        `kafka-leader-election --bootstrap-server ${servers} --election-type preferred --all-topic-partitions`,
      );
      if (!now.server) return undefined;
      return (
        partitionsOf(hearing).filter((each) => isDisplaced(each) && !isDisplaced(elected.partition(each.name)))
          .length === count
      );
    },
  ),
  'It changed no broker, leader or configuration.': judge([], async ({ now, before, command: typed }) => {
    if (now.result.exitCode !== 0 || /undo|redo|explain/.test(typed)) return undefined;
    const stateOf = ({ brokers, allPartitions }) =>
      JSON.stringify([brokers.map(({ process }) => process), allPartitions.map(({ listedLeader }) => listedLeader)]);
    return stateOf(before) === stateOf(now);
  }),
  '{0} After a stop of the leader, broker {2} leads {1}, and writes fail.': judge(
    [otherSentence, partitionList, number],
    async ({ now }, _, { names: [name] }, id) => {
      const stopped = await now.after(`kafka-lab broker stop ${now.partition(name!).listedLeader}`);
      if (!now.stored.controller.available || stopped.result.exitCode !== 0) return undefined;
      return (await stopped.write(name!)) !== 'confirmed' && [id, null].includes(stopped.partition(name!).listedLeader);
    },
  ),
  'Take it back: kafka-lab undo': judge(
    [],
    async ({ now }) => (await now.after('kafka-lab undo')).result.exitCode === 0,
  ),
};
