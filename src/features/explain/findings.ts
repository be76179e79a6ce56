import { parsePartitionName, partitionText } from '../../base/protocol/topicPartition';
import { countPhrase, english, type Phrase } from '../../base/text/phrase';
import { timeText } from '../../base/text/timeText';
import { effectiveMinIsr, hasActiveLeader } from '../../sim/log/replication';
import { lagTimers } from '../../sim/model/causes';
import { noLeader, type Partition } from '../../sim/model/cluster';
import { findPartition } from '../../sim/model/findPartition';
import type { StoredCluster } from '../../sim/model/storedCluster';
import { isInternalTopic, offsetsTopic } from '../../sim/model/topicNames';
import { brokersPhrase } from '../../sim/story/basicEvents';
import { causePhrase } from '../../sim/story/causeText';
import { hangingFollowers } from '../command/obstacles';
import { suggestedServer } from '../command/suggestedServer';
import { moveEffects } from '../overview/effects';
import { storedGroups } from '../overview/groups';
import { refusesCommits } from '../overview/internalTopics';
import { causesOf } from './causes';
import { automaticCreation } from './topicOrigin';

/** What the state of this cluster says about an error. */
export interface Finding {
  readonly sentences: readonly Phrase[];
  /** The command that shows more. */
  readonly command: string;
}

const finders = {
  'existing-topic': existingTopic,
  'blocked-write': blockedWrite,
  'refused-commit': refusedCommit,
  'waiting-move': waitingMove,
};

/** The values of `finds` in errors.yaml and logs.yaml. */
export type Finder = keyof typeof finders;

/** Undefined if the cluster shows no cause. The line may come from another cluster. */
export function findingFor(view: StoredCluster, finder: Finder, line: string): Finding | undefined {
  return finders[finder](view, line);
}

function existingTopic(view: StoredCluster, line: string): Finding | undefined {
  const topic = view.topic(/Topic '([\w.-]+)' already exists/.exec(line)?.[1] ?? '');
  if (!topic) return undefined;
  const origin = automaticCreation(view, topic);
  const count = countPhrase(view.partitionCount(topic), 'partition');
  const size: Phrase = ['Topic {0} has {1}. With --if-not-exists, it would stay as it is.', topic.name, count];
  return {
    sentences: [...origin, size],
    command: `kafka-topics --bootstrap-server ${suggestedServer(view)} --describe --topic ${topic.name}`,
  };
}

function blockedWrite(view: StoredCluster, line: string): Finding | undefined {
  const name = parsePartitionName(/(?:record\(s\) for|topic-partition) ([\w.-]{1,249}-\d+)/.exec(line)?.[1] ?? '');
  const partition = name && findPartition(view, name);
  const sentences = partition ? whyWritesWait(view, partition) : [];
  return name && sentences.length > 0 ? { sentences, command: `kafka-lab explain ${partitionText(name)}` } : undefined;
}

/** Why writes with acks=all fail or wait, or have done so until a follower left the ISR. */
export function whyWritesWait(view: StoredCluster, partition: Partition): readonly Phrase[] {
  const { leader, isr } = partition;
  const name = partitionText(partition);
  if (leader === noLeader) return [['{0} has no leader.', name], ...keyedWrites(view, partition)];
  if (!hasActiveLeader(view, partition)) return [['Broker {0} leads {1}, but does not answer.', leader, name]];
  const hanging = hangingFollowers(view, partition);
  if (isr.length < effectiveMinIsr(view, partition))
    return [['The leader refuses acks=all: {0}.', smallIsr(view, partition)], ...formerlyHanging(view, partition)];
  if (hanging.length === 0) return formerlyHanging(view, partition);
  return [['Writes to {0} with acks=all wait. Still in the ISR, but not fetching: {1}.', name, brokersPhrase(hanging)]];
}

/** The timers that remove a follower for which the leader has waited. */
const timeouts: readonly string[] = [...lagTimers, 'session-expired'];

/** A follower has often left the ISR by the time that a user asks about the error. */
function formerlyHanging(view: StoredCluster, partition: Partition): readonly Phrase[] {
  return causesOf(view, partition, english).explanations.flatMap(({ outOfSyncId: id, chain: [removal] }): Phrase[] => {
    if (id === undefined || removal?.kind !== 'isr') return [];
    const { cause, timeMs } = removal;
    if (cause.kind !== 'due' || !timeouts.includes(cause.rule)) return [];
    return [
      [
        'Until {0}, writes with acks=all had to wait for broker {1}. Then it left the ISR, {2}.',
        timeText(timeMs),
        id,
        causePhrase(cause),
      ],
    ];
  });
}

/** Why only some records fail while a partition has no leader. Empty if no other partition accepts them. */
export function keyedWrites(view: StoredCluster, partition: Partition): readonly Phrase[] {
  if (partition.leader !== noLeader || isInternalTopic(partition.topic)) return [];
  if (!view.partitions(view.topic(partition.topic)!).some((each) => hasActiveLeader(view, each))) return [];
  return [
    [
      'Records whose key belongs to {0} fail. Records without a key go to the partitions that have a leader.',
      partitionText(partition),
    ],
  ];
}

function waitingMove(view: StoredCluster, line: string): Finding | undefined {
  const name = parsePartitionName(/partition ([\w.-]{1,249}-\d+)/.exec(line)?.[1] ?? '');
  const partition = name && findPartition(view, name);
  const [effect] = partition ? moveEffects(view, partition) : [];
  return effect && { sentences: [effect.text], command: `kafka-lab explain ${effect.names[0]}` };
}

function refusedCommit(view: StoredCluster, line: string): Finding | undefined {
  const topic = view.topic(offsetsTopic);
  if (!topic || /transaction/i.test(line)) return undefined;
  const id = /groupId=([^\],]+)/.exec(line)?.[1];
  const places =
    id === undefined
      ? view.partitions(topic)
      : storedGroups(view).flatMap(({ group, partition }) => (group.id === id ? partition : []));
  const partition = places.find((each) => refusesCommits(view, each));
  if (!partition) return undefined;
  return { sentences: [whyCommitsFail(view, partition)], command: `kafka-lab explain ${partitionText(partition)}` };
}

/** @param partition a partition of the offsets topic whose ISR is too small */
function whyCommitsFail(view: StoredCluster, partition: Partition): Phrase {
  return ['The coordinator runs, but cannot store commits: {0}.', smallIsr(view, partition)];
}

function smallIsr(view: StoredCluster, partition: Partition): Phrase {
  return [
    'the ISR of {0} has {1}, but min.insync.replicas requires {2}',
    partitionText(partition),
    countPhrase(partition.isr.length, 'broker'),
    effectiveMinIsr(view, partition),
  ];
}
