// The sentences of plain `explain` and of `explain TOPIC` that are no symptom, cause or fix.

import { type Hearing, type Judges, judge, partOfValue } from '../judge';
import { idsIn, type Partition } from '../moment';
import { runs } from '../trials';
import {
  command,
  counted,
  listOf,
  number,
  numbers,
  otherSentence,
  partitionList,
  partitions,
  textLike,
  word,
} from '../values';

/** Those of the page's topic, or else all. */
function partitionsOf({ now, lines }: Hearing): readonly Partition[] {
  const topic = lines.map((line) => /^(?:Topic|Every partition of) (\w+)[: ]/.exec(line)?.[1]).find(Boolean);
  return now.allPartitions.filter((each) => topic === undefined || each.topic === topic);
}

const isDisplaced = ({ listedLeader, replicas }: Partition) => listedLeader !== null && listedLeader !== replicas[0];

export const overviewJudges: Judges = {
  'The preferred leader runs, but does not lead {0}.': judge([partitions], ({ now }, { count, names }) => {
    const awaiting = now.allPartitions.filter((each) => isDisplaced(each) && runs(now.node(each.replicas[0]!)));
    return count <= awaiting.length && names.every((name) => awaiting.some((each) => each.name === name));
  }),
  'Fix: an election makes it the leader of {0}': judge([counted('partition')], async ({ now, commands }, count) => {
    if (commands.length > 1) return undefined;
    const elected = await now.after(commands[0]!);
    return (
      now.allPartitions.filter((each) => isDisplaced(each) && !isDisplaced(elected.partition(each.name))).length ===
      count
    );
  }),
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
  'It must first return to the ISR of {0}.': judge([partitionList], ({ now }, { names }) =>
    names.map((name) => now.partition(name)).every(({ replicas, isr }) => !isr.includes(replicas[0]!)),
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
  'Take it back: {0}': judge([command], async ({ now }) => (await now.after('kafka-lab undo')).result.exitCode === 0),
};
