import { javaIntHashSetOrder, javaTopicPartitionOrder } from '../../../base/jvm/hashOrder';
import { mapWaiting, type Waiting } from '../../../base/waiting';
import { describeLogDirs, type LogDirDescription } from '../../clients/admin/logDirs';
import { describeNodes } from '../../clients/admin/topics';
import { openAdmin } from '../adminSession';
import { getOrExecutionException } from '../futureCalls';
import { inHashMapOrder } from '../hashMapOrder';
import { runCommand } from '../runCommand';
import type { BasicContext, Tool } from '../tool';
import { type LogDirsOptions, parseLogDirsOptions } from './options';
import { versions } from './versions';

/** kafka-log-dirs (kafka.admin.LogDirsCommand in 2.8, org.apache.kafka.tools.LogDirsCommand since). */
export const logDirs: Tool<BasicContext> = (context) =>
  runCommand(context, parseLogDirsOptions(context.argv, context.profile), (options) => describe(context, options));

function* describe(context: BasicContext, options: LogDirsOptions): Waiting<number> {
  const { topics, brokers, bootstrapServer, commandConfig } = options;
  const clientId = 'log-dirs-tool';
  const admin = openAdmin(context, bootstrapServer, commandConfig, clientId);
  const isScala = versions[context.profile.toolVersion].isScala;
  // The Scala tool of 2.8 asks the cluster for its brokers only if the user gives no --broker-list.
  const liveIds =
    isScala && brokers
      ? []
      : javaIntHashSetOrder((yield* getOrExecutionException(() => describeNodes(admin))).map(({ nodeId }) => nodeId));
  const brokerIds = isScala
    ? (brokers ?? liveIds)
    : javaIntHashSetOrder(brokers && brokers.length > 0 ? brokers : liveIds);
  const unknownIds = brokerIds.filter((id) => !liveIds.includes(id));
  if (!isScala && unknownIds.length > 0) {
    context.err(
      `ERROR: The given brokers do not exist from --broker-list: ${unknownIds.join()}. Current existent brokers: ` +
        `${liveIds.join()}`,
    );
    return 1;
  }
  context.out('Querying brokers for log directories information');
  const answers = yield* mapWaiting(javaIntHashSetOrder(brokerIds), function* (brokerId) {
    return {
      brokerId,
      dirs: yield* getOrExecutionException(() => describeLogDirs(admin, brokerId)),
    };
  });
  context.out(`Received log directory information from brokers ${brokerIds.join()}`);
  const dirJson = ({ dir: logDir, error, replicas }: LogDirDescription) => {
    const selected = topics.length > 0 ? replicas.filter(({ topic }) => topics.includes(topic)) : replicas;
    const partitions = javaTopicPartitionOrder(selected).map(({ topic, partition, size, offsetLag, isFuture }) => ({
      partition: `${topic}-${partition}`,
      size,
      offsetLag,
      isFuture,
    }));
    return isScala ? { logDir, error, partitions } : { partitions, error, logDir };
  };
  // KafkaAdminClient.logDirDescriptions creates its map with the number of directories as the capacity.
  const inOrder = (dirs: readonly LogDirDescription[]) => inHashMapOrder(dirs, ({ dir }) => dir, dirs.length);
  const entries = answers.map(({ brokerId, dirs }) => ({ broker: brokerId, logDirs: inOrder(dirs).map(dirJson) }));
  context.out(JSON.stringify(isScala ? { version: 1, brokers: entries } : { brokers: entries, version: 1 }));
  return 0;
}
