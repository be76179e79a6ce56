import type { ConsumerState } from '../../../../../base/protocol/clientNeeds';
import { partitionText } from '../../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../../base/text/phrase';
import { leaderLog, readableEndOffset } from '../../../../../sim/log/read';
import type { Partition, Topic } from '../../../../../sim/model/cluster';
import { findPartition } from '../../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { isInternalTopic, offsetsTopic } from '../../../../../sim/model/topicNames';
import { suggested } from '../../../../common/command/hints/suggestedCommand';
import { suggestedServer } from '../../../../common/command/hints/suggestedServer';
import { nameList } from '../../../../common/findings/effects';
import { shownGroups } from '../../../../common/findings/groups';
import { offsetProblems } from '../../../../common/findings/offsetProblems';
import { automaticCreation } from '../../cluster/topicOrigin';
import { retentionOf } from '../../partition/retention';
import { coordinatorReason, missingTopicReason, similarTopic } from './clusterReasons';
import { commitReason, leaderReason } from './partitionReasons';
import { explained, firstReason, inOneText, type Reason } from './reason';

function topicNamesOf(view: StoredCluster, { subscription }: ConsumerState): readonly string[] {
  if (subscription.kind === 'partition') return [subscription.topic];
  if (subscription.kind === 'topics') return subscription.topics;
  const names = view.topics().map(({ name }) => name);
  return names.filter((name) => !isInternalTopic(name) && subscription.matches(name));
}

function partitionsOf(view: StoredCluster, consumer: ConsumerState): readonly Partition[] {
  const { subscription } = consumer;
  return topicNamesOf(view, consumer)
    .map((name) => view.topic(name))
    .flatMap((topic) => (topic ? view.partitions(topic) : []))
    .filter(({ partition }) => subscription.kind !== 'partition' || partition === subscription.partition);
}

/** Why a consumer cannot fetch. @param askedIds the brokers that it has asked for metadata */
export function fetchReason(
  view: StoredCluster,
  consumer: ConsumerState,
  askedIds: readonly number[],
): Reason | undefined {
  const { subscription, positions, group, settings } = consumer;
  const usesGroup = subscription.kind !== 'partition' || subscription.offset === 'committed';
  const needsGroup = usesGroup && positions.every(({ offset }) => offset === undefined);
  const creatorIds = settings.allowsAutoCreateTopics ? askedIds : [];
  return (
    firstReason(topicNamesOf(view, consumer), (name) => missingTopicReason(view, name, creatorIds)) ??
    firstReason(partitionsOf(view, consumer), (partition) => leaderReason(view, partition)) ??
    (needsGroup ? coordinatorReason(view, { name: offsetsTopic, key: group }, askedIds) : undefined)
  );
}

/** Why a consumer that has read records cannot read all of its partitions. Undefined if it can. */
export function unreadPartitionReason(view: StoredCluster, { positions }: ConsumerState): Reason | undefined {
  const blocked = positions.flatMap((position) => {
    const partition = findPartition(view, position);
    const reason = partition && leaderReason(view, partition);
    return reason ? [{ name: partitionText(position), reason }] : [];
  });
  const reason = blocked[0]?.reason;
  if (!reason) return undefined;
  const effect: Phrase = ['The consumer cannot read {0}.', nameList(blocked.map(({ name }) => name))];
  return { ...reason, text: inOneText([effect, reason.text]) };
}

/** What has kept or taken the records from a consumer that can fetch. */
export function noRecordsReason(view: StoredCluster, consumer: ConsumerState, hasEnded: boolean): Reason | undefined {
  const { subscription, positions } = consumer;
  const partitions = partitionsOf(view, consumer);
  if (partitions.length === 0) {
    if (subscription.kind !== 'partition')
      return { text: ['No topic matches the pattern.'], command: 'kafka-lab status' };
    return explained(['There is no partition {0}.', partitionText(subscription)], subscription.topic);
  }
  if (positions.length === 0) return unassignedReason(view, consumer, hasEnded);
  return (
    firstReason(partitions, (each) => heldBackReason(view, each, consumer)) ??
    firstReason(partitions, (each) => skippedReason(view, each, consumer)) ??
    firstReason(partitions, (each) => removedReason(view, each)) ??
    emptyReason(view, partitions, hasEnded)
  );
}

const describeGroup = (view: StoredCluster, group: string): Phrase =>
  suggested`kafka-consumer-groups --bootstrap-server ${suggestedServer(view)} --describe --group ${group}`;

function unassignedReason(view: StoredCluster, { group }: ConsumerState, hasEnded: boolean): Reason | undefined {
  const memberCount = shownGroups(view).find((each) => each.group === group)?.members ?? 0;
  if (memberCount > (hasEnded ? 0 : 1))
    return {
      text: ['The consumer has no partition. Its group has other members.'],
      command: describeGroup(view, group),
    };
  if (!hasEnded) return undefined;
  return explained(
    ['The consumer ended before its group had given it a partition.'],
    'group.initial.rebalance.delay.ms',
  );
}

function heldBackReason(view: StoredCluster, partition: Partition, { settings }: ConsumerState): Reason | undefined {
  const [name, log] = [partitionText(partition), leaderLog(view, partition)];
  const readableEnd = readableEndOffset(view, partition, settings.isolation, log);
  if (readableEnd < log.highWatermark)
    return explained(['An open transaction holds read_committed at offset {1} of {0}.', name, readableEnd], name);
  if (log.highWatermark >= log.endOffset) return undefined;
  const fact: Phrase = ['Records of {0} wait above the high watermark.', name];
  const cause = commitReason(view, partition);
  return explained(cause ? inOneText([fact, cause.text]) : fact, name);
}

/** The log has records, but the consumer is at its end. */
function skippedReason(view: StoredCluster, partition: Partition, consumer: ConsumerState): Reason | undefined {
  const { subscription, settings, group } = consumer;
  const [name, { startOffset, highWatermark }] = [partitionText(partition), leaderLog(view, partition)];
  const position = consumer.positions.find((each) => partitionText(each) === name);
  if (highWatermark <= startOffset || position?.offset === undefined || position.offset < highWatermark)
    return undefined;
  const { firstOffset = position.offset } = position;
  const problem = offsetProblems(view).find((each) => each.group === group && partitionText(each) === name);
  if (problem) return explained(problem.sentences[0]!, group);
  if (firstOffset >= startOffset && firstOffset < highWatermark && settings.isolation === 'read_committed')
    return ledgerReason(partition, ['read_committed skips the aborted records of {0}.', name]);
  const hasChosenOffset = subscription.kind === 'partition' && typeof subscription.offset === 'number';
  if (hasChosenOffset || firstOffset < startOffset || firstOffset > highWatermark) {
    const sentence = 'The consumer began at offset {1}, but {0} has only the offsets {2} to {3}.';
    const fact: Phrase = [sentence, name, firstOffset, startOffset, highWatermark - 1];
    const cause = firstOffset < startOffset ? deletionIn(view, partition) : lossAt(view, partition, highWatermark);
    return explained(inOneText([fact, ...cause]), name);
  }
  // A group's committed offsets override the option.
  const sentence = !/^console-consumer-\d+$/.test(group)
    ? 'the group reads only new records of {0}. To read the earlier ones, use a new group and add --from-beginning'
    : 'the consumer reads only new records of {0}. To read the earlier ones, add --from-beginning';
  return { text: inOneText([...lossAt(view, partition, highWatermark), [sentence, partition.topic]]) };
}

const ledgerReason = ({ topic }: Partition, text: Phrase): Reason => ({
  text,
  command: suggested`kafka-lab ledger ${topic}`,
});

function deletionIn(view: StoredCluster, partition: Partition): readonly Phrase[] {
  return leaderLog(view, partition).startOffset > 0 ? retentionOf(view, partition).sentences.slice(0, 1) : [];
}

function lossAt(view: StoredCluster, partition: Partition, offset: number): readonly Phrase[] {
  const loss = view.ledger.lossAt(partition, offset, -1);
  return loss
    ? [['{0} has lost its records from offset {1} on: {2}.', partitionText(partition), offset, loss.event.what]]
    : [];
}

function removedReason(view: StoredCluster, partition: Partition): Reason | undefined {
  const { startOffset, endOffset } = leaderLog(view, partition);
  if (endOffset > startOffset) return undefined;
  const [loss] = lossAt(view, partition, endOffset);
  if (loss) return ledgerReason(partition, loss);
  const [deletion] = deletionIn(view, partition);
  const name = partitionText(partition);
  return deletion ? explained(inOneText([['{0} has no records.', name], deletion]), name) : undefined;
}

/** A consumer may well wait for the first record, so that alone gets a hint only at its end. */
function emptyReason(view: StoredCluster, partitions: readonly Partition[], hasEnded: boolean): Reason | undefined {
  if (partitions.some((each) => leaderLog(view, each).endOffset > 0)) return undefined;
  const topic = view.topic(partitions[0]!.topic)!;
  const isWholeTopic = partitions.length >= view.partitionCount(topic);
  const fact: Phrase = ['{0} has no records.', isWholeTopic ? topic.name : partitionText(partitions[0]!)];
  const causes = whyNeverWritten(view, topic);
  return hasEnded || causes.length > 0 ? explained(inOneText([fact, ...causes]), topic.name) : undefined;
}

function whyNeverWritten(view: StoredCluster, topic: Topic): readonly Phrase[] {
  const [refused] = view.ledger.refusedWrites(topic);
  if (refused) return [['A write to it was refused with {0}.', refused.refusal.error]];
  if ([...view.past.recordsOfTopic(topic.name)].some(({ record }) => record.type === 'RemoveTopicRecord'))
    return [['An earlier topic of this name was deleted.']];
  if (automaticCreation(view, topic).length === 0) return [];
  return [['A client has created it by asking for this name.'], ...similarTopic(view, topic.name)];
}
