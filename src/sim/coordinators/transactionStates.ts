import { type ErrorCode, type Failure, failure, isFailure } from '../../base/protocol/errors';
import { batchSize } from '../../base/protocol/recordBatch';
import { BatchBuilder } from '../../base/protocol/records';
import { sizeFailure } from '../log/append';
import { type WritePosition, writeStatus } from '../log/confirmation';
import { hasActiveLeader, isBelowMinIsr } from '../log/replication';
import type { Partition } from '../model/cluster';
import type { TransactionExtraState, TransactionMetadata } from '../model/transactions';
import type { ClusterView, Turn } from '../model/turn';
import { appendToCoordinator, coordinatorPartitionOf } from './internalTopics';
import { loadTransactions, transactionKey, transactionValue, transactionVersion } from './transactionLog';

/** A delayed answer of the transaction coordinator. It waits until the followers have replicated the new state. */
export class PendingResult<T> {
  constructor(
    readonly isReady: (view: ClusterView) => boolean,
    /** The cluster time (ms) at which the coordinator stops waiting. */
    readonly untilMs: number,
    /** Returns the answer. Call it once `isReady` is true or `untilMs` has passed. */
    readonly finish: (turn: Turn) => T | Failure,
  ) {}
}

export type Answer<T> = T | Failure | PendingResult<T>;

/** Applies `then` to the result of an answer, also of a delayed one. An error stays unchanged. */
export function mapAnswer<T, U>(answer: Answer<T>, then: (value: T) => U | Failure): Answer<U> {
  if (isFailure(answer)) return answer;
  if (!(answer instanceof PendingResult)) return then(answer);
  return new PendingResult(answer.isReady, answer.untilMs, (turn) => {
    const outcome = answer.finish(turn);
    return isFailure(outcome) ? outcome : then(outcome);
  });
}

/**
 * The fields of the next state that differ from the current one. `memory` is the field that has the
 * TransactionExtraState. `version` is the client's transaction version (KIP-890).
 */
export type StateChange = Partial<Omit<TransactionMetadata, 'memory' | 'transactionalId'>> &
  Partial<Pick<TransactionExtraState, 'lastProducerEpoch' | 'nextProducerId' | 'version'>>;

/** The partition of __transaction_state for a transactional id. NOT_COORDINATOR if this node does not lead it. */
export function localCoordinatorPartition(
  view: ClusterView,
  nodeId: number,
  transactionalId: string,
): Partition | Failure {
  const coordinator = coordinatorPartitionOf(view, 'transaction', transactionalId);
  return coordinator?.leader === nodeId ? coordinator : failure('NOT_COORDINATOR');
}

/** The coordinator's state of a transactional id. After a coordinator change, it is read from the log. */
export function knownTransaction(
  view: ClusterView,
  coordinator: Partition,
  transactionalId: string,
): TransactionMetadata | undefined {
  const stored = view.transaction(transactionalId);
  if (!stored || isFromCurrentCoordinator(stored, coordinator)) return stored;
  return loadTransactions(view, coordinator, transactionalId).get(transactionalId);
}

/**
 * Like `knownTransaction`, for a producer's request. A new coordinator's log can lack the end of a transaction that was
 * complete, or have the start of one whose write failed. Only a stored state has timers, so this stores the loaded one.
 */
export function resumeTransaction(
  turn: Turn,
  coordinator: Partition,
  transactionalId: string,
): TransactionMetadata | undefined {
  const known = knownTransaction(turn, coordinator, transactionalId);
  const stored = turn.transaction(transactionalId);
  if (!known || !stored || isFromCurrentCoordinator(stored, coordinator)) return known;
  if (isInTransition(known) || (known.state === 'Ongoing' && stored.state !== 'Ongoing')) storeTransaction(turn, known);
  return known;
}

/**
 * Whether the current coordinator has written or loaded this state. For a state with a pending write, it is enough that
 * the broker that wrote it (`place.leader`) is still the leader. The leader epoch may differ, because with ZooKeeper it
 * also changes when a follower dies. Always true for a state without `memory`, which an older kafka-lab wrote.
 */
export function isFromCurrentCoordinator({ memory }: TransactionMetadata, { leader, leaderEpoch }: Partition): boolean {
  return !memory || memory.coordinatorEpoch === leaderEpoch || memory.pending?.place.leader === leader;
}

/** Whether a state change is in progress (pendingTransitionInProgress). Producers must wait until it is complete. */
export function isInTransition({ state, memory }: TransactionMetadata): boolean {
  return memory?.pending !== undefined || state.startsWith('Prepare');
}

/**
 * The rest of the coordinator's state for a transaction, such as its previous producer id. The field is named `memory`,
 * but a new coordinator loads most of it from the log. Returns defaults if the field is missing: for a new
 * transactional id, or a state from a cluster file with format version 5.
 */
export function extraStateOf({ memory, startMs }: TransactionMetadata): TransactionExtraState {
  // -1 means that there is no such epoch or id.
  const defaults = { lastProducerEpoch: -1, previousProducerId: -1, nextProducerId: -1, version: 0 };
  return memory ?? { ...defaults, coordinatorEpoch: -1, updatedMs: startMs };
}

export function storeTransaction(turn: Turn, transaction: TransactionMetadata): void {
  turn.emit({ type: 'TransactionStateRecord', ...transaction });
}

/**
 * Writes the next state, which takes effect once the in-sync replicas have it
 * (TransactionStateManager.appendTransactionToLog).
 * @param then runs when the new state takes effect, and returns the answer
 */
export function changeStateOnceReplicated<T>(
  turn: Turn,
  coordinator: Partition,
  current: TransactionMetadata,
  change: StateChange,
  then: (turn: Turn, next: TransactionMetadata) => T,
): Answer<T> {
  const { transactionalId } = current;
  const next = nextState(turn, coordinator, current, change);
  const position = appendTransactionState(turn, coordinator, next);
  if (isFailure(position)) return failure(appendError(position.errorCode));
  if (writeStatus(turn, position) === 'confirmed') {
    storeTransaction(turn, next);
    return then(turn, next);
  }
  const untilMs = turn.nowMs + next.timeoutMs;
  const pending = { next, place: position, untilMs };
  const memory = { ...extraStateOf(current), coordinatorEpoch: coordinator.leaderEpoch, pending };
  storeTransaction(turn, { ...current, memory });
  const outcome = (view: ClusterView) => replicationStatus(view, transactionalId, position);
  return new PendingResult(
    (view) => outcome(view) !== 'waiting',
    untilMs,
    (laterTurn) => {
      const found = outcome(laterTurn);
      const stored = laterTurn.transaction(transactionalId);
      if (stored) resolvePendingState(laterTurn, stored);
      if (found === 'confirmed') return then(laterTurn, next);
      return failure(found === 'lost' ? 'NOT_COORDINATOR' : 'COORDINATOR_NOT_AVAILABLE');
    },
  );
}

function nextState(
  turn: Turn,
  coordinator: Partition,
  current: TransactionMetadata,
  { lastProducerEpoch, nextProducerId, version, ...change }: StateChange,
): TransactionMetadata {
  const before = extraStateOf(current);
  return {
    ...current,
    ...change,
    memory: {
      coordinatorEpoch: coordinator.leaderEpoch,
      updatedMs: turn.nowMs,
      lastProducerEpoch: lastProducerEpoch ?? before.lastProducerEpoch,
      previousProducerId: current.producerId,
      nextProducerId: nextProducerId ?? before.nextProducerId,
      version: version ?? before.version,
    },
  };
}

/** Applies a pending state once it is replicated, or drops it after an error. Its record stays in the log. */
export function resolvePendingState(turn: Turn, current: TransactionMetadata): void {
  const { pending, ...memory } = extraStateOf(current);
  if (!pending) return;
  const outcome = replicationStatus(turn, current.transactionalId, pending.place);
  // A new coordinator loads the state from its own log.
  if (outcome === 'lost' || (outcome === 'waiting' && turn.nowMs < pending.untilMs)) return;
  storeTransaction(turn, outcome === 'confirmed' ? pending.next : { ...current, memory });
}

/** The state of a coordinator's write. `refused`: it failed. `lost`: there is another coordinator now, or none. */
export function replicationStatus(
  view: ClusterView,
  transactionalId: string,
  position: WritePosition,
): 'confirmed' | 'waiting' | 'refused' | 'lost' {
  const coordinator = coordinatorPartitionOf(view, 'transaction', transactionalId);
  if (coordinator?.leader !== position.leader) return 'lost';
  const outcome = writeStatus(view, position);
  return typeof outcome === 'string' ? outcome : 'refused';
}

/** Whether a leader answers and has enough in-sync replicas for acks=all. */
export function acceptsAcksAll(view: ClusterView, partition: Partition): boolean {
  return hasActiveLeader(view, partition) && !isBelowMinIsr(view, partition);
}

/** Writes a state to the coordinator's log, or a tombstone for a Dead one. Returns its position, or the log's error. */
export function appendTransactionState(
  turn: Turn,
  coordinator: Partition,
  transaction: TransactionMetadata,
): WritePosition | Failure {
  return appendToCoordinator(turn, coordinator, /* acks */ -1, { records: [stateRecord(turn, transaction)] });
}

/** Whether the record of this state is small enough for the settings of the coordinator's log. */
export function fitsIntoLog(view: ClusterView, coordinator: Partition, transaction: TransactionMetadata): boolean {
  const { key, value } = stateRecord(view, transaction);
  const builder = new BatchBuilder(/* batchSize */ Number.MAX_SAFE_INTEGER);
  builder.add(view.nowMs, key, value);
  return sizeFailure(view, coordinator, batchSize({ records: builder.records() })) === undefined;
}

function stateRecord(view: ClusterView, transaction: TransactionMetadata) {
  const isDead = transaction.state === 'Dead';
  // If the cluster's feature transaction.version is above 0, the value has the flexible encoding (KIP-482).
  const value = isDead ? null : transactionValue(transaction, /* isFlexible */ transactionVersion(view) > 0);
  return { key: transactionKey(transaction.transactionalId), value };
}

/** The error that clients get for an error of the log. */
function appendError(errorCode: ErrorCode): ErrorCode {
  if (errorCode === 'MESSAGE_TOO_LARGE' || errorCode === 'RECORD_LIST_TOO_LARGE') return 'UNKNOWN_SERVER_ERROR';
  return errorCode.startsWith('NOT_ENOUGH_REPLICAS') ? 'COORDINATOR_NOT_AVAILABLE' : errorCode;
}
