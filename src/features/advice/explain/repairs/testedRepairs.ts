import { joinPhrases } from '../../../../base/text/phrase';
import type { Suspect } from '../diagnosis/suspects';
import type { SymptomCase } from '../diagnosis/symptomCase';
import type { SymptomTrials } from '../diagnosis/symptomTrials';
import type { Words } from '../diagnosis/trials';
import { longWaitMs } from '../partition/nextLeader';
import type { Damage } from './damage';
import { withoutIdleSteps } from './idleSteps';
import type { Aftermath } from './outcome';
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

/** The repairs for a symptom that ends by itself at `endsAtMs`. Saving time is worth no risk and no further replica. */
export async function fasterRepairs(
  trials: SymptomTrials,
  known: SymptomCase,
  causes: readonly Suspect[],
  endsAtMs: number,
): Promise<readonly Repair[]> {
  if (endsAtMs - known.nowMs < longWaitMs) return [];
  const otherRepairs = known.otherRepairs.filter(({ isSafe, kind }) => isSafe && kind !== 'more-replicas');
  const repairs = await testedRepairs(trials.before(endsAtMs), { ...known, otherRepairs }, causes);
  return repairs.filter(({ isSafe }) => isSafe);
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
    const after = await trials.aftermath(trials.stepsThatRemove(causes));
    return after && { kind: 'earlier-id', text, commands, ...(await judged(trials, after)) };
  }
  // Another leader may keep more records, so `leaderRepairs` compares the candidates instead.
  if (known.leadership === 'leaderless' && known.symptom.kind !== 'deletion') return undefined;
  const after = commands.length > 0 ? await trials.aftermath(commands) : undefined;
  if (!after) return undefined;
  const changesAddress = causes.some(({ kind }) => kind === 'wrong-address');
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
  const resultOf = ({ price, outcome }: Pick<Repair, 'price' | 'outcome'>): string => JSON.stringify([price, outcome]);
  return withoutIdleSteps(whole, async (commands, best) => {
    const after = await trials.aftermath(stepsWithPlan({ ...best, commands }));
    return after && resultOf(await judged(trials, after)) === resultOf(best) ? { ...best, commands } : undefined;
  });
}

/** For example, a container that advertises localhost serves this computer, but no longer its followers. */
function locksOthersOut(after: Damage, before: Damage): boolean {
  return after.wrongAddresses.some(
    ({ broker, from }) => !before.wrongAddresses.some((old) => old.broker === broker && old.from === from),
  );
}

async function judged(trials: SymptomTrials, after: Aftermath): Promise<Pick<Repair, 'isSafe' | 'price' | 'outcome'>> {
  const { outcome, ...judgement } = await trials.baseline.judge(after);
  return { ...judgement, ...(trials.letsTimePass && { outcome }) };
}
