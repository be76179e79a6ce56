import type { WritePosition } from '../log/confirmation';
import type { ReplicaLog } from '../model/log';
import type { RetryEffect } from '../model/records';
import { epochAt } from '../rules/lineage';

/** A batch that a producer has sent once or several times. */
export interface SentBatch {
  /** The producer's batches are numbered in the order of their first attempts. */
  readonly number: number;
  attempts: number;
  /** The history says that this batch, which has acks=0, was not written. */
  isStoredAsDropped: boolean;
}

/** Only the requests in flight can overtake a retry. So a long load need not remember all writes of a partition. */
const keptWrites = 200;

/**
 * Recognizes the batches of one command, for the ledger. Equal bytes do not prove a retry, because a user may
 * write the same record twice. But a simulated producer retries with the very same array.
 */
export class SentBatches {
  private readonly byBytes = new WeakMap<Uint8Array, SentBatch>();
  private readonly writesByPartition = new Map<
    string,
    { readonly number: number; readonly position: WritePosition }[]
  >();
  private count = 0;

  noteAttempt(bytes: Uint8Array | null): SentBatch {
    const batch = (bytes && this.byBytes.get(bytes)) || { number: this.count++, attempts: 0, isStoredAsDropped: false };
    if (bytes) this.byBytes.set(bytes, batch);
    batch.attempts++;
    return batch;
  }

  noteWrite({ number }: SentBatch, position: WritePosition): void {
    const key = keyOf(position.topicId, position.partition);
    const writes = this.writesByPartition.get(key) ?? [];
    writes.push({ number, position });
    this.writesByPartition.set(key, writes.length > 2 * keptWrites ? writes.slice(-keptWrites) : writes);
  }

  /** What it would mean to append this batch to the leader's log now. */
  effectOf(batch: SentBatch, topicId: string, partition: number, log: ReplicaLog): RetryEffect | undefined {
    if (batch.attempts <= 1) return undefined;
    const inLog = (this.writesByPartition.get(keyOf(topicId, partition)) ?? []).filter(
      ({ number, position }) => number >= batch.number && epochAt(log, position.baseOffset) === position.leaderEpoch,
    );
    if (inLog.length === 0) return undefined;
    return inLog.some(({ number }) => number === batch.number) ? 'doubled' : 'reordered';
  }
}

function keyOf(topicId: string, partition: number): string {
  return `${topicId} ${partition}`;
}
