import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { alterReassignments } from '../../clients/admin/reassignments';
import { emptyTopicName } from '../../clients/admin/topics';
import { exceptionOf } from '../../clients/exceptions';
import { executionFailed, exitErrorOnStdout } from './failure';
import { movesThatCancel, startMoves } from './logDirMoves';
import { sortedPartitions } from './partitions';
import { readPlan } from './plan';
import type { AdminSession } from './session';
import { clearAllThrottles } from './throttles';

/**
 * Runs --cancel (cancelAssignment). Cancels the running reassignments that the file lists. Their partitions return to
 * the old replicas.
 */
export function* cancel(
  session: AdminSession,
  planJson: string,
  preservesThrottles: boolean,
  timeoutMs: number,
): Waiting<void> {
  const { version } = session;
  const { targets, moves: logDirMoves } = readPlan(session.context, planJson);
  if (targets.some(({ topic }) => topic === '')) throw executionFailed(exceptionOf(emptyTopicName));
  const planNames = new Set(targets.map(partitionText));
  // `canCancel` reproduces a bug of Kafka 3.9, which ignores a reassignment that only adds replicas.
  const active = sortedPartitions(
    (yield* session.reassignments()).filter(
      (each) => planNames.has(partitionText(each)) && version.canCancel(each.adding, each.removing),
    ),
  );
  if (active.length === 0) session.out('None of the specified partition reassignments are active.');
  else {
    // In Kafka's protocol, null as the replicas cancels a reassignment.
    const cancellations = active.map(({ topic, partition }) => ({ topic, partition, replicas: null }));
    const allowReplicationFactorChange = true;
    const results = yield* alterReassignments(session.admin, cancellations, allowReplicationFactorChange);
    const failed = results.filter(({ errorCode }) => errorCode !== 'NONE');
    if (failed.length > 0) {
      const lines = failed.map((result) => `${partitionText(result)}: ${exceptionOf(result).message}`);
      // Like Kafka's TerseException: the tool prints only the message, without a stack trace.
      throw exitErrorOnStdout(
        `Error cancelling partition reassignment${failed.length === 1 ? '' : 's'} for:\n${lines.join('\n')}`,
      );
    }
    session.out(
      `Successfully cancelled partition reassignment${active.length === 1 ? '' : 's'} for: ` +
        `${active.map(partitionText).join()}`,
    );
  }
  // To cancel a move between log directories, the tool moves the replica to the directory in which it already is.
  const movesBack = yield* movesThatCancel(session, logDirMoves);
  if (movesBack.length > 0) yield* startMoves(session, movesBack, timeoutMs);
  else
    session.context.write(
      `None of the specified partition moves are active.${version.hasNewlineAfterNoMoves ? '\n' : ''}`,
    );
  if (!preservesThrottles) yield* clearAllThrottles(session, targets);
}
