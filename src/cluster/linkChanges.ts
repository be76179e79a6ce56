import { type FaultOf, faultRecord } from '../model/faults';
import { unlinkedSinceMs } from '../model/linkedNodes';
import { isController } from '../model/liveness';
import type { Turn } from '../model/turn';

/** Cuts a link. If it is already cut, the original time is kept, because it determines what the nodes have missed. */
export function cutLink(turn: Turn, cut: FaultOf<'cut'>): void {
  const record = faultRecord(cut, turn.nowMs);
  if (turn.faultSinceMs('cut', record.target) !== undefined) return;
  turn.emit(record);
  turn.controller.quorum.noteProcess(turn, turn.node(cut.node)!);
}

/**
 * Repairs a link. The quorum may then elect a leader, and a voter that was isolated may force a new election. Broker
 * sessions continue.
 */
export function repairLink(turn: Turn, cut: FaultOf<'cut'>): void {
  const { quorum, sessions } = turn.controller;
  const before = turn.nodes();
  const voters = before.filter(isController).map((node) => ({ node, sinceMs: aloneSinceMs(turn, node.id) }));
  turn.emit(faultRecord(cut, null));
  const repaired = turn.node(cut.node);
  if (repaired) quorum.noteProcess(turn, repaired);
  for (const { node, sinceMs } of voters)
    if (sinceMs !== undefined && aloneSinceMs(turn, node.id) === undefined) quorum.noteRepair(turn, node, sinceMs);
  for (const broker of before)
    if (broker.sessionCutSinceMs !== undefined && turn.node(broker.id)?.sessionCutSinceMs === undefined)
      sessions.wake(turn, broker);
}

/** Sets the delay of a link. It replaces an earlier delay. */
export function delayLink(turn: Turn, delay: FaultOf<'delay'>): void {
  const linkKey = ({ node, other }: FaultOf<'delay'>): string => [node, other].sort().join();
  const earlier = turn.delays().find((each) => linkKey(each) === linkKey(delay));
  if (earlier?.delayMs === delay.delayMs) return;
  if (earlier) turn.emit(faultRecord<'delay'>(earlier, null));
  if (delay.delayMs > 0) turn.emit(faultRecord(delay, turn.nowMs));
}

/** The cluster time (ms) since which a controller can connect to no other one. */
function aloneSinceMs(turn: Turn, id: number): number | undefined {
  const others = turn.nodes().filter((node) => isController(node) && node.id !== id);
  const sinceMs = Math.max(...others.map((other) => unlinkedSinceMs(turn, id, other.id) ?? Number.POSITIVE_INFINITY));
  return Number.isFinite(sinceMs) ? sinceMs : undefined;
}
