import { byRules } from '../../../../base/orderedRules';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { addNodeProblem, nextBrokerId } from '../../../../sim/cluster/membership';
import { spreadOrder } from '../../../../sim/cluster/placement/shiftedPlacer';
import { reassignmentZnode } from '../../../../sim/cluster/zookeeper/reassignmentZnode';
import { effectiveMinIsr, hasActiveLeader, isBelowMinIsr } from '../../../../sim/log/replication';
import { catchUpEndMs } from '../../../../sim/model/catchUp';
import { type Partition, targetReplicas } from '../../../../sim/model/cluster';
import { copyEndMs } from '../../../../sim/model/copyRate';
import { addressText } from '../../../../sim/model/listeners';
import { servingBrokerIds } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { reassignmentOf } from '../../../common/findings/reassignments';
import { hasFewReplicas } from '../../../common/obstacles/blockedWrites';
import { slowFollower } from '../../../common/obstacles/nodeObstacles';
import { goneReplicas } from '../diagnosis/goneBrokers';
import type { Words } from '../diagnosis/trials';
import { addressForElection, electionCommand } from '../partition/nextLeader';
import type { Repair } from './repair';

// The repairs that move replicas. One plan covers all partitions that have the same cause.

/** The file from which a reassignment reads its plan. */
export const planFile = 'plan.json';

export const maxAdditions = 5;
/** A longer plan would fill the screen, and its trial would be slow. */
const maxPlanned = 100;

/** This partition, and then the others that have a leader and the same cause. A running move is not disturbed. */
function withSameCause(
  view: StoredCluster,
  first: Partition,
  hasCause: (other: Partition) => boolean,
): readonly Partition[] {
  const others = view
    .topics()
    .flatMap((topic) => (topic.deleting ? [] : view.partitions(topic)))
    .filter((each) => each.topic !== first.topic || each.partition !== first.partition)
    .filter((each) => hasCause(each) && hasActiveLeader(view, each) && !reassignmentOf(each));
  return [first, ...others.sort(byRules((each) => each.topic !== first.topic))];
}

/** The replicas on which a repair can count. */
export const countedReplicas = (view: StoredCluster, partition: Partition): number =>
  (hasFewReplicas(view, partition) ? partition.replicas : partition.isr).length;

/** This partition, and then the others that are under their minimum for the same reason. */
export function underMinimumLike(view: StoredCluster, first: Partition): readonly Partition[] {
  return withSameCause(view, first, (other) => lacksReplicasLike(view, first, other));
}

/** Whether `other` is under its minimum too, because it also has too few replicas or lacks the same broker. */
function lacksReplicasLike(view: StoredCluster, first: Partition, other: Partition): boolean {
  if (!isBelowMinIsr(view, other)) return false;
  const isOutside = ({ replicas, isr }: Partition, id: number) => replicas.includes(id) && !isr.includes(id);
  if (!hasFewReplicas(view, first)) return first.replicas.some((id) => isOutside(first, id) && isOutside(other, id));
  return hasFewReplicas(view, other);
}

/**
 * The serving brokers without a replica, the best first: one that fetches, from the rack with the fewest replicas.
 * @param turn moves the first choice as Kafka does for each partition, so that a plan spreads its new replicas
 */
function spareBrokers(view: StoredCluster, replicas: readonly number[], turn: number): readonly number[] {
  const rackOf = (id: number): string | null | undefined => view.node(id)?.rack;
  const serving = Array.from(servingBrokerIds(view), (id) => view.node(id)!);
  const left = spreadOrder(serving, turn).filter((id) => !replicas.includes(id));
  const chosen: number[] = [];
  const neighbours = (id: number): number =>
    [...replicas, ...chosen].filter((other) => rackOf(other) === rackOf(id)).length;
  const bestFirst = byRules<number>(
    (id) => slowFollower(view, id) !== undefined,
    neighbours,
    (id) => (catchUpEndMs(view, id) ?? copyEndMs(view, id)) !== undefined,
  );
  while (left.length > 0) chosen.push(left.sort(bestFirst).shift()!);
  return chosen;
}

const newBrokerIds = (view: StoredCluster, count: number): readonly number[] =>
  additions(count).map((_, index) => nextBrokerId(view) + index);

/** Undefined if no broker can take a replica of the first partition. */
export function moreReplicas(view: StoredCluster, partitions: readonly Partition[]): Repair | undefined {
  const all = partitions.slice(0, maxPlanned).map((partition, turn) => {
    const minIsr = effectiveMinIsr(view, partition);
    const lacking = minIsr - countedReplicas(view, partition);
    const spare = spareBrokers(view, partition.replicas, turn);
    const newCount = hasFewReplicas(view, partition) ? Math.max(0, lacking - spare.length) : 0;
    // One replica more than the minimum lets a broker restart.
    const wantedCount = Math.max(lacking, minIsr + 1 - partition.replicas.length);
    const added = [...spare.slice(0, wantedCount), ...newBrokerIds(view, newCount)];
    return { partition, newCount, replicas: [...partition.replicas, ...added] };
  });
  const moves = acceptedMoves(view, all).filter(
    ({ partition, replicas, newCount }) => replicas.length > partition.replicas.length && newCount < maxAdditions,
  );
  if (moves[0] !== all[0]) return undefined;
  return {
    kind: 'more-replicas',
    text: withExtent(
      [
        'Add replicas with a reassignment, up to {0} in a partition.',
        Math.max(...moves.map(({ replicas }) => replicas.length)),
      ],
      moves.length,
      partitions.length,
    ),
    commands: [...additions(Math.max(...moves.map(({ newCount }) => newCount))), moveCommand(view, partitions[0]!)],
    plan: planFor(moves),
    isSafe: true,
  };
}

/** The tool refuses a whole plan that names an absent broker, so other partitions with one must wait. */
function acceptedMoves<Move extends { readonly replicas: readonly number[] }>(
  view: StoredCluster,
  moves: readonly Move[],
): readonly Move[] {
  const serving = servingBrokerIds(view);
  const isPresent = (id: number) => serving.has(id) || id >= nextBrokerId(view);
  return moves.filter(({ replicas }, index) => index === 0 || replicas.every(isPresent));
}

/** Only the trial says how many partitions the plan mends. */
function withExtent(text: Phrase, planned: number, affected: number): Phrase {
  if (planned < affected)
    return ['{0} The plan has only {1}, so ask again afterwards.', text, countPhrase(planned, 'partition')];
  return planned > 1 ? ['{0} The plan has {1} partitions.', text, planned] : text;
}

export const additions = (count: number): readonly Words[] =>
  Array.from({ length: count }, () => ['kafka-lab', 'broker', 'add']);

/** A running broker, if possible the leader. */
const contactFor = (view: StoredCluster, { leader }: Partition): number =>
  view.node(leader)?.process === 'running' ? leader : ([...servingBrokerIds(view)][0] ?? leader);

function planFor(moves: readonly { readonly partition: Partition; readonly replicas: readonly number[] }[]): string {
  const partitions = moves.map(({ partition: { topic, partition }, replicas }) => ({ topic, partition, replicas }));
  return JSON.stringify({ version: 1, partitions });
}

const isAnyMoving = (view: StoredCluster): boolean => [...view.reassigningPartitions()].some((page) => page.length > 0);

function moveCommand(view: StoredCluster, partition: Partition, isAdditional = isAnyMoving(view)): Words {
  const options = ['--execute', ...(isAdditional ? ['--additional'] : []), '--reassignment-json-file', planFile];
  return ['kafka-reassign-partitions', ...serverOptions(view, contactFor(view, partition)), ...options];
}

/** The new replicas have no leader to copy from, so one is elected. The second request then ends the move. */
function moveWithoutLeader(view: StoredCluster, partition: Partition, plan: string): readonly Words[] {
  // Brokers do not know a partition that has never had a leader, so the tool cannot find it.
  const start =
    partition.leaderEpoch < 0
      ? ['zookeeper-shell', 'localhost:2181', 'create', reassignmentZnode, plan]
      : moveCommand(view, partition);
  const election = electionCommand(addressForElection(view, contactFor(view, partition)), partition, 'UNCLEAN');
  return [start, election, moveCommand(view, partition, true)];
}

/** Moves the replicas of brokers that are gone. Undefined if there are none, or if another replica must lead first. */
export function replicaReplacement(view: StoredCluster, partition: Partition): Repair | undefined {
  const [gone, wanted] = [goneReplicas(view, partition), targetReplicas(partition)];
  const isLed = hasActiveLeader(view, partition);
  const areAllGone = partition.replicas.every((id) => gone.includes(id) || partition.addingReplicas.includes(id));
  if (!(isLed ? wanted.some((id) => gone.includes(id)) : areAllGone)) return undefined;
  // Without a leader, each partition needs an unclean election of its own, with a loss of its own.
  const alike = isLed
    ? withSameCause(view, partition, ({ replicas }) => replicas.some((id) => gone.includes(id)))
    : [partition];
  const all = alike.slice(0, maxPlanned).map((each, turn) => replacementOf(view, each, turn));
  const moves = acceptedMoves(view, all);
  const plan = planFor(moves);
  const move = isLed ? [moveCommand(view, partition)] : moveWithoutLeader(view, partition, plan);
  const isSafe = moves.every((each) => each.replicas.length === targetReplicas(each.partition).length);
  const replacing = isLed
    ? 'Replace {0} with a reassignment.'
    : 'Replace {0} with a reassignment. Other partitions may need that too.';
  const sentence = isSafe ? replacing : 'Remove {0} with a reassignment, which lowers the replication factor.';
  return {
    kind: isSafe ? 'replace-replicas' : 'fewer-replicas',
    text: withExtent([sentence, brokersPhrase(gone)], moves.length, alike.length),
    commands: [...additions(Math.max(...moves.map(({ newCount }) => newCount))), ...move],
    plan,
    isSafe,
  };
}

/** The replicas of a partition without the brokers that are gone, and how many brokers must be added for them. */
function replacementOf(view: StoredCluster, partition: Partition, turn: number) {
  const [gone, wanted] = [goneReplicas(view, partition), targetReplicas(partition)];
  const staying = wanted.filter((id) => !gone.includes(id));
  const spare = spareBrokers(view, staying, turn);
  const lacking = Math.max(0, wanted.length - staying.length - spare.length);
  const newCount = addNodeProblem(view) || lacking >= maxAdditions ? 0 : lacking;
  const free = [...spare, ...newBrokerIds(view, newCount)];
  return { partition, newCount, replicas: wanted.flatMap((id) => (gone.includes(id) ? (free.shift() ?? []) : id)) };
}

export function serverOptions(view: StoredCluster, brokerId: number): Words {
  return ['--bootstrap-server', addressText(addressForElection(view, brokerId))];
}
