import { type Failure, failure, isFailure } from '../../../base/protocol/errors';
import type { Waiting } from '../../../base/waiting';
import { type BrokerWithRack, placeShifted } from '../../../sim/cluster/placement/shiftedPlacer';
import { placeStriped } from '../../../sim/cluster/placement/stripedPlacer';
import { exceptionOf } from '../../clients/exceptions';
import { readTextFile } from '../inputFiles';
import { adminOperationException, Thrown } from '../thrown';
import type { ToolCall, ToolCluster } from '../tool';
import { assignmentJson, currentLogDirs, topicAssignments } from './currentAssignment';
import type { ReassignPartitionsOptions } from './options';
import { partitionSetOrder } from './partitions';
import { type PartitionAssignment, readMoveRequest } from './plan';
import type { AdminSession, Session } from './session';

// Method names in parentheses are those of Kafka's ReassignPartitionsCommand.

/** Runs --generate (generateAssignment). Only prints a proposal. */
export function* generate(session: AdminSession, options: ReassignPartitionsOptions): Waiting<void> {
  const topicsJson = readTextFile(session.context, options.topicsToMoveJsonFile!);
  const { topics, brokers } = readMoveRequest(session.context, topicsJson, options.brokerList!);
  const current = yield* topicAssignments(session, topics);
  const logDirs = yield* currentLogDirs(session, current);
  printProposal(session, current, logDirs, yield* brokersWithRacks(session, brokers, options.rackAware));
}

export function printProposal(
  session: Session,
  current: readonly PartitionAssignment[],
  logDirs: ReadonlyMap<string, string>,
  brokers: readonly BrokerWithRack[],
): void {
  const proposed = propose(session, current, brokers);
  session.out(`Current partition replica assignment\n${assignmentJson(current, logDirs)}\n`);
  session.out(`Proposed partition reassignment configuration\n${assignmentJson(proposed, /* logDirs */ new Map())}`);
}

/** The running brokers among `ids`, with their racks (getBrokerMetadata). */
export function* brokersWithRacks(
  session: Session,
  ids: readonly number[],
  isRackAware: boolean,
): Waiting<readonly BrokerWithRack[]> {
  const brokers = (yield* session.brokers())
    .filter(({ id }) => ids.includes(id))
    .map(({ id, rack }) => ({ id, rack: isRackAware ? rack : null }));
  const withoutRack = brokers.filter(({ rack }) => rack === null).length;
  if (isRackAware && withoutRack > 0 && withoutRack < brokers.length) {
    throw adminOperationException(
      session.context.profile,
      'Not all brokers have rack information. Add --disable-rack-aware in command line to make replica assignment ' +
        'without rack information.',
    );
  }
  return brokers;
}

/**
 * Places the replicas of each topic again (calculateAssignment). The real tool takes a topic's replication factor from
 * the partition that comes first in a hash map. That may not be partition 0.
 */
function propose(
  session: Session,
  current: readonly PartitionAssignment[],
  brokers: readonly BrokerWithRack[],
): readonly PartitionAssignment[] {
  const { context, version } = session;
  return [...new Set(current.map(({ topic }) => topic))].flatMap((topic) => {
    const partitions = partitionSetOrder(
      version,
      current.filter((each) => each.topic === topic),
    );
    const proposal = proposePlacement(
      context,
      version.placement,
      brokers,
      partitions.length,
      partitions[0]!.replicas.length,
    );
    if (isFailure(proposal)) throw new Thrown(exceptionOf(proposal));
    return proposal.map((replicas, partition) => ({ topic, partition, replicas }));
  });
}

/**
 * Returns the broker ids for each partition of one topic. The tool chooses them itself, like AdminUtils ('shifted',
 * up to 3.9) or like StripedReplicaPlacer ('striped', since 4.1).
 */
function proposePlacement(
  { environment: { random }, profile: { messages } }: ToolCall & ToolCluster,
  placement: 'shifted' | 'striped',
  brokers: readonly BrokerWithRack[],
  partitionCount: number,
  replicationFactor: number,
): readonly (readonly number[])[] | Failure {
  if (placement === 'shifted') {
    if (replicationFactor > brokers.length)
      return failure(
        'INVALID_REPLICATION_FACTOR',
        `Replication factor: ${replicationFactor} larger than available brokers: ${brokers.length}.`,
      );
    return placeShifted(brokers, partitionCount, replicationFactor, random);
  }
  if (brokers.length === 0) return failure('INVALID_REPLICATION_FACTOR', messages.allBrokersFenced);
  if (replicationFactor > brokers.length)
    return failure('INVALID_REPLICATION_FACTOR', messages.tooFewBrokers(replicationFactor, brokers.length));
  const unfenced = brokers.map((broker) => ({ ...broker, fenced: false }));
  return placeStriped(unfenced, partitionCount, replicationFactor, random);
}
