import { caughtSignal, untilDeadline } from '../../../base/deadline';
import type { JavaException } from '../../../base/jvm/exception';
import { compileJavaPattern } from '../../../base/jvm/pattern';
import type { Subscription } from '../../../base/protocol/clientNeeds';
import { readText } from '../../clients/configDef';
import { ConsumerClient } from '../../clients/consumer/consumerClient';
import { ConsumerFailure } from '../../clients/consumer/consumerFailure';
import type { ConsumedRecord } from '../../clients/consumer/fetcher';
import { failAsJvmDoes } from '../failures';
import { skipToGroupTimer } from '../groupTimer';
import { classLoadingException } from '../namedClass';
import { printLog } from '../output';
import { type PausingWork, runWithPauses } from '../pausingWork';
import { pollOfOldLink } from '../pollOfOldLink';
import { runCommand } from '../runCommand';
import { orThrow, Thrown } from '../thrown';
import type { BasicContext, Tool, ToolContext, ToolOutput } from '../tool';
import { deserializerInterface, UnprintableRecord } from './deserializers';
import { type Formatter, formatterNamed } from './formatter';
import { type ConsoleConsumerOptions, parseConsoleConsumerOptions } from './options';
import { versions } from './versions';

/** A consumer that waits in real time wakes up at least this often, because it also has to commit. */
const pollIntervalMs = 1000;
/** Such a consumer checks after this many records whether the user has stopped it. */
const recordsPerStopCheck = 1000;
/** The value of --max-messages that means "no limit". */
const unlimited = -1;

const protocolHint =
  'The consumer rebalance protocol (KIP-848) is production-ready! Set group.protocol=consumer to try it out. See ' +
  'https://kafka.apache.org/documentation/#consumer_rebalance_protocol';

/** kafka-console-consumer (kafka.tools.ConsoleConsumer in 2.8, later in org.apache.kafka.tools.consumer). */
export const consoleConsumer: Tool = (context) =>
  runCommand(
    context,
    parseConsoleConsumerOptions(context.argv, context.profile, context.readFile),
    (options) => runWithPauses(context, run(context, options)),
    (_, thrown, thrownIn) => {
      if (thrownIn === 'options') return failAsJvmDoes(context, thrown);
      logError(context, 'Unknown error when running consumer: ', thrown);
      return 1;
    },
  );

function* run(context: ToolContext, options: ConsoleConsumerOptions): PausingWork<number> {
  const { toolVersion } = context.profile;
  const format = formatterNamed(options.formatter, options.formatterProperties, toolVersion, (className) =>
    logError(
      context,
      `Unable to instantiate a deserializer from ${className}`,
      classLoadingException(className, deserializerInterface),
      'org.apache.kafka.tools.consumer.DefaultMessageFormatter',
    ),
  );
  const pattern = compileJavaPattern((options.include.ok ? options.include.value : '') ?? '');
  const matches = pattern.ok ? pattern.value.matches : () => false;
  const consumer = orThrow(
    ConsumerClient.create(context.environment, options.consumerProperties, subscriptionOf(options, matches)),
  );
  if (
    versions[toolVersion].printsProtocolHint &&
    options.partition === undefined &&
    (readText(options.consumerProperties, 'group.protocol') ?? 'classic').toLowerCase() === 'classic'
  )
    context.err(protocolHint);
  // The tool checks the pattern only after it has created the consumer.
  if (orThrow(options.topic) === undefined) {
    orThrow(options.include);
    orThrow(pattern);
  }
  let result: ConsumeResult = { count: 0, exitCode: 0 };
  if (options.maxMessages.ok) result = yield* consume(context, consumer, options, options.maxMessages.value, format);
  // Go back to the first record that was fetched but not consumed, so that `close` does not commit its offset.
  consumer.seekToUnconsumed();
  context.waitsInRealTime = false;
  yield* untilDeadline(() => consumer.close());
  context.err(`Processed a total of ${result.count} messages`);
  const thrown = options.maxMessages.ok ? result.thrown : options.maxMessages.error;
  if (thrown) throw new Thrown(thrown);
  if (options.enableSystestEvents) context.out('shutdown_complete');
  return result.exitCode;
}

interface ConsumeResult {
  /** The number of consumed records, including those that could not be printed. */
  readonly count: number;
  readonly exitCode: number;
  /** The exception for a record that could not be printed. */
  readonly thrown?: JavaException;
}

/** Prints records until the limit is reached, no record arrives in time, an error occurs, or the user stops it. */
function* consume(
  context: ToolContext,
  consumer: ConsumerClient,
  { timeoutMs, skipsUnprintable }: ConsoleConsumerOptions,
  maxMessages: number,
  format: Formatter,
): PausingWork<ConsumeResult> {
  const { clock } = context.environment;
  // A person may write the records in another terminal.
  if (timeoutMs) context.useRealTime();
  const isLive = !!timeoutMs && context.isTerminal && context.beginPacing(/* needsEvenRate */ false) === 'real-time';
  const isOldLink = !!timeoutMs && !isLive && context.replaysScriptPauses();
  const pollMs = isLive ? 0 : (timeoutMs ?? 0);
  let idleSinceMs = clock.ownMs;
  const leftMs = () => idleSinceMs + (timeoutMs ?? Number.POSITIVE_INFINITY) - clock.ownMs;
  let count = 0;
  while (maxMessages === unlimited || count < maxMessages) {
    let record: ConsumedRecord | number | undefined;
    try {
      // With a timeout of 0 the tool does not fetch anything.
      if (timeoutMs !== 0)
        record = isOldLink
          ? yield* pollOfOldLink(context, consumer, timeoutMs!)
          : yield* consumer.poll(pollMs, context.isWaitPointless);
      if (!record && timeoutMs === undefined && (yield* skipToGroupTimer(context))) continue;
    } catch (error) {
      if (!(error instanceof ConsumerFailure)) return { count, exitCode: caughtSignal(error) };
      logError(context, 'Error processing message, terminating consumer process: ', error.thrown);
      return { count, exitCode: 0 };
    }
    if (typeof record === 'number') return { count, exitCode: record };
    let exitCode: number | undefined;
    if (record) {
      count++;
      idleSinceMs = clock.ownMs;
      const thrown = print(context, record, format);
      if (thrown && !skipsUnprintable) return { count, exitCode: 1, thrown };
      if (thrown) logError(context, 'Error processing message, skipping this message: ', thrown);
      if (count % recordsPerStopCheck === 0 && pollMs === 0) exitCode = yield { ms: 0 };
    } else if (isLive ? leftMs() <= 0 : timeoutMs !== undefined) {
      // This is the usual end with --timeout-ms, so the tool has done its job.
      const { logger } = versions[context.profile.toolVersion];
      printLog(context, 'ERROR', 'Error processing message, terminating consumer process: ', logger, {
        exception: 'org.apache.kafka.common.errors.TimeoutException',
        message: null,
      });
      return { count, exitCode: 0 };
    } else {
      // Wait until another process changes the cluster.
      context.waitsInRealTime = true;
      exitCode = yield { ms: Math.min(pollIntervalMs, leftMs()), isWoken: () => context.hasChanged() };
    }
    if (exitCode !== undefined) return { count, exitCode };
    const hasOutputFailed = context.checkError();
    if (hasOutputFailed) {
      context.err('Unable to write to standard out, closing consumer.');
      return { count, exitCode: 0 };
    }
  }
  return { count, exitCode: 0 };
}

/** Prints a record. If a field cannot be formatted, prints the part before it and returns the exception. */
function print(context: ToolOutput, record: ConsumedRecord, format: Formatter): JavaException | undefined {
  try {
    context.writeBytes(format(record));
    return undefined;
  } catch (error) {
    if (!(error instanceof UnprintableRecord)) throw error;
    context.writeBytes(error.printed);
    return error.thrown;
  }
}

function subscriptionOf(
  { topic, partition, offset }: ConsoleConsumerOptions,
  matches: (topic: string) => boolean,
): Subscription {
  const name = topic.ok ? topic.value : undefined;
  if (name === undefined) return { kind: 'pattern', matches };
  return partition === undefined
    ? { kind: 'topics', topics: [name] }
    : { kind: 'partition', topic: name, partition, offset };
}

function logError(
  context: BasicContext,
  message: string,
  thrown: JavaException,
  logger = versions[context.profile.toolVersion].logger,
): void {
  context.reportProblem?.({ thrown });
  printLog(context, 'ERROR', message, logger, thrown);
}
