// What waiting, or the fix above a sentence, does to records and partitions.

import { type Hearing, type Judges, judge, type Verdict } from '../judge';
import type { Moment, Written } from '../moment';
import { lostBeyond, restMs } from '../report/losses';
import { hasNoLeader, holdsForAll, isDisturbed } from '../trials';
import { counted, restOfLine, textLike } from '../values';
import { failsWrite } from './symptoms';

/** The cluster at rest after the fix. Undefined if the fix writes a file, or a pending command would interfere. */
async function afterFix({ now, commands }: Hearing): Promise<Moment | undefined> {
  if (isDisturbed(now, restMs) || commands.some((each) => each.startsWith('echo '))) return undefined;
  let fixed = now;
  for (const each of commands) fixed = await fixed.after(each);
  return fixed.later(restMs);
}

const aboutFix = (
  holds: (hearing: Hearing, fixed: Moment, count: number, names: string[]) => Promise<Verdict> | Verdict,
  noun = 'record',
) =>
  judge([counted(noun), textLike('[^)]+')], async (hearing, count, text) => {
    const fixed = await afterFix(hearing);
    return fixed && holds(hearing, fixed, count, text.match(/\w+-\d+/g) ?? []);
  });

const areIn = (records: readonly Written[], count: number, names: readonly string[]) =>
  records.length === count && names.every((name) => records.some(({ partition }) => partition === name));

const lostByWaiting = async (now: Moment) => lostBeyond(await now.later(restMs), now);

/** No consumer reads Kafka's own topics, so their records have no entry in the user's ledger. */
const hasOwnTopics = ({ allPartitions, partitions }: Moment) => allPartitions.length > partitions.length;

const losesRecords = (isCounted: (record: Written, subject: string) => boolean) =>
  judge([counted('record')], async (hearing, count) => {
    const { now, subject } = hearing;
    const fixed = await afterFix(hearing);
    if (!fixed || hasOwnTopics(now)) return undefined;
    // What waiting loses too is no price of the fix.
    const lost = await lostBeyond(fixed, await now.later(restMs));
    return lost.filter((each) => isCounted(each, subject)).length === count;
  });

export const fixJudges: Judges = {
  'It loses {0}.': losesRecords(() => true),
  'But other partitions lose {0}.': losesRecords(({ partition }, subject) => partition !== subject),
  'If you only wait, you lose {0} after an acknowledgement ({1}).': judge(
    [counted('record'), textLike('[^)]+')],
    async ({ now, line, lines, subject }, count, names) => {
      if (hasOwnTopics(now)) return undefined;
      const isToldAbove = lines[lines.indexOf(line) - 1]?.startsWith('You lose');
      const lost = (await lostByWaiting(now)).filter(({ partition }) => !isToldAbove || partition !== subject);
      return areIn(lost, count, names.match(/\w+-\d+/g)!);
    },
  ),
  'It does not prevent the loss of {0} ({1}), which waiting loses too.': aboutFix(
    async ({ now }, fixed, count, names) => {
      const [waited, lost] = [await lostByWaiting(now), await lostBeyond(fixed, now)];
      const both = lost.filter(({ value }) => waited.some((each) => each.value === value));
      return hasOwnTopics(now) ? undefined : areIn(both, count, names);
    },
  ),
  'It deletes the last copy of {0} that the leader has lost ({1}). On a real cluster, copy the log first.': aboutFix(
    async ({ now }, fixed, count, names) => {
      const stored = (await now.records()).filter(({ heldBy }) => heldBy.length > 0);
      const gone = (await fixed.lostRecords()).filter(
        ({ heldBy, value }) => heldBy.length === 0 && stored.some((each) => each.value === value),
      );
      return hasOwnTopics(now)
        ? undefined
        : areIn(
            gone.filter(({ partition }) => names.includes(partition)),
            count,
            names,
          );
    },
  ),
  'Less protected than before: {0} ({1}).': aboutFix(({ now }, fixed, count, names) => {
    const weaker = now.allPartitions.filter(({ name, configuredMinIsr, replicas }) => {
      const then = fixed.partition(name);
      return then.configuredMinIsr < configuredMinIsr || then.replicas.length < replicas.length;
    });
    return weaker.length === count && names.every((name) => weaker.some((each) => each.name === name));
  }, 'partition'),
  'Worse than before: {0}.': judge([restOfLine], async (hearing, troubles) => {
    const fixed = await afterFix(hearing);
    const isWorse = async (name: string) => {
      const [old, then] = [hearing.now.partition(name), fixed!.partition(name)];
      return then.isr.length < old.isr.length || hasNoLeader(then) || failsWrite(fixed!, then);
    };
    return fixed && holdsForAll(troubles.match(/\w+-\d+/g)!, isWorse);
  }),
};
