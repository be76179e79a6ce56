import { groupBy } from '../../../base/protocol/perTopic';
import { durationPhrase } from '../../../base/text/durations';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import { isBroker, isConsideredAlive, isHeartbeating } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { dueEvents } from '../../../sim/timers/dueEvents';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import type { Finding } from './finding';
import { countOf, firstNameOf, hasSpread, having, nameRow, type PartitionGroup, someOf } from './partitionChanges';

/** Tells of partitions that have a new leader. There is at least one. */
export type LeaderTeller = (elected: readonly PartitionGroup[]) => readonly Finding[];

/** A row for each pair of an old and a new leader. */
export const leaderList: LeaderTeller = (elected) => {
  const sorted = elected.toSorted(
    (one, other) => one.before.leader - other.before.leader || one.after.leader - other.after.leader,
  );
  return [...groupBy(sorted, ({ before, after }) => `${before.leader} ${after.leader}`).values()].map((groups) => {
    const { before, after } = groups[0]!;
    const oldLeader: Phrase = before.leader === noLeader ? ['none'] : String(before.leader);
    return { text: ['Leader {0} -> {1}: {2}.', oldLeader, after.leader, nameRow(groups)] };
  });
};

/** One row for all. */
export const leaderSummary: LeaderTeller = (elected) => {
  const list = leaderList(elected);
  return list.length === 1 ? list : [{ text: ['With a new leader: {0}.', someOf(elected)] }];
};

/** A broker that is back does not get its partitions back at once. */
export function preferredLeaderFindings(view: StoredCluster, groups: readonly PartitionGroup[]): readonly Finding[] {
  if (!hasSpread(groups, 'awaitsPreferredLeader') || !view.controller.isAvailable(view)) return [];
  // The end of a session changes leaders and ISRs first.
  if (view.nodes().some((node) => isBroker(node) && isConsideredAlive(node) && !isHeartbeating(node))) return [];
  const waiting = having(groups, 'awaitsPreferredLeader');
  const { topic, numbers } = waiting[0]!;
  const isSingle = countOf(waiting) === 1;
  const which = isSingle ? firstNameOf(waiting) : countPhrase(countOf(waiting), 'partition');
  const scope = isSingle ? ['--topic', topic, '--partition', numbers[0]!] : ['--all-topic-partitions'];
  const server = suggestedServer(view);
  const command = suggested`kafka-leader-election --bootstrap-server ${server} --election-type preferred ${scope}`;
  const check = dueEvents(view, view.nowMs).find(({ cause }) => cause.rule === 'leader-imbalance-check');
  const balanced = view.controller.partitions.brokersToBalance(view);
  if (!check || !waiting.every(({ after }) => balanced.has(after.replicas[0]!)))
    return [{ text: ['The preferred leader does not lead {0} yet. To elect it: {1}', which, command] }];
  const wait = durationPhrase(check.atMs - view.nowMs);
  return [{ text: ['The preferred leader takes over {0} in {1}. To do it now: {2}', which, wait, command] }];
}
