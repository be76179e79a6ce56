import { voters } from '../cluster/kraft/quorum';
import { repairLink } from '../cluster/linkChanges';
import { votersText } from '../cluster/newNodes';
import type { ClusterNode } from '../model/cluster';
import { type Fault, type LinkGroup, parseFault } from '../model/faults';
import { hasProcess, isController } from '../model/liveness';
import { faultRecord } from '../model/records';
import type { ClusterView, Turn } from '../model/turn';
import { existingBroker, existingNode } from './operation';

/** A broker's disks, or the link between a node and another node or a group. */
export type RepairTarget =
  | { readonly part: 'disk'; readonly node: number }
  | { readonly part: 'link'; readonly node: number; readonly other: number | LinkGroup };

/**
 * Ends the faults of exactly this disk or link. A slow follower counts as a slow disk.
 * @returns the kinds of the faults that have ended, or 'needs-stop' if a failed disk belongs to a running broker
 * @throws RefusedOperation if a node does not exist
 */
export function repairPart(turn: Turn, target: RepairTarget): readonly Fault['kind'][] | 'needs-stop' {
  const node = target.part === 'disk' ? existingBroker(turn, target.node) : existingNode(turn, target.node);
  if (target.part === 'link' && typeof target.other === 'number') existingNode(turn, target.other);
  const faults = turn
    .faults()
    .map(parseFault)
    .filter((fault) => isFaultOf(turn, fault, target));
  if (hasProcess(node) && faults.some(({ kind }) => kind === 'failed-dir')) return 'needs-stop';
  // A running broker keeps a directory offline until it restarts.
  const ended = faults.filter(({ kind }) => kind !== 'offline-dir' || !hasProcess(node));
  for (const fault of ended) endFault(turn, fault);
  return ended.map(({ kind }) => kind);
}

/** Ends one fault of a disk or a link, if it still exists. Other faults of the same part remain. */
export function endFault(turn: Turn, fault: Fault): void {
  const end = faultRecord(fault, null);
  if (turn.faultSinceMs(end.kind, end.target) === undefined) return;
  if (fault.kind === 'cut') repairLink(turn, fault);
  else turn.emit(end);
}

const diskFaults: readonly Fault['kind'][] = ['slow-follower', 'failed-dir', 'full-disk', 'offline-dir'];

function isFaultOf(view: ClusterView, fault: Fault, target: RepairTarget): boolean {
  if (target.part === 'disk')
    return diskFaults.includes(fault.kind) && 'broker' in fault && fault.broker === target.node;
  if (fault.kind !== 'cut' && fault.kind !== 'delay') return false;
  const isControllerNode = (end: number | string) => typeof end === 'number' && isController(view.node(end)!);
  const leadsTo = (end: number | LinkGroup) =>
    fault.other === 'all' ||
    fault.other === end ||
    (fault.other === 'controllers' && isControllerNode(end)) ||
    (end === 'controllers' && isControllerNode(fault.other));
  return (fault.node === target.node && leadsTo(target.other)) || (fault.node === target.other && leadsTo(target.node));
}

/** For a trial: gives a controller controller.quorum.voters again, without the restart that Kafka needs. */
export function restoreVoterList(turn: Turn, { id, properties }: ClusterNode): void {
  const listed = { ...properties, 'controller.quorum.voters': votersText(voters(turn)) };
  turn.emit({ type: 'NodeConfigRecord', id, properties: listed });
}
