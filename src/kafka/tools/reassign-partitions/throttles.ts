import { javaHashMapOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaSetOrder } from '../../../base/jvm/scalaOrder';
import { groupByTopic } from '../../../base/protocol/perTopic';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { OngoingReassignment } from '../../clients/admin/reassignments';
import { CallFailed } from '../../clients/callFailures';
import { runtimeException } from '../javaExceptions';
import { Thrown } from '../thrown';
import { brokerSetOrder, type Replica } from './partitions';
import type { PartitionAssignment } from './plan';
import type { Session } from './session';

const leaderRate = 'leader.replication.throttled.rate';
const followerRate = 'follower.replication.throttled.rate';
const logDirRate = 'replica.alter.log.dirs.io.max.bytes.per.second';
const leaderReplicas = 'leader.replication.throttled.replicas';
const followerReplicas = 'follower.replication.throttled.replicas';

/** `sources` are the brokers that have the partition already. `destinations` must still copy it. */
interface PartitionMove {
  readonly topic: string;
  readonly partition: number;
  readonly sources: readonly number[];
  readonly destinations: readonly number[];
}

/**
 * Throttles a reassignment (modifyReassignmentThrottle). Sets the throttled replicas of each topic, and the rate of
 * each broker in bytes per second.
 */
export function* throttleReassignment(
  session: Session,
  moves: readonly PartitionMove[],
  bytesPerSecond: number | bigint,
): Waiting<void> {
  for (const [topic, topicMoves] of groupByTopic(moves, (move) => move)) {
    yield* session.alterConfigs(
      { resourceType: 'topic', resourceName: topic },
      new Map([
        [leaderReplicas, throttledReplicas(topicMoves, ({ sources }) => sources)],
        [
          followerReplicas,
          throttledReplicas(topicMoves, ({ sources, destinations }) =>
            destinations.filter((id) => !sources.includes(id)),
          ),
        ],
      ]),
    );
  }
  const brokers = [...new Set(moves.flatMap(({ sources, destinations }) => [...sources, ...destinations]))].sort(
    (a, b) => a - b,
  );
  yield* alterBrokers(session, brokers, [
    [leaderRate, String(bytesPerSecond)],
    [followerRate, String(bytesPerSecond)],
  ]);
  session.out(`The inter-broker throttle limit was set to ${bytesPerSecond} B/s`);
}

/** Throttles moves between a broker's directories (modifyLogDirThrottle). */
export function* throttleLogDirs(
  session: Session,
  replicas: readonly Replica[],
  bytesPerSecond: number | bigint,
): Waiting<void> {
  yield* alterBrokers(
    session,
    brokerSetOrder(
      session.version,
      replicas.map(({ broker }) => broker),
    ),
    [[logDirRate, String(bytesPerSecond)]],
  );
  session.out(`The replica-alter-dir throttle limit was set to ${bytesPerSecond} B/s`);
}

/**
 * All moves: running reassignments and proposed ones (calculateProposedMoveMap). If a partition is in both, its sources
 * are those of the running one.
 */
export function partitionMoves(
  ongoing: readonly OngoingReassignment[],
  proposed: readonly PartitionAssignment[],
  current: readonly PartitionAssignment[],
): readonly PartitionMove[] {
  const moves = new Map<string, PartitionMove>();
  const currentReplicas = new Map(current.map((each) => [partitionText(each), each.replicas]));
  for (const { topic, partition, replicas, adding } of ongoing) {
    moves.set(partitionText({ topic, partition }), {
      topic,
      partition,
      sources: replicas.filter((id) => !adding.includes(id)),
      destinations: adding,
    });
  }
  for (const target of proposed) {
    const name = partitionText(target);
    const sources = moves.get(name)?.sources ?? currentReplicas.get(name);
    if (!sources) throw new Thrown(runtimeException(`Trying to reassign a topic partition ${name} with 0 replicas`));
    moves.set(name, {
      topic: target.topic,
      partition: target.partition,
      sources,
      destinations: target.replicas.filter((id) => !sources.includes(id)),
    });
  }
  return [...moves.values()];
}

/**
 * Removes every throttle that a reassignment may have set. The tool does not know which brokers took part, so it also
 * removes the throttles of all running brokers.
 */
export function* clearAllThrottles(session: Session, targets: readonly PartitionAssignment[]): Waiting<void> {
  const { version } = session;
  const brokers = brokerSetOrder(version, [
    ...(yield* session.brokers()).map(({ id }) => id),
    ...targets.flatMap(({ replicas }) => replicas),
  ]);
  session.out(`Clearing broker-level throttles on broker${brokers.length === 1 ? '' : 's'} ${brokers.join()}`);
  yield* alterBrokers(session, brokers, [
    [leaderRate, null],
    [followerRate, null],
    [logDirRate, null],
  ]);
  const names = [...new Set(targets.map(({ topic }) => topic))];
  // The real tool prints the topics in the order of its set. Depending on the release, that is a Scala or a Java set.
  const topics = version.collections === 'scala' ? scalaSetOrder(names, javaStringHash) : javaHashMapOrder(names);
  session.out(`Clearing topic-level throttles on topic${topics.length === 1 ? '' : 's'} ${topics.join()}`);
  for (const name of topics) {
    yield* session.alterConfigs(
      { resourceType: 'topic', resourceName: name },
      new Map([
        [leaderReplicas, null],
        [followerReplicas, null],
      ]),
    );
  }
}

/** Configurations to set. Null removes a configuration. */
type Changes = readonly (readonly [name: string, value: string | null])[];

/**
 * Changes each broker's configurations. The real tool sends all requests at once. So if one broker fails, the other
 * brokers are still changed, and the first error is thrown at the end.
 */
function* alterBrokers(session: Session, brokers: readonly number[], changes: Changes): Waiting<void> {
  let firstError: unknown;
  for (const id of brokers) {
    try {
      yield* session.alterConfigs({ resourceType: 'broker', resourceName: String(id) }, new Map(changes));
    } catch (error) {
      if (!(error instanceof Thrown || error instanceof CallFailed)) throw error;
      firstError ??= error;
    }
  }
  if (firstError) throw firstError;
}

/** Formats "partition:broker" pairs, sorted as text like a TreeSet. */
function throttledReplicas(
  moves: readonly PartitionMove[],
  brokersOf: (move: PartitionMove) => readonly number[],
): string {
  return [...new Set(moves.flatMap((move) => brokersOf(move).map((id) => `${move.partition}:${id}`)))].sort().join();
}
