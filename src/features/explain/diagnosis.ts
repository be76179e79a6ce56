import { joinPhrases, type Phrase } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import { timeText } from '../../base/text/timeText';
import { hasActiveLeader } from '../../sim/log/replication';
import { findPartition } from '../../sim/model/findPartition';
import type { StoredCluster } from '../../sim/model/storedCluster';
import type { CliContext } from '../command/context';
import { hangingFollowers } from '../command/obstacles';
import { waitLimitMs } from './nextLeader';
import type { ExplainPrinter } from './printer';
import { joinCommands, planFile, type Repair, repairsBesidesRestoring } from './repairs';
import { type Suspect, suspectsFor } from './suspects';
import type { Symptom } from './symptoms';
import { allowsTrials, type RunTrial, type TrialStep, withTrials, writePlan } from './trials';
import { isReadAfterAcks1 } from './writes';

// Something is a cause only if removing it on a copy removes the symptom. A repair is offered only if it works there.

/** `--format json` prints these fields. */
export interface Diagnosis extends Pick<Symptom, 'kind' | 'subject'> {
  readonly sentences: readonly Phrase[];
  /** The cluster time (ms) at which it ends without a command. Null if it lasts, and missing without a trial. */
  readonly endsAtMs?: number | null;
  readonly causes: readonly (Pick<Suspect, 'kind' | 'nodes' | 'text'> & { readonly isProved: boolean })[];
  /** The safe ones come first. The fixes of a partition without a leader are in its `waysOut`, with their prices. */
  readonly repairs: readonly Repair[];
}

/** With more suspects, the trials take too long. */
const maxSuspects = 12;

/** Finds the causes and the repairs of symptoms. It closes the sessions of this process. */
export async function diagnose(
  context: CliContext,
  findSymptoms: (view: StoredCluster) => readonly Symptom[],
): Promise<readonly Diagnosis[]> {
  const cases = context.open().read((view) => findSymptoms(view).map((symptom) => caseOf(view, symptom)));
  if (!cases.some(({ canTry }) => canTry)) return cases.map(({ untried }) => untried);
  return withTrials(context, async (runTrial) => {
    const diagnoses: Diagnosis[] = [];
    for (const each of cases) diagnoses.push(each.canTry ? await tryCase(runTrial, each) : each.untried);
    return diagnoses;
  });
}

const asCause = ({ kind, nodes, text }: Suspect, isProved: boolean) => ({ kind, nodes, text, isProved });
const lostCount = (view: StoredCluster) => [...view.ledger.lostCounts(() => true).values()].reduce((a, b) => a + b, 0);
const offlineCount = (view: StoredCluster) => [...view.partitionsWithoutLeader()].flat().length;

/** All that the trials need from the cluster itself. */
function caseOf(view: StoredCluster, symptom: Symptom) {
  const { kind, subject, partition, broker } = symptom;
  const suspects = suspectsFor(view, symptom);
  const hasLeader = partition && hasActiveLeader(view, partition);
  const failing = partition?.replicas.filter((id) =>
    hasLeader ? !partition.isr.includes(id) || hangingFollowers(view, partition).includes(id) : true,
  );
  const involved = broker === undefined ? failing : [broker];
  const likely = suspects.filter(
    ({ kind: cause, nodes }) =>
      cause !== 'forgotten-move' &&
      (!involved || nodes.length === 0 || nodes.some((id) => involved.includes(id) || id === partition?.leader)),
  );
  const causes = likely.map((each) => asCause(each, false));
  return {
    symptom,
    suspects,
    hasLeader,
    awaited: partition && (hasLeader ? failing : [partition.leader]),
    untried: { kind, subject, sentences: symptom.factsIn(view), causes, repairs: [] } satisfies Diagnosis,
    otherRepairs: [...repairsBesidesRestoring(view, symptom)],
    lost: lostCount(view),
    offline: offlineCount(view),
    canTry: allowsTrials(view) && suspects.length <= maxSuspects,
  };
}

async function tryCase(runTrial: RunTrial, known: ReturnType<typeof caseOf>): Promise<Diagnosis> {
  const { symptom, suspects, untried, hasLeader, awaited } = known;
  const endAfter = (steps: readonly TrialStep[]) =>
    runTrial(steps, (session) => {
      const isGone = () => symptom.factsIn(session.view).length === 0;
      const limitMs = waitLimitMs(session.view);
      if (!session.advanceUntil(isGone, limitMs)) return undefined;
      const { nowMs: atMs } = session.view;
      const leader = symptom.partition && findPartition(session.view, symptom.partition)?.leader;
      // The next preferred election can bring the symptom back.
      session.advance(limitMs);
      return session.read((view) =>
        isGone()
          ? { atMs, leader, isHarmless: lostCount(view) <= known.lost && offlineCount(view) <= known.offline }
          : undefined,
      );
    });
  const endsAtMs = (await endAfter([]))?.atMs ?? null;
  // If the symptom ends by itself, a cause's removal must end it sooner.
  const endWithout = async (chosen: readonly Suspect[]) => {
    const steps = suspects.filter((each) => chosen.includes(each)).flatMap((each) => each.removal ?? each.commands!);
    const end = chosen.length > 0 ? await endAfter(joinCommands(steps)) : undefined;
    return end && end.atMs < (endsAtMs ?? Infinity) ? end : undefined;
  };
  const causes = await provenCauses(suspects, endWithout, hasLeader === true);
  const isAwaited = ({ nodes }: Pick<Suspect, 'nodes'>) => nodes.some((id) => awaited?.includes(id) ?? true);
  const unproved = untried.causes.filter((each) => endsAtMs === null || isAwaited(each));
  const diagnosis = {
    ...untried,
    endsAtMs,
    causes: causes.length > 0 ? causes.map((each) => asCause(each, true)) : unproved,
  };
  const advice = joinPhrases(causes.flatMap((each) => (each.advice ? [each.advice] : [])));
  if (endsAtMs !== null || (hasLeader === false && symptom.kind !== 'deletion' && !advice)) return diagnosis;
  const restoring = joinCommands(causes.flatMap(({ commands = [] }) => commands));
  const restored = advice ? await endWithout(causes) : restoring.length > 0 && (await endAfter(restoring));
  const removal = advice ? ({ kind: 'earlier-id', text: advice } as const) : ({ kind: 'restore' } as const);
  const repairs: Repair[] = restored ? [{ ...removal, commands: restoring, isSafe: restored.isHarmless }] : [];
  for (const repair of known.otherRepairs) {
    const commands = [...(restored ? [] : restoring), ...repair.commands];
    if (repair.kind === 'acks-1') {
      if (await runTrial([], (copy) => isReadAfterAcks1(copy, symptom.partition!))) repairs.push(repair);
      continue;
    }
    const end = await endAfter([...(repair.plan ? [writePlan(planFile, repair.plan)] : []), ...commands]);
    if (end) repairs.push({ ...repair, commands, isSafe: repair.isSafe && end.isHarmless });
  }
  return { ...diagnosis, repairs: repairs.sort((one, other) => Number(other.isSafe) - Number(one.isSafe)) };
}

/** A smallest set whose removal ends the symptom, and the suspects that can take the place of one of its members. */
async function provenCauses(
  suspects: readonly Suspect[],
  endWithout: (chosen: readonly Suspect[]) => Promise<{ readonly leader: number | undefined } | undefined>,
  hasLeader: boolean,
): Promise<readonly Suspect[]> {
  const without = (all: readonly Suspect[], one: Suspect) => all.filter((each) => each !== one);
  // A suspect that cannot be removed, such as a broker that fails to start, must not hide the others.
  const firstSets = [suspects, ...suspects.map((each) => without(suspects, each)), ...suspects.map((each) => [each])];
  let needed: readonly Suspect[] = [];
  let end: Awaited<ReturnType<typeof endWithout>>;
  for (needed of firstSets.slice(0, suspects.length > 2 ? undefined : 2 * suspects.length - 1)) {
    end = await endWithout(needed);
    if (end) break;
  }
  if (!end) return [];
  for (const suspect of needed.toReversed()) {
    const endOfFewer = await endWithout(without(needed, suspect));
    if (endOfFewer) [needed, end] = [without(needed, suspect), endOfFewer];
  }
  const causes = new Set(needed);
  for (const other of suspects.filter((each) => !needed.includes(each) && each.nodes.length > 0))
    for (const member of needed) {
      const otherEnd = causes.has(other) ? undefined : await endWithout([...without(needed, member), other]);
      // A broker that returns and takes the leadership only hides what is wrong with the present leader.
      if (otherEnd && (!hasLeader || otherEnd.leader === end.leader)) causes.add(other);
    }
  return suspects.filter((each) => causes.has(each));
}

const indent = 2;

/** Prints the causes, the end and the repairs. */
export function printDiagnosis(printer: ExplainPrinter, { kind, causes, endsAtMs, repairs }: Diagnosis): void {
  for (const { text, isProved } of causes)
    printer.printText([isProved ? 'Cause, proved on a copy: {0}.' : 'Possible cause, not proved: {0}.', text], indent);
  // The page of a partition says when its next leader comes, and at which price.
  if (endsAtMs && kind !== 'no-leader') printer.printText(['It ends by itself at {0}.', timeText(endsAtMs)], indent);
  else if (!endsAtMs && causes.length === 0) printer.printText(['kafka-lab has found no cause.'], indent);
  for (const { text = ['Remove the cause.'] as const, commands, plan, isSafe } of repairs) {
    const sentence = isSafe
      ? 'A safe fix, tested on a copy: {0}'
      : 'A fix that can lose records, tested on a copy: {0}';
    printer.printText([sentence, text], indent);
    printer.printCommands([...(plan ? [`echo '${plan}' > ${planFile}`] : []), ...commands.map(shellText)], indent + 2);
  }
}

/** Prints symptoms with their diagnoses. */
export function printDiagnoses(printer: ExplainPrinter, diagnoses: readonly Diagnosis[]): void {
  for (const diagnosis of diagnoses) {
    for (const sentence of diagnosis.sentences) printer.printText(sentence, indent);
    printDiagnosis(printer, diagnosis);
    if (diagnosis.kind === 'no-leader' && !diagnosis.causes.some(({ kind }) => kind === 'zookeeper-emptied'))
      printer.printText(['The fixes, and what each one loses: kafka-lab explain {0}', diagnosis.subject], indent);
  }
}
