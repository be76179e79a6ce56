import { partitionText } from '../../../../base/protocol/topicPartition';
import { targetReplicas } from '../../../../sim/model/cluster';
import { servingBrokerIds } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type Protections, protectionsOf, valueIn, weakerProtections } from '../../../common/harm/protections';
import { protectsRecords, riskySettingNames, weakens } from '../../../common/harm/settingRisks';
import { sharedRackTest } from '../../../common/harm/sharedRack';

/** What keeps the records of one partition safe. */
interface Safeguards {
  readonly topic: string;
  readonly replicas: readonly number[];
  /** Two replicas are in one rack, although another rack with a serving broker has none. */
  readonly sharesRack: boolean;
}

export interface AllSafeguards {
  readonly partitions: ReadonlyMap<string, Safeguards>;
  readonly settings: Protections;
}

export function safeguardsIn(view: StoredCluster): AllSafeguards {
  const sharesRack = sharedRackTest(view, servingBrokerIds(view));
  const partitions = new Map<string, Safeguards>();
  for (const topic of view.topics().filter(({ deleting }) => !deleting)) {
    for (const partition of view.partitions(topic)) {
      const replicas = targetReplicas(partition);
      partitions.set(partitionText(partition), { topic: topic.name, replicas, sharesRack: sharesRack(replicas) });
    }
  }
  return { partitions, settings: protectionsOf(view) };
}

/** The partitions that have fewer replicas, a weaker setting, or new replicas that share a rack. */
export function lessProtected(before: AllSafeguards, after: AllSafeguards): readonly string[] {
  const weakerSettings = weakerProtections(before.settings, after.settings);
  const weakerTopics = new Set(
    weakerSettings.filter(({ setting }) => protectsRecords(setting)).map(({ topic }) => topic),
  );
  const hasWeakerLeader = (topic: string, oldId: number, newId: number): boolean =>
    oldId !== newId &&
    riskySettingNames.filter(protectsRecords).some((name) => {
      const [old, now] = [valueIn(before.settings, topic, oldId, name), valueIn(after.settings, topic, newId, name)];
      return old !== undefined && now !== undefined && weakens(name, old, now);
    });
  const isWeaker = (old: Safeguards | undefined, now: Safeguards): boolean =>
    old !== undefined &&
    (now.replicas.length < old.replicas.length ||
      (now.sharesRack && !old.sharesRack && now.replicas.some((id) => !old.replicas.includes(id))) ||
      weakerTopics.has(now.topic) ||
      hasWeakerLeader(now.topic, old.replicas[0]!, now.replicas[0]!));
  return [...after.partitions]
    .filter(([name, now]) => isWeaker(before.partitions.get(name), now))
    .map(([name]) => name);
}
