import { type Hearing, type Judges, judge } from '../judge';
import type { Moment, Written } from '../moment';
import { aWhileMs } from '../trials';
import { command, counted, number, partitions, type Selection } from '../values';
import { offeredWait } from './waits';

/** The acknowledged records that are lost in `one`, but not in `other`. */
export async function lostBeyond(one: Moment, other: Moment): Promise<readonly Written[]> {
  const keyOf = ({ partition, offset, leaderEpoch }: Written) => `${partition} ${offset} ${leaderEpoch}`;
  const known = new Set((await other.lostRecords()).map(keyOf));
  return (await one.lostRecords()).filter((each) => !known.has(keyOf(each)));
}

/** A record counts as lost only when its last follower truncates it, so the trial goes on for a while. */
export async function lostByWait({ now, lines }: Pick<Hearing, 'now' | 'lines'>): Promise<readonly Written[]> {
  return lostBeyond(await (await now.after(offeredWait(lines)!)).later(aWhileMs), now);
}

const are = (records: readonly Written[], count: number, place: Selection): boolean =>
  records.length === count && place.is([...new Set(records.map(({ partition }) => partition))]);

const explained = (explain: string) => explain.replace('kafka-lab explain ', '');

async function waitLoses(hearing: Hearing, place: Selection, explain: string, count = 1): Promise<boolean> {
  const lost = await lostByWait(hearing);
  return are(lost, count, place) && lost.some(({ partition }) => partition === explained(explain));
}

const hasUnequalLogs = (now: Moment, name: string) => now.partition(name).logs.length > 0;

export const lossJudges: Judges = {
  '1 acknowledged record of {0} is lost.': judge([partitions], async ({ before, now }, place) =>
    are(await lostBeyond(now, before), 1, place),
  ),
  '{1} acknowledged records of {0} are lost.': judge([partitions, number], async ({ before, now }, place, count) =>
    are(await lostBeyond(now, before), count, place),
  ),
  'No longer lost: {0} of {1}.': judge([counted('record'), partitions], async ({ before, now }, count, place) =>
    are(await lostBeyond(before, now), count, place),
  ),
  'Take it back: kafka-lab undo': judge([], async ({ before, now }) => {
    const undone = await now.after('kafka-lab undo');
    return undone.result.exitCode === 0 && (await lostBeyond(undone, before)).length === 0;
  }),
  'Careful, waiting loses 1 acknowledged record of {0}. First see: {1}': judge([partitions, command], waitLoses),
  'Careful, waiting loses {2} acknowledged records of {0}. First see: {1}': judge(
    [partitions, command, number],
    waitLoses,
  ),
  // A trial would have to write all records of a load.
  'Not checked: whether waiting loses acknowledged records. First see: {0}': judge(
    [command],
    ({ now, lines }) => 'loadedTopics' in now.stored && offeredWait(lines) !== undefined,
  ),
  'Careful, that command may lose acknowledged records. First see: {0}': judge([command], ({ now }, explain) =>
    hasUnequalLogs(now, explained(explain)),
  ),
};
