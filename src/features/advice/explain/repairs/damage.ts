import { partitionText, type TopicPartition } from '../../../../base/protocol/topicPartition';
import { hasActiveLeader } from '../../../../sim/log/replication';
import { addedLosses, highestLosses, type LossesByEpoch } from '../../../../sim/model/lossesByEpoch';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type WrongAddress, wrongAddresses } from '../../../../sim/story/reachability';
import { clientPlace } from '../../../../storage/sessions/clientPlace';
import { byPartitionName } from '../../../common/command/cluster/partitionKeys';

/** What is broken in a cluster. A trial compares it before and after a repair. */
export interface Damage {
  /** By the name of the partition. */
  readonly lostRecords: LossesByEpoch;
  /** The names of the partitions in which no leader answers, also if the controller has not noticed that yet. */
  readonly offline: ReadonlySet<string>;
  /** For the user's clients and for the brokers. */
  readonly wrongAddresses: readonly WrongAddress[];
}

/** What a repair has added to the damage of a copy. `--format json` prints these fields. */
export interface Price {
  readonly lostRecords: number;
  readonly offlinePartitions: number;
}

/** Reads all partitions, also those of Kafka's own topics. */
export function damageIn(view: StoredCluster): Damage {
  const partitions = view.topics().flatMap((topic) => (topic.deleting ? [] : view.partitions(topic)));
  return {
    lostRecords: byPartitionName(
      view,
      view.ledger.lossesByEpoch(() => true),
    ),
    offline: new Set(partitions.filter((each) => !hasActiveLeader(view, each)).map(partitionText)),
    wrongAddresses: wrongAddresses(view, clientPlace()),
  };
}

/** The damage that a cluster has now, or gets without any command. */
export function unavoidableDamage(now: Damage, afterWaiting: Damage): Damage {
  const lostRecords = highestLosses(now.lostRecords, afterWaiting.lostRecords);
  return { ...now, lostRecords, offline: new Set([...now.offline, ...afterWaiting.offline]) };
}

/** @param except a partition whose lost records the caller names itself */
export function priceOf(before: Damage, after: Damage, except?: TopicPartition): Price {
  const exceptName = except && partitionText(except);
  let lostRecords = 0;
  for (const [name, count] of addedLosses(before.lostRecords, after.lostRecords))
    if (name !== exceptName) lostRecords += count;
  return { lostRecords, offlinePartitions: [...after.offline].filter((name) => !before.offline.has(name)).length };
}

export function isFree({ lostRecords, offlinePartitions }: Price): boolean {
  return lostRecords === 0 && offlinePartitions === 0;
}
