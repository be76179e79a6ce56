import { appendTo, firstIndexAfter } from '../../base/lists';
import type { Partition } from '../../sim/model/cluster';
import type { LedgerBatch } from '../../sim/model/ledger';
import type { ReplicaLog } from '../../sim/model/log';
import { type BatchPlace, descendsFrom } from './losses';
import type { StateView } from './stateView';

type Marker = BatchPlace & Pick<LedgerBatch, 'producerId' | 'control'>;

/** What a consumer with read_committed does with a batch: it reads it, skips it, or waits for its end. */
export interface TransactionEnd {
  readonly state: 'commit' | 'abort' | 'open';
  /** The transaction was committed, but this marker is gone, and a later marker has aborted its records. */
  readonly lostCommit?: BatchPlace;
}

/** The end markers that were ever written to a partition. A log may have lost some of them. */
export class TransactionEnds {
  private readonly byProducer = new Map<number, Marker[]>();

  constructor(view: StateView, { topicKey, partition }: Pick<Partition, 'topicKey' | 'partition'>) {
    const markers = view
      .sql(`SELECT partition, record, leader_epoch AS leaderEpoch, base_offset AS baseOffset, producer_id AS producerId,
        control FROM batch INDEXED BY batch_transactional
        WHERE topic = ? AND partition = ? AND transactional = 1 AND control != 'none' ORDER BY record`)
      .all(topicKey, partition) as Marker[];
    for (const marker of markers) appendTo(this.byProducer, marker.producerId, marker);
  }

  hasLostCommit(log: ReplicaLog): boolean {
    return [...this.byProducer.values()].flat().some((each) => each.control === 'commit' && !descendsFrom(log, each));
  }

  /** The producer's next marker in the log decides, even if it was written for another transaction. */
  endOf(batch: LedgerBatch, log: ReplicaLog): TransactionEnd {
    const markers = this.byProducer.get(batch.producerId) ?? [];
    const own = firstIndexAfter(markers, ({ record }) => record > batch.record);
    let deciding = own;
    while (deciding < markers.length && !descendsFrom(log, markers[deciding]!)) deciding++;
    const marker = markers[deciding];
    if (!marker || marker.baseOffset >= log.highWatermark) return { state: 'open' };
    if (marker.control === 'commit') return { state: 'commit' };
    return { state: 'abort', ...(markers[own]!.control === 'commit' && { lostCommit: markers[own]! }) };
  }
}
