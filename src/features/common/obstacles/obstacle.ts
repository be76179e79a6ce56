import type { Phrase } from '../../../base/text/phrase';
import type { ClusterNode, Partition } from '../../../sim/model/cluster';
import type { Fault } from '../../../sim/model/faults';
import type { StoredCluster } from '../../../sim/model/storedCluster';

/** Every kind of obstacle. One that ends by itself needs only time, unless another obstacle holds it up. */
export const obstacleKinds = {
  'missing-broker': { endsByItself: false },
  'never-started': { endsByItself: false },
  'not-running': { endsByItself: false },
  frozen: { endsByItself: false },
  'full-disk': { endsByItself: false },
  'failed-dir': { endsByItself: false },
  joining: { endsByItself: true },
  'blocked-heartbeats': { endsByItself: false },
  'missed-decisions': { endsByItself: false },
  'zookeeper-down': { endsByItself: false },
  'zookeeper-emptied': { endsByItself: false },
  'no-voter-list': { endsByItself: false },
  'no-controller': { endsByItself: false },
  'no-leader': { endsByItself: false },
  cut: { endsByItself: false },
  delay: { endsByItself: false },
  'wrong-address': { endsByItself: false },
  unreachable: { endsByItself: false },
  'slow-follower': { endsByItself: false },
  'catching-up': { endsByItself: true },
  throttle: { endsByItself: true },
} as const;

export type ObstacleKind = keyof typeof obstacleKinds;

/** A condition that now makes a node or a replica unavailable. */
export interface Obstacle {
  readonly kind: ObstacleKind;
  /** The node that it affects comes first. Empty if it affects the whole cluster. */
  readonly nodes: readonly number[];
  /** Cluster time (ms) since which it holds, if that is known. 0 if it may have held all along. */
  readonly sinceMs?: number | undefined;
  /** A clause such as "broker 3 is stopped". */
  readonly text: Phrase;
  /** Missing if it needs only time, follows from another obstacle, or takes a decision. */
  readonly removal?: Removal;
}

export type Removal =
  | { readonly by: 'ending-fault'; readonly fault: Fault }
  /** Repair the node's disks, and start or resume it. */
  | { readonly by: 'node-return'; readonly node: ClusterNode }
  | { readonly by: 'zookeeper-return' }
  /** One controller that lists the voters again is enough. */
  | { readonly by: 'listing-voters'; readonly node: ClusterNode }
  | { readonly by: 'ending-throttles'; readonly partition: Partition };

/** One entry for each kind. A new kind does not compile until each such table handles it. */
export type ObstacleTable<Entry> = Readonly<Record<ObstacleKind, Entry>>;

/** The kinds for which a command has a sentence of its own, such as one that adds the cause. */
export type Wordings = Partial<ObstacleTable<(view: StoredCluster, obstacle: Obstacle) => Phrase>>;

export function worded(wordings: Wordings, view: StoredCluster, obstacle: Obstacle): Phrase {
  return wordings[obstacle.kind]?.(view, obstacle) ?? obstacle.text;
}
