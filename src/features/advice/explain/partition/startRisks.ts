import { groupBy } from '../../../../base/protocol/perTopic';
import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { firstNames } from '../diagnosis/troubles';
import { risksOf } from '../repairs/recordsAtRisk';
import { leaderCandidates } from './nextLeader';

/** A broker that is down may become the leader at its start, although its disk lacks acknowledged records. */
export interface StartRisk {
  readonly partition: Partition;
  readonly broker: number;
  readonly records: number;
}

/** One for each of these partitions that has no working leader and such a broker. */
export function startRisks(
  view: StoredCluster,
  partitions: readonly Partition[],
  isKnown: (partition: Partition, broker: number) => boolean = () => false,
): readonly StartRisk[] {
  const risks: StartRisk[] = [];
  for (const partition of view.hasNoLogs() ? [] : partitions.filter((each) => !hasActiveLeader(view, each))) {
    const logs = view.replicaLogs(partition);
    const endOf = (id: number): string => `${logs.get(id)?.endOffset ?? 0} ${logs.get(id)?.lineage.at(-1)?.epoch}`;
    // Equal logs lack nothing, so their records need not be counted.
    if (new Set(partition.replicas.map(endOf)).size === 1) continue;
    const mayLead = uncleanElectionEnabled(view, partition.topic) ? partition.replicas : leaderCandidates(partition);
    const unknown = mayLead.filter((id) => view.node(id)?.process !== 'running' && !isKnown(partition, id));
    if (unknown.length === 0) continue;
    const { lacks } = risksOf(view, partition, /* maxListed */ 0);
    const broker = unknown.find((id) => lacks.has(id));
    if (broker !== undefined) risks.push({ partition, broker, records: lacks.get(broker)! });
  }
  return risks;
}

/** The warnings for the risks that no fix of these diagnoses has priced. */
export function startRiskNotes(
  view: StoredCluster,
  partitions: readonly Partition[],
  diagnoses: readonly Diagnosis[],
): readonly Phrase[] {
  const isPriced = (partition: Partition, broker: number): boolean =>
    diagnoses.some(
      ({ subject, repairs }) =>
        subject === partitionText(partition) && repairs.some(({ newLeader }) => newLeader?.leader === broker),
    );
  const risks = startRisks(view, partitions, isPriced);
  return [...groupBy(risks, ({ broker }) => broker)].map(([broker, own]) => {
    const names = own.map(({ partition }) => partitionText(partition));
    const records = own.reduce((sum, each) => sum + each.records, 0);
    const sentence = 'Careful: broker {0} lacks {1} ({2}), and may lead when it returns.';
    return [sentence, broker, countPhrase(records, 'record'), firstNames(names)];
  });
}
