import { andMore, type Phrase } from '../../../../base/text/phrase';
import type { FaultKind } from '../../../../sim/model/faults';
import type { ClusterView } from '../../../../sim/model/turn';
import { isZooKeeperFault } from '../../../../sim/model/zooKeeperState';

const maxNamedFaults = 3;

/** A mode, and the faults that only follow from another one or from a setting. The user knows none by this name. */
const unnamedKinds: readonly FaultKind[] = [
  'stepwise',
  'wrong-address',
  'offline-dir',
  'unreported-dir',
  'pending-shutdown',
  'unfound-controller',
];

/** The user's faults of nodes, links and disks, such as "slow-follower 3". */
export function lastingFaults(view: ClusterView): readonly string[] {
  const faults = view.faults().filter((fault) => !isZooKeeperFault(fault) && !unnamedKinds.includes(fault.kind));
  return faults.map(({ kind, target }) => `${kind} ${target}`.trimEnd());
}

export function faultList(faults: readonly string[]): Phrase {
  return andMore(faults.slice(0, maxNamedFaults).join('; '), faults.length - maxNamedFaults);
}
