import type { Setback } from '../../../../../base/protocol/clientNeeds';
import type { Phrase } from '../../../../../base/text/phrase';
import { optionValue } from '../../../../../base/typedCall';
import { findPartition } from '../../../../../sim/model/findPartition';
import { hasStaleMetadata } from '../../../../../sim/model/linkedNodes';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { readKafkaCall } from '../../../../common/command/arguments/kafkaCall';
import type { ToolRun } from '../../../../common/command/toolRuns/toolWatcher';
import { keyedWrites } from '../../diagnosis/symptoms';
import { cutsToController, firstOf, ofBroker, ofController, slowLinks } from './blockers';
import { bootstrapReason } from './bootstrapReason';
import { brokerReason, controllerReason, lateGroupReason, missingTopicReason, placementReason } from './clusterReasons';
import { leaderReason } from './partitionReasons';
import { blockedAt, firstReason, inOneText, type Reason, reasonText } from './reason';
import { exchangeReason } from './requestReasons';
import { fetchReason, noRecordsReason, unreadPartitionReason } from './unreadRecords';

/** Why a tool has failed, from its requests and from what stands in their way. Undefined if that is not known. */
export function toolReason(view: StoredCluster, run: ToolRun): Phrase | undefined {
  const reader = run.hasReadRecords ? run.trace.consumer?.() : undefined;
  const reason = reader
    ? unreadPartitionReason(view, reader)
    : (bootstrapReason(view, run) ?? reasonAfterBootstrap(view, run) ?? ownPlacementReason(view, run));
  return reasonText(reason);
}

/** With --zookeeper, the tool places the replicas itself, so no request shows that brokers are missing. */
function ownPlacementReason(view: StoredCluster, { clients, words }: ToolRun): Reason | undefined {
  const replicas = Number(optionValue(readKafkaCall(words), 'replication-factor'));
  return replicas > 0 && clients.includes('zookeeper-client') ? placementReason(view, replicas) : undefined;
}

type ClientRun = Pick<ToolRun, 'trace' | 'clients' | 'firstOffset' | 'hasEnded'>;

export function reasonAfterBootstrap(view: StoredCluster, run: ClientRun): Reason | undefined {
  const { all, lacksAnswer } = run.trace;
  const exchanges = all.filter((entry) => entry.kind === 'exchange');
  const askedIds = exchanges.filter(({ apiKey }) => apiKey === 'Metadata').map(({ nodeId }) => nodeId);
  if (exchanges.length === 0) return undefined;
  const consumer = run.trace.consumer?.();
  // A partition or a request says more than the broker that was needed for it.
  const entries = all.toSorted((one, other) => Number(one.kind === 'broker') - Number(other.kind === 'broker'));
  const failure =
    (consumer && fetchReason(view, consumer, askedIds)) ??
    firstReason(entries, (entry) =>
      entry.kind === 'exchange'
        ? exchangeReason(view, entry, run.firstOffset)
        : setbackReason(view, run, entry, askedIds),
    );
  if (failure || !(consumer || lacksAnswer)) return failure;
  const stale = askedIds.filter((id) => hasStaleMetadata(view, id));
  const usedIds = exchanges.map(({ nodeId }) => nodeId);
  const inNetwork =
    blockedAt(view, ['The tool may have got outdated metadata'], stale, (id) =>
      firstOf(cutsToController(view, id), ofController(view)),
    ) ?? blockedAt(view, ['The answers come late'], usedIds, (id) => slowLinks(view, 'clients', id));
  if (!consumer) return inNetwork;
  const inLogs = noRecordsReason(view, consumer, run.hasEnded);
  if (consumer.positions.length > 0) return inLogs ?? inNetwork;
  const hasLeftGroup = run.hasEnded && exchanges.some(({ apiKey }) => apiKey === 'FindCoordinator');
  return inNetwork ?? (hasLeftGroup ? lateGroupReason(view, consumer.group, run.firstOffset) : undefined) ?? inLogs;
}

function setbackReason(
  view: StoredCluster,
  { clients }: ClientRun,
  setback: Setback,
  askedIds: readonly number[],
): Reason | undefined {
  switch (setback.kind) {
    case 'bootstrap':
    case 'zookeeper-server':
      return undefined;
    case 'broker':
      return brokerReason(view, setback.id);
    case 'controller': {
      const ids = setback.id === undefined ? [] : [setback.id];
      return (
        blockedAt(view, ['The controller does not answer'], ids, (id) => ofBroker(view, id)) ??
        controllerReason(view, askedIds)
      );
    }
    case 'topic':
      return missingTopicReason(view, setback.topic, askedIds);
    case 'leader': {
      const partition = findPartition(view, setback);
      const reason = missingTopicReason(view, setback.topic, []) ?? (partition && leaderReason(view, partition));
      const isProducer = clients.some((client) => typeof client === 'object' && client.kind === 'producer');
      if (!reason || !partition || !isProducer) return reason;
      return { ...reason, text: inOneText([reason.text, ...keyedWrites(view, partition)]) };
    }
    default:
      return setback satisfies never;
  }
}
