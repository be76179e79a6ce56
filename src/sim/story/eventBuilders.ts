import { countPhrase, nodePhrase, type Phrase } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import type { ProcessState } from '../model/cluster';
import { ignoredRecords } from '../model/ignoredRecords';
import { missedLeader } from '../model/ledger';
import type { RecordOf, RecordReaders } from '../model/records';
import { basicEvent, groupKeyOf, nodeEvent, nodeOf, topicEvent } from './basicEvents';
import type { StoryEvent } from './event';
import { newControllerKey, truncationKey } from './eventReasons';
import type { StoryFacts } from './facts';
import { faultEvent } from './faultStory';
import { userEventBuilders } from './userStory';

const phaseNames = {
  'not-started': 'not started',
  'controllers-provisioned': 'controllers provisioned',
  'brokers-in-migration-mode': 'brokers in migration mode',
  'dual-write': 'dual write',
  'brokers-in-kraft': 'brokers in KRaft mode',
  finalised: 'finalised',
} as const;

const processTexts: Readonly<Record<ProcessState, Phrase>> = {
  running: ['process started'],
  stopped: ['process stopped'],
  killed: ['process killed'],
  paused: ['process frozen'],
};

/**
 * Creates the events for each record type. The class Story handles TopicRecord, PartitionRecord and
 * PartitionChangeRecord itself. `facts` is the cluster's state before the record. 'nothing' means no event.
 * The first argument of `nodeEvent` and `basicEvent` is the event's kind. The last is a key for grouping, not printed.
 */
export const eventBuilders: RecordReaders<[StoryFacts], Iterable<StoryEvent>> = {
  *RegisterNodeRecord({ id, role, rack }) {
    const what: Phrase = rack === null ? ['added'] : ['added in rack {0}', rack];
    yield { ...basicEvent('node', nodePhrase(role, id), what, 'added'), node: id };
  },
  *UnregisterNodeRecord({ id }, facts) {
    yield nodeEvent('node', facts, id, ['removed'], 'removed');
  },
  *NodeProcessRecord({ id, process, hasExitedWithError, hasLostPower }, facts) {
    if (hasLostPower) {
      yield nodeEvent('node', facts, id, ['lost power'], 'power');
      return;
    }
    const isResumed = process === 'running' && ['running', 'paused'].includes(nodeOf(facts, id)?.process ?? '');
    const what: Phrase = hasExitedWithError ? ['process exited with an error'] : processTexts[process];
    yield nodeEvent('node', facts, id, isResumed ? ['process resumed'] : what, process);
  },
  *RegisterBrokerRecord({ brokerId, brokerEpoch }, facts) {
    yield nodeEvent('session', facts, brokerId, ['registered (broker epoch {0})', brokerEpoch], 'registered');
  },
  *UnregisterBrokerRecord({ brokerId, byHand }, facts) {
    // Only ZooKeeper mode has control requests. In KRaft, an expired session only fences the broker.
    // A clean shutdown closes the session.
    const hasExpired = facts.hasControlRequests() && nodeOf(facts, brokerId)?.process !== 'stopped';
    const what: Phrase = byHand
      ? ['no longer registered: its znode was deleted by hand']
      : [hasExpired ? 'no longer registered: its session expired' : 'no longer registered'];
    yield nodeEvent('session', facts, brokerId, what, groupKeyOf(what));
  },
  *BrokerRegistrationChangeRecord({ brokerId, fenced, inControlledShutdown }, facts) {
    if (inControlledShutdown)
      yield nodeEvent(
        'session',
        facts,
        brokerId,
        ['shuts down cleanly: other brokers take over the partitions that it leads'],
        'shutdown',
      );
    else if (fenced) yield nodeEvent('session', facts, brokerId, ["fenced: it can't lead"], 'fenced');
    else yield nodeEvent('session', facts, brokerId, ['unfenced: it can lead partitions again'], 'unfenced');
  },
  *ControllerChangeRecord({ controllerId, epoch, lostSinceMs }, facts) {
    // Only `kafka-lab init --empty` writes the epoch 0.
    if (epoch === 0) yield basicEvent('cluster', ['cluster'], ['created with {0}', ['no node']], 'made');
    else if (controllerId < 0)
      yield basicEvent('controller', ['controller'], ['none (epoch {0} ended)', epoch], 'none');
    else if (lostSinceMs !== undefined) {
      const what: Phrase = ["lost its majority (epoch {0}): metadata can't change", epoch];
      yield nodeEvent('controller', facts, controllerId, what, 'no majority');
    } else
      yield nodeEvent(
        'controller',
        facts,
        controllerId,
        ['is the active controller (epoch {0})', epoch],
        newControllerKey,
      );
  },
  *MigrationRecord({ phase }) {
    yield basicEvent('cluster', ['migration to KRaft'], [phaseNames[phase]], phase);
  },
  *ControllerFencedRecord({ brokerId, epoch, currentEpoch }, facts) {
    const refusal: Phrase = [
      'the brokers know epoch {2} and refuse any {0} requests from it ({1}). It then stopped acting as the controller',
      ['{0} and {1}', 'LeaderAndIsr, UpdateMetadata', 'StopReplica'],
      'STALE_CONTROLLER_EPOCH',
      currentEpoch,
    ];
    const what: Phrase = ['still acted as the old controller (epoch {0}): {1}', epoch, refusal];
    yield nodeEvent('controller', facts, brokerId, what, 'resigns');
  },
  *TopicDeletionRecord({ topicId, mark }, facts) {
    const textsByMark: Readonly<Record<string, Phrase>> = {
      made: ['marked for deletion'],
      removed: ['deletion mark removed by hand. This controller does not notice it'],
      missed: ['stays: the new controller finds no deletion mark'],
    };
    yield topicEvent(facts.topicName(topicId), textsByMark[mark ?? 'made']!);
  },
  *RemoveTopicRecord({ name }) {
    yield topicEvent(name, ['deleted']);
  },
  *ConfigRecord({ resourceType, resourceName, name, value, unused }, facts) {
    const change: Phrase = value === null ? ['{0} reset to its default', name] : `${name}=${value}`;
    const what: Phrase = unused ? ['{0} (stored, but brokers do not use this value)', change] : change;
    if (resourceType === 'topic') yield { ...topicEvent(resourceName, what), kind: 'config' };
    else if (resourceType === 'broker' && resourceName !== '')
      yield nodeEvent('config', facts, Number(resourceName), what, groupKeyOf(what));
    else {
      const subject: Phrase = resourceType === 'broker' ? ['all brokers'] : `${resourceType} ${resourceName}`;
      yield basicEvent('config', subject, what, groupKeyOf(what));
    }
  },
  *ClearElrRecord({ topicName }) {
    const what: Phrase = ['ELR cleared: min.insync.replicas was set'];
    yield topicName === ''
      ? basicEvent('isr', ['all topics'], what, 'ELR emptied')
      : { ...topicEvent(topicName, what), kind: 'isr' };
  },
  *RefusedWriteRecord(record, facts) {
    if (missedLeader(record)) return;
    const { topicId, partitionId, error } = record;
    const topic = facts.topicName(topicId);
    const what = refusalText(record);
    yield { ...basicEvent('refusal', `${topic}-${partitionId}`, what, error), topic };
  },
  *ConsumerRedirectRecord({ topicId, partitionId, leader, replica, clientId, rack }, facts) {
    const topic = facts.topicName(topicId);
    const what: Phrase = ['leader {0} told {1} in rack {2} to read from broker {3}', leader, clientId, rack, replica];
    yield { ...basicEvent('partition', `${topic}-${partitionId}`, what, `reads from ${replica}`), topic };
  },
  *FaultRecord(record, facts) {
    const event = faultEvent(record, facts);
    if (event) yield event;
  },
  *ScheduledActionRecord({ state, scheduled: { id, words, problem } }) {
    const event = (what: Phrase) => basicEvent('fault', ['timer'], what, `timer ${id}`);
    if (state === 'pending') yield event(['is set']);
    else if (state === 'cancelled') yield event(['is cancelled: {0}', shellText(words)]);
    else if (state === 'failed') yield event(['its action failed: {0}', problem!]);
  },
  ReplicaLogsRecord: replicaLogEvents,
  *AssignReplicasToDirsRecord({ brokerId, topicId, dir, partitions, moved, begins, kept }, facts) {
    // The flags describe a move between log directories: it is complete (`moved`), cancelled (`kept`), or it `begins`.
    const names = partitions.map((partition) => `${facts.topicName(topicId)}-${partition}`).join(', ');
    const dirEvent = (what: Phrase, groupKey: string) => nodeEvent('config', facts, brokerId, what, groupKey);
    if (moved) yield dirEvent(['its replica of {0} is now in {1}', names, dir], 'replica moved to directory');
    else if (kept) yield dirEvent(['cancels a move: its replica of {0} stays in {1}', names, dir], 'replica stays');
    else if (begins)
      yield dirEvent(['begins to move its replica of {0} to {1}', names, dir], 'replica moves to directory');
  },
  *VotersRecord({ voters }) {
    yield basicEvent('controller', 'quorum', ['its voters are {0}', voters.map(({ id }) => id).join(', ')], 'voters');
  },
  FormatDirectoryRecord: 'nothing',
  *LogDirsLostRecord({ brokerId, dir, unformatted }, facts) {
    const what: Phrase =
      dir === undefined ? ['its disk is empty: every log on it is gone'] : ['every log in {0} is gone', dir];
    yield nodeEvent('loss', facts, brokerId, what, 'disk lost');
    if (unformatted) yield nodeEvent('loss', facts, brokerId, ['its new disk is not formatted'], 'disk not formatted');
  },
  *FeatureLevelRecord({ name, featureLevel }) {
    yield basicEvent('config', ['feature {0}', name], ['level {0}', featureLevel], 'feature');
  },
  ...ignoredRecords('PartitionRecord', 'PartitionChangeRecord', 'TopicRecord', 'BrokerCatchUpRecord'),
  ...ignoredRecords('ThrottledFetchRecord', 'RegisterControllerRecord', 'LeaderImbalanceRecord', 'AppendRecord'),
  ...ignoredRecords('AcknowledgeRecord', 'TransactionStateRecord', 'GroupMetadataRecord', 'GroupHeartbeatRecord'),
  ...ignoredRecords('ProducerIdsRecord', 'ForwardedRequestRecord', 'ProducerIdRecord', 'ZnodeRecord'),
  *NodeConfigRecord({ id, rack }, facts) {
    if (rack === undefined) return;
    yield nodeEvent('node', facts, id, rack === null ? ['has no rack now'] : ['is now in rack {0}', rack], 'rack');
  },
  ...userEventBuilders,
};

/** Events of replicas' logs: records that were truncated, lost with the power, deleted or compacted. */
function* replicaLogEvents(record: RecordOf<'ReplicaLogsRecord'>, facts: StoryFacts): Iterable<StoryEvent> {
  const { topicId, partitionId, truncations = [], lostWithPower = [], deletion, compaction } = record;
  const topic = facts.topicName(topicId);
  const logEvent = (kind: StoryEvent['kind'], groupKey: string, what: Phrase): StoryEvent => ({
    ...basicEvent(kind, `${topic}-${partitionId}`, what, groupKey),
    topic,
  });
  // A truncation has the kind 'loss'. Retention, DeleteRecords and compaction have the kind 'deletion'.
  for (const { broker, fromOffset, endOffset } of truncations)
    yield logEvent('loss', truncationKey(broker), [
      'broker {0} truncates its log to match the leader: it deletes {1}, starting at offset {2}',
      broker,
      countPhrase(endOffset - fromOffset, 'record'),
      fromOffset,
    ]);
  for (const { broker, fromOffset, endOffset } of lostWithPower)
    yield logEvent('loss', `power failure on ${broker}`, [
      'broker {0} loses {1} that it had only in its page cache, starting at offset {2}',
      broker,
      countPhrase(endOffset - fromOffset, 'record'),
      fromOffset,
    ]);
  // A deletion has a `config` if a retention setting caused it. Otherwise a client sent DeleteRecords.
  if (deletion) yield logEvent('deletion', deletion.config?.name ?? 'by hand', deletionText(deletion));
  if (compaction)
    yield logEvent('deletion', 'compaction', [
      'compacted up to offset {0}: {1} removed (old values of a key, or tombstones)',
      compaction.endOffset,
      countPhrase(compaction.records, 'record'),
    ]);
}

/** "records below offset 4 deleted (retention.ms=6000)" */
function deletionText({ endOffset, config }: NonNullable<RecordOf<'ReplicaLogsRecord'>['deletion']>): Phrase {
  if (!config) return ['records below offset {0} deleted', endOffset];
  return ['records below offset {0} deleted ({1})', endOffset, `${config.name}=${config.value}`];
}

function refusalText({ acks, error, inSync, needed, recordCount }: RecordOf<'RefusedWriteRecord'>): Phrase {
  const records = countPhrase(recordCount, 'record');
  if (error === 'NETWORK_EXCEPTION') return ['{0} sent with acks=0 to a leader that is frozen', records];
  if (acks === -1 && inSync < needed) {
    return ['write of {0} refused, {1}: {2} in sync, min.insync.replicas is {3}', records, error, inSync, needed];
  }
  return ['write of {0} refused, {1}', records, error];
}
