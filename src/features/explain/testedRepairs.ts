import { byRules } from '../../base/orderedRules';
import { joinPhrases } from '../../base/text/phrase';
import { commandsOf } from './repairSteps';
import { planFile, type Repair } from './repairs';
import type { Suspect } from './suspects';
import type { SymptomCase } from './symptomCase';
import type { SymptomEnd, SymptomTrials } from './symptomTrials';
import { type Words, writePlan } from './trials';

/** The repairs that end the symptom on a copy. Those that keep all data come first. */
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
    const repair = await testOther(trials, known, candidate, preparation);
    if (repair) repairs.push(repair);
  }
  return repairs.sort(byRules(({ isSafe }) => !isSafe));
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
    return end && { kind: 'earlier-id', text, commands, isSafe: isHarmless(end, known) };
  }
  const end = commands.length > 0 ? await trials.endAfter(commands) : undefined;
  if (!end) return undefined;
  if (causes.some(({ kind }) => kind === 'wrong-address') && locksOthersOut(end, known)) return undefined;
  // Another leader may keep more records. The page of the partition compares the candidates.
  const electsLeader = known.leadership === 'leaderless' && known.symptom.kind !== 'deletion';
  if (electsLeader && (end.damage.lostRecords > 0 || !known.hasRecords)) return undefined;
  return { kind: 'restore', commands, isSafe: isHarmless(end, known) };
}

async function testOther(
  trials: SymptomTrials,
  known: SymptomCase,
  repair: Repair,
  preparation: readonly Words[],
): Promise<Repair | undefined> {
  if (repair.kind === 'acks-1') return (await trials.deliversWithAcks1()) ? repair : undefined;
  const commands = [...preparation, ...repair.commands];
  const end = await trials.endAfter(repair.plan ? [writePlan(planFile, repair.plan), ...commands] : commands);
  return end && { ...repair, commands, isSafe: repair.isSafe && isHarmless(end, known) };
}

/** For example, a container that advertises localhost serves this computer, but no longer its followers. */
function locksOthersOut({ damage: after }: SymptomEnd, { damage: before }: SymptomCase): boolean {
  return after.wrongAddresses.some(
    ({ broker, from }) => !before.wrongAddresses.some((old) => old.broker === broker && old.from === from),
  );
}

function isHarmless({ damage: after }: SymptomEnd, { damage: before }: SymptomCase): boolean {
  return after.lostRecords <= before.lostRecords && after.offlinePartitions <= before.offlinePartitions;
}
