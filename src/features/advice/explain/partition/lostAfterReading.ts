import { partitionText, type TopicPartition } from '../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../base/text/phrase';
import { timeText } from '../../../../base/text/timeText';
import { type CommittedOffset, decodeGroupRecord } from '../../../../sim/coordinators/groupRecords';
import { noLeader, type Partition } from '../../../../sim/model/cluster';
import { findPartition } from '../../../../sim/model/findPartition';
import type { LossEvent } from '../../../../sim/model/ledger';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { lossReason } from '../../../../sim/story/lossText';

interface Commit extends CommittedOffset, TopicPartition {
  readonly group: string;
}

const knownLoss = 'Group {0} had consumed {1} up to offset {2}. At {3}, the last of these records were lost: {4}.';
const unknownLoss =
  'Group {0} had consumed {1} up to offset {2}. The last of these records were lost, but it is unknown in which loss.';

/** One sentence for each loss of records that a group had consumed, also if the group has gone on since. */
export function lostAfterReading(view: StoredCluster, isWanted: (commit: Commit) => boolean): readonly Phrase[] {
  const sentences = new Map<string, Phrase>();
  for (const commit of furthestCommits(view, isWanted)) {
    const { group, offset, leaderEpoch, commitTimestampMs } = commit;
    const partition = findPartition(view, commit);
    if (!partition || partition.leader === noLeader || (commit.topicId ?? partition.topicId) !== partition.topicId)
      continue;
    const losses = possibleLosses(view, partition, commit);
    // Without an epoch, only the time shows whether the group has read the lost record or its successor.
    const event = losses.find(({ timeMs }) => leaderEpoch >= 0 || commitTimestampMs < timeMs);
    if (!event) continue;
    const consumed = [group, partitionText(commit), offset - 1] as const;
    const known: Phrase = [knownLoss, ...consumed, timeText(event.timeMs), lossReason(event)];
    const sentence: Phrase = event === losses[0] ? known : [unknownLoss, ...consumed];
    sentences.set(`${partitionText(commit)} ${event.record} ${group}`, sentence);
  }
  return [...sentences.values()];
}

/** The losses that can have removed the last consumed record, oldest first. Each epoch can lose an offset once. */
function possibleLosses(view: StoredCluster, partition: Partition, commit: Commit): readonly LossEvent[] {
  const lossIn = (epoch: number) => view.ledger.lossAt(partition, commit.offset - 1, epoch);
  const last = lossIn(commit.leaderEpoch);
  if (!last || commit.leaderEpoch >= 0) return last ? [last.event] : [];
  return Array.from({ length: last.leaderEpoch + 1 }, (_, epoch) => lossIn(epoch)?.event ?? [])
    .flat()
    .filter(({ timeMs }) => timeMs >= commit.commitTimestampMs)
    .sort((one, other) => one.timeMs - other.timeMs);
}

/** A loss removes the end of a log, so only the last commit before a new epoch or a step back can show it. */
function furthestCommits(view: StoredCluster, isWanted: (commit: Commit) => boolean): readonly Commit[] {
  const topic = view.topic(offsetsTopic);
  const latest = new Map<string, Commit>();
  const overtaken: Commit[] = [];
  for (const { record, batch } of topic ? view.ledger.fates(topic) : []) {
    const decoded = batch.control === 'none' && record.key ? decodeGroupRecord(record.key, record.value) : undefined;
    if (decoded?.kind !== 'offset' || !decoded.value) continue;
    const commit = { ...decoded.value, group: decoded.group, topic: decoded.topic, partition: decoded.partition };
    if (!isWanted(commit)) continue;
    const key = `${partitionText(commit)} ${commit.group}`;
    const before = latest.get(key);
    if (before && (before.leaderEpoch !== commit.leaderEpoch || before.offset > commit.offset)) overtaken.push(before);
    latest.set(key, commit);
  }
  return [...overtaken, ...latest.values()];
}
