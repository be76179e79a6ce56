import type { Phrase } from '../../../../base/text/phrase';
import type { Partition } from '../../../../sim/model/cluster';
import { uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import { reasonsAbout } from '../../../../sim/model/reasons';
import { reasonSentences } from '../../../../sim/story/reasonText';
import { partitionReasonsSince } from '../../../common/findings/changeReasons';
import { hasNewLeader, type PartitionGroup } from '../../../views/changes/partitionChanges';
import type { Span } from './change';
import type { RecordCounts } from './moment';
import { nodesInWords } from './wording';

// The rules store why they have changed something. What they have left as it was, such as a write that is not
// committed, has no record. So its sentence states the rule, if the later moment shows that it applies.

const partitionOf = ({ view }: Span, { topic, numbers }: PartitionGroup): Partition =>
  view.partition(view.topic(topic)!, numbers[0]!)!;

/** Why the first partition of a group has its leader and its ISR. */
export function placementReasons(span: Span, group: PartitionGroup): readonly Phrase[] {
  const partition = partitionOf(span, group);
  if (group.after.hasNoLeader) return offlineReasons(span, partition);
  const stored = partitionReasonsSince(span.view, partition, span.before.state.nextOffset);
  const reasons = reasonsAbout(stored, 'leader', 'timer', 'isr', 'elr');
  const truncations = stored.flatMap((reason): readonly Phrase[] =>
    reason.kind === 'diverged'
      ? [['Broker {0} has truncated its log.', reason.broker], ...reasonSentences([reason])]
      : [],
  );
  const sentences = [...reasonSentences(reasons), ...truncations];
  if (sentences.length > 0) return sentences;
  const hasStopped = reasons.some(({ kind }) => kind === 'stopped');
  return hasStopped ? [['A broker that shuts down leaves the ISR at once, without a timeout.']] : [];
}

function offlineReasons({ view }: Span, { topic, replicas, isr, elr }: Partition): readonly Phrase[] {
  const running = replicas.filter((id) => view.node(id)?.process === 'running');
  if (running.length === 0) return [['None of its replicas is running.']];
  if (running.some((id) => isr.includes(id) || elr.includes(id)) || uncleanElectionEnabled(view, topic)) return [];
  const brokers = nodesInWords(running.map((id) => view.node(id)!));
  return [
    ['A replica outside the {0} may lack committed records.', elr.length > 0 ? ['ISR and the ELR'] : 'ISR'],
    ['So only an unclean election could choose {0}.', brokers],
  ];
}

/** Why the records of a topic's only partition have their fate. */
export function recordReasons(
  span: Span,
  group: PartitionGroup,
  growth: (name: keyof RecordCounts) => number,
): readonly Phrase[] {
  const { view } = span;
  const partition = partitionOf(span, group);
  const { leader, isr, minIsr, refusesWrites } = group.after;
  if (growth('lost') > 0 && hasNewLeader(group))
    return [['A record that the new leader lacks is gone, because all replicas copy its log.']];
  if (growth('refused') > 0 && refusesWrites)
    return [['A write with acks=all needs at least {0} replicas in the ISR, and the ISR is {1}.', minIsr, isr.join()]];
  if (growth('waiting') > 0) {
    const logs = view.replicaLogs(partition);
    const behind = isr.filter((id) => (logs.get(id)?.endOffset ?? 0) < (logs.get(leader)?.endOffset ?? 0));
    const unread: Phrase = ['Consumers read only committed records, up to the high watermark.'];
    const brokers = nodesInWords(behind.map((id) => view.node(id)!));
    if (behind.length > 0) return [['A commit needs the whole ISR, so the leader waits for {0}.', brokers], unread];
    return refusesWrites ? [['The ISR is smaller than min ISR ({0}), so nothing is committed.', minIsr], unread] : [];
  }
  if (growth('committed') <= 0) return [];
  const stored = partitionReasonsSince(view, partition, span.before.state.nextOffset);
  const afterWait = reasonSentences(reasonsAbout(stored, 'watermark'));
  if (afterWait.length > 0) return [['The high watermark has moved.'], ...afterWait];
  return [['A record is committed as soon as every replica in the ISR has it.']];
}
