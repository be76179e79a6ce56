import { partitionText } from '../../../../base/protocol/topicPartition';
import type { Topic } from '../../../../sim/model/cluster';
import { type Fate, missedLeader } from '../../../../sim/model/ledger';
import { isBroker, isConsideredAlive } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { zooKeeperProcess } from '../../../../sim/model/zooKeeperState';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { faultName, faultNames } from '../../../common/checks/clusterAspects';
import { groupOverviews } from '../../../common/findings/groups';
import { type ClusterState, clusterStateOf } from '../../../views/changes/states';

/** The records of a topic by their fate. A `dropped` record has disappeared before it was acknowledged. */
export type RecordCounts = Readonly<
  Record<'written' | 'committed' | 'waiting' | 'lost' | 'removed' | 'dropped' | 'refused', number>
>;

export type Settings = Readonly<Record<string, string>>;

/** What a story tells of a cluster, apart from its nodes and partitions. */
interface Facts {
  readonly zooKeeper: ReturnType<typeof zooKeeperProcess>;
  readonly faults: readonly string[];
  readonly migration: string;
  /** These maps have the user's topics. */
  readonly topicSettings: ReadonlyMap<string, Settings>;
  readonly records: ReadonlyMap<string, RecordCounts>;
  /** By the broker's id. The key '' has the defaults of all brokers. */
  readonly brokerSettings: ReadonlyMap<string, Settings>;
  /** For each group, its committed offsets by the partition's name. */
  readonly offsets: ReadonlyMap<string, Readonly<Record<string, number>>>;
}

/** What only a question states. */
interface Details {
  /** By the names in `faults`. */
  readonly faultsSinceMs: ReadonlyMap<string, number>;
  /** By the partition's name. A large cluster has only its first partitions here. */
  readonly partitions: ReadonlyMap<string, PartitionDetails>;
}

interface PartitionDetails {
  readonly elr: readonly number[];
  /** By the broker's id. */
  readonly logEnds: ReadonlyMap<number, number>;
}

/** A cluster between two commands: what the change report remembers, and what else a check can read. */
export interface Moment extends Facts {
  readonly state: ClusterState;
  readonly details: Details;
}

/** The name that a console consumer without `--group` makes up. It differs for each learner. */
const madeUpGroup = /^(?:console|perf)-consumer-\d+$/;

const countedAs: Readonly<Record<Fate, keyof RecordCounts>> = {
  committed: 'committed',
  aborted: 'committed',
  waiting: 'waiting',
  'never acknowledged': 'dropped',
  lost: 'lost',
  deleted: 'removed',
  compacted: 'removed',
};

/** @param before saves reading the cluster again if its history is the same */
export function momentOf(session: ClusterSession, before?: Moment): Moment {
  return session.read((view) => {
    const state = clusterStateOf(session, before?.state);
    return { ...(before?.state.nextOffset === state.nextOffset ? before : factsOf(view)), state };
  });
}

function factsOf(view: StoredCluster): Omit<Moment, 'state'> {
  const topics = view.topics().filter(({ name, deleting }) => !isInternalTopic(name) && !deleting);
  const brokerIds = view
    .nodes()
    .filter(isBroker)
    .map(({ id }) => String(id));
  const offsets = groupOverviews(view)
    .filter(({ group }) => !madeUpGroup.test(group))
    .map(
      ({ group, offsets }) => [group, Object.fromEntries(offsets.map((at) => [partitionText(at), at.offset]))] as const,
    );
  return {
    zooKeeper: zooKeeperProcess(view),
    faults: faultNames(view),
    migration: view.migration().phase,
    topicSettings: new Map(topics.map(({ name }) => [name, Object.fromEntries(view.configs('topic', name))])),
    records: new Map(topics.map((topic) => [topic.name, recordCountsOf(view, topic)])),
    brokerSettings: new Map([...brokerIds, ''].map((id) => [id, Object.fromEntries(view.configs('broker', id))])),
    offsets: new Map(offsets),
    details: detailsOf(view, topics),
  };
}

const maxDetailedPartitions = 200;

function detailsOf(view: StoredCluster, topics: readonly Topic[]): Details {
  const partitions = new Map<string, PartitionDetails>();
  for (const topic of topics) {
    const count = Math.min(view.partitionCount(topic), maxDetailedPartitions - partitions.size);
    for (let index = 0; index < count; index++) {
      const partition = view.partition(topic, index);
      if (!partition) continue;
      const logs = view.replicaLogs(partition);
      const logEnds = new Map(partition.replicas.map((id) => [id, logs.get(id)?.endOffset ?? 0]));
      partitions.set(`${topic.name}-${index}`, { elr: partition.elr, logEnds });
    }
  }
  return { faultsSinceMs: new Map(view.faults().map((fault) => [faultName(fault), fault.sinceMs])), partitions };
}

export const noRecords: RecordCounts = {
  written: 0,
  committed: 0,
  waiting: 0,
  lost: 0,
  removed: 0,
  dropped: 0,
  refused: 0,
};

function recordCountsOf(view: StoredCluster, topic: Topic): RecordCounts {
  const counts = { ...noRecords };
  for (const { fate, count } of view.ledger.fateRuns(topic)) {
    counts.written += count;
    counts[countedAs[fate]] += count;
  }
  for (const { refusal } of view.ledger.refusedWrites(topic)) if (!missedLeader(refusal)) counts.refused++;
  return counts;
}

/** A text that is equal for two moments if a story would not tell them apart. It has no times. */
export function outlineOfMoment({ state, details: _, ...facts }: Moment): string {
  const processes = state.nodes.map((node) => [node.id, node.process, isConsideredAlive(node)]);
  const partitions = state.topics.filter(({ name }) => !isInternalTopic(name)).map(({ states }) => states);
  return JSON.stringify([processes, state.controllerId, partitions, facts], (_, value: unknown) =>
    value instanceof Map ? [...value] : value,
  );
}

/** The names whose values differ, also those that only one side has. */
export function changedNames<Value>(
  before: Readonly<Record<string, Value>> = {},
  after: Readonly<Record<string, Value>> = {},
): readonly string[] {
  return Object.keys({ ...before, ...after })
    .filter((name) => before[name] !== after[name])
    .sort();
}
