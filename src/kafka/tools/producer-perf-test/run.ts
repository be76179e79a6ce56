import { toBytes } from '../../../base/bytes';
import { illegalArgument, type JavaException, stackTraceText } from '../../../base/jvm/exception';
import { makeValue, nextState } from '../../../base/loadValues';
import type { Waiting } from '../../../base/waiting';
import { readText } from '../../clients/configDef';
import { initialMetrics, type MetricGroup, metricLines, nodeMetricGroups } from '../../clients/metrics/metricLines';
import { producerMetrics, producerTopicMetrics } from '../../clients/metrics/versions';
import { ProducerClient } from '../../clients/producer/producerClient';
import { TransactionalProducer } from '../../clients/producer/transactionalProducer';
import type { ToolVersion } from '../../parsing/toolVersion';
import { failAsJvmDoes } from '../failures';
import { printLines } from '../output';
import {
  asLoad,
  canBeStopped,
  choosePacing,
  finishSecond,
  PacedLoad,
  recordsAtRateZero,
  waitForSignal,
} from '../pacedLoad';
import { runCommand } from '../runCommand';
import { orThrow, Thrown } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolOutput, ToolPace } from '../tool';
import { checkLimits, growthCheck, limitsOf } from './limits';
import { type ProducerPerfTestOptions, parseProducerPerfTestOptions } from './options';
import { PerfStats } from './stats';
import { versions } from './versions';

const recordsPerReport = 64;
const maxJavaArrayLength = 2147483645;
/** About the largest record that fits into the real tool's heap of 512 MB. */
const maxRecordBytesInHeap = 500_000_000;
/** The default of socket.request.max.bytes. */
const maxRequestBytes = 104857600;

/**
 * kafka-producer-perf-test (org.apache.kafka.tools.ProducerPerformance). Sending takes no simulated time, unless a
 * fault delays the network. With --throughput the tool waits in real time, or moves a simulated clock.
 */
export const producerPerfTest: Tool<BasicContext & ToolPace> = (context) =>
  runCommand(
    context,
    parseProducerPerfTestOptions(context.argv, context.profile, context.readFile),
    (options) => runTest(context, options),
    failAsJvmDoes,
  );

function* runTest(context: BasicContext & ToolPace, options: ProducerPerfTestOptions): Waiting<number> {
  const plannedMs = (1000 * options.numRecords) / options.throughput;
  const pacing =
    options.throughput > 0 ? yield* choosePacing(context, options.producerProperties, plannedMs) : undefined;
  const { payloadOf, meanBytes } = readPayloads(context, options);
  const limits = limitsOf(context, options);
  // A record larger than the heap needs no limit: the run fails before it writes (see `allocationError`).
  if (!canBeStopped(pacing) && meanBytes <= maxRecordBytesInHeap) checkLimits(options, meanBytes, limits);
  const properties = new Map(options.producerProperties);
  if (options.transactionDurationMs !== undefined && !properties.has('transactional.id'))
    properties.set('transactional.id', `performance-producer-${context.environment.clock.nowMs}`);
  const startMs = context.environment.clock.nowMs;
  const producer = orThrow(ProducerClient.create(context.environment, properties));
  const transactions =
    options.transactionDurationMs === undefined
      ? undefined
      : new TransactionalProducer(producer, readText(properties, 'transactional.id')!);
  if (transactions) throwIf(yield* transactions.init());
  throwIf(allocationError(options) ?? statisticsError(options.numRecords));
  const load = pacing && (yield* PacedLoad.start(context, producer, options.throughput, pacing));
  if (load) load.limits = limits;
  const writer = { producer, transactions, load };
  try {
    const exitCode = yield* asLoad(context, options.throughput, load !== undefined, () =>
      sendRecords(context, options, writer, payloadOf),
    );
    if (exitCode !== undefined) return exitCode;
  } finally {
    load?.endProtection();
  }
  if (!options.printsMetrics) return 0;
  const client = { id: producer.settings.clientId, startMs, profile: context.profile };
  printLines(context, metricLines(client, producerMetricGroups(producer, options, context.profile.toolVersion)));
  return 0;
}

/** The producer's metrics. The record count and the buffer's size are set. The others keep their initial values. */
function producerMetricGroups(
  { metadata, settings: { bufferMemory } }: ProducerClient,
  { topic, numRecords }: ProducerPerfTestOptions,
  version: ToolVersion,
): readonly MetricGroup[] {
  const sent = { 'record-send-total': numRecords };
  const buffer = { 'buffer-total-bytes': bufferMemory, 'buffer-available-bytes': bufferMemory };
  return [
    { group: 'producer-metrics', values: { ...initialMetrics(producerMetrics, version), ...sent, ...buffer } },
    {
      group: 'producer-topic-metrics',
      tags: `topic=${topic}`,
      values: { ...initialMetrics(producerTopicMetrics), ...sent },
    },
    ...nodeMetricGroups('producer-node-metrics', metadata.cluster.nodeIds),
  ];
}

function throwIf(thrown: JavaException | undefined): void {
  if (thrown) throw new Thrown(thrown);
}

/** The exception if the JVM cannot create the array for a record. */
function allocationError({ payload }: ProducerPerfTestOptions): JavaException | undefined {
  const bytes = payload.kind === 'size' ? payload.bytes : 0;
  if (bytes < 0) return { exception: 'java.lang.NegativeArraySizeException', message: String(bytes) };
  if (bytes <= maxRecordBytesInHeap) return undefined;
  const message = bytes > maxJavaArrayLength ? 'Requested array size exceeds VM limit' : 'Java heap space';
  return { exception: 'java.lang.OutOfMemoryError', message };
}

/**
 * The exception that the real tool's statistics code throws if --num-records is 0 or negative. Releases after 3.9
 * refuse such a value when they parse the options.
 */
function statisticsError(numRecords: number): JavaException | undefined {
  if (numRecords > 0) return undefined;
  if (numRecords === 0) return { exception: 'java.lang.ArithmeticException', message: '/ by zero' };
  return numRecords === -1
    ? { exception: 'java.lang.ArrayIndexOutOfBoundsException', message: 'Index 0 out of bounds for length 0' }
    : { exception: 'java.lang.NegativeArraySizeException', message: String((numRecords + 1) | 0) };
}

interface Writer {
  readonly producer: ProducerClient;
  readonly transactions: TransactionalProducer | undefined;
  readonly load: PacedLoad | undefined;
}

/**
 * Returns an exit code after a signal. The real tool has no shutdown hook. So it then prints no total, and its unsent
 * records are gone.
 */
function* sendRecords(
  context: BasicContext & ToolPace,
  options: ProducerPerfTestOptions,
  { producer, transactions, load }: Writer,
  payloadOf: (index: number) => Uint8Array,
): Waiting<number | undefined> {
  const { clock } = context.environment;
  const { throughput, numRecords, transactionDurationMs = 0 } = options;
  const stats = new PerfStats(clock.ownMs, options.reportingIntervalMs);
  const steadyStats =
    options.warmupRecords > 0 ? new PerfStats(clock.ownMs, options.reportingIntervalMs, ' steady state') : undefined;
  let transactionStartMs = clock.ownMs;
  let uncommittedCount = 0;
  const keyOf = keyGenerator(options);
  const reportInterval = () => {
    const report = stats.intervalLine(clock.ownMs);
    if (report !== undefined) context.out(report);
  };
  const checkGrowth = growthCheck(context);
  context.groupWrites?.(!load && throughput !== 0);
  try {
    for (let index = 0; index < numRecords; index++) {
      const payload = payloadOf(index);
      checkGrowth(index, payload.length);
      if (!load && index % recordsPerReport === 0) context.reportProgress?.(index, numRecords);
      if (load && !(yield* load.waitToSend(options.topic, payload.length))) return load.exitCode;
      if (transactions && uncommittedCount === 0) {
        transactionStartMs = clock.ownMs;
        load?.beginTransaction();
      }
      const sentMs = clock.ownMs;
      const onCompletion = (thrown: JavaException | undefined) => {
        if (thrown) {
          context.reportProblem?.({ thrown });
          context.err(stackTraceText(thrown));
        }
        if (thrown && !versions[context.profile.toolVersion].countsFailures) return;
        stats.addRecord(payload.length, clock.ownMs - sentMs);
        if (index >= options.warmupRecords) steadyStats?.addRecord(payload.length, clock.ownMs - sentMs);
        if (load) reportInterval();
      };
      throwIf(yield* producer.send({ topic: options.topic, key: keyOf(index), value: payload }, onCompletion));
      uncommittedCount++;
      if (transactions && clock.ownMs - transactionStartMs >= transactionDurationMs) {
        if (load && !(yield* load.flush())) return load.exitCode;
        load?.endProtection();
        throwIf(yield* transactions.end('commit'));
        uncommittedCount = 0;
      }
      if (throughput === 0 && index + 1 === recordsAtRateZero) return yield* waitForSignal(context, producer);
      // After every `throughput` records, wait until one second has passed since the last of them was sent. If
      // `throughput` is below 1, wait for 1 / `throughput` seconds after every record.
      if (!load && throughput > 0 && (index + 1) % Math.max(1, Math.round(throughput)) === 0) {
        yield* finishSecond(producer, () => sentMs + Math.round(1000 / Math.min(1, throughput)));
        reportInterval();
      }
    }
  } finally {
    context.groupWrites?.(false);
  }
  if (load) yield* load.end();
  if (load?.exitCode !== undefined) return load.exitCode;
  load?.endProtection();
  if (transactions && uncommittedCount > 0) throwIf(yield* transactions.end('commit'));
  yield* producer.flush();
  context.out(stats.totalLine(clock.ownMs, versions[context.profile.toolVersion].rateDecimals));
  if (steadyStats) context.out(steadyStats.totalLine(clock.ownMs, versions[context.profile.toolVersion].rateDecimals));
  return undefined;
}

function keyGenerator({ keys, randomSeed }: ProducerPerfTestOptions): (index: number) => Uint8Array | null {
  if (!keys) return () => null;
  const next = randomGenerator(randomSeed);
  return (index) => toBytes(String((keys.isRandom ? next() : index) % keys.range));
}

interface Payloads {
  readonly payloadOf: (index: number) => Uint8Array;
  readonly meanBytes: number;
}

/** The payloads of the records: random capital letters, parts of a file, or the record's number. */
function readPayloads(
  context: ToolCall & ToolOutput,
  { payload, numRecords, randomSeed }: ProducerPerfTestOptions,
): Payloads {
  switch (payload.kind) {
    case 'monotonic':
      return { payloadOf: (index) => toBytes(String(index)), meanBytes: String(numRecords).length };
    case 'size':
      return { payloadOf: randomLetters(payload.bytes, randomSeed), meanBytes: payload.bytes };
    case 'file': {
      context.out(`Reading payloads from: ${payload.path}`);
      const text = context.readFile(payload.path);
      if (!text) throw new Thrown(illegalArgument('File does not exist or empty file provided.'));
      const pieces = text.split(payload.delimiter);
      while (pieces.at(-1) === '') pieces.pop();
      context.out(`Number of ${versions[context.profile.toolVersion].recordNoun} read: ${pieces.length}`);
      const payloads = pieces.map((piece) => toBytes(piece));
      const next = randomGenerator(randomSeed);
      const meanBytes = payloads.reduce((sum, { length }) => sum + length, 0) / Math.max(1, payloads.length);
      return { payloadOf: () => payloads[next() % payloads.length]!, meanBytes };
    }
  }
}

function randomLetters(bytes: number, seed = 0): () => Uint8Array {
  let state = seed | 0;
  let tooLarge: Uint8Array | undefined;
  return () => {
    // A broker refuses a record of this size, so its content is never visible.
    if (bytes > maxRequestBytes) tooLarge ??= new Uint8Array(bytes);
    if (tooLarge) return tooLarge;
    const { letters, lastState } = makeValue(bytes, state);
    state = lastState;
    return letters;
  };
}

/** Its default seed is fixed, as in the real tool. */
function randomGenerator(seed = 0): () => number {
  let state = seed | 0;
  return () => {
    state = nextState(state);
    return state >>> 8;
  };
}
