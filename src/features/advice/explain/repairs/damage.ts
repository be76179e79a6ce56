import { partitionText } from '../../../../base/protocol/topicPartition';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { PartitionKey } from '../../../../sim/model/cluster';
import { addedLosses, type LossesByEpoch } from '../../../../sim/model/lossesByEpoch';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type WrongAddress, wrongAddresses } from '../../../../sim/story/reachability';
import { clientPlace } from '../../../../storage/sessions/clientPlace';

/** What is broken in a cluster. A trial compares it before and after a repair. */
export interface Damage {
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
    lostRecords: view.ledger.lossesByEpoch(() => true),
    offline: new Set(partitions.filter((each) => !hasActiveLeader(view, each)).map(partitionText)),
    wrongAddresses: wrongAddresses(view, clientPlace()),
  };
}

/** @param except a partition whose lost records the caller names itself */
export function priceOf(before: Damage, after: Damage, except?: PartitionKey): Price {
  const exceptKey = except && `${except.topicKey}-${except.partition}`;
  let lostRecords = 0;
  for (const [key, count] of addedLosses(before.lostRecords, after.lostRecords))
    if (key !== exceptKey) lostRecords += count;
  return { lostRecords, offlinePartitions: [...after.offline].filter((name) => !before.offline.has(name)).length };
}

export function isFree({ lostRecords, offlinePartitions }: Price): boolean {
  return lostRecords === 0 && offlinePartitions === 0;
}
