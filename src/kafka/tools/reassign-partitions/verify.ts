import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { Thrown } from '../thrown';
import { printMoveStates } from './logDirMoves';
import { sortedPartitions } from './partitions';
import { type PartitionAssignment, readPlan } from './plan';
import type { AdminSession } from './session';
import { clearAllThrottles } from './throttles';

/**
 * Runs --verify (verifyAssignment). It removes the throttles if no reassignment is running in the cluster, and the
 * plan's moves between log directories have ended. With --preserve-throttles it never removes them.
 */
export function* verify(session: AdminSession, planJson: string, preservesThrottles: boolean): Waiting<void> {
  const { targets, moves: logDirMoves } = readPlan(session.context, planJson);
  const ongoing = yield* session.reassignments();
  session.out(yield* statusText(session, targets, new Set(ongoing.map(partitionText))));
  const hasRunningLogDirMoves = yield* printMoveStates(session, logDirMoves);
  if (ongoing.length === 0 && !hasRunningLogDirMoves && !preservesThrottles) yield* clearAllThrottles(session, targets);
}

/** The status of the partitions (findPartitionReassignmentStates, partitionReassignmentStatesToString). */
function* statusText(
  session: AdminSession,
  targets: readonly PartitionAssignment[],
  ongoing: ReadonlySet<string>,
): Waiting<string> {
  const byName = new Map(targets.map((target) => [partitionText(target), target]));
  const finished = [...byName.values()].filter((target) => !ongoing.has(partitionText(target)));
  const replicas = yield* replicasByTopic(session, finished);
  // Look up every partition before printing, because a lookup may fail.
  const current = new Map(
    finished.map((target) => [partitionText(target), replicasAt(replicas.get(target.topic), target.partition)]),
  );
  return statusLines([...byName.values()], current, session.version.wordForCompleted);
}

/**
 * Formats the status of partitions.
 * @param current replicas by "topic-partition". A partition without an entry is still being reassigned
 * @param wordForCompleted 'complete' or 'completed', depending on the release
 */
export function statusLines(
  targets: readonly PartitionAssignment[],
  current: ReadonlyMap<string, readonly number[]>,
  wordForCompleted: string,
): string {
  const lines = sortedPartitions(targets).map((target) => {
    const name = partitionText(target);
    const replicas = current.get(name)?.join();
    if (replicas === undefined) return `Reassignment of partition ${name} is still in progress.`;
    if (replicas === target.replicas.join()) return `Reassignment of partition ${name} is ${wordForCompleted}.`;
    return (
      `There is no active reassignment of partition ${name}, but replica set is ${replicas} rather than ` +
      `${target.replicas.join()}.`
    );
  });
  return ['Status of partition reassignment:', ...lines].join('\n');
}

/**
 * The current replicas of a partition (topicDescriptionFutureToState). The real tool's range check is off by one: it
 * accepts a partition number equal to the number of partitions. The tool then fails. kafka-lab reproduces this bug.
 */
function replicasAt(partitions: readonly (readonly number[])[] | undefined, partition: number): readonly number[] {
  if (!partitions || partitions.length < partition) return [];
  const replicas = partitions[partition];
  if (!replicas)
    throw new Thrown({
      exception: 'java.lang.IndexOutOfBoundsException',
      message: `Index ${partition} out of bounds for length ${partitions.length}`,
    });
  return replicas;
}

function* replicasByTopic(
  session: AdminSession,
  targets: readonly PartitionAssignment[],
): ReturnType<AdminSession['replicasOf']> {
  try {
    return yield* session.replicasOf(targets.map(({ topic }) => topic));
  } catch (error) {
    const cause = error instanceof Thrown ? error.thrown.cause : undefined;
    throw cause && session.version.unwrapsTopicErrors ? new Thrown(cause) : error;
  }
}
