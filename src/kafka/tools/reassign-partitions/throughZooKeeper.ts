import type { ConfigResource } from '../../../base/protocol/messages/configs';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { withoutWait } from '../../../base/waiting';
import { changedTexts } from '../../../sim/cluster/configs/validateTopicConfigs';
import {
  parseReassignments,
  reassignmentsJson,
  reassignmentZnode,
} from '../../../sim/cluster/zookeeper/reassignmentZnode';
import type { ZooKeeper } from '../../../sim/zookeeper/zooKeeper';
import { ZooKeeperClient } from '../../clients/zooKeeper';
import { connectToZooKeeper } from '../../clients/zooKeeperConnection';
import { readTextFile } from '../inputFiles';
import { runtimeException } from '../javaExceptions';
import { commandFailed, orThrow, Thrown } from '../thrown';
import type { BasicContext } from '../tool';
import { assignmentJson } from './currentAssignment';
import { alreadyRunningText, rollbackText, startedText, verifyWarning } from './execute';
import { exitErrorOnStdout } from './failure';
import { brokersWithRacks, printProposal } from './generate';
import type { ReassignPartitionsOptions } from './options';
import { partitionSetOrder } from './partitions';
import { type PartitionAssignment, type Plan, readExecutablePlan, readMoveRequest, readPlan } from './plan';
import { Session } from './session';
import { clearAllThrottles, partitionMoves, throttleReassignment } from './throttles';
import { statusLines } from './verify';

const sessionTimeoutMs = 30_000;
const noLogDirs: ReadonlyMap<string, string> = new Map();

class ToolRunOnZooKeeper extends Session {
  constructor(
    context: BasicContext,
    private readonly zooKeeper: ZooKeeper,
  ) {
    super(context);
  }

  override brokers(): Waiting<readonly { readonly id: number; readonly rack: string | null }[]> {
    return withoutWait(this.zooKeeper.liveBrokers());
  }

  override replicasOf(topics: readonly string[]): ReturnType<Session['replicasOf']> {
    const replicasByTopic = new Map(
      [...new Set(topics)].map((name) => [
        name,
        this.zooKeeper.topic(name)?.partitions.map(({ replicas }) => replicas.split(',').map(Number)),
      ]),
    );
    return withoutWait(replicasByTopic);
  }

  override alterConfigs(
    { resourceType: type, resourceName: name }: ConfigResource,
    changes: ReadonlyMap<string, string | null>,
  ): Waiting<void> {
    if (type === 'topic' || type === 'broker')
      this.zooKeeper.writeConfigs(type, name, changedTexts(this.zooKeeper.configs(type, name), changes));
    return withoutWait(undefined);
  }
}

/**
 * Runs kafka-reassign-partitions of Kafka 2.8 with only `--zookeeper`. It reads ZooKeeper, and writes the reassignment
 * to a znode that the controller watches.
 */
export function* runOnZooKeeper(
  context: BasicContext,
  connectString: string,
  options: ReassignPartitionsOptions,
): Waiting<void> {
  const connection = orThrow(yield* connectToZooKeeper(context, connectString));
  const session = new ToolRunOnZooKeeper(context, context.zooKeeper.forChroot(connection.chroot));
  const zooKeeper = new ZooKeeperClient(context.zooKeeper, connection.chroot, sessionTimeoutMs);
  switch (options.action) {
    case 'verify':
      return yield* verify(
        session,
        zooKeeper,
        readTextFile(context, options.reassignmentJsonFile!),
        options.preserveThrottles,
      );
    case 'generate':
      return yield* generate(session, options);
    case 'execute':
      return yield* execute(session, zooKeeper, readTextFile(context, options.reassignmentJsonFile!), options.throttle);
    case 'cancel':
    case 'list':
      throw new Thrown(runtimeException('Unsupported action.'));
  }
}

function* verify(
  session: Session,
  zooKeeper: ZooKeeperClient,
  text: string,
  preservesThrottles: boolean,
): Waiting<void> {
  const { targets, moves: logDirMoves } = readPlan(session.context, text);
  refuseLogDirMoves(session, logDirMoves);
  session.out(
    'Warning: because you are using the deprecated --zookeeper option, the results may be incomplete.  Use ' +
      '--bootstrap-server instead for more accurate results.',
  );
  const ongoing = parseReassignments(zooKeeper.read(reassignmentZnode)?.data ?? '');
  const ongoingNames = new Set(ongoing.map(partitionText));
  const byName = new Map(targets.map((target) => [partitionText(target), target]));
  const current = new Map(
    (yield* existingPartitions(session, targets)).map(({ replicas, ...partition }) => [
      partitionText(partition),
      replicas,
    ]),
  );
  const finished = [...byName.keys()].filter((name) => !ongoingNames.has(name));
  session.out(
    statusLines(
      [...byName.values()],
      new Map(finished.map((name) => [name, current.get(name) ?? []])),
      session.version.wordForCompleted,
    ),
  );
  if (ongoing.length === 0 && !preservesThrottles) yield* clearAllThrottles(session, targets);
}

function* generate(session: Session, options: ReassignPartitionsOptions): Waiting<void> {
  const topicsJson = readTextFile(session.context, options.topicsToMoveJsonFile!);
  const { topics, brokers } = readMoveRequest(session.context, topicsJson, options.brokerList!);
  const current = yield* existingPartitions(
    session,
    topics.map((topic) => ({ topic })),
  );
  printProposal(session, current, noLogDirs, yield* brokersWithRacks(session, brokers, options.rackAware));
}

function* execute(
  session: Session,
  zooKeeper: ZooKeeperClient,
  text: string,
  throttle: number | bigint,
): Waiting<void> {
  const { version } = session;
  const { targets, moves: logDirMoves } = readExecutablePlan(session.context, text);
  refuseLogDirMoves(session, logDirMoves);
  const found = yield* existingPartitions(session, targets);
  const names = new Set(found.map(partitionText));
  const missing = partitionSetOrder(version, targets).filter((target) => !names.has(partitionText(target)));
  if (missing.length > 0)
    throw commandFailed(
      session.context.profile,
      `The proposed assignment contains non-existent partitions: List(${missing.map(partitionText).join(', ')})`,
    );
  const alive = new Set((yield* session.brokers()).map(({ id }) => id));
  const dead = [...new Set(partitionSetOrder(version, targets).flatMap(({ replicas }) => replicas))].filter(
    (id) => !alive.has(id),
  );
  if (dead.length > 0)
    throw commandFailed(
      session.context.profile,
      `The proposed assignment contains non-existent brokerIDs: ${dead.join()}`,
    );
  if (zooKeeper.read(reassignmentZnode)) throw exitErrorOnStdout(alreadyRunningText);
  const planNames = new Set(targets.map(partitionText));
  const current = found.filter((each) => planNames.has(partitionText(each)));
  session.out(rollbackText(assignmentJson(current, noLogDirs)));
  if (throttle >= 0) {
    session.out(verifyWarning);
    yield* throttleReassignment(session, partitionMoves(/* ongoing */ [], targets, found), throttle);
  }
  zooKeeper.create({
    path: reassignmentZnode,
    data: reassignmentsJson(partitionSetOrder(version, targets)),
    isSequential: false,
    isEphemeral: false,
  });
  session.out(startedText(targets));
}

/** All partitions of these topics. A missing topic has none (getReplicaAssignmentForTopics). */
function* existingPartitions(
  session: Session,
  entries: readonly { readonly topic: string }[],
): Waiting<readonly PartitionAssignment[]> {
  const found = yield* session.replicasOf(entries.map(({ topic }) => topic));
  return [...found].flatMap(([topic, partitions]) =>
    (partitions ?? []).map((replicas, partition) => ({ topic, partition, replicas })),
  );
}

function refuseLogDirMoves(session: Session, moves: Plan['moves']): void {
  if (moves.length > 0)
    throw commandFailed(
      session.context.profile,
      'bootstrap-server needs to be provided when replica reassignments are present.',
    );
}
