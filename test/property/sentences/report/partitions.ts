import { hidesNewRecord } from '../clients';
import { type Hearing, type Judges, judge, partOfValue } from '../judge';
import { isInternal, type Moment, type Partition } from '../moment';
import { happensIn, hasNoLeader, holdsForAll, lacksReplicas, refuses, underReplicated } from '../trials';
import {
  command,
  duration,
  nodes,
  number,
  numbers,
  otherSentence,
  partitionList,
  partitionName,
  partitions,
  type Selection,
  textLike,
} from '../values';

type Problem = (partition: Partition) => boolean;

const earlier = (before: Moment, partition: Partition) => before.partition(partition.name) ?? partition;

export const hasNewLeader = (before: Moment) => (each: Partition) =>
  each.leader !== null && each.leader !== earlier(before, each).leader;
const hasNewReplicas = (before: Moment) => (each: Partition) =>
  each.replicas.toSorted().join() !== earlier(before, each).replicas.toSorted().join();
const awaitsPreferred = ({ leader, replicas: [first], isr }: Partition) =>
  leader !== null && leader !== first && isr.includes(first!);

/** The first of the named partitions stands for all in the trial. */
async function allFail(now: Moment, problem: Problem, named: Selection): Promise<boolean> {
  return named.is(now.partitions.filter(problem)) && (await now.write(named.names[0]!)) !== 'confirmed';
}

const failing = (problem: Problem) => judge([partitions], ({ now }, named) => allFail(now, problem, named));
const stillFailing = (problem: Problem) =>
  judge([partitions, command], ({ before, now }, named, explain) => {
    const isOld = now.partitions.filter(problem).every((each) => problem(earlier(before, each)));
    return isOld && `kafka-lab explain ${named.names[0]}`.startsWith(explain) && allFail(now, problem, named);
  });
const ended = (problem: Problem, scope: 'partitions' | 'allPartitions' = 'partitions') =>
  judge([], ({ before, now }) => before[scope].some(problem) && !now[scope].some(problem));

function leadsNow({ before, now, subject }: Hearing, leader: number): boolean {
  const partition = now.partition(subject);
  return partition.leader === leader && hasNewLeader(before)(partition);
}

const hasLeftIsr = judge([nodes], ({ before, now, subject }, { ids }) =>
  ids.every((id) => before.partition(subject).isr.includes(id) && !now.partition(subject).isr.includes(id)),
);

const inSync = judge([number, number], ({ now, subject }, count, total) => {
  const { isr, replicas } = now.partition(subject);
  return isr.length === count && replicas.length === total;
});

const arePreferred = (waiting: readonly Partition[]) => (then: Moment) =>
  waiting.every(({ name, replicas }) => then.partition(name).leader === replicas[0]);

async function electsPreferred(now: Moment, named: Selection, election: string): Promise<boolean> {
  const waiting = now.partitions.filter(awaitsPreferred);
  return named.is(waiting) && arePreferred(waiting)(await now.after(election));
}

const sizeLimitJudges: Judges = {
  'Refusing all writes, because no batch fits into {1} bytes: {0}.': judge(
    [partitions, number],
    async ({ now }, named, limit) => {
      const refusing: Partition[] = [];
      for (const each of now.partitions) if ((await now.write(each.name, '1')) === 'refused') refusing.push(each);
      const { out } = await now.ask(`kafka-topics ${now.server} --describe --topic ${refusing[0]?.topic}`);
      return named.is(refusing) && out.includes(`max.message.bytes=${limit}`);
    },
  ),
};

export const partitionJudges: Judges = {
  '{0}, such as {1}': partOfValue,
  '{0}, and {1} more': partOfValue,
  '{0} has no leader. See why: {1}': judge(
    [partitionName, textLike('kafka-lab explain \\S+')],
    ({ now }, name, explain) => hasNoLeader(now.partition(name)) && explain === `kafka-lab explain ${name}`,
  ),
  '{0} has left the ISR.': hasLeftIsr,
  '{0} have left the ISR.': hasLeftIsr,
  '{0}: the high watermark has moved to offset {1}.': judge(
    [otherSentence, number],
    ({ before, now, subject }, _, offset) => {
      const watermarkIn = (moment: Moment) =>
        Math.max(...moment.partition(subject).logs.map((log) => log.highWatermark));
      return watermarkIn(now) === offset && watermarkIn(before) < offset;
    },
  ),
  'broker {0} leads now.': judge([number], leadsNow),
  'broker {0} leads now (before: {1}).': judge(
    [number, number],
    (hearing, leader, old) => leadsNow(hearing, leader) && hearing.before.partition(hearing.subject).leader === old,
  ),
  '{0} of {1} replicas is in sync.': inSync,
  '{0} of {1} replicas are in sync.': inSync,
  'The replicas are {0} now.': judge([numbers], ({ before, now, subject }, ids) => {
    const partition = now.partition(subject);
    return partition.replicas.join() === ids.join() && hasNewReplicas(before)(partition);
  }),
  'Writes with acks=all fail: they need {0}.': judge([number], async ({ now, subject }, needed) => {
    const partition = now.partition(subject);
    return refuses(partition) && partition.minIsr === needed && (await now.write(subject)) !== 'confirmed';
  }),
  'Consumers get nothing new.': judge([], ({ now, subject }) => hidesNewRecord(now, now.partition(subject))),
  'Writes with acks=all work again.': judge(
    [],
    async ({ before, now, subject }) =>
      (await now.takesWrite(subject)) && (await before.write(subject)) !== 'confirmed',
  ),
  '{0}: all replicas are in sync again.': judge(
    [otherSentence],
    ({ before, now, subject }) => lacksReplicas(before.partition(subject)) && !lacksReplicas(now.partition(subject)),
  ),
  'All replicas are in sync again.': ended(lacksReplicas, 'allPartitions'),
  'Every partition of your topics has a leader again.': ended(hasNoLeader),
  'Your topics have enough replicas in sync for acks=all again.': ended(refuses),
  'Without a leader: {0}.': failing(hasNoLeader),
  'Refusing writes with acks=all: {0}.': failing(refuses),
  'Still without a leader: {0}. See why: {1}': stillFailing(hasNoLeader),
  'Still refusing acks=all: {0}. See why: {1}': stillFailing(refuses),
  "Refusing writes in Kafka's own topics: {0}.": judge([partitions], ({ now }, named) =>
    named.is(now.allPartitions.filter((each) => isInternal(each) && (hasNoLeader(each) || refuses(each)))),
  ),
  'Under-replicated: {0} of {1} partitions.': judge([number, number], async ({ now }, count, total) => {
    const listed = await underReplicated(now);
    return listed.filter((each) => !isInternal(each)).length === count && now.partitions.length === total;
  }),
  'With other replicas: {0}.': judge([partitions], ({ before, now }, named) =>
    named.is(now.partitions.filter(hasNewReplicas(before))),
  ),
  'With a new leader: {0}.': judge([partitions], ({ before, now }, named) =>
    named.is(now.partitions.filter(hasNewLeader(before))),
  ),
  'Leader {0} -> {1}: {2}.': judge(
    [textLike('\\d+|none'), number, partitionList],
    ({ before, now }, from, to, named) => {
      const elected = now.partitions.filter(hasNewLeader(before));
      return named.is(
        elected.filter((each) => each.leader === to && `${earlier(before, each).leader ?? 'none'}` === from),
      );
    },
  ),
  'The preferred leader does not lead {0} yet. To elect it: {1}': judge([partitions, command], ({ now }, ...values) =>
    electsPreferred(now, ...values),
  ),
  'The preferred leader takes over {0} in {1}. To do it now: {2}': judge(
    [partitions, duration, command],
    async ({ now }, named, wait, election) =>
      (await electsPreferred(now, named, election)) &&
      happensIn(now, wait, arePreferred(now.partitions.filter(awaitsPreferred))),
  ),
  ...sizeLimitJudges,
  'In {1}, retention begins to delete records of {0}.': judge([partitions, duration], ({ now }, named, wait) =>
    holdsForAll(named.names, (name) => {
      const startOf = (moment: Moment) => moment.partition(name).logs.map(({ startOffset }) => startOffset);
      return happensIn(now, wait, (then) => startOf(then).join() !== startOf(now).join());
    }),
  ),
};
