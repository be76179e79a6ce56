import type { ClusterNode } from './cluster';
import { signalledMeta } from './liveness';
import type { ClusterView, Turn } from './turn';

// Kafka's start and stop scripts return before the node has joined or stopped. These facts let a timer do the rest.

/** An idle broker of 4.3.1 took 0.5 to 2.8 s from the signal to the end of its process. */
const stopMs = 2500;
/** A broker of 4.3.1 took 5 to 9 s to join on a busy computer. */
const startMs = 3000;

/** A running node that has got the signal of kafka-server-stop. */
export interface SignalledNode {
  readonly id: number;
  /** Its process ends at this cluster time, ms. */
  readonly endMs: number;
  /** The command line of the script. */
  readonly words: readonly string[];
}

/** The value of this row is the `processSinceMs` of the slow start, so a later start is not slow. */
const slowStartMetaOf = (id: number): string => `slowStart ${id}`;

/** The nodes in the order in which they stop. */
export function signalledNodes(view: ClusterView): readonly SignalledNode[] {
  const json = view.meta(signalledMeta);
  return json === undefined ? [] : (JSON.parse(json) as SignalledNode[]);
}

export function isSignalled(view: ClusterView, id: number): boolean {
  return signalledNodes(view).some((each) => each.id === id);
}

/** A second signal changes nothing. */
export function noteSignal(turn: Turn, id: number, words: readonly string[]): void {
  if (isSignalled(turn, id)) return;
  turn.setMeta(signalledMeta, JSON.stringify([...signalledNodes(turn), { id, endMs: turn.nowMs + stopMs, words }]));
}

export function forgetSignal(turn: Turn, id: number): void {
  const others = signalledNodes(turn).filter((each) => each.id !== id);
  turn.setMeta(signalledMeta, others.length > 0 ? JSON.stringify(others) : undefined);
}

/** Call it in the turn that starts the node's process. */
export function noteSlowStart(turn: Turn, id: number): void {
  turn.setMeta(slowStartMetaOf(id), String(turn.nowMs));
}

/** The node cannot join before this cluster time, ms. It is 0 unless the start is slow. */
export function earliestJoinMs(
  view: ClusterView,
  { id, processSinceMs }: Pick<ClusterNode, 'id' | 'processSinceMs'>,
): number {
  return view.meta(slowStartMetaOf(id)) === String(processSinceMs) ? processSinceMs + startMs : 0;
}

/** Whether the slow start of a node is not over yet. */
export function hasStartingNode(view: ClusterView): boolean {
  return view.nodes().some((node) => node.process === 'running' && earliestJoinMs(view, node) > view.nowMs);
}
