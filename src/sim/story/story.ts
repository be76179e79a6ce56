import { countPhrase, joinPhrases, type Phrase } from '../../base/text/phrase';
import { noLeader } from '../model/cluster';
import { type ClusterRecord, type PartitionRecord, type RecordType, readRecord } from '../model/records';
import { basicEvent, groupKeyOf, nodeEvent, topicEvent } from './basicEvents';
import { ControlRequests } from './controlRequests';
import type { StoryEvent } from './event';
import { eventBuilders } from './eventBuilders';
import type { StoryFacts } from './facts';
import { applyChange, initialPartitionState, PartitionChangeEvent, type PartitionState } from './partitionStory';

/** Partitions that the current cause adds to a topic. They are reported as one event. */
interface AddedPartitions {
  count: number;
  leaderless: number;
  readonly isNew: boolean;
  replicationFactor: number;
  readonly firstOffset: number;
  lastOffset: number;
}

/** Receives an event. The event describes the history's records from `fromOffset` to `offset`. */
export type StoryListener = (event: StoryEvent, offset: number, fromOffset: number) => void;

/**
 * Converts the history to events that a user understands. Pass it each record in order, before the record takes effect.
 * Call `finishCause` after a cause's last record.
 */
export class Story {
  private readonly added = new Map<string, AddedPartitions>();
  /** The current cause creates the cluster. */
  private isCreation = false;
  /** Collects the requests, such as LeaderAndIsr, in which a ZooKeeper-mode controller sends its decisions. */
  private requests: ControlRequests | undefined;
  /** Whether the controller sends such requests. This cache is reset after the few records that can change it. */
  private hasRequests: boolean | undefined;

  constructor(
    private readonly facts: StoryFacts,
    private readonly onEvent: StoryListener,
  ) {}

  /** @param before only for a PartitionChangeRecord: the partition's state before the change */
  addRecord(record: ClusterRecord, offset: number, before?: PartitionState): void {
    this.trackRequests(record, offset, before);
    if (record.type === 'PartitionChangeRecord') {
      if (before) {
        const event = new PartitionChangeEvent(this.facts.topicName(record.topicId), before, record);
        // A change is invisible if a user would not notice it.
        if (!event.isInvisible) this.onEvent(event, offset, offset);
      }
      return;
    }
    if (record.type === 'TopicRecord') this.countAdded(record.name, /* isNew */ true, offset);
    if (record.type === 'PartitionRecord')
      this.countAdded(this.facts.topicName(record.topicId), /* isNew */ false, offset, record);
    if (record.type === 'RegisterNodeRecord') this.isCreation ||= offset === 0;
    if (this.isCreation && creationRecordTypes.has(record.type)) return;
    for (const event of readRecord(eventBuilders, record, this.facts) ?? []) this.onEvent(event, offset, offset);
  }

  /** @param lastOffset offset of the cause's last record */
  finishCause(lastOffset: number): void {
    if (this.isCreation) {
      const roles = this.facts.nodes().map(({ role }) => role);
      const controllers = roles.filter((role) => role === 'controller').length;
      const brokers = countPhrase(roles.length - controllers, 'broker');
      const nodes: Phrase =
        controllers > 0 ? ['{0} and {1}', brokers, countPhrase(controllers, 'controller')] : brokers;
      // Events of one cause with the same group key can be shown as one group.
      const event = basicEvent(
        'cluster',
        /* subject */ ['cluster'],
        ['created with {0}', nodes],
        /* groupKey */ 'made',
      );
      this.onEvent(event, lastOffset, lastOffset);
      this.isCreation = false;
    }
    for (const [topic, added] of this.added) {
      const { count, leaderless, isNew, replicationFactor } = added;
      if (count === 0) continue;
      const what: Phrase[] = [
        [
          isNew ? 'created with {0}, replication factor {1}' : 'grows by {0}, replication factor {1}',
          countPhrase(count, 'partition'),
          replicationFactor,
        ],
      ];
      if (leaderless > 0) what.push(['{0} without a leader: no replica is alive', leaderless]);
      this.onEvent(topicEvent(topic, joinPhrases(what)!), added.lastOffset, added.firstOffset);
    }
    this.added.clear();
    this.reportRequests(this.requests?.finish(), lastOffset);
  }

  private countAdded(topic: string, isNew: boolean, offset: number, partition?: PartitionRecord): void {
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

  /**
   * Collects the requests that a ZooKeeper-mode controller sends because of this record. If the broker stops being the
   * controller with this record, the requests collected so far are reported before the record's own event.
   */
  private trackRequests(record: ClusterRecord, offset: number, before: PartitionState | undefined): void {
    this.hasRequests ??= this.facts.hasControlRequests();
    const { hasRequests } = this;
    if (record.type === 'RegisterNodeRecord' || record.type === 'MigrationRecord') this.hasRequests = undefined;
    if (!hasRequests) {
      this.requests = undefined;
      return;
    }
    this.requests ??= new ControlRequests(this.facts);
    this.reportRequests(this.requests.addRecord(record), offset);
    if (record.type === 'PartitionRecord')
      this.requests.addChange(this.facts.topicName(record.topicId), undefined, initialPartitionState(record));
    else if (record.type === 'PartitionChangeRecord' && before)
      this.requests.addChange(this.facts.topicName(record.topicId), before, applyChange(before, record));
  }

  private reportRequests(what: Phrase | undefined, offset: number): void {
    const sender = what === undefined ? undefined : this.requests?.controllerId;
    if (what === undefined || sender === undefined || this.isCreation || !this.facts.hasControlRequests()) return;
    this.onEvent(nodeEvent('controller', this.facts, sender, what, /* groupKey */ groupKeyOf(what)), offset, offset);
  }
}

/** These records get no events of their own while a cluster is created. The creation is reported as a single event. */
const creationRecordTypes: ReadonlySet<RecordType> = new Set<RecordType>([
  'RegisterNodeRecord',
  'NodeProcessRecord',
  'RegisterBrokerRecord',
  'BrokerRegistrationChangeRecord',
  'ConfigRecord',
  'FeatureLevelRecord',
]);
