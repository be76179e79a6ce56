import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../base/text/phrase';
import { findPartition } from '../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { explainCommand } from '../../../common/command/hints/suggestedCommand';
import { shownGroups } from '../../../common/findings/groups';
import { internalTopicTraps, trapText } from '../../../common/findings/internalTopics';
import { offsetProblems } from '../../../common/findings/offsetProblems';
import { staleLeaders, staleLeaderTexts } from '../../../common/findings/staleLeaders';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { failedStartText, lastStartIfFailed } from '../diagnosis/failedStarts';
import { pendingNotes } from '../diagnosis/pendingNotes';
import { nodeSymptoms, usablePartitions } from '../diagnosis/symptoms';
import { idleWatermarkNotes, lossNotes, openTransactionNotes } from '../partition/partitionNotes';
import { slowBrokerNotes } from './broker';

const maxOfOneKind = 3;

/** The problems of the cluster that these diagnoses do not name. */
export function clusterNotes(view: StoredCluster, diagnoses: readonly Diagnosis[]): readonly Phrase[] {
  const failedStart = lastStartIfFailed(view);
  const partitions = usablePartitions(view);
  const kinds: readonly (readonly Phrase[])[] = [
    pendingNotes(view, diagnoses),
    failedStart ? [failedStartText(view, failedStart)] : [],
    otherNodes(view, diagnoses),
    slowBrokerNotes(view),
    staleLeaderTexts(staleLeaders(view, partitions)).map((text) => ['{0}.', text]),
    clusterLosses(view),
    view.hasNoLogs() ? [] : partitions.flatMap((each) => idleWatermarkNotes(view, each)),
    otherGroups(view, diagnoses),
    grownTopics(view),
    view.transactions().length > 0 ? partitions.flatMap((each) => openTransactionNotes(view, each)) : [],
  ];
  return kinds.flatMap(firstFew);
}

export function clusterLosses(view: StoredCluster): readonly Phrase[] {
  const topics = view.ledger.lostCounts().size > 0 ? view.topics().filter(({ name }) => !isInternalTopic(name)) : [];
  return topics.flatMap((topic) => lossNotes(view, view.partitions(topic)));
}

function firstFew(notes: readonly Phrase[]): readonly Phrase[] {
  const more = notes.length - maxOfOneKind;
  return more > 0 ? [...notes.slice(0, maxOfOneKind), ['... and {0} more of this kind', more]] : notes;
}

function otherNodes(view: StoredCluster, diagnoses: readonly Diagnosis[]): readonly Phrase[] {
  // Without a controller, running brokers are absent too.
  const lacksController = !view.controller.isAvailable(view);
  // The drawing of the first partition shows the state of its brokers.
  const drawn = parsePartitionName(diagnoses[0]?.subject ?? '');
  const drawnIds = (drawn && findPartition(view, drawn)?.replicas) ?? [];
  const namedIds = [
    ...drawnIds.filter((id) => view.node(id)?.process !== 'running'),
    ...diagnoses.flatMap(({ causes }) => causes).flatMap(({ nodes }) => nodes),
  ];
  return nodeSymptoms(view)
    .filter(({ kind, subject }) => !diagnoses.some((each) => each.kind === kind && each.subject === subject))
    .filter(
      ({ broker }) => !namedIds.includes(broker!) && !(lacksController && view.node(broker!)!.process === 'running'),
    )
    .flatMap(({ factsIn }) => factsIn(view));
}

function otherGroups(view: StoredCluster, diagnoses: readonly Diagnosis[]): readonly Phrase[] {
  const named = diagnoses.find(({ kind }) => kind === 'group-offset')?.subject;
  return offsetProblems(view)
    .filter(({ group }) => group !== named)
    .map(({ group, sentences }) => ['{0} See: {1}', sentences[0]!, explainCommand(group)]);
}

function grownTopics(view: StoredCluster): readonly Phrase[] {
  const hasVanishedGroup = shownGroups(view).some(({ hasVanished }) => hasVanished);
  return [...internalTopicTraps(view, hasVanishedGroup)].filter(({ kind }) => kind === 'grown').map(trapText);
}
