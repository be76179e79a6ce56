import type { Words } from '../diagnosis/trials';
import { lossCount } from '../partition/newLeader';
import { outageCount } from './outcome';
import type { Repair } from './repair';

/** Each step needs a trial. A longer fix repeats one command for many topics or brokers. */
const maxTriedSteps = 6;

/**
 * The steps of a fix are guessed from the state, so it is tried without each one, the last first. Then it is
 * tried without each node that it starts.
 * @param tryShorter returns the fix with these commands, if it does as much as `best`
 */
export async function withoutIdleSteps<Fix extends { readonly commands: readonly Words[] }>(
  whole: Fix,
  tryShorter: (commands: readonly Words[], best: Fix) => Promise<Fix | undefined>,
): Promise<Fix> {
  let best = whole;
  if (whole.commands.length > maxTriedSteps) return whole;
  for (let index = whole.commands.length - 1; index >= 0 && best.commands.length > 1; index--) {
    best = (await tryShorter(best.commands.toSpliced(index, 1), best)) ?? best;
  }
  for (const index of best.commands.keys()) {
    const ids = startedIds(best.commands[index]!);
    for (const id of ids.length <= maxTriedSteps ? ids.toReversed() : []) {
      const start = best.commands[index]!;
      if (startedIds(start).length === 1) break;
      best = (await tryShorter(best.commands.with(index, start.toSpliced(start.lastIndexOf(id), 1)), best)) ?? best;
    }
  }
  return best;
}

/** The nodes of a plain start. One with options applies a setting, which all of its nodes need. */
function startedIds([name, , verb, ...rest]: Words): readonly string[] {
  return name === 'kafka-lab' && verb === 'start' && rest.every((word) => /^\d+$/.test(word)) ? rest : [];
}

type TriedFix = Pick<Repair, 'price' | 'outcome' | 'newLeader'>;

/**
 * Whether a fix costs no more than another, and mends the named partitions as well and as soon. What else it mends
 * does not count.
 * @param isOutageOnly the problem is an outage, so a replica may stay out of sync
 */
export function servesAsWell(
  one: TriedFix,
  other: TriedFix,
  named: ReadonlySet<string>,
  isOutageOnly: boolean,
): boolean {
  const faultsOf = ({ price, outcome, newLeader }: TriedFix): readonly (number | undefined)[] => [
    ...[price?.lostRecords, price?.offlinePartitions, newLeader && lossCount(newLeader), newLeader?.acknowledgedCount],
    ...[outcome?.worse.length, outcome?.meanwhile?.length, outcome?.lessProtected.length],
    ...[outcome?.deletedCopies?.records, outcome?.lostByWaiting?.records],
    outageCount(outcome, named),
    isOutageOnly ? 0 : outcome?.remaining.filter(({ partition }) => named.has(partition)).length,
    isOutageOnly ? 0 : outcome?.later.filter((partition) => named.has(partition)).length,
  ];
  const limits = faultsOf(other);
  return faultsOf(one).every((count = 0, index) => count <= (limits[index] ?? 0));
}
