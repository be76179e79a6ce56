import { brokerIdList } from '../../../base/protocol/fields';
import { partitionText } from '../../../base/protocol/topicPartition';
import { countPhrase, firstNames, type Phrase } from '../../../base/text/phrase';
import { requiredIsrSize } from '../../../sim/log/replication';
import { catchingUpUntilMs } from '../../../sim/model/catchUp';
import type { ClusterNode } from '../../../sim/model/cluster';
import { isStillStarting, roundTripMs } from '../../../sim/model/linkedNodes';
import { isBroker, servingBrokerIds } from '../../../sim/model/liveness';
import { healthOf } from '../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { clientPhrases, Reachability } from '../../../sim/story/reachability';
import { clientPlace } from '../../../storage/sessions/clientPlace';
import { confirmsWrites } from '../../common/obstacles/blockedWrites';
import { fullDisk, missedDecisions, sessionObstacle, slowFollower } from '../../common/obstacles/nodeObstacles';

// A risk is a problem that exists before a rehearsal. The rehearsal has no steady traffic and no clients, so it would
// not notice that a follower is slow, or that clients cannot reach a new leader.

/** From this round trip on (ms), a link may be too slow for heartbeats and for writes with acks=all. */
const slowRoundTripMs = 2000;
const maxNamedPartitions = 3;

/** The state of all partitions, as far as risks depend on it. */
export interface PartitionSurvey {
  readonly partitionCount: number;
  /** The names of the partitions that do not accept writes with acks=all. */
  readonly refusing: readonly string[];
  /** The brokers that are in at least one ISR. */
  readonly inSyncIds: ReadonlySet<number>;
  /** The brokers that are missing from at least one ISR. */
  readonly outOfSyncIds: ReadonlySet<number>;
  /** The names of the partitions whose ISR and ELR have only brokers of `lostIds`. */
  readonly onlyCopies: readonly string[];
}

/** Reads every partition once. */
export function surveyPartitions(view: ClusterView, lostIds: readonly number[] = []): PartitionSurvey {
  const serving = servingBrokerIds(view);
  const [refusing, onlyCopies] = [[] as string[], [] as string[]];
  const [inSyncIds, outOfSyncIds] = [new Set<number>(), new Set<number>()];
  // With such a fault, a running follower may not fetch, and a broker without a session may still lead and fetch.
  const hasFault = view.cuts().length + view.delays().length > 0 || [...serving].some((id) => slowFollower(view, id));
  let partitionCount = 0;
  for (const topic of view.topics()) {
    for (const { partition, leader, replicas, isr, elr } of view.partitionTexts(topic)) {
      partitionCount++;
      const [replicaIds, isrIds] = [brokerIdList(replicas), brokerIdList(isr)];
      for (const id of replicaIds) (isrIds.includes(id) ? inSyncIds : outOfSyncIds).add(id);
      const placement = { leader, replicas: replicaIds, isr: isrIds, addingReplicas: [] };
      const minIsr = requiredIsrSize(view, topic.name, leader, replicaIds.length);
      const isServed =
        isrIds.every((id) => serving.has(id)) && !healthOf(placement, serving.has(leader), minIsr).isUnderMinIsr;
      const takesWrites = hasFault ? confirmsWrites(view, view.partition(topic, partition)!) : isServed;
      if (!takesWrites) refusing.push(`${topic.name}-${partition}`);
      const holders = [...isrIds, ...brokerIdList(elr)];
      if (holders.length > 0 && holders.every((id) => lostIds.includes(id)))
        onlyCopies.push(`${topic.name}-${partition}`);
    }
  }
  return { partitionCount, refusing, inSyncIds, outOfSyncIds, onlyCopies };
}

/** The partitions that have an outage before the rehearsal begins. */
export function outageRisks({ refusing }: PartitionSurvey): readonly Phrase[] {
  if (refusing.length === 0) return [];
  const count = countPhrase(refusing.length, 'partition');
  return [['Writes with acks=all already fail or wait in {0}: {1}', count, firstNames(refusing, maxNamedPartitions)]];
}

/** The faults of the running brokers that `isAffected` selects, one sentence for each broker. */
export function brokerRisks(view: StoredCluster, isAffected: (id: number) => boolean): readonly Phrase[] {
  const reachability = new Reachability(view);
  const serving = servingBrokerIds(view);
  const brokers = view.nodes().filter((node) => isBroker(node) && node.process === 'running' && isAffected(node.id));
  // Checking every pair of many brokers is slow, and needless without a fault or an unusual address.
  const canLinksFail = view.cuts().length + view.delays().length > 0 || !reachability.addresses.areAllDefaultLocalhost;
  const peers = canLinksFail ? brokers : [];
  const riskOf = (broker: ClusterNode): Phrase | undefined => {
    const { id } = broker;
    const unreachable = (from: Phrase, problem: Phrase): Phrase => [
      '{0} cannot reach broker {1}: {2}',
      from,
      id,
      problem,
    ];
    const place = clientPlace();
    const clientProblem = !isStillStarting(view, broker) && reachability.whyUnreachable(place, broker);
    if (clientProblem) return unreachable(clientPhrases[place], clientProblem);
    const obstacle = serving.has(id)
      ? (slowFollower(view, id) ?? fullDisk(view, broker))
      : (sessionObstacle(view, broker) ?? missedDecisions(id));
    if (obstacle) return ['An existing problem: {0}', obstacle.text];
    const others = peers.filter((peer) => peer !== broker);
    for (const peer of others) {
      const problem = reachability.whyUnreachable(peer, broker);
      if (problem) return unreachable(['The follower on broker {0}', peer.id], problem);
    }
    const isSlow = (from: number | 'clients') => roundTripMs(view, from, id) >= slowRoundTripMs;
    if (!isSlow('clients') && !others.some((peer) => isSlow(peer.id))) return undefined;
    return ['A link of broker {0} is slow', id];
  };
  return brokers.map(riskOf).filter((risk) => risk !== undefined);
}

/** A simulated broker may catch up just in time to replace a lost one. An operator cannot count on that. */
export function catchUpRisks(view: ClusterView, lostIds: readonly number[]): readonly Phrase[] {
  const ids = view
    .nodes()
    .map(({ id }) => id)
    .filter((id) => !lostIds.includes(id) && catchingUpUntilMs(view, id) !== undefined);
  return ids.length > 0 ? [['Broker {0} is still catching up. Wait until it is in sync.', ids.join(', ')]] : [];
}

/** Unfinished reassignments. The new replicas copy from the brokers in the ISR, so a restart of these disturbs them. */
export function reassignmentRisks(view: ClusterView): readonly Phrase[] {
  const moving = [...view.reassigningPartitions()].flat();
  if (moving.length === 0) return [];
  const sources = [...new Set(moving.flatMap(({ isr }) => isr))].sort((one, other) => one - other);
  const names = firstNames(moving.map(partitionText), maxNamedPartitions);
  return [
    ['The reassignment of {0} is unfinished. It must finish before broker {1} restarts.', names, sources.join(', ')],
  ];
}

/** A rehearsal keeps the disks, so its result does not show this risk. */
export function onlyCopyText(ids: readonly number[], names: readonly string[]): Phrase {
  const sentence =
    ids.length === 1
      ? 'Broker {0} has the only in-sync replica of {1}. Records can be lost with its disk.'
      : 'Brokers {0} have the only in-sync replicas of {1}. Records can be lost with their disks.';
  return [sentence, ids.join(', '), firstNames(names, maxNamedPartitions)];
}
