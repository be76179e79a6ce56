import type { Partition } from '../../../../sim/model/cluster';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import type { FateRun } from '../../../../sim/model/ledger';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { recordText } from '../../../common/command/printing/recordText';
import type { LostRecords } from '../partition/newLeader';
import { RecordSet } from './recordSet';

// A partition can have millions of records after a load. So only those that are listed are read.

/** A partition's records before a trial. */
export interface RecordsBefore {
  /** Batches from this offset of the history on were written in the trial. */
  readonly nextOffset: number;
  /** The records that no election can save. */
  readonly gone: RecordSet;
  /** A trial lists at most this many lost records, and only counts the others. */
  readonly maxListed: number;
}

interface Risks {
  readonly records: RecordsBefore;
  /** How many acknowledged records each replica lacks, of those that an election can save. */
  readonly lacks: ReadonlyMap<number, number>;
  readonly hasEarlierLoss: boolean;
}

/** Whether a record is missing in every log that can become the leader's. Deleted and compacted records are not. */
function isGone({ fate }: FateRun): boolean {
  return fate === 'lost' || fate === 'never acknowledged';
}

function runsOf(view: StoredCluster, { topic, partition }: Partition): Iterable<FateRun> {
  return view.ledger.runsWithoutCauses(view.topic(topic)!, partition);
}

export function risksOf(view: StoredCluster, partition: Partition, maxListed: number): Risks {
  const gone = new RecordSet();
  const lacks = new Map<number, number>();
  let hasEarlierLoss = false;
  for (const run of runsOf(view, partition)) {
    const { fate, batch, heldBy, transaction, removedBy, count } = run;
    hasEarlierLoss ||= transaction === 'commit lost' || (fate === 'lost' && heldBy.length === 0);
    // An unclean election can still save an acknowledged record that only a stopped replica has.
    const canBeSaved = !isGone(run) || (fate === 'lost' && heldBy.length > 0 && !transaction);
    if (!canBeSaved) gone.add(run);
    else if (batch.isAcknowledged && !removedBy) {
      for (const id of partition.replicas) if (!heldBy.includes(id)) lacks.set(id, (lacks.get(id) ?? 0) + count);
    }
  }
  return { records: { nextOffset: view.past.nextOffset(), gone, maxListed }, lacks, hasEarlierLoss };
}

/** The records that a trial has lost. */
export function lostSince(view: StoredCluster, partition: Partition, before: RecordsBefore): LostRecords {
  const listed: FateRun[] = [];
  let [lostCount, acknowledgedCount] = [0, 0];
  // The records of Kafka's own topics are named by their groups, so all must be read.
  const maxListed = isInternalTopic(partition.topic) ? Infinity : before.maxListed;
  for (const run of runsOf(view, partition)) {
    const count = isGone(run) && run.batch.record < before.nextOffset ? run.count - before.gone.countOf(run) : 0;
    if (count > 0 && lostCount < maxListed) listed.push(run);
    lostCount += count;
    if (run.batch.isAcknowledged) acknowledgedCount += count;
  }
  const lost = listed
    .flatMap((run) => view.ledger.recordsOf(run))
    .filter(({ batch, record }) => !before.gone.has(batch, record.offset))
    .slice(0, maxListed)
    .map(({ batch: { isAcknowledged }, record }) => ({
      offset: record.offset,
      ...recordText(partition.topic, record),
      isAcknowledged,
    }));
  return { lost, lostCount, acknowledgedCount };
}

/** The brokers whose disks have every committed record. The controller cannot read logs, so it may choose another. */
export function completeReplicas(view: StoredCluster, partition: Partition): readonly number[] {
  if (knowledgeOf(view)) return [...new Set([...partition.isr, ...partition.elr])];
  const logs = [...view.replicaLogs(partition).values()];
  const lastEpoch = Math.max(-1, ...logs.map(({ lineage }) => lineage.at(-1)?.epoch ?? -1));
  let complete = partition.replicas;
  for (const { fate, batch, heldBy } of runsOf(view, partition)) {
    const wasCommitted =
      fate === 'committed' || (batch.isAcknowledged && (fate === 'lost' || (fate === 'waiting' && batch.acks === -1)));
    // A record that no disk has does not count once a later leader has gone on without it.
    if (wasCommitted && (heldBy.length > 0 || batch.leaderEpoch >= lastEpoch))
      complete = complete.filter((id) => heldBy.includes(id));
  }
  return complete;
}
