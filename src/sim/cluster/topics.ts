import { randomUuid } from '../../base/jvm/uuid';
import { type Failure, failure, isFailure } from '../../base/protocol/errors';
import type { Topic } from '../model/cluster';
import { controllerProfile } from '../model/controllerProfile';
import { controllerSetting } from '../model/effectiveConfig';
import { collides, hasCollisionChars, topicNameProblem } from '../model/topicNames';
import type { Assignments, ClusterView, CreationCheck, Turn } from '../model/turn';
import { readZnode } from '../model/znodeUse';

/** A topic as a client requests it. Missing counts default to the cluster's configuration. */
export interface NewTopic {
  readonly name: string;
  readonly partitions: number | undefined;
  readonly replicationFactor: number | undefined;
  /** Manual replicas of partitions 0, 1, ..., instead of the two counts. */
  readonly assignments: readonly (readonly number[])[] | undefined;
  readonly configs: Readonly<Record<string, string>>;
}

/**
 * Creates a topic (ReplicationControlManager.createTopic; ZkAdminManager.createTopics). After an error it has written
 * no records.
 */
export function createTopic(
  turn: Turn,
  topic: NewTopic,
  configProblem: (configs: Readonly<Record<string, string>>) => Failure | undefined,
): { readonly topicId: string } | Failure {
  const { topics } = turn.controller;
  const partitions = topic.partitions ?? controllerSetting(turn, 'num.partitions');
  let assignments: Assignments = [];
  const checks: Readonly<Record<CreationCheck, () => Failure | undefined>> = {
    count: () => topics.partitionCountProblem(topic.assignments?.length ?? partitions),
    name: () => invalidNameError(turn, topic.name) ?? nameCollisionError(turn, topic.name),
    existing: () => alreadyExistsError(turn, topic.name),
    configs: () => configProblem(topic.configs),
    // This check also chooses the replicas of each partition.
    replicas: () => {
      const replicationFactor = topic.replicationFactor ?? controllerSetting(turn, 'default.replication.factor');
      const outcome = topics.newReplicas(turn, topic.assignments, partitions, replicationFactor);
      if (isFailure(outcome)) return outcome;
      assignments = outcome;
      return undefined;
    },
    // This check tests the chosen replicas of all partitions together. KRaft limits the metadata records of a request,
    // and each partition and each configuration needs one.
    assignment: () => topics.assignmentProblem(assignments, Object.keys(topic.configs).length),
  };
  for (const check of topics.creationCheckOrder) {
    const problem = checks[check]();
    if (problem) return problem;
  }
  let topicId: string;
  // `kafka-lab init --like` copies the topic ids of another cluster. If that cluster is a simulation with the same
  // seed, the generator repeats those ids. So the loop skips used ids. An id is in use if its partition 0 exists.
  do topicId = randomUuid(() => turn.random.bytes(16), turn.profile.idsMayStartWithDash);
  while (turn.partitionById(topicId, 0));
  turn.emit({ type: 'TopicRecord', topicId, name: topic.name });
  for (const [name, value] of Object.entries(topic.configs))
    turn.emit({ type: 'ConfigRecord', resourceType: 'topic', resourceName: topic.name, name, value });
  turn.controller.partitions.createPartitions(turn, { topicId, name: topic.name }, new Map(assignments.entries()));
  return { topicId };
}

/**
 * Adds partitions up to `count`. `manualAssignments` has the new partitions' replicas, if the request has any.
 * @param maxRecords how many metadata records (one per partition) the request may still write. If it needs more, the
 * first partitions are created, and the request fails.
 */
export function createPartitions(
  turn: Turn,
  topic: Topic,
  count: number,
  manualAssignments: Assignments | undefined,
  maxRecords: number,
): Failure | undefined {
  const { topics, partitions } = turn.controller;
  const { messages } = controllerProfile(turn);
  const existing = turn.partitions(topic);
  const problem = topics.addPartitionsProblem(topic, existing);
  if (problem) return problem;
  const current = existing.length;
  if (count < current)
    return failure('INVALID_PARTITIONS', messages.partitionsNotIncreased(topic.name, current, count));
  if (count === current) return failure('INVALID_PARTITIONS', messages.partitionsUnchanged(current));
  const added = count - current;
  const countToPlace = manualAssignments ? added : Math.min(added, maxRecords);
  const placement = topics.addedReplicas(turn, manualAssignments, existing, countToPlace);
  if (isFailure(placement)) return placement;
  const withinLimit = placement.slice(0, maxRecords).map((replicas, index) => [current + index, replicas] as const);
  partitions.createPartitions(turn, topic, new Map(withinLimit));
  return added > maxRecords ? failure('UNKNOWN_SERVER_ERROR') : undefined;
}

function invalidNameError(view: ClusterView, name: string): Failure | undefined {
  const problem = topicNameProblem(name, controllerProfile(view).messages.topicNameInvalid);
  return problem === undefined ? undefined : failure('INVALID_TOPIC_EXCEPTION', problem);
}

/** Returns an error if another topic's name differs only in "." and "_", because their metric names would collide. */
function nameCollisionError(view: ClusterView, name: string): Failure | undefined {
  readZnode(view);
  const others = hasCollisionChars(name) ? view.topics().filter((topic) => collides(topic.name, name)) : [];
  if (others.length === 0) return undefined;
  const otherNames = others.map((topic) => topic.name).join(', ');
  return failure('INVALID_TOPIC_EXCEPTION', controllerProfile(view).messages.topicCollision(name, otherNames));
}

function alreadyExistsError(view: ClusterView, name: string): Failure | undefined {
  const topic = view.topic(name);
  if (!topic) return undefined;
  const { messages } = controllerProfile(view);
  return failure(
    'TOPIC_ALREADY_EXISTS',
    topic.deleting ? messages.topicMarkedForDeletion(name) : messages.topicAlreadyExists(name),
  );
}
