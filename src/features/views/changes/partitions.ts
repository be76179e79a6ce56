import type { Phrase } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import { isConsideredAlive } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { brokersPhrase } from '../../../sim/story/basicEvents';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import { fails } from '../../common/findings/partitionEffect';
import { usersEffects } from '../description/reach';
import { type Finding, sentences } from './finding';
import { type LeaderTeller, leaderList } from './leaders';
import {
  countOf,
  firstNameOf,
  hasChanged,
  hasNewIsr,
  hasNewLeader,
  hasNewReplicas,
  hasSpread,
  having,
  isCounted,
  type PartitionChanges,
  type PartitionGroup,
  type Problem,
  someOf,
  troubleOf,
} from './partitionChanges';

function hasEnded(groups: readonly PartitionGroup[], problem: Problem): boolean {
  return groups.some(({ before }) => before[problem]) && having(groups, problem).length === 0;
}

/** A sentence for each of a few changed partitions, or the numbers of many. The worst comes first. */
export function partitionFindings(
  view: ClusterView,
  changes: PartitionChanges,
  tellLeaders: LeaderTeller = leaderList,
): readonly Finding[] {
  const { ofUsers, internal } = changes;
  const changed = ofUsers.filter(hasChanged);
  const isAllInSync = hasEnded([...ofUsers, ...internal], 'lacksReplicas');
  const isAlone = countOf(changed) === 1;
  const findings = isCounted(ofUsers)
    ? countedFindings(ofUsers, isAllInSync, tellLeaders)
    : changed
        .toSorted((one, other) => troubleOf(other) - troubleOf(one))
        .flatMap((group) => namedFindings(view, group, { isAllInSync, isAlone }));
  // A single partition has its drawing below its name.
  if (isAllInSync && findings.length === 0 && isAlone) {
    const partition = view.partition(view.topic(changed[0]!.topic)!, changed[0]!.numbers[0]!)!;
    const text: Phrase = ['{0}: all replicas are in sync again.', firstNameOf(changed)];
    return [{ text, tone: 'good', partition, beginsWithName: true }];
  }
  const isBad = ({ tone }: Finding) => tone === 'bad';
  return [
    ...findings.filter(isBad),
    ...internalFindings(internal),
    ...findings.filter((each) => !isBad(each)),
    ...(isAllInSync ? [{ text: ['All replicas are in sync again.'], tone: 'good' } as const] : []),
  ];
}

function namedFindings(
  view: ClusterView,
  group: PartitionGroup,
  { isAllInSync, isAlone }: { readonly isAllInSync: boolean; readonly isAlone: boolean },
): readonly Finding[] {
  const { topic, before, after } = group;
  // If the leader of a single partition has failed, the report has named that broker already.
  const namesOldLeader = before.leader !== noLeader && (!isAlone || after.isr.includes(before.leader));
  const election: Phrase = namesOldLeader
    ? ['broker {0} leads now (before: {1}).', after.leader, before.leader]
    : ['broker {0} leads now.', after.leader];
  const tellsIsr =
    after.refusesWrites || (!isAllInSync && after.replicas.length > 1 && (hasNewIsr(group) || after.lacksReplicas));
  // The report has named a broker that has failed, but not one that has only fallen behind.
  const hasSession = (id: number): boolean => view.nodes().some((node) => node.id === id && isConsideredAlive(node));
  const leavers = before.isr.filter((id) => !after.isr.includes(id) && after.replicas.includes(id) && hasSession(id));
  const leaving: Phrase = [
    leavers.length === 1 ? '{0} has left the ISR.' : '{0} have left the ISR.',
    brokersPhrase(leavers),
  ];
  const findings: Finding[] = [];
  for (const number of group.numbers) {
    const name = `${topic}-${number}`;
    const partition = view.partition(view.topic(topic)!, number)!;
    const finding = { partition, beginsWithName: true };
    if (after.hasNoLeader) {
      const text: Phrase = ['{0} has no leader. See why: {1}', name, explainCommand(name)];
      findings.push({ ...finding, text, tone: 'bad' });
      continue;
    }
    const isrSentence = after.isr.length === 1 ? '{0} of {1} replicas is in sync.' : '{0} of {1} replicas are in sync.';
    const effect = usersEffects(view)(partition);
    const hasRecovered = (before.hasNoLeader || before.refusesWrites) && !fails(effect);
    const facts: readonly (Phrase | false)[] = [
      hasNewLeader(group) ? election : leavers.length > 0 && leaving,
      tellsIsr && [isrSentence, after.isr.length, after.replicas.length],
      hasNewReplicas(group) && ['The replicas are {0} now.', after.replicas.join()],
      after.refusesWrites && ['Writes with acks=all fail: they need {0}.', after.minIsr],
      effect === 'refused-and-unread' && ['Consumers get nothing new.'],
      hasRecovered && ['Writes with acks=all work again.'],
    ];
    const [first, ...others] = facts.filter((fact) => fact !== false);
    if (first === undefined) continue;
    const text: Phrase = ['{0}: {1}', name, sentences(first, ...others)];
    findings.push({ ...finding, text, ...(after.refusesWrites && { tone: 'bad' }) });
  }
  return findings;
}

/** Each number is that of the present, so that `kafka-topics --describe` confirms it. */
function countedFindings(
  groups: readonly PartitionGroup[],
  isAllInSync: boolean,
  tellLeaders: LeaderTeller,
): readonly Finding[] {
  const findings: Finding[] = [];
  const [leaderless, refusing] = [having(groups, 'hasNoLeader'), having(groups, 'refusesWrites')];
  const hasMoved = (problem: Problem) => groups.some(({ before, after }) => before[problem] !== after[problem]);
  if (leaderless.length > 0 && hasMoved('hasNoLeader'))
    findings.push({ text: ['Without a leader: {0}.', someOf(leaderless)], tone: 'bad' });
  if (refusing.length > 0 && hasMoved('refusesWrites'))
    findings.push({ text: ['Refusing writes with acks=all: {0}.', someOf(refusing)], tone: 'bad' });
  const elected = groups.filter(hasNewLeader);
  if (elected.length > 0) findings.push(...tellLeaders(elected));
  const lacking = having(groups, 'isUnderReplicated');
  if (lacking.length > 0 && groups.some(hasNewIsr))
    findings.push({ text: ['Under-replicated: {0} of {1} partitions.', countOf(lacking), countOf(groups)] });
  const moved = groups.filter(hasNewReplicas);
  if (moved.length > 0) findings.push({ text: ['With other replicas: {0}.', someOf(moved)] });
  if (!isAllInSync && hasEnded(groups, 'hasNoLeader'))
    findings.push({ text: ['Every partition of your topics has a leader again.'], tone: 'good' });
  if (!isAllInSync && leaderless.length === 0 && hasEnded(groups, 'refusesWrites'))
    findings.push({ text: ['Your topics have enough replicas in sync for acks=all again.'], tone: 'good' });
  return findings;
}

/** Users have not created these partitions, so they matter only if they fail. */
function internalFindings(groups: readonly PartitionGroup[]): readonly Finding[] {
  if (!hasSpread(groups, 'hasNoLeader') && !hasSpread(groups, 'refusesWrites')) return [];
  const failing = groups.filter(({ after }) => after.hasNoLeader || after.refusesWrites);
  return [{ text: ["Refusing writes in Kafka's own topics: {0}.", someOf(failing)], tone: 'bad' }];
}
