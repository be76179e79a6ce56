import { datedMs } from '../../../base/protocol/timestamp';
import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { timeText } from '../../../base/text/timeText';
import { type CommittedOffset, decodeGroupRecord } from '../../../sim/coordinators/groupRecords';
import { findPartition } from '../../../sim/model/findPartition';
import { knowledgeOf } from '../../../sim/model/knowledge';
import type { RecordWithFate } from '../../../sim/model/ledger';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { endOfEpoch } from '../../../sim/rules/lineage';
import { commandOrReason } from '../../../sim/story/causeText';
import { lossReason, lossSummary, neededEvents } from '../../../sim/story/lossText';
import { knownLog } from '../command/cluster/knownLog';
import { shownOffsets } from './groups';

/** Why a group's lag does not say what it will read. `--format json` prints these fields. */
export interface OffsetProblem extends TopicPartition {
  readonly group: string;
  /** 'diverged': the group was ahead of the log, and other records have got its offsets since. */
  readonly kind: 'ahead' | 'diverged' | 'deleted' | 'expired' | 'lost';
  readonly sentences: readonly Phrase[];
  /** Where the log differs from what the group has read. Only for 'ahead' and 'diverged'. */
  readonly firstUnreadOffset?: number;
}

const resetSentence: Phrase = [
  'Its next consumer follows auto.offset.reset: earliest reads all stored records, and latest skips them.',
];

/** The problems of all groups, also of those that expired with their offsets. */
export function offsetProblems(view: StoredCluster): readonly OffsetProblem[] {
  const problems = new Map<string, OffsetProblem>();
  for (const { key, timestampMs } of view.ledger.expiryTombstones()) {
    const tombstone = key && decodeGroupRecord(key, null);
    if (tombstone?.kind !== 'offset' || !findPartition(view, tombstone)) continue;
    const { group, topic, partition } = tombstone;
    const name = partitionText(tombstone);
    const fact: Phrase = [
      'The offset of group {0} in {1} expired at {2} (offsets.retention.minutes).',
      group,
      name,
      timeText(datedMs(timestampMs)),
    ];
    problems.set(`${name} ${group}`, { group, topic, partition, kind: 'expired', sentences: [fact, resetSentence] });
  }
  const present: OffsetProblem[] = [];
  for (const { group } of shownOffsets(view))
    for (const committed of group.offsets.values()) {
      problems.delete(`${partitionText(committed)} ${group.id}`);
      const problem = problemOf(view, group.id, committed);
      if (problem)
        present.push({ group: group.id, topic: committed.topic, partition: committed.partition, ...problem });
    }
  return [...present, ...problems.values(), ...lostCommits(view)];
}

/** The groups whose latest commit for a partition has disappeared from the offsets topic. */
function* lostCommits(view: StoredCluster): Iterable<OffsetProblem> {
  if (view.ledger.lostCounts((name) => name === offsetsTopic).size === 0) return;
  const latest = new Map<string, RecordWithFate>();
  const kept = new Map<string, number | undefined>();
  for (const each of view.ledger.fates(view.topic(offsetsTopic)!)) {
    const commit = each.record.key && decodeGroupRecord(each.record.key, each.record.value);
    if (commit?.kind !== 'offset' || each.fate === 'never acknowledged') continue;
    latest.set(`${partitionText(commit)} ${commit.group}`, each);
    if (each.fate === 'committed') kept.set(`${partitionText(commit)} ${commit.group}`, commit.value?.offset);
  }
  for (const [key, { record, lostBy }] of latest) {
    const commit = decodeGroupRecord(record.key!, record.value);
    const offset = kept.get(key);
    if (!lostBy || commit?.kind !== 'offset' || !commit.value || offset === commit.value.offset) continue;
    const { group, topic, partition, value } = commit;
    if (!findPartition(view, commit)) continue;
    const sentences: Phrase[] = [
      [
        'Group {0} has lost its commit of offset {1} in {2}: {3}.',
        group,
        value.offset,
        partitionText(commit),
        lossReason(lostBy),
      ],
      offset === undefined ? resetSentence : ['Its next consumer continues at the older offset {0}.', offset],
    ];
    yield { group, topic, partition, kind: 'lost', sentences };
  }
}

function problemOf(
  view: StoredCluster,
  group: string,
  committed: CommittedOffset & TopicPartition,
): Pick<OffsetProblem, 'kind' | 'sentences' | 'firstUnreadOffset'> | undefined {
  const { offset, leaderEpoch, commitTimestampMs } = committed;
  const partition = findPartition(view, committed);
  const log = partition && knownLog(view, partition);
  if (!partition || !log || offset < 0) return undefined;
  const name = partitionText(committed);
  if (offset < log.startOffset) {
    const fact: Phrase = [
      'Group {0} has a lag of {1} on deleted records of {2}. It is at offset {3}, and the log starts at {4}.',
      group,
      log.startOffset - offset,
      name,
      offset,
      log.startOffset,
    ];
    return { kind: 'deleted', sentences: [fact, resetSentence] };
  }
  const isAhead = offset > log.endOffset;
  const loss = view.ledger.lossAt(partition, offset - 1, leaderEpoch);
  // Without an epoch, only the time shows whether the group has read the lost record or its successor.
  if (!isAhead && !(loss && (leaderEpoch >= 0 || commitTimestampMs < loss.event.timeMs))) return undefined;
  // A copy may lack the log's real end.
  if (!loss && knowledgeOf(view)) return undefined;
  const epochEnd = loss && endOfEpoch(log, partition.leaderEpoch, loss.leaderEpoch)?.endOffset;
  const firstNew = epochEnd ?? log.endOffset;
  if (firstNew >= offset) return undefined;
  const causes = loss && neededEvents(loss.event);
  const sentences: Phrase[] = [
    isAhead
      ? [
          'Group {0} is ahead of the log of {1}: it is at offset {2}, but the log ends at {3}.',
          group,
          name,
          offset,
          log.endOffset,
        ]
      : [
          'Group {0} was ahead of the log of {1}. Other records now have the offsets before its offset {2}.',
          group,
          name,
          offset,
        ],
    causes
      ? ['Records that it had passed were lost: {0} ({1}).', lossSummary(causes), commandOrReason(causes.at(-1)!.cause)]
      : ['No lost record explains this offset.'],
    [
      'A consumer that continues at offset {0} skips the new records at offsets {1} to {2}.',
      offset,
      firstNew,
      offset - 1,
    ],
  ];
  if (loss && leaderEpoch >= 0)
    sentences.push([
      "Kafka's Java consumer checks the leader epoch and goes back to offset {0}, unless auto.offset.reset is none.",
      firstNew,
    ]);
  else if (isAhead) sentences.push(['While the log is shorter, a consumer follows auto.offset.reset.']);
  return { kind: isAhead ? 'ahead' : 'diverged', sentences, firstUnreadOffset: firstNew };
}
