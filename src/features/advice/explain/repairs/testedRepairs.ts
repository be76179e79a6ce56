import { joinPhrases } from '../../../../base/text/phrase';
import type { Suspect } from '../diagnosis/suspects';
import type { SymptomCase } from '../diagnosis/symptomCase';
import type { SymptomEnd, SymptomTrials } from '../diagnosis/symptomTrials';
import type { Words } from '../diagnosis/trials';
import { longWaitMs } from '../partition/nextLeader';
import { type Damage, isFree, priceOf } from './damage';
import type { Repair } from './repair';
import { commandsOf } from './repairSteps';
import { stepsWithPlan } from './repairs';

/** The repairs that end the symptom on a copy. */
export async function testedRepairs(
  trials: SymptomTrials,
  known: SymptomCase,
  causes: readonly Suspect[],
): Promise<readonly Repair[]> {
  const removal = await testRemoval(trials, known, causes);
  const repairs = removal ? [removal] : [];
  // If the commands remove only some of the causes, another repair needs them too.
  const preparation = removal ? [] : removingCommands(causes);
  for (const candidate of known.otherRepairs) {
    const repair = await testOther(trials, candidate, preparation);
    if (repair) repairs.push(repair);
  }
  return repairs;
}

/** The repairs for a symptom that ends by itself at `endsAtMs`. Saving time is not worth a weaker setting. */
export async function fasterRepairs(
  trials: SymptomTrials,
  known: SymptomCase,
  causes: readonly Suspect[],
  endsAtMs: number,
): Promise<readonly Repair[]> {
  if (endsAtMs - known.nowMs < longWaitMs) return [];
  const otherRepairs = known.otherRepairs.filter(({ isSafe }) => isSafe);
  return testedRepairs(trials.before(endsAtMs), { ...known, otherRepairs }, causes);
}

function removingCommands(causes: readonly Suspect[]): readonly Words[] {
  return commandsOf(causes.flatMap(({ commands = [] }) => commands));
}

async function testRemoval(
  trials: SymptomTrials,
  known: SymptomCase,
  causes: readonly Suspect[],
): Promise<Repair | undefined> {
  const commands = removingCommands(causes);
  const text = joinPhrases(causes.map(({ advice }) => advice).filter((advice) => advice !== undefined));
  if (text) {
    const end = await trials.endWithout(causes);
    return end && { kind: 'earlier-id', text, commands, ...judged(trials, end) };
  }
  // Another leader may keep more records, so `leaderRepairs` compares the candidates instead.
  if (known.leadership === 'leaderless' && known.symptom.kind !== 'deletion') return undefined;
  const end = commands.length > 0 ? await trials.endAfter(commands) : undefined;
  if (!end) return undefined;
  if (causes.some(({ kind }) => kind === 'wrong-address') && locksOthersOut(end, trials.damageBefore)) return undefined;
  return { kind: 'restore', commands, ...judged(trials, end) };
}

async function testOther(
  trials: SymptomTrials,
  repair: Repair,
  preparation: readonly Words[],
): Promise<Repair | undefined> {
  if (repair.kind === 'acks-1') return (await trials.deliversWithAcks1()) ? repair : undefined;
  const commands = [...preparation, ...repair.commands];
  const end = await trials.endAfter(stepsWithPlan({ ...repair, commands }));
  if (!end) return undefined;
  const { isSafe, price } = judged(trials, end);
  return { ...repair, commands, isSafe: repair.isSafe && isSafe, price };
}

/** For example, a container that advertises localhost serves this computer, but no longer its followers. */
function locksOthersOut({ damage: after }: SymptomEnd, before: Damage): boolean {
  return after.wrongAddresses.some(
    ({ broker, from }) => !before.wrongAddresses.some((old) => old.broker === broker && old.from === from),
  );
}

function judged({ damageBefore }: SymptomTrials, { damage }: SymptomEnd): Pick<Repair, 'isSafe' | 'price'> {
  const price = priceOf(damageBefore, damage);
  return { isSafe: isFree(price), price };
}
