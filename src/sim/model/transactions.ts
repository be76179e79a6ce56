import type { TopicPartition } from '../../base/protocol/topicPartition';

/**
 * kafka.coordinator.transaction.TransactionState, as kafka-transactions prints it. A coordinator does not keep
 * transactions that are Dead.
 */
export type TransactionState =
  | 'Empty'
  | 'Ongoing'
  | 'PrepareCommit'
  | 'PrepareAbort'
  | 'CompleteCommit'
  | 'CompleteAbort'
  | 'Dead';

/**
 * The state of a transactional id in its coordinator's memory. The coordinator also writes each new state to its log,
 * which is a partition of __transaction_state.
 */
export interface TransactionMetadata {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** After this time (ms) the coordinator aborts an open transaction. */
  readonly timeoutMs: number;
  readonly state: TransactionState;
  /** Start of the transaction, ms; -1 before the first one. */
  readonly startMs: number;
  /** Partitions that wait for an end marker. */
  readonly partitions: readonly TopicPartition[];
  /** The rest of the state. Missing if an older kafka-lab wrote the state (version 5 of the cluster file's format). */
  readonly memory?: TransactionExtraState;
}

/**
 * Further fields of the coordinator's state for a transactional id. A new coordinator loads some of them from the log.
 * The log does not contain `coordinatorEpoch`, `lastProducerEpoch`, `hasFailedFence`, `pending` and `markers`.
 */
export interface TransactionExtraState {
  /** Leader epoch of the coordinator that has this state. */
  readonly coordinatorEpoch: number;
  /** Time of the last change of the state, ms. */
  readonly updatedMs: number;
  /**
   * The epoch before the producer raised its own epoch. It identifies a retry of that request (KIP-360). -1 if a new
   * producer or the coordinator raised the epoch, or if the state was loaded from the log.
   */
  readonly lastProducerEpoch: number;
  /**
   * The `producerId` of the previous state; -1 if there is none. It identifies the retry of a producer that has used up
   * its epochs and has not received its new id.
   */
  readonly previousProducerId: number;
  /**
   * The producer id after the transaction's end, if the current id has no epochs left; -1 if the id does not change.
   */
  readonly nextProducerId: number;
  /** The client's transaction version (KIP-890): 0 or 2. */
  readonly version: number;
  /** The epoch was raised to fence a producer, but could not be written. The next attempt does not raise it again. */
  readonly hasFailedFence?: boolean;
  /** The next state. The coordinator has written it to its log, but the log's followers have not fetched it yet. */
  readonly pending?: PendingTransaction;
  /** End markers that leaders have written but their followers have not fetched yet. */
  readonly markers?: readonly SentMarker[];
}

/** A state that is in the coordinator's log but not applied yet. */
export interface PendingTransaction {
  readonly next: TransactionMetadata;
  readonly place: PositionInLog;
  /** Time at which the coordinator stops waiting, ms. */
  readonly untilMs: number;
}

/** An end marker in a partition's log. */
export interface SentMarker extends TopicPartition {
  readonly place: PositionInLog;
  /** Time at which the coordinator sends the marker again, ms. */
  readonly untilMs: number;
  /** The coordinator waits for this marker without a time limit. */
  readonly isLastAttempt?: boolean;
}

/**
 * The position of a record that a leader wrote. `endOffset` is exclusive. `writeStatus` in log/confirmation.ts checks
 * whether the record has been replicated.
 */
export interface PositionInLog {
  readonly topicId: string;
  readonly partition: number;
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly baseOffset: number;
  readonly endOffset: number;
}

/** The `DueEvent.client` of a running producer that commits in time. A jump of the clock does not abort its work. */
export function committingProducerId(transactionalId: string): string {
  return `transaction ${transactionalId}`;
}
