// Finds the changes of a history that lack a reason, and the reasons with a fact that was not true.

import type { HistoryEntry } from '../../../src/sim/model/history';
import { type Reason, reasonSubjects, reasonsAbout } from '../../../src/sim/model/reasons';
import { electInKraft, electInZooKeeper, electPreferredInZooKeeper } from '../../../src/sim/rules/election';
import { isActive, Past, type PastPartition } from './past';

/** What the test has chosen for its cluster. */
export interface SetUp {
  readonly profile: string;
  readonly minIsr: number;
  readonly allowsUnclean: boolean;
  readonly settings: Readonly<Record<string, number>>;
}

interface Case {
  readonly setUp: SetUp;
  readonly past: Past;
  readonly record;
  readonly cause;
  /** The other records of the same command or timer. */
  readonly earlier: readonly { type: string }[];
  readonly later: readonly { type: string }[];
}

const same = (one: readonly number[], other: readonly number[]) => one.join() === other.join();
const without = (ids: readonly number[], others: readonly number[]) => ids.filter((id) => !others.includes(id));
const usesKraft = ({ setUp }: Case) => setUp.profile.endsWith('kraft');
const isSet = ({ setUp }: Case, { name, value }) => String(setUp.settings[name]) === value;

/** The controller moves the leaders of a broker first, and ends its session right afterwards. */
function isLeaving({ later, record }: Case, id: number): boolean {
  const end = later.find((each) => each.type === 'UnregisterBrokerRecord' || each.fenced === true);
  return end?.brokerId === id && reasonsAbout(record.reasons, 'isr').some((each) => each.brokers.includes(id));
}

const isOnlineIn = (each: Case) => (id: number) => each.past.sessions.has(id) && !isLeaving(each, id);

// Elections

/** The partition as the election has found it, if the reason names the right list. */
function stateOfElection({ past, record }: Case, { kind, replicas, leader }): PastPartition {
  const [before, after] = [past.partition(record), past.partitionAfter(record)];
  const state = { ...before, replicas, leader: -1 };
  if (kind === 'first-in-isr' || kind === 'preferred') return { ...state, isr: after.isr };
  if (kind === 'first-in-elr') return { ...state, isr: [], elr: [...after.elr, leader] };
  return kind === 'first-leader' || kind === 'last-known-leader' ? { ...state, isr: [], elr: [] } : state;
}

function leaderByRule(each: Case, kind: string, state: PastPartition): number | undefined {
  const isOnline = isOnlineIn(each);
  const election = { preferred: 'preferred', 'first-online': 'unclean' }[kind] ?? 'online';
  if (usesKraft(each)) return electInKraft(state, election, isOnline, kind !== 'first-online').leader;
  if (kind === 'preferred') return electPreferredInZooKeeper(state, isOnline)?.leader;
  return electInZooKeeper(state, isOnline, election === 'unclean')?.leader;
}

/** Whether the rule decides otherwise if the named fact changes, and alike if only the order of the ISR does. */
function hasDecided(each: Case, reason): boolean {
  const { kind, leader, replicas, passedOver = [] } = reason;
  const state = stateOfElection(each, reason);
  const leaderWith = (changes: Partial<PastPartition>) => leaderByRule(each, kind, { ...state, ...changes });
  const others = without(replicas, [leader]).filter(isOnlineIn(each));
  if (leaderWith({}) !== leader || leaderWith({ isr: state.isr.toReversed() }) !== leader) return false;
  if (kind === 'last-known-leader') return others.every((id) => leaderWith({ lastKnownElr: [id] }) === id);
  const list = kind === 'first-in-elr' ? 'elr' : 'isr';
  const rivals = others.filter((id) => ['first-online', 'first-leader'].includes(kind) || state[list].includes(id));
  return (
    rivals.every((id) => leaderWith({ replicas: [id, ...without(replicas, [id])] }) === id) &&
    passedOver.every((id) => leaderWith({ [list]: [...state[list], id] }) === id)
  );
}

function isTrueElection(each: Case, reason): boolean {
  const { past, record, setUp, cause } = each;
  const { kind, leader, replicas, passedOver, candidates } = reason;
  const [before, after] = [past.partition(record), past.partitionAfter(record)];
  const isOnline = isOnlineIn(each);
  const state = stateOfElection(each, reason);
  const isOnlyChoice = !before.isr.some(isOnline) && (kind === 'first-in-elr' || !before.elr.some(isOnline));
  const byKind = {
    'first-leader': () => before.isr.length === 0,
    preferred: () => replicas[0] === leader && before.isr.includes(leader),
    'first-in-isr': () =>
      same(
        candidates,
        after.isr.filter((id) => replicas.includes(id) && isOnline(id)),
      ),
    'first-in-elr': () =>
      isOnlyChoice &&
      same(candidates.toSorted(), replicas.filter((id) => state.elr.includes(id) && isOnline(id)).toSorted()),
    'last-known-leader': () => isOnlyChoice && same(before.lastKnownElr, [leader]),
    'first-online': () =>
      isOnlyChoice && (reason.allowedBy === 'setting' ? setUp.allowsUnclean : cause.words.includes('unclean')),
  };
  return (
    leader === record.leader &&
    [after.replicas, without(after.replicas, after.removingReplicas)].some((each) => same(each, replicas)) &&
    (record.unclean === true) === ['first-online', 'last-known-leader'].includes(kind) &&
    (reason.isUnnoticed === true) === (past.processes.get(leader) !== 'running') &&
    (!passedOver || same(passedOver, replicas.slice(0, replicas.indexOf(leader)).filter(isOnline))) &&
    byKind[kind]() &&
    hasDecided(each, reason)
  );
}

// The ISR and the ELR

function isTrueOfReplica(each: Case, reason, id: number): boolean {
  const { past, record, cause, later, setUp } = each;
  const [before, after] = [past.partition(record), past.partitionAfter(record)];
  const isOffline = !isOnlineIn(each)(id);
  const hasLeft = before.isr.includes(id) && (!after.isr.includes(id) || after.leader === -1);
  const isMinIsr = reason.minIsr === Math.min(setUp.minIsr, before.replicas.length);
  const hasLeftElr = before.elr.includes(id) && !after.elr.includes(id);
  const log = past.log(record, id);
  const leaderLog = past.log(record, before.leader);
  switch (reason.kind as Reason['kind']) {
    case 'stopped': {
      const stopsNow = later.some((each) => each.id === id && each.process === 'stopped');
      return hasLeft && isOffline && (stopsNow || past.processes.get(id) === 'stopped');
    }
    case 'session-expired':
      return hasLeft && isOffline && cause.rule === reason.kind && cause.node.id === id && isSet(each, reason.config);
    case 'unregistered':
    case 'restarted':
      return hasLeft && isOffline;
    case 'lagged':
      return hasLeft && ['fell-behind', 'stopped-fetching'].includes(cause.rule) && isSet(each, reason.config);
    case 'caught-up':
      return !before.isr.includes(id) && log.endOffset >= leaderLog.highWatermark;
    case 'reassigned':
      return !after.isr.includes(id) && (!after.replicas.includes(id) || after.removingReplicas.includes(id));
    case 'forced-into-isr':
      return !before.isr.includes(id) && same(after.isr, [id]) && setUp.allowsUnclean;
    case 'below-min-isr':
      return before.isr.includes(id) && after.elr.includes(id) && isMinIsr && after.isr.length < reason.minIsr;
    case 'min-isr-reached':
      return hasLeftElr && isMinIsr && after.isr.length >= reason.minIsr;
    case 'unclean-shutdown':
      return hasLeftElr && later.some((each) => each.type === 'RegisterBrokerRecord' && each.brokerId === id);
    default:
      return false;
  }
}

// Logs

/** The end of the records that were above the high watermark before the present write, if there is one. */
function waitingEnd({ past, record, earlier }: Case): number {
  const append = earlier.at(-1);
  return append?.type === 'AppendRecord'
    ? append.baseOffset
    : past.log(record, past.partition(record).leader).endOffset;
}

function isTrueOfWatermark(each: Case, { kind, highWatermark, brokers = [], minIsr, isr: namedIsr }): boolean {
  const { past, record, setUp } = each;
  const { leader, isr } = past.partition(record);
  const isrBefore = past.isrBeforeCause(record);
  const wasBehind = (id: number) => past.log(record, id).fetchedOffset < Math.min(highWatermark, waitingEnd(each));
  const byKind = {
    'watermark-after-fetch': (id) => wasBehind(id) && past.logAfter(record, id).fetchedOffset >= highWatermark,
    'watermark-after-shrink': (id) => wasBehind(id) && isrBefore.includes(id) && !isr.includes(id),
    'watermark-after-write': (id) => wasBehind(id) && !isr.includes(id) && setUp.profile === '2.8-zk',
    'watermark-at-min-isr': (id) => !isrBefore.includes(id) && isrBefore.length < minIsr && isr.length >= minIsr,
  };
  if (highWatermark !== past.logAfter(record, leader).highWatermark) return false;
  return namedIsr ? !without(namedIsr, [leader]).some(wasBehind) : brokers.length > 0 && brokers.every(byKind[kind]);
}

function isTrueOfTruncation({ past, record }: Case, { broker, leader, offset, isLeaderShorter, writers }): boolean {
  const [own, leaders] = [past.log(record, broker).epochs, past.logAfter(record, leader).epochs];
  const epochs = [...new Set(own.slice(offset))];
  return (
    leader === past.partition(record).leader &&
    offset === own.findIndex((epoch, at) => epoch !== leaders[at]) &&
    isLeaderShorter === (leaders.length === offset) &&
    JSON.stringify(writers) === JSON.stringify(epochs.map((epoch) => ({ leader: past.writerOf(record, epoch), epoch })))
  );
}

// Controllers

function isTrueOfController(each: Case, { kind, candidates, formerController }): boolean {
  const { past, record } = each;
  if (kind === 'majority-returned')
    return past.controller.id === record.controllerId && past.controller.epoch === record.epoch;
  return (
    (kind === 'controller-race') !== usesKraft(each) &&
    candidates.includes(record.controllerId) &&
    candidates.every((id) => past.processes.get(id) === 'running' && (usesKraft(each) || past.sessions.has(id))) &&
    (kind !== 'controller-resigned' || formerController === past.controller.id)
  );
}

function isTrue(each: Case, reason): boolean {
  switch (reasonSubjects[reason.kind]) {
    case 'leader':
      return isTrueElection(each, reason);
    case 'timer':
      return reason.config
        ? each.cause.rule === reason.kind && isSet(each, reason.config)
        : each.cause.rule === 'leader-imbalance-check' && !usesKraft(each);
    case 'watermark':
      return isTrueOfWatermark(each, reason);
    case 'truncation':
      return isTrueOfTruncation(each, reason);
    case 'controller':
      return isTrueOfController(each, reason);
    default:
      return reason.brokers.length > 0 && reason.brokers.every((id) => isTrueOfReplica(each, reason, id));
  }
}

/** The changes of a record that no reason explains. */
function* unexplained(each: Case): Iterable<string> {
  const { past, record, cause } = each;
  const about = (subject) => reasonsAbout(record.reasons ?? [], subject);
  const names = (subject, id: number) => about(subject).some((reason) => reason.brokers.includes(id));
  if (record.type === 'ControllerChangeRecord') {
    if (past.controller.epoch > 0 && isActive(record) && about('controller').length === 0) yield 'the controller';
  } else if (record.type === 'ReplicaLogsRecord') {
    for (const { broker } of record.truncations ?? [])
      if (!about('truncation').some((reason) => reason.broker === broker)) yield `the truncation on ${broker}`;
    const { leader } = past.partition(record);
    const committedEnd = Math.min(past.logAfter(record, leader).highWatermark, waitingEnd(each));
    if (committedEnd > past.log(record, leader).highWatermark && about('watermark').length === 0) yield 'the watermark';
  } else if (record.type === 'PartitionChangeRecord') {
    const [before, after] = [past.partition(record), past.partitionAfter(record)];
    const isElection = after.leader !== before.leader && after.leader !== -1;
    if (isElection && about('leader').length !== 1) yield 'the leader';
    if (isElection && /-check$/.test(cause.rule ?? '') && about('timer').length !== 1) yield 'the timer';
    // The reason of such an election says that it replaces the lists.
    if (record.unclean || about('leader')[0]?.kind === 'first-leader') return;
    const changed = (list: 'isr' | 'elr') =>
      without(
        [...without(before[list], after[list]), ...without(after[list], before[list])],
        isElection ? [after.leader] : [],
      );
    for (const id of changed('isr')) if (!names('isr', id)) yield `${id} in the ISR`;
    for (const id of changed('elr')) if (!names('elr', id) && !after.isr.includes(id)) yield `${id} in the ELR`;
  }
}

export function faultsOfReasons(setUp: SetUp, history: readonly HistoryEntry[]): string[] {
  const past = new Past();
  const faults: string[] = [];
  for (const [at, entry] of history.entries()) {
    const { record, cause, offset } = entry;
    if (history[at - 1]?.cause.id !== cause.id) past.beginCause();
    const ofCause = (entries: readonly HistoryEntry[]) =>
      entries.filter((each) => each.cause.id === cause.id).map((each) => each.record);
    const [earlier, later] = [ofCause(history.slice(0, at)), ofCause(history.slice(at + 1))];
    const each = { setUp, past, record, cause, earlier, later };
    for (const change of unexplained(each)) faults.push(`record ${offset} has no reason for ${change}`);
    for (const reason of record.reasons ?? [])
      if (!isTrue(each, reason)) faults.push(`record ${offset} has the wrong reason ${JSON.stringify(reason)}`);
    past.apply(entry);
  }
  return faults;
}
