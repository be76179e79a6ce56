import { factsByRelease } from '../../base/profiles/releases';
import type { Message } from '../../base/text/phrase';

interface MissingTool {
  readonly reason: Message;
  readonly replacement?: string;
}

interface ToolsVersion {
  /** Tools that the release does not have, by name. */
  readonly missingTools: Readonly<Record<string, MissingTool>>;
  /** The command that runs a tool, by the tool's name. Only for tools that have no script in Kafka's bin folder. */
  readonly toolsWithoutScript: Readonly<Record<string, string>>;
  /** Who prints an exception that the tool's command does not catch: the JVM, or the tool itself. */
  readonly uncaughtPrintedBy: 'jvm' | 'tool';
  /** The warning about message.format.version. Undefined if the release has none. */
  readonly messageFormatWarning: ((value: string) => string) | undefined;
  /**
   * The features in the order of Kafka's Feature enum. `levels` has one entry for each level of the feature, starting
   * with level 1. The entry is the level of metadata.version from which that feature level is the default.
   */
  readonly featureDefaults: readonly (readonly [name: string, levels: readonly number[]])[];
  /** The highest level of metadata.version that `unknownMetadataVersion` lists as supported. Level 21 is 3.9-IV0. */
  readonly maxListedMetadataVersion: number;
  readonly unknownMetadataVersion: (name: string, supportedNames: string) => string;
  /**
   * The error message for an unknown release in the command version-mapping (of kafka-features and kafka-storage). If
   * undefined, the tool uses `unknownMetadataVersion`.
   */
  readonly unknownRelease?: ((name: string, latest: string) => string) | undefined;
}

const featureDefaults41: ToolsVersion['featureDefaults'] = [
  ['kraft.version', [21]],
  ['transaction.version', [24, 24]],
  ['group.version', [22]],
  ['eligible.leader.replicas.version', [26]],
  ['share.version', [28]],
  ['streams.version', [29]],
];

const shareGroups: MissingTool = { reason: ['was added in Kafka {0}', '4.0'] };

const newGroupTools: Readonly<Record<string, MissingTool>> = {
  'kafka-groups': { reason: ['was added in Kafka {0}', '4.0'], replacement: 'kafka-consumer-groups' },
  'kafka-share-groups': shareGroups,
  'kafka-console-share-consumer': shareGroups,
  'kafka-share-consumer-perf-test': shareGroups,
  'kafka-verifiable-share-consumer': shareGroups,
  'kafka-streams-groups': { reason: ['was added in Kafka {0}', '4.1'] },
};

const messageFormatIgnored = (value: string) =>
  `WARNING: The configuration message.format.version=${value} is specified. This configuration will be ignored if ` +
  'the version is newer than the inter.broker.protocol.version specified in the broker';

const removedWithZooKeeper: MissingTool = { reason: ['was removed together with ZooKeeper'] };
const preferredElection: MissingTool = {
  reason: ['was removed in Kafka {0}', '3.0'],
  replacement: 'kafka-leader-election',
};

/** Differences between releases that concern several tools. Each release lists only the fields that it changes. */
export const toolsVersions = factsByRelease<ToolsVersion>({
  '2.8': {
    missingTools: {
      ...newGroupTools,
      'kafka-transactions': { reason: ['was added in Kafka {0}', '3.0'] },
      'kafka-metadata-quorum': { reason: ['was added in Kafka {0}', '3.3'] },
      'kafka-client-metrics': { reason: ['was added in Kafka {0}', '3.7'] },
      'connect-plugin-path': { reason: ['was added in Kafka {0}', '3.6'] },
      'kafka-e2e-latency': { reason: ['was added in Kafka {0}', '3.6'] },
      'kafka-jmx': { reason: ['was added in Kafka {0}', '3.6'], replacement: 'kafka-run-class kafka.tools.JmxTool' },
    },
    toolsWithoutScript: { 'kafka-get-offsets': 'kafka-run-class kafka.tools.GetOffsetShell' },
    uncaughtPrintedBy: 'jvm',
    messageFormatWarning: (value) => `${messageFormatIgnored(value)}.`,
    featureDefaults: [],
    maxListedMetadataVersion: 21,
    unknownMetadataVersion: (name, supportedNames) =>
      `Unsupported metadata.version ${name}. Supported metadata.version are ${supportedNames}`,
  },
  '3.9': {
    missingTools: { ...newGroupTools, 'kafka-preferred-replica-election': preferredElection },
    toolsWithoutScript: {},
    uncaughtPrintedBy: 'tool',
    messageFormatWarning: (value) =>
      `${messageFormatIgnored(value)} or if the inter.broker.protocol.version is 3.0 or newer. This configuration is ` +
      'deprecated and it will be removed in Apache Kafka 4.0.',
  },
  '4.1': {
    missingTools: {
      'kafka-preferred-replica-election': preferredElection,
      'zookeeper-shell': { reason: ['was removed together with ZooKeeper'], replacement: 'kafka-metadata-quorum' },
      'zookeeper-server-start': removedWithZooKeeper,
      'zookeeper-server-stop': removedWithZooKeeper,
      'zookeeper-security-migration': removedWithZooKeeper,
      'kafka-mirror-maker': { reason: ['was removed in Kafka {0}', '4.0'] },
    },
    messageFormatWarning: undefined,
    featureDefaults: featureDefaults41,
    maxListedMetadataVersion: 27,
    unknownMetadataVersion: (name, supportedNames) =>
      `Unknown metadata.version ${name}. Supported metadata.version are ${supportedNames}`,
    unknownRelease: (name, latest) => `Unknown release version '${name}'. Supported versions are: 3.3-IV3 to ${latest}`,
  },
  '4.3': {
    maxListedMetadataVersion: 31,
    unknownMetadataVersion: (name, supportedNames) =>
      `Unknown metadata.version '${name}'. Supported metadata.version are: ${supportedNames}`,
    unknownRelease: undefined,
  },
  '4.4': {
    featureDefaults: featureDefaults41.map(([name, levels]) => [
      name,
      name === 'share.version' ? [...levels, 31] : levels,
    ]),
    maxListedMetadataVersion: 34,
  },
});
