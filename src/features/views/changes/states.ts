import type { ClusterNode } from '../../../sim/model/cluster';
import { isBroker, isConsideredAlive, isSameIncarnation } from '../../../sim/model/liveness';
import type { LossesByEpoch } from '../../../sim/model/lossesByEpoch';
import type { RecordType } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isZooKeeperStopped, zooKeeperOutage } from '../../../sim/model/zooKeeperState';
import type { ClockMode } from '../../../storage/sessions/clock';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { type TopicState, topicStateOf } from './partitionChanges';

/** The records of further partitions are not compared, so the report does not draw them for a write. */
const maxComparedLogs = 500;

/** What every command on a terminal remembers before it runs, so that it can tell a loss. */
export interface LossState {
  readonly clusterId: string;
  /** The offset of the history's next record. */
  readonly nextOffset: number;
  /** Tells the last record from another one at the same offset, as after `snapshot restore`. */
  readonly lastRecord: string;
  readonly lastCommandKey: string;
  readonly losses: LossesByEpoch;
}

/** What a command that changes the cluster remembers before it runs. */
export interface ClusterState extends LossState {
  readonly nowMs: number;
  readonly clockMode: ClockMode;
  readonly nodes: readonly ClusterNode[];
  /** Undefined if no controller can decide. */
  readonly controllerId: number | undefined;
  readonly faultCount: number;
  /** ZooKeeper has stopped while no broker used it. The history has no event for that. */
  readonly isZooKeeperOff: boolean;
  /** The brokers that have neither a session nor the process that had it. */
  readonly goneIds: readonly number[];
  readonly topics: readonly TopicState[];
  readonly logs: ReadonlyMap<string, string>;
}

export function lossStateOf({ view }: ClusterSession): LossState {
  const nextOffset = view.past.nextOffset();
  return {
    clusterId: view.clusterId,
    nextOffset,
    lastRecord: recordText(view, nextOffset - 1),
    lastCommandKey: view.past.lastCommandKey(),
    losses: view.ledger.lossesByEpoch(),
  };
}

/** @param before saves reading the partitions again if none has changed */
export function clusterStateOf(session: ClusterSession, before?: ClusterState): ClusterState {
  const { view } = session;
  const isGone = (node: ClusterNode): boolean => isBroker(node) && !isConsideredAlive(node) && !isSameIncarnation(node);
  const goneIds = view
    .nodes()
    .filter(isGone)
    .map(({ id }) => id);
  return {
    ...lossStateOf(session),
    nowMs: view.nowMs,
    clockMode: session.clock().mode,
    nodes: view.nodes(),
    controllerId: view.controller.isAvailable(view) ? view.activeController().id : undefined,
    faultCount: view.faults().length,
    isZooKeeperOff: isZooKeeperStopped(view) && !zooKeeperOutage(view),
    goneIds,
    topics:
      before && before.goneIds.join() === goneIds.join() && hasSamePartitions(view, before)
        ? before.topics
        : view.topicOutlines().map((each) => topicStateOf(view, each, goneIds)),
    logs: view.logOutlines(maxComparedLogs),
  };
}

/** Whether the history has only grown since then. After `undo` or `snapshot restore` it has not. */
export function hasContinued(view: StoredCluster, { nextOffset, lastRecord }: LossState): boolean {
  return recordText(view, nextOffset - 1) === lastRecord;
}

const partitionRecordTypes: readonly RecordType[] = [
  'PartitionChangeRecord',
  'PartitionRecord',
  'RemoveTopicRecord',
  'ConfigRecord',
];

function hasSamePartitions(view: StoredCluster, before: LossState): boolean {
  const hasNone = (type: RecordType): boolean => {
    const [first] = view.past.records({ firstOffset: before.nextOffset, type });
    return first === undefined;
  };
  return hasContinued(view, before) && partitionRecordTypes.every(hasNone);
}

function recordText(view: StoredCluster, offset: number): string {
  return JSON.stringify([...view.past.records({ firstOffset: offset, lastOffset: offset })]);
}
