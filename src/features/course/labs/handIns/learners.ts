import { compareTexts } from '../../../../base/compareTexts';
import type { HandInResult } from './handIn';
import type { LearnerPractice } from './practiceState';
import type { ReplayedResult } from './replayedResult';

/** All that a class has handed in. */
export interface ClassWork {
  readonly results: readonly HandInResult[];
  readonly replayed: readonly ReplayedResult[];
  readonly practice: readonly LearnerPractice[];
}

/** One person's work. The fields of a lab's result sum up all their labs. */
export interface LearnerResult extends HandInResult {
  readonly labsBegun: number;
  readonly labsDone: number;
  readonly drillsPlayed: number;
  readonly drillsPassed: number;
  /** The mean of the exams. */
  readonly examScore: number | null;
  /**
   * Numbers of exercises. One is known if its last try was right, and learned if it no longer returns. Null if no
   * hand-in has the state of practice.
   */
  readonly practice: Readonly<Record<'tried' | 'known' | 'due' | 'learned', number>> | null;
}

/** One result for each name. Work that was handed in several times counts once, with its best result. */
export function byLearner({ results, replayed, practice }: ClassWork): readonly LearnerResult[] {
  const names = new Set([...results, ...replayed, ...practice].map(({ name }) => name));
  return [...names].sort(compareTexts).map((name) => {
    const isOwn = (work: { readonly name: string }) => work.name === name;
    const labs = bestLabs(results.filter(isOwn));
    const graded = bestReplayed(replayed.filter(isOwn));
    const drills = graded.filter(({ kind }) => kind === 'drill').flatMap((each) => each.drills);
    return {
      name,
      ...sumOfLabs(labs),
      labsBegun: labs.length,
      labsDone: labs.filter(({ finished }) => finished).length,
      drillsPlayed: drills.length,
      drillsPassed: drills.filter(({ score }) => score.passed).length,
      examScore: meanScore(graded.filter(({ kind }) => kind === 'exam')),
      practice: latestCounts(practice.filter(isOwn)),
    };
  });
}

/** Each learner's best result in each lab. */
export function bestLabs(results: readonly HandInResult[]): readonly HandInResult[] {
  return bestOfEach(results, compareLabs);
}

/** Each learner's best result in each exam and drill. */
export function bestReplayed(replayed: readonly ReplayedResult[]): readonly ReplayedResult[] {
  return bestOfEach(replayed, (one, other) => one.score - other.score);
}

/** Of two equal results, the one with more help, steps or answers is the later one. */
function compareLabs(one: HandInResult, other: HandInResult): number {
  const fields = ['finished', 'score', 'stepsDone', 'solutions', 'hints', 'stepsBegun', 'answers', 'attempts'] as const;
  return fields.reduce((order, field) => order || Number(one[field]) - Number(other[field]), 0);
}

function bestOfEach<T extends { readonly name: string; readonly lab: string }>(
  results: readonly T[],
  compare: (one: T, other: T) => number,
): readonly T[] {
  const best = new Map<string, T>();
  for (const result of results) {
    const key = JSON.stringify([result.name, result.lab]);
    if (compare(result, best.get(key) ?? result) >= 0) best.set(key, result);
  }
  return [...best.values()];
}

function sumOfLabs(labs: readonly HandInResult[]): Omit<HandInResult, 'name'> {
  const sum = (count: (lab: HandInResult) => number) => labs.reduce((total, lab) => total + count(lab), 0);
  const finished = labs.filter((lab) => lab.finished);
  return {
    lab: labs.map(({ lab }) => lab).join(' '),
    profile: [...new Set(labs.map(({ profile }) => profile))].join(' '),
    stepsDone: sum((lab) => lab.stepsDone),
    stepsBegun: sum((lab) => lab.stepsBegun),
    stepsSkipped: sum((lab) => lab.stepsSkipped),
    finished: labs.length > 0 && finished.length === labs.length,
    hints: sum((lab) => lab.hints),
    solutions: sum((lab) => lab.solutions),
    failedChecks: sum((lab) => lab.failedChecks),
    rightAnswers: sum((lab) => lab.rightAnswers),
    answers: sum((lab) => lab.answers),
    minutes: sum((lab) => lab.minutes),
    // Beginning the next lab must not lower the score.
    score: meanScore(finished.length > 0 ? finished : labs),
    skippedCompletely: labs.length > 0 && labs.every((lab) => lab.skippedCompletely),
    attempt: Math.max(0, ...labs.map(({ attempt }) => attempt ?? 0)) || null,
    attempts: Math.max(0, ...labs.map(({ attempts }) => attempts ?? 0)) || null,
    questions: labs.flatMap(({ lab, questions }) => questions.map((question) => ({ ...question, lab }))),
  };
}

function meanScore(results: readonly { readonly score: number | null }[]): number | null {
  const scores = results.flatMap(({ score }) => score ?? []);
  return scores.length > 0 ? Math.round(scores.reduce((sum, score) => sum + score) / scores.length) : null;
}

function latestCounts(states: readonly LearnerPractice[]): LearnerResult['practice'] {
  const exercises = states.toSorted((one, other) => one.atMs - other.atMs).at(-1)?.exercises;
  if (!exercises) return null;
  const count = (wanted: string) => exercises.filter(({ state }) => state === wanted).length;
  const known = exercises.filter(({ isKnown, state }) => isKnown ?? state !== 'due').length;
  return { tried: exercises.length, known, due: count('due'), learned: count('learned') };
}
