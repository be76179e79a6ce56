import { clientLibrary } from '../../../labs/real/brokerRequests';
import { RealTrouble } from '../../../labs/real/trouble';
import type { Address } from '../../../protocol/network';
import type { TopicPartition } from '../../../protocol/topicPartition';
import { CliRefusal } from '../../context';
import { emptySavedCluster, noteGap, type Part, type SavedCluster } from '../savedCluster';
import { readBroker } from './readBroker';
import { readMetadata, readQuorum, readReassignments, readTopicConfigs } from './readCluster';
import { NoAnswer, ReadingConnection } from './readingConnection';
import { connectionOptions } from './security';

/** Brokers that are asked at the same time. Each one gets one request at a time. */
const brokersAtOnce = 16;

type Read<T> = (from: ReadingConnection, cluster: SavedCluster) => Promise<T>;

/**
 * Reads a running cluster. Parts that cannot be read are noted as gaps.
 * @param configFile a client.properties
 * @throws CliRefusal if none of the addresses answers
 */
export async function readRunning(
  bootstrap: readonly Address[],
  configFile: string | undefined,
): Promise<SavedCluster> {
  const kafka = await clientLibrary().catch((error) => {
    throw error instanceof RealTrouble ? new CliRefusal(error.message) : error;
  });
  const options = configFile === undefined ? {} : await connectionOptions(configFile);
  const cluster = emptySavedCluster();
  const at = <T>(address: Address, read: Read<T>): Promise<T | NoAnswer> =>
    new ReadingConnection(kafka, address, options)
      .during((from) => read(from, cluster))
      .catch((error) => (error instanceof NoAnswer ? error : Promise.reject(error)));
  const readPart = async (part: Part, address: Address, read: Read<void>, name?: string) => {
    const failure = await at(address, read);
    if (failure) noteGap(cluster, part, failure.message, name);
  };
  const failures: string[] = [];
  for (const address of bootstrap) {
    const metadata = await at(address, readMetadata);
    if (metadata instanceof NoAnswer || metadata.brokers.length === 0) {
      const reason = metadata instanceof NoAnswer ? metadata.message : 'it lists no running broker';
      failures.push(`${address.host}:${address.port} cannot be copied: ${reason}`);
      continue;
    }
    const controller = metadata.brokers.find(({ nodeId }) => nodeId === cluster.control.activeId) ?? address;
    await readPart('running reassignments', controller, readReassignments);
    await readPart('the controller quorum', address, readQuorum);
    const led = partitionsByLeader(cluster);
    const waiting = metadata.brokers.values();
    const readBrokers = async () => {
      for (const { nodeId, ...own } of waiting) {
        const read: Read<void> = (from) => readBroker(from, cluster, nodeId, led.get(nodeId) ?? []);
        await readPart('settings, logs and groups of brokers', own, read, String(nodeId));
      }
    };
    await Promise.all(Array.from({ length: brokersAtOnce }, readBrokers));
    await readPart('settings of topics', address, readTopicConfigs);
    // The order of the answers must not change the copy.
    const { topics, groups, defaultConfigs } = cluster;
    return { ...cluster, topics: sorted(topics), groups: sorted(groups), defaultConfigs: sorted(defaultConfigs) };
  }
  throw new CliRefusal(failures.join('. '));
}

function sorted<T>(map: ReadonlyMap<string, T>): Map<string, T> {
  return new Map([...map].sort(([one], [other]) => (one < other ? -1 : 1)));
}

function partitionsByLeader({ brokers, topics }: SavedCluster): ReadonlyMap<number, readonly TopicPartition[]> {
  const led = new Map([...brokers.keys()].map((id) => [id, [] as TopicPartition[]]));
  for (const [topic, { partitions }] of topics)
    for (const [partition, { leader }] of partitions) led.get(leader)?.push({ topic, partition });
  return led;
}
