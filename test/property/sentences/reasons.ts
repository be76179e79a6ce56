// The sentences of reasons. property/reasons judges their facts, so here a sentence must only be that of a stored one.

import { english } from '../../../src/base/text/phrase';
import { reasonSentences } from '../../../src/sim/story/reasonText';
import { type Hearing, type Judges, judge } from './judge';
import { kindsIn } from './kinds';
import { type Event, idsIn } from './moment';
import { nodes, number, numbers, textLike } from './values';

const fact = textLike('[\\d.]+ s|(?:[Bb]rokers? )?\\d+(?:, ?\\d+)*|[a-z.]+\\.(?:ms|seconds)|ISR|ELR');

function sentencesIn({ reasons = [], cause }: Event): readonly string[] {
  const expiry = cause.rule === 'session-expired' ? [{ kind: cause.rule, brokers: [cause.node.id], ...cause }] : [];
  const all = [...reasons, ...expiry.map((each) => ({ ...each, kind: 'session-expired' }))];
  const ofEachBroker = all.flatMap((each) => each.brokers?.map((id) => ({ ...each, brokers: [id] })) ?? [each]);
  return ofEachBroker.flatMap((each) => reasonSentences([each]).map(english));
}

/** A report joins the reasons of several brokers. The sentence is stored if that of each broker is. */
function isAmong(stored: readonly string[], sentence: string): boolean {
  const [several, initial, ids = ''] = /([Bb])rokers (\d+(?:, \d+)+)/.exec(sentence) ?? [];
  const ofEach = (id: number) => stored.includes(sentence.replace(several!, `${initial}roker ${id}`));
  return stored.includes(sentence) || (several !== undefined && idsIn(ids).every(ofEach));
}

/** @param eventsOf the events whose reasons the output may give */
function quotations(eventsOf: (hearing: Hearing) => Promise<readonly Event[]>): Judges {
  const entries = kindsIn(['sim/story/reasonText.ts'])
    .filter((kind) => kind.endsWith('.'))
    .map((kind) => {
      const values = Array.from(new Set(kind.match(/\{\d\}/g)), () => fact);
      const holds = async (hearing: Hearing, ...texts: string[]) => {
        const { subject, now } = hearing;
        const events = (await eventsOf(hearing)).filter((each) => subject === '' || each.subject === subject);
        const { leader, replicas } = now.partition(subject) ?? {};
        const isFirstLeader = leader && !events.some(({ kind }) => kind.endsWith('election'));
        // A reassignment may have changed the replicas since then.
        const listed = /\d,\d/.test(texts[1] ?? '') ? idsIn(texts[1]!) : [leader!];
        const isMoved = events.some(({ kind }) => kind === 'reassignment');
        const first = isFirstLeader ? [{ kind: 'first-leader', leader, replicas: isMoved ? listed : replicas }] : [];
        const stored = [...events, { reasons: first, cause: {} } as unknown as Event].flatMap(sentencesIn);
        return isAmong(
          stored,
          kind.replaceAll(/\{(\d)\}/g, (_, index) => texts[Number(index)]!),
        );
      };
      return [kind, judge(values, holds)];
    });
  return Object.fromEntries(entries);
}

const isrOf = ({ now, subject }: Hearing) => now.partition(subject).isr;
const areIn = (isr: readonly number[], ids: readonly number[]) => ids.every((id) => isr.includes(id));
const areOutside = (isr: readonly number[], ids: readonly number[]) => !ids.some((id) => isr.includes(id));
/** The ISR may have changed again since the high watermark moved. */
const ifIsrStayed = async (hearing: Hearing, holds: boolean) => {
  const changes = (await hearing.now.eventsSince(hearing.before)).filter(
    ({ subject, isr }) => subject === hearing.subject && isr,
  );
  return holds || (changes.length > 0 ? undefined : false);
};

/** No event has the reason of a high watermark. */
const watermarkJudges: Judges = {
  'It had waited until a fetch showed that {0} had the records.': judge([nodes], (hearing, { ids }) =>
    ifIsrStayed(hearing, areIn(isrOf(hearing), ids)),
  ),
  'It waits only for the ISR, and {0} had left the ISR.': judge([nodes], (hearing, { ids }) =>
    ifIsrStayed(hearing, areOutside(isrOf(hearing), ids)),
  ),
  '{0} had left the ISR, but this release moves it only with a write.': judge(
    [nodes],
    (hearing, { ids }) =>
      hearing.now.stored.profile === '2.8-zk' && ifIsrStayed(hearing, areOutside(isrOf(hearing), ids)),
  ),
  'It needs at least {1} replicas in the ISR, and {0} had just joined.': judge(
    [nodes, number],
    (hearing, { ids }, minIsr) =>
      hearing.now.partition(hearing.subject).minIsr === minIsr && ifIsrStayed(hearing, areIn(isrOf(hearing), ids)),
  ),
  'The whole ISR ({0}) had the records.': judge([numbers], (hearing, ids) =>
    ifIsrStayed(hearing, isrOf(hearing).join() === ids.join()),
  ),
};

export const reportedReasons: Judges = {
  ...quotations(({ now, before }) => now.eventsSince(before)),
  ...watermarkJudges,
};

export const explainedReasons: Judges = quotations(({ now }) => now.data('events --all'));
