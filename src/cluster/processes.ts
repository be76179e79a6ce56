import type { ClusterNode, ProcessState } from '../model/cluster';
import type { Turn } from '../model/turn';

/** The simulated start-up time of a broker: from the start of its process until it registers. */
export const brokerStartUpMs = 1000;

/** Changes the state of a node's process, and lets the quorum check whether it has lost its leader. */
export function setProcess(
  turn: Turn,
  node: ClusterNode,
  process: ProcessState,
  details: { readonly hasExitedWithError?: true } = {},
): void {
  turn.emit({ type: 'NodeProcessRecord', id: node.id, process, sinceMs: turn.nowMs, ...details });
  turn.controller.quorum.onNodeChange(turn, node);
}
