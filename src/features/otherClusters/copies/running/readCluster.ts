import { brokerIdList, zeroUuid } from '../../../../base/protocol/fields';
import type { Request, Response } from '../../../../base/protocol/messages';
import { verbatim } from '../../../../base/text/phrase';
import { noLeader } from '../../../../sim/model/cluster';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { setVoters } from '../quorumParsers';
import { recordGap, type SavedCluster, type SavedPartition } from '../savedCluster';
import { isOkElseRecordGap } from './gaps';
import type { ReadOnlyConnection } from './readingConnection';

// The functions of this file read parts of a running cluster into `cluster`. If a response has an error code, they
// record a "gap" in `cluster`: the missing part, the reason, and the affected topic, if there is one.

const topicsPerRequest = 500;
const listReassignmentsTimeoutMs = 15_000;

/** The brokers and all topics with their partitions, as one broker reports them. */
export interface MetadataAnswer extends Pick<ReadOnlyConnection, 'address' | 'versions'> {
  readonly metadata: Response<'Metadata'>;
  readonly usesZooKeeper: boolean;
}

export async function askForMetadata(connection: ReadOnlyConnection): Promise<MetadataAnswer> {
  // `topics: null` asks for all topics.
  const metadata = await connection.sendRequest('Metadata', { topics: null, allowAutoTopicCreation: false });
  const { address, versions } = connection;
  // Only KRaft brokers support DescribeQuorum.
  return { address, versions, metadata, usesZooKeeper: connection.maxVersionOf('DescribeQuorum') === undefined };
}

export function addMetadata(cluster: SavedCluster, { metadata, versions, usesZooKeeper }: MetadataAnswer): void {
  for (const { nodeId, host, rack } of metadata.brokers) {
    cluster.brokers.set(nodeId, { host, dynamicConfigs: new Map() });
    cluster.racks.set(nodeId, rack ?? null);
  }
  for (const { errorCode, name, topicId, partitions } of metadata.topics) {
    if (!isOkElseRecordGap(cluster, errorCode, 'whole topics', name!)) continue;
    cluster.topics.set(name!, {
      // Error messages show `location`. A running cluster has no file and line, so they show the topic's name.
      location: verbatim(name!), // A verbatim text is not translated.
      topicId: topicId === zeroUuid ? undefined : topicId,
      partitionCount: partitions.length,
      isMarkedForDeletion: false,
      partitions: new Map(partitions.map((each) => [each.partitionIndex, partitionOf(each)])),
    });
    if (name === offsetsTopic && partitions.some(({ leaderId }) => leaderId === noLeader))
      recordGap(cluster, 'offsets of groups', ['a partition of {0} has no leader', offsetsTopic]);
  }
  cluster.completeLists.add('topics');
  const { apiKeys, finalizedFeatures = [] } = versions;
  cluster.apiVersions = new Map(apiKeys.map(({ apiKey, maxVersion }) => [apiKey, maxVersion]));
  const features = Object.fromEntries(finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]));
  cluster.controllerPlan = {
    clusterId: metadata.clusterId ?? undefined,
    features: finalizedFeatures.length > 0 ? features : undefined,
    // With KRaft, Metadata reports a random broker as the controller.
    activeId: usesZooKeeper ? metadata.controllerId : undefined,
  };
}

/** Reads the fenced brokers, which Metadata leaves out. DescribeCluster lists them from version 2 on. */
export async function readFencedBrokers(connection: ReadOnlyConnection, cluster: SavedCluster): Promise<void> {
  if ((connection.maxVersionOf('DescribeCluster') ?? 0) < 2) return;
  const { errorCode, brokers } = await connection.sendRequest('DescribeCluster', { includeFencedBrokers: true });
  if (!isOkElseRecordGap(cluster, errorCode, 'fenced brokers')) return;
  for (const { brokerId, rack } of brokers) cluster.racks.set(brokerId, rack ?? null);
}

/** A partition in a response. Each string is a list of broker ids, such as "1,2,3". */
interface PartitionInfo {
  readonly leaderId: number;
  readonly replicaNodes: string;
  readonly isrNodes: string;
  readonly eligibleLeaderReplicas?: string | null;
  readonly lastKnownElr?: string | null;
}

function partitionOf(info: PartitionInfo): SavedPartition {
  return {
    leader: info.leaderId,
    replicas: brokerIdList(info.replicaNodes),
    isr: brokerIdList(info.isrNodes),
    elr: brokerIdList(info.eligibleLeaderReplicas ?? ''),
    lastKnownElr: brokerIdList(info.lastKnownElr ?? ''),
    addingReplicas: [],
    removingReplicas: [],
  };
}

/** Reads the ELR (eligible leader replicas). Only partitions with replicas outside their ISR can have an ELR. */
export async function readElr(connection: ReadOnlyConnection, cluster: SavedCluster): Promise<void> {
  const { topics, controllerPlan } = cluster;
  if (!controllerPlan.features?.['eligible.leader.replicas.version']) return;
  const names = [...topics]
    .filter(([, { partitions }]) => [...partitions.values()].some(({ isr, replicas }) => isr.length < replicas.length))
    .map(([name]) => ({ name }));
  for (let at = 0; at < names.length; at += topicsPerRequest) {
    let request: Request<'DescribeTopicPartitions'> = { topics: names.slice(at, at + topicsPerRequest) };
    do {
      const page = await connection.sendRequest('DescribeTopicPartitions', request);
      for (const { errorCode, name, partitions } of page.topics) {
        if (!isOkElseRecordGap(cluster, errorCode, 'the ELR of partitions', name!)) continue;
        for (const each of partitions) topics.get(name!)?.partitions.set(each.partitionIndex, partitionOf(each));
      }
      request = { ...request, cursor: page.nextCursor ?? null };
    } while (request.cursor);
  }
}

export async function readTopicConfigs(connection: ReadOnlyConnection, cluster: SavedCluster): Promise<void> {
  const all = [...cluster.topics.keys()].map(
    (resourceName) => ({ resourceType: 'topic', resourceName, configurationKeys: null }) as const,
  );
  for (let at = 0; at < all.length; at += topicsPerRequest) {
    const { results } = await connection.sendRequest('DescribeConfigs', {
      resources: all.slice(at, at + topicsPerRequest),
    });
    for (const { errorCode, resourceName: topic, configs } of results) {
      if (!isOkElseRecordGap(cluster, errorCode, 'settings of topics', topic)) continue;
      const [overrides, nonDefaultConfigs] = [new Map<string, string>(), new Map<string, string>()];
      for (const { name, value, configSource } of configs) {
        if (value === null || configSource === 'DEFAULT_CONFIG') continue;
        nonDefaultConfigs.set(name, value);
        if (configSource === 'DYNAMIC_TOPIC_CONFIG') overrides.set(name, value);
      }
      cluster.topicConfigs.set(topic, overrides);
      cluster.topics.set(topic, { ...cluster.topics.get(topic)!, nonDefaultConfigs });
    }
  }
}

/** Reads the running reassignments. With ZooKeeper only the controller answers. */
export async function readReassignments(connection: ReadOnlyConnection, cluster: SavedCluster): Promise<void> {
  const { errorCode, topics } = await connection.sendRequest('ListPartitionReassignments', {
    timeoutMs: listReassignmentsTimeoutMs,
  });
  if (!isOkElseRecordGap(cluster, errorCode, 'running reassignments')) return;
  cluster.completeLists.add('reassignments');
  for (const { name, partitions } of topics)
    for (const { partitionIndex, addingReplicas, removingReplicas } of partitions)
      cluster.reassignments.set(`${name}-${partitionIndex}`, {
        addingReplicas: brokerIdList(addingReplicas),
        removingReplicas: brokerIdList(removingReplicas),
      });
}

/** Reads the voters of a KRaft quorum and its leader. */
export async function readQuorum(connection: ReadOnlyConnection, cluster: SavedCluster): Promise<void> {
  if (connection.maxVersionOf('DescribeQuorum') === undefined) return;
  const { errorCode, topics } = await connection.sendRequest('DescribeQuorum', {
    topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }],
  });
  const quorum = topics[0]?.partitions[0];
  if (!isOkElseRecordGap(cluster, quorum?.errorCode ?? errorCode, 'the controller quorum') || !quorum) return;
  const { currentVoters, leaderId, leaderEpoch } = quorum;
  const voters = currentVoters.map(({ replicaId: id, lastFetchTimestamp = -1 }) => ({
    id,
    lastFetchMs: lastFetchTimestamp < 0 ? undefined : lastFetchTimestamp,
  }));
  setVoters(cluster, voters, leaderId);
  cluster.controllerPlan = { ...cluster.controllerPlan, epoch: leaderEpoch };
  // Version 0 has no times.
  if (connection.maxVersionOf('DescribeQuorum') === 0) {
    cluster.deadVoters.clear();
    cluster.hasVoterStates = false;
  }
}
