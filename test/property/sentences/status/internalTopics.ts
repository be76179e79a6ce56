import { commits, transacts } from '../clients';
import { type Hearing, introduction, type Judges, judge, partOfValue } from '../judge';
import type { Moment, Partition } from '../moment';
import { hasNoLeader, holdsForAll, refuses, runs } from '../trials';
import { command, counted, listOf, number, otherSentence, partitionList, textLike, word } from '../values';

const partitionsOf = (now: Moment, topic: string) => now.allPartitions.filter((each) => each.topic === topic);

/** No client may write to Kafka's own topics, so this follows from the states of the brokers in the ISR. */
export function isBlocked(now: Moment, partition: Partition): boolean {
  const isSlow = (id: number) =>
    now.stored.faults.some(({ kind, target }) => `${kind} ${target}` === `slow-follower ${id}`);
  const hangs = (id: number) => now.node(id).state !== 'alive' || (id !== partition.leader && isSlow(id));
  return hasNoLeader(partition) || refuses(partition) || partition.isr.some(hangs);
}

async function settingOf(now: Moment, name: string): Promise<string | undefined> {
  // A tool cannot ask a broker that has not registered.
  const { id } = now.brokers.find((each) => runs(each) && each.state === 'alive') ?? now.brokers.find(runs)!;
  const { out } = await now.ask(`kafka-configs ${now.server} --describe --all --broker ${id}`);
  return new RegExp(`^  ${name}=(\\S*)`, 'm').exec(out)?.[1];
}

/** A broker that joins while a client tries may end the problem. */
const getsBroker = ({ brokers }: Moment) => brokers.some(({ state }) => state === 'joining');

const hasGrown = judge([word, counted('partition')], ({ now, typed }, topic, count) => {
  const wasAltered = typed.some((each) => each.command.includes(`--alter --topic ${topic} --partitions`));
  return wasAltered && partitionsOf(now, topic).length === count;
});

/** `status` and `explain` print these. */
export const grownTopicJudges: Judges = {
  '{0} has grown to {1}. After a restart, brokers look for groups in other partitions, so their offsets vanish.':
    hasGrown,
  '{0} has grown to {1}. After a restart, brokers look for transactions in other partitions, and forget them.':
    hasGrown,
};

const outage = textLike('groups cannot commit|transactions cannot start|writes with acks=all fail');

/** Whether the partitions have the layout, and the first one fails when its last replica stops. */
async function failsWithOneBroker({ now }: Hearing, named, hasLayout: (partition: Partition) => boolean) {
  const first = now.partition(named.names[0]);
  const stopped = await now.after(`kafka-lab broker stop ${first.replicas.at(-1)}`);
  if (!named.is(partitionsOf(now, first.topic).filter(hasLayout))) return false;
  return now.server ? isBlocked(stopped, stopped.partition(first.name)) : undefined;
}

export const internalTopicJudges: Judges = {
  ...grownTopicJudges,
  '{0} See: {1}': judge(
    [otherSentence, command],
    async ({ now }, _, explain) => (await now.ask(explain)).exitCode === 0,
  ),
  'Groups whose commits fail or wait: {0}.': judge([listOf('\\w+')], ({ now }, { names }) =>
    holdsForAll(names, async (group) => !(await commits(now, group))),
  ),
  'Groups cannot commit in {0} of {1}: the ISR is smaller than min.insync.replicas.': judge(
    [counted('partition'), word],
    ({ now }, count, topic) =>
      partitionsOf(now, topic).filter((each) => refuses(each) && now.node(each.leader!).state === 'alive').length ===
      count,
  ),
  'Transactions cannot start or end while their state cannot be written. That affects {0} of {1}.': judge(
    [counted('partition'), word],
    ({ now }, count, topic) =>
      now.hasFault('cut')
        ? undefined
        : partitionsOf(now, topic).filter((each) => isBlocked(now, each)).length === count,
  ),
  '{0} Transactional ids there: {1}.': judge([otherSentence, listOf('\\w+')], ({ now }, _, { names }) =>
    holdsForAll(names, async (id) => !(await transacts(now, id))),
  ),
  'Consumer groups cannot read.': judge([], async ({ now }) => {
    if (getsBroker(now)) return undefined;
    const written = await now.after('kafka-lab produce probe x --acks 1');
    const consumer = `kafka-console-consumer ${now.server} --topic probe --group probe --from-beginning`;
    return now.server ? !(await written.ask(`${consumer} --timeout-ms 9000`)).out.includes('x\n') : undefined;
  }),
  'Transactions cannot start.': judge([], async ({ now }) => (getsBroker(now) ? undefined : !(await transacts(now)))),
  '{0} Kafka cannot create {1}: {2} is {3}, but the cluster has {4}.': judge(
    [otherSentence, word, word, number, counted('broker')],
    async ({ now }, _, topic, setting, value, count) => {
      if (partitionsOf(now, topic).length > 0 || value <= count) return false;
      if (!now.server) return undefined;
      const registered = now.brokers.filter(({ state }) => state === 'alive' || state === 'fenced');
      return (await settingOf(now, setting)) === String(value) && registered.length === count;
    },
  ),
  '{0} Every write to {1} fails, because {2} is below {3}.': judge(
    [otherSentence, word, word, word],
    ({ now }, _, __, ...settings) => {
      const [replicas, needed] = settings.map((each) => each.split('='));
      if (Number(replicas![1]) >= Number(needed![1])) return false;
      return now.server
        ? holdsForAll([replicas!, needed!], async ([name, value]) => (await settingOf(now, name!)) === value)
        : undefined;
    },
  ),
  'Risk: {0}': introduction,
  'groups cannot commit': partOfValue,
  'transactions cannot start': partOfValue,
  'Only one broker has {0}. While it is down, {1}. If its disk fails, the records are lost.': judge(
    [partitionList, outage],
    (hearing, named) => failsWithOneBroker(hearing, named, ({ replicas }) => replicas.length === 1),
  ),
  'min.insync.replicas needs every replica of {0}. While one of them is down, {1}.': judge(
    [partitionList, outage],
    (hearing, named) => failsWithOneBroker(hearing, named, ({ replicas, minIsr }) => replicas.length === minIsr),
  ),
  'Replicas of {0} share a rack, although another rack has none. One failed rack takes them together.': judge(
    [partitionList],
    ({ now, lines }, named) => {
      const rackCount = new Set(now.brokers.map(({ rack }) => rack)).size;
      const sharesRack = ({ replicas }: Partition) =>
        new Set(replicas.map((id) => now.node(id).rack)).size < Math.min(replicas.length, rackCount);
      const first = now.partition(named.names[0]!);
      const isPageOfPartition =
        lines.some((line) => line.startsWith(`${first.name}: leader`)) ||
        lines[0]!.startsWith(`${first.name} has a leader`);
      return named.is((isPageOfPartition ? [first] : partitionsOf(now, first.topic)).filter(sharesRack));
    },
  ),
};
