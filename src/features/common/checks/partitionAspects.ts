import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { leaderLog } from '../../../sim/log/read';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import { findPartition } from '../../../sim/model/findPartition';
import { hasOldChecks } from '../../../sim/model/ledger';
import { emptyLog, type ReplicaLog } from '../../../sim/model/log';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { knownLog } from '../command/cluster/knownLog';
import type { Aspect, SubjectKind } from './aspect';
import { NotFoundError } from './notFoundError';
import { runningLeaderIds } from './partitionCounts';
import { offendingIds, type Pattern, type Value, type ValueKind, wantedIds } from './pattern';
import { type RealPartition, type RealView, realTopicOf } from './realView';
import { topicNotFound, whyInSync, whyLeading, whyNotLeading, whyOffline, whyOutOfSync } from './reasons';

type PartitionAspect = Aspect<TopicPartition>;

/** @throws NotFoundError */
export function partitionOf(view: StoredCluster, name: TopicPartition): Partition {
  const partition = findPartition(view, name);
  if (partition) return partition;
  const topic = view.topic(name.topic);
  if (!topic) throw topicNotFound(view, name.topic);
  const count = view.partitionCount(topic);
  throw new NotFoundError(
    ['there is no partition {0}', partitionText(name)],
    [['topic {0} has {1}', name.topic, countPhrase(count, 'partition')]],
  );
}

/** @throws NotFoundError if the partition's offsets are unknown */
export function requireKnownLog(view: StoredCluster, partition: Partition): ReplicaLog {
  const log = hasOldChecks(view) ? leaderLog(view, partition) : knownLog(view, partition);
  if (log) return log;
  const name = partitionText(partition);
  throw new NotFoundError(
    ['the offsets of {0} are unknown, because no leader answers', name],
    whyOffline(view, partition),
  );
}

/** @throws NotFoundError */
export async function realPartitionOf(cluster: RealView, name: TopicPartition): Promise<RealPartition> {
  const partitions = await realTopicOf(cluster, name.topic);
  const found = partitions[name.partition];
  if (!found) throw new NotFoundError(['there is no partition {0}', partitionText(name)]);
  return found;
}

type Title =
  | 'leader'
  | 'replicas'
  | 'ISR'
  | 'ELR'
  | 'last known ELR'
  | 'leader epoch'
  | 'partition epoch'
  | 'adding replicas'
  | 'removing replicas';
type LogTitle = 'high watermark' | 'log start offset' | 'log end offset';

/** An aspect of the partition's state, without a reader for a real cluster. `metadataAspect` adds that reader. */
function simulationOnlyAspect(kind: ValueKind, title: Title, read: (partition: Partition) => Value): PartitionAspect {
  return {
    kind,
    label: (name) => [`${title} of {0}`, partitionText(name)],
    read: (view, name) => read(partitionOf(view, name)),
  };
}

/**
 * An aspect that can be read from a real cluster too.
 * @param why explains a failed check
 */
function metadataAspect(
  kind: ValueKind,
  title: Title,
  read: (partition: RealPartition) => Value,
  why?: (view: StoredCluster, partition: Partition, pattern: Pattern) => readonly Phrase[],
): PartitionAspect {
  return {
    ...simulationOnlyAspect(kind, title, read),
    readFromRealCluster: async (cluster, name) => read(await realPartitionOf(cluster, name)),
    ...(why && { explainFailure: (view, name, pattern) => why(view, partitionOf(view, name), pattern) }),
  };
}

/**
 * An aspect of the leader's log, or of a broker's log: "orders-0 log-end of 2". The broker id is the aspect's optional
 * argument. Without it, `broker` is '' and the leader's log is read.
 * @param position the offset to request from a real cluster
 */
function logAspect(
  title: LogTitle,
  position: Parameters<RealView['offset']>[1],
  read: (log: ReplicaLog) => number,
): PartitionAspect {
  return {
    kind: 'number',
    argument: 'optional',
    label: (name, broker) => {
      const phrase: Phrase = [`${title} of {0}`, partitionText(name)];
      return broker === '' ? phrase : ['{0} on broker {1}', phrase, broker];
    },
    read: (view, name, broker) => {
      const partition = partitionOf(view, name);
      if (broker === '') return read(requireKnownLog(view, partition));
      if (!partition.replicas.includes(Number(broker)))
        throw new NotFoundError(['broker {0} has no replica of {1}', broker, partitionText(name)]);
      return read(view.replicaLogs(partition).get(Number(broker)) ?? emptyLog(Number(broker)));
    },
    readFromRealCluster: async (cluster, name, broker) => {
      await realPartitionOf(cluster, name);
      return broker === '' ? cluster.offset(name, position) : cluster.offset(name, position, Number(broker));
    },
  };
}

function isOffline(view: StoredCluster, { leader }: Partition): boolean {
  return !runningLeaderIds(view).has(leader);
}

/**
 * The aspects of a partition that a check can read. The kinds of values are `id` (one broker), `ids` (brokers in any
 * order), `list` (brokers in a fixed order), `number` and `state` (a word such as "offline").
 */
export const partitionChecks: SubjectKind<TopicPartition> = {
  aspects: {
    leader: metadataAspect(
      'id',
      'leader',
      ({ leader }) => (leader === noLeader ? null : leader),
      (view, partition, pattern) => {
        const [expectedLeader] = wantedIds(pattern);
        if (expectedLeader !== undefined) return whyNotLeading(view, partition, expectedLeader);
        return partition.leader === noLeader ? whyOffline(view, partition) : whyLeading(view, partition);
      },
    ),
    replicas: { ...metadataAspect('list', 'replicas', ({ replicas }) => replicas), isPlural: true },
    isr: metadataAspect(
      'ids',
      'ISR',
      ({ isr }) => isr,
      (view, partition, pattern) => {
        const { missing, extra } = offendingIds(partition.isr, partition.replicas, pattern);
        return [...whyOutOfSync(view, partition, missing), ...whyInSync(view, extra)];
      },
    ),
    elr: metadataAspect('ids', 'ELR', ({ elr }) => elr),
    'last-known-elr': metadataAspect('ids', 'last known ELR', ({ lastKnownElr }) => lastKnownElr),
    'leader-epoch': metadataAspect('number', 'leader epoch', ({ leaderEpoch }) => leaderEpoch),
    'partition-epoch': simulationOnlyAspect('number', 'partition epoch', ({ partitionEpoch }) => partitionEpoch),
    adding: simulationOnlyAspect('ids', 'adding replicas', ({ addingReplicas }) => addingReplicas),
    removing: simulationOnlyAspect('ids', 'removing replicas', ({ removingReplicas }) => removingReplicas),
    'high-watermark': logAspect('high watermark', 'high watermark', (log) => log.highWatermark),
    'log-start': { ...logAspect('log start offset', 'start', (log) => log.startOffset), onlyGrows: true },
    'log-end': { ...logAspect('log end offset', 'end', (log) => log.endOffset), onlyGrows: true },
    // Whether the partition has a leader that runs.
    service: {
      kind: 'state',
      label: partitionText,
      read: (view, name) => (isOffline(view, partitionOf(view, name)) ? 'offline' : 'online'),
      readFromRealCluster: async (cluster, name) => {
        const { leader } = await realPartitionOf(cluster, name);
        return (await cluster.aliveBrokers()).includes(leader) ? 'online' : 'offline';
      },
      explainFailure: (view, name) => {
        const partition = partitionOf(view, name);
        return isOffline(view, partition) ? whyOffline(view, partition) : [['broker {0} leads it', partition.leader]];
      },
    },
  },
  // Short forms: "orders-0 offline" means "orders-0 service offline".
  states: {
    offline: { aspect: 'service', value: 'offline' },
    online: { aspect: 'service', value: 'online' },
  },
};
