import { type Failure, failure, isFailure } from '../../base/protocol/errors';
import type { ProducerIdentity } from '../../base/protocol/fields';
import type { TopicPartition } from '../../base/protocol/topicPartition';
import type { Partition } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import type { TransactionMetadata } from '../model/transactions';
import type { ClusterView, Turn } from '../model/turn';
import { coordinatorPartitionOf } from './internalTopics';
import { allocateProducerId } from './producerIds';
import { transactionVersion } from './transactionLog';
import { sendMarkers } from './transactionMarkers';
import {
  type Answer,
  changeStateOnceReplicated,
  extraStateOf,
  isInTransition,
  knownTransaction,
  localCoordinatorPartition,
  mapAnswer,
  resumeTransaction,
  storeTransaction,
} from './transactionStates';

// An epoch, an id or a `startMs` of -1 means "none".

/** The highest epoch that a client gets. The coordinator needs a higher one to fence the client. */
const maxClientEpoch = 32766;
/** The timeout that means "none" (Integer.MAX_VALUE). Transactions with two-phase commit (KIP-939) have it. */
export const noTimeoutMs = 2147483647;

/** An InitProducerId request. A producer sends it when it starts, or to continue after an error. */
export interface InitProducerInput {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  /** The producer's current identity; undefined for a new one (KIP-360). */
  readonly expected: ProducerIdentity | undefined;
  readonly enable2Pc?: boolean | undefined;
  readonly keepPreparedTxn?: boolean | undefined;
}

/**
 * A producer with a transactional id starts (TransactionCoordinator.handleInitProducerId). The previous producer with
 * this id is fenced. Its open transaction is aborted, and the new producer must then repeat the request.
 * @param nodeId the node that received the request
 */
export function initProducer(turn: Turn, nodeId: number, input: InitProducerInput): Answer<ProducerIdentity> {
  const { transactionalId, expected } = input;
  const timeoutMs = allowedTimeout(turn, nodeId, input);
  if (isFailure(timeoutMs)) return timeoutMs;
  const coordinator = localCoordinatorPartition(turn, nodeId, transactionalId);
  if (isFailure(coordinator)) return coordinator;
  const transaction =
    resumeTransaction(turn, coordinator, transactionalId) ?? newTransactionState(turn, coordinator, input);
  if (!transaction) return failure('COORDINATOR_LOAD_IN_PROGRESS');
  if (isInTransition(transaction)) return failure('CONCURRENT_TRANSACTIONS');
  if (expected && !isValidProducerId(transaction, expected)) return failure('PRODUCER_FENCED');
  if (transaction.state === 'Ongoing')
    return mapAnswer<ProducerIdentity, ProducerIdentity>(fence(turn, coordinator, transaction), () =>
      failure('CONCURRENT_TRANSACTIONS'),
    );
  const identity = nextIdentity(turn, coordinator, transaction, expected);
  if (isFailure(identity)) return identity;
  const { lastProducerEpoch, ...producer } = identity;
  const change = { ...producer, lastProducerEpoch, timeoutMs, state: 'Empty', startMs: -1, partitions: [] } as const;
  return changeStateOnceReplicated(turn, coordinator, transaction, change, () => producer);
}

function allowedTimeout(
  view: ClusterView,
  nodeId: number,
  { transactionalId, timeoutMs, enable2Pc = false, keepPreparedTxn = false }: InitProducerInput,
): number | Failure {
  const node = view.node(nodeId);
  if (transactionalId === '') return failure('INVALID_REQUEST');
  if (enable2Pc && !brokerSetting(view, node, 'transaction.two.phase.commit.enable'))
    return failure('TRANSACTIONAL_ID_AUTHORIZATION_FAILED');
  if (keepPreparedTxn) return failure('UNSUPPORTED_VERSION');
  if (enable2Pc) return noTimeoutMs;
  const isAllowed = timeoutMs > 0 && timeoutMs <= brokerSetting(view, node, 'transaction.max.timeout.ms');
  return isAllowed ? timeoutMs : failure('INVALID_TRANSACTION_TIMEOUT');
}

/** The state of a new transactional id. Undefined if no producer id is available. */
function newTransactionState(
  turn: Turn,
  { leader }: Partition,
  { transactionalId, timeoutMs }: InitProducerInput,
): TransactionMetadata | undefined {
  const producerId = allocateProducerId(turn, leader);
  if (producerId === undefined) return undefined;
  return { transactionalId, producerId, producerEpoch: -1, timeoutMs, state: 'Empty', startMs: -1, partitions: [] };
}

/**
 * Whether the request may use its producer id (isValidProducerId). The current id is valid. The previous id is valid if
 * its epochs are used up. Any id is valid if the transactional id has no epoch yet.
 */
function isValidProducerId(transaction: TransactionMetadata, { producerId, producerEpoch }: ProducerIdentity): boolean {
  return (
    transaction.producerEpoch === -1 ||
    producerId === transaction.producerId ||
    (producerId === extraStateOf(transaction).previousProducerId && producerEpoch >= maxClientEpoch)
  );
}

/**
 * Raises the producer's epoch (TransactionMetadata.prepareIncrementProducerEpoch). If the epochs are used up, the
 * producer gets a new id (prepareProducerIdRotation).
 */
function nextIdentity(
  turn: Turn,
  { leader }: Partition,
  transaction: TransactionMetadata,
  expected: ProducerIdentity | undefined,
): (ProducerIdentity & { readonly lastProducerEpoch: number }) | Failure {
  const { producerId, producerEpoch } = transaction;
  const { lastProducerEpoch } = extraStateOf(transaction);
  const hasCurrentEpoch = expected !== undefined && (producerEpoch === -1 || expected.producerEpoch === producerEpoch);
  if (producerEpoch >= maxClientEpoch) {
    if (expected && !hasCurrentEpoch) return failure('UNKNOWN_SERVER_ERROR');
    const nextId = allocateProducerId(turn, leader);
    if (nextId === undefined) return failure('COORDINATOR_LOAD_IN_PROGRESS');
    return { producerId: nextId, producerEpoch: 0, lastProducerEpoch: expected ? producerEpoch : -1 };
  }
  if (!expected || hasCurrentEpoch)
    return { producerId, producerEpoch: producerEpoch + 1, lastProducerEpoch: hasCurrentEpoch ? producerEpoch : -1 };
  // The producer sends its own previous epoch. So it repeats a request whose response was lost.
  if (expected.producerEpoch === lastProducerEpoch) return { producerId, producerEpoch, lastProducerEpoch };
  return failure('PRODUCER_FENCED');
}

/** Adds partitions to a transaction, before the first write to them. `version` is the client's transaction version. */
export function addPartitions(
  turn: Turn,
  nodeId: number,
  transactionalId: string,
  producer: ProducerIdentity,
  partitions: readonly TopicPartition[],
  version: number,
): Answer<'added'> {
  const partition = localCoordinatorPartition(turn, nodeId, transactionalId);
  const stored = isFailure(partition) ? undefined : resumeTransaction(turn, partition, transactionalId);
  // Since KIP-890 this comes before the check of the id: the producer may already use the id that is being written.
  if (stored && isInTransition(stored) && turn.profile.features['transaction.version'])
    return failure('CONCURRENT_TRANSACTIONS');
  const found = findForProducer(turn, nodeId, transactionalId, producer);
  if (isFailure(found)) return found;
  const { coordinator, transaction } = found;
  if (isInTransition(transaction)) return failure('CONCURRENT_TRANSACTIONS');
  const isOpen = transaction.state === 'Ongoing';
  const before = isOpen ? transaction.partitions : [];
  const added = partitions.filter((topicPartition) => !containsPartition(before, topicPartition));
  if (isOpen && added.length === 0) return 'added';
  const startMs = isOpen ? transaction.startMs : turn.nowMs;
  const change = { state: 'Ongoing', startMs, partitions: [...before, ...added], version } as const;
  return changeStateOnceReplicated(turn, coordinator, transaction, change, () => 'added');
}

/** For each partition: undefined if it is in the transaction, else an error (handleVerifyPartitionsInTransaction). */
export function verifyPartitions(
  view: ClusterView,
  nodeId: number,
  transactionalId: string,
  producer: ProducerIdentity,
  partitions: readonly TopicPartition[],
): readonly (Failure | undefined)[] {
  const found = findForProducer(view, nodeId, transactionalId, producer);
  const isEnding = !isFailure(found) && found.transaction.state.startsWith('Prepare');
  const problem = isEnding ? failure('CONCURRENT_TRANSACTIONS') : found;
  return partitions.map((each) => {
    if (isFailure(problem)) return problem;
    return containsPartition(problem.transaction.partitions, each) ? undefined : failure('TRANSACTION_ABORTABLE');
  });
}

function findForProducer(
  view: ClusterView,
  nodeId: number,
  transactionalId: string,
  producer: ProducerIdentity,
): { readonly coordinator: Partition; readonly transaction: TransactionMetadata } | Failure {
  if (transactionalId === '') return failure('INVALID_REQUEST');
  const coordinator = localCoordinatorPartition(view, nodeId, transactionalId);
  if (isFailure(coordinator)) return coordinator;
  const transaction = knownTransaction(view, coordinator, transactionalId);
  if (transaction?.producerId !== producer.producerId) return failure('INVALID_PRODUCER_ID_MAPPING');
  if (transaction.producerEpoch !== producer.producerEpoch) return failure('PRODUCER_FENCED');
  return { coordinator, transaction };
}

const containsPartition = (partitions: readonly TopicPartition[], { topic, partition }: TopicPartition) =>
  partitions.some((each) => each.topic === topic && each.partition === partition);

/**
 * Writes the state PrepareCommit or PrepareAbort, and sends the end markers once this record is replicated.
 * @param version the transaction version. From 2 on (KIP-890), the end of a transaction raises the producer's epoch.
 */
function prepareEnd(
  turn: Turn,
  coordinator: Partition,
  transaction: TransactionMetadata,
  outcome: 'commit' | 'abort',
  version: number,
): Answer<ProducerIdentity> {
  const { producerId, producerEpoch, state } = transaction;
  const isExhausted = version >= 2 && producerEpoch >= maxClientEpoch;
  const nextProducerId = isExhausted ? allocateProducerId(turn, coordinator.leader) : -1;
  if (nextProducerId === undefined) return failure('COORDINATOR_LOAD_IN_PROGRESS');
  const epochs = version >= 2 ? { producerEpoch: producerEpoch + 1, lastProducerEpoch: producerEpoch } : {};
  const change = {
    ...epochs,
    nextProducerId,
    version,
    state: outcome === 'commit' ? 'PrepareCommit' : 'PrepareAbort',
    startMs: state === 'Ongoing' ? transaction.startMs : turn.nowMs,
  } as const;
  return changeStateOnceReplicated(turn, coordinator, transaction, change, (laterTurn, next) => {
    sendMarkers(laterTurn, transaction.transactionalId);
    return isExhausted
      ? { producerId: nextProducerId, producerEpoch: 0 }
      : { producerId, producerEpoch: next.producerEpoch };
  });
}

/** Raises the epoch, which fences the producer, and aborts its open transaction (prepareFenceProducerEpoch). */
function fence(turn: Turn, coordinator: Partition, transaction: TransactionMetadata): Answer<ProducerIdentity> {
  const version = transactionVersion(turn);
  if (version >= 2) return prepareEnd(turn, coordinator, transaction, 'abort', version);
  const memory = extraStateOf(transaction);
  // If an earlier attempt has raised the epoch but could not write it, it is not raised again.
  const producerEpoch = memory.hasFailedFence ? transaction.producerEpoch : transaction.producerEpoch + 1;
  const fenced = { ...transaction, producerEpoch, memory: { ...memory, lastProducerEpoch: -1 } };
  const outcome = prepareEnd(turn, coordinator, fenced, 'abort', /* version */ 0);
  if (isFailure(outcome))
    storeTransaction(turn, {
      ...fenced,
      memory: { ...fenced.memory, coordinatorEpoch: coordinator.leaderEpoch, hasFailedFence: true },
    });
  return outcome;
}

/** Aborts a transaction that has been open for longer than its producer's transaction.timeout.ms. */
export function abortTimedOut(turn: Turn, transactionalId: string): void {
  const coordinator = coordinatorPartitionOf(turn, 'transaction', transactionalId);
  const transaction = coordinator && knownTransaction(turn, coordinator, transactionalId);
  if (coordinator && transaction?.state === 'Ongoing' && !transaction.memory?.pending)
    fence(turn, coordinator, transaction);
}

type Outcome = 'commit' | 'abort';
/** What to do with an EndTxn request. `already-ended`: the request is a retry, and only needs its response again. */
type Decision = 'end-now' | 'already-ended' | Failure;

/**
 * A producer ends its transaction (TransactionCoordinator.endTransaction). The response has the producer's new
 * identity.
 * @param nodeId the node that received the request
 * @param version the client's transaction version; with version 2 each end raises the epoch (KIP-890)
 */
export function endTransaction(
  turn: Turn,
  nodeId: number,
  transactionalId: string,
  producer: ProducerIdentity,
  outcome: Outcome,
  version: number,
): Answer<ProducerIdentity> {
  if (transactionalId === '') return failure('INVALID_REQUEST');
  const coordinator = localCoordinatorPartition(turn, nodeId, transactionalId);
  if (isFailure(coordinator)) return coordinator;
  const stored = resumeTransaction(turn, coordinator, transactionalId);
  if (!stored) return failure('INVALID_PRODUCER_ID_MAPPING');
  const decision = version >= 2 ? decideV2(stored, producer, outcome) : decideBeforeV2(stored, producer, outcome);
  if (decision === 'already-ended') return { producerId: stored.producerId, producerEpoch: stored.producerEpoch };
  return decision === 'end-now' ? prepareEnd(turn, coordinator, stored, outcome, version) : decision;
}

/**
 * Before transaction version 2, a retry has the same epoch, and an empty transaction cannot end. In all versions, the
 * producer must wait while a change of the transaction's state is not complete (`isInTransition`).
 */
function decideBeforeV2(stored: TransactionMetadata, producer: ProducerIdentity, outcome: Outcome): Decision {
  if (stored.producerId !== producer.producerId) return failure('INVALID_PRODUCER_ID_MAPPING');
  if (stored.producerEpoch !== producer.producerEpoch) return failure('PRODUCER_FENCED');
  if (isInTransition(stored)) return failure('CONCURRENT_TRANSACTIONS');
  if (stored.state === 'Ongoing') return 'end-now';
  return stored.state === completedStates[outcome] ? 'already-ended' : failure('INVALID_TXN_STATE');
}

/**
 * In transaction version 2, a retry has the previous epoch. An abort is also accepted when no transaction is open. It
 * aborts an empty transaction and raises the epoch.
 */
function decideV2(stored: TransactionMetadata, producer: ProducerIdentity, outcome: Outcome): Decision {
  if (isInTransition(stored)) return failure('CONCURRENT_TRANSACTIONS');
  const { previousProducerId } = extraStateOf(stored);
  // The producer used up its epochs. The coordinator gave it a new id, but the response was lost.
  const hasNewId =
    previousProducerId === producer.producerId &&
    producer.producerEpoch === maxClientEpoch &&
    stored.producerEpoch === 0;
  if (stored.producerId !== producer.producerId && !hasNewId) return failure('INVALID_PRODUCER_ID_MAPPING');
  const isRetry = stored.producerEpoch === producer.producerEpoch + 1;
  const isSameEpoch = stored.producerEpoch === producer.producerEpoch;
  if (stored.state.startsWith('Complete') && (isRetry || hasNewId))
    return stored.state === completedStates[outcome] ? 'already-ended' : failure('INVALID_TXN_STATE');
  if (!isSameEpoch) return failure('PRODUCER_FENCED');
  return stored.state === 'Ongoing' || outcome === 'abort' ? 'end-now' : failure('INVALID_TXN_STATE');
}

const completedStates = { commit: 'CompleteCommit', abort: 'CompleteAbort' } as const;
