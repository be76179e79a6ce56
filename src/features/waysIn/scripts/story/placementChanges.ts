import type { Phrase } from '../../../../base/text/phrase';
import { optionValue } from '../../../../base/typedCall';
import { asksForElection } from '../../../common/checks/eventAspects';
import { countedPartitions, partitionCounts } from '../../../common/checks/partitionCounts';
import { readKafkaCall } from '../../../common/command/arguments/kafkaCall';
import {
  countOf,
  firstNameOf,
  hasChanged,
  hasNewIsr,
  hasNewLeader,
  namesOf,
  type PartitionGroup,
  partitionChanges,
  someOf,
  troubleOf,
} from '../../../views/changes/partitionChanges';
import { type Change, idsText, maxNamed, type Span } from './change';
import { eventCheck, onlyChangedNode } from './nodeChanges';
import { placementQuestions } from './placementQuestions';
import { placementReasons } from './reasons';
import { describeCommand } from './topicChanges';

/** A reassignment may also change only the order. */
const isReassigned = ({ before, after }: PartitionGroup): boolean =>
  before.replicas.join() !== after.replicas.join() || before.addingReplicas.join() !== after.addingReplicas.join();

const hasLostLeader = ({ before, after }: PartitionGroup): boolean => after.hasNoLeader && !before.hasNoLeader;

/** The leaders, ISRs and replicas of the user's partitions, as the change report compares them. */
export function placementChanges(span: Span): readonly Change[] {
  const { view, before, after } = span;
  const changedId = onlyChangedNode(span);
  // That a replica outside the ISR does not take over is a lesson too.
  const staysOffline = (group: PartitionGroup) =>
    group.after.hasNoLeader &&
    group.after.replicas.some((id) => id === changedId && view.node(id)?.process === 'running');
  const groups = partitionChanges(before.state.topics, after.state.topics)
    .ofUsers.filter(({ topic }) => after.records.has(topic))
    .filter((group) => hasChanged(group) || isReassigned(group) || staysOffline(group))
    .toSorted((one, other) => weightOf(other) - weightOf(one));
  const [worst] = groups;
  if (!worst) return [];
  const isLarge = countOf(groups) > maxNamed;
  const named = isLarge ? [{ ...worst, numbers: worst.numbers.slice(0, 1) }] : groups;
  const checks = named.flatMap((group) => namesOf(group).flatMap((name) => checksOf(name, group)));
  const { cause, isElection } = causeOf(span, groups) ?? {};
  // Time alone can bring the same leader.
  if (isElection && hasNewLeader(worst)) checks.push(eventCheck(span, 'manual election', firstNameOf([worst])));
  const effects = effectsOf(groups);
  const isOnlyIsr = groups.every((group) => !group.after.hasNoLeader && !hasNewLeader(group) && !isReassigned(group));
  return [
    {
      cause,
      effects,
      reasons: reasonsOf(span, groups),
      shortEffect: isOnlyIsr ? ownIsrEffect(groups, changedId) : ownReplicasEffect(groups),
      checks: isLarge ? [...checks, ...countChecks(span)] : checks,
      shownBy: named.map(({ topic, numbers }) => describeCommand(span, topic, numbers[0])),
      // The question would omit the plan of a reassignment.
      questions: isReassigned(worst) ? [] : placementQuestions(span, worst, { isElection }),
    },
  ];
}

/** Of several partitions, the reasons are those of the first one, about which a question asks. */
function reasonsOf(span: Span, groups: readonly PartitionGroup[]): readonly Phrase[] {
  const reasons = placementReasons(span, groups[0]!);
  // The effects name only the partitions with another leader, if there are any.
  const moved = groups.filter((group) => hasNewLeader(group) || group.after.hasNoLeader);
  if (countOf(moved.length > 0 ? moved : groups) === 1 || reasons.length === 0) return reasons;
  return [['Take {0} as an example.', firstNameOf(groups)], ...reasons];
}

/** The higher, the better a partition shows the change. */
function weightOf(group: PartitionGroup): number {
  const hasMoved = hasNewLeader(group) || hasLostLeader(group);
  return 16 * Number(hasMoved) + 2 * troubleOf(group) + Number(hasNewIsr(group));
}

/** They stand for the partitions that a large cluster's checks do not name. */
function countChecks({ view }: Span): readonly string[] {
  return (['under-replicated', 'offline', 'not-preferred'] as const)
    .map((name) => ({ name, count: countedPartitions(view, view.topics(), partitionCounts[name]).length }))
    .filter(({ name, count }) => count > 0 || name === 'under-replicated')
    .map(({ name, count }) => `cluster ${name} ${count || 'none'}`);
}

function checksOf(name: string, group: PartitionGroup): readonly string[] {
  const { after } = group;
  const leader = after.hasNoLeader
    ? [`${name} offline`]
    : [`${name} leader ${after.leader}`, `${name} isr ${idsText(after.isr)}`];
  if (!isReassigned(group)) return leader;
  return [...leader, `${name} replicas ${after.replicas.join()}`, `${name} adding ${idsText(after.addingReplicas)}`];
}

/** The states do not show whether a command has asked for an election or a reassignment. The events do. */
function causeOf(
  { view, before }: Span,
  groups: readonly PartitionGroup[],
): { readonly cause: Phrase; readonly isElection?: true } | undefined {
  for (const { first } of view.events.groupedSince(before.state.nextOffset)) {
    const call = first.cause.kind === 'command' ? readKafkaCall(first.cause.words) : undefined;
    const tool = call?.tool;
    if (tool === 'kafka-reassign-partitions' && groups.some(isReassigned)) {
      const isCancelled = optionValue(call, 'cancel') !== undefined;
      const sentence = isCancelled ? 'the reassignment of {0} is cancelled' : 'a reassignment of {0} begins';
      return { cause: [sentence, someOf(groups.filter(isReassigned))] };
    }
    if (!asksForElection(first.cause)) continue;
    if (first.kind === 'unclean-election') return { cause: ['an unclean election runs'], isElection: true };
    if (first.kind === 'election') return { cause: ['a preferred election runs'], isElection: true };
  }
  return undefined;
}

function effectsOf(groups: readonly PartitionGroup[]): readonly Phrase[] {
  const effects: Phrase[] = [];
  const [leaderless, elected] = [groups.filter(hasLostLeader), groups.filter(hasNewLeader)];
  const led = groups.filter(({ after }) => !after.hasNoLeader);
  if (leaderless.length > 0) effects.push(['no broker leads {0}', someOf(leaderless)]);
  const stillOffline = groups.filter(({ before, after }) => before.hasNoLeader && after.hasNoLeader);
  if (stillOffline.length > 0) effects.push(['there is still no leader for {0}', someOf(stillOffline)]);
  const [leader, ...otherLeaders] = new Set(elected.map(({ after }) => after.leader));
  if (otherLeaders.length > 0) effects.push(['other brokers lead {0}', someOf(elected)]);
  else if (leader !== undefined) effects.push(['broker {0} leads {1}', leader, someOf(elected)]);
  const withNewIsr = led.filter(hasNewIsr);
  if (effects.length === 0 && withNewIsr.length > 0) effects.push(isrEffect(withNewIsr));
  const moved = groups.find(isReassigned);
  if (moved && moved.after.addingReplicas.length > 0)
    effects.push([
      'the replicas of {0} are {1} until the new ones are in sync',
      firstNameOf([moved]),
      moved.after.replicas.join(),
    ]);
  else if (moved)
    effects.push([
      'the reassignment of {0} ends with the replicas {1}',
      firstNameOf([moved]),
      moved.after.replicas.join(),
    ]);
  if (led.some(({ before, after }) => after.refusesWrites && !before.refusesWrites))
    effects.push(['too few replicas are in sync for acks=all']);
  else if (led.some(({ before }) => before.refusesWrites) && !led.some(({ after }) => after.refusesWrites))
    effects.push(['enough replicas are in sync for acks=all again']);
  return effects;
}

/** The brokers that have left the ISR or joined it. */
function movedIdsOf({ before, after }: PartitionGroup): readonly number[] {
  return [...before.isr.filter((id) => !after.isr.includes(id)), ...after.isr.filter((id) => !before.isr.includes(id))];
}

/** Undefined unless one broker has made the same move in the ISRs of all these partitions. */
function onlyMoveIn(
  groups: readonly PartitionGroup[],
): { readonly id: number; readonly hasJoined: boolean } | undefined {
  const [id, ...others] = new Set(groups.flatMap(movedIdsOf));
  if (id === undefined || others.length > 0) return undefined;
  const [hasJoined, ...opposite] = new Set(groups.map(({ after }) => after.isr.includes(id)));
  return opposite.length === 0 ? { id, hasJoined: hasJoined! } : undefined;
}

function isrEffect(groups: readonly PartitionGroup[]): Phrase {
  const move = onlyMoveIn(groups);
  if (!move) return ['the ISR of {0} becomes {1}', firstNameOf(groups), idsText(groups[0]!.after.isr)];
  const sentence = move.hasJoined ? 'broker {0} joins the ISR of {1}' : 'broker {0} leaves the ISR of {1}';
  return [sentence, move.id, someOf(groups)];
}

/** The effect without its subject, as in "Broker 3 stops, and leaves the ISR of orders-0". */
function ownIsrEffect(groups: readonly PartitionGroup[], brokerId: number | undefined): Phrase | undefined {
  const move = onlyMoveIn(groups);
  if (!move || move.id !== brokerId) return undefined;
  return [move.hasJoined ? 'joins the ISR of {0}' : 'leaves the ISR of {0}', someOf(groups)];
}

function ownReplicasEffect(groups: readonly PartitionGroup[]): Phrase | undefined {
  const [{ before, after }] = groups as readonly [PartitionGroup];
  const hasOnlyBegun = countOf(groups) === 1 && before.addingReplicas.length === 0 && after.addingReplicas.length > 0;
  if (!hasOnlyBegun || before.leader !== after.leader || hasNewIsr(groups[0]!)) return undefined;
  return ['its replicas are {0} until the new ones are in sync', after.replicas.join()];
}
