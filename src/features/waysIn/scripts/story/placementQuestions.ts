import type { Phrase } from '../../../../base/text/phrase';
import { noLeader } from '../../../../sim/model/cluster';
import { uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import { isBroker } from '../../../../sim/model/liveness';
import { firstNameOf, hasNewIsr, hasNewLeader, type PartitionGroup } from '../../../views/changes/partitionChanges';
import { idsText, maxNamed, type Span } from './change';
import { timerFacts, troubleFacts } from './facts';
import { countChoices, maxNumberedChoices, type Question, weights } from './question';

interface Cause {
  /** A command has asked for the election. */
  readonly isElection: boolean | undefined;
}

/** The questions about the leader and the ISR of a group's first partition. */
export function placementQuestions(span: Span, group: PartitionGroup, cause: Cause): readonly Question[] {
  const { before, after } = group;
  const name = firstNameOf([group]);
  const facts = factsOf(span, group, cause);
  const questions: Question[] = [];
  if (hasNewLeader(group) || after.hasNoLeader) {
    const staysOffline = before.hasNoLeader && after.hasNoLeader;
    const weight = staysOffline ? weights.surprising : weights.usual;
    const text: Phrase = ['Which broker leads {0} then?', name];
    questions.push({ kind: 'leader', weight, facts, text, ...leaderChoices(span, group) });
  }
  if (!hasNewIsr(group) || after.hasNoLeader || before.hasNoLeader) return questions;
  const common = { kind: 'isr', weight: weights.usual, facts } as const;
  if (before.isr.length === after.isr.length) {
    const choices = [idsText(before.isr), idsText(after.isr)];
    return [
      ...questions,
      { ...common, text: ['Which brokers are in the ISR of {0} then?', name], choices, rightIndex: 1 },
    ];
  }
  const text: Phrase = ['How many replicas of {0} are in the ISR then?', name];
  return [
    ...questions,
    { ...common, text, ...countChoices(after.isr.length, { lowest: 1, highest: after.replicas.length }) },
  ];
}

function factsOf(span: Span, group: PartitionGroup, { isElection }: Cause): readonly Phrase[] {
  const { before, after, topic } = group;
  const name = firstNameOf([group]);
  const facts: Phrase[] = [['The partition {0} has the replicas {1}.', name, before.replicas.join()]];
  if (!before.hasNoLeader) facts.push(['Broker {0} leads, and the ISR is {1}.', before.leader, idsText(before.isr)]);
  else if (before.isr.length > 0) facts.push(['It has no leader, and the ISR is {0}.', idsText(before.isr)]);
  else facts.push(['It has no leader, and the ISR is empty.']);
  const isBeyondIsr = after.hasNoLeader || !before.isr.includes(after.leader);
  const elr = span.before.details.partitions.get(name)?.elr ?? [];
  if (isBeyondIsr && elr.length > 0) facts.push(['The ELR (eligible leader replicas) is {0}.', idsText(elr)]);
  facts.push(...troubleFacts(span, before.replicas));
  const hasCandidate = after.replicas.some((id) => span.view.node(id)?.process === 'running');
  if (isBeyondIsr && hasCandidate && !isElection)
    facts.push([
      'The setting {0} is {1}.',
      'unclean.leader.election.enable',
      `${uncleanElectionEnabled(span.view, topic)}`,
    ]);
  return [...facts, ...timerFacts(span)];
}

/** Kafka may still list a leader that is dead. Both that broker and "none" are true then, so only one is a choice. */
function leaderChoices(
  { view }: Span,
  group: PartitionGroup,
): Pick<Question, 'choices' | 'rightIndex' | 'hasFixedOrder'> {
  const { topic, numbers, before, after } = group;
  const listed = view.partition(view.topic(topic)!, numbers[0]!)!.leader;
  const brokerIds = view
    .nodes()
    .filter(isBroker)
    .map(({ id }) => id);
  const highest = Math.max(...after.replicas, Math.min(maxNamed, brokerIds.length));
  const isNumbered = highest <= maxNumberedChoices && after.replicas.every((id) => id > 0);
  const ids = isNumbered
    ? Array.from({ length: highest }, (_, at) => at + 1)
    : [...new Set([after.leader, before.leader, ...after.replicas, ...brokerIds])]
        .filter((id) => id !== noLeader)
        .slice(0, maxNamed)
        .sort((one, other) => one - other);
  const offered = ids.map((id) => (after.hasNoLeader && id === listed ? noLeader : id));
  const mayBeNone = after.hasNoLeader || view.node(after.leader)?.process === 'running';
  if (mayBeNone && !offered.includes(noLeader)) offered.push(noLeader);
  return {
    // "none yet" is as long as "broker 1", so that `lab lint` finds no way to guess.
    choices: offered.map((id): Phrase => (id === noLeader ? ['none yet'] : ['broker {0}', id])),
    rightIndex: offered.indexOf(after.leader),
    hasFixedOrder: true,
  };
}
