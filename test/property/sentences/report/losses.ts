import { type Hearing, type Judges, judge, partOfValue } from '../judge';
import type { Moment, Written } from '../moment';
import { command, counted, number, partitions, type Selection, textLike } from '../values';
import { offeredWait } from './waits';

/** The acknowledged records that are lost in `one`, but not in `other`. */
export async function lostBeyond(one: Moment, other: Moment): Promise<readonly Written[]> {
  const keyOf = ({ partition, offset, leaderEpoch }: Written) => `${partition} ${offset} ${leaderEpoch}`;
  const known = new Set((await other.lostRecords()).map(keyOf));
  return (await one.lostRecords()).filter((each) => !known.has(keyOf(each)));
}

/** Longer than two periodic checks of the controller, which may hold an unclean election, ms. */
export const restMs = 12 * 60_000;

/** A record counts as lost only when its last follower truncates it, so the cluster comes to rest. */
const atRestAfter = async (now: Moment, offer: string) => (await now.after(offer)).later(restMs);

export async function lostByWait({ now, lines }: Pick<Hearing, 'now' | 'lines'>): Promise<readonly Written[]> {
  return lostBeyond(await atRestAfter(now, offeredWait(lines)!), now);
}

/** The command at the end of the line above a warning. */
const offerAbove = ({ line, lines }: Hearing): string =>
  /kafka-lab .*$/.exec(lines[lines.indexOf(line) - 1] ?? '')?.[0] ?? '';

const are = (records: readonly Written[], count: number, place: Selection): boolean =>
  records.length === count && place.is([...new Set(records.map(({ partition }) => partition))]);

const explained = (explain: string) => explain.replace('kafka-lab explain ', '');

/** "2 acknowledged records of a-0" */
const recordsOfPlace = {
  pattern: `\\d+ acknowledged records? of (?:${partitions.pattern})`,
  read: (text: string) => ({ count: Number.parseInt(text, 10), place: partitions.read(text.split(' of ')[1]!) }),
};

const areNamed = (lost: readonly Written[], { count, place }, explain: string): boolean =>
  are(lost, count, place) && lost.some(({ partition }) => partition === explained(explain));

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
  'Take it back: {0}': judge([command], async ({ before, now }) => {
    const undone = await now.after('kafka-lab undo');
    return undone.result.exitCode === 0 && (await lostBeyond(undone, before)).length === 0;
  }),
  'Careful, waiting loses {0}. First see: {1}': judge([recordsOfPlace, command], async ({ now }, named, explain) =>
    areNamed(await lostBeyond(await now.later(restMs), now), named, explain),
  ),
  'Careful, {2} loses {0}. First see: {1}': judge(
    [recordsOfPlace, command, textLike('that command')],
    async (hearing, named, explain) => {
      const { now } = hearing;
      const [after, waited] = [await atRestAfter(now, offerAbove(hearing)), await now.later(restMs)];
      return areNamed(await lostBeyond(after, waited), named, explain);
    },
  ),
  'that command': partOfValue,
  '1 acknowledged record of {0}': partOfValue,
  '{1} acknowledged records of {0}': partOfValue,
  // A trial would have to write all records of a load.
  'Not checked: whether that command loses acknowledged records. First see: {0}': judge(
    [command],
    (hearing) => 'loadedTopics' in hearing.now.stored && offerAbove(hearing) !== '',
  ),
};
