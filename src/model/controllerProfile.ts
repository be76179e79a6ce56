import type { Profile } from '../profiles/profile';
import { profiles } from '../profiles/profiles';
import type { ClusterView } from './turn';

/** The profile whose rules the controller follows. In a migration KRaft decides before the brokers use it. */
export function controllerProfile({ profile, controller }: ClusterView): Profile {
  return profile.migration && !controller.znodes.areFollowed ? profiles[profile.migration.to] : profile;
}
