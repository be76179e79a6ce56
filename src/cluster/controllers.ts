import type { MigrationPhase } from '../model/records';
import type { Controller } from '../model/turn';
import type { Profile } from '../profiles/profile';
import { kraftController } from './kraft/kraftController';
import { dualWriteController } from './zookeeper/dualWrite';
import { zooKeeperController } from './zookeeper/zooKeeperController';

/**
 * The controller for a profile and the phase of its migration. Code that creates a view uses it as
 * ClusterView.controller.
 */
export function controllerOf({ mode }: Profile, phase: MigrationPhase = 'not-started'): Controller {
  if (mode === 'kraft') return kraftController;
  return phase === 'dual-write' ? dualWriteController : zooKeeperController;
}
