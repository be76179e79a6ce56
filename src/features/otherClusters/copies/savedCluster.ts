import type { PrintedElr } from '../../../base/profiles/printedElr';
import type { Message, Phrase } from '../../../base/text/phrase';
import type { ControllerPlan } from '../../../sim/model/clusterPlan';

/** A partition as `kafka-topics --describe` prints it. */
export interface SavedPartition {
  readonly replicas: readonly number[];
  /** The leader's broker id; -1 if there is no leader. */
  readonly leader: number;
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  readonly lastKnownElr: readonly number[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
}

/** A topic as `kafka-topics --describe` prints it. */
export interface SavedTopic {
  /** For messages: where its text begins, such as "topics.txt, line 3". For a running cluster: the topic's name. */
  readonly location: Message;
  /** Base64 Uuid; undefined if the release prints none. */
  readonly topicId?: string | undefined;
  /** Undefined if only lines of partitions were saved. */
  readonly partitionCount?: number | undefined;
  /**
   * The settings after "Configs:" in the topic's line. They include settings that the topic inherits from a broker,
   * except Kafka's defaults. Undefined if the source does not show the topic's settings.
   */
  readonly nonDefaultConfigs?: ReadonlyMap<string, string> | undefined;
  readonly isMarkedForDeletion: boolean;
  /** The tool has read it from ZooKeeper, and has asked no broker. */
  readonly isFromZooKeeper?: boolean;
  /** By partition number. */
  readonly partitions: Map<number, SavedPartition>;
}

/** The settings of a broker that answered `kafka-configs`. */
export interface SavedBroker {
  /** The host that a running cluster advertises for it. */
  readonly host?: string;
  readonly dynamicConfigs: Map<string, string>;
  /** Lines of its server.properties; undefined if the output was made without --all, or the broker did not answer. */
  staticConfigs?: Map<string, string>;
  /** The names of all settings in that answer, also of those with Kafka's default. */
  printedNames?: ReadonlySet<string>;
}

/** A group's committed offset, and the end of the partition's log. Each is undefined if the tool printed "-". */
export interface SavedOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset?: number | undefined;
  readonly endOffset?: number | undefined;
}

/** A log directory of a broker. */
export interface SavedDir {
  readonly path: string;
  readonly hasFailed: boolean;
  /** Bytes by partition, such as "orders-0". */
  readonly sizes: ReadonlyMap<string, number>;
  /** Only a running cluster reports it, since Kafka 3.3. */
  readonly freeBytes?: number | undefined;
  /** What running moves between the broker's directories still have to write into this one. */
  readonly arrivingBytes?: number;
}

/** The parts of a running cluster that are read separately. Messages print these texts after "Not copied:". */
export type ClusterPart =
  | `${'whole' | 'settings of' | 'offsets of'} topics`
  | `${'metadata' | 'settings' | 'log sizes' | 'settings, logs and groups'} of brokers`
  | 'offsets of groups'
  | 'running reassignments'
  | 'fenced brokers'
  | 'the ELR of partitions'
  | 'the controller quorum';

/** Something that could not be read from a running cluster. */
export interface Gap {
  readonly part: ClusterPart;
  readonly reason: Phrase;
  /** Every request has succeeded, but the part has no place here, as with the groups of Kafka Connect. */
  readonly isIrrelevant?: true;
  /** The topics, brokers or groups that lack the part. */
  readonly names: Set<string>;
}

/** A list that the source has in full, even if it is empty. */
export type CompleteList = 'topics' | 'reassignments' | 'groups';

/**
 * What `init --like` knows about the real cluster that it copies. The source is a running cluster, or saved output of
 * Kafka's tools. If the saved output describes something twice, the later description is used.
 */
export interface SavedCluster {
  readonly topics: Map<string, SavedTopic>;
  /** Topics' own settings, from `kafka-configs`. */
  readonly topicConfigs: Map<string, Map<string, string>>;
  /** Running brokers: they have answered a tool, or the running cluster's Metadata lists them. */
  readonly brokers: Map<number, SavedBroker>;
  readonly defaultConfigs: Map<string, string>;
  /** Names of all settings that `kafka-configs` printed. They help to identify the release. */
  readonly settingNames: Set<string>;
  /** Those of them without a value: passwords, and settings that the broker does not know. */
  readonly hiddenNames: Set<string>;
  /** By group, in the order of the text. */
  readonly groups: Map<string, SavedOffset[]>;
  /** By topic and partition, such as "orders-0". */
  readonly reassignments: Map<string, Pick<SavedPartition, 'addingReplicas' | 'removingReplicas'>>;
  /** How the lines of partitions show the ELR (eligible leader replicas). It helps to identify the release. */
  printedElr: PrintedElr;
  /** By partition. */
  readonly offsets: Readonly<Record<'earliest' | 'latest', Map<string, number>>>;
  /** By broker id. */
  readonly logDirs: Map<number, readonly SavedDir[]>;
  /** Whether `logDirs` was filtered, or lacks the state of a directory. */
  hasPartialLogDirs: boolean;
  /** Filled if a request for the whole list succeeded, or if the text shows a command without a filter. */
  readonly completeLists: Set<CompleteList>;
  /** What hid topics or partitions from the text, such as "--under-replicated-partitions", "--topic" or "grep". */
  readonly topicFilters: Set<string>;
  /** Topics that `kafka-topics --list` or `kafka-configs` names. If `topics` lacks one, the text is incomplete. */
  readonly mentionedTopics: Set<string>;
  /** Brokers of which the text has only some settings, for example after grep. A missing setting may have any value. */
  readonly brokersWithPartialConfigs: Set<number>;
  /** Where the text has lines that were neither used nor recognized as harmless, such as "topics.txt, line 7". */
  readonly unreadLines: Message[];

  // Most saved text does not have the fields below. A running cluster does.

  /** The highest version of each request, by API key. */
  apiVersions?: ReadonlyMap<number, number>;
  /** Racks by broker id. Fenced brokers are included if the release lists them. */
  readonly racks: Map<number, string | null>;
  controllerPlan: ControllerPlan;
  /** The ids of KRaft voters that have stopped fetching from the quorum's leader. */
  readonly deadVoters: Set<number>;
  /** Whether `kafka-metadata-quorum describe --status` shows that no voter lags. */
  areVotersCaughtUp: boolean;
  /** With ZooKeeper: the brokers whose metadata differs from the controller's. */
  staleBrokers: readonly number[];
  /** Whether the source shows which voters fetch. If not, an empty `deadVoters` means nothing. */
  hasVoterStates: boolean;
  /** The parts that could not be read, by part and reason. */
  readonly gaps: Map<string, Gap>;
}

/** A cluster about which nothing is known yet. */
export function emptySavedCluster(): SavedCluster {
  return {
    topics: new Map(),
    topicConfigs: new Map(),
    brokers: new Map(),
    defaultConfigs: new Map(),
    settingNames: new Set(),
    hiddenNames: new Set(),
    groups: new Map(),
    reassignments: new Map(),
    printedElr: 'absent',
    offsets: { earliest: new Map(), latest: new Map() },
    logDirs: new Map(),
    hasPartialLogDirs: false,
    completeLists: new Set(),
    topicFilters: new Set(),
    mentionedTopics: new Set(),
    brokersWithPartialConfigs: new Set(),
    unreadLines: [],
    racks: new Map(),
    controllerPlan: {},
    deadVoters: new Set(),
    areVotersCaughtUp: false,
    staleBrokers: [],
    hasVoterStates: false,
    gaps: new Map(),
  };
}

/** Whether all topics come from `kafka-topics --zookeeper`, which works also if every broker is dead. */
export function isListedByZooKeeper({ topics }: SavedCluster): boolean {
  return topics.size > 0 && [...topics.values()].every(({ isFromZooKeeper }) => isFromZooKeeper);
}

/** Notes that a part could not be read from the running cluster. */
export function recordGap(cluster: SavedCluster, part: ClusterPart, reason: Phrase, name?: string): void {
  addToGap(cluster, { part, reason }, name);
}

/** A group of Kafka Connect, for example, has no offsets to read. */
export function recordOtherGroup(cluster: SavedCluster, groupId: string): void {
  addToGap(
    cluster,
    { part: 'offsets of groups', reason: ['these groups are not consumer groups'], isIrrelevant: true },
    groupId,
  );
}

function addToGap({ gaps }: SavedCluster, facts: Omit<Gap, 'names'>, name: string | undefined): void {
  const key = `${facts.part} ${facts.reason}`;
  const gap = gaps.get(key) ?? { ...facts, names: new Set<string>() };
  if (name !== undefined) gap.names.add(name);
  gaps.set(key, gap);
}
