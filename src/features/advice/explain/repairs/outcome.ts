import { countPhrase, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import type { PartitionKey } from '../../../../sim/model/cluster';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { faultList, lastingFaults } from '../../../common/command/cluster/lastingFaults';
import type { RunTrial } from '../diagnosis/trials';
import { comeToRest } from '../diagnosis/trialWait';
import {
  asTrouble,
  firstNames,
  isOutage,
  rankOf,
  type Trouble,
  type TroubleKind,
  troubleCounts,
  troubledPartitions,
  troubleList,
} from '../diagnosis/troubles';
import { longWaitMs } from '../partition/nextLeader';
import { type Damage, damageIn, isFree, type Price, priceOf } from './damage';
import { type AllSafeguards, lessProtected, safeguardsIn } from './safeguards';

// A trial is about one symptom, but what it claims must hold for the whole cluster. So it compares all partitions.

/** The whole cluster after a repair, or after waiting. `--format json` prints these fields. */
export interface Outcome {
  /** The number of partitions that have a trouble now, and none from a minute after the symptom's end on. */
  readonly recovered: number;
  /** These need longer than that minute, but no further command. */
  readonly later: readonly string[];
  /** The troubles that last. */
  readonly remaining: readonly Trouble[];
  /** The lasting troubles that the repair has caused. `remaining` does not list them. */
  readonly worse: readonly Trouble[];
  readonly lessProtected: readonly string[];
  /** Those that are still active, such as "slow-follower 3". */
  readonly faults: readonly string[];
}

type Troubles = ReadonlyMap<string, TroubleKind>;

function troublesIn(view: StoredCluster): Troubles {
  return new Map(troubledPartitions(view).map((each) => [asTrouble(each).partition, each.kind]));
}

export interface Condition {
  readonly troubles: Troubles;
  readonly damage: Damage;
  readonly safeguards: AllSafeguards;
  readonly faults: readonly string[];
}

export function conditionOf(view: StoredCluster): Condition {
  return {
    troubles: troublesIn(view),
    damage: damageIn(view),
    safeguards: safeguardsIn(view),
    faults: lastingFaults(view),
  };
}

/** The condition of a copy at rest. */
export interface Aftermath extends Condition {
  readonly troublesAfterMinute: Troubles;
}

/** It moves the copy's clock. @param endedAtMs when the symptom has ended there */
export function aftermathOf(copy: ClusterSession, endedAtMs = copy.view.nowMs): Aftermath {
  copy.advance(Math.max(0, endedAtMs + longWaitMs - copy.view.nowMs));
  const troublesAfterMinute = copy.read(troublesIn);
  comeToRest(copy);
  return { ...copy.read(conditionOf), troublesAfterMinute };
}

export interface Judgement {
  readonly isSafe: boolean;
  readonly price: Price;
  readonly outcome: Outcome;
}

/** Compares copies with the cluster as it is now. */
export class Baseline {
  private withoutCommand: Promise<Troubles | undefined> | undefined;

  constructor(
    private readonly runTrial: RunTrial,
    readonly now: Condition,
  ) {}

  /** For a copy in which only time has passed. */
  outcomeOfWaiting(after: Aftermath): Outcome {
    return this.outcomeOf(after, after.troubles);
  }

  /** @param except a partition whose lost records the caller names itself */
  async judge(after: Aftermath, except?: PartitionKey): Promise<Judgement> {
    const isAnyWorse = [...after.troubles].some(([name, kind]) => rankOf(kind) < rankOf(this.now.troubles.get(name)));
    // A trouble that comes in any case, as after an unnoticed crash, is not the repair's.
    const unavoidable = isAnyWorse ? await this.troublesWithoutCommand() : undefined;
    const outcome = this.outcomeOf(after, unavoidable ?? this.now.troubles);
    const price = priceOf(this.now.damage, after.damage, except);
    return { isSafe: isFree(price) && outcome.worse.length + outcome.lessProtected.length === 0, price, outcome };
  }

  private troublesWithoutCommand(): Promise<Troubles | undefined> {
    this.withoutCommand ??= this.runTrial([], (copy) => aftermathOf(copy).troubles);
    return this.withoutCommand;
  }

  private outcomeOf({ troubles, troublesAfterMinute, safeguards, faults }: Aftermath, unavoidable: Troubles): Outcome {
    const ended = [...this.now.troubles.keys()].filter((name) => !troubles.has(name));
    const later = ended.filter((name) => troublesAfterMinute.has(name));
    const lasting = Array.from(troubles, ([partition, kind]): Trouble => ({ partition, kind }));
    const isWorse = ({ partition, kind }: Trouble): boolean =>
      [this.now.troubles, unavoidable].every((other) => rankOf(kind) < rankOf(other.get(partition)));
    return {
      recovered: ended.length - later.length,
      later,
      remaining: lasting.filter((each) => !isWorse(each)),
      worse: lasting.filter(isWorse),
      lessProtected: lessProtected(this.now.safeguards, safeguards),
      faults,
    };
  }
}

/** The number of partitions that still fail for applications. */
export function outageCount(outcome: Outcome | undefined): number {
  return outcome ? [...outcome.remaining, ...outcome.worse].filter(({ kind }) => isOutage(kind)).length : 0;
}

/** Empty if only the symptom's own partition had a trouble, and all is well. */
export function outcomeTexts(outcome: Outcome): readonly Phrase[] {
  const { recovered, later, remaining, worse, lessProtected, faults } = outcome;
  const slow: Phrase = ['{0} recovering only later ({1})', countPhrase(later.length, 'partition'), firstNames(later)];
  const left = [...troubleCounts(remaining), ...(later.length > 0 ? [slow] : [])];
  const mended: Phrase[] = recovered > 0 ? [['{0} recovered', countPhrase(recovered, 'partition')]] : [];
  const texts: Phrase[] = [];
  if (left.length > 0) texts.push(['Afterwards: {0}.', joinPhrases([...mended, ...left])!]);
  else if (recovered > 1 && worse.length === 0)
    texts.push(['Afterwards: {0} partitions recovered, and none with a problem.', recovered]);
  if (worse.length > 0) texts.push(['Worse than before: {0}.', troubleList(worse)]);
  if (lessProtected.length > 0)
    texts.push([
      'Less protected than before: {0} ({1}).',
      countPhrase(lessProtected.length, 'partition'),
      firstNames(lessProtected),
    ]);
  if (faults.length > 0) texts.push(['Faults that remain: {0}.', faultList(faults)]);
  return texts;
}
