import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { tryForLoss } from '../../../common/command/cluster/lossTrial';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import type { CliContext } from '../../../common/command/context';
import type { Scope } from '../../../views/description/description';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { firstNames } from '../diagnosis/troubles';
import { risksOf } from '../repairs/recordsAtRisk';
import { commandsThatStart } from '../repairs/repairs';
import { leaderCandidates } from './nextLeader';

/** A broker that is down may become the leader at its start, although its disk lacks acknowledged records. */
interface StartRisk {
  readonly partition: Partition;
  readonly brokers: readonly number[];
}

/** The start of this broker has lost records in a dry run. */
export interface StartLoss {
  readonly broker: number;
  /** By the name of the partition. */
  readonly lostCounts: ReadonlyMap<string, number>;
}

/** Each one needs a dry run. */
const maxTriedBrokers = 3;

/** One for each of these partitions that has no working leader and such a broker. */
export function startRisks(view: StoredCluster, partitions: readonly Partition[]): readonly StartRisk[] {
  const risks: StartRisk[] = [];
  for (const partition of view.hasNoLogs() ? [] : partitions.filter((each) => !hasActiveLeader(view, each))) {
    const logs = view.replicaLogs(partition);
    const endOf = (id: number): string => `${logs.get(id)?.endOffset ?? 0} ${logs.get(id)?.lineage.at(-1)?.epoch}`;
    // Equal logs lack nothing, so their records need not be counted.
    if (new Set(partition.replicas.map(endOf)).size === 1) continue;
    const mayLead = uncleanElectionEnabled(view, partition.topic) ? partition.replicas : leaderCandidates(partition);
    const down = mayLead.filter((id) => view.node(id)?.process !== 'running');
    if (down.length === 0) continue;
    const { lacks } = risksOf(view, partition, /* maxListed */ 0);
    const brokers = down.filter((id) => lacks.has(id));
    if (brokers.length > 0) risks.push({ partition, brokers });
  }
  return risks;
}

/** Tries the start of each broker that is a risk for a partition in the scope. */
export async function startLossesIn(context: CliContext, scope: Scope): Promise<readonly StartLoss[]> {
  const starts = context.open().read((view) => {
    const topics = allowsTrials(view) ? view.topics().filter(({ name }) => scope.hasTopic(name)) : [];
    const partitions = topics
      .flatMap((topic) => (topic.deleting ? [] : view.partitions(topic)))
      .filter(({ partition }) => partition === (scope.partition ?? partition));
    const ids = new Set(startRisks(view, partitions).flatMap(({ brokers }) => brokers));
    const nodes = view.nodes().filter(({ id }) => ids.has(id));
    return nodes.slice(0, maxTriedBrokers).map((node) => ({ broker: node.id, words: commandsThatStart([node])[0]! }));
  });
  const losses: StartLoss[] = [];
  for (const { broker, words } of starts) {
    const lostCounts = (await tryForLoss(context, words.slice(1)))?.byCommand;
    if (lostCounts?.size) losses.push({ broker, lostCounts });
  }
  return losses;
}

/** The warnings for the losses that no fix of these diagnoses has priced. */
export function startLossNotes(losses: readonly StartLoss[], diagnoses: readonly Diagnosis[]): readonly Phrase[] {
  const isPriced = ({ broker, lostCounts }: StartLoss): boolean =>
    diagnoses.some(
      ({ subject, repairs }) =>
        lostCounts.has(subject) && repairs.some(({ newLeader }) => newLeader?.leader === broker),
    );
  return losses
    .filter((loss) => !isPriced(loss))
    .map(({ broker, lostCounts }) => {
      const records = [...lostCounts.values()].reduce((sum, count) => sum + count);
      const sentence = 'Careful: if broker {0} returns now, you lose {1} ({2}).';
      return [sentence, broker, countPhrase(records, 'record'), firstNames([...lostCounts.keys()])];
    });
}
