/**
 * The loggers of 2.8. The list of each release is copied from the saved output of a real broker (the recording
 * `loggers`). That broker had just become a leader in the cluster's first topic. With ZooKeeper it was also the
 * controller. A real broker gets more loggers when it loads further classes.
 * The list of 2.8 keeps the order of that output. Later releases sort the loggers by name when they answer.
 * "name=LEVEL" sets a level other than INFO. "-name" removes a logger of the previous release.
 */
export const brokerLoggers28zk = `
org.apache.zookeeper.CreateMode=WARN org.apache.kafka.common.requests.FetchMetadata kafka.server.FetchSessionCache
kafka.coordinator.transaction.ProducerIdManager kafka.utils.KafkaScheduler org.apache.kafka.common.utils.AppInfoParser
kafka.server.KafkaRequestHandler org.apache.kafka.clients.ClientUtils kafka.utils.Log4jControllerRegistration$
kafka.cluster.Replica kafka.log.LogManager kafka.controller.ControllerEventManager$ControllerEventThread
org.apache.zookeeper.ClientCnxnSocketNIO=WARN state.change.logger=TRACE kafka.controller.KafkaController
kafka.server.KafkaConfig kafka.cluster.Partition org.apache.zookeeper.ZooKeeper=WARN
org.apache.zookeeper.ClientCnxnSocket=WARN kafka.server.DelayedCreatePartitions
org.apache.kafka.clients.CommonClientConfigs kafka.server.FinalizedFeatureChangeListener
kafka.server.ReplicaManager$LogDirFailureHandler kafka.log.Log org.apache.zookeeper.server.ZooKeeperThread=WARN
org.apache.zookeeper.common.X509Util=WARN org.apache.zookeeper.common.ZKConfig=WARN kafka.log.AbstractIndex
kafka.zk.AdminZkClient kafka.utils.FileLock kafka.server.BrokerMetadataCheckpoint
org.apache.kafka.common.record.MemoryRecords kafka.network.RequestChannel org.apache.kafka.common.metrics.Metrics
org.apache.kafka.common.network.ChannelBuilders kafka.request.logger org.apache.kafka.common.protocol.Errors
kafka.common.ZkNodeChangeNotificationListener$ChangeEventProcessThread kafka.server.FinalizedFeatureCache
org.apache.kafka.common.utils.LoggingSignalHandler kafka.log.OffsetIndex
kafka.server.DelayedOperationPurgatory$ExpiredOperationReaper kafka.network.SocketServer
org.apache.zookeeper.client.ZooKeeperSaslClient=WARN org.apache.kafka.common.network.Selector
org.apache.zookeeper.client.StaticHostProvider=WARN kafka.server.DelayedOperationPurgatory
kafka.coordinator.transaction.TransactionMarkerChannelManager org.apache.zookeeper.ClientCnxn=WARN
kafka.network.RequestChannel$ org.apache.zookeeper.SaslServerPrincipal=WARN kafka.log.LogConfig
org.apache.zookeeper=WARN kafka.controller.RequestSendThread com.yammer.metrics.reporting.JmxReporter
org.apache.kafka.common.security.JaasUtils org.apache.kafka.clients.NetworkClient kafka.network.Acceptor root
kafka.server.ReplicaManager kafka.server.epoch.LeaderEpochFileCache kafka.server.BrokerToControllerRequestThread
kafka.server.FullFetchContext kafka.server.KafkaServer kafka.zookeeper.ZooKeeperClient kafka.network.Processor
org.apache.kafka.common.utils.ConfigUtils kafka.server.ZkAdminManager org.apache.kafka.common.metrics.JmxReporter
kafka.server.ReplicaFetcherManager org.apache.kafka.common.utils.Utils kafka.controller.ZkReplicaStateMachine
kafka.utils.CoreUtils$ kafka.server.ClientQuotaManager$ThrottledChannelReaper
kafka.server.FinalizedFeatureChangeListener$ChangeNotificationProcessorThread kafka.coordinator.group.GroupCoordinator
kafka.controller.ZkPartitionStateMachine org.apache.kafka.clients.ClusterConnectionStates kafka.server.FetchManager
org.apache.kafka.common.utils.KafkaThread kafka.log.LogCleaner org.apache.kafka.common.network.PlaintextChannelBuilder
org.apache.kafka.common.network.NetworkReceive kafka.coordinator.transaction.TransactionCoordinator
kafka.network.ConnectionQuotas org.apache.kafka.common.config.AbstractConfig kafka.zk.KafkaZkClient
kafka.server.KafkaApis kafka.controller.ControllerChannelManager kafka.log.TimeIndex
kafka.controller.TopicDeletionManager
`;

export const brokerLoggers39zk = `
com.yammer.metrics.reporting.JmxReporter kafka.cluster.Partition kafka.cluster.Replica
kafka.common.ZkNodeChangeNotificationListener$ChangeEventProcessThread kafka.controller.ControllerChannelManager
kafka.controller.ControllerEventManager$ControllerEventThread kafka.controller.KafkaController
kafka.controller.RequestSendThread kafka.controller.TopicDeletionManager kafka.controller.ZkPartitionStateMachine
kafka.controller.ZkReplicaStateMachine kafka.coordinator.group.GroupCoordinator
kafka.coordinator.transaction.TransactionCoordinator kafka.coordinator.transaction.TransactionMarkerChannelManager
kafka.log.LocalLog kafka.log.LogCleaner kafka.log.LogCleaner$CleanerThread kafka.log.LogManager kafka.log.UnifiedLog
kafka.log.UnifiedLog$ kafka.network.ConnectionQuotas kafka.network.DataPlaneAcceptor kafka.network.Processor
kafka.network.RequestChannel$ kafka.network.SocketServer kafka.request.logger kafka.server.AddPartitionsToTxnManager
kafka.server.ClientQuotaManager$ThrottledChannelReaper kafka.server.ConfigAdminManager
kafka.server.DelayedCreatePartitions kafka.server.DelayedOperationPurgatory
kafka.server.DelayedOperationPurgatory$ExpiredOperationReaper kafka.server.FetchManager
kafka.server.FetchSessionCacheShard kafka.server.FinalizedFeatureChangeListener
kafka.server.FinalizedFeatureChangeListener$ChangeNotificationProcessorThread kafka.server.FullFetchContext
kafka.server.KafkaApis kafka.server.KafkaConfig kafka.server.KafkaRequestHandler kafka.server.KafkaServer
kafka.server.NodeToControllerRequestThread kafka.server.ReplicaFetcherManager kafka.server.ReplicaManager
kafka.server.ReplicaManager$LogDirFailureHandler kafka.server.ZkAdminManager kafka.server.metadata.ZkMetadataCache
kafka.utils.CoreUtils$ kafka.utils.Log4jControllerRegistration$ kafka.zk.AdminZkClient kafka.zk.KafkaZkClient
kafka.zookeeper.ZooKeeperClient org.apache.kafka.clients.ClientUtils org.apache.kafka.clients.ClusterConnectionStates
org.apache.kafka.clients.CommonClientConfigs org.apache.kafka.clients.NetworkClient
org.apache.kafka.common.config.AbstractConfig org.apache.kafka.common.metrics.JmxReporter
org.apache.kafka.common.metrics.Metrics org.apache.kafka.common.network.ChannelBuilders
org.apache.kafka.common.network.NetworkReceive org.apache.kafka.common.network.Selector
org.apache.kafka.common.protocol.Errors org.apache.kafka.common.record.MemoryRecords
org.apache.kafka.common.requests.FetchMetadata org.apache.kafka.common.security.JaasUtils
org.apache.kafka.common.utils.AppInfoParser org.apache.kafka.common.utils.ConfigUtils
org.apache.kafka.common.utils.KafkaThread org.apache.kafka.common.utils.LoggingSignalHandler
org.apache.kafka.common.utils.Utils org.apache.kafka.coordinator.group.assignor.UniformAssignor
org.apache.kafka.metadata.properties.MetaPropertiesEnsemble org.apache.kafka.server.config.ConfigSynonym
org.apache.kafka.server.metrics.LinuxIoMetricsCollector org.apache.kafka.server.util.FileLock
org.apache.kafka.server.util.KafkaScheduler
org.apache.kafka.storage.internals.checkpoint.CheckpointFileWithFailureHandler
org.apache.kafka.storage.internals.checkpoint.CleanShutdownFileHandler
org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache org.apache.kafka.storage.internals.log.AbstractIndex
org.apache.kafka.storage.internals.log.LogConfig org.apache.kafka.storage.internals.log.LogDirFailureChannel
org.apache.kafka.storage.internals.log.LogSegment org.apache.kafka.storage.internals.log.OffsetIndex
org.apache.kafka.storage.internals.log.ProducerStateManager org.apache.kafka.storage.internals.log.TimeIndex
org.apache.kafka.storage.internals.utils.Throttler org.apache.zookeeper=WARN org.apache.zookeeper.ClientCnxn=WARN
org.apache.zookeeper.ClientCnxnSocket=WARN org.apache.zookeeper.ClientCnxnSocketNIO=WARN
org.apache.zookeeper.CreateMode=WARN org.apache.zookeeper.ZKWatchManager=WARN org.apache.zookeeper.ZooKeeper=WARN
org.apache.zookeeper.client.StaticHostProvider=WARN org.apache.zookeeper.common.X509Util=WARN
org.apache.zookeeper.common.ZKConfig=WARN org.apache.zookeeper.server.ZooKeeperThread=WARN root
state.change.logger=TRACE
`;

export const brokerLoggers39kraft = `
com.yammer.metrics.reporting.JmxReporter kafka.cluster.Partition kafka.cluster.Replica
kafka.coordinator.group.GroupCoordinator kafka.coordinator.transaction.TransactionCoordinator
kafka.coordinator.transaction.TransactionMarkerChannelManager kafka.log.LocalLog kafka.log.LogCleaner
kafka.log.LogCleaner$CleanerThread kafka.log.LogManager kafka.log.UnifiedLog kafka.log.UnifiedLog$
kafka.network.ConnectionQuotas kafka.network.DataPlaneAcceptor kafka.network.Processor kafka.network.RequestChannel$
kafka.network.SocketServer kafka.raft.KafkaMetadataLog$ kafka.raft.TimingWheelExpirationService$ExpiredOperationReaper
kafka.request.logger kafka.server.AddPartitionsToTxnManager kafka.server.BrokerLifecycleManager
kafka.server.BrokerServer kafka.server.ClientQuotaManager$ThrottledChannelReaper kafka.server.ConfigAdminManager
kafka.server.DelayedOperationPurgatory$ExpiredOperationReaper kafka.server.FetchManager
kafka.server.FetchSessionCacheShard kafka.server.FullFetchContext kafka.server.KafkaApis kafka.server.KafkaConfig
kafka.server.KafkaRaftServer kafka.server.KafkaRequestHandler kafka.server.NodeToControllerRequestThread
kafka.server.ReplicaFetcherManager kafka.server.ReplicaManager kafka.server.ReplicaManager$LogDirFailureHandler
kafka.server.SharedServer kafka.server.metadata.BrokerMetadataPublisher kafka.utils.CoreUtils$
kafka.utils.Log4jControllerRegistration$ org.apache.kafka.clients.ClientUtils
org.apache.kafka.clients.ClusterConnectionStates org.apache.kafka.clients.CommonClientConfigs
org.apache.kafka.clients.NetworkClient org.apache.kafka.common.metrics.JmxReporter
org.apache.kafka.common.metrics.Metrics org.apache.kafka.common.metrics.stats.Percentiles
org.apache.kafka.common.network.ChannelBuilders org.apache.kafka.common.network.NetworkReceive
org.apache.kafka.common.network.Selector org.apache.kafka.common.protocol.Errors
org.apache.kafka.common.record.ControlRecordType org.apache.kafka.common.record.MemoryRecords
org.apache.kafka.common.requests.FetchMetadata org.apache.kafka.common.utils.AppInfoParser
org.apache.kafka.common.utils.ConfigUtils org.apache.kafka.common.utils.KafkaThread
org.apache.kafka.common.utils.LoggingSignalHandler org.apache.kafka.common.utils.Utils
org.apache.kafka.coordinator.group.assignor.UniformAssignor org.apache.kafka.image.loader.MetadataBatchLoader
org.apache.kafka.image.loader.MetadataLoader org.apache.kafka.image.publisher.BrokerRegistrationTracker
org.apache.kafka.image.publisher.SnapshotEmitter org.apache.kafka.image.publisher.SnapshotGenerator
org.apache.kafka.metadata.ListenerInfo org.apache.kafka.metadata.properties.MetaPropertiesEnsemble
org.apache.kafka.metadata.util.BatchFileReader org.apache.kafka.queue.KafkaEventQueue
org.apache.kafka.raft.FileQuorumStateStore org.apache.kafka.raft.FollowerState org.apache.kafka.raft.KafkaNetworkChannel
org.apache.kafka.raft.KafkaNetworkChannel$SendThread org.apache.kafka.raft.KafkaRaftClient
org.apache.kafka.raft.KafkaRaftClientDriver org.apache.kafka.raft.QuorumState org.apache.kafka.raft.UnattachedState
org.apache.kafka.raft.internals.AddVoterHandler org.apache.kafka.raft.internals.DefaultRequestSender
org.apache.kafka.raft.internals.KRaftControlRecordStateMachine org.apache.kafka.raft.internals.RemoveVoterHandler
org.apache.kafka.raft.internals.VoterSetHistory org.apache.kafka.server.AssignmentsManager
org.apache.kafka.server.ClientMetricsManager org.apache.kafka.server.config.ConfigSynonym
org.apache.kafka.server.fault.LoggingFaultHandler org.apache.kafka.server.fault.ProcessTerminatingFaultHandler
org.apache.kafka.server.metrics.LinuxIoMetricsCollector org.apache.kafka.server.network.EndpointReadyFutures
org.apache.kafka.server.util.FileLock org.apache.kafka.server.util.KafkaScheduler
org.apache.kafka.server.util.timer.SystemTimerReaper$Reaper org.apache.kafka.snapshot.Snapshots
org.apache.kafka.storage.internals.checkpoint.CheckpointFileWithFailureHandler
org.apache.kafka.storage.internals.checkpoint.CleanShutdownFileHandler
org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache org.apache.kafka.storage.internals.log.AbstractIndex
org.apache.kafka.storage.internals.log.LogConfig org.apache.kafka.storage.internals.log.LogDirFailureChannel
org.apache.kafka.storage.internals.log.LogSegment org.apache.kafka.storage.internals.log.OffsetIndex
org.apache.kafka.storage.internals.log.ProducerStateManager org.apache.kafka.storage.internals.log.TimeIndex
org.apache.kafka.storage.internals.utils.Throttler org.apache.zookeeper=WARN org.apache.zookeeper.common.X509Util=WARN
org.apache.zookeeper.common.ZKConfig=WARN root state.change.logger=TRACE
`;

export const brokerLoggers41kraft = `${brokerLoggers39kraft}
-kafka.cluster.Replica -kafka.coordinator.group.GroupCoordinator -kafka.log.LocalLog -kafka.log.LogCleaner$CleanerThread
-kafka.log.UnifiedLog -kafka.log.UnifiedLog$ -kafka.raft.TimingWheelExpirationService$ExpiredOperationReaper
-kafka.server.AddPartitionsToTxnManager -kafka.server.DelayedOperationPurgatory$ExpiredOperationReaper
-kafka.server.KafkaConfig -org.apache.kafka.common.record.MemoryRecords
-org.apache.kafka.storage.internals.log.LogConfig -org.apache.zookeeper -org.apache.zookeeper.common.X509Util
-org.apache.zookeeper.common.ZKConfig -state.change.logger LogFutureTimestampLogger kafka.server.IncrementalFetchContext
kafka.server.ReplicationQuotaManager kafka.server.metadata.DynamicConfigPublisher
kafka.server.share.ShareCoordinatorMetadataCacheHelperImpl kafka.server.share.SharePartitionManager
org.apache.kafka.common.config.AbstractConfig org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever
org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime
org.apache.kafka.coordinator.common.runtime.MultiThreadedEventProcessor
org.apache.kafka.coordinator.common.runtime.MultiThreadedEventProcessor$EventProcessorThread
org.apache.kafka.coordinator.group.GroupCoordinatorService org.apache.kafka.coordinator.share.ShareCoordinatorService
org.apache.kafka.coordinator.transaction.RPCProducerIdManager org.apache.kafka.metadata.publisher.AclPublisher
org.apache.kafka.raft.TimingWheelExpirationService$ExpiredOperationReaper
org.apache.kafka.raft.internals.RecordsIterator org.apache.kafka.raft.internals.UpdateVoterHandler
org.apache.kafka.server.BrokerFeatures org.apache.kafka.server.DelayedActionQueue
org.apache.kafka.server.config.DynamicProducerStateManagerConfig org.apache.kafka.server.logger.LoggingController
org.apache.kafka.server.purgatory.DelayedOperationPurgatory
org.apache.kafka.server.purgatory.DelayedOperationPurgatory$ExpiredOperationReaper
org.apache.kafka.server.replica.Replica org.apache.kafka.server.share.persister.DefaultStatePersister
org.apache.kafka.server.share.persister.PersisterStateManager$SendThread
org.apache.kafka.server.transaction.AddPartitionsToTxnManager org.apache.kafka.storage.internals.log.Cleaner
org.apache.kafka.storage.internals.log.LocalLog org.apache.kafka.storage.internals.log.LogCleaner
org.apache.kafka.storage.internals.log.LogCleaner$CleanerThread org.apache.kafka.storage.internals.log.LogLoader
org.apache.kafka.storage.internals.log.UnifiedLog org.apache.kafka.storage.log.metrics.BrokerTopicStats
state.change.logger
`;

export const brokerLoggers43kraft = `${brokerLoggers41kraft}
-kafka.raft.KafkaMetadataLog$ -kafka.server.BrokerLifecycleManager
-kafka.server.ClientQuotaManager$ThrottledChannelReaper -kafka.server.FetchManager -kafka.server.FetchSessionCacheShard
-kafka.server.FullFetchContext -kafka.server.IncrementalFetchContext -kafka.server.NodeToControllerRequestThread
-kafka.utils.CoreUtils$ -org.apache.kafka.common.record.ControlRecordType kafka.server.KafkaConfig
org.apache.kafka.common.config.ConfigDef org.apache.kafka.common.record.internal.ControlRecordType
org.apache.kafka.common.utils.ThreadUtils org.apache.kafka.coordinator.common.runtime.CoordinatorLoaderImpl
org.apache.kafka.coordinator.group.GroupConfig org.apache.kafka.coordinator.group.GroupCoordinatorConfig
org.apache.kafka.coordinator.group.assignor.SimpleAssignor org.apache.kafka.metadata.KRaftMetadataCache
org.apache.kafka.raft.internals.KafkaRaftLog org.apache.kafka.server.BrokerLifecycleManager
org.apache.kafka.server.FetchContext$FullFetchContext org.apache.kafka.server.FetchContext$IncrementalFetchContext
org.apache.kafka.server.FetchManager org.apache.kafka.server.FetchSessionCacheShard
org.apache.kafka.server.NodeToControllerChannelManagerImpl org.apache.kafka.server.NodeToControllerRequestThread
org.apache.kafka.server.quota.ClientQuotaManager org.apache.kafka.server.quota.ClientQuotaManager$ThrottledChannelReaper
org.apache.kafka.server.quota.ControllerMutationQuotaManager org.apache.kafka.server.util.NetworkPartitionMetadataClient
`;

/**
 * Further loggers of brokers with ZooKeeper, after they have read a change of a configuration below /config (recording
 * `configs-brokers`).
 */
export const loggersOfConfigChanges = 'kafka.common.ZkNodeChangeNotificationListener kafka.server.DynamicConfigManager';

/**
 * Further loggers of 2.8 for quotas and fetch sessions. In the recording `configs-brokers`, the broker had them after a
 * quota was set. The exact time at which they appear is not known.
 */
export const loggersOfQuotas28zk = `
kafka.server.ClientQuotaManager kafka.server.ClientRequestQuotaManager kafka.server.ControllerMutationQuotaManager
kafka.server.IncrementalFetchContext kafka.server.SessionlessFetchContext
`;

/** A list's logger names with their levels, in the list's order. */
export function loggerLevels(list: string): ReadonlyMap<string, string> {
  const levels = new Map<string, string>();
  for (const word of list.trim().split(/\s+/)) {
    const [name = '', level = 'INFO'] = word.split('=');
    if (name.startsWith('-')) levels.delete(name.slice(1));
    else levels.set(name, level);
  }
  return levels;
}
