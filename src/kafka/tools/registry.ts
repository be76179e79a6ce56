import type { Profile } from '../../base/profiles/profile';
import { english, type Message } from '../../base/text/phrase';
import { notSimulated } from './notSimulated';
import type { Tool } from './tool';
import { toolsVersions } from './versions';

/** All supported Kafka commands by name. A tool is loaded only when it is called, which makes commands start faster. */
export const tools: Readonly<Record<string, () => Promise<Tool>>> = {
  'kafka-topics': async () => (await import('./topics/run')).topics,
  'kafka-configs': async () => (await import('./configs/run')).configs,
  'kafka-acls': async () => (await import('./acls/run')).acls,
  'kafka-reassign-partitions': async () => (await import('./reassign-partitions/run')).reassignPartitions,
  'kafka-console-producer': async () => (await import('./console-producer/run')).consoleProducer,
  'kafka-console-consumer': async () => (await import('./console-consumer/run')).consoleConsumer,
  'kafka-consumer-groups': async () => (await import('./consumer-groups/run')).consumerGroups,
  'kafka-groups': async () => (await import('./groups/run')).groups,
  'kafka-share-groups': async () => (await import('./other-groups/run')).shareGroups,
  'kafka-streams-groups': async () => (await import('./other-groups/run')).streamsGroups,
  'kafka-log-dirs': async () => (await import('./log-dirs/run')).logDirs,
  'kafka-delete-records': async () => (await import('./delete-records/run')).deleteRecords,
  'kafka-dump-log': async () => (await import('./dump-log/run')).dumpLog,
  'kafka-producer-perf-test': async () => (await import('./producer-perf-test/run')).producerPerfTest,
  'kafka-consumer-perf-test': async () => (await import('./consumer-perf-test/run')).consumerPerfTest,
  'kafka-verifiable-producer': async () => (await import('./verifiable-producer/run')).verifiableProducer,
  'kafka-verifiable-consumer': async () => (await import('./verifiable-consumer/run')).verifiableConsumer,
  'kafka-replica-verification': async () => (await import('./replica-verification/run')).replicaVerification,
  'kafka-transactions': async () => (await import('./transactions/run')).transactions,
  'kafka-get-offsets': async () => (await import('./get-offsets/run')).getOffsets,
  'kafka-leader-election': async () => (await import('./leader-election/run')).leaderElection,
  'kafka-preferred-replica-election': async () =>
    (await import('./preferred-replica-election/run')).preferredReplicaElection,
  'kafka-features': async () => (await import('./features/run')).features,
  'kafka-cluster': async () => (await import('./cluster/run')).cluster,
  'kafka-broker-api-versions': async () => (await import('./broker-api-versions/script')).script,
  'kafka-storage': async () => (await import('./storage/run')).storage,
  'kafka-metadata-quorum': async () => (await import('./metadata-quorum/run')).metadataQuorum,
  'kafka-metadata-shell': async () => (await import('./metadata-shell/run')).metadataShell,
  'kafka-jmx': async () => (await import('./jmx/run')).jmx,
  'zookeeper-shell': async () => (await import('./zookeeper-shell/run')).zooKeeperShell,
  'kafka-server-start': async () => (await import('./servers/run')).kafkaServerStart,
  'kafka-server-stop': async () => (await import('./servers/run')).kafkaServerStop,
  'zookeeper-server-start': async () => (await import('./servers/run')).zooKeeperServerStart,
  'zookeeper-server-stop': async () => (await import('./servers/run')).zooKeeperServerStop,
  'kafka-run-class': async () =>
    (await import('./run-class/run')).runClass(
      // Loads the tool with this command name. If there is no such tool, returns the error message.
      (name, { profile }) => tools[name]?.() ?? english(missingToolMessage(name, profile)!),
    ),
};

/** All command names: the supported tools, and the commands that only print why they are not simulated. */
export const toolNames: readonly string[] = [...Object.keys(tools), ...Object.keys(notSimulated)];

/** The commands that have a script in the release's bin folder. */
export function scriptNames({ toolVersion }: Profile): readonly string[] {
  const { missingTools, toolsWithoutScript } = toolsVersions[toolVersion];
  return toolNames.filter((name) => !(name in missingTools || name in toolsWithoutScript));
}

/** The message for a tool that the release does not have or that is not simulated, else undefined. */
export function missingToolMessage(name: string, { toolVersion, kafkaVersion }: Profile): Message | undefined {
  const missing = toolsVersions[toolVersion].missingTools[name];
  if (!missing) return notSimulated[name] && ['{0} is not simulated: {1}', name, notSimulated[name]];
  const { reason, replacement } = missing;
  const message: Message = ['{0} {1} and is not part of Kafka {2}', name, reason, kafkaVersion];
  return replacement === undefined ? message : ['{0}: use {1}', message, replacement];
}

/**
 * The message for a tool that exists in the release, but has no script in Kafka's bin folder. The message shows how to
 * call the tool with kafka-run-class.
 * Undefined for other tools.
 */
export function runClassHint(name: string, { toolVersion, kafkaVersion }: Profile): Message | undefined {
  const call = toolsVersions[toolVersion].toolsWithoutScript[name];
  return call === undefined
    ? undefined
    : ['Kafka {0} ships no {1}: there it is called as {2}', kafkaVersion, name, call];
}
