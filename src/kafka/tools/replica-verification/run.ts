import { javaTopicPartitionOrder } from '../../../base/jvm/hashOrder';
import { simpleDateFormat } from '../../../base/jvm/simpleDateFormat';
import { topicFilter } from '../../../base/jvm/topicFilter';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { describeReplicaLogDirs } from '../../clients/admin/logDirs';
import { listOffsets } from '../../clients/admin/records';
import { describeTopics, listTopics } from '../../clients/admin/topics';
import type { AdminClient } from '../../clients/adminClient';
import { CallFailed } from '../../clients/callFailures';
import { openAdmin } from '../adminSession';
import { runtimeException } from '../javaExceptions';
import { printLog } from '../output';
import { pauseForInterval } from '../pausingWork';
import { runCommand } from '../runCommand';
import { orThrow, Thrown } from '../thrown';
import type { BasicContext, Tool, ToolPace } from '../tool';
import { parseReplicaVerificationOptions, type ReplicaVerificationOptions } from './options';
import { versions } from './versions';

interface PartitionReplicas extends TopicPartition {
  readonly replicas: readonly number[];
}

/**
 * kafka-replica-verification (org.apache.kafka.tools.ReplicaVerificationTool; in 2.8 its package is kafka.tools). It
 * reports the largest lag of the replicas at regular intervals, until the user stops it.
 */
export const replicaVerification: Tool<BasicContext & ToolPace> = (context) => {
  const { isDeprecated } = versions[context.profile.toolVersion];
  if (isDeprecated) log(context, 'WARN', 'This tool is deprecated and may be removed in a future major release.');
  const parsed = parseReplicaVerificationOptions(context.argv, context.profile);
  return runCommand(context, parsed, (options) => verify(context, options));
};

function* verify(context: BasicContext & ToolPace, options: ReplicaVerificationOptions): Waiting<number> {
  const { topicsOptionName, startMessageEnd: finalPunctuation } = versions[context.profile.toolVersion];
  const admin = openAdmin(context, options.bootstrapServer, /* propertiesFile */ undefined);
  const partitions = javaTopicPartitionOrder(yield* partitionsOf(admin, options.topics));
  if (partitions.length === 0) {
    const reason = 'if specified, is either filtering out all topics or there is no topic.';
    log(context, 'ERROR', `No topics found. [${topicsOptionName}] ${reason}`);
    return 1;
  }
  const format = orThrow(simpleDateFormat('yyyy-MM-dd HH:mm:ss,SSS'));
  const now = () => format(context.environment.clock.nowMs);
  context.out(`${now()}: verification process is started${finalPunctuation}`);
  context.waitsInRealTime = true;
  for (;;) {
    context.noteRealInterval?.();
    const exitCode = yield* pauseForInterval(context, options.reportIntervalMs);
    if (exitCode !== undefined) return exitCode;
    const maxLag = yield* findMaxLag(admin, partitions);
    if (maxLag)
      context.out(
        `${now()}: max lag is ${maxLag.lag} for partition ${maxLag.topic}-${maxLag.partition} at offset ` +
          `${maxLag.offset} among ${partitions.length} partitions`,
      );
  }
}

function* partitionsOf(admin: AdminClient, pattern: string): Waiting<readonly PartitionReplicas[]> {
  const filter = topicFilter(pattern);
  if (!filter.ok) throw new Thrown(runtimeException(`${pattern} is an invalid regex`));
  const names = (yield* listTopics(admin)).flatMap(({ name }) => (filter.value.matches(name) ? [name] : []));
  return yield* describeTopics(admin, names, (topics) =>
    Array.from(topics).flatMap(({ name, partitions }) =>
      partitions.map(({ partition, replicas }) => ({
        topic: name,
        partition,
        replicas: replicas.split(',').map(Number),
      })),
    ),
  );
}

/**
 * The first partition with the largest lag. `offset` is the leader's latest offset minus that lag. Undefined if a
 * broker does not answer DescribeLogDirs. The tool then skips this report.
 */
function* findMaxLag(admin: AdminClient, partitions: readonly PartitionReplicas[]) {
  const lags = new Map<string, number>();
  try {
    for (const nodeId of new Set(partitions.flatMap(({ replicas }) => replicas)))
      for (const { replicas } of yield* describeReplicaLogDirs(admin, nodeId, partitions))
        for (const { topic, partition, offsetLag } of replicas) {
          const name = `${topic}-${partition}`;
          lags.set(name, Math.max(offsetLag, lags.get(name) ?? 0));
        }
  } catch (error) {
    if (error instanceof CallFailed) return undefined;
    throw error;
  }
  const ends = yield* listOffsets(
    admin,
    partitions.map(({ topic, partition }) => ({ topic, partition, at: 'latest' })),
  );
  let largest: (TopicPartition & { readonly lag: number; readonly offset: number }) | undefined;
  for (const { topic, partition, offset } of ends) {
    const lag = lags.get(`${topic}-${partition}`) ?? 0;
    if (!largest || lag > largest.lag) largest = { topic, partition, lag, offset: offset - lag };
  }
  return largest;
}

function log(context: BasicContext, level: 'WARN' | 'ERROR', message: string): void {
  printLog(context, level, message, versions[context.profile.toolVersion].logger);
}
