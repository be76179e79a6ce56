import { byRules } from '../../../base/orderedRules';
import { partitionText } from '../../../base/protocol/topicPartition';
import { durationPhrase } from '../../../base/text/durations';
import type { Sentence } from '../../../base/text/korean/sentences';
import { andMore, offeredCommand, type Phrase, somePartitions } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import type { DueCause } from '../../../sim/model/causes';
import { noLeader } from '../../../sim/model/cluster';
import { copyEndMs } from '../../../sim/model/copyRate';
import { canCatchUp, isBroker, isDownWithSession } from '../../../sim/model/liveness';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { ClusterView, DueEvent } from '../../../sim/model/turn';
import { reachesBroker } from '../../../sim/model/wrongAddresses';
import { dueEvents } from '../../../sim/timers/dueEvents';
import type { ClockMode } from '../../../storage/sessions/clock';
import { hangingFollowers } from '../../common/obstacles/blockedWrites';
import type { Finding } from './finding';
import { nodesPhrase } from './nodes';

type TimerKind = DueCause['rule'];

/**
 * The timers that a user waits for, each with what has not happened yet. {0} are the nodes of all such timers.
 * `stopped-fetching` is only a check, which leaves an idle follower in the ISR. The end of its session removes it.
 */
const awaitedTimers: Readonly<Partial<Record<TimerKind, Sentence>>> = {
  'session-expired': 'The cluster has not noticed the failure of {0} yet.',
  'controller-lost': 'The quorum has not elected a new controller yet.',
  'fell-behind': 'Writes with acks=all wait for {0} in {1}.',
  'came-up': 'Not in the cluster yet: {0}.',
  'caught-up': 'Still catching up: {0}.',
  'shutdown-timed-out': 'Still shutting down: {0}.',
};

/** The timers that the report tells of. Those in `alike` share a sentence, and it offers to wait for `last`. */
interface Pending {
  readonly alike: readonly DueEvent[];
  readonly scheduled: DueEvent | undefined;
  readonly last: DueEvent | undefined;
}

function pendingIn(view: ClusterView): Pending {
  const timers = dueEvents(view, view.nowMs).filter(({ atMs }) => Number.isFinite(atMs));
  const awaited = timers.filter((timer) => isAwaited(view, timer));
  const alike = awaited.filter(({ cause }) => awaitedTimers[cause.rule] === awaitedTimers[awaited[0]!.cause.rule]);
  const scheduled = timers.find(({ cause }) => cause.rule === 'scheduled');
  return { alike, scheduled, last: alike.at(-1) ?? scheduled };
}

/** Whole seconds. Undefined for a throttled follower, whose timer is only its next fetch. */
function waitMsFor(view: ClusterView, { cause, atMs }: DueEvent): number | undefined {
  if (cause.rule === 'caught-up' && cause.throttled) return undefined;
  return 1000 * Math.max(1, Math.ceil((atMs - view.nowMs) / 1000));
}

/** What the cluster will do next by itself, and how to let that time pass. */
export function pendingFindings(view: ClusterView, clockMode: ClockMode): readonly Finding[] {
  const { alike, scheduled, last } = pendingIn(view);
  const findings = [...(alike.length > 0 ? [awaitedFinding(view, alike)] : unnoticedFailures(view))];
  if (scheduled?.cause.rule === 'scheduled') {
    const first = shellText(scheduled.cause.words);
    const furtherCount = view.pendingActions().length - 1;
    const command = andMore(first, furtherCount);
    findings.push({ text: ['Pending, due in {0}: {1}', durationPhrase(scheduled.atMs - view.nowMs), command] });
  }
  return last ? [...findings, ...waitAdvice(waitMsFor(view, last), clockMode).map((text) => ({ text }))] : findings;
}

function isAwaited(view: ClusterView, { cause }: DueEvent): boolean {
  if (cause.rule !== 'caught-up') return cause.rule in awaitedTimers;
  const { id } = cause.node;
  // Without a controller, a session or a link to the leader, time brings no follower into the ISR.
  if (!view.controller.isAvailable(view) || !canCatchUp(view.node(id)!)) return false;
  // Every follower of a new leader has this timer, also one that is in sync.
  for (const partitions of view.partitionsOnBroker(id, 'out-of-sync')) {
    if (partitions.some(({ leader }) => leader !== noLeader && reachesBroker(view, id, leader))) return true;
  }
  return false;
}

function awaitedFinding(view: ClusterView, timers: readonly DueEvent[]): Finding {
  const nodes = timers.flatMap(({ cause }) => ('node' in cause ? [cause.node] : []));
  const distinct = [...new Map(nodes.map((node) => [node.id, node])).values()].sort((one, other) => one.id - other.id);
  const copyMs = Math.max(0, ...distinct.map(({ id }) => (copyEndMs(view, id) ?? 0) - view.nowMs));
  if (copyMs > 0 && timers[0]!.cause.rule === 'caught-up') {
    const text: Phrase = ['Still copying: {0}, for at least {1} more.', nodesPhrase(distinct), durationPhrase(copyMs)];
    return { text, tone: 'warning' };
  }
  const { rule } = timers[0]!.cause;
  const held = rule === 'fell-behind' ? [heldPartitions(view, distinct)] : [];
  return { text: [awaitedTimers[rule]!, nodesPhrase(distinct), ...held], tone: 'warning' };
}

/** The partitions in which these brokers are in the ISR, but do not keep up. The user's come first. */
function heldPartitions(view: ClusterView, brokers: readonly { readonly id: number }[]): Phrase {
  const followed = brokers.flatMap(({ id }) =>
    [...view.partitionsOnBroker(id)]
      .flat()
      .filter(({ leader, isr }) => leader !== noLeader && leader !== id && isr.includes(id)),
  );
  const hanging = followed.filter((each) => brokers.some(({ id }) => hangingFollowers(view, each).includes(id)));
  // A follower on a slow link can fall behind although it still fetches.
  const sorted = (hanging.length > 0 ? hanging : followed).toSorted(byRules(({ topic }) => isInternalTopic(topic)));
  const names = [...new Set(sorted.map(partitionText))];
  return somePartitions(names.length, names[0] ?? '');
}

function waitAdvice(waitMs: number | undefined, clockMode: ClockMode): readonly Phrase[] {
  const holding: readonly Phrase[] =
    clockMode === 'live' ? [['To keep this state, stop the clock: {0}', 'kafka-lab clock manual']] : [];
  if (waitMs === undefined) return [['Wait for its end: {0}', offeredCommand('recovery', ['settle'])], ...holding];
  const command = offeredCommand('recovery', ['clock', 'advance', `${waitMs / 1000}s`]);
  return clockMode === 'live'
    ? [['Wait {0}, or skip that time: {1}', durationPhrase(waitMs), command], ...holding]
    : [['Let that time pass: {0}', command]];
}

/** Only a controller or ZooKeeper can end a session. */
function unnoticedFailures(view: ClusterView): readonly Finding[] {
  const nodes = view.nodes().filter((node) => isBroker(node) && isDownWithSession(node));
  if (nodes.length === 0) return [];
  return [{ text: ['The cluster cannot notice the failure of {0} now.', nodesPhrase(nodes)], tone: 'warning' }];
}
