import { illegalArgument, type JavaException } from '../../../base/jvm/exception';
import { javaHashMapOrder } from '../../../base/jvm/hashOrder';
import type { Waiting } from '../../../base/waiting';
import { hasCollisionChars } from '../../../sim/model/topicNames';
import {
  createPartitions,
  createTopic,
  deleteTopics,
  describeTopics,
  type TopicDescription,
} from '../../clients/admin/topics';
import { ZooKeeperAdmin } from '../../clients/zooKeeperAdmin';
import { openAdmin, type Session } from '../adminSession';
import { failUncaught, logStackTrace } from '../failures';
import { runCommand } from '../runCommand';
import { orThrow, outsideTryBlock, Thrown, type ThrownIn, throwFirstFailure } from '../thrown';
import type { BasicContext, Tool } from '../tool';
import { toolsVersions } from '../versions';
import { checkConfigs } from './checkConfigs';
import { describe } from './describe';
import { parseTopicsOptions, type TopicsOptions } from './options';
import { collisionWarning } from './render';
import { existingTopics, matchingTopics } from './selection';
import { topicsThroughZooKeeper } from './throughZooKeeper';
import { versions } from './versions';

/** kafka-topics (kafka.admin.TopicCommand in 2.8, org.apache.kafka.tools.TopicCommand later). */
export const topics: Tool<BasicContext> = (context) =>
  runCommand(
    context,
    parseTopicsOptions(context.argv, context.profile),
    function* (options) {
      const { action, zookeeper, bootstrapServer = '', commandConfig } = options;
      if (zookeeper !== undefined) {
        const connected = yield* ZooKeeperAdmin.connect(context, zookeeper);
        const admin = outsideTryBlock(() => orThrow(connected));
        topicsThroughZooKeeper[action](context, admin, options);
      } else {
        const admin = outsideTryBlock(() => openAdmin(context, bootstrapServer, commandConfig));
        yield* actions[action]({ context, admin }, options);
      }
    },
    fail,
  );

const javaShortMax = 32767;

const actions: Readonly<Record<TopicsOptions['action'], (session: Session, options: TopicsOptions) => Waiting<void>>> =
  {
    create,
    list: function* (session, options) {
      return session.context.out((yield* matchingTopics(session, options)).join('\n'));
    },
    alter,
    describe: (session, options) => describe(session, options),
    delete: remove,
  };

function* create({ context, admin }: Session, options: TopicsOptions): Waiting<void> {
  const name = options.topic ?? '';
  checkConfigs(context, options);
  const { messageFormatWarning } = toolsVersions[context.profile.toolVersion];
  const configs = new Map(options.configs);
  const messageFormat = configs.get('message.format.version');
  if (messageFormatWarning && messageFormat !== undefined) context.out(messageFormatWarning(messageFormat));
  if (hasCollisionChars(name)) context.out(collisionWarning);
  const { replicationFactor, partitions, replicaAssignment: assignments } = options;
  if (replicationFactor !== undefined && (replicationFactor > javaShortMax || replicationFactor < 1))
    throw new Thrown(illegalArgument('The replication factor must be between 1 and 32767 inclusive'));
  if (partitions !== undefined && partitions < 1)
    throw new Thrown(illegalArgument('The partitions must be greater than 0'));
  const result = yield* createTopic(admin, { name, partitions, replicationFactor, assignments, configs });
  if (result.errorCode === 'TOPIC_ALREADY_EXISTS' && options.ifNotExists) return;
  throwFirstFailure([result]);
  context.out(`Created topic ${name}.`);
}

function* alter(session: Session, options: TopicsOptions): Waiting<void> {
  const names = yield* existingTopics(session, options);
  if (names.length === 0) return;
  const counts = options.replicaAssignment && (yield* describeTopics(session.admin, names, partitionCounts));
  // --replica-assignment lists all partitions. The request contains only those after the existing ones.
  const requested = names.map((name) => ({
    name,
    count: options.partitions ?? 0,
    assignments: options.replicaAssignment?.slice(counts?.get(name)),
  }));
  const results = new Map(
    (yield* createPartitions(session.admin, requested)).map((result, index) => [names[index], result]),
  );
  // The client keeps the results in a hash map, whose order decides which failure is reported.
  throwFirstFailure(javaHashMapOrder(names, names.length).map((name) => results.get(name)!));
}

function partitionCounts(described: Iterable<TopicDescription>): ReadonlyMap<string, number> {
  return new Map(Array.from(described, ({ name, partitions }) => [name, partitions.length]));
}

function* remove(session: Session, options: TopicsOptions): Waiting<void> {
  throwFirstFailure(yield* deleteTopics(session.admin, yield* existingTopics(session, options)));
}

function fail(context: BasicContext, thrown: JavaException, thrownIn: ThrownIn): number {
  if (thrownIn === 'options') return failUncaught(context, thrown);
  context.out(`Error while executing topic command : ${thrown.message}`);
  logStackTrace(context, thrown, versions[context.profile.toolVersion].logger);
  return 1;
}
