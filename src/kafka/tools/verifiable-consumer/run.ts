import { toText } from '../../../base/bytes';
import { caughtSignal, untilDeadline } from '../../../base/deadline';
import { groupBy } from '../../../base/protocol/perTopic';
import { byTopicPartition, type TopicPartition } from '../../../base/protocol/topicPartition';
import { ConsumerClient } from '../../clients/consumer/consumerClient';
import { ConsumerFailure } from '../../clients/consumer/consumerFailure';
import type { ConsumedRecord } from '../../clients/consumer/fetcher';
import { type RebalanceListener, without } from '../../clients/consumer/groupCoordinatorClient';
import { failAsJvmDoes } from '../failures';
import { skipToGroupTimer } from '../groupTimer';
import { printLog } from '../output';
import { type PausingWork, runWithPauses } from '../pausingWork';
import { runCommand } from '../runCommand';
import { orThrow } from '../thrown';
import type { BasicContext, Tool, ToolCluster, ToolPace } from '../tool';
import { parseVerifiableConsumerOptions, type VerifiableConsumerOptions } from './options';
import { versions } from './versions';

/** Default of max.poll.records. */
const maxPollRecords = 500;
/** While the tool waits for records, it checks for them at least this often (wall time, ms). */
const pollIntervalMs = 1000;

/** kafka-verifiable-consumer (org.apache.kafka.tools.VerifiableConsumer): prints each action as a JSON event. */
export const verifiableConsumer: Tool<BasicContext & ToolPace> = (context) => {
  const parsed = parseVerifiableConsumerOptions(context.argv, context.profile, context.readFile);
  return runCommand(context, parsed, (options) => runWithPauses(context, consume(context, options)), failAsJvmDoes);
};

function* consume(context: BasicContext & ToolPace, options: VerifiableConsumerOptions): PausingWork<number> {
  const printEvent = (name: string, fields: object = {}) =>
    context.out(JSON.stringify({ timestamp: context.environment.clock.nowMs, name, ...fields }));
  const consumer = orThrow(
    ConsumerClient.create(context.environment, options.properties, { kind: 'topics', topics: [options.topic] }),
  );
  let assigned: readonly TopicPartition[] = [];
  const listener: RebalanceListener = {
    revoked: (partitions) => {
      assigned = without(assigned, partitions);
      printEvent('partitions_revoked', { partitions });
    },
    assigned: (partitions) => {
      assigned = [...assigned, ...partitions].sort(byTopicPartition);
      printEvent('partitions_assigned', { partitions });
    },
  };
  consumer.listener = listener;
  printEvent('startup_complete');
  let exitCode = 0;
  try {
    exitCode = yield* readRecords(context, consumer, options, printEvent);
  } catch (error) {
    const message = 'Error during processing, terminating consumer process: ';
    const logger = 'org.apache.kafka.tools.VerifiableConsumer';
    if (error instanceof ConsumerFailure) {
      context.reportProblem?.({ thrown: error.thrown });
      printLog(context, 'ERROR', message, logger, error.thrown);
    } else exitCode = caughtSignal(error);
  }
  const runShutdownHook = () => {
    if (versions[context.profile.toolVersion].printsShutdownRequested) printEvent('shutdown_requested');
  };
  const hasSignal = exitCode !== 0;
  if (hasSignal) runShutdownHook();
  if (assigned.length > 0) listener.revoked(assigned);
  // From now on, waiting moves the cluster's clock.
  context.waitsInRealTime = false;
  yield* untilDeadline(() => consumer.close());
  printEvent('shutdown_complete');
  if (!hasSignal) runShutdownHook();
  return exitCode;
}

/**
 * Reads until there are enough records or the user stops the tool. Records that arrive together are one event and are
 * committed together.
 */
function* readRecords(
  context: ToolCluster & ToolPace,
  consumer: ConsumerClient,
  { maxMessages, isVerbose, usesAutoCommit }: VerifiableConsumerOptions,
  printEvent: (name: string, fields: object) => void,
): PausingWork<number> {
  const { apiTimeoutMs } = consumer.settings;
  for (let count = 0; maxMessages < 0 || count < maxMessages; ) {
    const records: ConsumedRecord[] = [];
    while (records.length < maxPollRecords) {
      const timeoutMs = 0;
      const record = yield* consumer.poll(timeoutMs);
      if (!record) break;
      records.push(record);
    }
    if (records.length === 0) {
      if (yield* skipToGroupTimer(context)) continue;
      // Wait in real time, until another process changes the cluster. An exit code means that the user pressed Ctrl-C.
      context.waitsInRealTime = true;
      const exitCode = yield { ms: pollIntervalMs, isWoken: () => context.hasChanged() };
      if (exitCode !== undefined) return exitCode;
      continue;
    }
    // Records beyond --max-messages appear in the event's count, but are not committed.
    const byPartition = groupByPartition(records, maxMessages < 0 ? maxPollRecords : maxMessages - count);
    if (isVerbose) for (const record of byPartition.flat()) printEvent('record_data', recordFields(record));
    const partitions = byPartition.map((batch) => {
      const [{ topic, partition, offset: minOffset }, last] = [batch[0]!, batch.at(-1)!];
      return { topic, partition, count: batch.length, minOffset, maxOffset: last.offset };
    });
    count += byPartition.flat().length;
    printEvent('records_consumed', { count: records.length, partitions });
    if (usesAutoCommit) continue;
    const offsets = partitions.map(({ topic, partition, maxOffset }) => ({ topic, partition, offset: maxOffset + 1 }));
    const toCommit = offsets.map((offset) => ({ ...offset, leaderEpoch: -1 }));
    const commit = () => consumer.commitSync(toCommit);
    const { clock } = context.environment;
    const untilMs = clock.ownMs + (context.waitsInRealTime && !context.isClockManual ? apiTimeoutMs : 0);
    let outcome = yield* commit();
    while (outcome === 'retriable' && clock.ownMs < untilMs) {
      const exitCode = yield { ms: pollIntervalMs };
      if (exitCode !== undefined) return exitCode;
      outcome = yield* commit();
    }
    printEvent('offsets_committed', {
      offsets,
      error: consumer.commitErrorText(outcome, toCommit),
      success: outcome === 'committed',
    });
  }
  return 0;
}

/** Groups the records by partition, and keeps at most `maxCount` records in total. */
function groupByPartition(
  records: readonly ConsumedRecord[],
  maxCount: number,
): readonly (readonly ConsumedRecord[])[] {
  let remaining = maxCount;
  const all = groupBy(records, ({ topic, partition }) => `${topic}-${partition}`);
  return [...all.values()].flatMap((batch) => {
    const selected = batch.slice(0, remaining);
    remaining -= selected.length;
    return selected.length === 0 ? [] : [selected];
  });
}

function recordFields({ key, value, topic, partition, offset }: ConsumedRecord): object {
  const text = (bytes: Uint8Array | null) => bytes && toText(bytes);
  return { key: text(key), value: text(value), topic, partition, offset };
}
