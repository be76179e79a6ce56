import { throwableText } from '../../base/jvm/exception';
import { javaTopicPartitionOrder, topicPartitionHash } from '../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../base/jvm/scalaOrder';
import type { ElectionType } from '../../base/protocol/fields';
import { partitionText, type TopicPartition } from '../../base/protocol/topicPartition';
import type { Waiting } from '../../base/waiting';
import { type PartitionElection, electLeaders as requestElections } from '../clients/admin/elections';
import type { AdminClient } from '../clients/adminClient';
import { CallFailed } from '../clients/callFailures';
import { exceptionOf } from '../clients/exceptions';
import { executionException } from './futureCalls';
import { runtimeException } from './javaExceptions';
import { commandFailed, Thrown } from './thrown';
import type { ToolCall, ToolOutput } from './tool';

/** Messages of kafka-leader-election and kafka-preferred-replica-election. */
export interface ElectionTexts {
  /** The text before the partitions whose election succeeded. */
  readonly succeeded: string;
  /** The text before the partitions that needed no election. */
  readonly notNeeded: string;
  /** The text before ": <partition>: <exception>". */
  readonly failed: string;
  /** The text after the number of failed elections. */
  readonly notElected: string;
  /**
   * The real tool is written in Scala. It lists partitions in the order of a Scala set. It throws the admin client's
   * exceptions unchanged, while the Java tool wraps them in a RuntimeException.
   */
  readonly isScalaTool: boolean;
}

/**
 * Elects leaders and prints the results (LeaderElectionCommand.electLeaders, PreferredReplicaLeaderElectionCommand).
 * If `partitions` is null, the election is for all partitions.
 * @throws Thrown if an election failed, after all results are printed
 */
export function* electLeaders(
  context: ToolCall & ToolOutput,
  client: AdminClient,
  { type, partitions }: { readonly type: ElectionType; readonly partitions: readonly TopicPartition[] | null },
  texts: ElectionTexts,
  timeoutMs: number,
): Waiting<void> {
  let elections: readonly PartitionElection[];
  try {
    elections = yield* requestElections(client, type, partitions, timeoutMs);
  } catch (error) {
    if (!(error instanceof CallFailed)) throw error;
    if (!error.thrown.exception.endsWith('.TimeoutException'))
      throw texts.isScalaTool ? error : new Thrown(runtimeException(executionException(error.thrown)));
    context.out('Timeout waiting for election results');
    throw commandFailed(context.profile, 'Timeout waiting for election results', error.thrown);
  }
  const ordered = <T extends TopicPartition>(items: readonly T[]): readonly T[] =>
    texts.isScalaTool
      ? scalaMutableOrder(items, ({ topic, partition }) => topicPartitionHash(topic, partition))
      : javaTopicPartitionOrder(items);
  const isNotNeeded = ({ errorCode }: PartitionElection) => errorCode === 'ELECTION_NOT_NEEDED';
  const hasSucceeded = ({ errorCode }: PartitionElection) => errorCode === 'NONE';
  const succeeded = ordered(elections.filter(hasSucceeded));
  const notNeeded = ordered(elections.filter(isNotNeeded));
  const failed = ordered(elections.filter((election) => !hasSucceeded(election) && !isNotNeeded(election)));

  if (succeeded.length > 0) context.out(`${texts.succeeded} ${partitionList(succeeded)}`);
  // Reproduces a bug of the Scala tools: this message lists the partitions whose election succeeded.
  if (notNeeded.length > 0)
    context.out(`${texts.notNeeded} ${partitionList(texts.isScalaTool ? succeeded : notNeeded)}`);
  for (const election of failed)
    context.out(`${texts.failed}: ${partitionText(election)}: ${throwableText(exceptionOf(election))}`);
  if (failed.length > 0) throw commandFailed(context.profile, `${failed.length} ${texts.notElected}`);
}

function partitionList(partitions: readonly TopicPartition[]): string {
  return partitions.map(partitionText).join(', ');
}
