import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { timeText } from '../../../../base/text/timeText';
import { noLeader } from '../../../../sim/model/cluster';
import type { FactKind } from '../../../../sim/model/knowledge';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { copyTexts } from '../../../../sim/story/knowledgeText';
import { impossibleTopicText } from '../../../views/status/internalTopics';
import { reassignmentText } from '../../../views/status/reassignments';
import { staleLeaderTexts } from '../../../views/status/staleLeaders';
import { deletionText } from '../cluster/topicOrigin';
import type { Explanation } from '../diagnosis/causes';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { printCauses, printDiagnoses, printDiagnosis, printRepairs, printSummary } from '../diagnosis/diagnosisPage';
import { horizonText } from '../diagnosis/horizon';
import type { ExplainPrinter } from '../printer';
import { electionCause, lossText, type NextLeader } from './newLeader';
import type { DiskStatus, OfflineStatus, PartitionAnswer, PreferredReplica } from './partition';

/** The number of spaces before the lines under a heading. */
const indent = 2;

export function printPartition(printer: ExplainPrinter, answer: PartitionAnswer): void {
  const { partition, explanations, preferred, offline } = answer;
  const { topic, leader, replicas, isr, elr, leaderEpoch } = partition;
  const diagnosisOf = (...kinds: readonly Diagnosis['kind'][]) =>
    answer.diagnoses.filter(({ kind }) => kinds.includes(kind));
  printer.printHeading([
    elr.length > 0
      ? '{0}: leader {1}, replicas {2}, ISR {3}, ELR {5}, leader epoch {4}'
      : '{0}: leader {1}, replicas {2}, ISR {3}, leader epoch {4}',
    `${topic}-${partition.partition}`,
    leader === noLeader ? ['none'] : leader,
    replicas.join(),
    isr.length > 0 ? isr.join() : ['none'],
    leaderEpoch,
    elr.join(),
  ]);
  for (const text of staleLeaderTexts(answer.staleLeaders ?? [])) printer.printHeading(['{0}.', text]);
  for (const { about: fact, chain: causingEvents } of mergeByEvent(explanations)) {
    printer.printHeading(['{0}:', fact]);
    for (const event of causingEvents) printer.printEvent(event);
    if (answer.copy && causingEvents.length === 0)
      printer.printText(['This was so when the real cluster was copied. The copy does not know why.'], indent);
  }
  for (const { text } of answer.effects) printer.printText(text);
  if (!offline && answer.writes.outcome === 'deleting') printer.printText(deletionText(topic));
  for (const note of answer.notes) printer.printText(note);
  if (answer.reassignment) {
    printer.printHeading(reassignmentText(answer.reassignment));
    for (const reason of answer.reassignment.because) printer.printText(['{0}.', reason], indent);
    for (const each of diagnosisOf('waiting-move')) printDiagnosis(printer, each, answer.reassignment.because);
  }
  for (const each of diagnosisOf('small-isr')) {
    printer.printHeading(['Why the ISR is not full:']);
    printDiagnoses(printer, [each]);
  }
  if (offline) {
    printer.printHeading(offlineHeading(answer));
    if (answer.writes.outcome === 'deleting') printer.printText(deletionText(topic), indent);
    // The lines below name this cause, which no trial can remove.
    const hasOwnCause = leader === noLeader && removedFromReplicas(partition).length > 0;
    for (const each of diagnosisOf('no-leader')) if (each.causes.length > 0 || !hasOwnCause) printCauses(printer, each);
    if (answer.writes.outcome !== 'deleting')
      for (const line of offlineLines(answer, offline)) printer.printText(line, indent);
  }
  if (preferred) {
    printer.printHeading(['Broker {0} is the preferred leader, but broker {1} leads:', preferred.broker, leader]);
    for (const line of preferredLines(answer, preferred)) printer.printText(line, indent);
    const { could: canLead, election: electionCommand } = preferred;
    if (canLead && preferred.hasController && !preferred.doesElectionFail)
      printer.printCommands([shellText(electionCommand)], indent);
  }
  for (const each of diagnosisOf('no-leader')) printRepairs(printer, each, 0);
  for (const line of [...answer.unreachable, ...answer.linkWarnings]) printer.printText(line);
  printer.printHeading([answer.unreachable.length > 0 && !offline ? 'Writes that arrive at the leader:' : 'Writes:']);
  for (const line of writesLines(answer)) printer.printText(line, indent);
  for (const each of diagnosisOf('no-writes', 'deletion')) printDiagnosis(printer, each);
  printDisks(printer, answer);
  if (answer.retention.isNotable) {
    printer.printHeading(['Retention:']);
    for (const sentence of answer.retention.sentences) printer.printText(sentence, indent);
  }
  for (const { text } of answer.risks) printer.printText(['Risk: {0}', text]);
  if (answer.impossibleTopic) printer.printText(impossibleTopicText(answer.impossibleTopic));
  if (answer.copy) for (const line of copyTexts(answer.copy)) printer.printText(line);
  printSummary(printer, answer.diagnoses);
}

function offlineHeading({ partition: { leader }, writes }: PartitionAnswer): Phrase {
  if (leader === noLeader) return ['Why it has no leader:'];
  return writes.outcome === 'old-epoch'
    ? ['Broker {0} is the leader, but has missed the new leader epoch:', leader]
    : ['Broker {0} is still listed as the leader, but does not answer:', leader];
}

/** A copy does not know what the disks of the real cluster have. */
function printDisks(printer: ExplainPrinter, { disks, copy, offline }: PartitionAnswer): void {
  if (copy || (disks.every(({ endOffset }) => endOffset === 0) && offline?.mayLead.length !== 0)) return;
  printer.printHeading(['Disks:']);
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

function* offlineLines(answer: PartitionAnswer, offline: OfflineStatus): Iterable<Phrase> {
  const { partition, next } = answer;
  const { outside: aliveOutOfSync, uncleanElection, hasController } = offline;
  if (partition.leader !== noLeader) {
    yield whyStillListed(answer, offline);
    if (next) yield* nextLeaderTexts(next, answer);
    else if (next === null) yield ['No other broker takes over automatically.'];
    return;
  }
  if (!hasController) yield noControllerText(answer);
  yield* lastIsrLines(answer, offline);
  const removed = removedFromReplicas(partition);
  if (removed.length > 0)
    yield [
      'A cancelled reassignment has removed the replica of {0}. While that broker runs, every election fails.',
      brokersPhrase(removed),
    ];
  else if (aliveOutOfSync.length > 0 && hasController) {
    const { value, isTopics: isSetForTopic } = uncleanElection;
    yield [
      'Alive, but not in sync: {0}. {1}',
      brokersPhrase(aliveOutOfSync),
      [
        value === 'true'
          ? 'The controller may elect it, because of {0} ({1}).'
          : 'The controller does not elect it, because of {0} ({1}).',
        `unclean.leader.election.enable=${value}`,
        configSourceText(isSetForTopic, answer, 'uncleanElection'),
      ],
    ];
  }
  if (next) yield* nextLeaderTexts(next, answer);
  else if (next === null) yield ['The partition stays offline until you act.'];
}

/** The brokers that are in the ISR, although a cancelled reassignment has removed their replicas. */
function removedFromReplicas({ isr, replicas }: PartitionAnswer['partition']): readonly number[] {
  return isr.filter((id) => !replicas.includes(id));
}

function* lastIsrLines({ partition, copy }: PartitionAnswer, { lastInIsr, mayLead }: OfflineStatus): Iterable<Phrase> {
  if (lastInIsr.length === 0 && !copy) return yield ['It has never had a leader, so it has no records.'];
  yield lastInIsr.length > 0
    ? ['Last in the ISR: {0}.', brokersPhrase(lastInIsr)]
    : ['The copy does not know which broker was last in the ISR.'];
  if (copy) yield ['The copy does not know which records the real disks have.'];
  else if (mayLead.length === 0) yield ['No disk has all committed records, so every leader lacks some.'];
  else if (mayLead.length === partition.replicas.length) yield ['Every replica has all committed records.'];
  else yield ['Only {0} can lead without losing committed records.', brokersPhrase(mayLead)];
}

/** Why the controller has not replaced a leader that does not answer. */
function whyStillListed(
  answer: PartitionAnswer,
  { isUninformed, isSessionExpiring, hasController }: OfflineStatus,
): Phrase {
  if (isUninformed) return ["It does not get the controller's decisions, so its metadata is old or empty."];
  if (isSessionExpiring) return ['The cluster has not noticed yet, because the session of the broker has not expired.'];
  if (!hasController) return noControllerText(answer);
  return ['The controller has not learned that this replica is unavailable.'];
}

function* preferredLines(
  answer: PartitionAnswer,
  { could: canLead, hasController, because: reasonsOutsideIsr, doesElectionFail, lookedUntilMs }: PreferredReplica,
): Iterable<Phrase> {
  const { next, preferred } = answer;
  yield* preferred?.obstacles ?? [];
  if (!canLead) for (const why of reasonsOutsideIsr) yield ['{0}.', ['{0}, so a clean election cannot choose it', why]];
  if (next) yield ['It automatically becomes the leader at {0}, {1}.', timeText(next.atMs), electionCause(next)];
  else if (lookedUntilMs) yield horizonText(lookedUntilMs);
  else if (next === null) yield ['If nothing changes, it will not become the leader.'];
  if (!hasController) yield noControllerText(answer);
  else if (doesElectionFail) yield ['It is in sync, but a preferred election has failed on a copy of this cluster.'];
  else if (canLead) yield ['It is in sync. This command makes it the leader now:'];
}

function noControllerText({ copy, effects }: PartitionAnswer): Phrase {
  if (effects.some(({ kind }) => kind === 'no-zookeeper'))
    return ['No controller can elect leaders without ZooKeeper.'];
  return copy && copy.facts.activeController !== 'read'
    ? ['It is unknown whether the real cluster has an active controller. The copy has none, so it elects no leader.']
    : ['No controller is active, and only a controller can elect leaders.'];
}

function* nextLeaderTexts(next: NextLeader, { partition }: PartitionAnswer): Iterable<Phrase> {
  const { leader, atMs, lost } = next;
  yield leader === partition.leader
    ? ['Broker {0} answers again at {1}.', leader, timeText(atMs)]
    : ['Broker {0} automatically becomes the leader at {1}, {2}.', leader, timeText(atMs), electionCause(next)];
  if (lost.length > 0) yield lossText(lost, partition.topic);
}

function* writesLines(answer: PartitionAnswer): Iterable<Phrase> {
  const { isr, replicas } = answer.partition;
  const { writes } = answer;
  const { outcome, minIsr, isTopics: isSetForTopic, waitFor } = writes;
  const refusesAcksAll = outcome === 'refused';
  if (outcome === 'no-leader' || outcome === 'deleting') {
    yield outcome === 'deleting'
      ? ['They fail, and the deletion has not ended.']
      : ['Producers wait for a leader. They fail if none answers in time.'];
    return;
  }
  if (outcome === 'old-epoch')
    return yield ['The leader can still take writes in its old epoch. A follower in the new epoch does not copy them.'];
  if (writes.areRefused)
    return yield ['The leader of {0} refuses every record as too large.', partitionText(answer.partition)];
  if (outcome !== 'succeeds' && !refusesAcksAll) {
    yield ['Writes with acks=all wait. Still in the ISR, but not keeping up: {0}.', brokersPhrase(waitFor)];
    if (waitFor.some((id) => !isr.includes(id)))
      yield ['That is the ISR which the leader knows. It has not learned of the smaller one.'];
    const required = countPhrase(Math.min(minIsr, replicas.length), 'broker');
    if (writes.canChangeIsr && outcome === 'times-out')
      yield ['On a copy of this cluster, such a write was not confirmed in time.'];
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
  if (minIsr > replicas.length && (!refusesAcksAll || writes.isHighWatermarkHeld))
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
  if (copy) return [isSetForTopic || copy.facts[fact] === 'read' ? 'the value in this copy' : 'assumed, not read'];
  if (isSetForTopic) return ['set for the topic'];
  return [fact === 'uncleanElection' ? "the controller's value" : "the brokers' value"];
}
