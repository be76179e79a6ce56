import type { TopicPartition } from '../../base/protocol/topicPartition';
import { type Message, offeredCommand } from '../../base/text/phrase';
import { type FaultOf, type FaultReaders, parseFault, readFault } from '../model/faults';
import { hasProcess } from '../model/liveness';
import { faultRecord } from '../model/records';
import type { ClusterView, Turn } from '../model/turn';
import { existingBroker, existingNode, existingPartition, forEachId, RefusedOperation } from './operation';
import { endFault } from './repairs';

/** The broker stops fetching until the fault is cleared. */
export function slowDownFollower(turn: Turn, id: number): void {
  existingBroker(turn, id);
  turn.emit(faultRecord({ kind: 'slow-follower', broker: id }, turn.nowMs));
}

/** The response to the partition's next write is lost. */
export function loseNextAcknowledgement(turn: Turn, { topic, partition }: TopicPartition): void {
  existingPartition(turn, { topic, partition });
  turn.emit(faultRecord({ kind: 'lose-ack', topic, partition }, turn.nowMs));
}

/** Whether followers fetch one by one. This mode is stored as a fault of the whole cluster, which has no target. */
export function isReplicationStepwise(view: ClusterView): boolean {
  return view.faultSinceMs('stepwise', '') !== undefined;
}

/** Chooses whether followers fetch one by one, or immediately. */
export function setStepwiseReplication(turn: Turn, isStepwise: boolean): void {
  if (isReplicationStepwise(turn) === isStepwise) return;
  turn.emit(faultRecord({ kind: 'stepwise' }, isStepwise ? turn.nowMs : null));
}

/**
 * Ends the faults of these nodes, or all faults if `ids` is empty.
 * @returns a message if a failed directory remains, because its broker runs
 * @throws RefusedOperation with that message if no fault has ended
 */
export function clearFaults(turn: Turn, ids: readonly number[]): Message | undefined {
  forEachId(ids, (id) => existingNode(turn, id));
  const faultCount = turn.faults().length;
  for (const fault of turn.faults()) readFault(clearHandlers, fault, turn, ids);
  const problem = unrepairedDirProblem(turn, ids);
  if (problem && turn.faults().length === faultCount) throw new RefusedOperation(problem);
  return problem;
}

/**
 * `fault clear` ends the faults of the given nodes, or all faults if no node is given.
 * 'nothing' means that `fault clear` does not end this kind.
 */
const clearHandlers: FaultReaders<[Turn, readonly number[]], void> = {
  'wrong-address': 'nothing', // A wrong advertised address. It ends when the broker's settings are corrected.
  'slow-follower': (fault, turn, ids) => {
    if (isSelected(ids, fault.broker)) endFault(turn, fault);
  },
  cut: (fault, turn, ids) => {
    if (isSelected(ids, fault.node, fault.other)) endFault(turn, fault);
  },
  delay: (fault, turn, ids) => {
    if (isSelected(ids, fault.node, fault.other)) endFault(turn, fault);
  },
  'lose-ack': (fault, turn, ids) => {
    if (ids.length === 0) endFault(turn, fault);
  },
  // With this fault, one follower fetches once at each `kafka-lab clock step`, or after replica.fetch.wait.max.ms.
  // `kafka-lab replication settled` ends the fault.
  stepwise: 'nothing',
  'catch-up-time': 'nothing',
  'catching-up': 'nothing',
  'copy-rate': 'nothing',
  copying: 'nothing',
  load: 'nothing',
  'open-write': 'nothing',
  'full-disk': (fault, turn, ids) => {
    if (isSelected(ids, fault.broker)) endFault(turn, fault);
  },
  // A full directory went offline. It stays offline until the broker restarts, so only a stopped broker's fault ends.
  'offline-dir': (fault, turn, ids) => {
    if (isSelected(ids, fault.broker) && !isRunningOn(turn, fault)) endFault(turn, fault);
  },
  'failed-dir': (fault, turn, ids) => {
    if (isSelected(ids, fault.broker) && !isRunningOn(turn, fault)) endFault(turn, fault);
  },
  // These two end when the broker reaches the controller, or when its process ends.
  'unreported-dir': 'nothing',
  'pending-shutdown': 'nothing',
  'unfound-controller': 'nothing', // It ends when a controller in the broker's settings runs.
  // Like a node, ZooKeeper must be started or resumed. Nothing brings its data back.
  'zookeeper-down': 'nothing',
  'zookeeper-emptied': 'nothing',
};

function isSelected(ids: readonly number[], ...faultNodes: readonly (number | string)[]): boolean {
  return ids.length === 0 || ids.some((id) => faultNodes.includes(id));
}

/** A broker checks its log directories when it starts. So a failed directory can be repaired only while it is down. */
function isRunningOn(turn: Turn, fault: FaultOf<'failed-dir' | 'offline-dir'>): boolean {
  const broker = turn.node(fault.broker);
  return broker !== undefined && hasProcess(broker);
}

/** The message for a failed directory of these brokers that `fault clear` has not repaired. */
function unrepairedDirProblem(turn: Turn, ids: readonly number[]): Message | undefined {
  for (const fault of turn.faults().map(parseFault)) {
    if (fault.kind !== 'failed-dir' || !isSelected(ids, fault.broker)) continue;
    return [
      'broker {0} does not check {1} again while it runs: {2}, then {3}',
      fault.broker,
      fault.dir,
      offeredCommand('outage', ['broker', 'stop', fault.broker]),
      offeredCommand('recovery', ['fault', 'clear', fault.broker]),
    ];
  }
  return undefined;
}
