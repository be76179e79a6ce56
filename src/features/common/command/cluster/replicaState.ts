import type { Phrase } from '../../../../base/text/phrase';
import { distinctPhrases, joinPhrases } from '../../../../base/text/phrase';
import { dirsWithFault } from '../../../../sim/cluster/fullDisks';
import { isFetching } from '../../../../sim/log/replication';
import { isCatchingUp } from '../../../../sim/model/catchUp';
import type { ClusterNode, Partition } from '../../../../sim/model/cluster';
import { noLeader } from '../../../../sim/model/cluster';
import { isCopying } from '../../../../sim/model/copyRate';
import { parseFault } from '../../../../sim/model/faults';
import { knowsEpoch } from '../../../../sim/model/linkedNodes';
import { hasProcess } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterView } from '../../../../sim/model/turn';
import { reachesBroker } from '../../../../sim/model/wrongAddresses';
import { peerName } from '../../obstacles/linkObstacles';
import { throttleObstacle } from '../../obstacles/replicaObstacles';
import { isUnreachable } from './clientReach';
import { syncStateOf } from './replicaRole';

/**
 * A replica's role, and then everything that is wrong with its process, its disk and its links.
 * @param namesPeers false leaves out the other end of a link
 */
export function replicaState(view: StoredCluster, partition: Partition, id: number, namesPeers: boolean): Phrase {
  const { leader, isr } = partition;
  const node = view.node(id);
  const role: Phrase = id === leader ? ['leader'] : syncStateOf(partition, id);
  // With ZooKeeper, a list of replicas can contain a broker that never existed.
  if (!node) return isr.includes(id) ? ['{0}, {1}', role, ['stopped']] : ['stopped'];
  const runs = node.process === 'running';
  const links = linkWords(view, partition, id, namesPeers);
  const words: readonly Phrase[] = [
    ...(runs || isr.includes(id) || id === leader ? [role] : []),
    ...(runs ? [] : [[processWord(view, node)] as const]),
    ...diskWords(view, partition, node),
    ...(view.faultSinceMs('slow-follower', String(id)) === undefined
      ? []
      : [[id === leader ? 'slow as a follower' : 'slow'] as const]),
    ...links,
    ...(runs && !view.isOffline(partition, id) ? workWords(view, partition, node, links.length > 0) : []),
  ];
  return joinPhrases(words, '{0}, {1}')!;
}

/** The one word for the state of a process. For the cluster, one that has exited with an error is like a killed one. */
export function processWord(view: ClusterView, { id, process }: ClusterNode): ClusterNode['process'] | 'exited' {
  return process === 'killed' && view.lastProcessRecord(id)?.hasExitedWithError ? 'exited' : process;
}

function diskWords(view: StoredCluster, partition: Partition, node: ClusterNode): readonly Phrase[] {
  if (dirsWithFault(view, 'full-disk', node).length > 0) return [['full disk']];
  const hasFailed = hasProcess(node)
    ? view.isOffline(partition, node.id)
    : dirsWithFault(view, 'failed-dir', node).length > 0;
  if (hasFailed) return [['disk failed']];
  return hasEmptiedDisk(view, partition, node) ? [['empty disk']] : [];
}

/** Whether the broker has lost the disk with this replica since its process ended. */
export function hasEmptiedDisk(view: StoredCluster, partition: Partition, node: ClusterNode): boolean {
  if (hasProcess(node) || (view.replicaLogs(partition).get(node.id)?.endOffset ?? 0) > 0) return false;
  for (const { record, timeMs } of view.past.records({ type: 'LogDirsLostRecord' })) {
    if (record.type === 'LogDirsLostRecord' && record.brokerId === node.id && timeMs >= node.processSinceMs)
      return true;
  }
  return false;
}

/** A link between two replicas is named once, in the row of the node that the fault names first. */
function linkWords(view: ClusterView, { replicas }: Partition, id: number, namesPeers: boolean): readonly Phrase[] {
  const words: Phrase[] = [];
  for (const fault of view.faults().map(parseFault)) {
    if (fault.kind !== 'cut' && fault.kind !== 'delay') continue;
    if (fault.node !== id && (fault.other !== id || replicas.includes(fault.node))) continue;
    const peer = peerName(view, fault.node === id ? fault.other : fault.node);
    const [short, long] =
      fault.kind === 'cut' ? (['cut off', 'cut off from {0}'] as const) : (['slow link', 'slow link to {0}'] as const);
    words.push(namesPeers ? [long, peer] : [short]);
  }
  return distinctPhrases(words);
}

/** What a running broker does with its replica. @param hasLinkFault the row names a link already */
function workWords(
  view: ClusterView,
  partition: Partition,
  node: ClusterNode,
  hasLinkFault: boolean,
): readonly Phrase[] {
  const [{ leader }, { id }] = [partition, node];
  if (!isFetching(view, id)) return [['not joined']];
  if (id !== leader && view.partitionKnownTo(id, partition)?.leader === id) return [['still leads']];
  if (!hasLinkFault && isUnreachable(view, node)) return [['unreachable']];
  if (id === leader || leader === noLeader) return [];
  if (!reachesBroker(view, id, leader)) return hasLinkFault ? [] : [['cannot reach the leader']];
  if (isCatchingUp(view, partition, id) || isCopying(view, partition, id)) return [['catching up']];
  if (!knowsEpoch(view, partition, id)) return [['other leader epoch']];
  return throttleObstacle(view, partition, id) ? [['throttled']] : [];
}
