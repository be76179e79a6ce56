import { translatorFor } from '../../../../base/text/language';
import { distinctPhrases, type Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { evaluateCheck, parseCheck } from '../../../common/checks/check';
import { suggestedServer } from '../../../common/command/hints/suggestedServer';
import { hasContinued } from '../../../views/changes/states';
import type { Change, Span } from './change';
import type { Moment } from './moment';
import {
  controllerChanges,
  faultChanges,
  migrationChanges,
  processChanges,
  runningBrokersCheck,
  sessionChanges,
} from './nodeChanges';
import { placementChanges } from './placementChanges';
import type { Question } from './question';
import { groupChanges, recordChanges } from './recordChanges';
import { settingChanges, topicChanges } from './topicChanges';

/** All changes between two moments. See `Change`. */
export interface Summary {
  readonly cause: Phrase;
  /** Cluster time. */
  readonly tookMs: number;
  readonly effects: readonly Phrase[];
  /** The effects again, each kind with its reasons. */
  readonly explained: readonly Pick<Change, 'effects' | 'reasons'>[];
  readonly shortEffect: Phrase | undefined;
  /** Empty if nothing has changed that a check can read. */
  readonly checks: readonly string[];
  /** Those of the processes and the faults. */
  readonly failureChecks: readonly string[];
  readonly shownBy: readonly string[];
  /** The best one comes first. A lab asks at most one of them. */
  readonly questions: readonly Question[];
  /** There were only failures, which Kafka has not noticed yet. */
  readonly isUnnoticed: boolean;
  /** Otherwise `cause` tells only the first one. */
  readonly hasOneCause: boolean;
  /** The changes have happened by themselves. */
  readonly isWait: boolean;
  /** Set if there was nothing but a write. */
  readonly kindOfWrite: string | undefined;
}

export function summaryOf(view: StoredCluster, before: Moment, after: Moment): Summary {
  // After `undo` or a second `init`, the two moments are not of one history.
  if (!hasContinued(view, before.state)) return summaryOf(view, after, after);
  const span: Span = { view, before, after, server: suggestedServer(view) };
  const failures = [...processChanges(span), ...faultChanges(span)];
  const [placements, records] = [placementChanges(span), recordChanges(span)];
  const changes = [
    ...failures,
    ...migrationChanges(span),
    ...placements,
    // A write may create its topic, so it comes first.
    ...records,
    ...topicChanges(span),
    ...settingChanges(span),
    ...groupChanges(span),
    // Sessions matter to a story only if no partition does.
    ...(placements.length === 0 ? sessionChanges(span) : []),
    ...controllerChanges(span, placements.length === 0),
  ];
  const hasRecords = [...after.records.values()].some(({ committed }) => committed > 0);
  const checks = [
    ...changes.flatMap((change) => change.checks),
    ...runningBrokersCheck(span),
    ...(placements.length > 0 && hasRecords ? ['no record lost'] : []),
  ];
  const [cause, ...otherCauses] = changes.map((change) => change.cause).filter((each) => each !== undefined);
  return {
    cause: cause ?? ['time passes'],
    tookMs: after.state.nowMs - before.state.nowMs,
    effects: changes.flatMap(({ effects = [] }) => effects),
    explained: changes,
    shortEffect: placements[0]?.shortEffect,
    checks: checks.filter((check) => passes(view, check)),
    failureChecks: failures.flatMap((change) => change.checks),
    shownBy: [...new Set(changes.flatMap(({ shownBy = [] }) => shownBy))],
    // A question tells one cause, so it would omit the others.
    questions: otherCauses.length > 0 ? [] : questionsOf(placements[0]?.questions, records[0]?.questions),
    isUnnoticed: changes.length > 0 && changes.every(({ mayBeNoticedLater }) => mayBeNoticedLater),
    hasOneCause: otherCauses.length === 0,
    isWait: cause === undefined,
    kindOfWrite: changes.length === 1 ? changes[0]!.kindOfWrite : undefined,
  };
}

/** A loss outweighs the election that has caused it. The fate of records depends on the facts of both. */
function questionsOf(onPlacement: readonly Question[] = [], onRecords: readonly Question[] = []): readonly Question[] {
  const placementFacts = onPlacement[0]?.facts ?? [];
  const withBoth = onRecords.map((each) => ({ ...each, facts: distinctPhrases([...placementFacts, ...each.facts]) }));
  return onRecords[0]?.kind === 'lost' ? [...withBoth, ...onPlacement] : [...onPlacement, ...withBoth];
}

/** A value such as "not set" would be read as a pattern. A check with it is left out. */
function passes(view: StoredCluster, text: string): boolean {
  const check = parseCheck(text);
  return check.ok && !text.includes('\n') && evaluateCheck(view, check.value).passed;
}

/**
 * A clause at the beginning of a sentence or a title. No English clause begins with a topic's name. It has one line,
 * because a line break in a setting's value would end a script's comment.
 */
export function capitalized(clause: Phrase, language: string): string {
  const text = translatorFor(language)(clause).replace(/[\s\p{Cc}]+/gu, ' ');
  return language === 'en' ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

/** The lines of a part's comment, such as "Broker 1 stops, and broker 2 leads orders-0." */
export function sentencesOf({ cause, effects, shortEffect }: Summary, language: string): readonly string[] {
  const [first, ...others] = effects;
  const clauses: readonly Phrase[] = [first ? ['{0}, and {1}', cause, shortEffect ?? first] : cause, ...others];
  return clauses.map((clause) => `${capitalized(clause, language)}.`);
}
