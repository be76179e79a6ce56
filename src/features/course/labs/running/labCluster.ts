import type { ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { controllerOf } from '../../../../sim/cluster/controllers';
import { createCluster, type NewCluster } from '../../../../storage/files/createCluster';
import { simulatedStartMs } from '../../../../storage/sessions/clock';
import type { FrontMatter } from '../format/lab';

export type LabClusterPlan = Pick<
  FrontMatter,
  'id' | 'brokers' | 'controllers' | 'combined' | 'seed' | 'clock' | 'config'
> &
  Partial<Pick<FrontMatter, 'operator'>> &
  Pick<NewCluster, 'copiesAtOnce'>;

/**
 * Creates the cluster of a lab, without running the lab's set-up. The cluster has a fixed seed.
 * @param path of the cluster's file. An existing cluster there is replaced
 * @throws ClusterFileError if the cluster cannot be created
 */
export function createLabCluster(
  path: string,
  { id, brokers, controllers, combined, seed, clock, config, copiesAtOnce }: LabClusterPlan,
  profileId: ProfileId,
  wallClock: () => number,
): void {
  const profile = profiles[profileId];
  const { defaultControllerCount: defaultControllers } = controllerOf(profile).quorum; // 0 in ZooKeeper mode.
  const isCombined = combined && defaultControllers > 0;
  const plan = {
    profile,
    brokers,
    // The number of separate controller nodes. In a combined cluster, the brokers are the controllers.
    controllers: isCombined || defaultControllers === 0 ? 0 : (controllers ?? defaultControllers),
    combined: isCombined,
    seed: BigInt(seed),
    clock,
    copiesAtOnce,
    timeZone: 'UTC',
    startMs: simulatedStartMs,
    brokerConfigs: config,
    words: ['kafka-lab', 'lab', 'start', id], // The history shows this command as the cause of the new cluster.
  } as const;
  createCluster(path, plan, wallClock, /* mayReplace */ true);
}
