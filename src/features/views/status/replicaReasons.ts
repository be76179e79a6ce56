import type { Phrase } from '../../../base/text/phrase';
import type { Partition } from '../../../sim/model/cluster';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { type ObstacleTable, type Wording, worded } from '../../common/obstacles/obstacle';
import { replicaObstacle } from '../../common/obstacles/replicaObstacles';

/** Each sentence follows a colon, as in "The move of orders-0 waits: broker 3 is stopped". */
const wordings: ObstacleTable<Wording> = {
  'missing-broker': 'as-is',
  'never-started': 'as-is',
  'not-running': 'as-is',
  frozen: 'as-is',
  'full-disk': 'as-is',
  'failed-dir': 'as-is',
  joining: 'as-is',
  'blocked-heartbeats': 'as-is',
  'missed-decisions': 'as-is',
  'zookeeper-down': 'as-is',
  'zookeeper-emptied': 'as-is',
  'no-voter-list': 'as-is',
  'no-controller': 'as-is',
  'no-leader': 'as-is',
  cut: 'as-is',
  delay: 'as-is',
  'wrong-address': 'as-is',
  unreachable: 'as-is',
  'slow-follower': 'as-is',
  'catching-up': 'as-is',
  throttle: 'as-is',
};

/** Why a replica is outside the ISR now, without its history. Undefined if it is about to join. */
export function presentReason(view: StoredCluster, partition: Partition, id: number): Phrase | undefined {
  const obstacle = replicaObstacle(view, partition, id);
  return obstacle && worded(wordings, view, obstacle);
}
