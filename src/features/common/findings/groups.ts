import { compareTexts } from '../../../base/compareTexts';
import { coordinatorPartition } from '../../../base/jvm/murmur2';
import { byTopicPartition } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import type { Group } from '../../../sim/coordinators/groupLoader';
import { type GroupState, groupStateOf } from '../../../sim/coordinators/groups';
import { expectedPartition } from '../../../sim/coordinators/internalTopics';
import { groupsIn, readableGroupsIn } from '../../../sim/coordinators/loadedGroups';
import { leaderLog } from '../../../sim/log/read';
import { hasActiveLeader } from '../../../sim/log/replication';
import type { Partition, Topic } from '../../../sim/model/cluster';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { emptyLog, type ReplicaLog } from '../../../sim/model/log';
import { offsetsTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import { knownLog } from '../command/cluster/knownLog';
import { partitionLags } from '../command/cluster/partitionLags';
import { refusesCommits } from './internalTopics';

/** A consumer group and how far it has read. `--format json` prints these fields. */
export interface GroupOverview {
  readonly group: string;
  readonly state: GroupState;
  readonly members: number;
  /** The broker that is its coordinator; null if none answers. */
  readonly coordinator: number | null;
  /** The partition that stores the group, such as "__consumer_offsets-7". Its leader is the coordinator. */
  readonly place: string;
  /** Records up to the high watermarks that the group has not committed, summed over all its partitions. */
  readonly lag: number;
  /** `lag` may be too low: the group has no committed offset, or no leader tells the end of a partition. */
  readonly hasUnknownLag?: true;
  /** By how many offsets its commits exceed the ends of the logs. Kafka prints that as a negative lag. */
  readonly ahead?: number;
  /** The ISR of `place` is smaller than min.insync.replicas, so commits fail. */
  readonly cannotCommit?: true;
  /** The offsets topic has grown, so a broker that restarts looks for the group in this other partition. */
  readonly newPlace?: string;
  /** The leader of `place` has restarted since, so clients no longer get these offsets. */
  readonly hasVanished?: true;
  /** The committed offsets by topic and partition. */
  readonly offsets: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly offset: number;
    readonly lag: number;
  }[];
}

/** All groups with their partitions. Without a coordinator, the data comes from the replica with the newest log. */
export function storedGroups(view: ClusterView): readonly { readonly group: Group; readonly partition: Partition }[] {
  const topic = view.topic(offsetsTopic);
  return (topic ? view.partitions(topic) : [])
    .flatMap((partition) => {
      const log = hasActiveLeader(view, partition) ? leaderLog(view, partition) : latestLog(view, partition);
      return [...groupsIn(view, partition, /* read to the end */ undefined, log).values()].map((group) => ({
        group,
        partition,
      }));
    })
    .sort((one, other) => compareTexts(one.group.id, other.group.id));
}

/** Like `storedGroups`, with the offsets that the coordinators return: without commits that have failed or wait. */
export function shownOffsets(view: ClusterView): ReturnType<typeof storedGroups> {
  const readable = new Map<number, ReadonlyMap<string, Group>>();
  return storedGroups(view).map(({ group, partition }) => {
    if (!hasActiveLeader(view, partition)) return { group, partition };
    if (!readable.has(partition.partition)) readable.set(partition.partition, readableGroupsIn(view, partition));
    const offsets = readable.get(partition.partition)!.get(group.id)?.offsets ?? new Map();
    return { group: { ...group, offsets }, partition };
  });
}

/** All groups as Kafka's tools show them. */
export function shownGroups(view: ClusterView): readonly GroupOverview[] {
  return overviewsOf(view, shownOffsets(view));
}

/** All groups with the last offsets in the log. Grades and the checks of links depend on these. */
export function groupOverviews(view: ClusterView): readonly GroupOverview[] {
  return overviewsOf(view, storedGroups(view));
}

function overviewsOf(view: ClusterView, groups: ReturnType<typeof storedGroups>): readonly GroupOverview[] {
  return groups.map(({ group, partition }) => ({
    ...overviewOf(view, group),
    coordinator: hasActiveLeader(view, partition) ? partition.leader : null,
    place: `${offsetsTopic}-${partition.partition}`,
    ...placeAfterGrowth(view, view.topic(offsetsTopic)!, partition, group.id),
    ...(refusesCommits(view, partition) && { cannotCommit: true as const }),
  }));
}

export function lagPhrase({
  lag,
  ahead,
  hasUnknownLag,
}: Pick<GroupOverview, 'lag' | 'ahead' | 'hasUnknownLag'>): Phrase {
  if (!ahead && hasUnknownLag) return lag === 0 ? ['unknown'] : ['at least {0}', lag];
  if (!ahead) return String(lag);
  return lag === 0 ? ['-{0} (ahead of the log)', ahead] : ['{0}, and {1} ahead of the log', lag, ahead];
}

function placeAfterGrowth(
  view: ClusterView,
  topic: Topic,
  { partition, leader }: Partition,
  group: string,
): Pick<GroupOverview, 'newPlace' | 'hasVanished'> {
  const newPartition = coordinatorPartition(group, view.partitionCount(topic));
  if (newPartition === partition) return {};
  const broker = view.node(leader);
  const hasVanished = broker && expectedPartition(view, broker, topic, group) !== partition;
  return { newPlace: `${offsetsTopic}-${newPartition}`, ...(hasVanished && { hasVanished }) };
}

function overviewOf(view: ClusterView, group: Group): Omit<GroupOverview, 'coordinator' | 'place'> {
  const lags = partitionLags(view, group.offsets.values());
  const offsets = lags
    .map(({ partition: { topic, partition }, offset, lag }) => ({ topic, partition, offset, lag }))
    .sort(byTopicPartition);
  let ahead = 0;
  // A copy may lack the real ends of its logs.
  for (const each of knowledgeOf(view) ? [] : lags.filter(({ lag }) => lag === 0)) {
    const log = knownLog(view, each.partition);
    if (log) ahead += Math.max(0, each.offset - log.endOffset);
  }
  const hasUnknownLag = lags.length === 0 || lags.some(({ partition }) => !knownLog(view, partition));
  return {
    group: group.id,
    state: groupStateOf(view, group),
    // A classic group has `metadata`. A group of the consumer protocol (KIP-848) has `consumer`.
    members: group.metadata?.members.length ?? group.consumer?.members.size ?? 0,
    lag: offsets.reduce((sum, { lag }) => sum + lag, 0),
    ...(ahead > 0 && { ahead }),
    ...(hasUnknownLag && { hasUnknownLag }),
    offsets,
  };
}

/** The replica's log with the highest leader epoch. If several logs have this epoch, the longest of them. */
function latestLog(view: ClusterView, partition: Partition): ReplicaLog {
  const epochOf = ({ lineage }: ReplicaLog) => lineage.at(-1)?.epoch ?? -1;
  const [latest] = [...view.replicaLogs(partition).values()].sort(
    (one, other) => epochOf(other) - epochOf(one) || other.endOffset - one.endOffset,
  );
  return latest ?? emptyLog(partition.leader);
}
