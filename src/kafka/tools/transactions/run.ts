import type { JavaException } from '../../../base/jvm/exception';
import { javaIntHashSetOrder } from '../../../base/jvm/hashOrder';
import { compileJavaPattern } from '../../../base/jvm/pattern';
import { failure, isFailure } from '../../../base/protocol/errors';
import type { Waiting } from '../../../base/waiting';
import { resultOrFailure } from '../../clients/admin/outcomes';
import {
  abortTransaction,
  describeTransaction,
  fenceProducer,
  listTransactions,
  describeProducers as requestProducers,
} from '../../clients/admin/transactions';
import { openAdmin, type Session } from '../adminSession';
import { failAsJvmDoes, failUncaught } from '../failures';
import { inHashMapOrder } from '../hashMapOrder';
import { prettyTable, printLines } from '../output';
import { runCommand } from '../runCommand';
import { exitError, outsideTryBlock, type ThrownIn } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolOutput } from '../tool';
import { hangingTransactions, minuteMs } from './hanging';
import { type CommandOf, parseTransactionsOptions, type TransactionsOptions } from './options';
import { requestFailed } from './requestFailed';

/** The transaction timeout that forceTerminateTransaction sends when it fences a producer. */
const transactionTimeoutMs = 60_000;

/** kafka-transactions (org.apache.kafka.tools.TransactionsCommand), since 3.0. */
export const transactions: Tool<BasicContext> = (context) =>
  runCommand(
    context,
    parseTransactionsOptions(context.argv, context.profile),
    function* (options) {
      const admin = outsideTryBlock(() => openAdmin(context, options.bootstrapServer, options.commandConfig));
      yield* runAction({ context, admin }, options);
    },
    fail,
  );

/** Prints an error (TransactionsCommand.printErrorAndExit). `options` is undefined if their parsing failed. */
function fail(
  context: ToolCall & ToolOutput,
  thrown: JavaException,
  phase: ThrownIn,
  options?: TransactionsOptions,
): number {
  if (!options) return failUncaught(context, thrown);
  if (phase === 'options') return failAsJvmDoes(context, thrown);
  context.err(`${failureMessages[options.command]}: ${thrown.message}. Enable debug logging for additional detail.`);
  return 1;
}

const failureMessages: Readonly<Record<TransactionsOptions['command'], string>> = {
  list: 'Failed to list transactions',
  describe: 'Failed to describe transaction state',
  'describe-producers': 'Failed to describe producers',
  abort: 'Failed to abort transaction',
  // find-hanging starts by listing the topics. For an error code in a later response, it prints its own message.
  'find-hanging': 'Failed to list topics',
  forceTerminateTransaction: 'Failed to force terminate transaction',
};

function* runAction(session: Session, options: TransactionsOptions): Waiting<void> {
  switch (options.command) {
    case 'list':
      return yield* list(session, options);
    case 'describe':
      return yield* describe(session, options.transactionalId);
    case 'describe-producers':
      return yield* describeProducers(session, options);
    case 'find-hanging':
      return yield* findHanging(session, options);
    case 'abort':
      return yield* runAbort(session, options);
    case 'forceTerminateTransaction':
      return yield* forceTerminate(session, options.transactionalId);
  }
}

/** A table's columns: for each title, the function that returns an item's cell. */
type Columns<T> = Readonly<Record<string, (item: T) => string | number>>;

function printTable<T>(context: ToolOutput, items: readonly T[], columns: Columns<T>): void {
  const rows = items.map((item) => Object.values(columns).map((cellOf) => cellOf(item)));
  printLines(context, prettyTable(Object.keys(columns), rows));
}

function* list(session: Session, { durationFilterMs, transactionalIdPattern }: CommandOf<'list'>): Waiting<void> {
  const { context, admin } = session;
  const listed = yield* listTransactions(admin, durationFilterMs === undefined ? {} : { durationMs: durationFilterMs });
  const pattern = transactionalIdPattern === undefined ? undefined : compileJavaPattern(transactionalIdPattern);
  if (pattern && !pattern.ok)
    throw exitError(
      `Failed to list transactions: ${pattern.error.message}. Enable debug logging for additional detail.`,
    );
  const shown = listed.filter(({ transactionalId }) => !pattern || pattern.value.matches(transactionalId));
  // The real tool prints the rows in the order of Java's hash maps: by coordinator, then by transactional id.
  const rows = javaIntHashSetOrder(shown.map(({ coordinator }) => coordinator)).flatMap((broker) => {
    const brokerRows = shown.filter(({ coordinator }) => coordinator === broker);
    return inHashMapOrder(brokerRows, ({ transactionalId }) => transactionalId);
  });
  printTable(context, rows, {
    TransactionalId: (row) => row.transactionalId,
    Coordinator: (row) => row.coordinator,
    ProducerId: (row) => row.producerId,
    TransactionState: (row) => row.state,
  });
}

function* describe({ context, admin }: Session, transactionalId: string): Waiting<void> {
  const description = yield* resultOrFailure(() => describeTransaction(admin, transactionalId));
  if (isFailure(description)) {
    const notFound =
      `DescribeTransactions request for transactionalId \`${transactionalId}\` failed because the ID ` +
      'could not be found';
    throw requestFailed(
      `Failed to describe transaction state of transactional-id \`${transactionalId}\``,
      description.errorCode === 'TRANSACTIONAL_ID_NOT_FOUND' ? failure(description.errorCode, notFound) : description,
    );
  }
  const { transactionStartTimeMs: startMs, topics } = description;
  printTable(context, [description], {
    CoordinatorId: (row) => row.coordinator,
    TransactionalId: () => transactionalId,
    ProducerId: (row) => row.producerId,
    ProducerEpoch: (row) => row.producerEpoch,
    TransactionState: (row) => row.transactionState,
    TransactionTimeoutMs: (row) => row.transactionTimeoutMs,
    CurrentTransactionStartTimeMs: () => (startMs < 0 ? 'None' : startMs),
    TransactionDurationMs: () => (startMs < 0 ? 'None' : context.environment.clock.nowMs - startMs),
    TopicPartitions: () => topics.flatMap(({ topic, partitions }) => partitions.map((id) => `${topic}-${id}`)).join(),
  });
}

function* describeProducers(
  { context, admin }: Session,
  { topic, partition, brokerId }: CommandOf<'describe-producers'>,
): Waiting<void> {
  const producers = yield* resultOrFailure(() => requestProducers(admin, { topic, partition }, brokerId));
  const nodeText = brokerId === undefined ? 'leader' : `broker ${brokerId}`;
  if (isFailure(producers))
    throw requestFailed(`Failed to describe producers for partition ${topic}-${partition} on ${nodeText}`, producers);
  printTable(context, producers, {
    ProducerId: (row) => row.producerId,
    ProducerEpoch: (row) => row.producerEpoch,
    LatestCoordinatorEpoch: (row) => row.coordinatorEpoch,
    LastSequence: (row) => row.lastSequence ?? -1,
    LastTimestamp: (row) => row.lastTimestamp ?? -1,
    CurrentTransactionStartOffset: ({ currentTxnStartOffset: offset = -1 }) => (offset < 0 ? 'None' : offset),
  });
}

function* findHanging({ context, admin }: Session, options: CommandOf<'find-hanging'>): Waiting<void> {
  const { nowMs } = context.environment.clock;
  printTable(context, yield* hangingTransactions(admin, options, nowMs), {
    Topic: (row) => row.topic,
    Partition: (row) => row.partition,
    ProducerId: (row) => row.producerId,
    ProducerEpoch: (row) => row.producerEpoch,
    CoordinatorEpoch: (row) => row.coordinatorEpoch,
    StartOffset: (row) => row.currentTxnStartOffset ?? -1,
    LastTimestamp: (row) => row.lastTimestamp ?? -1,
    'Duration(min)': ({ lastTimestamp = -1 }) => Math.floor((nowMs - lastTimestamp) / minuteMs),
  });
}

function* runAbort({ admin }: Session, { topic, partition, transaction }: CommandOf<'abort'>): Waiting<void> {
  const name = `${topic}-${partition}`;
  let producer: { readonly producerId: number; readonly producerEpoch: number; readonly coordinatorEpoch: number };
  if (transaction.kind === 'start-offset') {
    const producers = yield* requestProducers(admin, { topic, partition });
    if (isFailure(producers)) throw requestFailed(`Failed to validate producer state for partition ${name}`, producers);
    const open = producers.find(({ currentTxnStartOffset }) => currentTxnStartOffset === transaction.startOffset);
    if (!open)
      throw exitError(
        `Could not find any open transactions starting at offset ${transaction.startOffset} on partition ${name}`,
      );
    producer = open;
  } else producer = transaction;
  const { producerId, producerEpoch } = producer;
  // The epoch is -1 if no coordinator has written a marker for this producer yet. The real tool then sends 0.
  const coordinatorEpoch = Math.max(0, producer.coordinatorEpoch);
  const answer = yield* abortTransaction(admin, { topic, partition, producerId, producerEpoch, coordinatorEpoch });
  if (answer.errorCode !== 'NONE')
    throw requestFailed(
      `Failed to abort transaction AbortTransactionSpec(topicPartition=${name}, producerId=${producerId}, ` +
        `producerEpoch=${producerEpoch}, coordinatorEpoch=${coordinatorEpoch})`,
      answer,
    );
}

/** Fences the transactional id like a new producer. This aborts its open transaction (KIP-939). */
function* forceTerminate({ admin }: Session, transactionalId: string): Waiting<void> {
  const answer = yield* resultOrFailure(() => fenceProducer(admin, transactionalId, transactionTimeoutMs));
  if (answer.errorCode !== 'NONE')
    throw requestFailed(`Failed to force terminate transactionalId \`${transactionalId}\``, answer);
}
