import type { Phrase } from '../../base/text/phrase';
import type { StoredCluster } from '../../sim/model/storedCluster';
import type { CliContext } from '../command/context';
import { provedCauses } from './provedCauses';
import type { Repair } from './repairs';
import type { Suspect } from './suspects';
import { caseOf, type SymptomCase } from './symptomCase';
import type { Symptom } from './symptoms';
import { SymptomTrials } from './symptomTrials';
import { testedRepairs } from './testedRepairs';
import { type RunTrial, withTrials } from './trials';

// Something is a cause only if removing it on a copy removes the symptom. A repair is offered only if it works there.

type Cause = Pick<Suspect, 'kind' | 'nodes' | 'text'> & { readonly isProved: boolean };

/** `--format json` prints these fields. */
export interface Diagnosis extends Pick<Symptom, 'kind' | 'subject'> {
  readonly sentences: readonly Phrase[];
  /** The cluster time (ms) at which it ends without a command. Null if it lasts, and missing without a trial. */
  readonly endsAtMs?: number | null;
  /** What running producers add to the causes. */
  readonly lastsBecause?: readonly Phrase[];
  readonly causes: readonly Cause[];
  /** The safe ones come first. A partition without a leader has more fixes in its `waysOut`, with their prices. */
  readonly repairs: readonly Repair[];
}

/** Finds the causes and the repairs of symptoms. It closes the sessions of this process. */
export async function diagnose(
  context: CliContext,
  findSymptoms: (view: StoredCluster) => readonly Symptom[],
): Promise<readonly Diagnosis[]> {
  const cases = context.open().read((view) => findSymptoms(view).map((symptom) => caseOf(view, symptom)));
  if (!cases.some(({ canTry }) => canTry)) return cases.map(withoutTrials);
  return withTrials(context, async (runTrial) => {
    const diagnoses: Diagnosis[] = [];
    for (const each of cases) diagnoses.push(each.canTry ? await byTrials(runTrial, each) : withoutTrials(each));
    return diagnoses;
  });
}

function withoutTrials({
  symptom: { kind, subject },
  sentences,
  lastsBecause,
  likelySuspects,
}: SymptomCase): Diagnosis {
  return {
    kind,
    subject,
    sentences,
    ...(lastsBecause.length > 0 && { lastsBecause }),
    causes: likelySuspects.map(asPossibleCause),
    repairs: [],
  };
}

async function byTrials(runTrial: RunTrial, known: SymptomCase): Promise<Diagnosis> {
  const trials = new SymptomTrials(runTrial, known);
  const ownEndMs = (await trials.endAfter([]))?.atMs ?? null;
  const endsAtMs = known.lastsBecause.length > 0 ? null : ownEndMs;
  const lasts = endsAtMs === null;
  const proved = await provedCauses(trials, known, ownEndMs ?? Infinity);
  const possible = lasts ? known.likelySuspects : known.awaitedSuspects;
  return {
    ...withoutTrials(known),
    endsAtMs,
    causes: proved.length > 0 ? proved.map(asProvedCause) : possible.map(asPossibleCause),
    repairs: lasts ? await testedRepairs(trials, known, proved) : [],
  };
}

const asProvedCause = ({ kind, nodes, text }: Suspect): Cause => ({ kind, nodes, text, isProved: true });
const asPossibleCause = ({ kind, nodes, text }: Suspect): Cause => ({ kind, nodes, text, isProved: false });
