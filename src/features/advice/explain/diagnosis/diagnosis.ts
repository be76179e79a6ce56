import { byRules } from '../../../../base/orderedRules';
import type { Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { CliContext } from '../../../common/command/context';
import { acknowledgedLosses, lossCount, type NextLeader } from '../partition/newLeader';
import { Baseline, conditionOf, type Outcome, outageCount } from '../repairs/outcome';
import type { Repair } from '../repairs/repair';
import { leaderRepairs, waitForLeader } from '../repairs/solutions';
import { fasterRepairs, testedRepairs } from '../repairs/testedRepairs';
import type { Horizon } from './horizon';
import { provedCauses } from './provedCauses';
import type { Suspect } from './suspects';
import { caseOf, type SymptomCase } from './symptomCase';
import type { Symptom } from './symptoms';
import { SymptomTrials } from './symptomTrials';
import { type RunTrial, withTrials } from './trials';

// Something is a cause only if removing it on a copy removes the symptom. A repair is offered only if it works there.

type Cause = Pick<Suspect, 'kind' | 'nodes' | 'text' | 'otherWordings'> & {
  readonly isProved: boolean;
  /** No trial has proved it, but it keeps away a node for which the symptom waits. */
  readonly isShown?: true;
};

/** `--format json` prints these fields. */
export interface Diagnosis extends Pick<Symptom, 'kind' | 'subject' | 'troubles'>, Horizon {
  readonly sentences: readonly Phrase[];
  /** The cluster time (ms) of its end without a command. Null if it outlasts the trial, and missing without one. */
  readonly endsAtMs?: number | null;
  /** The whole cluster after that end. */
  readonly outcome?: Outcome;
  /** What running producers add to the causes. */
  readonly lastsBecause?: readonly Phrase[];
  readonly causes: readonly Cause[];
  /** What is no cause now, but would bring the symptom back. A repair removes that too. */
  readonly returnsBecause?: readonly Phrase[];
  /** For a partition without a leader: the next one if the user does nothing. Null if none is elected. */
  readonly next?: NextLeader | null;
  /** Every page shows them in this order: the one that keeps most records comes first. */
  readonly repairs: readonly Repair[];
}

/** Finds the causes and the repairs of symptoms. It closes the sessions of this process. */
export async function diagnose(
  context: CliContext,
  findSymptoms: (view: StoredCluster) => readonly Symptom[],
): Promise<readonly Diagnosis[]> {
  const cases = context.open().read((view) => findSymptoms(view).map((symptom) => caseOf(view, symptom)));
  if (!cases.some(({ canTry, solutions }) => canTry || solutions)) return cases.map(withoutTrials);
  const condition = context.open().read(conditionOf);
  return withTrials(context, async (runTrial) => {
    const baseline = new Baseline(runTrial, condition);
    const diagnoses: Diagnosis[] = [];
    for (const each of cases) {
      const found = each.canTry ? await byTrials(runTrial, each, baseline) : withoutTrials(each);
      const { repairs, ...next } = await nextLeaders(runTrial, each, baseline);
      diagnoses.push({ ...found, ...next, repairs: [...found.repairs, ...repairs].sort(mostRecordsFirst) });
    }
    return diagnoses;
  });
}

const mostRecordsFirst = byRules<Repair>(
  ({ price, outcome, newLeader }) =>
    (price?.lostRecords ?? 0) +
    (outcome?.lostByWaiting?.records ?? 0) +
    (newLeader ? acknowledgedLosses(newLeader) : 0),
  ({ newLeader }) => (newLeader ? lossCount(newLeader) : 0),
  ({ isSafe }) => !isSafe,
  ({ outcome, isSafe }) => (isSafe ? outageCount(outcome) : 0),
);

async function nextLeaders(
  runTrial: RunTrial,
  { symptom: { partition }, solutions }: SymptomCase,
  baseline: Baseline,
): Promise<Pick<Diagnosis, 'next' | 'repairs'>> {
  if (!partition || !solutions) return { repairs: [] };
  const next = (await runTrial([], (copy) => waitForLeader(copy, partition, solutions.records))) ?? null;
  return { next, repairs: await leaderRepairs(runTrial, partition, solutions, next, baseline) };
}

function withoutTrials({
  symptom: { kind, subject, troubles },
  sentences,
  lastsBecause,
  likelySuspects,
  shownSuspects,
}: SymptomCase): Diagnosis {
  return {
    kind,
    subject,
    sentences,
    ...(troubles && { troubles }),
    ...(lastsBecause.length > 0 && { lastsBecause }),
    causes: unprovedCauses(likelySuspects, shownSuspects),
    repairs: [],
  };
}

async function byTrials(runTrial: RunTrial, known: SymptomCase, baseline: Baseline): Promise<Diagnosis> {
  const trials = new SymptomTrials(runTrial, known, baseline);
  const { atMs: ownEndMs, outcome, ...horizon } = await trials.ownEnd();
  const endsAtMs = known.lastsBecause.length > 0 ? null : ownEndMs;
  const lasts = endsAtMs === null;
  const { all: proved, later } = await provedCauses(trials.before(ownEndMs ?? Infinity), known);
  const present = proved.filter((each) => !later.includes(each));
  const possible = lasts ? known.likelySuspects : known.awaitedSuspects;
  return {
    ...withoutTrials(known),
    endsAtMs,
    ...(outcome && !lasts && { outcome }),
    ...horizon,
    causes: present.length > 0 ? present.map(asProvedCause) : unprovedCauses(possible, known.shownSuspects),
    ...(later.length > 0 && { returnsBecause: later.map(({ text }) => text) }),
    repairs: lasts ? await testedRepairs(trials, known, proved) : await fasterRepairs(trials, known, proved, endsAtMs),
  };
}

const asProvedCause = ({ kind, nodes, text, otherWordings }: Suspect): Cause => ({
  kind,
  nodes,
  text,
  ...(otherWordings && { otherWordings }),
  isProved: true,
});

function unprovedCauses(suspects: readonly Suspect[], shown: readonly Suspect[]): readonly Cause[] {
  return suspects.map((suspect) => {
    const { kind, nodes, text } = suspect;
    return { kind, nodes, text, isProved: false, ...(shown.includes(suspect) && { isShown: true }) };
  });
}
