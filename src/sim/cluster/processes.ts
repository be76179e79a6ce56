import type { ClusterNode, ProcessState } from '../model/cluster';
import { endCopying } from '../model/copyRate';
import { hasProcess, isSameIncarnation } from '../model/liveness';
import { faultRecord, type NodeProcessRecord } from '../model/records';
import { forgetSignal } from '../model/scriptedNodes';
import type { ClusterView, Turn } from '../model/turn';
import { endCatchUp } from './catchUp';
import { dirsWithFault, endDirFaults } from './fullDisks';

/** The simulated start-up time of a broker: from the start of its process until it registers. */
export const brokerStartUpMs = 1000;

/** Changes the state of a node's process, and lets the quorum check whether it has lost its leader. */
export function setProcess(
  turn: Turn,
  node: ClusterNode,
  process: ProcessState,
  details: Pick<NodeProcessRecord, 'hasExitedWithError' | 'hasLostPower' | 'lacksCleanMarker'> = {},
): void {
  if (!hasProcess({ process })) {
    endWaitsForController(turn, node);
    endCatchUp(turn, node.id);
    endCopying(turn, node.id);
    forgetSignal(turn, node.id);
  }
  const lacksCleanMarker = process === 'stopped' && hasUnwritableDir(turn, node);
  const wasCutOff = isSameIncarnation(node) && node.sessionCutSinceMs !== undefined;
  turn.emit({
    type: 'NodeProcessRecord',
    id: node.id,
    process,
    sinceMs: turn.nowMs,
    ...details,
    ...(lacksCleanMarker && { lacksCleanMarker }),
    ...(wasCutOff && { lastContactMs: node.lastContactMs }),
  });
  turn.controller.quorum.onNodeChange(turn, node);
}

/** The cluster time (ms) since which a broker has waited for the approval of its shutdown. Undefined if it does not. */
export function stoppingSinceMs(view: ClusterView, brokerId: number): number | undefined {
  return view.faultSinceMs('pending-shutdown', String(brokerId));
}

/** A process that ends no longer tries to reach the controller. */
function endWaitsForController(turn: Turn, node: ClusterNode): void {
  if (stoppingSinceMs(turn, node.id) !== undefined)
    turn.emit(faultRecord({ kind: 'pending-shutdown', broker: node.id }, null));
  endDirFaults(turn, ['unreported-dir'], node);
}

function hasUnwritableDir(view: ClusterView, node: ClusterNode): boolean {
  return view.failedDirs(node.id).size > 0 || dirsWithFault(view, 'full-disk', node).length > 0;
}
