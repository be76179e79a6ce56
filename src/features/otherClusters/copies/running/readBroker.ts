import { consumerReplicaId, offsetTimestamps } from '../../../../base/protocol/fields';
import type { Response } from '../../../../base/protocol/messages';
import { groupByTopic } from '../../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import { ConnectionError } from '../../../common/wire/brokerConnection';
import { addSetting } from '../configParsers';
import { type ClusterPart, recordGap, recordOtherGroup, type SavedCluster, type SavedDir } from '../savedCluster';
import { isOkElseRecordGap } from './gaps';
import type { ReadOnlyConnection } from './readingConnection';

/** In a request, null in place of a list asks for all configurations or all topics. */
const all = null;

/**
 * Reads a real broker for `kafka-lab init --like`: its settings, log sizes and groups, and the offsets of the
 * partitions that it leads. A part that cannot be copied is recorded as a gap, which the user sees with its reason.
 */
export async function readBroker(
  connection: ReadOnlyConnection,
  cluster: SavedCluster,
  id: number,
  ledPartitions: readonly TopicPartition[],
): Promise<void> {
  const ifOffered = (part: ClusterPart, reading: Promise<void>, name?: string) =>
    reading.catch((error) => {
      if (!(error instanceof ConnectionError && error.kind === 'not offered')) throw error;
      recordGap(cluster, part, error.phrase, name);
    });
  await ifOffered('settings of brokers', readConfigs(connection, cluster, id), String(id));
  await ifOffered('log sizes of brokers', readLogDirs(connection, cluster, id), String(id));
  await ifOffered('offsets of groups', readGroups(connection, cluster));
  if (ledPartitions.length === 0) return;
  for (const position of ['earliest', 'latest'] as const)
    await ifOffered('offsets of topics', readOffsets(connection, cluster, ledPartitions, position));
}

async function readConfigs(connection: ReadOnlyConnection, cluster: SavedCluster, id: number): Promise<void> {
  const entity = { type: 'broker', name: String(id) };
  const { results } = await connection.sendRequest('DescribeConfigs', {
    resources: [{ resourceType: 'broker', resourceName: entity.name, configurationKeys: all }],
    includeSynonyms: true,
  });
  for (const { errorCode, configs } of results) {
    if (!isOkElseRecordGap(cluster, errorCode, 'settings of brokers', entity.name)) continue;
    const broker = cluster.brokers.get(id)!;
    broker.staticConfigs = new Map(); // Undefined would mean that they are unknown.
    broker.printedNames = new Set(configs.map(({ name }) => name));
    for (const { name: configName, isSensitive, synonyms = [] } of configs) {
      if (isSensitive) cluster.hiddenNames.add(configName);
      for (const { source, name, value } of synonyms)
        if (!isSensitive && value !== null) addSetting(cluster, entity, source, name, value);
    }
  }
}

async function readLogDirs(connection: ReadOnlyConnection, cluster: SavedCluster, id: number): Promise<void> {
  const { errorCode = 'NONE', results } = await connection.sendRequest('DescribeLogDirs', { topics: all });
  // Before version 3 the response has no error code. A broker that denies the request returns an empty list.
  const error = errorCode === 'NONE' && results.length === 0 ? 'CLUSTER_AUTHORIZATION_FAILED' : errorCode;
  if (!isOkElseRecordGap(cluster, error, 'log sizes of brokers', String(id))) return;
  const currentSizes = new Map(results.flatMap(({ topics }) => [...sizesIn(topics, 'current')]));
  const dirs = results.map(({ errorCode, logDir, topics, usableBytes = -1 }): SavedDir => {
    let arrivingBytes = 0;
    for (const [name, bytes] of sizesIn(topics, 'future'))
      arrivingBytes += Math.max(0, (currentSizes.get(name) ?? 0) - bytes);
    for (const { name, partitions } of topics) {
      // The broker has logs of a topic that Metadata did not list. So this whole topic is missing in the copy.
      if (partitions.length > 0 && !cluster.topics.has(name))
        recordGap(
          cluster,
          'whole topics',
          [
            'the user lacks the permission {0}, or the topics were just created or deleted',
            '--operation Describe --topic',
          ],
          name,
        );
    }
    return {
      path: logDir,
      hasFailed: errorCode !== 'NONE',
      sizes: sizesIn(topics, 'current'),
      arrivingBytes,
      freeBytes: usableBytes < 0 ? undefined : usableBytes,
    };
  });
  cluster.logDirs.set(id, dirs);
}

/** Bytes by partition. A future log is the unfinished copy of one that is being moved to this directory. */
function sizesIn(
  topics: Response<'DescribeLogDirs'>['results'][number]['topics'],
  kind: 'current' | 'future',
): ReadonlyMap<string, number> {
  const sizes = new Map<string, number>();
  for (const { name, partitions } of topics) {
    for (const { partitionIndex, partitionSize, isFutureKey } of partitions)
      if (kind === (isFutureKey ? 'future' : 'current')) sizes.set(`${name}-${partitionIndex}`, partitionSize);
  }
  return sizes;
}

/** A broker lists only the groups that it coordinates, so no FindCoordinator is needed. */
async function readGroups(connection: ReadOnlyConnection, cluster: SavedCluster): Promise<void> {
  const groupList = await connection.sendRequest('ListGroups', { statesFilter: [], typesFilter: [] });
  isOkElseRecordGap(cluster, groupList.errorCode, 'offsets of groups');
  for (const { groupId, protocolType } of groupList.groups) {
    if (protocolType !== '' && protocolType !== 'consumer') {
      recordOtherGroup(cluster, groupId);
      continue;
    }
    // Before version 8, the request and the response have the fields of one group instead of a list.
    const query = { groupId, topics: all };
    const response = await connection.sendRequest('OffsetFetch', { ...query, groups: [query] });
    const { errorCode, topics } = response.groups[0] ?? (response as unknown as Response<'OffsetFetch'>['groups'][0]);
    if (!isOkElseRecordGap(cluster, errorCode, 'offsets of groups', groupId)) continue;
    const offsets = topics.flatMap(({ name, partitions }) =>
      partitions.map((each) => ({ topic: name!, partition: each.partitionIndex, offset: each.committedOffset })),
    );
    cluster.groups.set(
      groupId,
      offsets.filter(({ offset }) => offset >= 0),
    );
  }
}

async function readOffsets(
  connection: ReadOnlyConnection,
  cluster: SavedCluster,
  ledPartitions: readonly TopicPartition[],
  position: 'earliest' | 'latest',
): Promise<void> {
  const query = groupByTopic(ledPartitions, ({ partition }) => ({
    partitionIndex: partition,
    timestamp: offsetTimestamps[position],
  }));
  const { topics } = await connection.sendRequest('ListOffsets', {
    replicaId: consumerReplicaId,
    isolationLevel: 'read_uncommitted',
    topics: query.map(([name, partitions]) => ({ name, partitions })),
  });
  for (const { name, partitions } of topics)
    for (const { errorCode, partitionIndex, offset = 0 } of partitions)
      if (isOkElseRecordGap(cluster, errorCode, 'offsets of topics', name))
        cluster.offsets[position].set(`${name}-${partitionIndex}`, offset);
}
