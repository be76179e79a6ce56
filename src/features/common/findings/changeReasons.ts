import { noLeader, type Partition } from '../../../sim/model/cluster';
import { isPartOfCopying } from '../../../sim/model/knowledge';
import { type Reason, reasonSubjects, reasonsAbout } from '../../../sim/model/reasons';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { firstLeaderReason } from '../../../sim/rules/election';

// Reads the reasons that the rules have stored. `reasonSentences` turns them into sentences.

/**
 * The reasons of a partition's changes from an offset of the history on: of its last election, of each replica's last
 * change in the ISR and in the ELR, of the high watermark's last move after a wait, and of each truncation.
 */
export function partitionReasonsSince(
  view: StoredCluster,
  { topicId, partition }: Pick<Partition, 'topicId' | 'partition'>,
  firstOffset: number,
): readonly Reason[] {
  let election: readonly Reason[] = [];
  const others = new Map<string, Reason>();
  for (const { record, offset } of view.past.records({ firstOffset, topicId, partition })) {
    if (record.type !== 'PartitionChangeRecord' && record.type !== 'ReplicaLogsRecord') continue;
    const { reasons = [] } = record;
    const elected = reasonsAbout(reasons, 'leader', 'timer');
    if (elected.length > 0 || ('leader' in record && record.leader === noLeader)) election = elected;
    for (const reason of reasonsAbout(reasons, 'watermark')) others.set('watermark', reason);
    for (const [at, reason] of reasonsAbout(reasons, 'truncation').entries()) others.set(`${offset} ${at}`, reason);
    for (const reason of reasonsAbout(reasons, 'isr', 'elr')) {
      for (const id of 'brokers' in reason ? reason.brokers : []) {
        others.set(`${reasonSubjects[reason.kind]} ${id}`, { ...reason, brokers: [id] } as Reason);
      }
    }
  }
  return [...election, ...others.values()];
}

/** Why the present leader leads. Empty if an earlier release has elected it, or if it came with an imported cluster. */
export function leaderReasons(view: StoredCluster, { topic, partition, leader }: Partition): readonly Reason[] {
  let reasons: readonly Reason[] = [];
  let lastLeader = noLeader;
  for (const { record, cause } of view.past.recordsOfTopic(topic, partition)) {
    if (record.type === 'PartitionRecord') {
      reasons = isPartOfCopying(cause) ? [] : [firstLeaderReason(record)];
      lastLeader = record.leader;
    } else if (record.type === 'PartitionChangeRecord' && (record.leader ?? lastLeader) !== lastLeader) {
      const all = record.reasons ?? [];
      reasons = [...reasonsAbout(all, 'leader', 'timer'), ...all.filter(({ kind }) => kind === 'forced-into-isr')];
      lastLeader = record.leader!;
    }
  }
  return leader === noLeader ? [] : reasons;
}

/** The reasons of the last change of the controller, if it is at or after an offset of the history. */
export function controllerReasonsSince(view: StoredCluster, firstOffset: number): readonly Reason[] {
  const last = [...view.past.records({ firstOffset, type: 'ControllerChangeRecord' })].at(-1)?.record;
  return (last?.type === 'ControllerChangeRecord' && last.reasons) || [];
}
