import { longWaitMs } from '../partition/nextLeader';
import type { Suspect } from './suspects';
import type { SymptomCase } from './symptomCase';
import type { SymptomEnd, SymptomTrials } from './symptomTrials';

/** The removal of these suspects has ended the symptom on a copy. */
interface Proof {
  readonly removed: readonly Suspect[];
  readonly end: SymptomEnd;
}

export interface ProvedCauses {
  /** A lasting repair removes these. */
  readonly all: readonly Suspect[];
  /** Those of `all` that do not hold the symptom now. They would bring it back, as after a preferred election. */
  readonly later: readonly Suspect[];
}

type Prove = (removed: readonly Suspect[]) => Promise<Proof | undefined>;

/**
 * A smallest set whose removal ends the symptom, and the suspects that can take the place of one of its members.
 * @param trials if the symptom ends by itself, they must accept only an earlier end
 */
export async function provedCauses(trials: SymptomTrials, known: SymptomCase): Promise<ProvedCauses> {
  const prove: Prove = async (removed) => {
    const end = removed.length > 0 ? await trials.endWithout(removed) : undefined;
    return end && { removed, end };
  };
  const first = await firstProof(prove, known.suspects);
  if (!first) return { all: [], later: [] };
  const smallest = await withoutNeedless(prove, first);
  const causes: Suspect[] = [];
  for (const suspect of known.suspects) {
    if (smallest.removed.includes(suspect) || (await canStandIn(prove, suspect, smallest, known))) causes.push(suspect);
  }
  return { all: causes, later: await laterCauses(trials, smallest.removed) };
}

async function laterCauses(trials: SymptomTrials, removed: readonly Suspect[]): Promise<readonly Suspect[]> {
  let present = removed;
  // A throttle is a cause because it adds a long wait, and not because the symptom would stay.
  for (const suspect of removed.filter(({ kind }) => kind !== 'throttle')) {
    const others = without(present, suspect);
    if (others.length > 0 && (await trials.pausesWithout(others))) present = others;
  }
  const later = removed.filter((each) => !present.includes(each));
  // A symptom that pauses without any removal tells nothing about them.
  return later.length > 0 && (await trials.pausesWithout([])) ? [] : later;
}

const without = (all: readonly Suspect[], one: Suspect): readonly Suspect[] => all.filter((each) => each !== one);

/** Also tries subsets: a suspect that cannot be removed, such as a broker that fails to start, must not hide others. */
async function firstProof(prove: Prove, all: readonly Suspect[]): Promise<Proof | undefined> {
  const allButOne = all.map((each) => without(all, each));
  const onlyOne = all.length > 2 ? all.map((each) => [each]) : [];
  for (const removed of [all, ...allButOne, ...onlyOne]) {
    const proof = await prove(removed);
    if (proof) return proof;
  }
  return undefined;
}

async function withoutNeedless(prove: Prove, first: Proof): Promise<Proof> {
  let proof = first;
  for (const suspect of first.removed.toReversed()) {
    const smaller = await prove(without(proof.removed, suspect));
    // A throttle never blocks a replica. It is a cause if it adds a long wait.
    if (smaller && (suspect.kind !== 'throttle' || smaller.end.atMs - proof.end.atMs < longWaitMs)) proof = smaller;
  }
  return proof;
}

/** Whether the proof also holds with this suspect in the place of a member, like the second of two dead followers. */
async function canStandIn(prove: Prove, suspect: Suspect, proof: Proof, { leadership }: SymptomCase): Promise<boolean> {
  if (suspect.nodes.length === 0 && suspect.kind !== 'throttle') return false;
  for (const member of proof.removed) {
    const other = await prove([...without(proof.removed, member), suspect]);
    // Without the help of this suspect, a throttled replica still catches up, but late.
    if (other && member.kind === 'throttle' && other.end.atMs - proof.end.atMs >= longWaitMs) continue;
    // A broker that returns and takes the leadership only hides what is wrong with the present leader.
    if (other && (leadership !== 'led' || other.end.leader === proof.end.leader)) return true;
  }
  return false;
}
