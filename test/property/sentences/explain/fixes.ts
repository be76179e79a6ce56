// What waiting, or the fix above a sentence, does to records and partitions.

import { type Hearing, introduction, type Judges, judge, type Verdict } from '../judge';
import type { Moment, Written } from '../moment';
import { lostBeyond, restMs } from '../report/losses';
import { hasNoLeader, holdsForAll, isDisturbed } from '../trials';
import { counted, duration, number, otherSentence, restOfLine, textLike } from '../values';
import { failsWrite } from './symptoms';

/** The cluster at rest after the fix. Undefined if the fix writes a file, or a pending command would interfere. */
async function afterFix({ now, commands }: Hearing): Promise<Moment | undefined> {
  if (isDisturbed(now, restMs) || commands.some((each) => each.endsWith('> plan.json'))) return undefined;
  return (await afterCommands(now, commands)).later(restMs);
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

async function afterCommands(now: Moment, commands: readonly string[]): Promise<Moment> {
  let then = now;
  for (const each of commands) then = await then.after(each);
  return then;
}

export const fixJudges: Judges = {
  'Fix that loses {0}: {1}': judge(
    [textLike('\\d+ records?|"[^"]*"(?:, "[^"]*")*'), otherSentence],
    async (hearing, what) => {
      const { now, lines, line } = hearing;
      const fixed = await afterFix(hearing);
      // The sentences below such a title say which records it counts.
      const hasDetails = /^(?:You lose|Other partitions)/.test(lines[lines.indexOf(line) + 1] ?? '');
      if (!fixed || hasOwnTopics(now) || hasDetails) return undefined;
      if (!what.startsWith('"'))
        return (await lostBeyond(fixed, await now.later(restMs))).length === Number.parseInt(what, 10);
      const lost = (await fixed.lostRecords()).map(({ value }) => `"${value}"`);
      return what.split(', ').every((value) => value.endsWith('..."') || lost.includes(value));
    },
  ),
  'Other partitions lose {0}.': losesRecords(({ partition }, subject) => partition !== subject),
  '{0} after {1}': judge([otherSentence, duration], async ({ now, commands, line, subject }, _, wait) => {
    const id = /broker (\d+) leads/.exec(line)?.[1];
    if (!id || isDisturbed(now, restMs) || commands.some((each) => each.endsWith('> plan.json'))) return undefined;
    const then = await (await afterCommands(now, commands)).later(wait.maxMs);
    return then.partition(subject).listedLeader === Number(id);
  }),
  'Meanwhile: {0}.': judge([restOfLine], async ({ now, commands }, troubles) => {
    const stopped = await afterCommands(
      now,
      commands.slice(0, commands.findLastIndex((each) => / stop /.test(each)) + 1),
    );
    const names = troubles.match(/\w+-\d+/g)!;
    return holdsForAll(
      names,
      (name) => hasNoLeader(stopped.partition(name)) || failsWrite(stopped, stopped.partition(name)),
    );
  }),
  'It also ends this: {0}.': introduction,
  'Add brokers.': judge([], async (hearing) => {
    const fixed = await afterFix(hearing);
    return fixed && fixed.brokers.length > hearing.now.brokers.length;
  }),
  'Move the group to the first offset that it has not read. The missing records do not return.': judge(
    [],
    async ({ now, commands }) => {
      if (!now.server) return undefined;
      const fixed = await afterCommands(now, commands);
      const group = /--group (\S+)/.exec(commands[0]!)![1];
      const problems = (fixed.stored.offsetProblems ?? []).filter((each) => each.group === group);
      return problems.every(({ kind }) => kind === 'expired' || kind === 'lost');
    },
  ),
  'Careful: if broker {0} returns now, you lose {1} ({2}).': judge(
    [number, counted('record'), textLike('[^)]+')],
    async ({ now }, id, count, names) => {
      if (hasOwnTopics(now) || isDisturbed(now, restMs)) return undefined;
      const start = now.node(id).process === 'paused' ? 'fault resume' : 'broker start';
      const started = await (await now.after(`kafka-lab ${start} ${id}`)).later(restMs);
      return areIn(await lostBeyond(started, await now.later(restMs)), count, names.match(/\w+-\d+/g)!);
    },
  ),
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
};
