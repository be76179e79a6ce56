import type { JavaException } from '../../base/jvm/exception';
import { type Failure, failure, isFailure, noError } from '../../base/protocol/errors';
import type { ScramMechanism } from '../../base/protocol/security';
import { ok, type Result } from '../../base/result';
import type { Waiting } from '../../base/waiting';
import { type BrokerWithRack, placeShifted, type ShiftStart } from '../../sim/cluster/placement/shiftedPlacer';
import {
  addedAssignmentProblem,
  newAssignmentProblem,
  placeNewTopic,
  requireCountFits,
} from '../../sim/cluster/zookeeper/assignments';
import { collides, hasCollisionChars, topicNameProblem } from '../../sim/model/topicNames';
import type { QuotaEntity, TopicInZooKeeper, TypedQuota, ZooKeeper } from '../../sim/zookeeper/zooKeeper';
import { type NewPassword, saltedCredential } from './admin/scramCredentials';
import type { NewTopic } from './admin/topics';
import { type ClientEnvironment, logNow } from './environment';
import { clientVersions } from './versions';
import type { ZooKeeperEnvironment } from './zooKeeper';
import { connectToZooKeeper } from './zooKeeperConnection';

/** The number of partitions that fit into a tool's heap of 256 MB. Each needs about 150 bytes. */
const maxPlacedPartitions = 1_500_000;
/** The tool's error if the partitions do not fit into its heap. */
export const outOfMemoryMessage = 'Java heap space';

/**
 * The old way to administer a cluster: tools write to ZooKeeper directly, with their own checks and messages, instead
 * of asking brokers (kafka.zk.KafkaZkClient, kafka.zk.AdminZkClient).
 */
export class ZooKeeperAdmin {
  private constructor(
    private readonly environment: ClientEnvironment,
    private readonly zooKeeper: ZooKeeper,
    private readonly chroot: string,
  ) {}

  /** Returns the tool's exception for an invalid connect string, or if ZooKeeper does not answer. */
  static *connect(
    context: ZooKeeperEnvironment,
    connectString: string,
  ): Waiting<Result<ZooKeeperAdmin, JavaException>> {
    const connected = yield* connectToZooKeeper(context, connectString);
    if (!connected.ok) return connected;
    const { chroot } = connected.value;
    return ok(new ZooKeeperAdmin(context.environment, context.zooKeeper.forChroot(chroot), chroot));
  }

  /** Sorted by name. */
  topicNames(): readonly string[] {
    return this.zooKeeper.topics();
  }

  isMarkedForDeletion(topic: string): boolean {
    return this.zooKeeper.read(`${this.chroot}/admin/delete_topics/${topic}`) !== undefined;
  }

  topic(name: string): TopicInZooKeeper | undefined {
    return this.zooKeeper.topic(name);
  }

  liveBrokers(): readonly number[] {
    return this.brokers.map(({ id }) => id);
  }

  private get brokers(): ReturnType<ZooKeeper['liveBrokers']> {
    return this.zooKeeper.liveBrokers();
  }

  /** All partitions, with topics in ZooKeeper's order. */
  partitions(): readonly { readonly topic: string; readonly partition: number }[] {
    const names = this.zooKeeper.children(`${this.chroot}/brokers/topics`);
    return names.flatMap((topic) =>
      (this.topic(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition })),
    );
  }

  /** AdminZkClient.createTopic. Replicas are placed before the name is checked. */
  createTopic({ name, partitions, replicationFactor, assignments, configs }: NewTopic, rackAware: boolean): Failure {
    const placement = assignments
      ? { assignments }
      : this.placeReplicas(partitions ?? 0, replicationFactor ?? 0, rackAware);
    if (isFailure(placement)) return placement;
    const problem = this.nameProblem(name);
    if (problem.errorCode !== 'NONE') return problem;
    const assignmentError = newAssignmentProblem(placement.assignments);
    if (assignmentError) return assignmentError;
    this.zooKeeper.writeTopic(name, placement.assignments, configs);
    return noError;
  }

  /**
   * AdminZkClient.addPartitions.
   * @param count the topic's new total number of partitions
   * @param assignments the replicas of the new partitions. If it is empty, they are placed automatically. Otherwise its
   * length, not `count`, decides how many partitions are added
   */
  addPartitions(name: string, count: number, assignments: readonly (readonly number[])[]): Failure {
    const rackProblem = this.rackProblem();
    if (rackProblem) return rackProblem;
    const existing = this.topic(name)?.partitions ?? [];
    const addedCount = count - existing.length;
    if (addedCount <= 0) {
      return failure(
        'INVALID_PARTITIONS',
        `The number of partitions for a topic can only be increased. Topic ${name} currently has ${existing.length} ` +
          `partitions, ${count} would not be an increase.`,
      );
    }
    const firstReplicas = (existing[0]?.replicas ?? '').split(',').map(Number);
    const { brokers } = this;
    if (assignments.length > 0) {
      const alive = new Set(brokers.map(({ id }) => id));
      const problem = addedAssignmentProblem(assignments, existing.length, firstReplicas.length, alive) ?? noError;
      if (problem.errorCode !== 'NONE') return problem;
    }
    // As in Kafka, the placement starts at the broker of partition 0's first replica, or at the next live broker.
    const startIndex = Math.max(
      0,
      brokers.findIndex(({ id }) => id >= firstReplicas[0]!),
    );
    const placement =
      assignments.length > 0
        ? { assignments }
        : this.placeReplicas(addedCount, firstReplicas.length, /* rackAware */ true, {
            startIndex,
            startPartition: existing.length,
          });
    if (isFailure(placement)) return placement;
    this.zooKeeper.writePartitions(name, placement.assignments);
    return noError;
  }

  /** Asks the controller to delete the topic. Returns false if that fails, as for an already marked topic. */
  markForDeletion(topic: string): boolean {
    return this.createAdminZnode(`/admin/delete_topics/${topic}`, null);
  }

  /** Asks the controller for a preferred leader election. Returns false if that fails, as for a second request. */
  requestPreferredElection(partitionsJson: string): boolean {
    return this.createAdminZnode('/admin/preferred_replica_election', partitionsJson);
  }

  configs(type: 'topic' | 'broker', name: string): ReadonlyMap<string, string> {
    return this.zooKeeper.configs(type, name);
  }

  /** The names of the znodes below /config/`path`, in ZooKeeper's order. */
  configuredNames(path: string): readonly string[] {
    return this.zooKeeper.children(`${this.chroot}/config/${path}`);
  }

  quotas(entity: QuotaEntity): ReadonlyMap<string, string> {
    return this.zooKeeper.quotas(entity);
  }

  setConfigs(type: 'topic' | 'broker', name: string, configs: ReadonlyMap<string, string>): void {
    this.warnUnchecked();
    this.zooKeeper.writeConfigs(type, name, configs);
  }

  /** A value of null removes that quota. */
  setQuotas(
    entity: QuotaEntity,
    changes: ReadonlyMap<string, TypedQuota | null>,
    { leavesNothing }: { readonly leavesNothing: boolean },
  ): void {
    // Kafka deletes an empty znode instead of writing it.
    if (!leavesNothing) this.warnUnchecked();
    this.zooKeeper.writeQuotas(entity, changes);
  }

  /** A user's credentials by mechanism, as texts from ZooKeeper. */
  credentials(user: string): ReadonlyMap<string, string> {
    return this.zooKeeper.credentials(user);
  }

  setCredentials(user: string, deleted: readonly ScramMechanism[], passwords: readonly NewPassword[]): void {
    if (deleted.length + passwords.length === 0) return;
    const upsertions = passwords.map((password) => saltedCredential(user, password, this.environment.random));
    this.zooKeeper.writeCredentials(user, deleted, upsertions);
  }

  /**
   * Logs the warning of KafkaZkClient.setOrCreateEntityConfigs. Kafka warns because the controller may miss direct
   * writes to ZooKeeper during a migration to KRaft.
   */
  private warnUnchecked(): void {
    const message = 'Setting entity configs without any checks on the controller.';
    if (clientVersions[this.environment.profile.toolVersion].warnsOfUncheckedConfigs)
      logNow(this.environment, 'WARN', message, 'kafka.zk.KafkaZkClient');
  }

  /** Creates a persistent znode (no `session`) that is open to all (no `acl`). Returns false if that fails. */
  private createAdminZnode(path: string, data: string | null): boolean {
    const znode = { path: this.chroot + path, data, isSequential: false, acl: null, session: null };
    return this.zooKeeper.create(znode, /* the client's authenticated identities */ []).ok;
  }

  /**
   * AdminZkClient.getBrokerMetadatas and AdminUtils.assignReplicasToBrokers.
   * @param start only for an existing topic: the index of the first broker, and the number of the first new partition
   */
  private placeReplicas(
    partitions: number,
    replicationFactor: number,
    rackAware: boolean,
    start?: ShiftStart,
  ): { readonly assignments: readonly (readonly number[])[] } | Failure {
    const brokers: readonly BrokerWithRack[] = this.brokers;
    const rackProblem = rackAware ? this.rackProblem() : undefined;
    if (rackProblem) return rackProblem;
    if (partitions <= 0) return failure('INVALID_PARTITIONS', 'Number of partitions must be larger than 0.');
    if (replicationFactor <= 0)
      return failure('INVALID_REPLICATION_FACTOR', 'Replication factor must be larger than 0.');
    const { messages } = this.environment.profile;
    if (replicationFactor > brokers.length)
      return failure('INVALID_REPLICATION_FACTOR', messages.tooFewBrokers(replicationFactor, brokers.length));
    if (partitions > maxPlacedPartitions) return failure('UNKNOWN_SERVER_ERROR', outOfMemoryMessage);
    const candidates = rackAware ? brokers : brokers.map(({ id }) => ({ id, rack: null }));
    const placement = () => placeShifted(candidates, partitions, replicationFactor, this.environment.random, start);
    // `placeNewTopic` and `requireCountFits` throw if the partitions do not fit into a znode.
    if (!start) return { assignments: placeNewTopic(partitions, placement) };
    requireCountFits(start.startPartition + partitions);
    return { assignments: placement() };
  }

  /** AdminZkClient.validateTopicCreate */
  private nameProblem(name: string): Failure {
    const { messages } = this.environment.profile;
    const invalid = topicNameProblem(name, messages.topicNameInvalid);
    if (invalid !== undefined) return failure('INVALID_TOPIC_EXCEPTION', invalid);
    const names = this.topicNames();
    if (names.includes(name)) return failure('TOPIC_ALREADY_EXISTS', messages.topicAlreadyExists(name));
    const others = hasCollisionChars(name) ? names.filter((other) => collides(other, name)) : [];
    return others.length === 0
      ? noError
      : failure('INVALID_TOPIC_EXCEPTION', messages.topicCollision(name, others.join(', ')));
  }

  /** Either all brokers or none must have a rack (AdminZkClient.getBrokerMetadatas). */
  private rackProblem(): Failure | undefined {
    const { brokers } = this;
    const countWithRack = brokers.filter(({ rack }) => rack !== null).length;
    if (countWithRack === 0 || countWithRack === brokers.length) return undefined;
    return failure(
      'UNKNOWN_SERVER_ERROR',
      'Not all brokers have rack information. Add --disable-rack-aware in command line to make replica assignment ' +
        'without rack information.',
    );
  }
}
