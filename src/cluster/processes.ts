import type { ClusterNode, ProcessState } from '../model/cluster';
import type { Turn } from '../model/turn';

/**
 * The time from the start of a broker's process until it gets its session, ms. This simulates the start-up time of the
 * JVM.
 */
export const brokerStartUpMs = 1000;

/** Changes the state of a node's process, now. */
export function setProcess(turn: Turn, node: ClusterNode, process: ProcessState): void {
  turn.emit({ type: 'NodeProcessRecord', id: node.id, process, sinceMs: turn.nowMs });
  turn.controller.quorum.noteProcess(turn, node);
}
