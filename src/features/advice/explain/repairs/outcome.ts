import { parsePartitionName, partitionText, type TopicPartition } from '../../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { findPartition } from '../../../../sim/model/findPartition';
import { addedLosses } from '../../../../sim/model/lossesByEpoch';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { lastingFaults } from '../../../common/command/cluster/lastingFaults';
import { comeToRest, isBusy } from '../../../common/command/cluster/waitOnCopy';
import { obstaclesOf } from '../diagnosis/requestPath';
import { suspectsFor } from '../diagnosis/suspects';
import { partitionSymptom } from '../diagnosis/symptoms';
import type { RunTrial, TrialChange, TrialStep } from '../diagnosis/trials';
import { asTrouble, firstNames, isOutage, rankOf, type Trouble, troubledPartitions } from '../diagnosis/troubles';
import { longWaitMs } from '../partition/nextLeader';
import { type Damage, damageIn, isFree, type Price, priceOf, unavoidableDamage } from './damage';
import { deletedCopies, type LostCopies, lostCopiesIn } from './lostCopies';
import type { Outcome, RecordCount } from './repair';
import { type AllSafeguards, lessProtected, safeguardsIn } from './safeguards';

// A trial is about one symptom, but what it claims must hold for the whole cluster. So it compares all partitions.

/** Undefined if no partition but `except` has a record. */
function recordCount(counts: Iterable<readonly [string, number]>, except?: TopicPartition): RecordCount | undefined {
  const counted = [...counts].filter(([name, count]) => count > 0 && name !== (except && partitionText(except)));
  const records = counted.reduce((sum, [, count]) => sum + count, 0);
  return records > 0 ? { records, partitions: counted.map(([name]) => name) } : undefined;
}

type Troubles = ReadonlyMap<string, Trouble>;

function troublesIn(view: StoredCluster): Troubles {
  return new Map(
    troubledPartitions(view)
      .map(asTrouble)
      .map((each) => [each.partition, each]),
  );
}

export interface Condition {
  readonly troubles: Troubles;
  readonly damage: Damage;
  readonly lostCopies: LostCopies;
  readonly safeguards: AllSafeguards;
  readonly faults: readonly string[];
}

export function conditionOf(view: StoredCluster): Condition {
  const damage = damageIn(view);
  return {
    troubles: troublesIn(view),
    damage,
    lostCopies: lostCopiesIn(view, damage.lostRecords.keys()),
    safeguards: safeguardsIn(view),
    faults: lastingFaults(view),
  };
}

/** The condition of a copy at rest. */
export interface Aftermath extends Condition {
  readonly troublesSoon: Troubles;
  /** The obstacles of each partition that is worse off than before the trial. */
  readonly reasons?: ReadonlyMap<string, readonly Phrase[]>;
}

function reasonsOfWorse(
  view: StoredCluster,
  before: Troubles,
  after: Troubles,
): ReadonlyMap<string, readonly Phrase[]> {
  const [byName, byState] = [new Map<string, readonly Phrase[]>(), new Map<string, readonly Phrase[]>()];
  for (const [name, { kind }] of after) {
    if (rankOf(kind) >= rankOf(before.get(name)?.kind)) continue;
    const partition = findPartition(view, parsePartitionName(name)!)!;
    const state = [partition.topic, kind, partition.leader, partition.replicas, partition.isr].join(' ');
    if (!byState.has(state)) {
      const [symptom] = partitionSymptom(view, [partition], [kind]);
      const clauses = symptom ? obstaclesOf(view, symptom, suspectsFor(view, symptom)).clauses : [];
      byState.set(
        state,
        clauses.map(({ text }) => text),
      );
    }
    byName.set(name, byState.get(state)!);
  }
  return byName;
}

/** It moves the copy's clock. @param soonMs the cluster time by which a partition counts as recovered */
export function aftermathOf(copy: ClusterSession, before: Condition, soonMs = copy.view.nowMs + longWaitMs): Aftermath {
  copy.advance(Math.max(0, soonMs - copy.view.nowMs));
  const troublesSoon = copy.read(troublesIn);
  comeToRest(copy);
  return copy.read((view) => {
    const condition = conditionOf(view);
    return { ...condition, troublesSoon, reasons: reasonsOfWorse(view, before.troubles, condition.troubles) };
  });
}

/** The condition of a copy after a fix has ended its symptom. */
export interface AfterFix extends Aftermath {
  /** How long the symptom has lasted after the last command, ms. */
  readonly waitMs: number;
  /** The troubles after each command that has stopped a node. */
  readonly onTheWay: readonly Trouble[];
}

/** Runs the steps of a fix on a copy. Undefined if a step fails, or if `inspect` finds that the symptom stays. */
export async function tryFix<Result extends object>(
  runTrial: RunTrial,
  steps: readonly TrialStep[],
  inspect: (copy: ClusterSession) => Result | undefined,
): Promise<(Result & Pick<AfterFix, 'onTheWay'>) | undefined> {
  const onTheWay: Trouble[] = [];
  const noteTroubles: TrialChange = (copy) => {
    for (const trouble of copy.read(troublesIn).values()) onTheWay.push(trouble);
  };
  const stopsNode = (step: TrialStep): boolean => typeof step !== 'function' && step[2] === 'stop';
  const result = await runTrial(
    steps.flatMap((step) => (stopsNode(step) ? [step, noteTroubles] : [step])),
    inspect,
  );
  return result && { ...result, onTheWay };
}

interface AfterWaiting extends Aftermath {
  /** Nothing happens without a command, so no symptom needs a trial of its own end. */
  readonly isStill: boolean;
}

export interface Judgement {
  readonly isSafe: boolean;
  readonly price: Price;
  readonly outcome: Outcome;
  readonly waitMs: number;
}

/** Compares copies with the cluster as it is now. */
export class Baseline {
  private withoutCommand: Promise<AfterWaiting | undefined> | undefined;

  constructor(
    private readonly runTrial: RunTrial,
    readonly now: Condition,
  ) {}

  /** For a copy in which only time has passed. @param except a partition whose lost records the caller names itself */
  outcomeOfWaiting(after: Aftermath, except?: TopicPartition): Outcome {
    const lostByWaiting = recordCount(addedLosses(this.now.damage.lostRecords, after.damage.lostRecords), except);
    return { ...this.outcomeOf(after, after.troubles), ...(lostByWaiting && { lostByWaiting }) };
  }

  /**
   * The price of a repair is what waiting alone does not cost. But it is safe only if nothing at all is lost.
   * @param except a partition whose lost records the caller names itself
   */
  async judge(after: AfterFix, except?: TopicPartition): Promise<Judgement> {
    const { now } = this;
    const isHarmless = isFree(priceOf(now.damage, after.damage, except));
    const isWorseThanNow = ({ partition, kind }: Trouble) => rankOf(kind) < rankOf(now.troubles.get(partition)?.kind);
    const isAnyWorse = [...after.troubles.values(), ...after.troublesSoon.values()].some(isWorseThanNow);
    const needsComparison = isAnyWorse || !isHarmless || deletedCopies([now.lostCopies], after.lostCopies).size > 0;
    const waited = (needsComparison && (await this.afterWaiting())) || now;
    const unavoidable = unavoidableDamage(now.damage, waited.damage);
    const [all, own] = [now.damage, unavoidable].map(({ lostRecords }) =>
      addedLosses(lostRecords, after.damage.lostRecords),
    );
    const lostByWaiting = recordCount(
      Array.from(all!, ([name, count]) => [name, count - (own!.get(name) ?? 0)] as const),
      except,
    );
    const copies = recordCount(deletedCopies([now.lostCopies, waited.lostCopies], after.lostCopies), except);
    const lasting = this.outcomeOf(after, waited.troubles);
    const worseNames = new Set(lasting.worse.map(({ partition }) => partition));
    const passing = after.onTheWay.filter(
      (each) => isOutage(each.kind) && isWorseThanNow(each) && !worseNames.has(each.partition),
    );
    // A partition that fails already is no worse off for its applications.
    const isWorking = ({ partition }: Trouble) => !isOutage(now.troubles.get(partition)?.kind ?? '');
    const meanwhile = [...new Map(passing.filter(isWorking).map((each) => [each.partition, each])).values()];
    const because = lasting.worse[0] && after.reasons?.get(lasting.worse[0].partition);
    const outcome: Outcome = {
      ...lasting,
      ...(because && because.length > 0 && { because }),
      ...(meanwhile.length > 0 && { meanwhile }),
      ...(lostByWaiting && { lostByWaiting }),
      ...(copies && { deletedCopies: copies }),
    };
    const isSafe = isHarmless && outcome.worse.length + outcome.lessProtected.length === 0;
    return { isSafe, price: priceOf(unavoidable, after.damage, except), outcome, waitMs: after.waitMs };
  }

  /** The cluster at rest without any command. */
  afterWaiting(): Promise<AfterWaiting | undefined> {
    this.withoutCommand ??= this.runTrial([], (copy) => {
      const firstOffset = copy.view.past.nextOffset();
      comeToRest(copy);
      const isStill = copy.view.past.nextOffset() === firstOffset && !isBusy(copy.view);
      const condition = isStill ? this.now : copy.read(conditionOf);
      return { ...condition, troublesSoon: condition.troubles, isStill };
    });
    return this.withoutCommand;
  }

  private outcomeOf({ troubles, troublesSoon, safeguards, faults }: Aftermath, unavoidable: Troubles): Outcome {
    const ended = [...this.now.troubles.keys()].filter((name) => !troubles.has(name));
    const later = ended.filter((name) => troublesSoon.has(name));
    const lasting = [...troubles.values()];
    const isWorse = ({ partition, kind }: Trouble): boolean =>
      [this.now.troubles, unavoidable].every((other) => rankOf(kind) < rankOf(other.get(partition)?.kind));
    // An idle cluster can recover by a later election, although steady writes would have shrunk the ISR by then.
    const passing = [...troublesSoon.values()].filter(
      (each) => isOutage(each.kind) && isWorse(each) && !troubles.has(each.partition),
    );
    return {
      recovered: ended.length - later.length,
      later,
      remaining: lasting.filter((each) => !isWorse(each)),
      worse: [...lasting.filter(isWorse), ...passing],
      lessProtected: lessProtected(this.now.safeguards, safeguards),
      faults,
    };
  }
}

/** The number of partitions that still fail for applications. @param named only these count */
export function outageCount(outcome: Outcome | undefined, named?: ReadonlySet<string>): number {
  const troubles = outcome ? [...outcome.remaining, ...outcome.worse] : [];
  return troubles.filter(({ kind, partition }) => isOutage(kind) && (named?.has(partition) ?? true)).length;
}

const recordWords = ({ records, partitions }: RecordCount) =>
  [countPhrase(records, 'record'), firstNames(partitions)] as const;

/** Empty if waiting loses nothing. */
export function waitingLossTexts(outcome: Pick<Outcome, 'lostByWaiting'> | undefined): readonly Phrase[] {
  const lost = outcome?.lostByWaiting;
  return lost ? [['If you only wait, you lose {0} after an acknowledgement ({1}).', ...recordWords(lost)]] : [];
}

/** What a repair does to records, besides its price. */
export function* repairLossTexts({ lostByWaiting, deletedCopies: copies }: Outcome): Iterable<Phrase> {
  if (lostByWaiting)
    yield ['It does not prevent the loss of {0} ({1}), which waiting loses too.', ...recordWords(lostByWaiting)];
  if (copies) {
    const sentence =
      'It deletes the last copy of {0} that the leader has lost ({1}). On a real cluster, copy the log first.';
    yield [sentence, ...recordWords(copies)];
  }
}

export function* protectionTexts({ lessProtected: names }: Outcome): Iterable<Phrase> {
  if (names.length > 0)
    yield ['Less protected than before: {0} ({1}).', countPhrase(names.length, 'partition'), firstNames(names)];
}
