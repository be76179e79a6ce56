import type { ProcessState } from './cluster';
import type { ActiveFault, FaultOf } from './faults';
import { hasProcess } from './liveness';
import type { ClusterView } from './turn';

// The history has ZooKeeper's failures as the faults `zookeeper-down` and `zookeeper-emptied`.

/** This value of `view.meta` is set while ZooKeeper is stopped, if no broker has noticed its stop. */
export const zooKeeperStoppedMeta = 'zooKeeperStopped';

/** This value of `view.meta` has the cluster time (ms) at which ZooKeeper last started again under brokers. */
export const zooKeeperRestartMeta = 'zooKeeperRestartMs';

/** This value of `view.meta` counts ZooKeeper's starts, so that a script recognizes its own process. */
export const zooKeeperStartsMeta = 'zooKeeperStarts';

type FaultSource = Pick<ClusterView, 'faults'>;

export interface ZooKeeperOutage {
  readonly process: FaultOf<'zookeeper-down'>['process'];
  /** Cluster time (ms) of ZooKeeper's last answer. */
  readonly sinceMs: number;
}

/** Undefined if ZooKeeper runs, or if it was stopped without brokers. */
export function zooKeeperOutage(view: FaultSource): ZooKeeperOutage | undefined {
  const fault = view.faults().find(({ kind }) => kind === 'zookeeper-down');
  return fault && { process: fault.target as ZooKeeperOutage['process'], sinceMs: fault.sinceMs };
}

/** For a cluster without ZooKeeper, the result is 'running'. */
export function zooKeeperProcess(view: ClusterView): ProcessState {
  return zooKeeperOutage(view)?.process ?? (view.meta(zooKeeperStoppedMeta) === undefined ? 'running' : 'stopped');
}

/** Whether the cluster has a ZooKeeper that waits for its start. */
export function isZooKeeperStopped(view: ClusterView): boolean {
  return !hasProcess({ process: zooKeeperProcess(view) });
}

/** Whether ZooKeeper has lost the cluster's znodes. The state tables then have only what the brokers remember. */
export function isZooKeeperEmptied(view: FaultSource): boolean {
  return view.faults().some(({ kind }) => kind === 'zookeeper-emptied');
}

/**
 * The cluster time (ms) since which ZooKeeper serves no broker. An emptied ZooKeeper refuses the running brokers for
 * ever, because they have seen later transactions than it has.
 */
export function withoutZooKeeperSinceMs(view: FaultSource): number | undefined {
  const times = view
    .faults()
    .filter(isZooKeeperFault)
    .map(({ sinceMs }) => sinceMs);
  return times.length === 0 ? undefined : Math.min(...times);
}

export function isZooKeeperFault({ kind }: Pick<ActiveFault, 'kind'>): boolean {
  return kind === 'zookeeper-down' || kind === 'zookeeper-emptied';
}
