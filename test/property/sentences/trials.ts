// The questions that judges of several outputs ask.

import type { Verdict } from './judge';
import type { Moment, Node, Partition } from './moment';
import type { Duration, Nodes } from './values';

export const hasNoLeader = ({ leader }: Partition): boolean => leader === null;
export const refuses = ({ leader, isr, minIsr }: Partition): boolean => leader !== null && isr.length < minIsr;
export const lacksReplicas = (each: Partition): boolean => hasNoLeader(each) || each.isr.length < each.replicas.length;
export const hasSession = ({ state }: Node): boolean => state === 'alive' || state === 'silent';
export const runs = ({ process }: Node): boolean => process === 'running';
export const leaderLog = ({ logs, listedLeader }: Partition) => logs.find(({ broker }) => broker === listedLeader);

/** Longer than a session, an election of the quorum, and the lag that a follower may have, ms. */
export const aWhileMs = 60_000;

/** False if one is false, and undecided if none is decided. The checks run one by one, because they share a copy. */
export async function holdsForAll<T>(
  items: readonly T[],
  check: (item: T) => Verdict | Promise<Verdict>,
): Promise<Verdict> {
  let result: Verdict;
  for (const item of items) {
    const verdict = await check(item);
    if (verdict === false) return false;
    result ??= verdict;
  }
  return result;
}

/** Whether the nodes exist, and have the role that the sentence gives them. */
export function haveRole(now: Moment, { noun, ids }: Nodes): boolean {
  const isBroker = (id: number) => now.brokers.some((each) => each.id === id);
  return ids.every((id) => now.node(id) && (noun === 'node' || isBroker(id) === (noun === 'broker')));
}

/** A command with `--after` that runs in this time may overturn a forecast. */
export function isDisturbed({ stored, nowMs }: Moment, ms: number): boolean {
  return (stored.scheduled ?? []).some(({ atMs, problem }) => !problem && atMs <= nowMs + ms);
}

/** Whether something becomes true after this time, and not earlier. */
export async function happensIn(now: Moment, { minMs, maxMs }: Duration, isTrue: (then: Moment) => boolean) {
  if (isDisturbed(now, maxMs)) return undefined;
  return (minMs <= 0 || !isTrue(await now.later(minMs - 1))) && isTrue(await now.later(maxMs));
}

/** The events of the next minute, up to the election of a controller. */
export async function eventsWithoutController(now: Moment) {
  const events = await (await now.later(aWhileMs)).eventsSince(now);
  const election = events.find(({ what }) => what.startsWith('is the active controller'));
  return events.filter(({ timeMs }) => !election || timeMs < election.timeMs);
}

/** Whether no leader and no ISR changes before a controller is elected. */
export async function isFrozenWithoutController(now: Moment): Promise<Verdict> {
  if (now.stored.controller.available) return false;
  if (isDisturbed(now, aWhileMs)) return undefined;
  const changes = ['election', 'unclean-election', 'offline', 'isr'];
  return !(await eventsWithoutController(now)).some(({ kind }) => changes.includes(kind));
}

/** Whether Kafka's tool names this node as the active controller. */
export async function isActiveController(now: Moment, id: number, epoch?: number): Promise<Verdict> {
  if (!now.server) return undefined;
  if (now.controllers.length === 0) {
    const read = async (path: string) => (await now.ask(`zookeeper-shell localhost:2181 get ${path}`)).out;
    const hasEpoch = epoch === undefined || (await read('/controller_epoch')).includes(`\n${epoch}\n`);
    return hasEpoch && (await read('/controller')).includes(`"brokerid":${id},`);
  }
  const { out } = await now.ask(`kafka-metadata-quorum ${now.server} describe --status`);
  return new RegExp(`^LeaderId:\\s+${id}\nLeaderEpoch:\\s+${epoch ?? '\\d+'}$`, 'm').test(out);
}

/** The partitions that a filter of `kafka-topics --describe` lists. @param has decides those that it cannot describe */
export async function listedBy(now: Moment, filter: string, has: (partition: Partition) => boolean) {
  const out = now.server ? (await now.ask(`kafka-topics ${now.server} --describe --${filter}-partitions`)).out : '';
  return now.allPartitions.filter((each) =>
    each.isDescribed ? out.includes(`Topic: ${each.topic}\tPartition: ${each.number}\t`) : has(each),
  );
}

export const underReplicated = (now: Moment) =>
  listedBy(now, 'under-replicated', ({ isr, replicas }) => isr.length < replicas.length);

/** Whether a write with acks=all waits in a partition that has this follower in its ISR. */
export async function holdsUpWrites(now: Moment, id: number): Promise<Verdict> {
  const follows = ({ listedLeader, isr }: Partition) =>
    listedLeader !== null && listedLeader !== id && isr.includes(id);
  if (!now.allPartitions.some(follows)) return false;
  const outcomes: string[] = [];
  for (const { name } of now.partitions.filter(follows)) {
    outcomes.push(await now.write(name));
    if (outcomes.includes('waited') || outcomes.includes('late')) return true;
  }
  return outcomes.length === 0 ? undefined : false;
}
