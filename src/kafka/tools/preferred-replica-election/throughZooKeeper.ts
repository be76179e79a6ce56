import { topicPartitionHash } from '../../../base/jvm/hashOrder';
import { jacksonText } from '../../../base/jvm/jacksonText';
import { scalaSetOrder, scalaSetText } from '../../../base/jvm/scalaOrder';
import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { ZooKeeperAdmin } from '../../clients/zooKeeperAdmin';
import { warnOfZooKeeperOption } from '../optionChecks';
import { commandFailed, orThrow } from '../thrown';
import type { BasicContext } from '../tool';

/**
 * Writes the partitions to ZooKeeper, so that the controller elects their leaders
 * (PreferredReplicaLeaderElectionCommand.ZkCommand).
 * @param requested null means all partitions
 * @throws Thrown if the connection fails, or if an election is already requested
 */
export function* electThroughZooKeeper(
  context: BasicContext,
  connectString: string,
  requested: readonly TopicPartition[] | null,
): Waiting<void> {
  warnOfZooKeeperOption({ print: context.out });
  const admin = orThrow(yield* ZooKeeperAdmin.connect(context, connectString));
  const existing = admin.partitions();
  const known = new Set(existing.map(partitionText));
  const inOrder = (partitions: readonly TopicPartition[]) =>
    scalaSetOrder(partitions, ({ topic, partition }) => topicPartitionHash(topic, partition));
  const valid = inOrder(
    requested === null ? existing : inOrder(requested).filter((partition) => known.has(partitionText(partition))),
  );
  const invalid = inOrder(requested?.filter((partition) => !known.has(partitionText(partition))) ?? []);
  const data = jacksonText({ version: 1, partitions: valid.map(({ topic, partition }) => ({ topic, partition })) });
  if (!admin.requestPreferredElection(data)) throw commandFailed(context.profile, 'Admin command failed');
  context.out(`Created preferred replica election path with ${valid.map(partitionText).join()}`);
  context.out(
    `Successfully started preferred replica election for partitions ${scalaSetText(valid.map(partitionText))}`,
  );
  for (const partition of invalid)
    context.out(
      `Skipping preferred replica leader election for partition ${partitionText(partition)} since it doesn't exist.`,
    );
}
