import { noLeader } from '../model/cluster';
import { nothing } from '../model/nothing';
import { type ClusterRecord, type RecordReaders, readRecord } from '../model/records';
import { joined, type Phrase } from '../text/phrase';
import type { StoryFacts } from './facts';
import type { PartitionState } from './partitionStory';
import { brokersPhrase } from './told';

/** A request's text has at most this many names of partitions. Beyond that, it only has their number. */
const namedAtMost = 3;

/** Partitions by topic and number, with their leader epochs. */
class Partitions {
  private readonly byTopic = new Map<string, Map<number, number>>();
  private size = 0;

  add(topic: string, partition: number, leaderEpoch: number): void {
    let ofTopic = this.byTopic.get(topic);
    if (!ofTopic) this.byTopic.set(topic, (ofTopic = new Map()));
    const before = ofTopic.size;
    ofTopic.set(partition, leaderEpoch);
    this.size += ofTopic.size - before;
  }

  clear(): void {
    this.byTopic.clear();
    this.size = 0;
  }

  /** The names of a few partitions, or the number of many. */
  text(nameOf: (name: string, leaderEpoch: number) => Phrase): Phrase {
    if (this.size > namedAtMost) return ['{0} partitions', this.size];
    const names = [...this.byTopic].flatMap(([topic, partitions]) =>
      [...partitions].map(([number, epoch]) => nameOf(`${topic}-${number}`, epoch)),
    );
    return joined(names, '{0}, {1}') ?? '';
  }

  get isEmpty(): boolean {
    return this.size === 0;
  }
}

/**
 * The requests with which a ZooKeeper cluster's controller sends its decisions to the brokers
 * (kafka.controller.ControllerBrokerRequestBatch).
 */
export class ControlRequests {
  private readonly leaderAndIsr = new Partitions();
  private readonly leaderAndIsrTo = new Set<number>();
  private readonly stopped = new Partitions();
  private readonly stoppedOn = new Set<number>();
  private isDeletion = false;
  private readonly joined = new Set<number>();
  private hasNews = false;

  constructor(private readonly facts: StoryFacts) {}

  /** The active controller, which sends the requests; undefined if its session has ended. */
  get controllerId(): number | undefined {
    const { id } = this.facts.activeController();
    const node = this.facts.nodes().find((each) => each.id === id);
    return node && (node.registered || node.role === 'controller') ? id : undefined;
  }

  /** Notes a record before it takes effect. Returns the text of earlier requests that must be reported first. */
  note(record: ClusterRecord): Phrase | undefined {
    return readRecord(this.readers, record);
  }

  /** Changes of partitions are noted by `noteChange`, which needs the previous state. */
  private readonly readers: RecordReaders<[], Phrase | undefined> = {
    RegisterBrokerRecord: ({ brokerId }) => {
      this.joined.add(brokerId);
      this.hasNews = true;
      return undefined;
    },
    UnregisterBrokerRecord: ({ brokerId }) => {
      const told = this.controllerId === brokerId ? this.finish() : undefined;
      this.hasNews = true;
      return told;
    },
    ControllerChangeRecord: () => {
      const told = this.finish();
      this.hasNews = true;
      return told;
    },
    RemoveTopicRecord: ({ topicId, name }) => {
      this.isDeletion = true;
      this.hasNews = true;
      for (const { partition, replicas } of this.facts.partitionsOf(topicId)) {
        this.stopped.add(name, partition, 0);
        for (const id of replicas) if (this.isAlive(id)) this.stoppedOn.add(id);
      }
      return undefined;
    },
    ...nothing('RegisterNodeRecord', 'UnregisterNodeRecord', 'NodeProcessRecord', 'BrokerRegistrationChangeRecord'),
    ...nothing('BrokerCatchUpRecord', 'ThrottledFetchRecord', 'RegisterControllerRecord', 'ClearElrRecord'),
    ...nothing('FeatureLevelRecord', 'LeaderImbalanceRecord', 'TopicRecord', 'TopicDeletionRecord'),
    ...nothing('PartitionRecord', 'PartitionChangeRecord', 'ConfigRecord', 'AppendRecord', 'AcknowledgeRecord'),
    ...nothing('RefusedWriteRecord', 'ConsumerRedirectRecord', 'ReplicaLogsRecord', 'TransactionStateRecord'),
    ...nothing('GroupMetadataRecord', 'GroupHeartbeatRecord', 'AssignReplicasToDirsRecord', 'FormatDirectoryRecord'),
    ...nothing('VotersRecord', 'LogDirsLostRecord', 'FaultRecord', 'ProducerIdsRecord', 'ProducerIdRecord'),
    ...nothing('ZnodeRecord', 'NodeConfigRecord', 'MigrationRecord', 'ControllerFencedRecord', 'ClientQuotaRecord'),
    ...nothing('UserScramCredentialRecord', 'RemoveUserScramCredentialRecord', 'AccessControlEntryRecord'),
    ...nothing('RemoveAccessControlEntryRecord'),
  };

  /** Notes a new or changed partition. */
  noteChange(topic: string, before: PartitionState | undefined, after: PartitionState): void {
    this.hasNews = true;
    const isNewEpoch = before === undefined || after.leaderEpoch > before.leaderEpoch;
    if (before) this.noteStopped(topic, before, after, isNewEpoch);
    // If a leader changes its ISR, the controller only informs the other brokers. It sends no LeaderAndIsr request.
    if (after.leader === noLeader || !isNewEpoch) return;
    this.leaderAndIsr.add(topic, after.partition, after.leaderEpoch);
    for (const id of after.replicas) this.leaderAndIsrTo.add(id);
  }

  private noteStopped(topic: string, before: PartitionState, after: PartitionState, isNewEpoch: boolean): void {
    let hasStopped = false;
    const stop = (id: number) => {
      hasStopped = true;
      if (isNewEpoch && this.isAlive(id)) this.stoppedOn.add(id);
    };
    for (const id of before.replicas) {
      if (after.replicas.includes(id)) continue;
      this.isDeletion = true;
      stop(id);
    }
    for (const id of before.isr) if (id !== before.leader && !after.isr.includes(id) && this.isAlive(id)) stop(id);
    if (hasStopped && isNewEpoch) this.stopped.add(topic, after.partition, after.leaderEpoch);
  }

  /** The text of the requests since the last call; undefined if there are none. */
  finish(): Phrase | undefined {
    const sender = this.controllerId;
    const living = this.living(this.facts.nodes().map(({ id }) => id));
    const requests: readonly (Phrase | undefined)[] =
      sender !== undefined && this.hasNews
        ? [
            this.leaderAndIsrText(),
            this.joinedText(),
            this.stopReplicaText(),
            living.length > 0 ? ['UpdateMetadata to {0}', brokersPhrase(living)] : undefined,
          ]
        : [];
    this.leaderAndIsr.clear();
    this.leaderAndIsrTo.clear();
    this.stopped.clear();
    this.stoppedOn.clear();
    this.joined.clear();
    this.isDeletion = false;
    this.hasNews = false;
    const sent = joined(
      requests.filter((request) => request !== undefined),
      '{0}, {1}',
    );
    return sent && ['as controller of epoch {0} sends {1}', this.facts.activeController().epoch, sent];
  }

  private leaderAndIsrText(): Phrase | undefined {
    if (this.leaderAndIsr.isEmpty) return undefined;
    const names = this.leaderAndIsr.text((name, leaderEpoch) => ['{0} (leader epoch {1})', name, leaderEpoch]);
    return ['LeaderAndIsr for {0} to {1}', names, brokersPhrase(this.living(this.leaderAndIsrTo))];
  }

  private joinedText(): Phrase | undefined {
    const back = this.living(this.joined);
    return back.length === 0 ? undefined : ['LeaderAndIsr for all it hosts to {0}', brokersPhrase(back)];
  }

  private stopReplicaText(): Phrase | undefined {
    const targets = this.living(this.stoppedOn);
    if (targets.length === 0) return undefined;
    return [
      this.isDeletion ? 'StopReplica with deletion for {0} to {1}' : 'StopReplica for {0} to {1}',
      this.stopped.text((name) => name),
      brokersPhrase(targets),
    ];
  }

  private isAlive(id: number): boolean {
    return this.facts.nodes().some((node) => node.id === id && node.registered);
  }

  private living(ids: Iterable<number>): number[] {
    return [...ids].filter((id) => this.isAlive(id)).sort((a, b) => a - b);
  }
}
