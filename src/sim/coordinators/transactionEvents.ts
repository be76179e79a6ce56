import { hasOldEffect } from '../../base/oldEffects';
import { isFailure } from '../../base/protocol/errors';
import type { ClusterNode, Partition } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import { transactionsTopic } from '../model/topicNames';
import { committingProducerId, type TransactionMetadata } from '../model/transactions';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { coordinatorPartitionOf } from './internalTopics';
import { abortTimedOut, noTimeoutMs } from './producerRequests';
import { maxRetriesMs, nextMarkerMs, sendMarkers } from './transactionMarkers';
import {
  acceptsAcksAll,
  appendTransactionState,
  fitsIntoLog,
  isFromCurrentCoordinator,
  knownTransaction,
  replicationStatus,
  resolvePendingState,
  storeTransaction,
} from './transactionStates';

const expirationConfig = 'transactional.id.expiration.ms';
const checkIntervalConfig = 'transaction.remove.expired.transaction.cleanup.interval.ms';

const expirySettings = (view: ClusterView, broker: ClusterNode | undefined): string =>
  `${brokerSetting(view, broker, expirationConfig)},${brokerSetting(view, broker, checkIntervalConfig)}`;

/** The next due event of each unfinished transaction, and the next expiry of transactional ids. */
export function* transactionEvents(view: ClusterView): Iterable<DueEvent> {
  for (const stored of view.unfinishedTransactions()) {
    const coordinator = coordinatorPartitionOf(view, 'transaction', stored.transactionalId);
    const event = coordinator && nextEvent(view, stored, coordinator);
    if (event) yield event;
  }
  if (!view.topic(transactionsTopic)) return;
  // Brokers with the same expiry settings share one event.
  for (const broker of new Map(view.nodes().map((node) => [expirySettings(view, node), node])).values()) {
    const expiry = nextExpiry(view, broker);
    if (expiry) yield expiry;
  }
}

/**
 * The next due event of one transaction: a new coordinator loads it, the wait for the replication of its state ends,
 * the transaction times out, or its end markers can be sent.
 */
function nextEvent(view: ClusterView, stored: TransactionMetadata, coordinator: Partition): DueEvent | undefined {
  const { transactionalId } = stored;
  if (!isFromCurrentCoordinator(stored, coordinator))
    return {
      atMs: view.nowMs,
      cause: { kind: 'due', rule: 'transaction-loaded', transactionalId },
      run: (turn) => load(turn, stored),
    };
  const pending = stored.memory?.pending;
  if (pending) {
    const isWaiting = replicationStatus(view, transactionalId, pending.place) === 'waiting';
    const overdueMs = pending.untilMs - stored.startMs - stored.timeoutMs;
    if (isWaiting && overdueMs > maxRetriesMs && isRepeated(view, pending.next)) return undefined;
    return {
      atMs: isWaiting ? Math.max(pending.untilMs, view.nowMs) : view.nowMs,
      cause: {
        kind: 'due',
        rule: isWaiting ? 'transaction-not-replicated' : 'transaction-replicated',
        transactionalId,
      },
      run: (turn) => resolvePendingState(turn, turn.transaction(transactionalId) ?? stored),
    };
  }
  if (stored.state === 'Ongoing') {
    if (stored.timeoutMs === noTimeoutMs) return undefined;
    // If the coordinator's log would refuse the abort, there is no event. It would fail and repeat without end.
    const canWriteAbort = acceptsAcksAll(view, coordinator) && fitsIntoLog(view, coordinator, stored);
    return canWriteAbort ? timeoutEvent(view, stored, coordinator) : undefined;
  }
  const atMs = nextMarkerMs(view, stored, coordinator);
  return atMs === undefined
    ? undefined
    : {
        atMs: Math.max(atMs, view.nowMs),
        cause: {
          kind: 'due',
          // `partitions` has only the partitions that still need an end marker.
          rule: stored.partitions.length === 0 ? 'transaction-ended' : 'transaction-markers',
          transactionalId,
        },
        run: (turn) => sendMarkers(turn, transactionalId),
      };
}

/** Whether the coordinator writes this state again by itself if the followers do not confirm it. */
function isRepeated(view: ClusterView, { state }: TransactionMetadata): boolean {
  if (state === 'PrepareAbort') return true;
  return state.startsWith('Complete') && !hasOldEffect(view, 'coordinatorRepeatsEndForEver');
}

/** A new coordinator loads the transaction from its log. If the log does not have it, the state Dead removes it. */
function load(turn: Turn, stored: TransactionMetadata): void {
  const coordinator = coordinatorPartitionOf(turn, 'transaction', stored.transactionalId);
  if (coordinator)
    storeTransaction(turn, knownTransaction(turn, coordinator, stored.transactionalId) ?? { ...stored, state: 'Dead' });
}

/** The first periodic check after the timeout aborts the transaction (abortTimedOutTransactions). */
function timeoutEvent(view: ClusterView, transaction: TransactionMetadata, coordinator: Partition): DueEvent {
  const { transactionalId, startMs, timeoutMs } = transaction;
  const intervalConfig = 'transaction.abort.timed.out.transaction.cleanup.interval.ms';
  const intervalMs = brokerSetting(view, view.node(coordinator.leader), intervalConfig);
  return {
    atMs: Math.max(Math.ceil((startMs + timeoutMs) / intervalMs) * intervalMs, view.nowMs),
    cause: {
      kind: 'due',
      rule: 'transaction-overdue',
      transactionalId,
      config: { name: 'transaction.timeout.ms', value: String(timeoutMs) },
    },
    client: {
      id: committingProducerId(transactionalId),
      recordHeartbeat: (turn) => storeTransaction(turn, { ...transaction, startMs: turn.nowMs }),
    },
    run: (turn) => abortTimedOut(turn, transactionalId),
  };
}

/** The event that removes transactional ids that have not been used for too long (removeExpiredTransactionalIds). */
function nextExpiry(view: ClusterView, broker: ClusterNode): DueEvent | undefined {
  const expirationMs = brokerSetting(view, broker, expirationConfig);
  const hasExpiredIds = view
    .transactionsUntouchedSince(view.nowMs - expirationMs)
    .some((each) => canExpire(view, each, broker));
  // The time of the oldest last change among the transactional ids that have not expired yet.
  const oldestUpdateMs = view.transactionUpdateAfter(view.nowMs - expirationMs);
  if (!hasExpiredIds && oldestUpdateMs === undefined) return undefined;
  const checkIntervalMs = brokerSetting(view, broker, checkIntervalConfig);
  const atMs = hasExpiredIds ? view.nowMs + 1 : oldestUpdateMs! + expirationMs;
  return {
    atMs: Math.ceil(atMs / checkIntervalMs) * checkIntervalMs,
    cause: {
      kind: 'due',
      rule: 'transaction-id-expired',
      config: { name: expirationConfig, value: String(expirationMs) },
    },
    periodic: true, // The event repeats for ever, so `kafka-lab settle` does not wait for it.
    run: (turn) => {
      for (const transaction of turn.transactionsUntouchedSince(turn.nowMs - expirationMs))
        expire(turn, transaction, broker);
    },
  };
}

function canExpire(
  view: ClusterView,
  { transactionalId, state, memory }: TransactionMetadata,
  broker: ClusterNode,
): boolean {
  const coordinator = coordinatorPartitionOf(view, 'transaction', transactionalId);
  if (!coordinator || expirySettings(view, view.node(coordinator.leader)) !== expirySettings(view, broker))
    return false;
  const isIdle = state === 'Empty' || state.startsWith('Complete');
  return isIdle && !memory?.pending && acceptsAcksAll(view, coordinator);
}

function expire(turn: Turn, transaction: TransactionMetadata, broker: ClusterNode): void {
  const coordinator = coordinatorPartitionOf(turn, 'transaction', transaction.transactionalId);
  if (!coordinator || !canExpire(turn, transaction, broker)) return;
  const dead = { ...transaction, state: 'Dead' } as const;
  if (!isFailure(appendTransactionState(turn, coordinator, dead))) storeTransaction(turn, dead);
}
