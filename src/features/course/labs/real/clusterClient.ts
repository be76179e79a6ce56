import { brokerIdList, consumerReplicaId, offsetTimestamps, zeroUuid } from '../../../../base/protocol/fields';
import type { Response } from '../../../../base/protocol/messages';
import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import {
  type RealCommit,
  type RealGroup,
  type RealPartition,
  type RealView,
  ValueUnavailable,
} from '../../../common/checks/realView';
import { BrokerRequests } from './brokerRequests';

/** With this replica id a follower answers too, from its own log (ListOffsetsRequest.DEBUGGING_REPLICA_ID). */
const debuggingReplicaId = -2;
const deleteTimeoutMs = 30_000;

/** Reads the values that a lab's checks need from a real cluster. */
export class ClusterClient implements RealView {
  /** The nodes that the lab has stopped, killed or paused, by id. The cluster itself cannot report this. */
  readonly downNodes = new Map<number, 'stopped' | 'killed' | 'paused'>();

  private constructor(private readonly requests: BrokerRequests) {}

  /**
   * @param bootstrap such as "localhost:9092,localhost:9093"
   * @throws RealClusterError if no broker answers
   */
  static async connect(bootstrap: string): Promise<ClusterClient> {
    return new ClusterClient(await BrokerRequests.connect(bootstrap));
  }

  /** Whether the cluster uses KRaft. */
  get hasQuorum(): boolean {
    return this.requests.offers('DescribeQuorum');
  }

  /** The addresses of all brokers, as tools expect them. */
  get bootstrapServers(): string {
    return [...this.requests.addresses.keys()].map((id) => this.addressOf(id)).join();
  }

  /** The address that a broker gives to clients: "localhost:9092". */
  addressOf(id: number): string | undefined {
    const address = this.requests.addresses.get(id);
    return address && `${address.host}:${address.port}`;
  }

  async topics(): Promise<readonly string[]> {
    const { topics } = await this.requests.metadata(/* all topics */ null);
    return [...topics].flatMap(({ name, isInternal }) => (name && !isInternal ? [name] : []));
  }

  async partitions(topic: string): Promise<readonly RealPartition[] | undefined> {
    const { topics } = this.requests.offers('DescribeTopicPartitions')
      ? await this.requests.sendToAny('DescribeTopicPartitions', { topics: [{ name: topic }] })
      : await this.requests.metadata([topic]);
    const found = [...topics].find(({ name }) => name === topic);
    if (!found || found.partitions.length === 0) return undefined;
    return found.partitions
      .map((partition) => ({
        partition: partition.partitionIndex,
        leader: partition.leaderId,
        leaderEpoch: partition.leaderEpoch ?? -1,
        replicas: brokerIdList(partition.replicaNodes),
        isr: brokerIdList(partition.isrNodes),
        ...elrOf(partition),
      }))
      .sort((one, other) => one.partition - other.partition);
  }

  async brokers(): Promise<readonly number[]> {
    return [...this.requests.addresses.keys()].sort((one, other) => one - other);
  }

  async aliveBrokers(): Promise<readonly number[]> {
    const { brokers } = await this.requests.metadata(/* no topics */ []);
    return brokers.map(({ nodeId }) => nodeId).sort((one, other) => one - other);
  }

  async controller(): Promise<number | null> {
    // With KRaft, metadata reports a random broker as the controller, so we ask for the quorum's leader instead.
    const id = this.hasQuorum
      ? (
          await this.requests.sendToAny('DescribeQuorum', {
            topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }],
          })
        ).topics[0]?.partitions[0]?.leaderId
      : (await this.requests.metadata([])).controllerId;
    return id === undefined || id < 0 ? null : id;
  }

  async config(kind: 'topic' | 'broker', name: string, config: string): Promise<string | undefined> {
    const request = { resources: [{ resourceType: kind, resourceName: name, configurationKeys: [config] }] };
    const { results } =
      kind === 'broker'
        ? await this.requests.sendTo(Number(name), 'DescribeConfigs', request)
        : await this.requests.sendToAny('DescribeConfigs', request);
    const found = [...results][0]?.configs.find((each) => each.name === config);
    return found && (found.value ?? '');
  }

  async offset(
    { topic, partition }: TopicPartition,
    position: 'start' | 'high watermark' | 'end',
    broker?: number,
  ): Promise<number> {
    if (position === 'high watermark' && broker !== undefined)
      throw new ValueUnavailable(['only a leader reports its high watermark']);
    const brokerId = broker ?? (await this.partitions(topic))?.[partition]?.leader ?? -1;
    if (brokerId < 0)
      throw new ValueUnavailable(['{0}-{1} has no leader, so its offsets are not available', topic, partition]);
    const timestamp = offsetTimestamps[position === 'start' ? 'earliest' : 'latest'];
    const { topics } = await this.requests.sendTo(brokerId, 'ListOffsets', {
      replicaId: position === 'high watermark' ? consumerReplicaId : debuggingReplicaId,
      isolationLevel: 'read_uncommitted',
      topics: [{ name: topic, partitions: [{ partitionIndex: partition, timestamp }] }],
    });
    const result = topics[0]?.partitions[0];
    if (result?.errorCode !== 'NONE')
      throw new ValueUnavailable(['broker {0} does not report offsets of {1}-{2}', brokerId, topic, partition]);
    return result.offset ?? 0;
  }

  async group(id: string): Promise<RealGroup | undefined> {
    const found = await this.findGroup(id);
    if (!found) return undefined;
    const { groups } = await this.requests.sendTo(found.coordinator, 'DescribeGroups', { groups: [id] });
    return { state: found.state, members: groups[0]?.members.length ?? 0 };
  }

  async committedOffsets(id: string): Promise<ReadonlyMap<string, RealCommit>> {
    const found = await this.findGroup(id);
    if (!found) return new Map();
    // Before version 8, the request and the response have the fields of one group instead of a list.
    const query = { groupId: id, topics: null };
    const response = await this.requests.sendTo(found.coordinator, 'OffsetFetch', { ...query, groups: [query] });
    const { topics } = response.groups[0] ?? (response as unknown as Response<'OffsetFetch'>['groups'][0]);
    return new Map(
      topics.flatMap(({ name: topic = '', partitions }) =>
        partitions.map(({ partitionIndex: partition, committedOffset }) => [
          `${topic}-${partition}`,
          { topic, partition, offset: committedOffset },
        ]),
      ),
    );
  }

  async processState(id: number): Promise<string> {
    const downState = this.downNodes.get(id);
    const address = this.requests.addresses.get(id);
    if (downState === 'paused' || !address) return downState ?? 'running';
    return (await this.requests.isListening(address)) ? 'running' : (downState ?? 'stopped');
  }

  /** "silent": the broker does not run, but its session has not expired yet. After that it is "fenced" or "gone". */
  async sessionState(id: number): Promise<string> {
    if (!(await this.aliveBrokers()).includes(id)) return this.hasQuorum ? 'fenced' : 'gone';
    return (await this.processState(id)) === 'running' ? 'alive' : 'silent';
  }

  /** Missing topics are ignored. */
  async deleteTopics(names: readonly string[]): Promise<void> {
    // With KRaft, metadata reports a random broker as the controller, and each broker forwards the request.
    const { controllerId = -1 } = await this.requests.metadata([]);
    await this.requests.sendTo(controllerId, 'DeleteTopics', {
      topics: names.map((name) => ({ name, topicId: zeroUuid })),
      topicNames: names,
      timeoutMs: deleteTimeoutMs,
    });
  }

  /** The coordinator and the state of a group. Each broker lists only the groups that it coordinates. */
  private async findGroup(id: string): Promise<{ readonly coordinator: number; readonly state: string } | undefined> {
    for (const coordinator of await this.aliveBrokers()) {
      const { groups } = await this.requests.sendTo(coordinator, 'ListGroups', { statesFilter: [], typesFilter: [] });
      const found = groups.find(({ groupId }) => groupId === id);
      if (found) return { coordinator, state: found.groupState ?? '' };
    }
    return undefined;
  }
}

/** The ELR of a partition. Releases before KIP-966 have none. */
function elrOf(partition: object): Pick<RealPartition, 'elr' | 'lastKnownElr'> {
  const { eligibleLeaderReplicas, lastKnownElr } = partition as Record<string, string | null | undefined>;
  return { elr: brokerIdList(eligibleLeaderReplicas ?? ''), lastKnownElr: brokerIdList(lastKnownElr ?? '') };
}
