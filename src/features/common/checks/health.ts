import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { somePartitions } from '../../../base/text/phrase';
import { aliveBrokerIds } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { zooKeeperObstacle } from '../obstacles/nodeObstacles';
import type { Aspect } from './aspect';
import { countedPartitions, partitionCounts } from './partitionCounts';
import { nodeProblems } from './reasons';
import { unreplicatedWrites } from './unwritableTopics';

const maxReasons = 3;

/** What keeps a cluster from being healthy. Causes come before their effects. */
function healthProblems(view: StoredCluster): readonly Phrase[] {
  const zooKeeper = zooKeeperObstacle(view);
  const problems: Phrase[] = [...(zooKeeper ? [zooKeeper.text] : []), ...nodeProblems(view)];
  if (aliveBrokerIds(view).size === 0) problems.push(['no broker is alive']);
  if (!view.controller.isAvailable(view)) problems.push(['no controller is active']);
  for (const [sentence, count] of [
    ['offline partitions: {0}', partitionCounts.offline],
    ['under-replicated partitions: {0}', partitionCounts['under-replicated']],
  ] as const) {
    const partitions = countedPartitions(view, view.topics(), count);
    if (partitions[0]) problems.push([sentence, somePartitions(partitions.length, partitionText(partitions[0]))]);
  }
  // A cut link or a slow follower stops writes before any ISR shrinks.
  return problems.length > 0 ? problems : unreplicatedWrites(view);
}

/** "cluster healthy" */
export const healthAspect: Aspect<undefined> = {
  kind: 'state',
  label: () => ['the cluster'],
  read: (view) => (healthProblems(view).length === 0 ? 'healthy' : 'not healthy'),
  explainFailure: (view) => healthProblems(view).slice(0, maxReasons),
};
