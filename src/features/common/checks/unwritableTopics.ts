import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { sizeFailure } from '../../../sim/log/append';
import { effectiveMinIsr, hasActiveLeader } from '../../../sim/log/replication';
import { clientPlaces } from '../../../sim/model/addresses';
import type { Partition, Topic } from '../../../sim/model/cluster';
import { LogConfig } from '../../../sim/model/logConfig';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { Reachability } from '../../../sim/story/reachability';
import { effectOfReplication, lacksIsr } from '../findings/partitionEffect';
import { hangingFollowers } from '../obstacles/blockedWrites';
import { writtenRecords } from './recordAspects';

/** A topic that accepts only smaller batches is of no use to an application. */
const ordinaryBatchBytes = 1000;

/** One reason for each selected topic in which a write with acks=all fails or hangs now. */
export function unwritableTopics(view: StoredCluster, isSelected: (topic: string) => boolean): readonly Phrase[] {
  const reachability = new Reachability(view);
  const problemOf = (partition: Partition) => refusalOf(view, reachability, partition) ?? waitOf(view, partition);
  return Array.from(problemsByTopic(view, isSelected, problemOf).values());
}

/** Like `unwritableTopics` for all topics, but a topic's own rules for its records are no reason. */
export function unreplicatedWrites(view: StoredCluster): readonly Phrase[] {
  const reachability = new Reachability(view);
  const partitions = view.topics().flatMap((topic) => (topic.deleting ? [] : view.partitions(topic)));
  return partitions
    .map((partition) => outageOf(view, reachability, partition) ?? waitOf(view, partition))
    .filter((problem) => problem !== undefined);
}

/**
 * Why each selected topic refuses a write with acks=all now. A write that only waits is not refused, unless the ISR is
 * too small without the followers that it waits for.
 */
export function refusingTopics(
  view: StoredCluster,
  isSelected: (topic: string) => boolean,
): ReadonlyMap<string, Phrase> {
  const reachability = new Reachability(view);
  return problemsByTopic(view, isSelected, (partition) => {
    const refusal = refusalOf(view, reachability, partition);
    if (refusal) return refusal;
    const fetchingCount = partition.isr.length - hangingFollowers(view, partition).length;
    return fetchingCount < effectiveMinIsr(view, partition) ? waitOf(view, partition) : undefined;
  });
}

function problemsByTopic(
  view: StoredCluster,
  isSelected: (topic: string) => boolean,
  problemOf: (partition: Partition) => Phrase | undefined,
): ReadonlyMap<string, Phrase> {
  const firstProblemOf = (topic: Topic): Phrase | undefined => {
    for (const partition of view.partitions(topic)) {
      const problem = problemOf(partition);
      if (problem) return problem;
    }
    return refusesItsRecords(view, topic) ? ['{0} is compacted, but has records without a key', topic.name] : undefined;
  };
  const problems = new Map<string, Phrase>();
  for (const topic of view.topics()) {
    const problem = topic.deleting || !isSelected(topic.name) ? undefined : firstProblemOf(topic);
    if (problem) problems.set(topic.name, problem);
  }
  return problems;
}

function refusalOf(view: StoredCluster, reachability: Reachability, partition: Partition): Phrase | undefined {
  const outage = outageOf(view, reachability, partition);
  if (outage) return outage;
  const tooLarge = sizeFailure(view, partition, ordinaryBatchBytes);
  const name = partitionText(partition);
  return tooLarge && ['{0} refuses a batch of {1} bytes: {2}', name, ordinaryBatchBytes, tooLarge.errorCode];
}

function outageOf(view: StoredCluster, reachability: Reachability, partition: Partition): Phrase | undefined {
  const name = partitionText(partition);
  if (!hasActiveLeader(view, partition)) return ['{0} has no working leader', name];
  if (clientPlaces.every((place) => reachability.whyUnreachable(place, view.node(partition.leader)!)))
    return ['no client can reach the leader of {0}', name];
  if (!lacksIsr(effectOfReplication(view, partition))) return undefined;
  const minIsr = effectiveMinIsr(view, partition);
  return ['the ISR size of {0} is {1}, but min.insync.replicas requires {2}', name, partition.isr.length, minIsr];
}

function waitOf(view: StoredCluster, partition: Partition): Phrase | undefined {
  if (effectOfReplication(view, partition) !== 'waiting') return undefined;
  return ['a write to {0} waits for broker {1}', partitionText(partition), hangingFollowers(view, partition)[0]!];
}

/** A compacted topic refuses records without a key. That matters only if its producers write such records. */
function refusesItsRecords(view: StoredCluster, topic: Topic): boolean {
  if (!view.partitions(topic).some(({ leader }) => new LogConfig(view, topic.name, leader).isCompacted)) return false;
  for (const { record } of writtenRecords(view, { topic: topic.name, partition: undefined }))
    if (record.key === null) return true;
  return false;
}
