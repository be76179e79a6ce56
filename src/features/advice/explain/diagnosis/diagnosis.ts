import { byRules } from '../../../../base/orderedRules';
import type { Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import type { CliContext } from '../../../common/command/context';
import type { FormatOption } from '../../../common/command/printing/output';
import type { FirstLine } from '../../../views/description/forecast';
import { lossCount, maxListedRecords, type NextLeader } from '../partition/newLeader';
import { Baseline, conditionOf, outageCount } from '../repairs/outcome';
import type { Outcome, Repair } from '../repairs/repair';
import { stepsWithPlan } from '../repairs/repairs';
import { leaderRepairs, waitForLeader } from '../repairs/solutions';
import { betterThanWaiting, testedRepairs } from '../repairs/testedRepairs';
import { statusAfter } from './afterwards';
import type { Horizon } from './horizon';
import type { Clause } from './requestPath';
import { isAboutController } from './requestPath';
import type { Suspect } from './suspects';
import { caseOf, type SymptomCase } from './symptomCase';
import type { Symptom } from './symptoms';
import { namedPartitions } from './symptoms';
import { SymptomTrials } from './symptomTrials';
import { type RunTrial, withTrials } from './trials';

// The state says what is in a symptom's way. A repair is offered only if it works on a copy.

/** `--format json` prints these fields. */
export interface Diagnosis extends Pick<Symptom, 'kind' | 'subject' | 'troubles'>, Horizon {
  readonly sentences: readonly Phrase[];
  /** A clause for all that stands in the way, in the order in which the failing request meets it. */
  readonly because: readonly Phrase[];
  /** The faulty conditions among these. */
  readonly causes: readonly Pick<Suspect, 'kind' | 'nodes' | 'text'>[];
  /** See `Obstacles`. */
  readonly hasUnknownCause?: true;
  readonly notes?: readonly Phrase[];
  /** The cluster time (ms) of the diagnosis. */
  readonly nowMs: number;
  /** The cluster time (ms) of its end without a command. Null if it outlasts the trial, and missing without one. */
  readonly endsAtMs?: number | null;
  /** The whole cluster after that end. */
  readonly outcome?: Outcome;
  /** What running producers add to the obstacles. */
  readonly lastsBecause?: readonly Phrase[];
  /** For a partition without a leader: the next one if the user does nothing. Null if none is elected. */
  readonly next?: NextLeader | null;
  /** Every page shows them in this order: the one that keeps most records comes first. */
  readonly repairs: readonly Repair[];
  /** What only a page needs. Missing in JSON. */
  readonly page?: {
    /** The same as `because`, with their kinds. */
    readonly clauses: readonly Clause[];
    /** The faulty conditions that are not in the way. A fix may end them too. */
    readonly bystanders: readonly Suspect[];
    /** How `status` begins when the symptom ends by itself. */
    readonly end?: FirstLine & { readonly atMs: number };
  };
}

/** Whether one of these diagnoses says that no controller can decide. */
export function lacksController(diagnoses: readonly Diagnosis[]): boolean {
  return diagnoses.some(({ page }) => page?.clauses.some(isAboutController));
}

export interface DiagnosisOptions extends FormatOption {
  /** Orders the symptoms by the cluster without a command, so that only the first one needs trials of its own. */
  readonly worstOf?: WorstOf | undefined;
}

/** @param waiting the outcome if the user does nothing */
export type WorstOf = (view: StoredCluster, symptoms: readonly Symptom[], waiting: Outcome | undefined) => Symptom;

/** Finds the obstacles and the repairs of symptoms. It closes the sessions of this process. */
export async function diagnose(
  context: CliContext,
  findSymptoms: (view: StoredCluster) => readonly Symptom[],
  { format, worstOf }: DiagnosisOptions,
): Promise<readonly Diagnosis[]> {
  const { symptoms, canTry } = context
    .open()
    .read((view) => ({ symptoms: findSymptoms(view), canTry: allowsTrials(view) }));
  const casesAfter = (waiting: Outcome | undefined): readonly SymptomCase[] =>
    context
      .open()
      .read((view) =>
        (worstOf ? [worstOf(view, symptoms, waiting)] : symptoms).map((symptom) =>
          caseOf(view, symptom, format === 'json' ? Infinity : maxListedRecords),
        ),
      );
  if (symptoms.length === 0) return [];
  const pageOf = ({ clauses, suspects, causes }: SymptomCase): Pick<Diagnosis, 'page'> =>
    format === 'json' ? {} : { page: { clauses, bystanders: suspects.filter((each) => !causes.includes(each)) } };
  if (!canTry) return casesAfter(undefined).map((each) => ({ ...withoutTrials(each), ...pageOf(each) }));
  const condition = context.open().read(conditionOf);
  return withTrials(context, async (runTrial) => {
    const baseline = new Baseline(runTrial, condition);
    const waited = await baseline.afterWaiting();
    const diagnoses: Diagnosis[] = [];
    for (const each of casesAfter(waited && baseline.outcomeOfWaiting(waited))) {
      const found = await byTrials(runTrial, each, baseline);
      const { repairs, ...next } = await nextLeaders(runTrial, each, baseline);
      const all = [...found.repairs, ...repairs].sort(mostRecordsFirst);
      const diagnosis = { ...found, ...next, ...pageOf(each), repairs: all };
      diagnoses.push(diagnosis.page ? await withLaterStates(runTrial, diagnosis) : withoutTrialSteps(diagnosis));
    }
    return diagnoses;
  });
}

/** Adds the first line of `status` after each fix, and after the symptom's own end. */
async function withLaterStates(runTrial: RunTrial, diagnosis: Diagnosis): Promise<Diagnosis> {
  const { next, endsAtMs, nowMs, page } = diagnosis;
  const repairs: Repair[] = [];
  for (const repair of diagnosis.repairs) {
    const afterwards = await statusAfter(runTrial, repair.trialSteps ?? stepsWithPlan(repair), repair.waitMs);
    repairs.push({ ...repair, afterwards });
  }
  const atMs = next === undefined ? endsAtMs : next?.atMs;
  const atEnd = atMs ? await statusAfter(runTrial, [], atMs - nowMs) : undefined;
  return { ...diagnosis, repairs, page: { ...page!, ...(atEnd && { end: { ...atEnd, atMs: atMs! } }) } };
}

function withoutTrialSteps(diagnosis: Diagnosis): Diagnosis {
  return { ...diagnosis, repairs: diagnosis.repairs.map(({ trialSteps: _, ...repair }) => repair) };
}

const mostRecordsFirst = byRules<Repair>(
  ({ price, outcome, newLeader }) =>
    (price?.lostRecords ?? 0) + (outcome?.lostByWaiting?.records ?? 0) + (newLeader?.acknowledgedCount ?? 0),
  ({ newLeader }) => (newLeader ? lossCount(newLeader) : 0),
  ({ isSafe }) => !isSafe,
  ({ outcome }) => outcome?.meanwhile?.length ?? 0,
  ({ outcome, isSafe }) => (isSafe ? outageCount(outcome) : 0),
);

async function nextLeaders(
  runTrial: RunTrial,
  { symptom, solutions }: SymptomCase,
  baseline: Baseline,
): Promise<Pick<Diagnosis, 'next' | 'repairs'>> {
  const { partition } = symptom;
  if (!partition || !solutions) return { repairs: [] };
  const mayCome = !(await baseline.afterWaiting())?.isStill;
  const next = (mayCome && (await runTrial([], (copy) => waitForLeader(copy, partition, solutions.records)))) || null;
  return {
    next,
    repairs: await leaderRepairs(runTrial, partition, solutions, next, baseline, namedPartitions(symptom)),
  };
}

function withoutTrials(known: SymptomCase): Diagnosis {
  const { symptom, sentences, clauses, causes, hasUnknownCause, notes, lastsBecause, nowMs } = known;
  const { kind, subject, troubles } = symptom;
  return {
    kind,
    subject,
    sentences,
    ...(troubles && { troubles }),
    nowMs,
    because: clauses.map(({ text }) => text),
    ...(hasUnknownCause && { hasUnknownCause }),
    causes: causes.map(({ kind, nodes, text }) => ({ kind, nodes, text })),
    ...(notes.length > 0 && { notes }),
    ...(lastsBecause.length > 0 && { lastsBecause }),
    repairs: [],
  };
}

async function byTrials(runTrial: RunTrial, known: SymptomCase, baseline: Baseline): Promise<Diagnosis> {
  const trials = new SymptomTrials(runTrial, known, baseline);
  const { atMs: ownEndMs, outcome, ...horizon } = await trials.ownEnd();
  const endsAtMs = known.lastsBecause.length > 0 ? null : ownEndMs;
  const lasts = endsAtMs === null;
  return {
    ...withoutTrials(known),
    endsAtMs,
    ...(outcome && !lasts && { outcome }),
    ...horizon,
    repairs: lasts
      ? await testedRepairs(trials, known)
      : await betterThanWaiting(trials, known, endsAtMs, outcome?.lostByWaiting !== undefined),
  };
}
