import type { TransactionMetadata } from '../model/transactions';
import type { Turn } from '../model/turn';
import { type Failure, failure } from '../protocol/errors';
import type { ProducerIdentity } from '../protocol/fields';
import { prepareEnd } from './producerRequests';
import { type Answer, isChanging, knownTransaction, ledCoordinator, memoryOf } from './transactionStates';

type Outcome = 'commit' | 'abort';

/**
 * A producer ends its transaction (TransactionCoordinator.endTransaction). The response has the producer's new
 * identity.
 * @param nodeId the asked node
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
  const coordinator = ledCoordinator(turn, nodeId, transactionalId);
  if ('errorCode' in coordinator) return coordinator;
  const known = knownTransaction(turn, coordinator, transactionalId);
  if (!known) return failure('INVALID_PRODUCER_ID_MAPPING');
  const decided = version >= 2 ? decideLater(known, producer, outcome) : decideEarlier(known, producer, outcome);
  if (decided === 'done') return { producerId: known.producerId, producerEpoch: known.producerEpoch };
  return decided === 'ends' ? prepareEnd(turn, coordinator, known, outcome, version) : decided;
}

/** Before transaction version 2, a retry has the same epoch, and an empty transaction cannot end. */
function decideEarlier(
  known: TransactionMetadata,
  producer: ProducerIdentity,
  outcome: Outcome,
): 'ends' | 'done' | Failure {
  if (known.producerId !== producer.producerId) return failure('INVALID_PRODUCER_ID_MAPPING');
  if (known.producerEpoch !== producer.producerEpoch) return failure('PRODUCER_FENCED');
  if (isChanging(known)) return failure('CONCURRENT_TRANSACTIONS');
  if (known.state === 'Ongoing') return 'ends';
  return known.state === completed[outcome] ? 'done' : failure('INVALID_TXN_STATE');
}

/** In transaction version 2, a retry has the previous epoch. A transaction that has ended can still be aborted. */
function decideLater(
  known: TransactionMetadata,
  producer: ProducerIdentity,
  outcome: Outcome,
): 'ends' | 'done' | Failure {
  if (isChanging(known)) return failure('CONCURRENT_TRANSACTIONS');
  const hasNewId =
    memoryOf(known).previousProducerId === producer.producerId &&
    producer.producerEpoch === 32766 &&
    known.producerEpoch === 0;
  if (known.producerId !== producer.producerId && !hasNewId) return failure('INVALID_PRODUCER_ID_MAPPING');
  const isRepeated = known.producerEpoch === producer.producerEpoch + 1;
  const isSame = known.producerEpoch === producer.producerEpoch;
  if (known.state.startsWith('Complete') && (isRepeated || hasNewId))
    return known.state === completed[outcome] ? 'done' : failure('INVALID_TXN_STATE');
  if (!isSame) return failure('PRODUCER_FENCED');
  return known.state === 'Ongoing' || outcome === 'abort' ? 'ends' : failure('INVALID_TXN_STATE');
}

const completed = { commit: 'CompleteCommit', abort: 'CompleteAbort' } as const;
