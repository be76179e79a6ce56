import { electLeaders as askForElections, type PartitionElection } from '../clients/admin/elections';
import { type AdminClient, CallFailed } from '../clients/adminClient';
import { exceptionOf, throwableText } from '../clients/exceptions';
import { javaTopicPartitionOrder, topicPartitionHash } from '../jvm/hashOrder';
import { scalaMutableOrder } from '../jvm/scalaOrder';
import { adminExceptions } from '../parsing/toolVersion';
import type { ElectionType } from '../protocol/fields';
import { partitionText, type TopicPartition } from '../protocol/topicPartition';
import { executionException, runtimeException } from './futureCalls';
import { Thrown } from './thrown';
import type { ToolContext } from './tool';

/** Messages of the two election tools. %s stands for the partitions. */
export interface ElectionWords {
  readonly succeeded: string;
  readonly needless: string;
  /** The text before ": <partition>: <exception>". */
  readonly failed: string;
  readonly notElected: string;
  /**
   * A bug of 2.8 that is reproduced here: in the message about partitions that needed no election, the Scala tools list
   * those that succeeded.
   */
  readonly needlessShowsSucceeded: boolean;
  readonly scalaOrder: boolean;
}

/**
 * Elects leaders and prints the results (LeaderElectionCommand.electLeaders, PreferredReplicaLeaderElectionCommand).
 * @throws Thrown after all results if one election failed
 */
export function electLeaders(
  context: ToolContext,
  client: AdminClient,
  { type, partitions }: { readonly type: ElectionType; readonly partitions: readonly TopicPartition[] | null },
  words: ElectionWords,
  timeoutMs: number,
): void {
  const { commandFailed } = adminExceptions[context.profile.toolVersion];
  let elections: readonly PartitionElection[];
  try {
    elections = askForElections(client, type, partitions, timeoutMs);
  } catch (error) {
    if (!(error instanceof CallFailed)) throw error;
    if (!error.thrown.exception.endsWith('.TimeoutException'))
      throw words.scalaOrder ? error : new Thrown(runtimeException(executionException(error.thrown)));
    context.out('Timeout waiting for election results');
    throw new Thrown({ exception: commandFailed, message: 'Timeout waiting for election results' });
  }
  const ordered = <T extends TopicPartition>(items: readonly T[]): readonly T[] =>
    words.scalaOrder
      ? scalaMutableOrder(items, ({ topic, partition }) => topicPartitionHash(topic, partition))
      : javaTopicPartitionOrder(items);
  const isNeedless = ({ errorCode }: PartitionElection) => errorCode === 'ELECTION_NOT_NEEDED';
  const isDone = ({ errorCode }: PartitionElection) => errorCode === 'NONE';
  const succeeded = ordered(elections.filter(isDone));
  const needless = ordered(elections.filter(isNeedless));
  const failed = ordered(elections.filter((election) => !isDone(election) && !isNeedless(election)));

  if (succeeded.length > 0) context.out(`${words.succeeded} ${names(succeeded)}`);
  if (needless.length > 0)
    context.out(`${words.needless} ${names(words.needlessShowsSucceeded ? succeeded : needless)}`);
  for (const election of failed)
    context.out(`${words.failed}: ${partitionText(election)}: ${throwableText(exceptionOf(election))}`);
  if (failed.length > 0)
    throw new Thrown({ exception: commandFailed, message: `${failed.length} ${words.notElected}` });
}

function names(partitions: readonly TopicPartition[]): string {
  return partitions.map(partitionText).join(', ');
}
