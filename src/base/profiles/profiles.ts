import { kafka28zk } from './kafka28zk';
import { kafka39kraft } from './kafka39kraft';
import { kafka39zk } from './kafka39zk';
import { kafka41kraft } from './kafka41kraft';
import { kafka43kraft } from './kafka43kraft';
import { kafka44kraft } from './kafka44kraft';
import type { Profile, ProfileId } from './profile';

/** Every profile by its id, oldest release first. */
export const profiles: Readonly<Record<ProfileId, Profile>> = {
  '2.8-zk': kafka28zk,
  '3.9-zk': kafka39zk,
  '3.9-kraft': kafka39kraft,
  '4.1-kraft': kafka41kraft,
  '4.3-kraft': kafka43kraft,
  '4.4-kraft': kafka44kraft,
};

export const modeNames: Readonly<Record<Profile['mode'], string>> = { zookeeper: 'ZooKeeper', kraft: 'KRaft' };

/** The default profile of `kafka-lab init`. */
export const defaultProfileId: ProfileId = '4.3-kraft';

export const lastZooKeeperProfile: ProfileId = '3.9-zk';

/**
 * The profile that is closest to a real cluster. It prefers the same mode, and then the closest release.
 * @param kafkaVersion for example "4.3.1"
 */
export function nearestProfile(
  ids: readonly ProfileId[],
  kafkaVersion: string,
  mode: Profile['mode'],
): ProfileId | undefined {
  const versionNumber = (version: string) =>
    version.split('.').reduce((sum, part, index) => sum + Number.parseInt(part, 10) / 1000 ** index, 0);
  const distance = (id: ProfileId) => Math.abs(versionNumber(profiles[id].kafkaVersion) - versionNumber(kafkaVersion));
  const sameModeIds = ids.filter((id) => profiles[id].mode === mode);
  return (sameModeIds.length > 0 ? sameModeIds : ids).toSorted((one, other) => distance(one) - distance(other))[0];
}

/** The profile of the same release with KRaft, or the given profile if none is simulated. */
export function kraftProfileOf(profile: Profile): Profile {
  const isMatch = (each: Profile) => each.toolVersion === profile.toolVersion && each.mode === 'kraft';
  return Object.values(profiles).find(isMatch) ?? profile;
}
