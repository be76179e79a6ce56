import { illegalArgument } from '../../../base/jvm/exception';
import { scalaMutableOrder, scalaPairHash } from '../../../base/jvm/scalaOrder';
import type { Failure } from '../../../base/protocol/errors';
import { hasCollisionChars, isInternalTopic } from '../../../sim/model/topicNames';
import { exceptionOf } from '../../clients/exceptions';
import { outOfMemoryMessage, type ZooKeeperAdmin } from '../../clients/zooKeeperAdmin';
import { inHashMapOrder } from '../hashMapOrder';
import { Thrown } from '../thrown';
import type { BasicContext, ToolCall, ToolOutput } from '../tool';
import { checkConfigs } from './checkConfigs';
import type { TopicsOptions } from './options';
import {
  collisionWarning,
  matchesPartitionFilter,
  partitionLine,
  replicationFactorOf,
  showsWholeTopics,
  topicLine,
} from './render';
import { filterTopics } from './selection';

type Action = (context: BasicContext, admin: ZooKeeperAdmin, options: TopicsOptions) => void;

const adminOperationError = (message: string): Thrown =>
  new Thrown({ exception: 'kafka.admin.AdminOperationException', message });

/** The actions of kafka-topics with --zookeeper (kafka.admin.TopicCommand.ZookeeperTopicService). @throws Thrown */
export const topicsThroughZooKeeper: Readonly<Record<TopicsOptions['action'], Action>> = {
  create(context, admin, options) {
    checkConfigs(context, options);
    const name = options.topic ?? '';
    // A name with '.' or '_' can collide with another topic's name in metrics.
    if (hasCollisionChars(name)) context.out(collisionWarning);
    const { partitions, replicationFactor, replicaAssignment: assignments } = options;
    // The real tool reads the missing value from an empty Scala Option, which throws.
    if (!assignments && (partitions === undefined || replicationFactor === undefined))
      throw new Thrown({ exception: 'java.util.NoSuchElementException', message: 'None.get' });
    const configs = new Map(options.configs);
    const result = admin.createTopic({ name, partitions, replicationFactor, assignments, configs }, options.rackAware);
    if (result.errorCode === 'TOPIC_ALREADY_EXISTS' && options.ifNotExists) return;
    if (result.errorCode !== 'NONE') throw thrownFor(result);
    context.out(`Created topic ${name}.`);
  },

  list(context, admin, options) {
    const names = matchingNames(admin, options);
    for (const name of names) context.out(admin.isMarkedForDeletion(name) ? `${name} - marked for deletion` : name);
  },

  alter(context, admin, options) {
    const names = matchingNames(admin, options);
    checkConfigs(context, options);
    requireTopics(names, options);
    for (const name of names) alterTopic(context, admin, name, options);
  },

  describe(context, admin, options) {
    const names = matchingNames(admin, options);
    requireTopics(names, options);
    const liveBrokers = new Set(admin.liveBrokers());
    for (const name of names) describeTopic(context, admin, name, options, liveBrokers);
  },

  delete(context, admin, options) {
    const names = matchingNames(admin, options);
    requireTopics(names, options);
    for (const name of names) {
      if (isInternalTopic(name))
        throw adminOperationError(
          `Topic ${name} is a kafka internal topic and is not allowed to be marked for deletion.`,
        );
      if (admin.markForDeletion(name)) {
        context.out(`Topic ${name} is marked for deletion.`);
        context.out('Note: This will have no impact if delete.topic.enable is not set to true.');
      } else {
        context.out(`Topic ${name} is already marked for deletion.`);
      }
    }
  },
};

function alterTopic(context: ToolOutput, admin: ZooKeeperAdmin, name: string, options: TopicsOptions): void {
  if (options.configs.length > 0 || options.configsToDelete.length > 0) {
    context.out(
      'WARNING: Altering topic configuration from this script has been deprecated and may be removed in future ' +
        'releases.',
    );
    context.out('         Going forward, please use kafka-configs.sh for this functionality');
    const configs = new Map([...admin.configs('topic', name), ...options.configs]);
    for (const key of options.configsToDelete) configs.delete(key);
    admin.setConfigs('topic', name, configs);
    context.out(`Updated config for topic ${name}.`);
  }
  if (options.partitions === undefined) return;
  if (isInternalTopic(name))
    throw new Thrown(illegalArgument(`The number of partitions for the internal topic ${name} cannot be changed.`));
  context.out(
    'WARNING: If partitions are increased for a topic that has a key, the partition logic or ordering of the ' +
      'messages will be affected',
  );
  const existing = admin.topic(name)?.partitions.length ?? 0;
  const result = admin.addPartitions(name, options.partitions, options.replicaAssignment?.slice(existing) ?? []);
  if (result.errorCode !== 'NONE') throw thrownFor(result);
  context.out('Adding partitions succeeded!');
}

function describeTopic(
  context: ToolCall & ToolOutput,
  admin: ZooKeeperAdmin,
  name: string,
  options: TopicsOptions,
  liveBrokers: ReadonlySet<number>,
): void {
  const topic = admin.topic(name);
  if (!topic) return context.out(`Topic ${name} doesn't exist!`);
  const deletionMark = topic.markedForDeletion ? '\tMarkedForDeletion: true' : '';
  const hasNoPartitionFilter = showsWholeTopics(options);
  if (hasNoPartitionFilter && !(options.topicsWithOverrides && topic.configs.size === 0)) {
    // Names in one bucket keep the order in which they were written. We assume that --create sent them to a broker.
    const written = scalaMutableOrder([...topic.configs], scalaPairHash).map(([key, value]) => ({ name: key, value }));
    const configs = inHashMapOrder(written, (config) => config.name);
    const replicationFactor = replicationFactorOf(topic.partitions[0]!, /* reassignment */ undefined);
    context.out(topicLine(topic, replicationFactor, configs) + deletionMark);
  }
  if (options.topicsWithOverrides) return;
  for (const partition of topic.partitions) {
    // The tool does not know min.insync.replicas here, so --under-min-isr-partitions shows only partitions
    // without a leader.
    if (
      hasNoPartitionFilter ||
      matchesPartitionFilter(options, partition, { minIsr: 0, liveBrokers, reassignment: undefined })
    )
      context.out(partitionLine(context.profile, name, partition, /* reassignment */ undefined) + deletionMark);
  }
}

function matchingNames(admin: ZooKeeperAdmin, options: TopicsOptions): readonly string[] {
  const names = admin.topicNames().filter((name) => !(options.excludeInternal && isInternalTopic(name)));
  return filterTopics(names, options.topic);
}

function requireTopics(names: readonly string[], options: TopicsOptions): void {
  if (names.length === 0 && options.topic !== undefined && !options.ifExists)
    throw new Thrown(illegalArgument(`Topic '${options.topic}' does not exist as expected`));
}

/**
 * The exception for a failure. With --zookeeper the tool places the replicas itself, so two errors are exceptions of
 * the tool: it runs out of memory, or only some brokers have a rack (UNKNOWN_SERVER_ERROR).
 */
function thrownFor(failure: Failure): Thrown {
  if (failure.errorMessage === outOfMemoryMessage)
    return new Thrown({ exception: 'java.lang.OutOfMemoryError', message: outOfMemoryMessage });
  return failure.errorCode === 'UNKNOWN_SERVER_ERROR'
    ? adminOperationError(failure.errorMessage ?? '')
    : new Thrown(exceptionOf(failure));
}
