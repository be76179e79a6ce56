import { compileJavaPattern } from '../../../base/jvm/pattern';
import { simpleDateFormat } from '../../../base/jvm/simpleDateFormat';
import type { Subscription } from '../../../base/protocol/clientNeeds';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { ConsumerClient } from '../../clients/consumer/consumerClient';
import { ConsumerFailure } from '../../clients/consumer/consumerFailure';
import type { ConsumedRecord } from '../../clients/consumer/fetcher';
import { without } from '../../clients/consumer/groupCoordinatorClient';
import { initialMetrics, type MetricGroup, metricLines, nodeMetricGroups } from '../../clients/metrics/metricLines';
import {
  consumerMetrics,
  consumerPartitionMetrics,
  consumerTopicMetrics,
  coordinatorMetrics,
  fetchMetrics,
} from '../../clients/metrics/versions';
import type { ToolVersion } from '../../parsing/toolVersion';
import { nullPointerException } from '../javaExceptions';
import { type PausingWork, runWithPauses } from '../pausingWork';
import { pollOfOldLink } from '../pollOfOldLink';
import { runCommand } from '../runCommand';
import { orThrow, Thrown } from '../thrown';
import type { BasicContext, Tool, ToolCluster, ToolPace } from '../tool';
import { type ConsumerPerfTestOptions, parseConsumerPerfTestOptions } from './options';
import { ConsumerProgress } from './progress';
import { versions } from './versions';

/** While the tool waits for records, it checks for them at least this often (wall time, ms). */
const pollIntervalMs = 1000;

const rateColumns =
  'MB.sec, data.consumed.in.nMsg, nMsg.sec, rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec';

/**
 * kafka-consumer-perf-test (kafka.tools.ConsumerPerformance in 2.8, org.apache.kafka.tools.ConsumerPerformance later).
 * Reading takes no time here. A wait moves a simulated clock, and takes real time with a live one.
 */
export const consumerPerfTest: Tool<BasicContext & ToolPace> = (context) => {
  const randomGroup = `perf-consumer-${context.environment.random.nextInt(100_000)}`;
  const parsed = parseConsumerPerfTestOptions(context.argv, context.profile, context.readFile, randomGroup);
  return runCommand(context, parsed, (options) => runWithPauses(context, runTest(context, options)));
};

function* runTest(context: BasicContext & ToolPace, options: ConsumerPerfTestOptions): PausingWork<number> {
  if (!options.hidesHeader)
    context.out(
      `${options.showsDetailedStats ? 'time, threadId' : 'start.time, end.time'}, data.consumed.in.MB, ${rateColumns}`,
    );
  // 4.1 does not check that --bootstrap-server is given.
  if (options.consumerProperties.get('bootstrap.servers') === undefined) throw new Thrown(nullPointerException(null));
  const { clock } = context.environment;
  const startMs = clock.nowMs;
  const consumer = orThrow(
    ConsumerClient.create(context.environment, options.consumerProperties, subscriptionOf(options)),
  );
  // Releases after 2.8 report an invalid --reporting-interval only after they have created the consumer.
  const intervalMs = orThrow(options.reportingIntervalMs);
  const formatDate = orThrow(simpleDateFormat(options.dateFormat));
  const progress = new ConsumerProgress(clock.nowMs, formatDate);
  let joinStartMs = clock.nowMs;
  let partitions: readonly TopicPartition[] = [];
  consumer.listener = {
    revoked: (revoked) => {
      partitions = without(partitions, revoked);
      if (partitions.length === 0) joinStartMs = clock.nowMs;
    },
    assigned: (added) => {
      if (partitions.length === 0) progress.addJoinTime(clock.nowMs - joinStartMs);
      partitions = [...partitions, ...added];
    },
  };
  const exitCode = yield* readRecords(context, consumer, options, progress, intervalMs);
  if (exitCode !== undefined) return exitCode;
  const endMs = clock.nowMs;
  if (!options.showsDetailedStats) context.out(progress.totalLine(endMs));
  if (options.printsMetrics) {
    const id =
      options.consumerProperties.get('client.id') ?? `consumer-${options.consumerProperties.get('group.id')}-1`;
    const client = { id, startMs, profile: context.profile };
    const groups = consumerMetricGroups(consumer, partitions, progress.recordCount, context.profile.toolVersion);
    for (const line of metricLines(client, groups)) context.out(line);
  }
  yield* consumer.close();
  return 0;
}

/** Only the numbers of records and partitions are measured. Network times and bytes keep their initial values. */
function consumerMetricGroups(
  { cluster }: ConsumerClient,
  partitions: readonly TopicPartition[],
  recordCount: number,
  version: ToolVersion,
): readonly MetricGroup[] {
  const fetchGroup = 'consumer-fetch-manager-metrics';
  const consumed = { 'records-consumed-total': recordCount };
  const assigned = { 'assigned-partitions': partitions.length };
  // `recordCount` is the total of all topics, so a topic's metrics show it only if there is just one topic.
  const topics = [...new Set(partitions.map(({ topic }) => topic))];
  return [
    { group: 'consumer-metrics', values: initialMetrics(consumerMetrics, version) },
    { group: 'consumer-coordinator-metrics', values: { ...initialMetrics(coordinatorMetrics, version), ...assigned } },
    { group: fetchGroup, values: { ...initialMetrics(fetchMetrics, version), ...consumed } },
    ...topics.map((topic) => ({
      group: fetchGroup,
      tags: `topic=${topic}`,
      values: { ...initialMetrics(consumerTopicMetrics), ...(topics.length === 1 ? consumed : {}) },
    })),
    ...partitions.map(({ topic, partition }) => ({
      group: fetchGroup,
      tags: `topic=${topic}, partition=${partition}`,
      values: { 'preferred-read-replica': '-1', ...initialMetrics(consumerPartitionMetrics) },
    })),
    ...nodeMetricGroups('consumer-node-metrics', cluster.nodeIds),
  ];
}

/** Returns the exit code after a signal. */
function* readRecords(
  context: BasicContext & ToolPace,
  consumer: ConsumerClient,
  { numRecords, timeoutMs, showsDetailedStats }: ConsumerPerfTestOptions,
  progress: ConsumerProgress,
  intervalMs: number,
): PausingWork<number | undefined> {
  const { clock } = context.environment;
  const isLive = context.beginPacing(/* needsEvenRate */ false) === 'real-time';
  const isOldLink = context.isClockManual && context.replaysScriptPauses();
  try {
    // With a timeout of 0 no consumer can join its group.
    while (timeoutMs > 0 && progress.recordCount < numRecords) {
      let record: ConsumedRecord | number | undefined;
      if (isOldLink) record = yield* pollOfOldLink(context, consumer, timeoutMs);
      else record = isLive ? yield* pollInRealTime(context, consumer, timeoutMs) : yield* consumer.poll(timeoutMs);
      if (typeof record === 'number') return record;
      if (!record) break;
      const bytes = (record.key?.length ?? 0) + (record.value?.length ?? 0);
      const line = progress.countRecord(bytes, clock.nowMs, intervalMs);
      if (line !== undefined && showsDetailedStats) context.out(line);
    }
  } catch (error) {
    throw error instanceof ConsumerFailure ? new Thrown(error.thrown) : error;
  }
  if (progress.recordCount >= numRecords) return undefined;
  const warning =
    `WARNING: Exiting before consuming the expected number of ${versions[context.profile.toolVersion].recordNoun}: ` +
    `timeout (${timeoutMs} ms) exceeded. You can use the --timeout option to increase the timeout.`;
  context.reportProblem?.({ kind: 'TooFewRecords', message: warning });
  context.out(warning);
  return undefined;
}

/** Returns the next record, undefined after the timeout, or the exit code after a signal. */
function* pollInRealTime(
  context: ToolCluster & ToolPace,
  consumer: ConsumerClient,
  timeoutMs: number,
): PausingWork<ConsumedRecord | number | undefined> {
  const { clock } = context.environment;
  context.waitsInRealTime = true;
  try {
    for (let untilMs: number | undefined; ; ) {
      const record = yield* consumer.poll(/* timeoutMs */ 0);
      if (record) return record;
      untilMs ??= clock.ownMs + timeoutMs;
      if (clock.ownMs >= untilMs) return undefined;
      const exitCode = yield {
        ms: Math.min(pollIntervalMs, untilMs - clock.ownMs),
        isWoken: () => context.hasChanged(),
      };
      if (exitCode !== undefined) return exitCode;
    }
  } finally {
    context.waitsInRealTime = false;
  }
}

/** @throws Thrown if the pattern is invalid */
function subscriptionOf({ topics }: ConsumerPerfTestOptions): Subscription {
  if ('name' in topics) return { kind: 'topics', topics: [topics.name] };
  const pattern = compileJavaPattern(topics.pattern);
  if (!pattern.ok) throw new Thrown(pattern.error);
  return { kind: 'pattern', matches: pattern.value.matches };
}
