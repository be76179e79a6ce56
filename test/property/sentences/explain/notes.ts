import { consume, isReadable, isServed } from '../clients';
import { type Hearing, type Judges, judge, partOfValue, type Verdict } from '../judge';
import { idsIn, isInternal, type Moment, type Partition } from '../moment';
import { aWhileMs, hasNoLeader, holdsForAll, leaderLog, runs } from '../trials';
import {
  clause,
  counted,
  nodeOfCommand,
  nodes,
  number,
  otherSentence,
  partitionName,
  restOfLine,
  textLike,
  time,
  word,
} from '../values';

const peer = textLike('Clients on this computer|The follower on broker \\d+|Broker \\d+');

/** How long a write takes in cluster time. With acks=all it includes the way to the followers. */
async function writeMs(now: Moment, { topic, number: partition }: Partition, acks: string): Promise<number> {
  return (
    (await now.after(`kafka-lab produce ${topic} probe --partition ${partition} --acks ${acks}`)).nowMs - now.nowMs
  );
}

/** A client gets no answer, or a follower does not get a new record. */
async function cannotReach(now: Moment, who: string, id: number, partition: Partition | undefined): Promise<Verdict> {
  const [follower] = idsIn(who);
  const isLeader = partition?.listedLeader === id && !isInternal(partition);
  if (follower === undefined)
    return isLeader
      ? (await now.write(partition.name, '1')) !== 'confirmed'
      : !(await now.answersAt(now.node(id).address));
  if (!isLeader) return undefined;
  const { name, topic, number: index } = partition;
  const written = await now.after(`kafka-lab produce ${topic} probe --partition ${index} --acks 1`);
  const probe = (await written.records()).find(({ value }) => value === 'probe');
  if (!probe?.heldBy.includes(id) || written.partition(name).listedLeader !== id) return undefined;
  return !probe.heldBy.includes(follower);
}

const stopsReaders = judge([number, partitionName, clause], async ({ now }, offset, name) => {
  const partition = now.partition(name);
  if (!isReadable(now, partition)) return undefined;
  const [all, committed] = [await consume(now, partition), await consume(now, partition, 'read_committed')];
  return all.has(offset) && [...committed.keys()].every((each) => each < offset);
});

/** The group has once committed the offset after this one, and the record there is lost. */
async function hadConsumed({ now, earlier }: Hearing, group: string, name: string, offset: number): Promise<Verdict> {
  const isLost = (await now.lostRecords()).some((each) => each.partition === name && each.offset === offset);
  for (const moment of [now, ...earlier.toReversed()].filter(({ server }) => server)) {
    const { out } = await moment.ask(`kafka-consumer-groups ${moment.server} --describe --group ${group}`);
    if (new RegExp(`^${group} +${name.replace('-', ' +')} +${offset + 1} `, 'm').test(out)) return isLost;
  }
  return false;
}

const topicOf = ({ subject }: Hearing) => subject.replace(/-\d+$/, '');

/** The field `linkWarnings`, and the sentences about a broker that cannot be reached. */
export const linkJudges: Judges = {
  'The follower on broker {0}': partOfValue,
  'the link is so slow that requests time out': partOfValue,
  "Broker {0} does not get the controller's decisions ({1})": judge([number, nodeOfCommand], async ({ now }, id) => {
    const informed = now.brokers.find((each) => each.id !== id && each.state === 'alive');
    const create = `kafka-topics --bootstrap-server ${informed?.address} --create --topic probe`;
    const replicas = `--replica-assignment ${id}:${informed?.id}`;
    // A decision in the very millisecond of a cut may still arrive.
    const created = await (await now.later(1)).after(`${create} ${replicas} --command-config impatient.properties`);
    if (created.partition('probe-0')?.listedLeader !== id) return undefined;
    // It does not learn that it leads the new topic.
    return (await created.write('probe-0', '1', informed!.id)) !== 'confirmed';
  }),
  '{0}: a round trip to the leader takes {1} ms, because the link is slow': judge(
    [peer, number],
    async ({ now, subject }, who, tripMs) => {
      const partition = now.partition(subject);
      const [follower] = idsIn(who);
      if (follower !== undefined && !partition.isr.includes(follower)) return undefined;
      const delaysMs = now.stored.faults.flatMap(({ kind, target }) =>
        kind === 'delay' ? idsIn(target).slice(-1) : [],
      );
      const tookMs = await writeMs(now, partition, follower === undefined ? '1' : 'all');
      // The producer gives up after a while.
      return tookMs >= Math.min(tripMs / 2, aWhileMs) && tripMs <= 2 * delaysMs.reduce((sum, each) => sum + each, 0);
    },
  ),
  '{0} cannot reach the leader: {1} ({2})': judge([peer, clause, nodeOfCommand], ({ now, subject }, who, _, id) =>
    cannotReach(now, who, id, now.partition(subject) ?? now.partitions.find(({ listedLeader }) => listedLeader === id)),
  ),
  '{0} cannot reach broker {1}: {2}.': judge(
    [peer, number, textLike('.+?(?=\\.(?: |$))')],
    async ({ now }, who, id, reason) =>
      reason.includes('advertises')
        ? !(await now.answersAt(/advertises (\S+)/.exec(reason)![1]!))
        : cannotReach(
            now,
            who,
            id,
            now.partitions.find(
              ({ listedLeader, replicas }) =>
                listedLeader === id && idsIn(who).every((each) => replicas.includes(each)),
            ),
          ),
  ),
};

/** The field `notes`. */
export const noteJudges: Judges = {
  'The forecasts leave out pending commands. The next one is: {0}': judge(
    [restOfLine],
    ({ now }, text) => now.stored.scheduled?.find(({ problem }) => !problem)?.command === text,
  ),
  '{0} has lost {1} after an acknowledgement: {2}.': judge(
    [partitionName, counted('record'), restOfLine],
    async ({ now, lines }, name, count) => {
      const lost = (await now.lostRecords(name)).length;
      const isOnlyLoss = lines.filter((line) => line.startsWith(`${name} has lost`)).length === 1;
      return isOnlyLoss && !lines.some((line) => line.startsWith('...')) ? count === lost : count <= lost;
    },
  ),
  'Consumers with read_committed stop at offset {0} of {1}, because the transaction {2} is open.': stopsReaders,
  'Consumers with read_committed stop at offset {0} of {1}. A transaction of {2} hangs without a coordinator.':
    stopsReaders,
  'Consumers cannot read {1} of {0} that the whole ISR has: the high watermark stands at offset {2}.': judge(
    [partitionName, counted('record'), number],
    async ({ now }, name, count, offset) => {
      const partition = now.partition(name);
      const ends = partition.logs
        .filter(({ broker }) => partition.isr.includes(broker))
        .map(({ endOffset }) => endOffset);
      if (Math.min(...ends) !== offset + count) return false;
      return isServed(now, partition)
        ? [...(await consume(now, partition)).keys()].every((each) => each < offset)
        : undefined;
    },
  ),
  '{0} After a follower has left the ISR, this release moves it only with the next write.': judge(
    [otherSentence],
    async ({ now, line }) => {
      const partition = now.partition(/\w+-\d+/.exec(line)![0]);
      const { name, topic, number: index } = partition;
      const hasMoved = (then: Moment) =>
        leaderLog(then.partition(name))!.highWatermark > leaderLog(partition)!.highWatermark;
      const waited = await now.later(aWhileMs);
      if (!isServed(now, partition) || waited.partition(name).isr.join() !== partition.isr.join()) return undefined;
      return (
        !hasMoved(waited) && hasMoved(await now.after(`kafka-lab produce ${topic} probe --partition ${index} --acks 1`))
      );
    },
  ),
  'Group {0} had consumed {1} up to offset {2}. At {3}, the last of these records were lost: {4}.': judge(
    [word, partitionName, number, time, restOfLine],
    async (hearing, group, name, offset, atMs) => {
      const events = await hearing.now.data(`events --all ${name}`);
      return events.some(({ timeMs }) => timeMs === atMs) && hadConsumed(hearing, group, name, offset);
    },
  ),
  'Group {0} had consumed {1} up to offset {2}. The last of these records were lost, but it is unknown in which loss.':
    judge([word, partitionName, number], hadConsumed),
  'A client created topic {0} automatically at {1}, because it asked for the missing topic ({2}).': judge(
    [word, time, restOfLine],
    ({ now, earlier, typed }, topic, atMs, cause) => {
      const moments = [...earlier, now];
      const has = (moment: Moment | undefined) => moment?.partition(`${topic}-0`) !== undefined;
      return typed.some(({ command }, index) => {
        const [before, after] = [moments[index]!, moments[index + 1]!];
        return command === cause && !has(before) && has(after) && before.nowMs <= atMs && atMs <= after.nowMs;
      });
    },
  ),
  "It got the brokers' defaults: {0} and replication factor {1}. auto.create.topics.enable=false prevents this.": judge(
    [counted('partition'), number],
    (hearing, count, replicaCount) => {
      const created = hearing.now.partitions.filter(({ topic }) => topic === topicOf(hearing));
      return created.length === count && created.every(({ replicas }) => replicas.length === replicaCount);
    },
  ),
  'Before that, a topic with this name was deleted {0}.': judge([restOfLine], (hearing, cause) =>
    hearing.typed.some(
      ({ command }) => cause === `by ${command}` && command.includes(`--delete --topic ${topicOf(hearing)}`),
    ),
  ),
  'Topic {0} is marked for deletion, so clients cannot use it. The deletion ends when all its replicas are online.':
    judge([word], async ({ now }, topic) => {
      if ((await now.write(`${topic}-0`, '1')) === 'confirmed') return false;
      const repaired = await (await now.after('kafka-lab broker start --all')).later(aWhileMs);
      return (
        repaired.partition(`${topic}-0`) === undefined &&
        (await now.later(aWhileMs)).partition(`${topic}-0`) !== undefined
      );
    }),
  'Records whose key belongs to {0} fail. Records without a key go to the partitions that have a leader.': judge(
    [partitionName],
    async ({ now }, name) => {
      const { topic } = now.partition(name);
      const led = now.partitions.filter((each) => each.topic === topic && !hasNoLeader(each));
      if (led.length === 0 || (await now.write(name, '1', led[0]!.leader)) === 'confirmed') return false;
      if (!now.server || now.hasFault('full-disk')) return undefined;
      const written = await now.after(`kafka-lab produce ${topic} probe --acks 1`);
      return (await written.records()).some(
        (each) => each.value === 'probe' && led.some((one) => one.name === each.partition),
      );
    },
  ),
  'The cluster lacks {0}.': judge([nodes], ({ now }, { ids }) =>
    holdsForAll(ids, (id) => !runs(now.node(id)) || now.node(id).state !== 'alive'),
  ),
};
