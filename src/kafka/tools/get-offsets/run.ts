import { compareTexts } from '../../../base/compareTexts';
import { illegalArgument, type JavaException, stackTraceText, throwableText } from '../../../base/jvm/exception';
import { javaTopicPartitionOrder } from '../../../base/jvm/hashOrder';
import { topicFilter } from '../../../base/jvm/topicFilter';
import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import { someWaiting, type Waiting } from '../../../base/waiting';
import { leaderLookupErrors, lookupTimeout, partitionLeaders } from '../../clients/admin/leaders';
import { listOffsets } from '../../clients/admin/records';
import { listTopics } from '../../clients/admin/topics';
import { exceptionOf, timeoutException } from '../../clients/exceptions';
import { RetryDeadline } from '../../clients/retryDeadline';
import { openAdmin, type Session } from '../adminSession';
import { failAsJvmDoes as printAsUncaughtInJvm } from '../failures';
import { getOrExecutionException } from '../futureCalls';
import { runCommand } from '../runCommand';
import { Thrown } from '../thrown';
import type { BasicContext, Tool, ToolOutput } from '../tool';
import { toolsVersions } from '../versions';
import { type GetOffsetsOptions, type OffsetsRule, parseGetOffsetsOptions, terseException } from './options';

const clientId = 'GetOffsetShell';
/** The offset that ListOffsets returns if it finds no matching record. */
const noOffset = -1;
/** How long the consumer of 2.8 waits for leaders. A special offset is one like "latest". */
const consumerTimeoutsMs = { byTimestamp: 60_000, specialOffset: 30_000 };

interface PartitionInfo extends TopicPartition {
  /** The leader's broker id, or -1 if there is no leader. */
  readonly leader: number;
}

/** kafka-get-offsets (kafka.tools.GetOffsetShell in 2.8, org.apache.kafka.tools.GetOffsetShell since). */
export const getOffsets: Tool<BasicContext> = (context) =>
  runCommand(
    context,
    parseGetOffsetsOptions(context.argv, context.profile),
    function* (options) {
      const admin = openAdmin(context, options.bootstrapServer, options.commandConfig, clientId);
      const session = { context, admin };
      return options.filter.kind === 'topic'
        ? yield* printOneTopic(session, options, options.filter)
        : yield* printMatchingPartitions(session, options, options.filter.rules);
    },
    toolsVersions[context.profile.toolVersion].uncaughtPrintedBy === 'jvm' ? printAsUncaughtInJvm : printAsCaughtInMain,
  );

/** Prints an exception as the tool's own main method does since 3.x. Returns the exit code. */
function printAsCaughtInMain(context: ToolOutput, thrown: JavaException): number {
  context.err(`Error occurred: ${thrown.message}`);
  // For Kafka's TerseException, the tool prints only the message.
  if (thrown.exception === terseException) return 1;
  context.err(stackTraceText(thrown));
  context.err('');
  return 1;
}

function* partitionsOf({ admin }: Session, topics: readonly string[]): Waiting<PartitionInfo[]> {
  const callNameInErrors = 'listTopics';
  return [...(yield* partitionLeaders(admin, callNameInErrors, topics)).values()];
}

/**
 * Prints one topic's offsets as the tool of 2.8 does. That tool uses a consumer. This code uses the admin client, with
 * the consumer's timeouts and error message.
 */
function* printOneTopic(
  session: Session,
  { time }: GetOffsetsOptions,
  filter: { readonly topic: string; readonly partitions: readonly number[] },
): Waiting<number> {
  const { context } = session;
  const { topic, partitions: requested } = filter;
  const failWith = (line: string) => {
    context.reportProblem?.({ kind: 'Refused', message: line });
    context.err(line);
    return 1;
  };
  const skip = (line: string) => {
    context.reportProblem?.({ kind: 'PartitionSkipped', message: line });
    context.err(line);
  };
  const all = yield* partitionsOf(session, [topic]);
  if (all.length === 0) return failWith(`Topic ${topic} does not exist`);
  const found = requested.length === 0 ? all : all.filter(({ partition }) => requested.includes(partition));
  if (found.length === 0)
    return failWith(`Topic ${topic} does not have any of the requested partitions ${[...new Set(requested)].join()}`);
  for (const id of new Set(requested))
    if (!found.some(({ partition }) => partition === id)) skip(`Error: partition ${id} does not exist`);
  for (const { leader, partition } of found) {
    if (leader >= 0) continue;
    context.environment.noteSetback?.({ kind: 'leader', topic, partition });
    skip(`Error: partition ${partition} does not have a leader. Skip getting offsets`);
  }
  const withLeader = found.filter(({ leader }) => leader >= 0);
  if (typeof time === 'number' && time < 0 && withLeader[0]) {
    const target = `The target time for partition ${partitionText(withLeader[0])} is ${time}`;
    throw new Thrown(illegalArgument(`${target}. The target time cannot be negative.`));
  }
  yield* awaitLeaders(
    session,
    topic,
    withLeader,
    consumerTimeoutsMs[typeof time === 'number' ? 'byTimestamp' : 'specialOffset'],
  );
  const listed = yield* fetchOffsets(session, withLeader, time);
  for (const { partition, offset } of listed) context.out(`${topic}:${partition}:${offset === noOffset ? '' : offset}`);
  return 0;
}

/** Asks for leaders until all partitions have one or the timeout (ms) is over. @throws Thrown */
function* awaitLeaders(
  session: Session,
  topic: string,
  requested: readonly PartitionInfo[],
  timeoutMs: number,
): Waiting<void> {
  const deadline = new RetryDeadline(session.context.environment.clock, timeoutMs);
  const isRequested = ({ partition }: TopicPartition) => requested.some((each) => each.partition === partition);
  const isUnavailable = function* ({ leader }: PartitionInfo) {
    return leader < 0 || !(yield* session.admin.isBrokerReachable(leader));
  };
  while (yield* someWaiting((yield* partitionsOf(session, [topic])).filter(isRequested), isUnavailable))
    if (!(yield* deadline.pauseUntilChange()))
      throw new Thrown(timeoutException(`Failed to get offsets by times in ${timeoutMs}ms`));
}

/** Prints the offsets of the partitions that match one of the rules, as the releases after 2.8 do. */
function* printMatchingPartitions(
  session: Session,
  { time, excludeInternalTopics }: GetOffsetsOptions,
  rules: readonly OffsetsRule[],
): Waiting<number> {
  const { context } = session;
  const matchers = rules.map(matcher);
  const names = (yield* getOrExecutionException(() => listTopics(session.admin)))
    .filter(({ isInternal }) => !(excludeInternalTopics && isInternal))
    .map(({ name }) => name);
  const found = (yield* partitionsOf(session, names)).filter((each) => matchers.some((matches) => matches(each)));
  if (found.length === 0)
    throw new Thrown({
      exception: terseException,
      message: 'Could not match any topic-partitions with the specified filters',
    });
  const order = (a: TopicPartition, b: TopicPartition) => compareTexts(partitionText(a), partitionText(b));
  const listed = yield* fetchOffsets(session, found, time);
  for (const failed of javaTopicPartitionOrder(listed)) {
    if (failed.errorCode === 'NONE') continue;
    const name = partitionText(failed);
    const reason = leaderLookupErrors.has(failed.errorCode) ? yield* waitForTimeout(session) : exceptionOf(failed);
    context.reportProblem?.({ thrown: reason });
    context.err(`Skip getting offsets for topic-partition ${name} due to error: ${throwableText(reason)}`);
  }
  for (const { topic, partition, offset, errorCode } of [...listed].sort(order))
    if (errorCode === 'NONE' && offset !== noOffset) context.out(`${topic}:${partition}:${offset}`);
  return 0;
}

function matcher({ topics, partitions }: OffsetsRule): (found: PartitionInfo) => boolean {
  const filter = topicFilter(topics);
  if (!filter.ok) throw new Thrown(filter.error);
  const inPartitions = (id: number) =>
    partitions.kind === 'ids'
      ? partitions.ids.length === 0 || partitions.ids.includes(id)
      : id >= partitions.from && id < partitions.to;
  return ({ topic, partition }) => filter.value.matches(topic) && inPartitions(partition);
}

function fetchOffsets(session: Session, partitions: readonly PartitionInfo[], time: GetOffsetsOptions['time']) {
  return listOffsets(
    session.admin,
    partitions.map(({ topic, partition }) => ({ topic, partition, at: time })),
  );
}

/** The client keeps asking for a partition without a leader until it times out. */
function* waitForTimeout(session: Session): Waiting<JavaException> {
  yield* session.context.environment.clock.sleep(session.admin.timeoutMs);
  return lookupTimeout(session.admin, 'listOffsets');
}
