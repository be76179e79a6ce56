import { brokerIdList } from '../../../base/protocol/fields';
import { noLeader, type Topic } from '../../../sim/model/cluster';
import type { PartitionTexts } from '../../../sim/model/clusterState';
import { minInsyncReplicas } from '../../../sim/model/effectiveConfig';
import { aliveBrokerIds, isSameIncarnation } from '../../../sim/model/liveness';
import { emptyLog, type ReplicaLog } from '../../../sim/model/log';
import { healthOf } from '../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { isUnreachable } from '../command/cluster/clientReach';
import { ProblemCounts } from './problemCounts';
import { RoleCounter } from './roles';
import { TopicCache } from './topicCache';

const partitionProblems = ['offline', 'underMinIsr', 'underReplicated', 'notPreferred'] as const;

/** Numbers of topics, partitions, partitions with each problem, and lost records. */
export interface PartitionCounts {
  readonly topicCount: number;
  readonly partitionCount: number;
  readonly problems: Readonly<Record<(typeof partitionProblems)[number], number>>;
  /** Records that were lost after an acknowledgement. */
  readonly lostRecords: number;
}

export interface TopicCounts extends PartitionCounts {
  readonly name: string;
  readonly roles: RoleCounter;
  readonly problemCounts: ProblemCounts;
}

/** The offsets of a replica's log. */
export type LogOverview = Pick<ReplicaLog, 'broker' | 'startOffset' | 'endOffset' | 'highWatermark'>;

/** A partition with its replicas and its problems. */
export interface PartitionOverview {
  readonly topic: string;
  readonly partition: number;
  /** null if it has no leader. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** Replicas whose broker is not alive, or whose log directory has failed. */
  readonly offlineReplicas: readonly number[];
  /** Eligible leader replicas (KIP-966). */
  readonly elr: readonly number[];
  readonly minIsr: number;
  /** The partition has no leader, or its leader is gone. */
  readonly offline: boolean;
  readonly underMinIsr: boolean;
  readonly underReplicated: boolean;
  /** The leader is not the first replica, or there is no leader. */
  readonly notPreferred: boolean;
  /**
   * The number of acknowledged records that the leader does not have. If no leader answers, a record is lost if no
   * replica that may become the leader has it.
   */
  readonly lostRecords: number;
  /** The log of each replica, in the order of `replicas`. Empty if nothing was written. */
  readonly logs: readonly LogOverview[];
}

/** Selects the partitions that are listed. */
export interface PartitionScope {
  /** Selects topics by name. The default selects all topics except internal ones. */
  readonly hasTopic?: (name: string) => boolean;
  /** Selects only the partition with this number in each selected topic. */
  readonly partition?: number | undefined;
  /** List only partitions with a problem. */
  readonly onlyProblems?: boolean;
  /** The maximum number of listed partitions. Those with the worst problems are kept. The default is no limit. */
  readonly maxPartitions?: number;
  /** Sort only by name. By default, the partitions with the worst problems come first. */
  readonly byName?: boolean;
  /** Gets the counts of each selected topic. They are no part of the overview, which is also JSON. */
  readonly noteTopic?: (topic: TopicCounts) => void;
  /** Cached results of an earlier overview with the same scope. Topics that may have changed are not in it. */
  readonly overviewCache?: TopicCache<TopicPartitions>;
}

export interface TopicPartitions {
  readonly counts: Counts;
  /** For each broker: how many of the partitions it leads and stores. */
  readonly roles: RoleCounter;
  readonly problemCounts: ProblemCounts;
  /** The listed partitions. The index is the rank of their worst problem (see `rankOf`), or 0 with `byName`. */
  readonly listedByRank: readonly (readonly PartitionOverview[])[];
}

/** The fields of PartitionCounts count the selected topics. `internal` counts internal topics that are not selected. */
interface Partitions extends PartitionCounts {
  readonly partitions: readonly PartitionOverview[];
  readonly internal: PartitionCounts;
  readonly roles: RoleCounter;
  /** The part of `roles` that is in Kafka's own topics. */
  readonly internalRoles: RoleCounter;
}

/** Counts all partitions, and lists those that `scope` selects. */
export function overviewPartitions(view: StoredCluster, scope: PartitionScope): Partitions {
  const { hasTopic = (name) => !isInternalTopic(name), maxPartitions = Number.POSITIVE_INFINITY } = scope;
  const { overviewCache = new TopicCache<TopicPartitions>() } = scope;
  const [counts, internal] = [new Counts(), new Counts()];
  const [roles, internalRoles] = [new RoleCounter(), new RoleCounter()];
  const facts = factsOf(view);
  const listedByRank: PartitionOverview[][] = emptyRankLists();
  for (const topic of view.topics()) {
    const isInScope = hasTopic(topic.name);
    const result = overviewCache.getOrCompute(topic, () =>
      scanTopic(view, topic, facts, isInScope ? scope : undefined),
    );
    if (isInScope)
      scope.noteTopic?.({
        ...result.counts,
        name: topic.name,
        roles: result.roles,
        problemCounts: result.problemCounts,
      });
    if (isInScope) counts.addTopic(result.counts);
    else if (isInternalTopic(topic.name)) internal.addTopic(result.counts);
    roles.addAll(result.roles);
    if (isInternalTopic(topic.name)) internalRoles.addAll(result.roles);
    for (const [rank, partitions] of result.listedByRank.entries())
      for (const partition of partitions)
        if (listedByRank[rank]!.length < maxPartitions) listedByRank[rank]!.push(partition);
  }
  const partitions = listedByRank.flat();
  return {
    ...counts,
    partitions: partitions.length > maxPartitions ? partitions.slice(0, maxPartitions) : partitions,
    internal: { ...internal },
    roles,
    internalRoles,
  };
}

interface ClusterFacts {
  /** Ids of the brokers that are alive. */
  readonly alive: ReadonlySet<number>;
  /** These and those that have only lost their session. Such a broker leads on until a controller replaces it. */
  readonly mayLead: ReadonlySet<number>;
  /** The brokers that do not answer the user's clients. */
  readonly silent: ReadonlySet<number>;
  /** Numbers of lost records, by "topicKey-partition". A topic's key is its row id in the cluster's file. */
  readonly lost: ReadonlyMap<string, number>;
  /** The partitions that have logs, as "topicId-partition". */
  readonly withLogs: ReadonlySet<string>;
}

function factsOf(view: StoredCluster): ClusterFacts {
  const alive = aliveBrokerIds(view);
  const running = view
    .nodes()
    .filter(isSameIncarnation)
    .map(({ id }) => id);
  return {
    alive,
    mayLead: new Set([...alive, ...running]),
    silent: new Set(
      view.nodes().flatMap((node) => (node.process !== 'running' || isUnreachable(view, node) ? node.id : [])),
    ),
    lost: view.ledger.lostCounts(),
    withLogs: view.hasNoLogs() ? new Set<string>() : view.partitionIdsWithLogs(),
  };
}

/** Counts the partitions of a topic. @param scope selects those that are also listed; undefined lists none */
function scanTopic(
  view: StoredCluster,
  topic: Topic,
  facts: ClusterFacts,
  scope: PartitionScope | undefined,
): TopicPartitions {
  const { onlyProblems = false, maxPartitions = Number.POSITIVE_INFINITY, byName = false } = scope ?? {};
  const counts = new Counts();
  const roles = new RoleCounter();
  const problemCounts = new ProblemCounts();
  const listedByRank = emptyRankLists();
  const minIsrByLeader = new Map<number, number>();
  counts.topicCount++;
  // `texts` is a partition whose lists of broker ids are still text, such as "1,2,3".
  for (const texts of view.partitionTexts(topic)) {
    const minIsr = minIsrByLeader.get(texts.leader) ?? minInsyncReplicas(view, topic.name, texts.leader);
    minIsrByLeader.set(texts.leader, minIsr);
    const health = countedFieldsOf(topic, texts, minIsr, facts);
    roles.add(health.leader, health.isr, health.replicas);
    if (scope?.partition !== undefined && scope.partition !== texts.partition) continue;
    counts.add(health);
    const isSilent = facts.silent.has(texts.leader);
    const rank = rankOf(health, isSilent);
    if (scope && rank !== healthyRank) problemCounts.add(health);
    if (!scope || (rank === healthyRank && onlyProblems)) continue;
    const list = listedByRank[byName ? 0 : rank]!;
    if (list.length < maxPartitions) list.push(partitionOverview(view, topic, texts, health, facts));
  }
  return { counts, roles, problemCounts, listedByRank };
}

/** The rank of a partition without problems. It follows the five ranks in `rankOf`. */
const healthyRank = 5;
const emptyRankLists = (): PartitionOverview[][] => Array.from({ length: healthyRank + 1 }, () => []);

/** The rank of a partition's worst problem: 0 for the worst. */
function rankOf(
  { offline, underMinIsr, lostRecords, underReplicated, notPreferred }: Health,
  isSilent: boolean,
): number {
  const rank = [offline || isSilent, underMinIsr, lostRecords > 0, underReplicated, notPreferred].indexOf(true);
  return rank < 0 ? healthyRank : rank;
}

class Counts implements PartitionCounts {
  topicCount = 0;
  partitionCount = 0;
  lostRecords = 0;
  readonly problems = { offline: 0, underMinIsr: 0, underReplicated: 0, notPreferred: 0 };

  add(partition: Health): void {
    this.partitionCount++;
    this.lostRecords += partition.lostRecords;
    for (const problem of partitionProblems) if (partition[problem]) this.problems[problem]++;
  }

  addTopic({ topicCount, partitionCount, lostRecords, problems }: Counts): void {
    this.topicCount += topicCount;
    this.partitionCount += partitionCount;
    this.lostRecords += lostRecords;
    for (const problem of partitionProblems) this.problems[problem] += problems[problem];
  }
}

/** The part of the overview that is needed to count a partition. The rest takes longer, and few partitions need it. */
type Health = Omit<PartitionOverview, 'topic' | 'partition' | 'leaderEpoch' | 'offlineReplicas' | 'elr' | 'logs'>;

function countedFieldsOf(topic: Topic, texts: PartitionTexts, minIsr: number, { mayLead, lost }: ClusterFacts): Health {
  const { partition, leader } = texts;
  const replicas = brokerIdList(texts.replicas);
  const isr = brokerIdList(texts.isr);
  const health = healthOf(
    { leader, replicas, isr, addingReplicas: brokerIdList(texts.adding) },
    mayLead.has(leader),
    minIsr,
  );
  return {
    leader: leader === noLeader ? null : leader,
    replicas,
    isr,
    minIsr,
    offline: health.hasNoLeader,
    underMinIsr: health.isUnderMinIsr,
    underReplicated: health.isUnderReplicated,
    notPreferred: leader !== replicas[0],
    lostRecords: lost.size === 0 ? 0 : (lost.get(`${topic.key}-${partition}`) ?? 0),
  };
}

function partitionOverview(
  view: StoredCluster,
  topic: Topic,
  { partition, leaderEpoch, elr }: PartitionTexts,
  health: Health,
  { alive, withLogs }: ClusterFacts,
): PartitionOverview {
  const { leader, replicas, isr, minIsr, offline, underMinIsr, underReplicated, notPreferred, lostRecords } = health;
  const hasLogs = withLogs.size > 0 && withLogs.has(`${topic.topicId}-${partition}`);
  const isOnline = (id: number) => alive.has(id) && !view.isOffline({ topicKey: topic.key, partition }, id);
  const logs = hasLogs ? view.replicaLogs({ topicKey: topic.key, partition }) : undefined;
  return {
    topic: topic.name,
    partition,
    leader,
    leaderEpoch,
    replicas,
    isr,
    offlineReplicas: replicas.every(isOnline) ? noReplicas : replicas.filter((id) => !isOnline(id)),
    elr: brokerIdList(elr),
    minIsr,
    offline,
    underMinIsr,
    underReplicated,
    notPreferred,
    lostRecords,
    logs: logs ? replicas.map((id) => logOverview(logs.get(id) ?? emptyLog(id))) : noLogs,
  };
}

function logOverview({ broker, startOffset, endOffset, highWatermark }: ReplicaLog): LogOverview {
  return { broker, startOffset, endOffset, highWatermark };
}

const noLogs: readonly LogOverview[] = [];
const noReplicas: readonly number[] = [];
