import type { Cause } from './causes';
import type { StoredCluster } from './storedCluster';

// `kafka-lab init --like` makes a simulated cluster (the copy) from a real cluster (the original).

/** The kinds of facts about an original. JSON output prints these names. */
export const factKinds = [
  'wholeSource', // every line of the text, or the answer to every request
  'release', // the Kafka release, whose rules the copy follows
  'topics', // the complete list of topics and partitions
  'brokers', // which brokers run and answer clients
  'settings', // all settings of each topic and each running broker
  'minIsr',
  'uncleanElection',
  'controllerRoles', // the mode, and which brokers are KRaft voters
  'quorum', // the ids of all voters, and which of them run and keep up
  'activeController',
  'reassignments',
  'throttles', // the brokers' replication rates, if a topic lists throttled replicas
  'racks',
  'logDirs', // their paths, and the sizes of the replicas
  'offsets',
  'groups',
] as const;

export type FactKind = (typeof factKinds)[number];

/** The settings of a topic without which no throttle applies to it. */
export const throttledReplicasConfigs: readonly string[] = [
  'leader.replication.throttled.replicas',
  'follower.replication.throttled.replicas',
];

/** `assumed`: the copy has a likely value. `missing`: the copy has no value, or only a part of a list. */
export type FactState = 'read' | 'assumed' | 'missing';

/** Directories of several brokers that may be on one disk. */
export interface SharedDisk {
  readonly dirs: readonly { readonly broker: number; readonly path: string }[];
  /** Each directory reports the free space of the whole disk, so their sum is too high by this much. */
  readonly repeatedBytes: number;
}

/** What a copy knows about its original. It describes the moment of copying, so later commands do not change it. */
export interface Knowledge {
  /** A copy from an earlier release lacks the newer kinds of facts. */
  readonly facts: Readonly<Partial<Record<FactKind, FactState>>>;
  /** Brokers that were not in the cluster. The source does not show whether their processes ran. */
  readonly absentBrokers: readonly number[];
  /** Running brokers with a replica outside its ISR. The source does not show the reason. */
  readonly laggingBrokers: readonly number[];
  /** Running voters and brokers that lagged in the KRaft metadata log, or had just stopped fetching it. */
  readonly quorumLag?: readonly number[];
  /** Brokers that the source shows only as targets of a reassignment. The copy assumes that they run. */
  readonly unseenTargets?: readonly number[];
  /** The source names only dead brokers, although one has answered. This broker stands for that one. */
  readonly assumedBroker?: number;
  /** The brokers have different values of min.insync.replicas. */
  readonly hasMixedMinIsr?: true;
  /** The original has told its feature levels. Otherwise the copy has those of a new cluster, such as the ELR. */
  readonly hasReadFeatures?: true;
  /** Settings that the copy lacks, and that may change the result of any rehearsal. */
  readonly droppedSettings?: readonly string[];
  /** Settings that the copy lacks, and that may change only the result of a reassignment. */
  readonly droppedPlanSettings?: readonly string[];
  /** Kafka hides the topics that the user may not describe. */
  readonly mayHideTopics?: true;
  /** With ZooKeeper: the brokers whose metadata differed from the controller's. */
  readonly staleBrokers?: readonly number[];
  /** With ZooKeeper: the source is saved text, so any broker may have had old metadata. */
  readonly hasUncomparedMetadata?: true;
  /** By broker id and directory: the free bytes that the original has reported, plus those of the copied replicas. */
  readonly dirCapacities?: Readonly<Record<number, Readonly<Record<string, number>>>>;
  readonly sharedDisks?: readonly SharedDisk[];
  /** Brokers whose settings name so few controllers that they may not find a new one. */
  readonly fewControllers?: readonly number[];
  /** Brokers from which no follower fetched, and that advertise another port for replication than they listen on. */
  readonly unprovedAddresses?: readonly number[];
  /** Brokers that advertise localhost while another one has a real name, or the same address as another one. */
  readonly misleadingAddresses?: readonly number[];
  /** By broker id: the separate controllers on the same machine. */
  readonly controllersBeside?: Readonly<Record<number, readonly number[]>>;
  /** For each machine of a broker that has some: the number of its separate controllers or servers of ZooKeeper. */
  readonly voterCountsBesideBrokers?: readonly number[];
  /** The number of servers in zookeeper.connect. The ensemble may have more. */
  readonly zooKeeperServerCount?: number;
  /** Brokers that have the same host for replication as another one. */
  readonly brokersSharingMachine?: readonly number[];
  /** A broker may be older than 3.7, and then refuses writes to a partition with fewer replicas than its minimum. */
  readonly mayLackMinIsrCap?: true;
  readonly movingPartitions: number;
  /** An earlier release made the copy. It did not look for all doubts that this one knows. */
  readonly isFromEarlierRelease?: true;
}

/** The name under which `StoredCluster.meta` has the `storedKnowledge`. */
export const knowledgeMetaName = 'knowledge';

/** Raise it if `Knowledge` gets a new kind of doubt. In an older copy, the missing field would read as "no doubt". */
const knowledgeFormat = 3;

export const storedKnowledge = (knowledge: Knowledge): string =>
  JSON.stringify({ format: knowledgeFormat, ...knowledge });

const nothingKnown: Knowledge = {
  facts: Object.fromEntries(factKinds.map((kind) => [kind, 'assumed'])),
  absentBrokers: [],
  laggingBrokers: [],
  movingPartitions: 0,
  isFromEarlierRelease: true,
};

/** What a copy knows about its original; undefined if the cluster is not a copy. */
export function knowledgeOf(view: Pick<StoredCluster, 'meta'>): Knowledge | undefined {
  const stored = view.meta(knowledgeMetaName);
  if (stored !== undefined) {
    const { format, ...knowledge } = JSON.parse(stored) as Knowledge & { readonly format?: number };
    return format === knowledgeFormat ? knowledge : { ...knowledge, isFromEarlierRelease: true };
  }
  const { words = [] } = JSON.parse(view.meta('made') ?? '{}') as { readonly words?: readonly string[] };
  return isCopyCommand(words) ? nothingKnown : undefined;
}

/** Whether a record with this cause was written to build a copy. That change never happened in the original. */
export function isPartOfCopying(cause: Cause): boolean {
  return cause.kind === 'command' && isCopyCommand(cause.words);
}

function isCopyCommand(words: readonly string[]): boolean {
  return words.includes('init') && words.some((word) => word === '--like' || word.startsWith('--like='));
}
