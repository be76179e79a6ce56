import { byRelease } from '../../../base/profiles/releases';

/** Maps a Java main class to the tool that runs it. */
type Classes = Readonly<Record<string, string>>;

const commonClasses: Classes = {
  'kafka.Kafka': 'kafka-server-start',
  'kafka.tools.StorageTool': 'kafka-storage',
  'org.apache.kafka.connect.cli.ConnectDistributed': 'connect-distributed',
  'org.apache.kafka.connect.cli.ConnectStandalone': 'connect-standalone',
  'org.apache.kafka.connect.mirror.MirrorMaker': 'connect-mirror-maker',
  'org.apache.kafka.shell.MetadataShell': 'kafka-metadata-shell',
  'org.apache.kafka.tools.ProducerPerformance': 'kafka-producer-perf-test',
  'org.apache.kafka.tools.VerifiableConsumer': 'kafka-verifiable-consumer',
  'org.apache.kafka.tools.VerifiableProducer': 'kafka-verifiable-producer',
};

/** Releases up to 4.3. */
const configsInScala: Classes = { 'kafka.admin.ConfigCommand': 'kafka-configs' };

/** Releases up to 3.9. */
const withZooKeeper: Classes = {
  ...commonClasses,
  ...configsInScala,
  'kafka.admin.AclCommand': 'kafka-acls',
  'kafka.admin.BrokerApiVersionsCommand': 'kafka-broker-api-versions',
  'kafka.tools.ConsoleProducer': 'kafka-console-producer',
  'kafka.tools.DumpLogSegments': 'kafka-dump-log',
  'kafka.tools.MirrorMaker': 'kafka-mirror-maker',
};

/** Classes that moved out of Kafka's core module between 2.8 and 3.9. */
const movedClasses: Classes = {
  'org.apache.kafka.tools.ClusterTool': 'kafka-cluster',
  'org.apache.kafka.tools.ConsumerPerformance': 'kafka-consumer-perf-test',
  'org.apache.kafka.tools.DeleteRecordsCommand': 'kafka-delete-records',
  'org.apache.kafka.tools.EndToEndLatency': 'kafka-e2e-latency',
  'org.apache.kafka.tools.FeatureCommand': 'kafka-features',
  'org.apache.kafka.tools.GetOffsetShell': 'kafka-get-offsets',
  'org.apache.kafka.tools.JmxTool': 'kafka-jmx',
  'org.apache.kafka.tools.LeaderElectionCommand': 'kafka-leader-election',
  'org.apache.kafka.tools.LogDirsCommand': 'kafka-log-dirs',
  'org.apache.kafka.tools.MetadataQuorumCommand': 'kafka-metadata-quorum',
  'org.apache.kafka.tools.ReplicaVerificationTool': 'kafka-replica-verification',
  'org.apache.kafka.tools.StreamsResetter': 'kafka-streams-application-reset',
  'org.apache.kafka.tools.TopicCommand': 'kafka-topics',
  'org.apache.kafka.tools.TransactionsCommand': 'kafka-transactions',
  'org.apache.kafka.tools.consumer.ConsoleConsumer': 'kafka-console-consumer',
  'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand': 'kafka-consumer-groups',
  'org.apache.kafka.tools.reassign.ReassignPartitionsCommand': 'kafka-reassign-partitions',
};

/** Releases since 4.0. */
const withoutZooKeeper: Classes = {
  ...commonClasses,
  ...movedClasses,
  'org.apache.kafka.tools.AclCommand': 'kafka-acls',
  'org.apache.kafka.tools.BrokerApiVersionsCommand': 'kafka-broker-api-versions',
  'org.apache.kafka.tools.ConsoleProducer': 'kafka-console-producer',
  'org.apache.kafka.tools.GroupsCommand': 'kafka-groups',
  'org.apache.kafka.tools.consumer.group.ShareGroupCommand': 'kafka-share-groups',
  'org.apache.kafka.tools.streams.StreamsGroupCommand': 'kafka-streams-groups',
};

/** Old names that still run a moved class, after a warning. */
export const deprecatedClasses = byRelease<Classes>({
  '2.8': {},
  '3.9': {
    'kafka.admin.FeatureCommand': 'kafka-features',
    'kafka.tools.ClusterTool': 'kafka-cluster',
    'kafka.tools.EndToEndLatency': 'kafka-e2e-latency',
    'kafka.tools.JmxTool': 'kafka-jmx',
    'kafka.tools.StreamsResetter': 'kafka-streams-application-reset',
  },
  '4.0': {},
});

/** The main classes by release, as the scripts in Kafka's bin folder name them. */
export const mainClasses = byRelease<Classes>({
  '2.8': {
    ...withZooKeeper,
    'kafka.admin.ConsumerGroupCommand': 'kafka-consumer-groups',
    'kafka.admin.DeleteRecordsCommand': 'kafka-delete-records',
    'kafka.admin.FeatureCommand': 'kafka-features',
    'kafka.admin.LeaderElectionCommand': 'kafka-leader-election',
    'kafka.admin.LogDirsCommand': 'kafka-log-dirs',
    'kafka.admin.PreferredReplicaLeaderElectionCommand': 'kafka-preferred-replica-election',
    'kafka.admin.ReassignPartitionsCommand': 'kafka-reassign-partitions',
    'kafka.admin.TopicCommand': 'kafka-topics',
    'kafka.tools.ClusterTool': 'kafka-cluster',
    'kafka.tools.ConsoleConsumer': 'kafka-console-consumer',
    'kafka.tools.ConsumerPerformance': 'kafka-consumer-perf-test',
    'kafka.tools.GetOffsetShell': 'kafka-get-offsets',
    'kafka.tools.JmxTool': 'kafka-jmx',
    'kafka.tools.ReplicaVerificationTool': 'kafka-replica-verification',
    'kafka.tools.StreamsResetter': 'kafka-streams-application-reset',
  },
  '3.9': { ...withZooKeeper, ...movedClasses },
  '4.1': { ...withoutZooKeeper, ...configsInScala, 'kafka.tools.DumpLogSegments': 'kafka-dump-log' },
  '4.3': { ...withoutZooKeeper, ...configsInScala, 'org.apache.kafka.tools.DumpLogSegments': 'kafka-dump-log' },
  '4.4': {
    ...withoutZooKeeper,
    'org.apache.kafka.tools.ConfigCommand': 'kafka-configs',
    'org.apache.kafka.tools.DumpLogSegments': 'kafka-dump-log',
  },
});
