import { atLeast, type ConfigRow } from './configDefinition';

/**
 * The configurations that can be changed while a broker runs (KIP-226). The lists come from each release's classes
 * `DynamicBrokerConfig` and `DynamicConfig`.
 */
export interface DynamicBrokerConfigs {
  readonly names: readonly string[];
  /**
   * The order in which a broker checks the values: the order of `names`, or the iteration order of Scala's mutable map.
   * The values of `throttleRows` are always checked first.
   */
  readonly checkOrder: 'as-listed' | 'scala-map';
  /** The configurations that cannot have a cluster-wide default. */
  readonly perBroker: ReadonlySet<string>;
}

/** Configurations that can only be set dynamically. A row has the name, type, default value and validator. */
export const throttleRows: readonly ConfigRow[] = [
  ['leader.replication.throttled.rate', 'LONG', '9223372036854775807', atLeast(0)],
  ['follower.replication.throttled.rate', 'LONG', '9223372036854775807', atLeast(0)],
  ['replica.alter.log.dirs.io.max.bytes.per.second', 'LONG', '9223372036854775807', atLeast(0)],
];

// The next six lists are shared by all releases, because their names and their order never changed.
const cleanerNames = [
  'log.cleaner.threads',
  'log.cleaner.io.max.bytes.per.second',
  'log.cleaner.dedupe.buffer.size',
  'log.cleaner.io.buffer.size',
  'log.cleaner.io.buffer.load.factor',
  'log.cleaner.backoff.ms',
  'log.cleaner.min.cleanable.ratio',
  'log.cleaner.delete.retention.ms',
  'log.cleaner.min.compaction.lag.ms',
  'log.cleaner.max.compaction.lag.ms',
];
const segmentNames = [
  'log.segment.bytes',
  'log.roll.ms',
  'log.roll.jitter.ms',
  'log.retention.ms',
  'log.retention.bytes',
  'log.cleanup.policy',
];
const logNames = [
  'log.index.size.max.bytes',
  'log.index.interval.bytes',
  'log.flush.interval.messages',
  'log.segment.delete.delay.ms',
  'log.flush.interval.ms',
  'log.preallocate',
  'num.recovery.threads.per.data.dir',
  'min.insync.replicas',
  'log.message.timestamp.type',
];
const sslNames = [
  'ssl.protocol',
  'ssl.provider',
  'ssl.enabled.protocols',
  'ssl.keystore.type',
  'ssl.keystore.location',
  'ssl.keystore.password',
  'ssl.key.password',
  'ssl.keystore.key',
  'ssl.keystore.certificate.chain',
  'ssl.truststore.type',
  'ssl.truststore.location',
  'ssl.truststore.password',
  'ssl.truststore.certificates',
  'ssl.keymanager.algorithm',
  'ssl.trustmanager.algorithm',
  'ssl.endpoint.identification.algorithm',
  'ssl.secure.random.implementation',
];
const kerberosNames = [
  'sasl.kerberos.service.name',
  'sasl.kerberos.kinit.cmd',
  'sasl.kerberos.ticket.renew.window.factor',
  'sasl.kerberos.ticket.renew.jitter',
  'sasl.kerberos.min.time.before.relogin',
];
const loginNames = [
  'sasl.login.refresh.window.factor',
  'sasl.login.refresh.window.jitter',
  'sasl.login.refresh.min.period.seconds',
  'sasl.login.refresh.buffer.seconds',
];

const perBrokerNames = [
  ...sslNames,
  ...kerberosNames,
  ...loginNames,
  'listener.security.protocol.map',
  'listeners',
  'principal.builder.class',
  'sasl.enabled.mechanisms',
  'sasl.jaas.config',
  'sasl.kerberos.principal.to.local.rules',
  'sasl.mechanism.inter.broker.protocol',
  'ssl.cipher.suites',
  'ssl.client.auth',
  'ssl.engine.factory.class',
];

// The digits in a name are a release: 28 means Kafka 2.8.
const names28 = [
  'message.max.bytes',
  'num.network.threads',
  'num.io.threads',
  'background.threads',
  'listeners',
  'advertised.listeners',
  'listener.security.protocol.map',
  'max.connections.per.ip',
  'max.connections.per.ip.overrides',
  'max.connections',
  'max.connection.creation.rate',
  ...segmentNames,
  ...cleanerNames,
  ...logNames,
  'log.message.timestamp.difference.max.ms',
  'log.message.downconversion.enable',
  'num.replica.fetchers',
  'unclean.leader.election.enable',
  'compression.type',
  'metric.reporters',
  'principal.builder.class',
  ...sslNames,
  'ssl.client.auth',
  'ssl.cipher.suites',
  'ssl.engine.factory.class',
  'sasl.mechanism.inter.broker.protocol',
  'sasl.jaas.config',
  'sasl.enabled.mechanisms',
  ...kerberosNames,
  'sasl.kerberos.principal.to.local.rules',
  ...loginNames,
];

const added39 = [
  'log.local.retention.ms',
  'compression.lz4.level',
  'transaction.partition.verification.enable',
  'remote.log.manager.fetch.max.bytes.per.second',
  'remote.log.index.file.cache.total.size.bytes',
  'log.message.timestamp.after.max.ms',
  'log.message.timestamp.before.max.ms',
  'log.local.retention.bytes',
  'compression.gzip.level',
  'compression.zstd.level',
  'producer.id.expiration.ms',
  'remote.log.manager.copy.max.bytes.per.second',
  'remote.fetch.max.wait.ms',
];

const removed41 = [
  'advertised.listeners',
  'log.message.downconversion.enable',
  'log.message.timestamp.difference.max.ms',
];
const added41 = [
  'remote.list.offsets.request.timeout.ms',
  'remote.log.manager.copier.thread.pool.size',
  'remote.log.manager.expiration.thread.pool.size',
  'remote.log.reader.threads',
];

const names43 = [
  'remote.log.index.file.cache.total.size.bytes',
  'remote.log.manager.copier.thread.pool.size',
  'remote.log.manager.expiration.thread.pool.size',
  'remote.log.manager.follower.thread.pool.size',
  'remote.log.reader.threads',
  'log.local.retention.ms',
  'log.local.retention.bytes',
  'remote.log.manager.copy.max.bytes.per.second',
  'remote.log.manager.fetch.max.bytes.per.second',
  'remote.fetch.max.wait.ms',
  'remote.list.offsets.request.timeout.ms',
  'message.max.bytes',
  'num.io.threads',
  'background.threads',
  'config.providers',
  'compression.type',
  'compression.gzip.level',
  'compression.lz4.level',
  'compression.zstd.level',
  'listeners',
  'listener.security.protocol.map',
  'max.connections.per.ip',
  'max.connections.per.ip.overrides',
  'max.connections',
  'max.connection.creation.rate',
  'num.network.threads',
  'num.replica.fetchers',
  'unclean.leader.election.enable',
  'follower.fetch.last.tiered.offset.enable',
  'group.coordinator.cached.buffer.max.bytes',
  'group.consumer.assignment.interval.ms',
  'group.share.assignment.interval.ms',
  'group.streams.assignment.interval.ms',
  ...cleanerNames,
  'cordoned.log.dirs',
  ...segmentNames,
  ...logNames,
  'log.message.timestamp.before.max.ms',
  'log.message.timestamp.after.max.ms',
  'share.coordinator.cached.buffer.max.bytes',
  'transaction.partition.verification.enable',
  'producer.id.expiration.ms',
  'metric.reporters',
  'principal.builder.class',
  'ssl.client.auth',
  ...sslNames,
  'ssl.cipher.suites',
  'ssl.engine.factory.class',
  'sasl.mechanism.inter.broker.protocol',
  'sasl.enabled.mechanisms',
  'sasl.kerberos.principal.to.local.rules',
  'sasl.jaas.config',
  ...kerberosNames,
  ...loginNames,
];

const added44 = [
  'log.remote.copy.lag.ms',
  'log.remote.copy.lag.bytes',
  'max.decompressed.message.bytes',
  'group.consumer.assignor.offload.enable',
  'group.share.assignor.offload.enable',
  'errors.deadletterqueue.auto.create.topics.enable',
  'errors.deadletterqueue.topic.name.prefix',
  'group.streams.assignor.offload.enable',
];

export const dynamicBrokerConfigs28 = (): DynamicBrokerConfigs => ({
  names: names28,
  checkOrder: 'as-listed',
  perBroker: new Set([...perBrokerNames, 'advertised.listeners']),
});
/** The dynamic configurations of 3.9, in both modes. */
export const dynamicBrokerConfigs39 = (): DynamicBrokerConfigs => ({
  ...dynamicBrokerConfigs28(),
  names: [...names28, ...added39],
  checkOrder: 'scala-map',
});
export const dynamicBrokerConfigs41 = (): DynamicBrokerConfigs => ({
  names: [...dynamicBrokerConfigs39().names.filter((name) => !removed41.includes(name)), ...added41],
  checkOrder: 'scala-map',
  perBroker: new Set(perBrokerNames),
});
/** The dynamic configurations of 4.3, in the order of its `DynamicBrokerConfig`. */
export const dynamicBrokerConfigs43 = (): DynamicBrokerConfigs => ({
  names: names43,
  checkOrder: 'as-listed',
  perBroker: new Set([...perBrokerNames, 'cordoned.log.dirs']),
});
/** The dynamic configurations of 4.4. The new ones are checked last, so the order differs from Kafka's. */
export const dynamicBrokerConfigs44 = (): DynamicBrokerConfigs => ({
  ...dynamicBrokerConfigs43(),
  names: [...names43, ...added44],
});

/** `SslConfigs.RECONFIGURABLE_CONFIGS`: these can be changed dynamically only with a listener's prefix. */
export const dynamicSecurityNames: readonly string[] = [
  'ssl.keystore.type',
  'ssl.keystore.location',
  'ssl.keystore.password',
  'ssl.key.password',
  'ssl.truststore.type',
  'ssl.truststore.location',
  'ssl.truststore.password',
  'ssl.keystore.certificate.chain',
  'ssl.keystore.key',
  'ssl.truststore.certificates',
];

/** `DynamicBrokerConfig.ListenerMechanismConfigs`: these names follow the prefix `listener.name.NAME.MECHANISM.`. */
export const listenerMechanismNames: readonly string[] = [
  'sasl.jaas.config',
  'sasl.login.callback.handler.class',
  'sasl.login.class',
  'sasl.server.callback.handler.class',
  'connections.max.reauth.ms',
];
