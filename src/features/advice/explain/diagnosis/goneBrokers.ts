import { partitionText } from '../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../base/text/phrase';
import type { ClusterNode, Partition } from '../../../../sim/model/cluster';
import { containerOfNode, projectOf } from '../../../../sim/model/containers';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { hasProcess, isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { replacedBrokers } from '../../../common/findings/replacedBrokers';

/** The replicas whose id no broker has. */
export function unknownReplicas(view: StoredCluster, { replicas }: Partition): readonly number[] {
  return replicas.filter((id) => !view.nodes().some((node) => node.id === id && isBroker(node)));
}

export function unknownReplicasText(partition: Partition, ids: readonly number[]): Phrase {
  return ['{0} is assigned to {1}, which this cluster does not have', partitionText(partition), brokersPhrase(ids)];
}

/** Only KRaft keeps the registration of a stopped broker. A copy does not know the real registrations. */
export function isUnregistered(view: StoredCluster, node: ClusterNode): boolean {
  const hasLeft = isBroker(node) && !hasProcess(node) && !node.registered;
  return hasLeft && view.controller.quorum.brokersUseKraft && !knowledgeOf(view);
}

/** The replicas whose broker is unknown, unregistered, replaced by another id, or has no container any more. */
export function goneReplicas(view: StoredCluster, partition: Partition): readonly number[] {
  const ids = [...unknownReplicas(view, partition), ...replacedBrokers(view).map(({ old }) => old.id)];
  const hasLeft = (node: ClusterNode): boolean =>
    isUnregistered(view, node) || (!hasProcess(node) && Boolean(projectOf(view)) && !containerOfNode(view, node.id));
  return partition.replicas.filter((id) => ids.includes(id) || hasLeft(view.node(id)!));
}
