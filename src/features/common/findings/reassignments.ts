import type { Phrase } from '../../../base/text/phrase';
import type { Partition } from '../../../sim/model/cluster';
import type { ClusterView } from '../../../sim/model/turn';
import { brokersPhrase } from '../../../sim/story/basicEvents';

/** A reassignment that has not finished. */
export interface Reassignment {
  readonly topic: string;
  readonly partition: number;
  /** The replicas after the reassignment. */
  readonly target: readonly number[];
  /** The brokers of `target` that are not in the ISR. */
  readonly notInSync: readonly number[];
}

const maxListed = 3;

/** Undefined if the partition is not being reassigned. */
export function reassignmentOf(state: Partition): Reassignment | undefined {
  const { topic, partition, replicas, isr, addingReplicas, removingReplicas } = state;
  if (addingReplicas.length === 0 && removingReplicas.length === 0) return undefined;
  const target = replicas.filter((id) => !removingReplicas.includes(id));
  return { topic, partition, target, notInSync: target.filter((id) => !isr.includes(id)) };
}

export function runningReassignments(view: ClusterView): readonly Reassignment[] {
  return [...view.reassigningPartitions()].flat().flatMap((partition) => reassignmentOf(partition) ?? []);
}

/** Names the target, and the brokers that the reassignment waits for. */
export function reassignmentText({ topic, partition, target, notInSync }: Reassignment): Phrase {
  const text: Phrase = ['A reassignment moves {0} to the replicas {1}.', `${topic}-${partition}`, target.join()];
  return notInSync.length > 0 ? ['{0} Not in sync yet: {1}.', text, brokersPhrase(notInSync)] : text;
}

/** Describes the first few reassignments, and counts the others. */
export function reassignmentTexts(reassignments: readonly Reassignment[]): readonly Phrase[] {
  const texts = reassignments.slice(0, maxListed).map(reassignmentText);
  const more = reassignments.length - maxListed;
  return more > 0 ? [...texts, ['More running reassignments: {0}', more]] : texts;
}
