import type { Profile } from './profile';
import { byRelease } from './releases';

/** One level of the feature metadata.version. */
export interface MetadataVersion {
  readonly level: number;
  /** Such as "4.3-IV0". */
  readonly name: string;
  /** Whether this level introduced records that older releases cannot read, so a downgrade across it is impossible. */
  readonly changesMetadata: boolean;
}

/** The levels in org.apache.kafka.server.common.MetadataVersion. A star marks those that changed the metadata. */
const firstLevels =
  '3.0-IV1* 3.1-IV0 3.2-IV0* 3.3-IV0 3.3-IV1* 3.3-IV2* 3.3-IV3* 3.4-IV0* 3.5-IV0 3.5-IV1 3.5-IV2* 3.6-IV0 3.6-IV1* ' +
  '3.6-IV2* 3.7-IV0* 3.7-IV1 3.7-IV2* 3.7-IV3 3.7-IV4 3.8-IV0 3.9-IV0';
const laterLevelsIn41 = '4.0-IV0 4.0-IV1* 4.0-IV2 4.0-IV3 4.1-IV0 4.1-IV1 4.2-IV0 4.2-IV1';
/**
 * The levels after 3.9-IV0, by release. A release also has unfinished levels of the next release. The entry '2.8'
 * applies to all releases before 4.1. It has the unfinished levels of release 3.9.
 */
const laterLevels = byRelease<string>({
  '2.8': '4.0-IV0* 4.0-IV1',
  '4.1': laterLevelsIn41,
  '4.3': `${laterLevelsIn41} 4.3-IV0* 4.4-IV0`,
  '4.4': `${laterLevelsIn41} 4.3-IV0* 4.4-IV0 4.4-IV1* 4.4-IV2* 4.5-IV0`,
});

/** The levels that a release knows, from the oldest to the unreleased ones. */
export function metadataVersions(profile: Profile): readonly MetadataVersion[] {
  const texts = `${firstLevels} ${laterLevels[profile.toolVersion]}`.split(' ');
  const oldest = profile.features['metadata.version']?.min ?? 1;
  const all = texts.map((text, index) => ({
    level: index + 1,
    name: text.replace('*', ''),
    changesMetadata: text.endsWith('*'),
  }));
  return all.filter(({ level }) => level >= oldest);
}

/** A level by its name or release (MetadataVersion.fromVersionString). "3.5" means the last released level of 3.5. */
export function metadataVersionNamed(profile: Profile, name: string): MetadataVersion | undefined {
  const all = metadataVersions(profile);
  const segments = name.split('.');
  const key = segments.length > 2 ? segments.slice(0, 2).join('.') : name;
  const released = all.filter(({ level }) => level <= (profile.features['metadata.version']?.max ?? level));
  return (
    all.find((version) => version.name === key) ?? released.findLast((version) => version.name.startsWith(`${key}-IV`))
  );
}

/** The last level of each release before KRaft, which begins with 3.0-IV1. These levels have a name but no number. */
const levelsBeforeKraft =
  '0.8.0 0.8.1 0.8.2 0.9.0 0.10.0-IV1 0.10.1-IV2 0.10.2-IV0 0.11.0-IV2 1.0-IV0 1.1-IV0 2.0-IV1 2.1-IV2 2.2-IV1 ' +
  '2.3-IV1 2.4-IV1 2.5-IV0 2.6-IV0 2.7-IV2 2.8-IV1 3.0-IV0';

/**
 * The full name of a level before KRaft, such as "2.8-IV1" for "2.8.1". Undefined if there is no such level, or if the
 * profile's release no longer knows it.
 */
export function versionBeforeKraft(profile: Profile, name: string): string | undefined {
  const [oldest] = metadataVersions(profile);
  if (oldest!.level > 1) return undefined;
  const release = name
    .split('.')
    .slice(0, name.startsWith('0.') ? 3 : 2)
    .join('.');
  const last = levelsBeforeKraft.split(' ').find((level) => level.split('-')[0] === release.split('-')[0]);
  // A name with "-IV" is kept if it is not after the release's last level. Any other name means that last level.
  return last !== undefined && release.includes('-IV') && release <= last ? release : last;
}

/** A level's name, such as "4.3-IV0", or "UNKNOWN 99" if the release does not know it. */
export function metadataVersionText(profile: Profile, level: number): string {
  return metadataVersions(profile).find((version) => version.level === level)?.name ?? `UNKNOWN ${level}`;
}
