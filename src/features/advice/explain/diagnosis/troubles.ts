import { byRules } from '../../../../base/orderedRules';
import { groupBy } from '../../../../base/protocol/perTopic';
import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import { hasActiveLeader, isBelowMinIsr } from '../../../../sim/log/replication';
import { noLeader, type Partition } from '../../../../sim/model/cluster';
import { hasReplicaOutOfSync } from '../../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import type { PartitionEffect } from '../../../common/findings/partitionEffect';
import { effectAtLeader, fails, isUnavailable } from '../../../common/findings/partitionEffect';
import { reassignmentOf } from '../../../common/findings/reassignments';
import { hangingFollowers } from '../../../common/obstacles/blockedWrites';
import { usersEffects } from '../../../views/description/reach';
import { leaderCandidates } from '../partition/nextLeader';

// The worst symptom of every partition, without its sentences. So it is quick enough for the whole cluster.

/** The worst comes first. */
const troubleKinds = ['no-leader', 'no-writes', 'waiting-move', 'small-isr'] as const;
export type TroubleKind = (typeof troubleKinds)[number];

/** For the outcome of a fix, the worst first. */
const troubleLabels = {
  'no-leader': 'no leader',
  'silent-leader': 'leader does not answer',
  'no-writes': 'acks=all fails or waits',
  'waiting-move': 'unfinished reassignment',
  'small-isr': 'replica out of sync',
} as const;

/** `--format json` prints these fields. */
export interface Trouble {
  readonly partition: string;
  readonly kind: TroubleKind;
  /** Set if a leader is listed, but does not answer the user's clients. */
  readonly silentLeader?: number;
}

export interface TroubledPartition {
  readonly partition: Partition;
  readonly kind: TroubleKind;
  /** Whether the user's clients reach its leader. */
  readonly isReachable: boolean;
}

/** A worse trouble has a lower rank. A partition without one has the highest. */
export const rankOf = (kind: TroubleKind | undefined): number =>
  kind ? troubleKinds.indexOf(kind) : troubleKinds.length;

/** Whether applications notice it. */
export const isOutage = (kind: string): boolean => kind === 'no-leader' || kind === 'no-writes';

/** Kafka's own topics come last, so that a short list names the user's. A topic that is being deleted is left out. */
export function troubledPartitions(view: StoredCluster, topics = view.topics()): readonly TroubledPartition[] {
  const effectOf = usersEffects(view);
  const found: TroubledPartition[] = [];
  for (const topic of topics.toSorted(byRules(({ name }) => isInternalTopic(name))))
    for (const partition of topic.deleting ? [] : view.partitions(topic)) {
      const [effect, isLed] = [effectOf(partition), hasActiveLeader(view, partition)];
      const isReachable = isLed && !isUnavailable(effect);
      const kind = isLed ? troubleWithLeader(partition, effect) : 'no-leader';
      if (kind) found.push({ partition, kind, isReachable });
    }
  return found;
}

function troubleWithLeader(partition: Partition, effect: PartitionEffect): TroubleKind | undefined {
  if (fails(effect)) return 'no-writes';
  if (reassignmentOf(partition)) return 'waiting-move';
  return hasReplicaOutOfSync(partition) ? 'small-isr' : undefined;
}

/** A partition's worst trouble, if clients reach its leader. */
export function troubleOf(view: StoredCluster, partition: Partition): TroubleKind | undefined {
  return hasActiveLeader(view, partition) ? troubleWithLeader(partition, effectAtLeader(view, partition)) : 'no-leader';
}

/** The brokers for which a partition with this trouble waits. */
export function awaitedBrokers(view: StoredCluster, partition: Partition, kind: string): readonly number[] {
  const { leader, replicas, isr } = partition;
  if (!hasActiveLeader(view, partition)) return leader === noLeader ? leaderCandidates(partition) : [leader];
  const needsMore = kind !== 'no-writes' || isBelowMinIsr(view, partition);
  return [...replicas.filter((id) => needsMore && !isr.includes(id)), ...hangingFollowers(view, partition)];
}

export const asTrouble = ({ partition, kind, isReachable }: TroubledPartition): Trouble => ({
  partition: partitionText(partition),
  kind,
  ...(!isReachable && partition.leader !== noLeader && { silentLeader: partition.leader }),
});

const maxNamed = 3;

/** The first few names. A count stands before them, so the others are not counted again. */
export function firstNames(names: readonly string[]): string {
  return [...names.slice(0, maxNamed), ...(names.length > maxNamed ? ['...'] : [])].join(', ');
}

/** Equal troubles, the worst first. */
function troubleRows(
  troubles: readonly Trouble[],
): readonly { readonly label: Phrase; readonly names: readonly string[] }[] {
  const byLabel = groupBy(troubles, ({ kind, silentLeader }) => (silentLeader === undefined ? kind : 'silent-leader'));
  return Object.entries(troubleLabels).flatMap(([key, label]) => {
    const alike = byLabel.get(key as keyof typeof troubleLabels);
    return alike ? { label: [label], names: alike.map((each) => each.partition) } : [];
  });
}

/** One phrase for each kind, the worst first: "no leader in 2 partitions (pay-0, pay-1)". */
function troubleCounts(troubles: readonly Trouble[]): readonly Phrase[] {
  return troubleRows(troubles).map(({ label, names }) => [
    '{0} in {1} ({2})',
    label,
    countPhrase(names.length, 'partition'),
    firstNames(names),
  ]);
}

/** @param troubles at least one */
export const troubleList = (troubles: readonly Trouble[]): Phrase => joinPhrases(troubleCounts(troubles))!;
