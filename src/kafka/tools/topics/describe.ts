import { type JavaException, wrappedIn } from '../../../base/jvm/exception';
import { javaHashMapOrder, javaMapCopyCapacity } from '../../../base/jvm/hashOrder';
import type { DescribeConfigsResult } from '../../../base/protocol/messages/configs';
import type { Waiting } from '../../../base/waiting';
import { describeConfigs } from '../../clients/admin/configs';
import { listReassignments, type OngoingReassignment } from '../../clients/admin/reassignments';
import { describeNodes, describeTopics, type TopicDescription } from '../../clients/admin/topics';
import { CallFailed } from '../../clients/callFailures';
import type { Session } from '../adminSession';
import { inHashMapOrder } from '../hashMapOrder';
import { runtimeException } from '../javaExceptions';
import { Thrown, throwFirstFailure } from '../thrown';
import type { ToolCall, ToolOutput } from '../tool';
import { toolsVersions } from '../versions';
import type { TopicsOptions } from './options';
import { matchesPartitionFilter, partitionLine, replicationFactorOf, showsWholeTopics, topicLine } from './render';
import { describedNames, selectedTopicId } from './selection';

/**
 * Runs --describe. It reads and prints one topic after the other, so that not all topics are in memory at once.
 * @throws Thrown
 */
export function* describe(session: Session, options: TopicsOptions): Waiting<void> {
  const { admin } = session;
  const names = yield* describedNames(session, options);
  if (names.length === 0) return;
  const ordered = inAnswerOrder(names);
  const ongoing = (yield* ongoingReassignments(session)).map(
    (each) => [`${each.topic}-${each.partition}`, each] as const,
  );
  const clusterState = {
    reassignments: new Map(ongoing),
    liveBrokers: new Set((yield* describeNodes(admin)).map(({ nodeId }) => nodeId)),
  };
  // Read the settings first. The callback of `describeTopics` runs inside an SQLite transaction, so a request from
  // there could not wait for a slow or frozen broker.
  const configs = yield* readConfigs(session, ordered);
  yield* describeTopics(admin, ordered, (descriptions) => {
    const shown = selectedTopicId(options) === undefined ? descriptions : Array.from(descriptions, withoutElr);
    printTopics(session.context, options, shown, configs, clusterState);
  });
}

/** Kafka's client describes a topic id with a Metadata request, whose response has no ELR. */
function withoutElr(topic: TopicDescription): TopicDescription {
  return { ...topic, partitions: topic.partitions.map((each) => ({ ...each, elr: null, lastKnownElr: null })) };
}

function* readConfigs(
  { admin }: Session,
  names: readonly string[],
): Waiting<readonly ReturnType<typeof shownConfigs>[]> {
  const resources = names.map((name) => ({ resourceType: 'topic' as const, resourceName: name }));
  try {
    return yield* describeConfigs(admin, resources, (results) => Array.from(results, shownConfigs));
  } catch (error) {
    // The real tool sends both calls at once, and first waits for the reassignments.
    const earlier = error instanceof CallFailed && admin.timedOutBehindConfigs('listPartitionReassignments');
    throw earlier ? wrappedFailure(earlier) : error;
  }
}

/** Keeps only what the output needs, so that not all settings of all topics are in memory at once. */
function shownConfigs({ configs, errorCode, errorMessage }: DescribeConfigsResult) {
  return {
    errorCode,
    errorMessage,
    // These are all settings that do not have Kafka's default, also those that the topic inherits from the brokers.
    overridden: inHashMapOrder(configs, ({ name }) => name).filter((entry) => entry.configSource !== 'DEFAULT_CONFIG'),
    minIsr: Number(configs.find((entry) => entry.name === 'min.insync.replicas')?.value ?? 1),
  };
}

interface ClusterState {
  readonly reassignments: ReadonlyMap<string, OngoingReassignment>;
  readonly liveBrokers: ReadonlySet<number>;
}

function printTopics(
  context: ToolCall & ToolOutput,
  options: TopicsOptions,
  descriptions: Iterable<TopicDescription>,
  configs: readonly ReturnType<typeof shownConfigs>[],
  { reassignments, liveBrokers }: ClusterState,
): void {
  // A filter such as --unavailable-partitions hides the topics' header lines and the partitions that do not match.
  const hasNoFilter = showsWholeTopics(options);
  const configIterator = configs.values();
  for (const topic of descriptions) {
    const { overridden, minIsr, ...configsResult } = configIterator.next().value as ReturnType<typeof shownConfigs>;
    throwFirstFailure([topic, configsResult]);
    const first = topic.partitions[0];
    if (hasNoFilter && first && !(options.topicsWithOverrides && overridden.length === 0)) {
      const replicationFactor = replicationFactorOf(first, reassignments.get(`${topic.name}-${first.partition}`));
      context.out(topicLine(topic, replicationFactor, overridden));
    }
    if (options.topicsWithOverrides) continue;
    for (const partition of topic.partitions) {
      const reassignment = reassignments.get(`${topic.name}-${partition.partition}`);
      if (hasNoFilter || matchesPartitionFilter(options, partition, { minIsr, liveBrokers, reassignment }))
        context.out(partitionLine(context.profile, topic.name, partition, reassignment));
    }
  }
}

/**
 * The order of the described topics. The admin client collects futures in a map, copies that map, and puts the answers
 * into a third one (KafkaAdminClient.describeTopics, DescribeTopicsResult.allTopicNames). Each of these HashMaps can
 * change the order of the names that share a hash bucket.
 */
function inAnswerOrder(names: readonly string[]): readonly string[] {
  const futures = javaHashMapOrder(names, names.length);
  const copied = javaHashMapOrder(futures, javaMapCopyCapacity(names.length));
  return javaHashMapOrder(copied, names.length);
}

/**
 * The call fails if the cluster has no controller. The tool of 2.8 (`uncaughtPrintedBy` is 'jvm') rethrows that
 * exception. Later releases wrap it in a RuntimeException.
 */
function* ongoingReassignments({ admin, context }: Session): Waiting<readonly OngoingReassignment[]> {
  try {
    return yield* listReassignments(admin);
  } catch (error) {
    if (!(error instanceof CallFailed) || toolsVersions[context.profile.toolVersion].uncaughtPrintedBy === 'jvm')
      throw error;
    throw wrappedFailure(error.thrown);
  }
}

function wrappedFailure(cause: JavaException): Thrown {
  return new Thrown(runtimeException(wrappedIn('java.util.concurrent.ExecutionException', cause)));
}
