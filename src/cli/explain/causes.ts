import { noLeader, type Partition } from '../../model/cluster';
import type { ClusterEvent, EventKind } from '../../model/event';
import type { StoredCluster } from '../../model/storedCluster';
import { changed, firstState, type PartitionState, ToldChange } from '../../story/partitionStory';
import type { Phrase, Tell } from '../../text/phrase';

/**
 * Why one part of a partition's state is as it is: the event that changed it last, then the causes of that event, the
 * nearest first.
 */
export interface Explanation {
  readonly about: Phrase;
  readonly chain: readonly ClusterEvent[];
}

/** Events that change a partition's leader, or take it away. */
const decidesLeader: ReadonlySet<EventKind> = new Set(['election', 'unclean-election', 'offline']);

/** What led to a partition's state. */
export interface Causes {
  readonly explanations: readonly Explanation[];
  /** The last ISR that was not empty. */
  readonly lastIsr: readonly number[];
}

/** Finds the events that led to a partition's leader and ISR. `tell` puts events into words. */
export function causesOf(view: StoredCluster, partition: Partition, tell: Tell): Causes {
  const { topic: topicName, partition: number } = partition;
  let leaderEvent: ClusterEvent | undefined;
  let lastLeader = noLeader;
  let lastIsr: readonly number[] = [];
  const leftIsr = new Map<number, ClusterEvent>();
  let state: PartitionState | undefined;
  for (const { record, offset, timeMs, cause } of view.past.recordsOfTopic(topicName, number)) {
    if (record.type === 'PartitionRecord') {
      state = firstState(record);
      lastIsr = state.isr;
      leaderEvent = view.events.ofTopicAt(topicName, offset, tell);
      leftIsr.clear();
    } else if (record.type === 'ClearElrRecord') state = state && { ...state, elr: [] };
    if (record.type !== 'PartitionChangeRecord' || !state) continue;
    const told = new ToldChange(topicName, state, record);
    const event: ClusterEvent = {
      offset,
      timeMs,
      cause,
      kind: told.kind,
      subject: tell(told.subject()),
      what: tell(told.what()),
      ...(told.isr && { isr: told.isr }),
    };
    if (decidesLeader.has(told.kind)) leaderEvent = event;
    if (state.leader !== noLeader) lastLeader = state.leader;
    const after = changed(state, record);
    if (after.isr.length > 0) lastIsr = after.isr;
    for (const id of state.isr) if (!after.isr.includes(id)) leftIsr.set(id, event);
    state = after;
  }
  const chain = (event: ClusterEvent | undefined): ClusterEvent[] => {
    if (!event) return [];
    const { cause } = event;
    const node = 'node' in cause ? cause.node : undefined;
    const before = node && view.events.lastOfNode(node.id, event.offset, tell);
    return before ? [event, before] : [event];
  };
  const leaderChain = chain(leaderEvent);
  // If the controller died with the leader, only the start of another broker reveals the outage. It is not the cause.
  const end =
    partition.leader === noLeader && leaderEvent && view.events.lastOfNode(lastLeader, leaderEvent.offset, tell);
  if (end && leaderEvent?.cause.kind === 'due' && !leaderChain.some(({ offset }) => offset === end.offset))
    leaderChain.push(end);
  const missing = partition.replicas.filter((id) => !partition.isr.includes(id));
  return {
    lastIsr,
    explanations: [
      {
        about: partition.leader === noLeader ? ['It has no leader'] : ['Broker {0} leads it', partition.leader],
        chain: leaderChain,
      },
      ...missing.map(
        (id): Explanation => ({
          about: ['Broker {0} is not in its ISR', id],
          chain: chain(leftIsr.get(id) ?? leaderEvent),
        }),
      ),
    ],
  };
}
