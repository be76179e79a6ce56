// The first line and the forecast, which `status` and `explain` share. property/omissions tests that they are complete.

import { hidesNewRecord } from './clients';
import { failsWrite, takesWrite } from './explain/symptoms';
import { type Hearing, type Judges, judge, judgedBy, nextSentence, partOfValue, type Verdict } from './judge';
import { isInternal, type Moment, type Partition } from './moment';
import { isBlocked } from './status/internalTopics';
import { holdsForAll, lacksReplicas, runs } from './trials';
import { counted, duration, nodes, number, otherSentence, restOfLine, textLike, word } from './values';

const subject = textLike('\\w+-\\d+(?: and \\w+-\\d+)?|(?:All |\\d+ of )?\\d+ partitions');

/** The named partitions have the effect now. Of counted ones, one must have it. */
const have = (effect: (now: Moment, partition: Partition) => Verdict | Promise<Verdict>) =>
  judge([subject], async (hearing, text) => {
    const { now } = hearing;
    const named = text.match(/\w+-\d+/g)?.map((name) => now.partition(name));
    if (named) return holdsForAll(named, (each) => effect(now, each));
    for (const each of now.allPartitions) if ((await effect(now, each)) !== false) return true;
    return false;
  });

const isRefused = (now: Moment, each: Partition): Verdict | Promise<Verdict> =>
  (each.isr.length < each.minIsr || now.hasFault('cut')) && failsWrite(now, each);

const effects = [
  [
    '{0} has no leader, so its producers and consumers wait.',
    '{0} have no leader, so their producers and consumers wait.',
    have((_, each) => each.listedLeader === null),
  ],
  [
    '{0} does not answer, so its producers and consumers wait.',
    '{0} do not answer, so their producers and consumers wait.',
    have((now, each) => each.listedLeader !== null && failsWrite(now, each, '1')),
  ],
  [
    '{0} refuses every record as too large.',
    '{0} refuse every record as too large.',
    have(async (now, { name }) => (await now.write(name, '1')) === 'refused'),
  ],
  [
    '{0} refuses writes with acks=all, and consumers get nothing new.',
    '{0} refuse writes with acks=all, and consumers get nothing new.',
    have(async (now, each) => (await isRefused(now, each)) && hidesNewRecord(now, each)),
  ],
  [
    '{0} refuses writes with acks=all, but acks=1 and reads work.',
    '{0} refuse writes with acks=all, but acks=1 and reads work.',
    have(isRefused),
  ],
  [
    '{0} delays writes with acks=all, and consumers get nothing new.',
    '{0} delay writes with acks=all, and consumers get nothing new.',
    have(async (now, each) => (await failsWrite(now, each)) && hidesNewRecord(now, each)),
  ],
  ['{0} is under-replicated.', '{0} are under-replicated.', have((_, each) => lacksReplicas(each))],
  ['{0} is being reassigned.', '{0} are being reassigned.', have((now) => 'reassignments' in now.stored)],
] as const;

/** One partition of each topic and leader stands for the others in the trial. */
function allTakeWrites(now: Moment, partitions: readonly Partition[]): Promise<Verdict> {
  const samples = new Map(partitions.map((each) => [`${each.topic} ${each.leader}`, each.name]));
  return holdsForAll([...samples.values()], (name) => takesWrite(now, name));
}

/** Those that the page or the screen is about. */
const askedFor = ({ now, about }: Hearing): readonly Partition[] =>
  now.partitions.filter(({ name, topic }) => about === '' || about === name || about === topic);

const areHealthy = (hearing: Hearing, count: number): Verdict | Promise<Verdict> => {
  const partitions = askedFor(hearing);
  // A topic that is being deleted is listed, but not counted.
  if (hearing.typed.some(({ command }) => command.includes('--delete --topic'))) return undefined;
  return partitions.length === count && !partitions.some(lacksReplicas) && allTakeWrites(hearing.now, partitions);
};

const losesRecords = (count: number, hearing: Hearing): Promise<Verdict> =>
  hearing.now.lostRecords().then((lost) => {
    const names = askedFor(hearing).map(({ name }) => name);
    return lost.filter(({ partition }) => names.includes(partition)).length === count;
  });

const ofValue = (...values: Parameters<typeof judge>[0]) => judgedBy('property/omissions', ...values);
const reservation = judge([otherSentence, nextSentence], () => true);

export const descriptionJudges: Judges = {
  ...Object.fromEntries(effects.flatMap(([one, several, holds]) => [one, several].map((kind) => [kind, holds]))),
  ...{ 'All {0} partitions': partOfValue, '{0} of {1} partitions': partOfValue, '{0} and {1}': partOfValue },
  ...{ 'no leader': partOfValue, 'leader does not answer': partOfValue, 'unfinished reassignment': partOfValue },
  ...{ 'acks=all fails': partOfValue, 'acks=all fails, nothing new to read': partOfValue },
  'every record is too large': judge([], async ({ now, subject: name }) => (await now.write(name, '1')) === 'refused'),
  'acks=all waits, nothing new to read': judge([], ({ now, subject: name }) => failsWrite(now, now.partition(name))),
  '{0} Writes and reads work.': judge([otherSentence], (hearing) => allTakeWrites(hearing.now, askedFor(hearing))),
  '{0} Lost: {1}.': judge([otherSentence, counted('record')], (hearing, _, count) => losesRecords(count, hearing)),
  '{0} refuse or delay writes with acks=all.': ofValue(subject),
  '{0} are unavailable for writes and reads.': ofValue(subject),
  '{0} is unavailable, and acks=all fails or waits in {1} more.': ofValue(subject, number),
  '{0} are unavailable, and acks=all fails or waits in {1} more.': ofValue(subject, number),
  '{0} takes writes, but not for long.': ofValue(subject),
  '{0} take writes, but not for long.': ofValue(subject),
  '{0} takes writes, but will lose records.': ofValue(subject),
  '{0} take writes, but will lose records.': ofValue(subject),

  'No broker has started yet.': judge([], ({ now }) => now.brokers.length === 0),
  '{0} is healthy': judge([textLike('\\w+-\\d+')], (hearing) => areHealthy(hearing, 1)),
  'All {0} partitions are healthy': judge([number], areHealthy),
  'There is no topic to use': judge([], (hearing) => areHealthy(hearing, 0)),
  'No topic was imported': partOfValue,
  '{0}, but {1}.': reservation,
  '{0}, and {1}.': reservation,
  '1 acknowledged record is lost': judge([], (hearing) => losesRecords(1, hearing)),
  '{0} acknowledged records are lost': judge([number], (hearing, count) => losesRecords(count, hearing)),
  'no controller is active': judge([], ({ now }) => !now.stored.controller.available),
  "writes to Kafka's own topics fail or wait": judge([], ({ now }) => hasBlockedInternal(now)),
  'a first consumer group may be unable to read': judge(
    [],
    ({ now }) =>
      !now.allPartitions.some(({ topic }) => topic === '__consumer_offsets') &&
      now.brokers.some((each) => !runs(each) || each.state !== 'alive'),
  ),
  'consumer groups cannot read': judge(
    [],
    ({ now }) => !now.allPartitions.some(({ topic }) => topic === '__consumer_offsets'),
  ),
  '{0} Also, {1}.': reservation,
  '{0} cannot join or commit': judge([textLike('group \\S+|\\d+ groups')], ({ now }) => hasBlockedInternal(now)),
  'broker {0} still tells its clients that it leads {1}': judge([number, subject], ({ now }, id, text) => {
    const stale = (now.stored.staleLeaders ?? []).filter(({ broker }) => broker === id);
    const names = stale.map(({ topic, partition }) => `${topic}-${partition}`);
    return names.length > 0 && (text.match(/\w+-\d+/g) ?? []).every((name) => names.includes(name));
  }),
  'clients cannot reach broker {0}': judge([number], ({ now }, id) => runs(now.node(id))),
  'the link is so slow that requests time out': partOfValue,
  'the cluster lacks {0}': judge(
    [nodes],
    ({ now }, { ids: [id] }) => !runs(now.node(id!)) || now.node(id!).state !== 'alive',
  ),
  'the heartbeats of {0} do not arrive': judge(
    [nodes],
    ({ now }, { ids: [id] }) => runs(now.node(id!)) && now.node(id!).state !== 'alive',
  ),
  'an open transaction stops consumers with read_committed': judge([], async ({ now }) =>
    (await now.records()).some(({ transaction, fate }) => transaction !== undefined && fate === 'waiting'),
  ),
  'the compose file has a mistake': partOfValue,
  'the deletion of {0} has not ended': judge([word], ({ typed }, topic) =>
    typed.some(({ command }) => command.includes(`--delete --topic ${topic}`)),
  ),
  'the offset of group {0} has a problem': judge([word], ({ now }) => 'offsetProblems' in now.stored),
  '{0} has got more partitions': judge([word], ({ now }) => 'internalTopicTraps' in now.stored),
  'a fault is active': judge([], ({ now }) => now.stored.faults.length > 0),
  "Kafka's own topics lack replicas": judge([], ({ now }) => now.allPartitions.filter(isInternal).some(lacksReplicas)),
  'the preferred leader does not lead {0}': have((_, each) => each.listedLeader !== each.replicas[0]),
  "Kafka's own topics: writes fail or wait in {0}.": judge([counted('partition')], ({ now }) =>
    hasBlockedInternal(now),
  ),
  "Kafka's own topics: {0} with a replica out of sync.": judge(
    [counted('partition')],
    ({ now }, count) => count <= now.allPartitions.filter(isInternal).filter(lacksReplicas).length,
  ),

  'In {0}: {1}': judgedBy('status begins as a forecast has said', duration, restOfLine),
  '{0} loses 1 acknowledged record.': ofValue(subject),
  '{0} loses {1} acknowledged records.': ofValue(subject, number),
  '{0} lose {1} acknowledged records.': ofValue(subject, number),
  'What happens after {0} is unknown. The dry run ended there.': ofValue(),
  'Unknown. No dry run was possible, as in a very large cluster.': ofValue(),
};

/** No client may write to Kafka's own topics, and a link that is cut or slow hides who waits. */
function hasBlockedInternal(now: Moment): Verdict {
  if (now.allPartitions.filter(isInternal).some((each) => isBlocked(now, each))) return true;
  return now.hasFault('cut') || now.hasFault('delay') || 'wrongAddresses' in now.stored ? undefined : false;
}
