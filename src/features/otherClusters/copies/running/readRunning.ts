import { compareTexts } from '../../../../base/compareTexts';
import type { Address } from '../../../../base/protocol/network';
import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import type { Message } from '../../../../base/text/phrase';
import type { Invocation } from '../../../../host/interfaces/processes';
import { CliRefusal } from '../../../common/command/context';
import { BrokerConnection, ConnectionError } from '../../../common/wire/brokerConnection';
import { type ClusterPart, emptySavedCluster, recordGap, type SavedCluster } from '../savedCluster';
import { controllerMetadata } from './controllerMetadata';
import { readBroker } from './readBroker';
import {
  addMetadata,
  askForMetadata,
  readElr,
  readFencedBrokers,
  readQuorum,
  readReassignments,
  readTopicConfigs,
} from './readCluster';
import type { ReadFrom, ReadOnlyConnection } from './readingConnection';
import { connectionOptions } from './security';

/** The number of brokers that are asked at the same time. Each one gets one request at a time. */
const parallelReads = 16;

type Read = (connection: ReadOnlyConnection, cluster: SavedCluster) => Promise<void>;

/**
 * Reads a running cluster, so that `kafka-lab init --like` can copy it. The result's `gaps` list the parts that could
 * not be read.
 * @param configFile the path of a client.properties file
 * @throws CliRefusal if no address answers with a list of running brokers
 */
export async function readRunningCluster(
  invocation: Invocation,
  bootstrap: readonly Address[],
  configFile: string | undefined,
): Promise<SavedCluster> {
  const options = configFile === undefined ? {} : await connectionOptions(invocation, configFile);
  const cluster = emptySavedCluster();
  const readFrom: ReadFrom = (address, read) =>
    new BrokerConnection(address, options)
      .whileConnected(read)
      .catch((error) => (error instanceof ConnectionError ? error : Promise.reject(error)));
  // If the connection fails, the copy continues without this part. The gap is reported to the user later.
  const readPart = async (part: ClusterPart, address: Address, read: Read, brokerId?: string) => {
    const failure = await readFrom(address, (connection) => read(connection, cluster));
    if (failure) recordGap(cluster, part, failure.phrase, brokerId);
  };
  const failures: Message[] = [];
  for (const given of bootstrap) {
    const first = await readFrom(given, askForMetadata);
    if (first instanceof ConnectionError || first.metadata.brokers.length === 0) {
      const reason: Message = first instanceof ConnectionError ? first.phrase : ['it lists no running broker'];
      failures.push(['{0}:{1} cannot be imported: {2}', given.host, given.port, reason]);
      continue;
    }
    // With ZooKeeper, only the controller is sure to have current metadata, and only it lists reassignments.
    const answer = first.usesZooKeeper ? await controllerMetadata(cluster, first, readFrom) : first;
    const { address, metadata } = answer;
    addMetadata(cluster, answer);
    await readPart('fenced brokers', address, readFencedBrokers);
    await readPart('the ELR of partitions', address, readElr);
    await readPart('running reassignments', address, readReassignments);
    await readPart('the controller quorum', address, readQuorum);
    const byLeader = partitionsByLeader(cluster);
    const brokerQueue = metadata.brokers.values();
    const readBrokers = async () => {
      for (const { nodeId, ...brokerAddress } of brokerQueue) {
        const read: Read = (connection) => readBroker(connection, cluster, nodeId, byLeader.get(nodeId) ?? []);
        await readPart('settings, logs and groups of brokers', brokerAddress, read, String(nodeId));
      }
    };
    await Promise.all(Array.from({ length: parallelReads }, readBrokers));
    await readPart('settings of topics', address, readTopicConfigs);
    const lacksGroups = [...cluster.gaps.values()].some(({ part }) => part.includes('groups'));
    if (!lacksGroups) cluster.completeLists.add('groups');
    // The order of the answers must not change the copy.
    const { topics, groups, defaultConfigs } = cluster;
    return { ...cluster, topics: sorted(topics), groups: sorted(groups), defaultConfigs: sorted(defaultConfigs) };
  }
  throw new CliRefusal(failures.reduce((one, other) => ['{0}. {1}', one, other]));
}

function sorted<T>(map: ReadonlyMap<string, T>): Map<string, T> {
  return new Map([...map].sort(([one], [other]) => compareTexts(one, other)));
}

function partitionsByLeader({ brokers, topics }: SavedCluster): ReadonlyMap<number, readonly TopicPartition[]> {
  const byLeader = new Map([...brokers.keys()].map((id) => [id, [] as TopicPartition[]]));
  for (const [topic, { partitions }] of topics)
    for (const [partition, { leader }] of partitions) byLeader.get(leader)?.push({ topic, partition });
  return byLeader;
}
