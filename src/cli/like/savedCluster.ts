import type { PrintedElr } from '../../profiles/printedElr';

/** A partition as `kafka-topics --describe` prints it. */
export interface SavedPartition {
  readonly replicas: readonly number[];
  /** Broker id, or noLeader. */
  readonly leader: number;
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  readonly lastKnownElr: readonly number[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
}

/** A topic as `kafka-topics --describe` prints it. */
export interface SavedTopic {
  /** Such as "topics.txt, line 3": its first line. */
  readonly where: string;
  /** Base64 Uuid; undefined if the release prints none. */
  readonly topicId?: string | undefined;
  /** Undefined if only lines of partitions were saved. */
  readonly partitionCount?: number | undefined;
  /**
   * The Configs of its line. They include settings that the topic inherits from a broker, if they are not Kafka's
   * default.
   */
  readonly shownConfigs?: ReadonlyMap<string, string> | undefined;
  readonly isMarkedForDeletion: boolean;
  /** By number. */
  readonly partitions: Map<number, SavedPartition>;
}

/** The settings of a broker that answered `kafka-configs`. */
export interface SavedBroker {
  /** Dynamic ones of this broker. */
  readonly dynamic: Map<string, string>;
  /** Lines of its server.properties; undefined if the output was made without --all. */
  fixed?: Map<string, string>;
}

/** The offset that a group has committed, and the end of the partition's log; undefined for "-". */
export interface SavedOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset?: number | undefined;
  readonly endOffset?: number | undefined;
}

/** What the saved output of Kafka's tools says about a cluster. If something was saved twice, the later text counts. */
export interface SavedCluster {
  readonly topics: Map<string, SavedTopic>;
  /** Topics' own settings, from `kafka-configs`. */
  readonly topicConfigs: Map<string, Map<string, string>>;
  /** Brokers that answered `kafka-configs`. */
  readonly brokers: Map<number, SavedBroker>;
  /** Dynamic settings of all brokers. */
  readonly defaultConfigs: Map<string, string>;
  /** Names of all settings that `kafka-configs` printed: the release follows from them. */
  readonly settingNames: Set<string>;
  /** By group, in the order of the text. */
  readonly groups: Map<string, SavedOffset[]>;
  /** By topic and partition, such as "orders-0". */
  readonly reassignments: Map<string, Pick<SavedPartition, 'addingReplicas' | 'removingReplicas'>>;
  /** What the lines of partitions say about the ELR: the release follows from it. */
  elr: PrintedElr;
}

/** A cluster about which nothing is known yet. */
export function emptySavedCluster(): SavedCluster {
  return {
    topics: new Map(),
    topicConfigs: new Map(),
    brokers: new Map(),
    defaultConfigs: new Map(),
    settingNames: new Set(),
    groups: new Map(),
    reassignments: new Map(),
    elr: 'absent',
  };
}
