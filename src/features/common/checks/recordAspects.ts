import { toText } from '../../../base/bytes';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import type { Topic } from '../../../sim/model/cluster';
import type { DeletedRecords, DeletedTopicLoss, LossEvent, RecordWithFate } from '../../../sim/model/ledger';
import { DamagedRecords, hasVanished, missedLeader } from '../../../sim/model/ledger';
import type { RefusedWriteRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { commandOrReason } from '../../../sim/story/causeText';
import { dropPhrase, lossReason } from '../../../sim/story/lossText';
import type { Aspect, SubjectKind } from './aspect';
import { NotFoundError } from './notFoundError';
import { partitionOf, realPartitionOf } from './partitionAspects';
import { realTopicOf } from './realView';
import { topicNotFound } from './reasons';

/** Selects records: those of a partition, of a topic, or of all topics except internal ones. */
export interface RecordScope {
  readonly topic: string | undefined;
  readonly partition: number | undefined;
}

function topicsOf(view: StoredCluster, { topic: name, partition }: RecordScope): readonly Topic[] {
  if (name === undefined) return view.topics().filter((each) => !isInternalTopic(each.name));
  const topic = view.topic(name);
  if (!topic) throw topicNotFound(view, name);
  if (partition !== undefined) partitionOf(view, { topic: name, partition }); // Throws if there is no such partition.
  return [topic];
}

/**
 * Every record that was ever written, with its fate: its present state, such as 'committed' or 'lost'.
 * @throws NotFoundError if the topic does not exist, or if its records are damaged and cannot be read
 */
export function* writtenRecords(view: StoredCluster, scope: RecordScope): Iterable<RecordWithFate> {
  try {
    for (const topic of topicsOf(view, scope))
      for (const entry of view.ledger.fates(topic))
        if (scope.partition === undefined || entry.partition.partition === scope.partition) yield entry;
  } catch (error) {
    if (!(error instanceof DamagedRecords)) throw error;
    throw new NotFoundError(['{0} is damaged at offset {1}', error.partition, error.offset], [error.message]);
  }
}

/** A topic's name means the present topic. Without a name, the losses of deleted topics count too. */
function* lossesIn(view: StoredCluster, scope: RecordScope): Iterable<Omit<DeletedTopicLoss, 'topic'>> {
  for (const { fate, lostBy } of writtenRecords(view, scope))
    if (fate === 'lost') yield { lost: 1, lostBy: lostBy ? [lostBy] : [] };
  if (scope.topic === undefined) yield* view.ledger.lossesOfDeletedTopics();
}

/** Whether the record is in the leader's log. Without a leader, the logs of the replicas that may lead count. */
const isInLog = ({ fate, transaction, isMissingOnLeader }: RecordWithFate) =>
  fate === 'committed' ||
  (fate === 'waiting' && !isMissingOnLeader) ||
  fate === 'aborted' ||
  (fate === 'lost' && transaction === 'commit lost');

const hasKey = ({ record }: RecordWithFate, key: string): boolean => record.key !== null && toText(record.key) === key;

/** The word before "records" in the label of a check. */
type RecordKind =
  | 'stored'
  | 'uncommitted'
  | 'written'
  | 'acknowledged'
  | 'acknowledged acks=all'
  | 'acknowledged acks=1'
  | 'written acks=0'
  | 'removed';

function countAspect(kind: RecordKind, matches: (record: RecordWithFate) => boolean): Aspect<RecordScope> {
  return {
    kind: 'number',
    onlyGrows: kind !== 'uncommitted',
    label: (scope) => [`number of ${kind} records{0}`, scopePhrase(scope)],
    read(view, scope) {
      let count = 0;
      for (const record of writtenRecords(view, scope)) if (matches(record)) count++;
      return count;
    },
  };
}

function scopePhrase({ topic, partition }: RecordScope): Phrase {
  if (topic === undefined) return '';
  return [' of {0}', partition === undefined ? topic : `${topic}-${partition}`];
}

/** The number of records that repeat the key and value of an earlier record in the same partition. */
function duplicateCount(view: StoredCluster, scope: RecordScope): number {
  const seen = new Set<string>();
  let count = 0;
  for (const entry of writtenRecords(view, scope)) {
    if (!isInLog(entry)) continue;
    const { partition, record } = entry;
    const text = [partition.topic, partition.partition, hex(record.key), hex(record.value)].join(' ');
    if (seen.has(text)) count++;
    seen.add(text);
  }
  return count;
}

/** One entry for each record that was refused or dropped, unless a later attempt wrote it. */
function* refusalsIn(view: StoredCluster, scope: RecordScope): Iterable<RefusedWriteRecord> {
  for (const topic of topicsOf(view, scope))
    for (const { refusal } of view.ledger.refusedWrites(topic))
      if (scope.partition === undefined || refusal.partitionId === scope.partition) yield refusal;
}

/** The lost records, and those with acks=0 that are not in the topic. */
function missingIn(view: StoredCluster, scope: RecordScope): { readonly count: number; readonly reasons: Phrase[] } {
  const losses = [...lossesIn(view, scope)];
  for (const entry of writtenRecords(view, scope))
    if (hasVanished(entry)) losses.push({ lost: 1, lostBy: entry.vanishedBy ? [entry.vanishedBy] : [] });
  const drops = [...refusalsIn(view, scope)].filter(({ acks }) => acks === 0);
  const distinctDrops = new Map(drops.map((each) => [`${each.drop?.reason} ${each.drop?.broker} ${each.error}`, each]));
  return {
    count: losses.reduce((sum, { lost }) => sum + lost, drops.length),
    reasons: [...lossReasons(losses.flatMap(({ lostBy }) => lostBy)), ...[...distinctDrops.values()].map(dropPhrase)],
  };
}

/** A topic's name also means its earlier topics, because creating one again must not hide its deletion. */
function deletionsIn(view: StoredCluster, scope: RecordScope): readonly DeletedRecords[] {
  const { topic, partition } = scope;
  const deletions = view.ledger.deletedRecords().filter((each) => each.topic === (topic ?? each.topic));
  // This throws for a name that the cluster does not know.
  if (deletions.length === 0) topicsOf(view, scope);
  return deletions.filter((each) => each.partition === (partition ?? each.partition));
}

function deletionReasons(deletions: readonly DeletedRecords[]): readonly Phrase[] {
  const distinct = new Map(deletions.map((each) => [each.record, each])).values();
  return Array.from(distinct, ({ topic, partition, isWithTopic, cause }): Phrase => {
    const what: Phrase = isWithTopic
      ? ['the topic {0} was deleted', topic]
      : ['records of {0} were deleted', partitionText({ topic, partition })];
    return ['{0} ({1})', what, commandOrReason(cause)];
  }).slice(0, maxDeletionReasons);
}

const maxDeletionReasons = 3;

function lossReasons(losses: readonly LossEvent[]): Phrase[] {
  // Many records can share one loss, such as an unclean election. `loss.record` is its offset in the history.
  const distinctLosses = new Map(losses.map((loss) => [loss.record, loss])).values();
  return [...distinctLosses].map((loss) => lossReason(loss));
}

function hex(bytes: Uint8Array | null): string {
  return bytes === null ? 'null' : toText(bytes, 'hex');
}

/** The counts of records that a check can read, such as "records orders lost". */
export const recordChecks: SubjectKind<RecordScope> = {
  aspects: {
    count: {
      ...countAspect('stored', isInLog),
      // This counts offsets, even those without a record, because an exact count would have to read the whole log.
      readFromRealCluster: async (cluster, { topic, partition }) => {
        if (topic !== undefined && partition !== undefined) await realPartitionOf(cluster, { topic, partition });
        let count = 0;
        for (const name of topic === undefined ? await cluster.topics() : [topic]) {
          for (const { partition: number } of await realTopicOf(cluster, name)) {
            if (partition !== undefined && partition !== number) continue;
            const topicPartition = { topic: name, partition: number };
            count += (await cluster.offset(topicPartition, 'end')) - (await cluster.offset(topicPartition, 'start'));
          }
        }
        return count;
      },
    },
    key: {
      kind: 'number',
      onlyGrows: true,
      argument: 'required',
      label: (scope, key) => ['number of records{0} with the key {1}', scopePhrase(scope), key],
      read: (view, scope, key) =>
        countAspect('stored', (entry) => isInLog(entry) && hasKey(entry, key)).read(view, scope, ''),
    },
    'key-partitions': {
      kind: 'number',
      onlyGrows: true,
      argument: 'required',
      label: (scope, key) => ['number of partitions{0} with the key {1}', scopePhrase(scope), key],
      read: (view, scope, key) => {
        const withKey = [...writtenRecords(view, scope)].filter((entry) => isInLog(entry) && hasKey(entry, key));
        return new Set(withKey.map(({ partition }) => partitionText(partition))).size;
      },
    },
    written: countAspect('written', () => true),
    waiting: countAspect('uncommitted', ({ fate }) => fate === 'waiting'),
    refused: {
      kind: 'number',
      label: (scope) => ['number of refused records{0}', scopePhrase(scope)],
      read: (view, scope) => [...refusalsIn(view, scope)].filter((refusal) => !missedLeader(refusal)).length,
    },
    acknowledged: countAspect('acknowledged', ({ batch }) => batch.isAcknowledged),
    'acks-all': countAspect('acknowledged acks=all', ({ batch }) => batch.isAcknowledged && batch.acks === -1),
    'acks-1': countAspect('acknowledged acks=1', ({ batch }) => batch.isAcknowledged && batch.acks === 1),
    'acks-0': countAspect('written acks=0', ({ batch }) => batch.acks === 0),
    removed: countAspect('removed', ({ fate }) => fate === 'deleted' || fate === 'compacted'),
    lost: {
      kind: 'number',
      onlyGrows: true,
      label: (scope) => ['number of lost acknowledged records{0}', scopePhrase(scope)],
      read: (view, scope) => {
        let count = 0;
        for (const { lost } of lossesIn(view, scope)) count += lost;
        return count;
      },
      explainFailure: (view, scope) => lossReasons([...lossesIn(view, scope)].flatMap(({ lostBy }) => lostBy)),
    },
    deleted: {
      kind: 'number',
      onlyGrows: true,
      label: (scope) => ['number of deleted acknowledged records{0}', scopePhrase(scope)],
      read: (view, scope) => deletionsIn(view, scope).reduce((sum, { count }) => sum + count, 0),
      explainFailure: (view, scope) => deletionReasons(deletionsIn(view, scope)),
    },
    missing: {
      kind: 'number',
      onlyGrows: true,
      label: (scope) => ['number of missing records{0}', scopePhrase(scope)],
      read: (view, scope) => missingIn(view, scope).count,
      explainFailure: (view, scope) => missingIn(view, scope).reasons,
    },
    duplicated: {
      kind: 'number',
      onlyGrows: true,
      label: (scope) => ['number of duplicate records{0}', scopePhrase(scope)],
      read: duplicateCount,
    },
  },
  states: {}, // Records have no one-word checks such as "stopped" in "broker 2 stopped".
};
