import { type JavaException, throwableText } from '../../../base/jvm/exception';
import { type Failure, failure, isFailure } from '../../../base/protocol/errors';
import { groupByKey } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { unknownTopicError } from '../../../sim/model/topicNames';
import type { AdminClient } from '../adminClient';
import { logWithPrefix } from '../bootstrap';
import { driverCallName } from '../callNames';
import { exceptionOf, timeoutException } from '../exceptions';
import { RetryDeadline } from '../retryDeadline';
import { clientVersions } from '../versions';
import { type BrokerCall, unlessBrokerLeft } from './coordinators';
import { resultOrFailure } from './outcomes';

/**
 * The leaders of these topics' partitions. Keys look like "orders-0". `leader` is -1 if there is none.
 * @throws CallFailed
 */
export function* partitionLeaders(
  admin: AdminClient,
  callName: string,
  topics: readonly string[],
): Waiting<ReadonlyMap<string, TopicPartition & { readonly leader: number }>> {
  const request = { topics: topics.map((name) => ({ name })), allowAutoTopicCreation: false };
  return yield* admin.call(callName, 'Metadata', request, {}, ({ topics: described }) => {
    const leaders = new Map<string, TopicPartition & { leader: number }>();
    for (const { name, partitions } of described)
      for (const { partitionIndex, leaderId } of partitions)
        leaders.set(`${name}-${partitionIndex}`, { topic: name ?? '', partition: partitionIndex, leader: leaderId });
    return leaders;
  });
}

/**
 * The error of an admin client that reaches its timeout while it looks up leaders. In Kafka the number of attempts in
 * the message varies. Here the message always says 63.
 */
export function lookupTimeout({ environment }: AdminClient, callName: string): JavaException {
  const { nowMs } = environment.clock;
  const call = driverCallName(callName, 'Metadata');
  return timeoutException(
    `Call(callName=${call}, deadlineMs=${nowMs - 1}, tries=63, nextAllowedTryMs=${nowMs + 1000}) ` +
      `timed out at ${nowMs} after 63 attempt(s)`,
  );
}

/**
 * Sends requests to the leaders of partitions (PartitionLeaderStrategy). A missing partition, or one whose leader does
 * not answer, gets its own error. The results have the order of the partitions.
 * @param ask sends a request to one broker about partitions that it leads, and returns the results in their order
 * @param isRetry true in the second and last attempt, after a leader has left the cluster
 * @throws CallFailed if a call fails, except after a timeout or an unsupported request: those become a `Failure`
 */
export function* askLeaders<P extends TopicPartition, R>(
  admin: AdminClient,
  callName: string,
  partitions: readonly P[],
  ask: (options: BrokerCall, leaderPartitions: readonly P[]) => Waiting<readonly R[]>,
  isRetry = false,
): Waiting<readonly (R | Failure)[]> {
  const deadline = new RetryDeadline(admin.environment.clock, admin.timeoutMs);
  const leaders = yield* resultOrFailure(() =>
    partitionLeaders(admin, callName, [...new Set(partitions.map(({ topic }) => topic))]),
  );
  if (isFailure(leaders)) return partitions.map(() => leaders);
  const answers: (R | Failure)[] = partitions.map((each) => lookupFailure(admin, each));
  const leaderOf = ({ topic, partition }: P) => leaders.get(`${topic}-${partition}`)?.leader;
  const byLeader = groupByKey(
    partitions.entries(),
    ([, partition]) => leaderOf(partition),
    ([index]) => index,
  );
  const askLeader = function* (leader: number, indexes: readonly number[]) {
    const leaderPartitions = indexes.map((index) => partitions[index]!);
    const options = { nodeId: leader, timeoutMs: deadline.leftMs, failsIfBrokerLeft: true };
    const results =
      (yield* resultOrFailure(() => unlessBrokerLeft(() => ask(options, leaderPartitions)))) ??
      // Undefined means that the leader has left the cluster. `failsIfBrokerLeft` lets the call stop waiting for such
      // a broker. There may be a new leader, so try once more.
      (isRetry
        ? failure('LEADER_NOT_AVAILABLE')
        : yield* askLeaders(admin, callName, leaderPartitions, ask, /* isRetry */ true));
    for (const [position, index] of indexes.entries())
      answers[index] = isFailure(results) ? results : results[position]!;
  };
  const callsToUnreachableLeaders: (() => Waiting<void>)[] = [];
  for (const [leader, indexes] of byLeader) {
    if (leader === undefined) continue;
    if (leader < 0) for (const index of indexes) answers[index] = failure('LEADER_NOT_AVAILABLE');
    else if (yield* admin.isBrokerReachable(leader)) yield* askLeader(leader, indexes);
    else callsToUnreachableLeaders.push(() => askLeader(leader, indexes));
  }
  // Kafka sends the requests in parallel, with one shared timeout. These calls use up that time, so they come last.
  for (const call of callsToUnreachableLeaders) yield* call();
  for (const [index, { topic, partition }] of partitions.entries()) {
    const answer = answers[index];
    if (isFailure(answer) && answer.errorCode !== 'NONE')
      admin.environment.noteSetback?.({ kind: 'leader', topic, partition });
  }
  return answers;
}

/** The error for a partition that the metadata lacks. Since 3.x, the client also logs an illegal topic name. */
function lookupFailure(
  { environment: { profile }, identity }: AdminClient,
  { topic, partition }: TopicPartition,
): Failure {
  const failed = failure(unknownTopicError(profile, topic));
  if (failed.errorCode !== 'INVALID_TOPIC_EXCEPTION' || !clientVersions[profile.toolVersion].logsPartitionErrors)
    return failed;
  const message = `Received invalid topic error for topic ${topic} in \`Metadata\` response`;
  logWithPrefix(identity, 'ERROR', message, 'org.apache.kafka.clients.admin.internals.PartitionLeaderStrategy');
  identity.environment.log(throwableText(exceptionOf(failed)));
  const reason = `Failed to fetch metadata for partition ${topic}-${partition} due to invalid topic \`${topic}\``;
  return failure(failed.errorCode, reason);
}

/** Errors after which the client looks up a partition's leader again. Other errors are final. */
export const leaderLookupErrors: ReadonlySet<string> = new Set([
  'UNKNOWN_TOPIC_OR_PARTITION',
  'LEADER_NOT_AVAILABLE',
  'NOT_LEADER_OR_FOLLOWER',
]);

/**
 * Like `askLeaders`, but repeats the requests after one of the `leaderLookupErrors`, until the client's timeout
 * (AdminApiDriver). So a leader that is elected meanwhile still answers. Clients without `retriesLeaderLookup`, such as
 * 2.8, do not repeat them.
 * @throws CallFailed
 */
export function* askLeadersWithRetries<P extends TopicPartition, R extends Pick<Failure, 'errorCode'>>(
  admin: AdminClient,
  callName: string,
  partitions: readonly P[],
  ask: (options: BrokerCall, leaderPartitions: readonly P[]) => Waiting<readonly R[]>,
): Waiting<readonly (R | Failure)[]> {
  const answers = [...(yield* askLeaders(admin, callName, partitions, ask))];
  const { clock, profile } = admin.environment;
  if (!clientVersions[profile.toolVersion].retriesLeaderLookup) return answers;
  const deadline = new RetryDeadline(clock, admin.timeoutMs);
  const indexesToRetry = () => [...answers.keys()].filter((index) => leaderLookupErrors.has(answers[index]!.errorCode));
  for (let indexes = indexesToRetry(); indexes.length > 0; indexes = indexesToRetry()) {
    // Wait for a change in the cluster before the next attempt.
    const hadTimeLeft = yield* deadline.pauseUntilChange();
    if (!hadTimeLeft) {
      const failed = failure('REQUEST_TIMED_OUT', lookupTimeout(admin, callName).message);
      for (const index of indexes) answers[index] = failed;
      break;
    }
    const retryResults = yield* askLeaders(
      admin,
      callName,
      indexes.map((index) => partitions[index]!),
      ask,
    );
    for (const [position, index] of indexes.entries()) answers[index] = retryResults[position]!;
  }
  return answers;
}

/** A leader's answer with these fields, or a Failure of the client, which lacks them. */
export type LeaderAnswer<Fields> = Pick<Failure, 'errorCode'> & Partial<Fields>;

/** The message of an answer; null if it only has an error code. */
export function messageOf(answer: LeaderAnswer<Failure>): string | null {
  return answer.errorMessage ?? null;
}
