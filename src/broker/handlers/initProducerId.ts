import { allocateProducerId } from '../../coordinators/producerIds';
import { initProducer } from '../../coordinators/producerRequests';
import type { InitProducerIdRequest } from '../../protocol/messages/transactions';
import type { Handler } from '../handler';
import { errorForVersion, respondTo } from '../transactionAnswers';

/** From this version on, clients know the error PRODUCER_FENCED. */
const firstVersionWithFenced = 4;

/**
 * InitProducerId: any broker can assign producer ids. For a transactional id, its coordinator fences the previous
 * producer.
 */
export const initProducerIdHandler: Handler<'InitProducerId'> = {
  by: 'receiving-node',
  answer: (turn, request, { connection, header }) => {
    const expected = expectedProducer(request);
    if (expected === 'invalid') return { errorCode: 'INVALID_REQUEST', producerEpoch: -1 };
    const { transactionalId, transactionTimeoutMs: timeoutMs, enable2Pc, keepPreparedTxn } = request;
    if (transactionalId === null) {
      const producerId = allocateProducerId(turn, connection.nodeId);
      return producerId === undefined
        ? { errorCode: 'COORDINATOR_LOAD_IN_PROGRESS', producerEpoch: -1 }
        : { errorCode: 'NONE', producerId, producerEpoch: 0 };
    }
    const start = { transactionalId, timeoutMs, expected, enable2Pc, keepPreparedTxn };
    return respondTo(initProducer(turn, connection.nodeId, start), (outcome) =>
      'errorCode' in outcome
        ? {
            errorCode: errorForVersion(outcome.errorCode, header.apiVersion, firstVersionWithFenced),
            producerEpoch: -1,
          }
        : { errorCode: 'NONE', ...outcome },
    );
  },
};

/**
 * The id and epoch that the producer already has. The request must have both or neither
 * (KafkaApis.handleInitProducerIdRequest).
 */
function expectedProducer({ producerId = -1, producerEpoch = -1 }: InitProducerIdRequest) {
  if (producerId === -1 && producerEpoch === -1) return undefined;
  return producerId === -1 || producerEpoch === -1 ? ('invalid' as const) : { producerId, producerEpoch };
}
