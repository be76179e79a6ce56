import { toBytes } from '../../../base/bytes';
import { untilDeadline } from '../../../base/deadline';
import type { JavaException } from '../../../base/jvm/exception';
import { LimitReached } from '../../../base/jvm/limit';
import { javaDoubleText } from '../../../base/jvm/numbers';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import type { Waiting } from '../../../base/waiting';
import { spendWork, workUnitsPer } from '../../../base/workBudget';
import { ProducerClient } from '../../clients/producer/producerClient';
import type { RecordMetadata } from '../../clients/producer/readyBatch';
import type { ArgparseTool } from '../../parsing/argparseTool';
import type { Properties } from '../../parsing/keyValues';
import { failAsJvmDoes } from '../failures';
import { parseOrShowHelp, readVerifiableClientConfig } from '../optionChecks';
import {
  asLoad,
  canBeStopped,
  choosePacing,
  finishSecond,
  loadLimits,
  PacedLoad,
  recordsAtRateZero,
  waitForSignal,
} from '../pacedLoad';
import { runCommand } from '../runCommand';
import { orThrow } from '../thrown';
import type { BasicContext, Tool, ToolCluster, ToolOutput, ToolPace } from '../tool';
import { versions } from './versions';

/** The records per second of an endless run without a rate. At full speed, it would reach its limit in seconds. */
const endlessThroughput = 1000;

interface VerifiableProducerOptions {
  readonly topic: string;
  /** A negative number means no limit. */
  readonly maxMessages: number;
  /** Records per second. A negative number means no limit. */
  readonly throughput: number;
  /** With the prefix 7, the values are "7.0", "7.1" and so on. */
  readonly valuePrefix: number | undefined;
  /**
   * The number of different keys. The keys count from 0 and then start again. With 0 or less, they never start again.
   * Undefined means no keys.
   */
  readonly repeatingKeys: number | undefined;
  /** The timestamp of the first record, ms; -1 for the current time. */
  readonly createTimeMs: number;
  readonly properties: Properties;
}

/**
 * kafka-verifiable-producer (org.apache.kafka.tools.VerifiableProducer): writes 0, 1, 2 and so on, and prints an event
 * in JSON for each record.
 */
export const verifiableProducer: Tool<BasicContext & ToolPace> = (context) => {
  const { parser, hasNewOptionNames } = versions[context.profile.toolVersion];
  const tool: ArgparseTool<VerifiableProducerOptions> = {
    prog: 'verifiable-producer',
    parser,
    exitCodeAfterHelp: 0,
    read: (line) => {
      const oldOptionName = 'producer.config';
      const fileProperties = readVerifiableClientConfig(line, context.readFile, oldOptionName, hasNewOptionNames);
      const servers = line.text('bootstrap-server') ?? line.text('broker-list')!;
      return {
        topic: line.text('topic')!,
        maxMessages: line.number('max-messages')!,
        throughput: line.number('throughput')!,
        valuePrefix: line.number('value-prefix'),
        repeatingKeys: line.number('repeating-keys'),
        createTimeMs: line.number('message-create-time')!,
        properties: new Map([
          ['bootstrap.servers', servers],
          ['acks', line.text('acks')!],
          ['retries', '0'],
          ...fileProperties,
        ]),
      };
    },
  };
  const parsed = parseOrShowHelp(context.argv, tool);
  return runCommand(context, parsed, (options) => produce(context, options), failAsJvmDoes);
};

function* produce(context: ToolOutput & ToolCluster & ToolPace, options: VerifiableProducerOptions): Waiting<number> {
  const { throughput, topic } = options;
  const stalls = throughput === 0 && (options.maxMessages < 0 || options.maxMessages >= recordsAtRateZero);
  const maxMessages = stalls ? recordsAtRateZero : options.maxMessages;
  const isEndless = maxMessages < 0 || maxMessages > loadLimits.records;
  const plannedMs = isEndless ? Number.POSITIVE_INFINITY : (1000 * maxMessages) / throughput;
  const pacing = throughput > 0 || isEndless ? yield* choosePacing(context, options.properties, plannedMs) : undefined;
  if (isEndless && !canBeStopped(pacing))
    throw new TranslatedCommandError([
      'A simulated producer cannot run forever. Set --max-messages to at most 1,000,000.',
    ]);
  if (!canBeStopped(pacing)) spendWork(maxMessages * workUnitsPer.record);
  const { clock } = context.environment;
  const printEvent = (name: string, fields: object = {}) => {
    context.out(JSON.stringify({ timestamp: clock.nowMs, name, ...fields }));
  };
  const producer = orThrow(ProducerClient.create(context.environment, options.properties));
  const load =
    pacing && (yield* PacedLoad.start(context, producer, throughput > 0 ? throughput : endlessThroughput, pacing));
  const startMs = clock.ownMs;
  let sent = 0;
  let acked = 0;
  let timestampMs = options.createTimeMs === -1 ? undefined : options.createTimeMs;
  // After a signal, the real tool's shutdown hook does this.
  const shutDown = function* () {
    yield* untilDeadline(() => producer.flush());
    printEvent('shutdown_complete');
    const average = (1000 * acked) / Math.max(1, clock.ownMs - startMs);
    const counts = `"sent":${sent},"acked":${acked},"target_throughput":${throughput}`;
    const head = `"timestamp":${clock.nowMs},"name":"tool_data"`;
    context.out(`{${head},${counts},"avg_throughput":${javaDoubleText(average)}}`);
  };
  const waitToSend = function* (load: PacedLoad, bytes: number) {
    try {
      return yield* load.waitToSend(topic, bytes);
    } catch (error) {
      if (error instanceof LimitReached && load.isAtLimit) yield* shutDown();
      throw error;
    }
  };
  const sendRecords = function* () {
    for (; sent !== maxMessages; sent++) {
      const { key, value } = recordAt(options, sent);
      if (load && !(yield* waitToSend(load, value.length))) break;
      const onCompletion = (thrown: JavaException | undefined, metadata?: RecordMetadata) => {
        if (thrown) {
          context.reportProblem?.({ thrown });
          return printEvent('producer_send_error', failedFields(topic, key, value, thrown));
        }
        acked++;
        printEvent('producer_send_success', {
          key,
          value,
          offset: metadata?.offset ?? -1,
          topic,
          partition: metadata?.partition,
        });
      };
      const record = { topic, key: key === null ? null : toBytes(key), value: toBytes(value), timestampMs };
      const rejected = yield* producer.send(record, onCompletion);
      if (rejected) onCompletion(rejected);
      // As in the real tool, the timestamp grows by the time since the start, not by the time since the last record.
      if (timestampMs !== undefined) timestampMs += clock.ownMs - startMs;
      // After every `throughput` records, move the clock by one second.
      if (!load && throughput > 0 && (sent + 1) % throughput === 0)
        yield* finishSecond(producer, (nowMs) => nowMs + 1000);
    }
    if (load) yield* load.end();
    return stalls ? yield* waitForSignal(context, producer) : load?.exitCode;
  };
  printEvent('startup_complete');
  const exitCode = yield* asLoad(context, throughput, load !== undefined, () => untilDeadline(sendRecords));
  yield* shutDown();
  return exitCode ?? 0;
}

function recordAt({ valuePrefix, repeatingKeys }: VerifiableProducerOptions, index: number) {
  return {
    key: repeatingKeys === undefined ? null : String(repeatingKeys > 0 ? index % repeatingKeys : index),
    value: valuePrefix === undefined ? String(index) : `${valuePrefix}.${index}`,
  };
}

function failedFields(topic: string, key: string | null, value: string, { exception, message }: JavaException): object {
  return { topic, key, value, exception: `class ${exception}`, message };
}
