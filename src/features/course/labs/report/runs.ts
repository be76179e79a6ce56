import { compareTexts } from '../../../../base/compareTexts';
import type { Message } from '../../../../base/text/phrase';
import type { Progress } from '../../../../storage/files/labProgress';
import type { HandInResult } from '../handIns/handIn';
import { bestOfRun } from '../handIns/learners';
import type { HandedInWork } from './readClass';

// A *run* of a lab lasts from its start until it is begun again. Hand-ins with one name and different runs come from
// one person who has repeated the lab, or from two people. Nothing in the files tells which.

/** The runs of each name and lab, each with its best hand-in. */
function runsByLearner({ handIns }: HandedInWork): readonly (readonly HandInResult[])[] {
  const groups = new Map<string, HandInResult[]>();
  for (const [result, { progress }] of handIns) {
    const key = JSON.stringify([result.name, result.lab]);
    const runs = groups.get(key) ?? [];
    const at = runs.findIndex((other) => isSameRun(handIns.get(other)!.progress, progress));
    if (at < 0) runs.push(result);
    else runs[at] = bestOfRun(runs[at]!, result);
    groups.set(key, runs);
  }
  return [...groups.values()];
}

/** Learners who import one export share its start. Their answers tell them apart, because a run never changes one. */
function isSameRun(one: Progress, other: Progress): boolean {
  if (one.startedMs !== other.startedMs || one.attempt !== other.attempt) return false;
  return Object.entries(one.steps).every(([number, { answers }]) =>
    answers.every(({ text }, at) => text === (other.steps[Number(number)]?.answers[at]?.text ?? text)),
  );
}

/** One result for each name, lab and run. */
export function runsOf(work: HandedInWork): readonly HandInResult[] {
  return runsByLearner(work).flat();
}

/** Undefined if each name has one run of each lab. */
export function namesakeWarning(work: HandedInWork): Message | undefined {
  const repeated = runsByLearner(work).filter((runs) => runs.length > 1);
  const names = [...new Set(repeated.map(([run]) => run!.name))].sort(compareTexts);
  if (names.length === 0) return undefined;
  return [
    'Hand-ins with the same name hold different runs of a lab, so the name may be two people: {0}',
    names.join(', '),
  ];
}
