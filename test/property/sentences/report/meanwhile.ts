import { type Judges, judge, partOfValue, type Scene } from '../judge';
import { isInternal, type Partition } from '../moment';
import { duration, partitions } from '../values';

const troubles = ['offline', 'refusing', 'under-replicated'] as const;
type Trouble = (typeof troubles)[number];

/** A partition's worst trouble at each moment of the command, from `kafka-lab events`. The last one is the present. */
async function courseOf({ before, now }: Scene, partition: Partition) {
  let { listedLeader: leader, isr } = partition;
  const frozen = new Set(before.brokers.filter(({ process }) => process === 'paused').map(({ id }) => id));
  const isDown = ({ process, state }) => !['running', 'paused'].includes(process) || state === 'joining';
  const down = new Set(before.brokers.filter(isDown).map(({ id }) => id));
  const troubleNow = (): Trouble | undefined => {
    if (leader === null || down.has(leader) || frozen.has(leader)) return 'offline';
    if (isr.length < partition.minIsr) return 'refusing';
    return isr.length < partition.replicas.length ? 'under-replicated' : undefined;
  };
  const course: { trouble: Trouble | undefined; ms: number }[] = [];
  let sinceMs = before.nowMs;
  for (const { timeMs, kind, node, subject, what, isr: newIsr } of await now.eventsSince(before)) {
    course.push({ trouble: troubleNow(), ms: timeMs - sinceMs });
    sinceMs = timeMs;
    if (kind === 'node') {
      if (what.startsWith('process')) frozen.delete(node!);
      if (what.includes('frozen')) frozen.add(node!);
      if (/process (?:stopped|killed)|lost power|exit/.test(what)) down.add(node!);
    }
    if (kind === 'session' && what.startsWith('registered')) down.delete(node!);
    if (subject !== partition.name) continue;
    isr = newIsr ?? isr;
    const elected = /leader \w+ -> (\d+)/.exec(what);
    if (elected) leader = Number(elected[1]);
    if (kind === 'offline') leader = null;
  }
  return [...course, { trouble: troubleNow(), ms: now.nowMs - sinceMs }];
}

/** It is the worst trouble of the partition during the command, and worse than that at the start and at the end. */
const passed = (trouble: Trouble) =>
  judge([partitions, duration], async (hearing, named, time) => {
    const rankOf = (each: Trouble | undefined) => (each ? troubles.indexOf(each) : troubles.length);
    const timesMs = new Map<string, number>();
    for (const partition of hearing.before.allPartitions) {
      if (trouble === 'under-replicated' && isInternal(partition)) continue;
      const course = await courseOf(hearing, partition);
      const lasting = course.filter((each) => each.ms > 0 && rankOf(each.trouble) <= rankOf(trouble));
      const isAtEdge = [course[0]!, course.at(-1)!].some((each) => rankOf(each.trouble) <= rankOf(trouble));
      if (isAtEdge || lasting.length === 0 || lasting.some((each) => each.trouble !== trouble)) continue;
      timesMs.set(
        partition.name,
        lasting.reduce((sum, { ms }) => sum + ms, 0),
      );
    }
    const all = [...timesMs.values()];
    const hasTime = time.text.startsWith('up to') ? time.is(Math.max(...all)) : all.every((ms) => time.is(ms));
    return hasTime && named.is([...timesMs.keys()]);
  });

export const meanwhileJudges: Judges = {
  'up to {0}': partOfValue,
  'Meanwhile offline for {1}: {0}.': passed('offline'),
  'Meanwhile refusing acks=all for {1}: {0}.': passed('refusing'),
  'Meanwhile under-replicated for {1}: {0}.': passed('under-replicated'),
};
