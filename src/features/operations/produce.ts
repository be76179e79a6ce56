import { toBytes } from '../../base/bytes';
import { type JavaException, throwableText } from '../../base/jvm/exception';
import { partitionOfKey } from '../../base/jvm/murmur2';
import { hasOldEffect } from '../../base/oldEffects';
import { isFailure } from '../../base/protocol/errors';
import { partitionText } from '../../base/protocol/topicPartition';
import { countPhrase, joinPhrases, type Phrase, type Translator, verbatim } from '../../base/text/phrase';
import { runWaiting } from '../../base/waiting';
import type { DeliveryException } from '../../kafka/clients/producer/delivery';
import { ProducerClient } from '../../kafka/clients/producer/producerClient';
import { TransactionalProducer } from '../../kafka/clients/producer/transactionalProducer';
import { noNodesMessage } from '../../sim/cluster/membership';
import { appendBatch } from '../../sim/log/append';
import { hasActiveLeader } from '../../sim/log/replication';
import { Addresses } from '../../sim/model/addresses';
import type { Acknowledgement } from '../../sim/model/ledger';
import { asKnownToLeader } from '../../sim/model/linkedNodes';
import { addressText } from '../../sim/model/listeners';
import { isBroker } from '../../sim/model/liveness';
import type { StoredCluster } from '../../sim/model/storedCluster';
import { isInternalTopic } from '../../sim/model/topicNames';
import { existingPartition } from '../../sim/operations/operation';
import { Reachability } from '../../sim/story/reachability';
import { keepWriteOpen } from '../../sim/timers/openWrites';
import { clientPlace } from '../../storage/sessions/clientPlace';
import type { ClusterSession } from '../../storage/sessions/clusterSession';
import { isReplayed } from '../../storage/sessions/openSessions';
import { batchOf } from '../common/command/cluster/smallestBatch';
import { type CliContext, CliExit, CliRefusal, causeOf } from '../common/command/context';
import { ignoreFailedSearch, printHintLine, showsHints } from '../common/command/hints/hint';
import { explainCommand, suggested } from '../common/command/hints/suggestedCommand';
import { localized, userTranslator } from '../common/command/language';
import { printWrapped } from '../common/command/printing/output';
import { commandEnvironment } from '../common/command/toolRuns/commandEnvironment';
import { RequestTrace } from '../common/command/toolRuns/requestTrace';

export interface ProduceOptions {
  readonly acks?: string;
  /** False with --no-wait. */
  readonly wait: boolean;
  readonly key?: string;
  readonly partition?: number;
  readonly transactionalId?: string;
  readonly epoch?: number;
  readonly end: 'commit' | 'abort' | 'none';
}

export function warnOfTransactionOptions(context: CliContext, names: readonly string[]): void {
  for (const name of names)
    context.err(userTranslator(context)(['kafka-lab: --{0} has no effect without --transactional-id', name]));
}

/** Looks for the cause after Kafka has refused a write. `firstOffset` is the history's offset before the write. */
type ReasonSearch = (view: StoredCluster, trace: RequestTrace, firstOffset: number) => Promise<Phrase | undefined>;

/** The hints for a terminal. Each is undefined if the learner must not get it. */
interface ProduceHints {
  readonly findReason: ReasonSearch;
  readonly describeNewTopic: (view: StoredCluster, canUndo: boolean) => Promise<Phrase | undefined>;
}

/** `kafka-lab produce`. A terminal also gets the cause of a failure, and a note about a new topic. */
export async function produceRecords(
  context: CliContext,
  topic: string,
  values: readonly string[],
  options: ProduceOptions,
  { findReason, describeNewTopic }: ProduceHints,
): Promise<void> {
  const session = context.open();
  if (!showsHints(context.streams) || isReplayed(context.invocation))
    return writeRecords(context, session, { ...options, topic, values });
  const [trace, firstOffset] = [new RequestTrace(), session.view.past.nextOffset()];
  const hadTopic = session.view.topic(topic) !== undefined;
  const newTopicNote = async () =>
    !hadTopic && session.view.topic(topic)
      ? describeNewTopic(session.view, session.isNextToUndo()).catch(ignoreFailedSearch)
      : undefined;
  const printHints = (...hints: readonly (Phrase | undefined)[]) => {
    context.flush();
    for (const hint of hints) if (hint) printHintLine(context.streams, localized(context, hint));
  };
  try {
    await writeRecords(context, session, { ...options, topic, values }, trace);
  } catch (error) {
    if (!(error instanceof CliRefusal)) throw error;
    const reason = await findReason(session.view, trace, firstOffset).catch(ignoreFailedSearch);
    const note = await newTopicNote();
    if (!reason && !note) throw error;
    context.err(localized(context, error.phrase));
    printHints(note, reason);
    throw new CliExit(1);
  }
  printHints(await newTopicNote());
}

async function writeRecords(
  context: CliContext,
  session: ClusterSession,
  { topic, values, ...options }: ProduceOptions & { readonly topic: string; readonly values: readonly string[] },
  trace?: RequestTrace,
): Promise<void> {
  const { firstHistoryOffset, startMs } = session.read((view) => ({
    firstHistoryOffset: view.past.nextOffset(),
    startMs: view.nowMs,
  }));
  const log = new RepeatedLineFilter(context.err, userTranslator(context));
  const properties = new Map([
    ['bootstrap.servers', bootstrapServers(session)],
    ['client.id', 'kafka-lab'],
  ]);
  if (options.acks !== undefined) properties.set('acks', options.acks);
  if (options.transactionalId !== undefined) properties.set('transactional.id', options.transactionalId);
  const created = ProducerClient.create(
    commandEnvironment(session, causeOf(context).words, log.add, trace),
    properties,
  );
  if (!created.ok) throw refusalFor(created.error);
  const producer = created.value;
  const transactions =
    options.transactionalId === undefined ? undefined : new TransactionalProducer(producer, options.transactionalId);
  if (transactions) await initTransactions(session, transactions, options);
  let failure: JavaException | undefined;
  for (const value of values) {
    const key = options.key === undefined ? null : toBytes(options.key);
    await runWaiting(
      producer.send(
        {
          topic,
          key,
          value: toBytes(value),
          ...(options.partition !== undefined && { partition: options.partition }),
        },
        // If the batch expired, the broker's last error explains more than the producer's timeout.
        (thrown?: DeliveryException) => (failure ??= thrown?.lastRefusal ?? thrown),
      ),
    );
  }
  await runWaiting(producer.flush());
  log.finish();
  const identity = transactions?.producerIdentity;
  if (failure) throw refusalFor(failure);
  const written: Phrase = ['Wrote {0} to {1}', countPhrase(values.length, 'record'), topic];
  if (!transactions || !identity) {
    printWrapped(context, written);
    const doubled = session.read((view) => doubledCount(view, causeOf(context).words, firstHistoryOffset));
    if (doubled > 0)
      printWrapped(context, [
        'A retry has added {0} to the log again, because the producer is not idempotent: {1}',
        countPhrase(doubled, 'record'),
        suggested`kafka-lab ledger ${topic}`,
      ]);
    // With `--acks all`, explain how long each acknowledgement took. Without --acks, explain only the acknowledgements
    // for which the leader waited for followers.
    if (options.acks === 'all' || options.acks === undefined)
      for (const ack of session.read((view) => view.ledger.acknowledgementsSince(firstHistoryOffset)))
        if (options.acks || ack.waitedMs > 0) printWrapped(context, waitPhrase(ack, startMs));
    return;
  }
  if (options.epoch !== undefined)
    session.read((view) => requireWritten(view, identity.producerId, values.length, firstHistoryOffset));
  if (options.end !== 'none') failure = await runWaiting(transactions.end(options.end));
  if (failure) throw refusalFor(failure);
  const { producerId, producerEpoch } = identity;
  printWrapped(context, [
    '{0} as producer {1}, epoch {2}. {3}',
    written,
    producerId,
    producerEpoch,
    endPhrases[options.end],
  ]);
}

/** The duplicates that the retries of this command have written. Other producers may have written meanwhile. */
function doubledCount(view: StoredCluster, words: readonly string[], firstOffset: number): number {
  let count = 0;
  for (const { record, cause } of view.past.records({ firstOffset, type: 'AppendRecord' })) {
    const isOwn = cause.kind === 'command' && cause.words.join(' ') === words.join(' ');
    if (isOwn && record.type === 'AppendRecord' && record.retryEffect === 'doubled')
      count += record.lastOffset - record.baseOffset + 1;
  }
  return count;
}

/** A leader acknowledges a batch with known sequence numbers, but does not write it. @throws CliRefusal */
function requireWritten(view: StoredCluster, producerId: number, sentCount: number, firstOffset: number): void {
  let missingCount = sentCount;
  for (const { record } of view.past.records({ firstOffset, type: 'AppendRecord' })) {
    if (record.type === 'AppendRecord' && record.producerId === producerId)
      missingCount -= record.lastOffset - record.baseOffset + 1;
  }
  if (missingCount <= 0 || hasOldEffect(view, 'produceIgnoresDuplicate')) return;
  throw new CliRefusal([
    'The leader dropped {0} as a duplicate, because --epoch starts at sequence 0 again. Leave out --epoch',
    countPhrase(missingCount, 'record'),
  ]);
}

const endPhrases: Readonly<Record<ProduceOptions['end'], Phrase>> = {
  none: ['The transaction is open'],
  commit: ['The transaction is committed'],
  abort: ['The transaction is aborted'],
};

/** The producer's wait before its successful attempt is reported only if it took at least this long. */
const minReportedWaitMs = 1000;

/**
 * How long an acknowledgement took in cluster time, and why. The leader wrote the batch at `writtenMs`. Then it waited
 * `waitedMs` until each follower had fetched the batch (`fetchedBy`) or had left the ISR (`leftIsr`).
 */
function waitPhrase({ writtenMs, waitedMs, isr, fetchedBy, leftIsr }: Acknowledgement, startMs: number): Phrase {
  const retryWaitMs = writtenMs - startMs;
  const totalMs = waitedMs + retryWaitMs;
  const isLongWait = retryWaitMs >= minReportedWaitMs;
  if (waitedMs === 0 && !isLongWait)
    return ['Acknowledged at once: every replica in the ISR ({0}) has the batch', isr.join()];
  const duration: Phrase = ['Acknowledged after {0} s of cluster time', (isLongWait ? totalMs : waitedMs) / 1000];
  const durationAndRetryWait: Phrase = isLongWait
    ? ['{0}. The producer waited {1} s before the attempt that succeeded', duration, retryWaitMs / 1000]
    : duration;
  const waits = joinPhrases(
    [
      ...fetchedBy.map((id): Phrase => ['broker {0} fetched it', id]),
      ...leftIsr.map((id): Phrase => ['broker {0} left the ISR', id]),
    ],
    '{0}, {1}',
  );
  return waits === undefined ? durationAndRetryWait : ['{0}. The leader waited until {1}', durationAndRetryWait, waits];
}

/** Prints lines. If lines differ only in their numbers, it prints the first one and counts the others. */
class RepeatedLineFilter {
  private readonly counts = new Map<string, number>();

  constructor(
    private readonly print: (line: string) => void,
    private readonly translate: Translator,
  ) {}

  readonly add = (line: string): void => {
    const pattern = line.replaceAll(/\d+/g, '');
    const count = (this.counts.get(pattern) ?? 0) + 1;
    this.counts.set(pattern, count);
    if (count === 1) this.print(line);
  };

  finish(): void {
    const more = [...this.counts.values()].reduce((sum, count) => sum + count - 1, 0);
    if (more > 0) this.print(this.translate(['... and {0} more lines like these: the producer tried again', more]));
  }
}

/**
 * Prepares the transactional producer. Without `--epoch` it gets a new epoch, which fences all earlier producers of the
 * transactional id. With `--epoch` it continues in that epoch.
 */
async function initTransactions(
  session: ClusterSession,
  transactions: TransactionalProducer,
  { epoch, transactionalId = '' }: ProduceOptions,
): Promise<void> {
  if (epoch === undefined) {
    const failure = await runWaiting(transactions.init());
    if (failure) throw refusalFor(failure);
    return;
  }
  const transaction = session.read((view) => view.transaction(transactionalId));
  if (!transaction) throw new CliRefusal(['No producer has used the transactional id {0} yet', transactionalId]);
  transactions.resumeAs({ producerId: transaction.producerId, producerEpoch: epoch });
}

/** The addresses of the running brokers, as seen from the client's network. If none runs, those of all brokers. */
function bootstrapServers(session: ClusterSession): string {
  return session.read((view) => {
    const brokers = view.nodes().filter(isBroker);
    if (view.nodes().length === 0) throw new CliRefusal(noNodesMessage);
    const runningBrokers = brokers.filter(({ process }) => process === 'running');
    const addresses = new Addresses(view);
    return (runningBrokers.length > 0 ? runningBrokers : brokers)
      .map((each) => addressText(addresses.bootstrapAddress(clientPlace(), each)))
      .join();
  });
}

const refusalFor = (thrown: JavaException) => new CliRefusal(verbatim(throwableText(thrown)));

/** `kafka-lab produce --no-wait`: appends one batch with acks=all, and leaves its answer to a later command. */
export function produceWithoutWaiting(
  context: CliContext,
  topic: string,
  values: readonly string[],
  options: Pick<ProduceOptions, 'key' | 'partition'>,
): void {
  const key = options.key === undefined ? null : toBytes(options.key);
  const text = context.open().change(causeOf(context), (turn): Phrase => {
    const count = turn.partitionCount(turn.topic(existingPartition(turn, { topic, partition: 0 }).topic)!);
    const number = options.partition ?? (key ? partitionOfKey(key, count) : 0);
    const partition = existingPartition(turn, { topic, partition: number });
    const name = partitionText(partition);
    if (isInternalTopic(topic)) throw new CliRefusal(['Only the brokers write to {0}', topic]);
    if (
      !hasActiveLeader(turn, partition) ||
      new Reachability(turn).whyUnreachable(clientPlace(), turn.node(partition.leader)!)
    )
      throw new CliRefusal([
        'No leader of {0} answers, so nothing was written. See why: {1}',
        name,
        explainCommand(name),
      ]);
    const records = values.map((value) => ({ key, value: toBytes(value) }));
    const result = appendBatch(turn, asKnownToLeader(turn, partition), -1, batchOf(turn.nowMs, records));
    if (isFailure(result)) throw new CliRefusal(['The leader of {0} refuses the write: {1}', name, result.errorCode]);
    const written = countPhrase(values.length, 'record');
    if (result.status === 'written') return ['Wrote {0} to {1}', written, topic];
    keepWriteOpen(turn, partition, result.position);
    return ['Sent {0} to {1}. The producer waits for its acknowledgement', written, name];
  });
  printWrapped(context, text);
}
