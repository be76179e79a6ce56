import { type Judges, judge, type Scene } from '../judge';
import type { Moment } from '../moment';
import { duration } from '../values';

const switchedTo = (mode: string) =>
  judge([], ({ before, now }) => now.stored.clockMode === mode && before.stored.clockMode !== mode);

async function isAllTheSame({ before, now }: Scene): Promise<boolean> {
  const stateOf = async (moment: Moment) => {
    const nodes = [...moment.brokers, ...moment.controllers].map(({ id, process, state }) => [id, process, state]);
    return JSON.stringify([nodes, moment.allPartitions, moment.stored.faults, await moment.records()]);
  };
  return (await stateOf(before)) === (await stateOf(now));
}

export const clockJudges: Judges = {
  'The clock now follows the real time.': switchedTo('live'),
  'The clock now stands still between commands.': switchedTo('manual'),
  'The clock now stands still, and sleep in a script moves it.': switchedTo('script'),
  'The clock moved by {0}.': judge([duration], ({ before, now }, time) => time.is(now.nowMs - before.nowMs)),
  'The clock moved by {0}. Nothing else has changed.': judge(
    [duration],
    (hearing, time) => time.is(hearing.now.nowMs - hearing.before.nowMs) && isAllTheSame(hearing),
  ),
  'The clock went back by {0}. Nothing else has changed.': judge(
    [duration],
    (hearing, time) => time.is(hearing.before.nowMs - hearing.now.nowMs) && isAllTheSame(hearing),
  ),
  'Nothing has changed.': judge([], (hearing) => hearing.now.nowMs === hearing.before.nowMs && isAllTheSame(hearing)),
};
