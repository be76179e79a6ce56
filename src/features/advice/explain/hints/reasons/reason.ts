import { andMore, distinctPhrases, joinPhrases, type Phrase } from '../../../../../base/text/phrase';
import { isBroker } from '../../../../../sim/model/liveness';
import type { ClusterView } from '../../../../../sim/model/turn';
import { explainCommand } from '../../../../common/command/hints/suggestedCommand';
import type { Blockers } from './blockers';

/** Why a tool has failed, and one next command. No trial has run, so it promises no repair. */
export interface Reason {
  /** Whole sentences. */
  readonly text: Phrase;
  /** Undefined if the text says what to do. */
  readonly command?: Phrase | undefined;
}

export const reasonText = (reason: Reason | undefined): Phrase | undefined =>
  reason?.command === undefined ? reason?.text : ['{0} See: {1}', reason.text, reason.command];

const maxBlockers = 3;

/** @param subject what `kafka-lab explain` takes to show more */
export const explained = (text: Phrase, subject = ''): Reason => ({
  text,
  command: explainCommand(subject),
});

/** An effect with its causes. Undefined if nothing is in the way. */
export function blockedBy(effect: Phrase, blockers: Blockers, subject = ''): Reason | undefined {
  const distinct = distinctPhrases(blockers);
  const named = joinPhrases(distinct.slice(0, maxBlockers));
  if (named === undefined) return undefined;
  const causes = andMore(named, distinct.length - maxBlockers);
  return explained(['{0}.', ['{0}: {1}', effect, causes]], subject);
}

export function firstReason<T>(items: Iterable<T>, reasonOf: (item: T) => Reason | undefined): Reason | undefined {
  for (const item of items) {
    const reason = reasonOf(item);
    if (reason) return reason;
  }
  return undefined;
}

export function inOneText(sentences: readonly Phrase[]): Phrase {
  return sentences.reduce((text, sentence) => ['{0} {1}', text, sentence]);
}

/** The page of the first of these nodes that is a broker. The cluster's page shows only its worst failures. */
export function brokerSubject(view: ClusterView, ids: readonly number[]): string {
  const broker = ids.flatMap((id) => view.node(id) ?? []).find(isBroker);
  return broker ? `broker ${broker.id}` : '';
}

/** Like `blockedBy`, with the page of the first broker that has a blocker. */
export function blockedAt(
  view: ClusterView,
  effect: Phrase,
  ids: readonly number[],
  blockersOf: (id: number) => Blockers,
): Reason | undefined {
  const blockedIds = [...new Set(ids)].filter((id) => blockersOf(id).length > 0);
  return blockedBy(effect, blockedIds.flatMap(blockersOf), brokerSubject(view, blockedIds));
}
