import { type JacksonRelease, jackson210, jackson216, jackson221 } from '../../base/jvm/jacksonRelease';
import { byRelease, type Release } from '../../base/profiles/releases';

/** The release of Kafka's command-line tools. It is the key of the tables of options and messages. */
export type ToolVersion = Release;

/** The part of a profile that parsing needs. */
export interface ToolProfile {
  readonly toolVersion: ToolVersion;
  /** Such as "4.3.1". */
  readonly kafkaVersion: string;
  /** The id of the release's Git commit. */
  readonly commit: string;
}

/** The output of `--version` for tools of 2.8 (`VersionInfo.getVersionString`) and kafka-transactions (ToolsUtils). */
export function versionWithCommit({ kafkaVersion, commit }: ToolProfile): string {
  return `${kafkaVersion} (Commit:${commit})`;
}

/** The output of `--version` of tools that use joptsimple. */
export const versionLines = byRelease<(profile: ToolProfile) => string>({
  '2.8': versionWithCommit,
  '3.9': ({ kafkaVersion }) => kafkaVersion,
});

/** Full names of `AdminCommandFailedException` and `AdminOperationException`, which changed their package. */
export const adminExceptions = byRelease<{ readonly commandFailed: string; readonly operation: string }>({
  '2.8': {
    commandFailed: 'kafka.common.AdminCommandFailedException',
    operation: 'kafka.admin.AdminOperationException',
  },
  '3.9': {
    commandFailed: 'org.apache.kafka.server.common.AdminCommandFailedException',
    operation: 'org.apache.kafka.server.common.AdminOperationException',
  },
  '4.1': {
    commandFailed: 'org.apache.kafka.tools.AdminCommandFailedException',
    operation: 'org.apache.kafka.tools.AdminOperationException',
  },
});

/** The Jackson release that the tools of each Kafka release use to read JSON. */
export const jacksonReleases = byRelease<JacksonRelease>({
  '2.8': jackson210,
  '3.9': jackson216,
  // Jackson 2.19 is like 2.21, but its errors give the end of an unknown token as the position, not the start.
  '4.1': { ...jackson221, pointsAtToken: false },
  '4.3': jackson221,
});

/** Such as "[[list], [describe]]". */
const javaList = (names: readonly string[]): string => `[${names.map((name) => `[${name}]`).join(', ')}]`;

/** How messages list options that exclude each other. */
export const combinationTexts = byRelease<(names: readonly string[]) => string>({
  '2.8': (names) => names.map((name) => `[${name}]`).join(','),
  '3.9': javaList,
});

/** Utils.HOST_PORT_PATTERN. Before the host, 2.8 accepts any text. Later releases accept only "PROTOCOL://". */
export const hostPortPatterns = byRelease<RegExp>({
  '2.8': /^.*?\[?[0-9a-zA-Z\-%._:]*\]?:[0-9]+$/,
  '3.9': /^(?:[0-9a-zA-Z\-%._]*:\/\/)?\[?[0-9a-zA-Z\-%._:]*\]?:[0-9]+$/,
});
