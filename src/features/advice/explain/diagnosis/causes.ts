import type { Phrase, Translator } from '../../../../base/text/phrase';
import { noLeader, type Partition } from '../../../../sim/model/cluster';
import type { ClusterEvent, EventKind } from '../../../../sim/model/event';
import { isPartOfCopying, knowledgeOf } from '../../../../sim/model/knowledge';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import {
  applyChange,
  initialPartitionState,
  PartitionChangeEvent,
  type PartitionState,
} from '../../../../sim/story/partitionStory';

/** One fact about a partition, and the events that led to it. */
export interface Explanation {
  /** The fact, such as "Broker 2 is not in its ISR". */
  readonly about: Phrase;
  /** Set if the fact is that this broker is not in the ISR. */
  readonly outOfSyncId?: number;
  /** The event that made the fact true, then the earlier events that led to it, such as a broker's crash. */
  readonly chain: readonly ClusterEvent[];
}

const leaderEventKinds: ReadonlySet<EventKind> = new Set(['election', 'unclean-election', 'offline']);

/** The causes of a partition's state. */
export interface Causes {
  readonly explanations: readonly Explanation[];
  /** The last ISR that was not empty. It is empty if a copy of a real cluster does not know it. */
  readonly lastIsr: readonly number[];
}

/** Finds the events that explain a partition's leader and ISR. @param translate without it, they get no texts */
export function causesOf(view: StoredCluster, partition: Partition, translate: Translator = () => ''): Causes {
  const { topic: topicName, partition: number } = partition;
  let leaderEvent: ClusterEvent | undefined;
  let lastLeader = noLeader;
  let lastIsr: readonly number[] = [];
  const isrRemovals = new Map<number, ClusterEvent>();
  let state: PartitionState | undefined;
  // Replay the partition's records from the cluster's history (`past`).
  for (const { record, offset, timeMs, cause } of view.past.recordsOfTopic(topicName, number)) {
    if (record.type === 'PartitionRecord') {
      state = initialPartitionState(record);
      lastIsr = state.isr;
      leaderEvent = view.events.ofTopicAt(topicName, offset, translate);
      isrRemovals.clear();
    } else if (record.type === 'ClearElrRecord') state = state && { ...state, elr: [] };
    if (record.type !== 'PartitionChangeRecord' || !state) continue;
    const change = new PartitionChangeEvent(topicName, state, record);
    const event: ClusterEvent = {
      offset,
      timeMs,
      cause,
      kind: change.kind,
      subject: translate(change.subject()),
      what: translate(change.what()),
      ...(change.isr && { isr: change.isr }),
    };
    if (leaderEventKinds.has(change.kind)) leaderEvent = event;
    if (state.leader !== noLeader) lastLeader = state.leader;
    const after = applyChange(state, record);
    if (after.isr.length > 0) lastIsr = after.isr;
    else if (isPartOfCopying(cause)) lastIsr = partition.lastKnownElr;
    for (const id of after.replicas) {
      const wasNewOrInSync = state.isr.includes(id) || !state.replicas.includes(id);
      if (wasNewOrInSync && !after.isr.includes(id)) isrRemovals.set(id, event);
    }
    state = after;
  }
  // If the cause of an event names a node, the chain continues with that node's last event, such as its crash.
  const chain = (event: ClusterEvent | undefined): ClusterEvent[] => {
    // The changes that built a copy never happened in the real cluster.
    if (!event || isPartOfCopying(event.cause)) return [];
    const { cause } = event;
    const node = 'node' in cause ? cause.node : undefined;
    const nodeEvent = node && view.events.lastOfNode(node.id, event.offset, translate);
    return nodeEvent && !isPartOfCopying(nodeEvent.cause) ? [event, nodeEvent] : [event];
  };
  const leaderChain = chain(leaderEvent);
  // If the controller died together with the leader, the partition goes offline only when another broker starts and
  // becomes the controller. That start is not the real cause, so the last event of the old leader is added.
  const oldLeaderEvent =
    partition.leader === noLeader && leaderEvent && view.events.lastOfNode(lastLeader, leaderEvent.offset, translate);
  // Add it only if a timer (a cause of the kind 'due') took the partition offline.
  if (
    oldLeaderEvent &&
    !isPartOfCopying(oldLeaderEvent.cause) &&
    leaderEvent?.cause.kind === 'due' &&
    !leaderChain.some(({ offset }) => offset === oldLeaderEvent.offset)
  )
    leaderChain.push(oldLeaderEvent);
  const outOfSyncIds = partition.replicas.filter((id) => !partition.isr.includes(id));
  return {
    lastIsr,
    explanations: [
      {
        about: partition.leader === noLeader ? ['It has no leader'] : ['Broker {0} leads it', partition.leader],
        chain: leaderChain,
      },
      ...outOfSyncIds.map(
        (id): Explanation => ({
          about: ['Broker {0} is not in the ISR', id],
          outOfSyncId: id,
          // A replica that has been outside the ISR since the creation has no event of its own.
          chain: chain(isrRemovals.get(id) ?? leaderEvent),
        }),
      ),
    ],
  };
}

/** Says that the replica was already outside the ISR in the real cluster. A copy does not know why. */
export function copiedOutsideIsr(
  view: StoredCluster,
  partition: Partition,
  id: number,
  causes?: Causes,
): Phrase | undefined {
  if (!knowledgeOf(view)) return undefined;
  const { explanations } = causes ?? causesOf(view, partition);
  const fact = explanations.find(({ outOfSyncId }) => outOfSyncId === id);
  return fact?.chain.length === 0 ? ['broker {0} was outside the ISR when the cluster was imported', id] : undefined;
}
