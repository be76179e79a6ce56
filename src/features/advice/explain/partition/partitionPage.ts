import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, type Phrase, phraseKey } from '../../../../base/text/phrase';
import { noLeader } from '../../../../sim/model/cluster';
import type { FactKind } from '../../../../sim/model/knowledge';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { copyTexts } from '../../../../sim/story/knowledgeText';
import { explainCommand } from '../../../common/command/hints/suggestedCommand';
import { stopsDecisions } from '../../../common/findings/effects';
import { impossibleTopicText } from '../../../common/findings/internalTopics';
import { staleLeaderTexts } from '../../../common/findings/staleLeaders';
import { scopeOfPartition } from '../../../views/description/description';
import { noChange } from '../../../views/description/forecast';
import { descriptionOf } from '../../../views/description/headline';
import { effectSentence } from '../../../views/description/wording';
import { type Answer, printAnswer } from '../answerPage';
import type { DisplacedLeaders } from '../cluster/displacedLeaders';
import { deletionText } from '../cluster/topicOrigin';
import type { Explanation } from '../diagnosis/causes';
import { lacksController } from '../diagnosis/diagnosis';
import { keyedWrites } from '../diagnosis/symptoms';
import type { Outlook } from '../outlook';
import type { ExplainPrinter } from '../printer';
import { leaderReasonBlock } from './leaderReason';
import type { DiskStatus, OfflineStatus, PartitionAnswer } from './partition';
import { lossNotes } from './partitionNotes';

/** The number of spaces before the lines under a heading. */
const indent = 2;

interface PageOptions {
  /** The history, the writes and the disks follow the answer. */
  readonly isWhole: boolean;
  readonly displaced?: DisplacedLeaders | undefined;
  readonly outlook?: Outlook;
}

export function printPartition(
  printer: ExplainPrinter,
  view: StoredCluster,
  answer: PartitionAnswer,
  { isWhole, displaced, outlook = noChange }: PageOptions,
): void {
  const { partition, diagnoses } = answer;
  const name = partitionText(partition);
  const page: Answer = {
    diagnoses,
    description: descriptionOf(view, outlook, scopeOfPartition(partition)),
    calmPartition: partition,
    leaderReason: leaderReasonBlock(view, partition),
    startLosses: outlook.startLosses,
    notes: notesOf(view, answer, isWhole),
    losses: lossNotes(view, [partition]),
    displaced,
    more: ['History, disks and other fixes: {0}', explainCommand(name, '--all')],
  };
  printAnswer(printer, view, page, isWhole);
  if (isWhole) printDetails(printer, answer);
}

/** What the worst diagnosis does not say. */
function notesOf(view: StoredCluster, answer: PartitionAnswer, isWhole: boolean): readonly Phrase[] {
  const { diagnoses, effects, retention, impossibleTopic, copy } = answer;
  const isControllerNamed = lacksController(diagnoses);
  const keyed = keyedWrites(view, answer.partition).map(phraseKey);
  return [
    ...staleLeaderTexts(answer.staleLeaders ?? []).map((text): Phrase => ['{0}.', text]),
    ...(isWhole ? [] : diagnoses.slice(1).flatMap(({ sentences }) => sentences)),
    ...effects.filter(({ kind }) => !isControllerNamed || !stopsDecisions(kind)).map(({ text }) => text),
    ...answer.notes.filter((note) => !keyed.includes(phraseKey(note))),
    ...(isWhole || diagnoses.length === 0 ? [...answer.unreachable, ...answer.linkWarnings] : []),
    ...(retention.isNotable ? retention.sentences : []),
    ...answer.risks.map(({ text }): Phrase => ['Risk: {0}', text]),
    // A stopped broker is the usual reason, and the diagnosis has named it.
    ...(impossibleTopic && (isWhole || diagnoses.length === 0) ? [impossibleTopicText(impossibleTopic)] : []),
    ...(copy ? copyTexts(copy) : []),
  ];
}

function printDetails(printer: ExplainPrinter, answer: PartitionAnswer): void {
  const { partition, explanations, offline } = answer;
  const { leader, replicas, isr, elr, leaderEpoch } = partition;
  printer.beginBlock([
    elr.length > 0
      ? '{0}: leader {1}, replicas {2}, ISR {3}, ELR {5}, leader epoch {4}'
      : '{0}: leader {1}, replicas {2}, ISR {3}, leader epoch {4}',
    partitionText(partition),
    leader === noLeader ? ['none'] : leader,
    replicas.join(),
    isr.length > 0 ? isr.join() : ['none'],
    leaderEpoch,
    elr.join(),
  ]);
  for (const { about: fact, chain: causingEvents } of mergeByEvent(explanations)) {
    printer.printHeading(['{0}:', fact]);
    for (const event of causingEvents) printer.printEvent(event);
    if (answer.copy && causingEvents.length === 0)
      printer.printText(['This was so when the real cluster was imported. The reason is unknown.'], indent);
  }
  if (offline && leader === noLeader && answer.writes.outcome !== 'deleting') {
    printer.beginBlock(['Who can lead:']);
    for (const line of candidateLines(answer, offline)) printer.printText(line, indent);
  }
  if (!offline || answer.writes.outcome === 'old-epoch') {
    printer.beginBlock([answer.unreachable.length > 0 && !offline ? 'Writes that arrive at the leader:' : 'Writes:']);
    for (const line of writesLines(answer)) printer.printText(line, indent);
  }
  printDisks(printer, answer);
}

/** A copy does not know what the disks of the real cluster have. */
function printDisks(printer: ExplainPrinter, { disks, copy, offline }: PartitionAnswer): void {
  if (copy || (disks.every(({ endOffset }) => endOffset === 0) && offline?.mayLead.length !== 0)) return;
  printer.beginBlock(['Disks:']);
  // Replicas in the same state share a line.
  const stateOf = ({ endOffset, diskEndOffset }: DiskStatus) => `${diskEndOffset} ${endOffset}`;
  for (const state of new Set(disks.map(stateOf))) {
    const alike = disks.filter((disk) => stateOf(disk) === state);
    const { endOffset, diskEndOffset } = alike[0]!;
    const brokers = brokersPhrase(alike.map(({ broker }) => broker));
    if (endOffset === 0) printer.printText(['On {0}, the disk has no record of this partition.', brokers], indent);
    else
      printer.printText(
        diskEndOffset === endOffset
          ? ['On {0}, the log ends at offset {1}, and all of it is on the disk.', brokers, endOffset]
          : [
              'On {0}, the log ends at offset {1}, and the disk at {2}. A power failure would remove {3} there.',
              brokers,
              endOffset,
              diskEndOffset,
              countPhrase(endOffset - diskEndOffset, 'record'),
            ],
        indent,
      );
  }
}

/** Joins the facts (`about`) that the same event (`chain[0]`) made true, so that the event is printed once. */
function mergeByEvent(explanations: readonly Explanation[]): Iterable<Explanation> {
  const byEvent = new Map<number | undefined, Explanation>();
  for (const { about, chain } of explanations) {
    const known = byEvent.get(chain[0]?.offset);
    byEvent.set(chain[0]?.offset, { about: known ? ['{0}. {1}', known.about, about] : about, chain });
  }
  return byEvent.values();
}

function* candidateLines(answer: PartitionAnswer, offline: OfflineStatus): Iterable<Phrase> {
  const { outside, uncleanElection, hasController } = offline;
  yield* lastIsrLines(answer, offline);
  if (outside.length === 0 || !hasController) return;
  const { value, isTopics: isSetForTopic } = uncleanElection;
  yield [
    'Alive, but not in sync: {0}. {1}',
    brokersPhrase(outside),
    [
      value === 'true'
        ? 'The controller may elect it, because of {0} ({1}).'
        : 'The controller does not elect it, because of {0} ({1}).',
      `unclean.leader.election.enable=${value}`,
      configSourceText(isSetForTopic, answer, 'uncleanElection'),
    ],
  ];
}

function* lastIsrLines({ partition, copy }: PartitionAnswer, { lastInIsr, mayLead }: OfflineStatus): Iterable<Phrase> {
  if (lastInIsr.length === 0 && !copy) return yield ['It has never had a leader, so it has no records.'];
  yield lastInIsr.length > 0
    ? ['Last in the ISR: {0}.', brokersPhrase(lastInIsr)]
    : ['An imported cluster does not know which broker was last in the ISR.'];
  if (copy) yield ['An imported cluster does not know which records the real disks have.'];
  else if (mayLead.length === 0) yield ['No disk has all committed records, so every leader lacks some.'];
  else if (mayLead.length === partition.replicas.length) yield ['Every replica has all committed records.'];
  else yield ['Only {0} can lead without losing committed records.', brokersPhrase(mayLead)];
}

function* writesLines(answer: PartitionAnswer): Iterable<Phrase> {
  const { isr, replicas } = answer.partition;
  const { writes } = answer;
  const { outcome, minIsr, isTopics: isSetForTopic, waitFor } = writes;
  const refusesAcksAll = outcome === 'refused';
  if (outcome === 'deleting') return yield deletionText(answer.partition.topic);
  if (outcome === 'old-epoch')
    return yield ['The leader can still take writes in its old epoch. A follower in the new epoch does not copy them.'];
  if (writes.areRefused) return yield effectSentence('too-large', partitionText(answer.partition));
  if (outcome !== 'succeeds' && !refusesAcksAll) {
    yield ['Writes with acks=all wait. Still in the ISR, but not keeping up: {0}.', brokersPhrase(waitFor)];
    if (waitFor.some((id) => !isr.includes(id)))
      yield ['That is the ISR which the leader knows. It has not learned of the smaller one.'];
    const required = countPhrase(Math.min(minIsr, replicas.length), 'broker');
    if (writes.canChangeIsr && outcome === 'times-out') yield ['In a dry run, such a write was not confirmed in time.'];
    else if (outcome === 'times-out')
      yield ['The ISR cannot shrink while the leader reaches no active controller. Until then these writes time out.'];
    else if (outcome === 'may-time-out')
      yield ['The ISR cannot shrink while the leader reaches no active controller. These writes may time out.'];
    else if (outcome === 'fails-later')
      yield ['They fail when the ISR has fewer than {0}, because min.insync.replicas is {1}.', required, minIsr];
    else
      yield [
        'They succeed when each such follower has the record or has left the ISR. Writes with acks=1 do not wait.',
      ];
    return;
  }
  yield [
    refusesAcksAll
      ? 'The leader refuses acks=all (NOT_ENOUGH_REPLICAS): the ISR size is {0}, but min.insync.replicas is {1} ({2}).'
      : 'They succeed, even with acks=all: the ISR size is {0}, and min.insync.replicas is {1} ({2}).',
    isr.length,
    minIsr,
    configSourceText(isSetForTopic, answer, 'minIsr'),
  ];
  if (isIsrTooSmall(replicas, minIsr) && (!refusesAcksAll || writes.isHighWatermarkHeld))
    yield [
      'The replication factor is {0}, and this release never requires more in-sync replicas than that.',
      replicas.length,
    ];
  if (writes.isHighWatermarkHeld)
    yield ['Consumers see no new record until the ISR is large enough, even if it was written with acks=1.'];
  if (refusesAcksAll && !writes.canChangeIsr)
    yield ['The ISR cannot grow while the leader reaches no active controller.'];
}

function configSourceText(isSetForTopic: boolean, { copy }: PartitionAnswer, fact: FactKind): Phrase {
  // A copy stores a value that the topic inherits in the topic itself, if the brokers' settings are unknown.
  if (copy)
    return [isSetForTopic || copy.facts[fact] === 'read' ? 'the value in this imported cluster' : 'assumed, not read'];
  if (isSetForTopic) return ['set for the topic'];
  return [fact === 'uncleanElection' ? "the controller's value" : "the brokers' value"];
}
