import { nodePhrase, type Phrase } from '../../../../base/text/phrase';
import { dirsWithFault } from '../../../../sim/cluster/fullDisks';
import { isByCommand } from '../../../../sim/model/causes';
import type { ClusterNode } from '../../../../sim/model/cluster';
import type { FaultOf } from '../../../../sim/model/faults';
import { isPartOfCopying } from '../../../../sim/model/knowledge';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { commandOrReason } from '../../../../sim/story/causeText';
import { hasNeverStarted } from '../../../common/command/obstacles';
import { failedStarts } from './failedStarts';

// The faults of nodes and links, in the same words for `explain` and for the hint after a tool.

interface NodeCondition {
  readonly kind: 'full-disk' | 'failed-dir' | 'not-running' | 'frozen';
  readonly text: Phrase;
}

/** Only for a node that does not run, or that has an offline replica. */
export function nodeCondition(view: StoredCluster, node: ClusterNode): NodeCondition {
  const { id, role, process } = node;
  const [name, cause] = [nodePhrase(role, id), view.events.lastOfNode(id)?.cause];
  if (process !== 'paused' && dirsWithFault(view, 'full-disk', node).length > 0)
    return { kind: 'full-disk', text: ['{0} has a full disk', name] };
  if (process === 'running')
    return { kind: 'failed-dir', text: ['the log directory with the replica of broker {0} has failed', id] };
  if (failedStarts(view).some(({ nodeId }) => nodeId === id))
    return {
      kind: 'not-running',
      text: ['{0} is not running, and its start has failed (kafka-lab log {1})', name, id],
    };
  if (hasNeverStarted(view, node)) return { kind: 'not-running', text: ['{0} has never started', name] };
  const state: Phrase = [process === 'paused' ? '{0} is frozen' : '{0} is not running', name];
  const isTyped = cause && isByCommand(cause) && !isPartOfCopying(cause);
  return {
    kind: process === 'paused' ? 'frozen' : 'not-running',
    text: isTyped ? ['{0} ({1})', state, commandOrReason(cause)] : state,
  };
}

const peers = {
  all: ['all others'],
  clients: ['the clients'],
  controllers: ['the controllers'],
  zookeeper: 'ZooKeeper',
} as const;

export function linkCondition(view: StoredCluster, { kind, node, other }: FaultOf<'cut' | 'delay'>): Phrase {
  const name = (id: number) => nodePhrase(view.node(id)?.role ?? 'broker', id);
  const sentence = kind === 'cut' ? '{0} is cut off from {1}' : 'the link between {0} and {1} is slow';
  return [sentence, name(node), typeof other === 'number' ? name(other) : peers[other]];
}
