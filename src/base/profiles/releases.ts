/**
 * Kafka's releases by their first two numbers, oldest first. The tables that are passed to this file's functions may
 * have any of them as a key, even a release that is not simulated.
 */
const kafkaReleases = [
  '2.8',
  '3.0',
  '3.1',
  '3.2',
  '3.3',
  '3.4',
  '3.5',
  '3.6',
  '3.7',
  '3.8',
  '3.9',
  '4.0',
  '4.1',
  '4.2',
  '4.3',
  '4.4',
] as const;
type KafkaRelease = (typeof kafkaReleases)[number];

/** Oldest first. */
export const profileIds = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.1-kraft', '4.3-kraft', '4.4-kraft'] as const;
/** A simulated release with its mode. */
export type ProfileId = (typeof profileIds)[number];

type ReleaseOf<Id extends ProfileId> = Id extends `${infer Name}-${string}` ? Name : never;
/** A simulated release without its mode. */
export type Release = ReleaseOf<ProfileId>;

/** Values, keyed by the release that introduced them. Each one applies until a later release has its own. */
type ReleaseValues<Value> = Readonly<{ '2.8': Value } & Partial<Record<KafkaRelease, Value>>>;
/** Objects, keyed by release. The first release has all fields. A later one lists only the fields that it changed. */
type ReleaseFacts<Facts> = Readonly<{ '2.8': Facts } & Partial<Record<KafkaRelease, Partial<Facts>>>>;
/** Values by release and mode. Each one applies until a later profile has its own. */
export type ProfileValues<Value> = Readonly<
  { '2.8-zk': Value } & Partial<Record<`${KafkaRelease}-${'zk' | 'kraft'}`, Value>>
>;
/** Like ReleaseFacts, with modes. Each entry changes the previous one. In a release, 'zk' comes before 'kraft'. */
type ProfileFacts<Facts> = Readonly<
  { '2.8-zk': Facts } & Partial<Record<`${KafkaRelease}-${'zk' | 'kraft'}`, Partial<Facts>>>
>;

/** The release of each profile, oldest first. */
export const releases: readonly Release[] = profileIds.map((id) => id.slice(0, id.indexOf('-')) as Release);
const kafkaProfiles = kafkaReleases.flatMap((release) => [`${release}-zk`, `${release}-kraft`]);

/** The value for each simulated release. The table lists only the releases that changed the value. */
export function byRelease<const Table extends ReleaseValues<unknown>>(
  table: Table,
): Readonly<Record<Release, Table[keyof Table]>>;
export function byRelease<Value>(table: ReleaseValues<Value>): Readonly<Record<Release, Value>>;
export function byRelease<Value>(table: ReleaseValues<Value>): Readonly<Record<Release, Value>> {
  return objectFromKeys(releases, (release) => rowsUpTo(release, kafkaReleases, table).at(-1)!);
}

/** The complete object for each simulated release. In the table, a release lists only the fields that it changed. */
export function factsByRelease<Facts extends object>(table: ReleaseFacts<Facts>): Readonly<Record<Release, Facts>> {
  return objectFromKeys(releases, (release) => Object.assign({}, ...rowsUpTo(release, kafkaReleases, table)) as Facts);
}

/** The value for each profile. The table lists only the profiles that changed the value. */
export function byProfile<Value>(table: ProfileValues<Value>): Readonly<Record<ProfileId, Value>> {
  return objectFromKeys(profileIds, (id) => entriesUpTo(id, table).at(-1)!);
}

/** The complete object for each profile. In the table, each entry lists only the fields that it changed. */
export function factsByProfile<Facts extends object>(table: ProfileFacts<Facts>): Readonly<Record<ProfileId, Facts>> {
  return objectFromKeys(profileIds, (id) => Object.assign({}, ...rowsUpTo(id, kafkaProfiles, table)) as Facts);
}

/** A table's entries for a profile and for the profiles before it, oldest first. */
export function entriesUpTo<Value>(id: ProfileId, table: ProfileValues<Value>): readonly Value[] {
  return rowsUpTo(id, kafkaProfiles, table);
}

/** Whether a release is `first` or a later one. `first` is a plain string, because it comes from a data file. */
export function isSince(release: Release, first: string): boolean {
  return kafkaReleases.indexOf(release) >= kafkaReleases.indexOf(first as KafkaRelease);
}

/** A release's value in a table that was read from a file. Undefined if the table has only later releases. */
export function valueInRelease<Value>(
  table: Readonly<Partial<Record<string, Value>>>,
  release: Release,
): Value | undefined {
  return rowsUpTo(release, kafkaReleases, table).at(-1);
}

/** A profile and all later ones. */
export function profilesSince(first: ProfileId): ReadonlySet<ProfileId> {
  return new Set(profileIds.slice(profileIds.indexOf(first)));
}

/** Each value is computed when it is first read, because a command needs only its own release. */
function objectFromKeys<Key extends string, Value>(
  keys: readonly Key[],
  read: (key: Key) => Value,
): Readonly<Record<Key, Value>> {
  const object = {} as Record<Key, Value>;
  for (const key of new Set(keys)) {
    let value: Value | undefined;
    Object.defineProperty(object, key, { enumerable: true, get: () => (value ??= read(key)) });
  }
  return object;
}

/** The table's rows for `last` and for the keys before it in `keys`, oldest first. */
function rowsUpTo<Row>(
  last: string,
  keys: readonly string[],
  table: Readonly<Partial<Record<string, Row>>>,
): readonly Row[] {
  const tableKeys = keys.slice(0, keys.indexOf(last) + 1).filter((key) => Object.hasOwn(table, key));
  return tableKeys.map((key) => table[key]!);
}
