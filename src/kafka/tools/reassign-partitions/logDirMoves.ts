import { failure } from '../../../base/protocol/errors';
import { groupBy } from '../../../base/protocol/perTopic';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { alterReplicaLogDirs, describeReplicaLogDirs } from '../../clients/admin/logDirs';
import { exceptionOf } from '../../clients/exceptions';
import { RetryDeadline } from '../../clients/retryDeadline';
import { commandFailed } from '../thrown';
import { exitErrorOnStdout } from './failure';
import { type Replica, replicaText, sortedReplicas } from './partitions';
import type { LogDirMove } from './plan';
import type { AdminSession } from './session';

/** Pause before retrying moves whose replicas do not exist yet, ms. */
const retryMs = 100;

/** `current` is undefined if no live directory has the replica. `future` is the target of a running move, if any. */
export interface ReplicaDirs {
  readonly current: string | undefined;
  readonly future: string | undefined;
}

/** The directories of these replicas (Admin.describeReplicaLogDirs). The map's keys are `replicaText(replica)`. */
export function* describeReplicaDirs(
  session: AdminSession,
  replicas: readonly Replica[],
): Waiting<ReadonlyMap<string, ReplicaDirs>> {
  const replicaDirs = new Map<string, ReplicaDirs>();
  for (const [brokerId, brokerReplicas] of byBroker(replicas)) {
    const dirs = yield* describeReplicaLogDirs(session.admin, brokerId, brokerReplicas);
    const dirsByPartition = ({ isFuture }: { readonly isFuture: boolean }) =>
      new Map(
        dirs.flatMap(({ dir, replicas: dirReplicas }) =>
          dirReplicas.filter((each) => each.isFuture === isFuture).map((each) => [partitionText(each), dir] as const),
        ),
      );
    const [current, future] = [dirsByPartition({ isFuture: false }), dirsByPartition({ isFuture: true })];
    for (const replica of brokerReplicas) {
      const name = partitionText(replica);
      replicaDirs.set(replicaText(replica), { current: current.get(name), future: future.get(name) });
    }
  }
  return replicaDirs;
}

/** Prints the status of the moves for --verify (replicaMoveStatesToString). Returns whether a move is not done. */
export function* printMoveStates(session: AdminSession, moves: readonly LogDirMove[]): Waiting<boolean> {
  const replicaDirs = yield* describeReplicaDirs(session, moves);
  const states = sortedReplicas(moves).map((move) => moveState(move, replicaDirs.get(replicaText(move))!));
  session.out(states.map(({ text }) => text).join('\n'));
  return states.some(({ isDone }) => !isDone);
}

/**
 * The running moves, with the current directories as their targets. Starting the returned moves cancels the running
 * ones.
 */
export function* movesThatCancel(session: AdminSession, moves: readonly LogDirMove[]): Waiting<readonly LogDirMove[]> {
  const replicaDirs = yield* describeReplicaDirs(session, moves);
  return moves.flatMap((move) => {
    const { current, future } = replicaDirs.get(replicaText(move))!;
    return current !== undefined && future !== undefined ? [{ ...move, logDir: current }] : [];
  });
}

/**
 * Starts moves between log directories (executeMoves). A replica that its new broker has not created yet cannot move,
 * so the tool retries until the timeout is over.
 */
export function* startMoves(session: AdminSession, moves: readonly LogDirMove[], timeoutMs: number): Waiting<void> {
  const deadline = new RetryDeadline(session.context.environment.clock, timeoutMs);
  let pending = moves;
  for (;;) {
    const started = new Set((yield* alterLogDirs(session, pending)).map(replicaText));
    printStarted(
      session,
      pending.filter((move) => started.has(replicaText(move))),
    );
    pending = pending.filter((move) => !started.has(replicaText(move)));
    if (pending.length === 0) return;
    if (deadline.leftMs === 0) {
      // Like Kafka's TerseException: the tool prints the message without a stack trace.
      throw exitErrorOnStdout(
        `Timed out before log directory move${pending.length === 1 ? '' : 's'} could be started for: ` +
          `${sortedReplicas(pending).map(replicaText).join()}`,
      );
    }
    yield* deadline.pauseFullBackoff(retryMs); // Waits at least `retryMs`, even if the deadline passes.
  }
}

/** Asks the brokers to move the replicas. Returns the moves that have started. */
function* alterLogDirs(session: AdminSession, moves: readonly LogDirMove[]): Waiting<readonly LogDirMove[]> {
  const started: LogDirMove[] = [];
  for (const [brokerId, brokerMoves] of byBroker(moves)) {
    const results = yield* alterReplicaLogDirs(session.admin, brokerMoves, { nodeId: brokerId });
    for (const [index, { errorCode }] of results.entries()) {
      const move = brokerMoves[index]!;
      if (errorCode === 'NONE') started.push(move);
      else if (errorCode !== 'REPLICA_NOT_AVAILABLE')
        throw commandFailed(
          session.context.profile,
          `Failed to alter dir for ${replicaText(move)}`,
          exceptionOf(failure(errorCode)),
          { replicaWithWrongDir: replicaText(move) },
        );
    }
  }
  return started;
}

function byBroker<T extends Replica>(replicas: readonly T[]) {
  return groupBy(replicas, ({ broker }) => broker);
}

/** Prints the started moves. Depending on the release, they are together in one line, or each has its own line. */
function printStarted(session: AdminSession, started: readonly LogDirMove[]): void {
  if (started.length === 0) return;
  if (session.version.reportsMoves === 'together') {
    session.out(
      `Successfully started log directory move${started.length === 1 ? '' : 's'} for: ` +
        `${sortedReplicas(started).map(replicaText).join()}`,
    );
    return;
  }
  for (const move of sortedReplicas(started))
    session.out(
      `Successfully started moving log directory to ${move.logDir} for replica ${partitionText(move)} with broker ` +
        `${move.broker} `,
    );
}

function moveState(
  move: LogDirMove,
  { current, future }: ReplicaDirs,
): { readonly text: string; readonly isDone: boolean } {
  const onBroker = `Partition ${partitionText(move)} on broker ${move.broker}`;
  if (current === undefined) {
    return {
      text:
        `Partition ${partitionText(move)} is not found in any live log dir on broker ${move.broker}. There is ` +
        'likely an offline log directory on the broker.',
      isDone: false,
    };
  }
  if (future === undefined) {
    if (current === move.logDir)
      return { text: `Reassignment of replica ${replicaText(move)} completed successfully.`, isDone: true };
    return { text: `${onBroker} is not being moved from log dir ${current} to ${move.logDir}.`, isDone: true };
  }
  if (future === move.logDir)
    return { text: `Reassignment of replica ${replicaText(move)} is still in progress.`, isDone: false };
  return { text: `${onBroker} is being moved to log dir ${future} instead of ${move.logDir}.`, isDone: false };
}
