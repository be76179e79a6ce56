import { controlTypeOf } from '../../src/base/protocol/controlTypes';
import type { IsolationLevel } from '../../src/base/protocol/fields';
import type { AbortedTransaction, PartitionData } from '../../src/base/protocol/messages/fetch';
import { decodeBatches, type RecordBatch } from '../../src/base/protocol/recordBatch';
import { decodeRecords } from '../../src/base/protocol/records';
import { type Clients, findLeader, isRetriable, topic } from './promisesClients';
import type { ReadRecord } from './promisesModel';
import { ask, sleep, type Work } from './promisesNetwork';

const backoffMs = 100;
const abortMarker = 0;

/** Asks for the first or last offset of a partition, with a consumer's isolation level. */
export function* listOffset(
  clients: Clients,
  partition: number,
  isolationLevel: IsolationLevel,
  which: 'earliest' | 'latest',
  seen = { epoch: -1 },
): Work<number> {
  const partitions = [{ partitionIndex: partition, timestamp: which === 'latest' ? -1 : -2 }];
  for (;;) {
    const leader = yield* findLeader(clients, partition, seen);
    const request = { replicaId: -1, isolationLevel, topics: [{ name: topic, partitions }] };
    const found = (yield* ask(leader, 'ListOffsets', request))?.topics[0]?.partitions[0];
    if (found?.errorCode === 'NONE') return found.offset!;
    yield* sleep(backoffMs);
  }
}

/**
 * A consumer of one partition, without a group. Each read continues at the last position.
 *
 * It checks Kafka's guarantees (`promises`), and adds a sentence to `promises.broken` for each violation.
 * `promises.holdsFor(partition)` is false after an unclean election, which ends the guarantees for that partition.
 */
export class Reader {
  private position = 0;
  private lastEndOffset = 0;
  private isReading = false;
  private readonly seen = { epoch: -1 };
  readonly records: ReadRecord[] = [];

  constructor(
    private readonly clients: Clients,
    private readonly partition: number,
    private readonly isolation: IsolationLevel,
  ) {}

  /** Reads up to the current end offset, unless it is already reading. */
  *readToEnd(): Work {
    if (this.isReading) return;
    this.isReading = true;
    yield* this.read();
    this.isReading = false;
  }

  private *read(): Work {
    const { clients, partition, isolation } = this;
    const latest = yield* listOffset(clients, partition, isolation, 'latest', this.seen);
    // A deletion raises the last stable offset to the start of the log, and a new leader may lack that deletion.
    const wasLogStart = isolation === 'read_committed' && clients.promises.mayBeDeleted(partition, this.lastEndOffset);
    if (latest < this.lastEndOffset && !wasLogStart && clients.promises.holdsFor(partition))
      clients.promises.broken.push(
        `partition ${partition}: ${isolation} ended at ${this.lastEndOffset}, and now at ${latest}`,
      );
    this.lastEndOffset = latest;
    while (this.position < latest) {
      const before = this.position;
      yield* this.fetch();
      if (this.position === before) yield* sleep(backoffMs);
      // After an unclean election, the expected records may be gone.
      if (!clients.promises.holdsFor(partition)) return;
    }
  }

  private *fetch(): Work {
    const { clients, partition, isolation, position } = this;
    const leader = yield* findLeader(clients, partition, this.seen);
    const partitions = [{ partition, fetchOffset: position, partitionMaxBytes: 1 << 20 }];
    const request = { maxWaitMs: 0, minBytes: 1, isolationLevel: isolation, topics: [{ topic, partitions }] };
    const found = (yield* ask(leader, 'Fetch', request))?.responses[0]?.partitions[0];
    if (found?.errorCode === 'NONE') this.addRecords(found);
    else if (found?.errorCode === 'OFFSET_OUT_OF_RANGE') yield* this.findPosition();
    else if (found && !isRetriable(found.errorCode) && found.errorCode !== 'OFFSET_NOT_AVAILABLE')
      clients.promises.broken.push(`a fetch of partition ${partition} failed with ${found.errorCode}`);
  }

  /** Finds a new position after the old one is out of range. This may happen only after records were deleted. */
  private *findPosition(): Work {
    const { clients, partition, isolation, position } = this;
    const earliest = yield* listOffset(clients, partition, isolation, 'earliest', this.seen);
    const { promises } = clients;
    // A new leader may still have the records that the old one has deleted.
    if (promises.holdsFor(partition) && earliest <= position && promises.mayBeDeleted(partition, position + 1)) return;
    if (promises.holdsFor(partition) && !(position < earliest && promises.mayBeDeleted(partition, earliest)))
      promises.broken.push(
        `partition ${partition}: a consumer at ${position} is out of range, the log starts at ${earliest}`,
      );
    this.position = earliest;
  }

  private addRecords({ records, abortedTransactions }: PartitionData): void {
    const { clients, partition, isolation } = this;
    // The broker returns aborted transactions in the order of their ends.
    const aborted = (abortedTransactions ?? []).toSorted((one, other) => one.firstOffset - other.firstOffset);
    const skipped = new Set<number>();
    for (const batch of decodeBatches(records ?? new Uint8Array())) {
      const isHidden = isolation === 'read_committed' && isAborted(batch, aborted, skipped);
      if (!batch.isControl && !isHidden)
        for (const { offset, value } of decodeRecords(batch)) {
          if (offset < this.position) continue;
          const record = { offset, value: Buffer.from(value ?? []).toString() };
          this.records.push(record);
          // Check that the record may be visible, and that all consumers find the same record at this offset.
          clients.promises.noteRecordRead(partition, record, isolation);
        }
      this.position = Math.max(this.position, batch.lastOffset + 1);
    }
  }
}

/**
 * Whether a read_committed consumer skips a batch.
 * @param aborted the aborted transactions, ordered by first offset. This function removes those that have begun
 * @param skipped the ids of the producers that are inside an aborted transaction. This function updates the set
 */
function isAborted(batch: RecordBatch, aborted: AbortedTransaction[], skipped: Set<number>): boolean {
  while (aborted[0] && aborted[0].firstOffset <= batch.lastOffset) skipped.add(aborted.shift()!.producerId);
  if (!batch.isControl) return batch.isTransactional && skipped.has(batch.producerId);
  for (const record of decodeRecords(batch))
    if (controlTypeOf(record) === abortMarker) skipped.delete(batch.producerId);
  return false;
}
