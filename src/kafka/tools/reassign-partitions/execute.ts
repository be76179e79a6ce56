import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { alterReassignments } from '../../clients/admin/reassignments';
import { exceptionOf } from '../../clients/exceptions';
import { commandFailed } from '../thrown';
import { assignmentJson, currentLogDirs, partitionAssignments } from './currentAssignment';
import { exitErrorOnStdout } from './failure';
import { startMoves } from './logDirMoves';
import type { ReassignPartitionsOptions } from './options';
import { brokerSetOrder, partitionSetOrder, sortedPartitions } from './partitions';
import { type PartitionAssignment, readExecutablePlan } from './plan';
import type { AdminSession } from './session';
import { partitionMoves, throttleLogDirs, throttleReassignment } from './throttles';

/** Printed before a throttle is set, because the throttle stays until --verify or --cancel removes it. */
export const verifyWarning =
  'Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is removed.';
/** The error while another reassignment is running. */
export const alreadyRunningText =
  'Cannot execute because there is an existing partition assignment.  Use --additional to override this and create a ' +
  'new partition assignment in addition to the existing one. The --additional flag can also be used to change the ' +
  'throttle by resubmitting the current reassignment.';

/** Runs --execute (ReassignPartitionsCommand.executeAssignment). In `options`, a throttle of -1 means no throttle. */
export function* execute(session: AdminSession, planJson: string, options: ReassignPartitionsOptions): Waiting<void> {
  const { targets, moves: logDirMoves } = readExecutablePlan(session.context, planJson);
  const ongoing = yield* session.reassignments();
  if (!options.additional && ongoing.length > 0) throw exitErrorOnStdout(alreadyRunningText);
  yield* requireBrokers(session, targets);
  const current = yield* partitionAssignments(session, targets);
  session.out(rollbackText(assignmentJson(current, yield* currentLogDirs(session, current))));
  if (options.throttle >= 0 || options.replicaAlterLogDirsThrottle >= 0) {
    session.out(verifyWarning);
    if (options.throttle >= 0)
      yield* throttleReassignment(session, partitionMoves(ongoing, targets, current), options.throttle);
    if (options.replicaAlterLogDirsThrottle >= 0)
      yield* throttleLogDirs(session, logDirMoves, options.replicaAlterLogDirsThrottle);
  }
  const results = yield* alterReassignments(session.admin, targets, !options.disallowReplicationFactorChange);
  const failed = sortedPartitions(results)
    .filter(({ errorCode }) => errorCode !== 'NONE')
    .map((result) => `${partitionText(result)}: ${exceptionOf(result).message}`);
  if (failed.length > 0) throw exitErrorOnStdout(`Error reassigning partition(s):\n${failed.join('\n')}`);
  session.out(startedText(targets));
  if (logDirMoves.length > 0) yield* startMoves(session, logDirMoves, options.timeoutMs);
}

/** The current assignment with the advice to save it (currentPartitionReplicaAssignmentToString). */
export function rollbackText(json: string): string {
  return (
    `Current partition replica assignment\n\n${json}\n\nSave this to use as the --reassignment-json-file option ` +
    'during rollback'
  );
}

/** Printed when all reassignments have started. */
export function startedText(targets: readonly PartitionAssignment[]): string {
  return (
    `Successfully started partition reassignment${targets.length === 1 ? '' : 's'} for ` +
    `${sortedPartitions(targets).map(partitionText).join()}`
  );
}

/**
 * Checks that all target brokers run (verifyBrokerIds). If several do not, it reports the same one as the real tool,
 * which iterates over a hash set.
 */
function* requireBrokers(session: AdminSession, targets: readonly PartitionAssignment[]): Waiting<void> {
  const liveIds = new Set((yield* session.brokers()).map(({ id }) => id));
  const targetIds = brokerSetOrder(
    session.version,
    partitionSetOrder(session.version, targets).flatMap(({ replicas }) => replicas),
  );
  const unknown = targetIds.find((id) => !liveIds.has(id));
  if (unknown !== undefined) {
    session.context.environment.noteSetback?.({ kind: 'broker', id: unknown });
    throw commandFailed(session.context.profile, `Unknown broker id ${unknown}`, undefined, {
      unknownBrokerId: unknown,
    });
  }
}
