import { type Hearing, type Judges, judge, type Verdict } from '../judge';
import type { Moment, Partition } from '../moment';
import {
  aWhileMs,
  eventsWithoutController,
  hasSession,
  holdsForAll,
  holdsUpWrites,
  isDisturbed,
  isFrozenWithoutController,
  runs,
} from '../trials';
import { command, duration, nodes, partitions } from '../values';
import { nodesThat } from './nodes';

/** The command with which the report offers to let time pass. */
export function offeredWait(lines: readonly string[]): string | undefined {
  return /kafka-lab (?:clock advance \d+s|settle)$/m.exec(lines.join('\n'))?.[0];
}

const offeredMs = (wait: string) => 1000 * Number(/(\d+)s$/.exec(wait)?.[1] ?? Number.POSITIVE_INFINITY);

/** Whether the offered wait brings what the sentence says has not happened yet. */
async function comesWithWait({ now, lines }: Hearing, hasCome: (then: Moment) => boolean | Promise<boolean>) {
  const wait = offeredWait(lines)!;
  return isDisturbed(now, offeredMs(wait)) ? undefined : hasCome(await now.after(wait));
}

const isOutOfSync = ({ allPartitions }: Moment, id: number) =>
  allPartitions.some(({ leader, replicas, isr }) => leader !== null && replicas.includes(id) && !isr.includes(id));

/** The last second of the wait brings an event or a command with `--after`, so a shorter wait would not do. */
async function isNeededWait({ now }: Hearing, wait: string): Promise<Verdict> {
  const ms = offeredMs(wait);
  if (isDisturbed(now, ms - 1000)) return undefined;
  const events = await (await now.after(wait)).eventsSince(now);
  return isDisturbed(now, ms) || events.some(({ timeMs }) => timeMs >= now.nowMs + ms - 1000);
}

export const dueCommand = judge([duration, command], async ({ now }, { minMs, maxMs }, text) => {
  const [, first, more] = /^(.*?)(?:, and (\d+) more)?$/.exec(text)!;
  const pendingIn = ({ stored }: Moment) => (stored.scheduled ?? []).filter(({ problem }) => !problem);
  const countIn = (then: Moment) => pendingIn(then).filter((each) => each.command === first).length;
  if (more !== undefined && pendingIn(now).length !== Number(more) + 1) return false;
  return countIn(await now.later(minMs - 1)) > countIn(await now.later(maxMs));
});

export const waitJudges: Judges = {
  'The cluster has not noticed the failure of {0} yet.': nodesThat((node, _, hearing) => {
    const isEnd = ({ kind, node: id }) => kind === 'session' && id === node.id;
    const hasNoticed = async (then: Moment) => (await then.eventsSince(hearing.now)).some(isEnd);
    return node.state === 'silent' && comesWithWait(hearing, hasNoticed);
  }),
  'The cluster cannot notice the failure of {0} now.': nodesThat(async (node, _, { now }) => {
    if (node.state !== 'silent') return false;
    if (isDisturbed(now, aWhileMs)) return undefined;
    return !(await eventsWithoutController(now)).some((each) => each.kind === 'session' && each.node === node.id);
  }),
  'The quorum has not elected a new controller yet.': judge(
    [],
    async (hearing) =>
      (await isFrozenWithoutController(hearing.now)) &&
      comesWithWait(hearing, ({ stored }) => stored.controller.available),
  ),
  'Writes with acks=all wait for {0} in {1}.': judge([nodes, partitions], ({ now }, { ids }, { names }) => {
    const follows = ({ leader, isr }: Partition) => ids.some((id) => id !== leader && isr.includes(id));
    return names.every((name) => follows(now.partition(name))) && holdsForAll(ids, (id) => holdsUpWrites(now, id));
  }),
  'Not in the cluster yet: {0}.': nodesThat((node, _, hearing) => {
    const hasJoined = async (then: Moment) =>
      (await then.eventsSince(hearing.now)).some(({ kind, node: id }) => kind === 'session' && id === node.id);
    return runs(node) && node.state !== 'alive' && comesWithWait(hearing, hasJoined);
  }),
  'Still catching up: {0}.': nodesThat(
    (node, _, { now }) => runs(node) && hasSession(node) && isOutOfSync(now, node.id),
  ),
  'Still copying: {0}, for at least {1} more.': judge([nodes, duration], async ({ now }, { ids }, { minMs }) => {
    const then = await now.later(minMs - 1);
    return ids.some((id) => isOutOfSync(then, id)) && holdsForAll(ids, (id) => isOutOfSync(now, id));
  }),
  'Still shutting down: {0}.': nodesThat(({ id, process }, _, hearing) => {
    const hasProcess = (each: string) => ['running', 'paused'].includes(each);
    return hasProcess(process) && comesWithWait(hearing, (then) => !hasProcess(then.node(id).process));
  }),
  'Pending, due in {0}: {1}': dueCommand,
  'Let that time pass: {0}': judge([command], isNeededWait),
  'Wait {0}, or skip that time: {1}': judge(
    [duration, command],
    (hearing, time, wait) =>
      hearing.now.stored.clockMode === 'live' && time.is(offeredMs(wait)) && isNeededWait(hearing, wait),
  ),
  'To keep this state, stop the clock: {0}': judge(
    [command],
    async ({ now }, stop) => now.stored.clockMode === 'live' && (await now.after(stop)).stored.clockMode === 'manual',
  ),
  'Wait for its end: {0}': judge([command], async ({ now }, wait) => {
    const countIn = ({ allPartitions }: Moment) =>
      allPartitions.filter(({ isr, replicas }) => isr.length < replicas.length).length;
    return countIn(await now.after(wait)) < countIn(now);
  }),
};
