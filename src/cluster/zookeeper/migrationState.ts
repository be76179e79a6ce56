import { type ActiveController, noLeader } from '../../model/cluster';
import { isController } from '../../model/liveness';
import type { MigrationPhase } from '../../model/records';
import type { ClusterView } from '../../model/turn';
import { metadataRecordTypes } from '../kraft/metadataLog';

/** The phases of a migration from ZooKeeper to KRaft (KIP-866), in the order of the documentation. */
export const migrationPhases: readonly MigrationPhase[] = [
  'not-started',
  'controllers-provisioned',
  'brokers-in-migration-mode',
  'dual-write',
  'brokers-in-kraft',
  'finalised',
];

/** A KRaft controller has taken /controller and writes every change to both the metadata log and ZooKeeper. */
export function kraftHasTakenOver(view: ClusterView): boolean {
  const { phase } = view.migration();
  return phase === 'dual-write' || phase === 'brokers-in-kraft';
}

/**
 * The quorum's epoch in /controller; -1 while a broker is the controller. The simulated quorum continues ZooKeeper's
 * epochs.
 */
export function kraftControllerEpoch(view: ClusterView): number {
  return kraftHasTakenOver(view) ? view.activeController().epoch : -1;
}

/**
 * The quorum's leader. Before it takes /controller, there is already a leader with epoch 1, which waits for the
 * brokers.
 */
export function leaderWhileMigrating(view: ClusterView): ActiveController {
  if (kraftHasTakenOver(view)) return view.activeController();
  const running = view.nodes().filter((node) => isController(node) && node.process === 'running');
  const sinceMs = Math.min(view.nowMs, ...running.map(({ processSinceMs }) => processSinceMs));
  // Its log only has its own first message, nothing from ZooKeeper yet.
  const unlisted = 1 - view.countRecords(metadataRecordTypes, view.nowMs);
  return { id: running[0]?.id ?? noLeader, epoch: 1, sinceMs, lostSinceMs: null, unlisted };
}
