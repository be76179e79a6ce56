import { partitionText } from '../../../base/protocol/topicPartition';
import { durationPhrase } from '../../../base/text/durations';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { brokersPhrase } from '../../../sim/story/basicEvents';
import { type Findings, type Happening, shareOfPartitions } from './findings';
import type { Outage } from './outages';
import type { BrokerLoss, Restart, RollingRestart } from './trials';

/** How a kind of rehearsal says when some outages happened. */
interface Times<Some extends Outage> {
  /** For outages that have not ended. */
  lasting(outages: readonly Some[]): Phrase;
  /** @param duration such as "for 9.0 s" */
  temporary(outages: readonly Some[], duration: Phrase): Phrase;
}

/** What the death of brokers has done, the worst first. */
export function lossHappenings({ brokers, hasController, outages, findings }: BrokerLoss): readonly Happening[] {
  const whileDown: Phrase = [
    brokers.length === 1 ? 'while broker {0} was down' : 'while brokers {0} were down',
    brokers.join(', '),
  ];
  const happenings = outageHappenings(outages, findings, { lasting: () => whileDown, temporary: (_, time) => time });
  happenings.sort((one, other) => Number(other.isHarm) - Number(one.isHarm));
  if (!hasController) {
    const clause: Phrase = ['no controller could elect a leader or change an ISR {0}', whileDown];
    return [{ clause, isHarm: true }, ...happenings];
  }
  return happenings.length > 0 ? happenings : [calm(whileDown)];
}

/** What a rolling restart has done, the worst first. */
export function restartHappenings({ restarts, findings }: RollingRestart): readonly Happening[] {
  const named = (some: readonly Pick<Restart, 'broker'>[]): Phrase =>
    brokersPhrase([...new Set(some.map(({ broker }) => broker))]);
  const during = (some: readonly Pick<Restart, 'broker'>[]): Phrase => ['during the restart of {0}', named(some)];
  const happenings = outageHappenings([...outagesWithBroker(restarts)], findings, {
    lasting: (outages) => ['from the restart of {0} on', named(outages)],
    temporary: (outages, duration) => ['{0} during the restart of {1}', duration, named(outages)],
  });
  const withoutController = restarts.filter(({ losesController }) => losesController);
  if (withoutController.length > 0) {
    const clause: Phrase = ['no controller could elect a leader or change an ISR {0}', during(withoutController)];
    happenings.push({ clause, isHarm: true });
  }
  const behind = restarts.filter(({ staysBehind }) => staysBehind);
  if (behind.length > 0)
    happenings.push({ clause: ['{0} did not return to every ISR after the restart', named(behind)], isHarm: true });
  const harmless = restarts.filter(({ outages, losesController }) => outages.length === 0 && !losesController);
  // Each interruption counts in a restart, because a clean stop needs none.
  const harms = happenings.map((happening) => ({ ...happening, isHarm: true }));
  return harmless.length > 0 ? [...harms, calm(during(harmless))] : harms;
}

export function* outagesWithBroker(restarts: readonly Restart[]): Iterable<Outage & { readonly broker: number }> {
  for (const { broker, outages } of restarts) for (const outage of outages) yield { broker, ...outage };
}

function calm(when: Phrase): Happening {
  return { clause: ['no partition went offline or under min ISR {0}', when], isHarm: false };
}

/** A partition stands in one clause about its availability, and in one about its records. */
function outageHappenings<Some extends Outage>(
  outages: readonly Some[],
  findings: Findings,
  times: Times<Some>,
): Happening[] {
  const happenings: Happening[] = [];
  const add = (some: readonly Some[], clauseOf: (subject: Phrase) => Phrase, isHarm = true): void => {
    if (some.length === 0) return;
    happenings.push({ clause: clauseOf(shareOfPartitions(new Set(some.map(partitionText)), findings)), isHarm });
  };
  let untold = outages;
  const take = (matches: (outage: Some) => boolean): readonly Some[] => {
    const taken = untold.filter(matches);
    untold = untold.filter((outage) => !matches(outage));
    return taken;
  };
  const timeOf = (some: readonly Some[], durationMsOf: (outage: Some) => number): Phrase => {
    const durations = new Set(some.map(durationMsOf));
    const longest = durationPhrase(Math.max(...durations));
    return times.temporary(some, [durations.size === 1 ? 'for {0}' : 'for up to {0}', longest]);
  };

  const withLoss = outages.filter(({ lostRecords }) => lostRecords > 0);
  const lostCount = withLoss.reduce((sum, { lostRecords }) => sum + lostRecords, 0);
  add(withLoss, (subject) => ['{0} lost {1} after an acknowledgement', subject, countPhrase(lostCount, 'record')]);
  const offline = take(({ withoutLeaderMs }) => withoutLeaderMs === null);
  add(offline, (subject) => ['{0} had no leader {1}', subject, times.lasting(offline)]);
  const unclean = outages.filter(({ hasUncleanElection, lostRecords }) => hasUncleanElection && lostRecords === 0);
  add(unclean, (subject) => ['{0} had an unclean election, which can lose records', subject]);
  const refusing = take(({ belowMinIsrMs }) => belowMinIsrMs === null);
  add(refusing, (subject) => ['{0} refused writes with acks=all {1}', subject, times.lasting(refusing)]);
  const waiting = take(({ waitsForDead }) => waitsForDead);
  add(waiting, (subject) => ['{0} confirmed no write with acks=all {1}', subject, times.lasting(waiting)]);
  const overdue = take(({ overdueWaitMs }) => overdueWaitMs !== undefined);
  add(overdue, (subject) => [
    '{0} confirmed no write with acks=all {1}, which is longer than a producer retries',
    subject,
    timeOf(overdue, ({ overdueWaitMs }) => overdueWaitMs!),
  ]);
  const leaderless = take(({ withoutLeaderMs: ms, belowMinIsrMs }) => ms! > 0 && ms! >= belowMinIsrMs!);
  add(
    leaderless,
    (subject) => ['{0} had no leader {1}', subject, timeOf(leaderless, ({ withoutLeaderMs }) => withoutLeaderMs!)],
    leaderless.some(({ belowMinIsrMs }) => belowMinIsrMs !== 0),
  );
  const refusedBriefly = take(({ belowMinIsrMs }) => belowMinIsrMs! > 0);
  add(refusedBriefly, (subject) => [
    '{0} refused writes with acks=all {1}',
    subject,
    timeOf(refusedBriefly, ({ belowMinIsrMs }) => belowMinIsrMs!),
  ]);
  return happenings;
}
