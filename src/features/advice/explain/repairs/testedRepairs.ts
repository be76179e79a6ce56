import { joinPhrases } from '../../../../base/text/phrase';
import type { Suspect } from '../diagnosis/suspects';
import type { SymptomCase } from '../diagnosis/symptomCase';
import { namedPartitions } from '../diagnosis/symptoms';
import type { SymptomTrials } from '../diagnosis/symptomTrials';
import type { Words } from '../diagnosis/trials';
import { isOutage } from '../diagnosis/troubles';
import { longWaitMs, noticeableMs } from '../partition/nextLeader';
import type { Damage } from './damage';
import { servesAsWell, withoutIdleSteps } from './idleSteps';
import type { AfterFix } from './outcome';
import type { Repair } from './repair';
import { commandsOf, trialStepsOf } from './repairSteps';
import { stepsWithPlan } from './repairs';

/** The repairs that end the symptom on a copy. */
export async function testedRepairs(trials: SymptomTrials, known: SymptomCase): Promise<readonly Repair[]> {
  const repairs = [...(await removals(trials, known))];
  // If the commands remove only some of the obstacles, another repair needs them too.
  const preparation = repairs.length > 0 ? [] : removingCommands(known, known.causes);
  for (const candidate of known.otherRepairs) {
    const repair =
      (await testOther(trials, candidate, preparation)) ??
      (preparation.length > 0 ? await testOther(trials, candidate, []) : undefined);
    if (repair) repairs.push(repair);
  }
  return repairs;
}

/**
 * The repairs for a symptom that ends by itself: those that are faster, or that prevent a loss. Saving time is worth no
 * risk, outage or new replica.
 */
export async function betterThanWaiting(
  trials: SymptomTrials,
  known: SymptomCase,
  endsAtMs: number,
  waitingLoses: boolean,
): Promise<readonly Repair[]> {
  // Applications notice every second of an outage, but not of a replica that is out of sync.
  const minSavedMs = isOutage(known.symptom.kind) ? noticeableMs : longWaitMs;
  if (!waitingLoses && endsAtMs - known.nowMs < minSavedMs) return [];
  const otherRepairs = known.otherRepairs.filter(({ isSafe, kind }) => isSafe && kind !== 'more-replicas');
  const deadlineMs = waitingLoses ? Infinity : endsAtMs - noticeableMs;
  const repairs = await testedRepairs(trials.before(deadlineMs), { ...known, otherRepairs });
  return repairs.filter(({ isSafe, outcome }) => isSafe && (waitingLoses || !outcome?.meanwhile));
}

/** In the order in which they can be removed. */
function inOrder({ suspects }: SymptomCase, removed: readonly Suspect[]): readonly Suspect[] {
  return suspects.filter((each) => removed.includes(each));
}

function removingCommands(known: SymptomCase, removed: readonly Suspect[]): readonly Words[] {
  return commandsOf(inOrder(known, removed).flatMap(({ commands = [] }) => commands));
}

/** With more obstacles, a trial without each one takes too long. */
const maxOmitted = 6;

/**
 * Removes what is in the way now. If that is slow or does not last, it also removes what would be in the way next, such
 * as a throttle. If an obstacle cannot be removed, as when a broker fails to start, the others may be enough. They
 * are also tried alone if the whole removal loses records.
 */
async function removals(trials: SymptomTrials, known: SymptomCase): Promise<readonly Repair[]> {
  const isRemovable = ({ commands, advice }: Suspect): boolean => commands !== undefined || advice !== undefined;
  const [causes, all] = [known.causes.filter(isRemovable), known.suspects.filter(isRemovable)];
  if (causes.length === 0) return [];
  let whole = await testRemoval(trials, known, causes);
  const waitMs = whole?.waitMs ?? Infinity;
  const wider = waitMs >= longWaitMs && all.length > causes.length && (await testRemoval(trials, known, all));
  if (wider && waitMs - wider.waitMs! >= longWaitMs) whole = wider;
  const found = whole ? [whole] : [];
  const lossOf = (repair: Repair | undefined): number => (repair ? repair.price!.lostRecords : Infinity);
  for (const omitted of lossOf(whole) > 0 && causes.length <= maxOmitted ? causes : []) {
    const partial = await testRemoval(
      trials,
      known,
      causes.filter((each) => each !== omitted),
    );
    if (partial && lossOf(partial) < lossOf(whole)) return [partial, ...found];
  }
  return found;
}

async function testRemoval(
  trials: SymptomTrials,
  known: SymptomCase,
  removed: readonly Suspect[],
): Promise<Repair | undefined> {
  const commands = removingCommands(known, removed);
  const text = joinPhrases(removed.map(({ advice }) => advice).filter((advice) => advice !== undefined));
  if (text) {
    const steps = trialStepsOf(inOrder(known, removed).flatMap((each) => each.removal ?? each.commands!));
    const after = await trials.aftermath(steps);
    return after && { kind: 'earlier-id', text, commands, trialSteps: steps, ...(await judged(trials, after)) };
  }
  // Another leader may keep more records, so `leaderRepairs` compares the candidates instead.
  if (known.leadership === 'leaderless' && known.symptom.kind !== 'deletion') return undefined;
  const after = commands.length > 0 ? await trials.aftermath(commands) : undefined;
  if (!after) return undefined;
  const changesAddress = removed.some(({ kind }) => kind === 'wrong-address');
  if (changesAddress && locksOthersOut(after.damage, trials.baseline.now.damage)) return undefined;
  return shortened(trials, { kind: 'restore', commands, ...(await judged(trials, after)) });
}

async function testOther(
  trials: SymptomTrials,
  repair: Repair,
  preparation: readonly Words[],
): Promise<Repair | undefined> {
  if (repair.kind === 'acks-1') return (await trials.deliversWithAcks1()) ? repair : undefined;
  const commands = [...preparation, ...repair.commands];
  const after = await trials.aftermath(stepsWithPlan({ ...repair, commands }));
  if (!after) return undefined;
  const judgement = await judged(trials, after);
  return shortened(trials, { ...repair, commands, ...judgement, isSafe: repair.isSafe && judgement.isSafe });
}

function shortened(trials: SymptomTrials, whole: Repair): Promise<Repair> {
  // Without an outcome, a step may mend what no trial compares.
  if (!trials.letsTimePass) return Promise.resolve(whole);
  const { symptom } = trials.known;
  const named = namedPartitions(symptom);
  return withoutIdleSteps(whole, async (commands, best) => {
    const after = await trials.aftermath(stepsWithPlan({ ...best, commands }));
    const shorter = after && { ...best, commands, ...(await judged(trials, after)), isSafe: best.isSafe };
    const doesAsMuch =
      shorter && servesAsWell(shorter, best, named, isOutage(symptom.kind)) && after.waitMs - best.waitMs! < longWaitMs;
    return doesAsMuch ? shorter : undefined;
  });
}

/** For example, a container that advertises localhost serves this computer, but no longer its followers. */
function locksOthersOut(after: Damage, before: Damage): boolean {
  return after.wrongAddresses.some(
    ({ broker, from }) => !before.wrongAddresses.some((old) => old.broker === broker && old.from === from),
  );
}

async function judged(
  trials: SymptomTrials,
  after: AfterFix,
): Promise<Pick<Repair, 'isSafe' | 'price' | 'outcome' | 'waitMs'>> {
  const { outcome, ...judgement } = await trials.baseline.judge(after);
  return { ...judgement, ...(trials.letsTimePass && { outcome }) };
}
