import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { effectiveMinIsr } from '../../../sim/log/replication';
import { type Partition, targetReplicas } from '../../../sim/model/cluster';
import { isBroker } from '../../../sim/model/liveness';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import { sharedRackTest } from '../harm/sharedRack';
import { nameList } from './effects';

const riskSentences = {
  'shared-rack': 'Replicas of {0} share a rack, although another rack has none. One failed rack takes them together.',
  'one-replica': 'Only one broker has {0}. While it is down, {1}. If its disk fails, the records are lost.',
  'no-spare-replica': 'min.insync.replicas needs every replica of {0}. While one of them is down, {1}.',
} as const;

type LayoutRiskKind = keyof typeof riskSentences;

/** A weakness of the layout that harms nothing until a failure. `--format json` prints these fields. */
export interface LayoutRisk {
  readonly kind: LayoutRiskKind | 'unreachable-successor';
  readonly partitions: readonly string[];
  readonly text: Phrase;
}

/** The risks of partitions of one topic that another layout on the same brokers would avoid. */
export function layoutRisks(view: ClusterView, partitions: readonly Partition[]): readonly LayoutRisk[] {
  const brokers = view.nodes().filter(isBroker);
  const sharesRack = sharedRackTest(
    view,
    brokers.map(({ id }) => id),
  );
  const hasRisk = (kind: LayoutRiskKind, partition: Partition) => {
    const replicas = targetReplicas(partition);
    if (kind === 'shared-rack') return sharesRack(replicas);
    if (kind === 'one-replica') return replicas.length === 1 && brokers.length > 1;
    // After a stop, the next leader's own minimum applies.
    const needsAll = (leader: number) => effectiveMinIsr(view, { ...partition, leader }) === replicas.length;
    return replicas.length > 1 && [partition.leader, ...replicas].some(needsAll);
  };
  const outages = new Map<string | undefined, Phrase>([
    [offsetsTopic, ['groups cannot commit']],
    [transactionsTopic, ['transactions cannot start']],
  ]);
  const outage = outages.get(partitions[0]?.topic) ?? ['writes with acks=all fail'];
  return (Object.keys(riskSentences) as LayoutRiskKind[]).flatMap((kind): LayoutRisk[] => {
    const names = partitions.filter((each) => hasRisk(kind, each)).map(partitionText);
    return names.length > 0 ? [{ kind, partitions: names, text: [riskSentences[kind], nameList(names), outage] }] : [];
  });
}

/** The risks for `status`. A user chooses the size of a topic, so only Kafka's own topics get all kinds. */
export function notableRisks(view: ClusterView, hasTopic: (name: string) => boolean): readonly LayoutRisk[] {
  const hasRacks = view.nodes().some(({ rack }) => rack !== null);
  const topics = view.topics().filter(({ name }) => hasTopic(name) && (hasRacks || isInternalTopic(name)));
  return topics.flatMap((topic) =>
    layoutRisks(view, view.partitions(topic)).filter(
      ({ kind }) => kind === 'shared-rack' || isInternalTopic(topic.name),
    ),
  );
}
