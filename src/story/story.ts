import { noLeader } from '../model/cluster';
import { type ClusterRecord, type PartitionRecord, type RecordType, readRecord } from '../model/records';
import { counted, english, joined, type Phrase } from '../text/phrase';
import { ControlRequests } from './controlRequests';
import type { Told } from './event';
import type { StoryFacts } from './facts';
import { changed, firstState, type PartitionState, ToldChange } from './partitionStory';
import { tellers } from './tellers';
import { ofNode, ofTopic, plain } from './told';

/** Partitions that the present cause adds to a topic. */
interface Added {
  count: number;
  leaderless: number;
  /** The topic itself is new. */
  readonly isNew: boolean;
  replicationFactor: number;
  readonly firstOffset: number;
  lastOffset: number;
}

/** Receives an event: the offset of its record, and that of the first record that belongs to it. */
export type Listener = (told: Told, offset: number, fromOffset: number) => void;

/**
 * Converts the history to events that a user understands. Pass it each record in order, before the record takes effect.
 * Call `finishCause` after a cause's last record.
 */
export class Story {
  private readonly added = new Map<string, Added>();
  private isBirth = false;
  private requests: ControlRequests | undefined;
  /** Computed again only after records that can change it, which are rare. */
  private hasRequests: boolean | undefined;

  constructor(
    private readonly facts: StoryFacts,
    private readonly listen: Listener,
  ) {}

  /** @param before the changed partition's state before a PartitionChangeRecord */
  tell(record: ClusterRecord, offset: number, before?: PartitionState): void {
    this.tellRequests(record, offset, before);
    if (record.type === 'PartitionChangeRecord') {
      if (before) {
        const told = new ToldChange(this.facts.topicName(record.topicId), before, record);
        if (!told.isNothing) this.listen(told, offset, offset);
      }
      return;
    }
    if (record.type === 'TopicRecord') this.noteAdded(record.name, true, offset);
    if (record.type === 'PartitionRecord') this.noteAdded(this.facts.topicName(record.topicId), false, offset, record);
    if (record.type === 'RegisterNodeRecord') this.isBirth ||= this.facts.nodes().length === 0;
    if (this.isBirth && tellsNothingOfBirth.has(record.type)) return;
    for (const told of readRecord(tellers, record, this.facts) ?? []) this.listen(told, offset, offset);
  }

  /** @param lastOffset offset of the cause's last record */
  finishCause(lastOffset: number): void {
    if (this.isBirth) {
      const roles = this.facts.nodes().map(({ role }) => role);
      const controllers = roles.filter((role) => role === 'controller').length;
      const brokers = counted(roles.length - controllers, 'broker');
      const nodes: Phrase = controllers > 0 ? ['{0} and {1}', brokers, counted(controllers, 'controller')] : brokers;
      this.listen(plain('cluster', ['cluster'], ['made with {0}', nodes], 'made'), lastOffset, lastOffset);
      this.isBirth = false;
    }
    for (const [topic, added] of this.added) {
      const { count, leaderless, isNew, replicationFactor } = added;
      if (count === 0) continue;
      const what: Phrase[] = [
        [
          isNew ? 'created with {0}, replication factor {1}' : 'grows by {0}, replication factor {1}',
          counted(count, 'partition'),
          replicationFactor,
        ],
      ];
      if (leaderless > 0) what.push(['{0} without a leader: no replica is alive', leaderless]);
      this.listen(ofTopic(topic, joined(what)!), added.lastOffset, added.firstOffset);
    }
    this.added.clear();
    this.seeRequests(this.requests?.finish(), lastOffset);
  }

  private noteAdded(topic: string, isNew: boolean, offset: number, partition?: PartitionRecord): void {
    let added = this.added.get(topic);
    if (!added) {
      added = { count: 0, leaderless: 0, isNew, replicationFactor: 0, firstOffset: offset, lastOffset: offset };
      this.added.set(topic, added);
    }
    added.lastOffset = offset;
    if (!partition) return;
    if (added.count === 0) added.replicationFactor = partition.replicas.length;
    added.count++;
    if (partition.leader === noLeader) added.leaderless++;
  }

  /** Reports the controller's earlier requests before the record's own event. */
  private tellRequests(record: ClusterRecord, offset: number, before: PartitionState | undefined): void {
    this.hasRequests ??= this.facts.hasControlRequests();
    const { hasRequests } = this;
    if (record.type === 'RegisterNodeRecord' || record.type === 'MigrationRecord') this.hasRequests = undefined;
    if (!hasRequests) {
      this.requests = undefined;
      return;
    }
    this.requests ??= new ControlRequests(this.facts);
    this.seeRequests(this.requests.note(record), offset);
    if (record.type === 'PartitionRecord')
      this.requests.noteChange(this.facts.topicName(record.topicId), undefined, firstState(record));
    else if (record.type === 'PartitionChangeRecord' && before)
      this.requests.noteChange(this.facts.topicName(record.topicId), before, changed(before, record));
  }

  private seeRequests(what: Phrase | undefined, offset: number): void {
    const sender = what === undefined ? undefined : this.requests?.controllerId;
    if (what === undefined || sender === undefined || this.isBirth || !this.facts.hasControlRequests()) return;
    this.listen(ofNode('controller', this.facts, sender, what, english(what)), offset, offset);
  }
}

/** Records of a cluster's creation, which is a single event. */
const tellsNothingOfBirth: ReadonlySet<RecordType> = new Set<RecordType>([
  'RegisterNodeRecord',
  'NodeProcessRecord',
  'RegisterBrokerRecord',
  'BrokerRegistrationChangeRecord',
  'ConfigRecord',
  'FeatureLevelRecord',
]);
