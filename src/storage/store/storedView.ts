import type { Topic } from '../../sim/model/cluster';
import type { Events } from '../../sim/model/event';
import type { History } from '../../sim/model/history';
import type { Ledger } from '../../sim/model/ledger';
import { addedLosses } from '../../sim/model/lossesByEpoch';
import type { Audit, PastCluster, StoredCluster, TopicOutline } from '../../sim/model/storedCluster';
import { acknowledgementsSince } from './acknowledgements';
import { batchDamage } from './batchDamage';
import { memoryDatabase } from './database';
import { deletedRecords } from './deletedRecords';
import { historyDigest, stateDigest } from './digests';
import {
  eventGroups,
  eventGroupsSince,
  eventsAfter,
  lastEventGroups,
  lastNodeEvent,
  topicEventAt,
  topicsWithEvents,
} from './eventRows';
import { failedActions } from './failedActions';
import { causesOfTimers, chapters, history, historyMark, lastOffset } from './history';
import { commandStarts, lastCommand, lastCommandKey, latestCommandLines } from './lastCommand';
import { expiryTombstones, retryEffects } from './ledgerRows';
import { lossAt, lossesOfDeletedTopics, lostRecords } from './lostRecords';
import { logOutlines, topicOutlines } from './outlines';
import { ReplayedCluster } from './pastCluster';
import { fileProblems, isDamaged, tablesThatDifferFromReplay } from './rebuild';
import { fateRuns, recordFates, recordsOfRun } from './recordFates';
import { refusedWrites } from './refusedWrites';
import { StateView } from './stateView';
import { singleEvents, topicHistory } from './topicHistory';
import { ReplayedPasts, storedPast, type TopicPast } from './topicPast';

/** Offers the queries of this folder through the interfaces of `model`. */
export class StoredView extends StateView implements StoredCluster {
  private pastOf = (topic: Topic): TopicPast =>
    this.cached('record', `past of ${topic.topicId} at ${lastOffset(this)}`, () => storedPast(this, topic));

  /** The history: the records that led to the current state. */
  readonly past: History = {
    records: (filter) => history(this, filter),
    recordsOfTopic: (topic, partition) => topicHistory(this, topic, partition),
    failedActions: (firstId, maxCount) => failedActions(this, firstId, maxCount),
    lastOffset: () => lastOffset(this),
    nextOffset: () => lastOffset(this) + 1,
    commandStarts: () => commandStarts(this),
    causeIdsOfTimers: (timerKinds) => causesOfTimers(this, timerKinds),
    chapters: () => chapters(this),
    lastCommand: (translate) => lastCommand(this, translate),
    latestCommandLines: () => latestCommandLines(this),
    markAt: (offset) => historyMark(this, offset),
    lastCommandKey: () => lastCommandKey(this),
  };

  /** A "group" here is a set of events of one cause that differ only in their subject, such as the partition. */
  readonly events: Events = {
    all: (...query) => singleEvents(this, ...query),
    grouped: (...query) => eventGroups(this, ...query),
    groupedSince: (...query) => eventGroupsSince(this, ...query),
    lastGrouped: (...query) => lastEventGroups(this, ...query),
    groupedAfterRow: (...query) => eventsAfter(this, ...query),
    lastOfNode: (...query) => lastNodeEvent(this, ...query),
    ofTopicAt: (...query) => topicEventAt(this, ...query),
    topics: () => topicsWithEvents(this),
  };

  /** What happened to the records that producers sent. A record's "fate" is committed, lost, deleted, and so on. */
  readonly ledger: Ledger = {
    fates: (topic, only) => recordFates(this, topic, this.pastOf(topic), only),
    fateRuns: (topic, partition) => fateRuns(this, topic, this.pastOf(topic), partition),
    runsWithoutCauses: (topic, partition) =>
      fateRuns(this, topic, this.pastOf(topic), partition, /* findsCauses */ false),
    recordsOf: (run) => recordsOfRun(this, run),
    refusedWrites: (topic) => refusedWrites(this, topic),
    retryEffects: (topic) => retryEffects(this, topic),
    lostCounts: (isCounted) => addedLosses(new Map(), lostRecords(this, this.pastOf, isCounted)),
    lossesByEpoch: (isCounted) => lostRecords(this, this.pastOf, isCounted),
    lossAt: (partition, ...place) =>
      lossAt(this, this.pastOf(this.topicByKey(partition.topicKey)), partition, ...place),
    expiryTombstones: () => expiryTombstones(this),
    lossesOfDeletedTopics: () => [...lossesOfDeletedTopics(this)],
    deletedRecords: () => deletedRecords(this),
    acknowledgementsSince: (firstOffset) => acknowledgementsSince(this, firstOffset),
  };

  readonly audit: Audit = {
    fileProblems: () => fileProblems(this),
    batchDamage: () => batchDamage(this),
    tablesThatDifferFromReplay: (onRecord) => tablesThatDifferFromReplay(this, onRecord),
    isDamaged: () => isDamaged(this),
    writtenBytes: () => this.sql('SELECT total(bytes) FROM batch').pluck().get() as number,
    historyDigest: () => historyDigest(this),
    stateDigest: () => stateDigest(this),
  };

  topicOutlines(): readonly TopicOutline[] {
    return topicOutlines(this);
  }

  logOutlines(maxPartitions: number): ReadonlyMap<string, string> {
    return logOutlines(this, maxPartitions);
  }

  emptyCopyForReplay(): PastCluster {
    const view = new StoredView(memoryDatabase(), this.profile, this.controller, this.clusterId);
    const pasts = new ReplayedPasts();
    view.pastOf = ({ topicId }) => pasts.byTopicId.get(topicId)!;
    return new ReplayedCluster(view, pasts);
  }
}
