import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { sizeFailure } from '../../../sim/log/append';
import { effectiveMinIsr, hasActiveLeader } from '../../../sim/log/replication';
import { clientPlaces } from '../../../sim/model/addresses';
import type { Partition, Topic } from '../../../sim/model/cluster';
import { LogConfig } from '../../../sim/model/logConfig';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { Reachability } from '../../../sim/story/reachability';
import { hangingFollowers } from '../obstacles/blockedWrites';
import { writtenRecords } from './recordAspects';

/** A topic that accepts only smaller batches is of no use to an application. */
const ordinaryBatchBytes = 1000;

/** One reason for each topic in which a write with acks=all fails or hangs now. Internal topics count too. */
export function unwritableTopics(view: StoredCluster): readonly Phrase[] {
  const reachability = new Reachability(view);
  const reasonsOf = (topic: Topic): readonly Phrase[] => {
    for (const partition of view.partitions(topic)) {
      const problem = writeProblem(view, reachability, partition);
      if (problem) return [problem];
    }
    return refusesItsRecords(view, topic) ? [['{0} is compacted, but has records without a key', topic.name]] : [];
  };
  return view.topics().flatMap((topic) => (topic.deleting ? [] : reasonsOf(topic)));
}

function writeProblem(view: StoredCluster, reachability: Reachability, partition: Partition): Phrase | undefined {
  const name = partitionText(partition);
  if (!hasActiveLeader(view, partition)) return ['{0} has no leader that answers', name];
  if (clientPlaces.every((place) => reachability.whyUnreachable(place, view.node(partition.leader)!)))
    return ['no client can reach the leader of {0}', name];
  const minIsr = effectiveMinIsr(view, partition);
  if (partition.isr.length < minIsr)
    return ['the ISR size of {0} is {1}, but min.insync.replicas requires {2}', name, partition.isr.length, minIsr];
  const tooLarge = sizeFailure(view, partition, ordinaryBatchBytes);
  if (tooLarge) return ['{0} refuses a batch of {1} bytes: {2}', name, ordinaryBatchBytes, tooLarge.errorCode];
  const [follower] = hangingFollowers(view, partition);
  return follower === undefined ? undefined : ['a write to {0} waits for broker {1}', name, follower];
}

/** A compacted topic refuses records without a key. That matters only if its producers write such records. */
function refusesItsRecords(view: StoredCluster, topic: Topic): boolean {
  if (!view.partitions(topic).some(({ leader }) => new LogConfig(view, topic.name, leader).isCompacted)) return false;
  for (const { record } of writtenRecords(view, { topic: topic.name, partition: undefined }))
    if (record.key === null) return true;
  return false;
}
