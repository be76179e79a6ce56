import { parsePartitionName } from '../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { byPartitionName } from '../../common/command/cluster/partitionKeys';
import { partitionTotal } from '../../common/command/cluster/trialLimit';
import { fails, isUnavailable, type PartitionEffect } from '../../common/findings/partitionEffect';
import {
  describePartitions,
  type EffectGroup,
  effectGroups,
  inScope,
  internalGroups,
  partitionCount,
  partitionNames,
  type Scope,
  type SomePartitions,
  usersTopics,
} from './description';
import { type ComingChange, type FirstLine, type Forecast, isHarmful, makesFail } from './forecast';
import {
  type AskedPartitions,
  failingClients,
  mildTrouble,
  otherReservation,
  type Reservation,
  threatToClients,
} from './reservations';
import { effectSentence, subjectOf, toneOf } from './wording';

// The first line of `status`, `watch` and `explain`. A forecast and a fix show the same sentence for a later time.

export interface Headline extends FirstLine {
  /** What it says, so that a screen does not say it again. */
  readonly says: PartitionEffect | 'several-effects' | 'coming-harm' | 'no-broker' | Reservation['kind'];
  /** The number of partitions that it is about. */
  readonly count: number;
  readonly remarks: Remarks;
}

/** What a first line says after its sentence about the partitions. */
interface Remarks {
  readonly troubles: readonly Reservation[];
  /** The acknowledged records that are lost. */
  readonly lostCount: number;
}

/** What the state of the cluster says, without a dry run. */
export interface PresentState extends AskedPartitions {
  readonly headline: Headline;
  /** No partition fails yet, and `status` makes a dry run for a cluster of this size. */
  readonly mayTellComingHarm: boolean;
}

/** All that a screen prints about the partitions that the user has asked about. */
export interface Description extends AskedPartitions {
  readonly forecast: Forecast;
  readonly headline: Headline;
}

/** With more partitions, a dry run would take longer than the rest of `status`. */
const maxQuickPartitions = 500;

export const isSmall = (view: StoredCluster): boolean => partitionTotal(view) <= maxQuickPartitions;

/** @param forecast one for the same scope */
export function descriptionOf(view: StoredCluster, forecast: Forecast, scope = usersTopics): Description {
  const state = presentStateOf(view, scope);
  return { ...state, forecast, headline: withComingHarm(state, forecast.changes) };
}

export function presentStateOf(view: StoredCluster, scope: Scope, all = describePartitions(view)): PresentState {
  const asked = { scope, partitions: inScope(all, scope), internal: internalGroups(all, scope) };
  const mayTellComingHarm = !asked.partitions.some(({ effect }) => fails(effect)) && isSmall(view);
  return { ...asked, headline: headlineOf(view, asked), mayTellComingHarm };
}

/** The first line, if these changes follow. */
export function withComingHarm(state: PresentState, changes: readonly ComingChange[]): Headline {
  const harm = state.mayTellComingHarm ? inScope(changes.filter(isHarmful), state.scope) : [];
  if (harm.length === 0) return state.headline;
  const harmed = [...new Map(harm.map((each) => [partitionNames([each])[0], each])).values()];
  const [one, several] = harm.some(makesFail)
    ? (['{0} takes writes, but not for long.', '{0} take writes, but not for long.'] as const)
    : (['{0} takes writes, but will lose records.', '{0} take writes, but will lose records.'] as const);
  const text: Phrase = [harmed.length === 1 ? one : several, shareOf(harmed, state)];
  return {
    text: withRemarks(text, state.headline.remarks),
    tone: 'bad',
    says: 'coming-harm',
    count: harmed.length,
    remarks: state.headline.remarks,
  };
}

/** "pay-0", "3 of 5 partitions" or "All 5 partitions". */
function shareOf(some: SomePartitions, { partitions }: AskedPartitions): Phrase {
  const [count, total] = [partitionCount(some), partitionCount(partitions)];
  if (count <= 2) return subjectOf(some);
  return count === total ? ['All {0} partitions', total] : ['{0} of {1} partitions', count, total];
}

function withRemarks(sentence: Phrase, { troubles, lostCount }: Remarks): Phrase {
  const told = troubles.reduce<Phrase>((text, trouble) => ['{0} Also, {1}.', text, trouble.text], sentence);
  return lostCount > 0 ? ['{0} Lost: {1}.', told, countPhrase(lostCount, 'record')] : told;
}

function headlineOf(view: StoredCluster, asked: AskedPartitions): Headline {
  const groups = effectGroups(asked.partitions);
  const failing = groups.filter(({ effect }) => fails(effect));
  const ofClients = failingClients(view, asked);
  const threat = failing.length + ofClients.length === 0 ? threatToClients(view, asked) : undefined;
  const remarks: Remarks = { troubles: threat ? [threat] : ofClients, lostCount: lostRecordCount(view, asked.scope) };
  const [worst] = groups;
  if (!worst) return { ...calmHeadline(view, asked, remarks), remarks };
  if (failing.length > 1) {
    const count = partitionCount(failing.flatMap(({ partitions }) => partitions));
    const text = withRemarks(summaryOf(failing, asked), remarks);
    return { text, tone: 'bad', says: 'several-effects', count, remarks };
  }
  const [{ effect }, count] = [worst, partitionCount(worst.partitions)];
  const sentence = effectSentence(effect, shareOf(worst.partitions, asked), count);
  const works = failing.length + remarks.troubles.length === 0;
  const text = withRemarks(works ? ['{0} Writes and reads work.', sentence] : sentence, remarks);
  return { text, tone: works && remarks.lostCount === 0 ? toneOf(effect) : 'bad', says: effect, count, remarks };
}

/** Counts all partitions that fail. The rows below the first line have each effect. */
function summaryOf(failing: readonly EffectGroup[], asked: AskedPartitions): Phrase {
  const all = failing.flatMap(({ partitions }) => partitions);
  const unavailable = all.filter(({ effect }) => isUnavailable(effect));
  const [count, unavailableCount] = [partitionCount(all), partitionCount(unavailable)];
  if (unavailableCount === 0) return ['{0} refuse or delay writes with acks=all.', shareOf(all, asked)];
  if (unavailableCount === count) return ['{0} are unavailable for writes and reads.', shareOf(all, asked)];
  const sentence =
    unavailableCount === 1
      ? '{0} is unavailable, and acks=all fails or waits in {1} more.'
      : '{0} are unavailable, and acks=all fails or waits in {1} more.';
  return [sentence, shareOf(unavailable, asked), count - unavailableCount];
}

/** Healthy partitions do not make a healthy cluster, so the line names its serious troubles, or else a mild one. */
function calmHeadline(view: StoredCluster, asked: AskedPartitions, remarks: Remarks): Omit<Headline, 'remarks'> {
  const count = partitionCount(asked.partitions);
  if (!view.nodes().some(isBroker))
    return { text: ['No broker has started yet.'], tone: 'warning', says: 'no-broker', count };
  const [serious, ...others] = [...lossOf(remarks.lostCount), ...remarks.troubles];
  const trouble = serious ?? mildTrouble(view, asked);
  const state = healthClause(view, asked.partitions);
  if (!trouble) return { text: ['{0}.', state], tone: 'good', says: 'healthy', count };
  const sentence: Phrase = [count > 0 ? '{0}, but {1}.' : '{0}, and {1}.', state, trouble.text];
  const text = withRemarks(sentence, { troubles: others, lostCount: 0 });
  return { text, tone: serious ? 'bad' : 'warning', says: trouble.kind, count };
}

function healthClause(view: StoredCluster, partitions: SomePartitions): Phrase {
  const count = partitionCount(partitions);
  if (count > 0)
    return count === 1 ? ['{0} is healthy', subjectOf(partitions)] : ['All {0} partitions are healthy', count];
  return [knowledgeOf(view)?.facts.topics === 'missing' ? 'No topic was imported' : 'There is no topic to use'];
}

function lostRecordCount(view: StoredCluster, { hasTopic, partition }: Scope): number {
  let sum = 0;
  for (const [name, count] of byPartitionName(view, view.ledger.lostCounts(hasTopic))) {
    if (partition === undefined || parsePartitionName(name)!.partition === partition) sum += count;
  }
  return sum;
}

function lossOf(count: number): readonly Reservation[] {
  if (count === 0) return [];
  return [
    otherReservation(count === 1 ? ['1 acknowledged record is lost'] : ['{0} acknowledged records are lost', count]),
  ];
}
