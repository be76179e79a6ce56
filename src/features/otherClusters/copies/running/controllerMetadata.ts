import { compareTexts } from '../../../../base/compareTexts';
import { brokerIdList } from '../../../../base/protocol/fields';
import type { Response } from '../../../../base/protocol/messages';
import type { Address } from '../../../../base/protocol/network';
import { ConnectionError } from '../../../common/wire/brokerConnection';
import { recordGap, type SavedCluster } from '../savedCluster';
import { askForMetadata, type MetadataAnswer } from './readCluster';
import type { ReadFrom } from './readingConnection';

// With ZooKeeper, a broker knows only what the controller has sent it. If the controller cannot reach it, it reports
// old leaders and ISRs for ever.

/** A change that is just on its way looks like old metadata. So a broker that disagrees is asked this many times. */
const maxRounds = 3;

interface AskedBroker {
  readonly id: number;
  readonly address: Address;
  /** The broker that it takes for the controller. */
  readonly controllerId: number | undefined;
}

/**
 * Asks every broker, notes in `cluster` which of them disagree with the controller, and returns the controller's
 * answer. If no controller answers, it records a gap and returns `first`.
 */
export async function controllerMetadata(
  cluster: SavedCluster,
  first: MetadataAnswer,
  readFrom: ReadFrom,
): Promise<MetadataAnswer> {
  const { brokers, failures } = await findBrokers(first.metadata, readFrom);
  const supporters = ({ id }: AskedBroker) => brokers.filter(({ controllerId }) => controllerId === id).length;
  // A former controller that has lost ZooKeeper still names itself.
  const [controller] = brokers
    .filter(({ id, controllerId }) => id === controllerId)
    .sort((one, other) => supporters(other) - supporters(one) || one.id - other.id);
  let current: MetadataAnswer | undefined;
  let suspects = brokers.filter((broker) => broker !== controller);
  for (let round = 0; controller && round < maxRounds && (round === 0 || suspects.length > 0); round++) {
    const answer = await readFrom(controller.address, askForMetadata);
    current = answer instanceof ConnectionError ? undefined : answer;
    if (!current) break;
    const expected = stateText(current.metadata);
    const disagreeing: AskedBroker[] = [];
    // One at a time, because each answer has all partitions.
    for (const broker of suspects) {
      const own = await readFrom(broker.address, askForMetadata);
      if (own instanceof ConnectionError) failures.set(broker.id, own);
      else if (stateText(own.metadata) !== expected) disagreeing.push(broker);
    }
    suspects = disagreeing;
  }
  if (!current) {
    recordGap(cluster, 'metadata of brokers', ['no controller answers']);
    return first;
  }
  for (const { nodeId } of current.metadata.brokers) {
    const failure = failures.get(nodeId);
    if (failure) recordGap(cluster, 'metadata of brokers', failure.phrase, String(nodeId));
  }
  cluster.staleBrokers = suspects.map(({ id }) => id).sort((one, other) => one - other);
  return current;
}

/** Asks each broker that any answer lists, because old metadata may lack the controller. */
async function findBrokers(first: Response<'Metadata'>, readFrom: ReadFrom) {
  const brokers: AskedBroker[] = [];
  const failures = new Map<number, ConnectionError>();
  const askedIds = new Set<number>();
  const ask = async ({ nodeId: id, host, port }: Response<'Metadata'>['brokers'][number]): Promise<void> => {
    if (askedIds.has(id)) return;
    askedIds.add(id);
    const answer = await readFrom({ host, port }, (connection) =>
      connection.sendRequest('Metadata', { topics: [], allowAutoTopicCreation: false }),
    );
    if (answer instanceof ConnectionError) {
      failures.set(id, answer);
      return;
    }
    brokers.push({ id, address: { host, port }, controllerId: answer.controllerId });
    await Promise.all(answer.brokers.map(ask));
  };
  await Promise.all(first.brokers.map(ask));
  return { brokers, failures };
}

/** A text that is the same for two answers if they have the same brokers, leaders, replicas and ISRs. */
function stateText({ controllerId, brokers, topics }: Response<'Metadata'>): string {
  const lines = [`controller ${controllerId}`, ...brokers.map(({ nodeId }) => `broker ${nodeId}`)];
  for (const { name, partitions } of topics) {
    for (const { partitionIndex, leaderId, replicaNodes, isrNodes } of partitions)
      lines.push(`${name}-${partitionIndex} ${leaderId} ${replicaNodes} ${brokerIdList(isrNodes).toSorted()}`);
  }
  return lines.sort(compareTexts).join('\n');
}
