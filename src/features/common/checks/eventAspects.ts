import { settingIn } from '../../../base/profiles/settingValues';
import type { Cause } from '../../../sim/model/causes';
import { noLeader } from '../../../sim/model/cluster';
import { brokerSetting } from '../../../sim/model/effectiveConfig';
import type { FaultKind } from '../../../sim/model/faults';
import { isIsrTooSmall } from '../../../sim/model/partitionHealth';
import { PastConfigs } from '../../../sim/model/pastConfigs';
import type { ClusterRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import {
  applyChange,
  electionType,
  initialPartitionState,
  type PartitionState,
} from '../../../sim/story/partitionStory';
import { readKafkaCall } from '../command/arguments/kafkaCall';
import type { Aspect } from './aspect';
import { eventLabel, eventMessage } from './eventWording';
import { requireKnownNode, requireKnownTopic, requireKnownTopicOrPartition } from './knownNames';
import { NotFoundError } from './notFoundError';
import { wasThrottled } from './throttles';

/** Selects the events that a check counts. */
export interface EventFilter {
  readonly name: EventName;
  /** A topic, a partition such as "orders-0", or a broker id. '' selects all. */
  readonly subjectName: string;
}

/**
 * A record of the history, with the state of its partition before and after it. A state is undefined if the record is
 * not about a partition. `before` is also undefined for a new partition.
 */
interface Transition {
  readonly record: ClusterRecord;
  readonly previous?: ClusterRecord | undefined;
  /** Only a record about a partition has it. */
  readonly cause?: Cause;
  readonly before: PartitionState | undefined;
  readonly after: PartitionState | undefined;
  /** The record starts a node whose process had ended. */
  readonly isRestart?: boolean;
  /** A new replica of a reassignment joins the ISR, and no throttle applies to it. */
  readonly isUnthrottledCopy?: boolean;
  /** The ISR had enough members for min.insync.replicas, and now has too few. */
  readonly fallsBelowMinIsr?: boolean;
}

const isElection = ({ before, after }: Transition) =>
  before !== undefined && after !== undefined && before.leader !== after.leader && after.leader !== noLeader;
const isUnclean = ({ record }: Transition) => record.type === 'PartitionChangeRecord' && record.unclean === true;
/** Whether the ISR of `state` has a broker that the ISR of `other` does not have. */
const hasExtraIsrMember = (state: PartitionState | undefined, other: PartitionState | undefined) =>
  other !== undefined && state?.isr.some((id) => !other.isr.includes(id)) === true;

const beginsFault = (record: ClusterRecord, kind: FaultKind) =>
  record.type === 'FaultRecord' && record.kind === kind && record.sinceMs !== null;

const electionTools = ['kafka-leader-election', 'kafka-preferred-replica-election'];

export const asksForElection = (cause: Cause): boolean =>
  cause.kind === 'command' && electionTools.includes(readKafkaCall(cause.words)?.tool ?? '');

export const eventMatchers = {
  'unclean election': isUnclean,
  'clean election': (change) => isElection(change) && !isUnclean(change),
  'preferred election': (change) =>
    isElection(change) && electionType(change.before!, change.after!, isUnclean(change)) === 'preferred',
  'manual election': (change) => isElection(change) && asksForElection(change.cause!),
  election: isElection,
  'isr shrink': ({ before, after }) => hasExtraIsrMember(before, after),
  'isr growth': ({ before, after }) => hasExtraIsrMember(after, before),
  outage: ({ before, after }) => after?.leader === noLeader && before !== undefined && before.leader !== noLeader,
  'controller change': ({ record }) => record.type === 'ControllerChangeRecord' && record.controllerId !== noLeader,
  'fenced controller': ({ record }) => record.type === 'ControllerFencedRecord',
  'fenced broker': ({ record }) => record.type === 'BrokerRegistrationChangeRecord' && record.fenced,
  // This matches each end of a broker's registration, also if no session expired. In KRaft, an expired session only
  // fences the broker, so it does not match.
  'expired session': ({ record }) => record.type === 'UnregisterBrokerRecord',
  truncation: ({ record }) => record.type === 'ReplicaLogsRecord' && (record.truncations ?? []).length > 0,
  'lost disk': ({ record }) => record.type === 'LogDirsLostRecord',
  'power failure': ({ record }) => record.type === 'NodeProcessRecord' && record.hasLostPower === true,
  throttle: ({ record }) =>
    record.type === 'ConfigRecord' && record.name === 'leader.replication.throttled.replicas' && Boolean(record.value),
  'lost answer': ({ record }) => record.type === 'FaultRecord' && record.kind === 'lose-ack' && record.struck === true,
  'zookeeper outage': ({ record, previous }) =>
    beginsFault(record, 'zookeeper-down') && !(previous?.type === 'FaultRecord' && previous.isReplaced),
  'zookeeper data loss': ({ record }) => beginsFault(record, 'zookeeper-emptied'),
  restart: ({ isRestart }) => isRestart === true,
  'topic deletion': ({ record }) => record.type === 'RemoveTopicRecord',
  'unthrottled copy': ({ isUnthrottledCopy }) => isUnthrottledCopy === true,
  'isr below minimum': ({ fallsBelowMinIsr }) => fallsBelowMinIsr === true,
  kill: ({ record }) => record.type === 'NodeProcessRecord' && record.process === 'killed',
} as const satisfies Readonly<Record<string, (change: Transition) => boolean>>;

export type EventName = keyof typeof eventMatchers;

/** @throws NotFoundError if the event cannot have happened to a subject with this name */
function requireKnownSubject(view: StoredCluster, { name, subjectName }: EventFilter): void {
  if (subjectName === '') return;
  switch (name) {
    case 'lost answer':
    case 'zookeeper outage':
    case 'zookeeper data loss':
      throw new NotFoundError(['the event "{0}" cannot be followed by "of"', [name]]);
    case 'controller change':
      return requireKnownNode(view, 'controller', subjectName);
    case 'fenced controller':
    case 'fenced broker':
    case 'expired session':
    case 'lost disk':
      return requireKnownNode(view, 'broker', subjectName);
    case 'power failure':
    case 'restart':
    case 'kill':
      return requireKnownNode(view, 'node', subjectName);
    case 'throttle':
    case 'topic deletion':
      return requireKnownTopic(view, subjectName);
    default:
      return requireKnownTopicOrPartition(view, subjectName);
  }
}

/** How often an event has happened since the cluster was made. */
export const eventAspect: Aspect<EventFilter> = {
  kind: 'number',
  onlyGrows: true,
  label: eventLabel,
  // The message of a check that expects "some" or "none" instead of a number.
  someOrNoneMessage: (filter, value, hasPassed) => eventMessage(filter, value !== 0, hasPassed),
  requireKnownSubject,
  read(view, { name, subjectName }) {
    if (name === 'power failure')
      return powerFailures(view).filter((id) => subjectName === '' || String(id) === subjectName).length;
    let count = 0;
    let previous: ClusterRecord | undefined;
    for (const [change, names] of transitionsOf(view)) {
      if (eventMatchers[name]({ ...change, previous }) && (subjectName === '' || names.includes(subjectName))) count++;
      previous = change.record;
    }
    return count;
  },
};

/** A node's id for each of its power failures. If it had no process, only the loss of its page cache shows that. */
function powerFailures(view: StoredCluster): readonly number[] {
  const failures = new Map<string, number>();
  for (const { record, cause } of view.past.records()) {
    if (record.type === 'NodeProcessRecord' && record.hasLostPower) failures.set(`${cause.id} ${record.id}`, record.id);
    if (record.type === 'ReplicaLogsRecord')
      for (const { broker } of record.lostWithPower ?? []) failures.set(`${cause.id} ${broker}`, broker);
  }
  return [...failures.values()];
}

function subjectNamesOf(record: ClusterRecord): readonly string[] {
  if (record.type === 'ConfigRecord') return [record.resourceName];
  if (record.type === 'RemoveTopicRecord') return [record.name];
  if (record.type === 'ControllerChangeRecord') return [String(record.controllerId)];
  return 'brokerId' in record ? [String(record.brokerId)] : [];
}

function endsUnthrottledCopy(
  configs: PastConfigs,
  topic: string,
  before: PartitionState,
  after: PartitionState,
): boolean {
  const { partition, leader, addingReplicas, isr } = before;
  const joined = addingReplicas.filter((id) => after.isr.includes(id) && !isr.includes(id));
  return joined.some((follower) => !wasThrottled(configs, { topic, partition, leader, follower }));
}

function shrinksBelowMinIsr(
  configs: PastConfigs,
  topic: string,
  before: PartitionState,
  after: PartitionState,
): boolean {
  if (after.isr.length >= before.isr.length) return false;
  const name = 'min.insync.replicas';
  const id = after.leader === noLeader ? before.leader : after.leader;
  const leader = { id, properties: configs.node(id)?.properties ?? {} };
  const minIsr = settingIn(configs.configs('topic', topic), name) ?? brokerSetting(configs, leader, name);
  return !isIsrTooSmall(before.isr, minIsr) && isIsrTooSmall(after.isr, minIsr);
}

/** Each record of the history, with the names of its subjects: ["orders", "orders-0"], ["2"] for broker 2, or []. */
function* transitionsOf(view: StoredCluster): Iterable<readonly [Transition, readonly string[]]> {
  const names = new Map<string, string>();
  const states = new Map<string, PartitionState>();
  const configs = new PastConfigs(view.profile);
  const hasEnded = new Map<number, boolean>();
  for (const { record, cause } of view.past.records()) {
    configs.apply(record);
    if (record.type === 'TopicRecord') names.set(record.topicId, record.name);
    if (record.type === 'NodeProcessRecord') {
      const isRestart = record.process === 'running' && hasEnded.get(record.id) === true;
      hasEnded.set(record.id, record.process === 'stopped' || record.process === 'killed');
      yield [{ record, before: undefined, after: undefined, isRestart }, [String(record.id)]];
      continue;
    }
    if (!('partitionId' in record)) {
      yield [{ record, before: undefined, after: undefined }, subjectNamesOf(record)];
      continue;
    }
    const topic = names.get(record.topicId) ?? '';
    const key = `${topic}-${record.partitionId}`;
    const before = record.type === 'PartitionRecord' ? undefined : states.get(key);
    let after = before;
    if (record.type === 'PartitionRecord') after = initialPartitionState(record);
    else if (record.type === 'PartitionChangeRecord' && before) after = applyChange(before, record);
    if (after) states.set(key, after);
    const isUnthrottledCopy = before !== undefined && endsUnthrottledCopy(configs, topic, before, after!);
    const fallsBelowMinIsr = before !== undefined && shrinksBelowMinIsr(configs, topic, before, after!);
    yield [{ record, cause, before, after, isUnthrottledCopy, fallsBelowMinIsr }, [topic, key]];
  }
}
