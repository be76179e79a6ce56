import type { Partition } from '../../../../sim/model/cluster';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import type { LedgerBatch, RecordWithFate } from '../../../../sim/model/ledger';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { containsRecord } from '../../../../sim/rules/lineage';
import { recordText } from '../../../common/command/printing/recordText';
import type { RecordAtRisk } from '../partition/newLeader';

// A partition can have millions of records after a load. So nothing here keeps the committed ones.

/** A partition's records before a trial. */
export interface RecordsBefore {
  /** Batches from this offset of the history on were written in the trial. */
  readonly nextOffset: number;
  /** The records that no election can save, by `keyOf`. */
  readonly gone: ReadonlySet<string>;
}

interface Risks {
  readonly records: RecordsBefore;
  /** How many acknowledged records each replica lacks, of those that an election can save. */
  readonly lacks: ReadonlyMap<number, number>;
  readonly hasEarlierLoss: boolean;
}

type RecordState = Pick<RecordWithFate, 'fate' | 'batch' | 'heldBy'> & Partial<RecordWithFate>;

const keyOf = ({ leaderEpoch }: LedgerBatch, offset: number): string => `${leaderEpoch}:${offset}`;

/** Whether a record is missing in every log that can become the leader's. Deleted and compacted records are not. */
function isGone({ fate }: RecordState): boolean {
  return fate === 'lost' || fate === 'never acknowledged';
}

function forEachRecord(
  view: StoredCluster,
  partition: Partition,
  visit: (state: RecordState, offset: number) => void,
): void {
  const logs = view.replicaLogs(partition);
  const ids = partition.replicas.filter((id) => logs.has(id));
  const visitCommitted = (batch: LedgerBatch): void => {
    if (batch.partition !== partition.partition) return;
    for (let offset = batch.baseOffset; offset <= batch.lastOffset; offset++) {
      const heldBy = ids.filter((id) => containsRecord(logs.get(id)!, batch.leaderEpoch, offset));
      visit({ fate: 'committed', batch, heldBy }, offset);
    }
  };
  for (const each of view.ledger.notableFates(view.topic(partition.topic)!, visitCommitted))
    if (each.partition.partition === partition.partition) visit(each, each.record.offset);
}

export function risksOf(view: StoredCluster, partition: Partition): Risks {
  const gone = new Set<string>();
  const lacks = new Map<number, number>();
  let hasEarlierLoss = false;
  forEachRecord(view, partition, (state, offset) => {
    const { fate, batch, heldBy, transaction, removedBy } = state;
    hasEarlierLoss ||= transaction === 'commit lost' || (fate === 'lost' && heldBy.length === 0);
    // An unclean election can still save an acknowledged record that only a stopped replica has.
    const canBeSaved = !isGone(state) || (fate === 'lost' && heldBy.length > 0 && !transaction);
    if (!canBeSaved) gone.add(keyOf(batch, offset));
    else if (batch.isAcknowledged && !removedBy)
      for (const id of partition.replicas) if (!heldBy.includes(id)) lacks.set(id, (lacks.get(id) ?? 0) + 1);
  });
  return { records: { nextOffset: view.past.nextOffset(), gone }, lacks, hasEarlierLoss };
}

/** The records that a trial has lost. */
export function lostSince(
  view: StoredCluster,
  { topic, partition }: Partition,
  before: RecordsBefore,
): readonly RecordAtRisk[] {
  const lost: RecordAtRisk[] = [];
  for (const each of view.ledger.notableFates(view.topic(topic)!)) {
    const { batch, record } = each;
    if (batch.partition !== partition || !isGone(each)) continue;
    if (batch.record < before.nextOffset && !before.gone.has(keyOf(batch, record.offset)))
      lost.push({ offset: record.offset, ...recordText(topic, record), isAcknowledged: batch.isAcknowledged });
  }
  return lost;
}

/** The brokers whose disks have every committed record. The controller cannot read logs, so it may choose another. */
export function completeReplicas(view: StoredCluster, partition: Partition): readonly number[] {
  if (knowledgeOf(view)) return [...new Set([...partition.isr, ...partition.elr])];
  const logs = [...view.replicaLogs(partition).values()];
  const lastEpoch = Math.max(-1, ...logs.map(({ lineage }) => lineage.at(-1)?.epoch ?? -1));
  let complete = partition.replicas;
  forEachRecord(view, partition, ({ fate, batch, heldBy }) => {
    const wasCommitted =
      fate === 'committed' || (batch.isAcknowledged && (fate === 'lost' || (fate === 'waiting' && batch.acks === -1)));
    // A record that no disk has does not count once a later leader has gone on without it.
    if (wasCommitted && (heldBy.length > 0 || batch.leaderEpoch >= lastEpoch))
      complete = complete.filter((id) => heldBy.includes(id));
  });
  return complete;
}
