import { controllerOf } from '../cluster/controllers';
import type { ProfileId } from '../profiles/profile';
import { profiles } from '../profiles/profiles';
import { seededStartMs } from '../runtime/clock';
import { createCluster } from '../runtime/createCluster';
import type { FrontMatter } from './lab';

/**
 * Makes the cluster of a lab, without its set-up. It has a seed, and its clock moves only on command.
 * @param path of its file
 * @param replaces whether it replaces an existing cluster
 * @throws ClusterFileError if it cannot be made
 */
export function makeLabCluster(
  path: string,
  { id, brokers, controllers, combined, seed, config }: FrontMatter,
  profileId: ProfileId,
  wallClock: () => number,
  replaces: boolean,
): void {
  const profile = profiles[profileId];
  const { defaultControllers } = controllerOf(profile).quorum;
  const isCombined = combined && defaultControllers > 0;
  const plan = {
    profile,
    brokers,
    controllers: isCombined || defaultControllers === 0 ? 0 : (controllers ?? defaultControllers),
    combined: isCombined,
    seed: BigInt(seed),
    clock: 'manual',
    timeZone: 'UTC',
    startMs: seededStartMs,
    brokerConfigs: config,
    words: ['kafka-lab', 'lab', 'start', id],
  } as const;
  createCluster(path, plan, wallClock, replaces);
}
