import { partitionText } from '../../src/base/protocol/topicPartition';
import type { StoredCluster } from '../../src/sim/model/storedCluster';

/**
 * A new transaction coordinator loads its log to the end, also the records that are not committed. It confirms a
 * partition that it finds there without writing again (TransactionCoordinator.handleAddPartitionsToTransaction). If its
 * successor lacks that record, the partition gets no marker. A partition that a coordinator has added itself is safe.
 */
export class ForgottenPartitions {
  private nextRecord = 0;
  private readonly latest = new Map<string, { epoch?: number; names: string[]; onlyLoaded: string[] }>();
  private readonly forgotten = new Set<string>();

  /** The names of the partitions that a transaction has lost in this way, such as "t-0". */
  namesIn(view: StoredCluster): ReadonlySet<string> {
    for (const { record } of view.past.records({ firstOffset: this.nextRecord, type: 'TransactionStateRecord' })) {
      if (record.type !== 'TransactionStateRecord') continue;
      const before = this.latest.get(record.transactionalId) ?? { names: [], onlyLoaded: [] };
      const epoch = record.memory?.coordinatorEpoch;
      const names = record.state === 'Ongoing' ? record.partitions.map(partitionText) : [];
      const isLoaded = epoch !== before.epoch;
      if (isLoaded && !record.state.startsWith('Prepare'))
        for (const name of before.onlyLoaded) if (!names.includes(name)) this.forgotten.add(name);
      const isOnlyLoaded = (name) => before.onlyLoaded.includes(name) || (isLoaded && !before.names.includes(name));
      this.latest.set(record.transactionalId, { epoch, names, onlyLoaded: names.filter(isOnlyLoaded) });
    }
    this.nextRecord = view.past.nextOffset();
    return this.forgotten;
  }
}
