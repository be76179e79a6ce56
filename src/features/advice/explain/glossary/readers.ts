import type { Profile, ProfileId } from '../../../../base/profiles/profile';
import { valueInRelease } from '../../../../base/profiles/releases';
import type { Translations } from '../../../../base/text/language';
import type { Row } from '../printer';

type ToolVersion = Profile['toolVersion'];

/** The node or client that reads a setting, as `kafka-lab explain` prints it. The key is `node` in settings.yaml. */
const nodes = {
  leader: 'the leader of the partition',
  follower: 'the follower',
  'each-log': 'each broker, for its own logs',
  broker: 'the broker itself',
  controller: 'the active controller',
  'group-coordinator': "the group's coordinator",
  'transaction-coordinator': "the transaction's coordinator",
  client: 'the client itself',
} as const;

const clients = { producer: 'a producer', consumer: 'a consumer', admin: 'an admin client' } as const;

/** Settings that one class of Kafka reads, as in fixtures/explain/settings.yaml. */
export interface SettingsOfKafkaClass extends Translations<string> {
  readonly settings: readonly string[];
  readonly node: keyof typeof nodes;
  /** The name of the Kafka class that reads the settings. */
  readonly class: string;
  /** The profiles in which another class reads them. */
  readonly classIn?: Partial<Record<ProfileId, string>>;
  /** The clients that have these settings; undefined for settings of topics and brokers. */
  readonly clients?: readonly (keyof typeof clients)[];
  /** For clients' settings: one default for all releases, or one for each release that has the setting. */
  readonly default?: string | Partial<Record<ToolVersion, string>>;
  /** The effect of the settings in this simulation. Undefined if they have none, or if configs.yaml describes it. */
  readonly text?: string;
}

export interface ClientSetting {
  readonly name: string;
  readonly clients: NonNullable<SettingsOfKafkaClass['clients']>;
  readonly defaultValue: string;
  readonly reader: SettingsOfKafkaClass;
}

/** The clients' settings of a release, by name. */
export function clientSettings(
  readers: readonly SettingsOfKafkaClass[],
  version: ToolVersion,
  profile?: ProfileId,
): ReadonlyMap<string, ClientSetting> {
  return new Map(
    readers.flatMap((reader) => {
      const { settings, clients: owners, default: value } = reader;
      const defaultValue = typeof value === 'string' ? value : valueInRelease(value ?? {}, version);
      if (owners === undefined || defaultValue === undefined) return [];
      return settings.map(
        (name) => [name, { name, clients: owners, defaultValue, reader: inProfile(reader, profile) }] as const,
      );
    }),
  );
}

/** The entry of settings.yaml for a setting of a topic or broker; undefined if there is none. */
export function kafkaClassThatReads(
  readers: readonly SettingsOfKafkaClass[],
  name: string,
  profile?: ProfileId,
): SettingsOfKafkaClass | undefined {
  const reader = readers.find(({ settings, clients: owners }) => owners === undefined && settings.includes(name));
  return reader && inProfile(reader, profile);
}

/** The row that names the node and the Kafka class that read a setting. */
export function readerRow(reader: SettingsOfKafkaClass): Row {
  return { label: ['Read by'], text: ['{0} ({1})', [nodes[reader.node]], reader.class] };
}

export function clientSettingRows({ defaultValue, reader, clients: owners }: ClientSetting): readonly Row[] {
  return [
    { label: ['Default'], text: defaultValue === '' ? '""' : defaultValue, isPlainText: true },
    ...owners.map((client): Row => ({ label: ['Scope'], text: [clients[client]] })),
    readerRow(reader),
  ];
}

function inProfile({ classIn, ...reader }: SettingsOfKafkaClass, profile: ProfileId | undefined): SettingsOfKafkaClass {
  return { ...reader, class: (profile && classIn?.[profile]) ?? reader.class };
}
