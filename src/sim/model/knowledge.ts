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

/** What a copy knows about its original. It describes the moment of copying, so later commands do not change it. */
export interface Knowledge {
  readonly facts: Readonly<Record<FactKind, FactState>>;
  /** Brokers that were not in the cluster. The source does not show whether their processes ran. */
  readonly absentBrokers: readonly number[];
  /** Brokers that the source shows only as targets of a reassignment. The copy assumes that they run. */
  readonly unseenTargets?: readonly number[];
  /** The source names only dead brokers, although one has answered. This broker stands for that one. */
  readonly assumedBroker?: number;
  /** With ZooKeeper: the brokers whose metadata differed from the controller's. */
  readonly staleBrokers?: readonly number[];
  /** By broker id and directory: the free bytes that the original has reported, plus those of the copied replicas. */
  readonly dirCapacities?: Readonly<Record<number, Readonly<Record<string, number>>>>;
  /** By broker id: the separate controllers on the same machine. */
  readonly controllersBeside?: Readonly<Record<number, readonly number[]>>;
}

/** The name under which `StoredCluster.meta` has the `Knowledge`, as JSON. */
export const knowledgeMetaName = 'knowledge';
/** The name under which it has the real time of the import, in ms since the epoch. */
export const importTimeMetaName = 'importedAt';

const assumedFacts = (): Knowledge['facts'] =>
  Object.fromEntries(factKinds.map((kind) => [kind, 'assumed'])) as Knowledge['facts'];

/** What a copy knows about its original; undefined if the cluster is not a copy. */
export function knowledgeOf(view: Pick<StoredCluster, 'meta'>): Knowledge | undefined {
  const stored = view.meta(knowledgeMetaName);
  // The file of an earlier release may lack some kinds of facts, or all of them.
  if (stored !== undefined) {
    const knowledge = JSON.parse(stored) as Knowledge;
    return { ...knowledge, facts: { ...assumedFacts(), ...knowledge.facts } };
  }
  const { words = [] } = JSON.parse(view.meta('made') ?? '{}') as { readonly words?: readonly string[] };
  return isCopyCommand(words) ? { facts: assumedFacts(), absentBrokers: [] } : undefined;
}

/** When the copy was made, in ms of real time. Undefined if its file does not say so. */
export function importTimeOf(view: Pick<StoredCluster, 'meta'>): number | undefined {
  const stored = view.meta(importTimeMetaName);
  return stored === undefined ? undefined : Number(stored);
}

/** Whether a record with this cause was written to build a copy. That change never happened in the original. */
export function isPartOfCopying(cause: Cause): boolean {
  return cause.kind === 'command' && isCopyCommand(cause.words);
}

/** Whether a command line is `kafka-lab init --like`. */
export function isCopyCommand(words: readonly string[]): boolean {
  return words.includes('init') && words.some((word) => word === '--like' || word.startsWith('--like='));
}
