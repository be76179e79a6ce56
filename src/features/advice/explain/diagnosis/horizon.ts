import type { Phrase } from '../../../../base/text/phrase';
import { timeText } from '../../../../base/text/timeText';
import type { Partition } from '../../../../sim/model/cluster';
import { findPartition } from '../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isBusy } from '../../../common/command/cluster/waitOnCopy';
import { obstacleKinds } from '../../../common/obstacles/obstacle';
import { replicaObstacle } from '../../../common/obstacles/replicaObstacles';

export interface Horizon {
  /** The cluster time (ms) at which a trial gave up, although a replica was still catching up. */
  readonly lookedUntilMs?: number;
}

/**
 * How far a failed `waitOnCopy` has looked. Empty if more time would not help these replicas.
 * @param idsOf the replicas of a partition for which the trial has waited
 */
export function horizonOf(
  view: StoredCluster,
  partitions: readonly Partition[],
  idsOf: (partition: Partition) => readonly number[],
): Horizon {
  const needsOnlyTime = (partition: Partition, id: number): boolean => {
    const obstacle = partition.isr.includes(id) ? undefined : replicaObstacle(view, partition, id);
    return obstacle !== undefined && obstacleKinds[obstacle.kind].endsByItself;
  };
  const present = isBusy(view) ? partitions.flatMap((each) => findPartition(view, each) ?? []) : [];
  const isUnderWay = present.some((partition) => idsOf(partition).some((id) => needsOnlyTime(partition, id)));
  return isUnderWay ? { lookedUntilMs: view.nowMs } : {};
}

export const horizonText = (lookedUntilMs: number): Phrase => [
  'In a dry run, a replica was still catching up at {0}. The dry run ended there.',
  timeText(lookedUntilMs),
];
