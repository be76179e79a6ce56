import { type JavaException, stackTraceText, wrappedIn } from '../../../base/jvm/exception';
import type { IOException } from '../../../base/jvm/ioException';
import { awaited, type Waiting } from '../../../base/waiting';
import { ProducerClient, type ProducerRecord } from '../../clients/producer/producerClient';
import { failAsJvmDoes } from '../failures';
import { executionException } from '../futureCalls';
import { printLog } from '../output';
import { runCommand } from '../runCommand';
import { InputChunks, LineSplitter } from '../standardInput';
import { orThrow, Thrown } from '../thrown';
import type { ScriptInput, Tool, ToolCall, ToolCluster, ToolContext, ToolInput, ToolOutput, ToolPace } from '../tool';
import { lineReader, ReaderError } from './lineReader';
import { type ConsoleProducerOptions, parseConsoleProducerOptions } from './options';
import { versions } from './versions';

/** While records are unsent, the tool tries again after this real time, or as soon as the cluster changes. */
const pollMs = 100;
/** If all records are sent, the tool polls the producer again after this real time. New input ends the wait. */
const idleMs = 1000;
/**
 * With a simulated clock, a pipe counts as a file until it is quiet for this real time. So a script that keeps writing
 * gets the same batches and times in each run, however its bytes arrive.
 */
const quietPipeMs = 1000;

/** kafka-console-producer (kafka.tools.ConsoleProducer, org.apache.kafka.tools.ConsoleProducer in 4.x). */
export const consoleProducer: Tool = (context) =>
  runCommand(
    context,
    parseConsoleProducerOptions(context.argv, context.profile, context.readFile),
    (options) => produce(context, options),
    fail,
  );

/**
 * Prints an exception and returns the exit code. For an exception of joptsimple, it prints only the message. The real
 * tool does not catch a java.lang.Error, so the JVM prints that.
 */
function fail(context: ToolOutput, thrown: JavaException): number {
  if (thrown.exception.endsWith('Error')) return failAsJvmDoes(context, thrown);
  context.err(thrown.exception.startsWith('joptsimple.') ? String(thrown.message) : stackTraceText(thrown));
  return 1;
}

/**
 * Sends lines as they arrive. While more input may come, waiting takes real time, unless a script's clock decides.
 * After the end of the input, waiting moves the cluster's clock.
 */
function* produce(context: ToolContext, options: ConsoleProducerOptions): Waiting<number> {
  const producer = orThrow(ProducerClient.create(context.environment, options.producerProperties));
  const input = new InputChunks(context);
  const { closesInShutdownHook } = versions[context.profile.toolVersion];
  const unanswered = { count: 0 };
  try {
    let exitCode: number | undefined;
    try {
      exitCode = yield* sendLines(context, options, producer, input, unanswered);
    } finally {
      context.waitsInRealTime = false;
      context.noteWaitingRecords?.(false);
    }
    if (input.readError) throw new Thrown(readerException(context, input.readError));
    // The real tool closes the producer, which sends the remaining records. After Ctrl-C (`exitCode` is defined), this
    // happens only in releases that close the producer in a shutdown hook.
    if (exitCode === undefined || closesInShutdownHook) yield* producer.flush();
    return exitCode ?? 0;
  } catch (error) {
    const thrown =
      error instanceof ReaderError
        ? { exception: 'org.apache.kafka.common.KafkaException', message: error.message }
        : error instanceof Thrown && error.thrown;
    if (!thrown) throw error;
    if (error instanceof Thrown) unanswered.count = 0;
    const missingInLine = error instanceof ReaderError && error.missingInLine;
    context.reportProblem?.({ fatal: missingInLine ? { ...thrown, subject: { missingInLine } } : thrown });
    if (!closesInShutdownHook) yield* producer.flush();
    fail(context, thrown);
    if (closesInShutdownHook) yield* producer.flush();
    return 1;
  } finally {
    if (unanswered.count > 0)
      context.reportProblem?.({
        kind: 'RecordsNotDelivered',
        message: 'It was stopped before its records were written.',
        needsNoHint: true,
      });
  }
}

/** The records that the tool has read, and whose result it does not know yet. */
interface Unanswered {
  count: number;
}

/** Reads and sends lines until the input ends. Returns an exit code if the user stopped the tool. */
function* sendLines(
  context: ToolContext,
  options: ConsoleProducerOptions,
  producer: ProducerClient,
  input: InputChunks,
  unanswered: Unanswered,
): Waiting<number | undefined> {
  const { topic, sync, isLingerGiven, readerProperties } = options;
  const parseRecords = lineReader(readerProperties, versions[context.profile.toolVersion].readerMessageStyle);
  const splitter = new LineSplitter();
  const prompt = () => context.isTerminal && context.write('>');
  const send = function* (lines: Iterable<Uint8Array>): Waiting<number | undefined> {
    for (const record of parseRecords(lines)) {
      unanswered.count++;
      const exitCode = sync
        ? yield* sendAndWait(context, producer, { topic, ...record }, input)
        : yield* sendAsync(context, producer, { topic, ...record }, unanswered);
      if (exitCode !== undefined) return exitCode;
      if (sync) unanswered.count--;
      prompt();
    }
    return undefined;
  };
  prompt();
  yield* awaited(context.prepareToPoll());
  let isLikeFile = context.isClockManual && !context.isTerminal;
  // 'nothing' means that no input is available yet.
  let chunk = input.nextChunk();
  const mayGoOn = () => chunk === 'nothing' || input.peek() !== 'end';
  const script = isLikeFile && mayGoOn() ? context.beginScriptInput?.() : undefined;
  for (; ; chunk = input.nextChunk()) {
    if (chunk === 'end') return yield* send(splitter.end());
    if (script) {
      const exitCode =
        chunk === 'nothing' ? yield* waitInScript(script, producer, input, options) : yield* send(splitter.add(chunk));
      if (exitCode !== undefined) return exitCode;
      continue;
    }
    // After the end of the input, the producer may wait by moving the cluster's clock. Before that, it uses real time.
    // No read may come between 'nothing' and its wait, because a link would replay that wait as a quiet one.
    producer.isBlocking = isLikeFile || (chunk !== 'nothing' && input.peek() === 'end');
    context.waitsInRealTime = !producer.isBlocking;
    const exitCode =
      chunk === 'nothing'
        ? yield* waitForInput(context, producer, input, isLingerGiven, () => (isLikeFile = false))
        : yield* send(splitter.add(chunk));
    if (exitCode !== undefined) return exitCode;
  }
}

/** Like `waitForInput`, under a simulated clock. The records are sent before the clock moves, or after their linger. */
function* waitInScript(
  script: ScriptInput,
  producer: ProducerClient,
  input: InputChunks,
  { sync, isLingerGiven }: ConsoleProducerOptions,
): Waiting<number | undefined> {
  // Only the waits may read, because a link gives the input to the wait before its read.
  let hasInput = false;
  const look = () => (hasInput ||= input.peek() !== 'nothing');
  let exitCode = yield* awaited(script.waitForWriters(look));
  while (exitCode === undefined && !hasInput) {
    producer.isBlocking = sync;
    yield* producer.poll(isLingerGiven);
    exitCode = yield* script.wait(producer.timeUntilNextWorkMs, look);
  }
  return exitCode;
}

/**
 * Waits for more input, and meanwhile sends the unsent records. Returns an exit code if the user stopped the tool.
 * @param usesLinger true if the user has set linger.ms. Otherwise batches are sent without that delay
 * @param onQuiet is called if no input comes in time
 */
function* waitForInput(
  context: ToolInput & ToolPace,
  producer: ProducerClient,
  input: InputChunks,
  usesLinger: boolean,
  onQuiet: () => void,
): Waiting<number | undefined> {
  const hasInput = () => input.peek() !== 'nothing';
  let exitCode = yield* awaited(
    context.pause(context.isClockManual && !context.isTerminal ? quietPipeMs : 0, hasInput),
  );
  while (exitCode === undefined && !hasInput()) {
    onQuiet();
    producer.isBlocking = false;
    context.waitsInRealTime = true;
    const isDone = yield* pollOnce(context, producer, { usesLinger });
    exitCode = yield* awaited(
      context.pause(isDone ? idleMs : pollMs, () => hasInput() || (!isDone && context.hasChanged())),
    );
  }
  return exitCode;
}

/**
 * Tries to send the unsent records. Returns whether all are sent. With a simulated clock, it moves the clock by the
 * retry backoff, because nothing else would move it.
 */
function* pollOnce(
  context: ToolPace,
  producer: ProducerClient,
  { usesLinger }: { usesLinger: boolean },
): Waiting<boolean> {
  const isDone = yield* producer.poll(usesLinger);
  if (!context.isClockManual) return isDone;
  if (!isDone) yield* producer.waitForBackoff();
  context.noteWaitingRecords?.(!isDone);
  return isDone;
}

/** Sends a record and logs a failure. @throws Thrown if the record cannot be sent at all */
function* sendAsync(
  context: ToolOutput & ToolCluster,
  producer: ProducerClient,
  record: ProducerRecord,
  unanswered: Unanswered,
): Waiting<undefined> {
  const thrown = yield* producer.send(record, (failed) => {
    unanswered.count--;
    if (failed) logError(context, record, failed);
  });
  if (thrown) throw new Thrown(thrown);
}

/**
 * --sync: waits until the record is written. Returns an exit code if the user stopped the tool.
 * @throws Thrown if the write fails
 */
function* sendAndWait(
  context: ToolInput & ToolPace,
  producer: ProducerClient,
  record: ProducerRecord,
  input: InputChunks,
): Waiting<number | undefined> {
  let outcome: { readonly thrown: JavaException | undefined } | undefined;
  const rejected = yield* producer.send(record, (thrown) => (outcome = { thrown }));
  if (rejected) throw new Thrown(rejected);
  while (!outcome) {
    if (producer.isBlocking || input.peek() === 'end') yield* producer.flush();
    else if (!(yield* pollOnce(context, producer, { usesLinger: false }))) {
      const exitCode = yield* awaited(context.pause(pollMs, () => context.hasChanged()));
      if (exitCode !== undefined) return exitCode;
    }
  }
  if (outcome.thrown) throw new Thrown(executionException(outcome.thrown));
  return undefined;
}

/** The exception for an error while reading standard input. */
function readerException({ profile }: ToolCall, { message }: IOException): JavaException {
  const thrown = { exception: 'java.io.IOException', message };
  return versions[profile.toolVersion].wrapsReaderExceptions
    ? wrappedIn('org.apache.kafka.common.KafkaException', thrown)
    : thrown;
}

/** Logs a record that could not be sent (ErrorLoggingCallback). */
function logError(
  context: ToolOutput & ToolCluster,
  { topic, key, value }: ProducerRecord,
  thrown: JavaException,
): void {
  const size = (bytes: Uint8Array | null) => (bytes === null ? 'null' : `${bytes.length} bytes`);
  const sizes = `key: ${size(key)}, value: ${size(value)}`;
  const message = `Error when sending message to topic ${topic} with ${sizes} with error:`;
  context.reportProblem?.({ thrown });
  printLog(context, 'ERROR', message, 'org.apache.kafka.clients.producer.internals.ErrorLoggingCallback', thrown);
}
