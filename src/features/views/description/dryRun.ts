import { LimitReached } from '../../../base/jvm/limit';
import { phraseKey } from '../../../base/text/phrase';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { inScratchFolder } from '../../../host/files/scratchFolder';
import { join } from '../../../host/paths';
import type { ClusterNode } from '../../../sim/model/cluster';
import { addedLosses, highestLosses, type LossesByEpoch } from '../../../sim/model/lossesByEpoch';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { cancelActions } from '../../../sim/operations/schedule';
import { dueEvents } from '../../../sim/timers/dueEvents';
import { copyForTrial } from '../../../storage/files/savedClusters';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { EndlessEventsError } from '../../../storage/sessions/endlessEvents';
import { isReplayed } from '../../../storage/sessions/openSessions';
import { isUnreachable } from '../../common/command/cluster/clientReach';
import { byPartitionName } from '../../common/command/cluster/partitionKeys';
import { allowsQuickTrial } from '../../common/command/cluster/trialLimit';
import { isBusy, waitOnCopy } from '../../common/command/cluster/waitOnCopy';
import type { CliContext } from '../../common/command/context';
import { type PartitionEffect, partitionEffects } from '../../common/findings/partitionEffect';
import { nodeObstacle } from '../../common/obstacles/nodeObstacles';
import { type AlikePartitions, describePartitions, inScope, type Scope, usersTopics } from './description';
import { type ComingChange, type ComingLine, type Forecast, noChange } from './forecast';
import { type Headline, isSmall, type PresentState, presentStateOf, withComingHarm } from './headline';

// No rule predicts what happens if nobody acts: the clock moves on a copy of the cluster.

/** A throttled copy or a load changes the cluster for hours, and `status` must stay quick. */
const maxSteps = 40;

export interface ForecastOptions {
  /** The partitions that the first lines are about. */
  readonly scope?: Scope | undefined;
  readonly path?: string;
  /** The caller's session of that file, which saves opening it again. */
  readonly opened?: ClusterSession;
  /** The user waits for the answer about a large cluster too. */
  readonly isForExplain?: boolean;
}

/** It needs a copy only if the cluster has a trouble, and a timer that can change it. */
export async function forecastOf(
  context: Pick<CliContext, 'path' | 'withCluster' | 'invocation'>,
  { scope = usersTopics, path = context.path, opened, isForExplain }: ForecastOptions = {},
): Promise<Forecast> {
  // Nobody reads the screens of a replay.
  if (isReplayed(context.invocation)) return noChange;
  const look = (session: ClusterSession) =>
    session.read((view) => {
      if (!mayChange(view)) return undefined;
      const canTry = !session.isClockStopped && allowsQuickTrial(view, path);
      return { nowMs: view.nowMs, canTry, isQuick: isSmall(view) };
    });
  const facts = opened ? look(opened) : context.withCluster(path, look);
  if (!facts) return noChange;
  const unknown: Forecast = { ...noChange, knownUntilMs: facts.nowMs };
  if (!facts.canTry) return unknown;
  if (!facts.isQuick && !isForExplain) return { ...unknown, isLeftToExplain: true };
  try {
    return await inScratchFolder('trial', async (folder) => {
      const copyPath = join(folder, 'forecast.db');
      copyForTrial(path, copyPath);
      return context.withCluster(copyPath, (copy) => {
        // The forecast is about the present state, like the trials of the fixes.
        if (copy.view.scheduledActions().length > 0) copy.change({ kind: 'command', words: [] }, cancelActions);
        return watchCopy(copy, scope);
      });
    });
  } catch (error) {
    // The present state can be shown also if its future cannot be simulated.
    if ([ClusterFileError, EndlessEventsError, LimitReached].some((kind) => error instanceof kind)) return unknown;
    throw error;
  }
}

/** The sentence with which `status` would begin on this copy. It moves the copy's clock. */
export function headlineOnCopy(copy: ClusterSession): Headline {
  // Further timers may be due at this instant.
  copy.advance(0);
  const state = presentStateOf(copy.view, usersTopics);
  const looksAhead = state.mayTellComingHarm && mayChange(copy.view);
  return looksAhead ? withComingHarm(state, watchCopy(copy, usersTopics).changes) : state.headline;
}

const mayChange = (view: StoredCluster): boolean => hasChangingTimer(view) && hasTrouble(view);

function hasTrouble(view: StoredCluster): boolean {
  const isUnwell = (node: ClusterNode): boolean =>
    nodeObstacle(view, node.id) !== undefined || isUnreachable(view, node);
  if (view.faults().length > 0 || !view.controller.isAvailable(view) || view.nodes().some(isUnwell)) return true;
  return describePartitions(view).some(({ effect }) => effect !== 'healthy');
}

/** Most periodic timers change no leader and no ISR. But retention can delete all that a throttled follower lacks. */
function hasChangingTimer(view: StoredCluster): boolean {
  if (isBusy(view)) return true;
  const awaitsPreferred = ({ leader, replicas: [first], isr }: AlikePartitions): boolean =>
    leader !== first && isr.includes(first!);
  return dueEvents(view, view.nowMs).some(({ atMs, cause, periodic }) => {
    if (!Number.isFinite(atMs) || cause.rule === 'scheduled' || cause.rule === 'time-passed') return false;
    if (cause.rule === 'leader-imbalance-check') return describePartitions(view).some(awaitsPreferred);
    return periodic !== true || cause.rule === 'load';
  });
}

/** The cluster at one moment of the dry run. */
interface Moment {
  readonly atMs: number;
  readonly state: PresentState;
  readonly effects: ReadonlyMap<string, PartitionEffect>;
  readonly losses: LossesByEpoch;
  /** Since the moment before. */
  readonly changes: readonly ComingChange[];
}

function momentOf(view: StoredCluster, scope: Scope, before?: Moment): Moment {
  const all = describePartitions(view);
  const losses = byPartitionName(view, view.ledger.lossesByEpoch());
  const lostCounts = addedLosses(before?.losses ?? losses, losses);
  const effects = new Map<string, PartitionEffect>();
  const changes: ComingChange[] = [];
  for (const { topic, numbers, effect } of all) {
    for (const partition of numbers) {
      const name = `${topic}-${partition}`;
      effects.set(name, effect);
      const isNew = effect !== (before?.effects.get(name) ?? effect);
      const lostRecords = lostCounts.get(name) ?? 0;
      if (!isNew && lostRecords === 0) continue;
      changes.push({ topic, numbers: [partition], atMs: view.nowMs, ...(isNew && { newEffect: effect }), lostRecords });
    }
  }
  const state = presentStateOf(view, scope, all);
  return { atMs: view.nowMs, state, effects, losses: highestLosses(before?.losses ?? losses, losses), changes };
}

function watchCopy(copy: ClusterSession, scope: Scope): Forecast {
  const { view } = copy;
  const moments = [momentOf(view, scope)];
  while (moments.length <= maxSteps) {
    const firstOffset = view.past.nextOffset();
    if (!hasChangingTimer(view) || !waitOnCopy(copy, () => view.past.nextOffset() > firstOffset))
      return forecastFrom(moments, scope);
    // Further timers may be due at the same instant.
    copy.advance(0);
    moments.push(momentOf(view, scope, moments.at(-1)));
  }
  return { ...forecastFrom(moments, scope), knownUntilMs: view.nowMs };
}

function forecastFrom(moments: readonly Moment[], scope: Scope): Forecast {
  const changesAfter = (index: number): readonly ComingChange[] =>
    moments.slice(index + 1).flatMap(({ changes }) => changes);
  const lines: ComingLine[] = [];
  let told = withComingHarm(moments[0]!.state, changesAfter(0));
  for (const [index, { atMs, state, changes }] of moments.entries()) {
    const headline = withComingHarm(state, changesAfter(index));
    // A mild trouble, such as a leader that is not the preferred one, changes nothing that works.
    const matters = inScope(changes, scope).length > 0 || headline.tone === 'bad' || told.tone === 'bad';
    if (!matters || phraseKey(headline.text) === phraseKey(told.text)) continue;
    lines.push({ atMs, text: headline.text, tone: headline.tone, severity: severityOf(state) });
    told = headline;
  }
  return { changes: changesAfter(0), lines };
}

function severityOf({ partitions }: PresentState): number {
  const weightOf = (effect: PartitionEffect): number => partitionEffects.length - partitionEffects.indexOf(effect);
  return partitions.reduce((sum, { numbers, effect }) => sum + numbers.length * weightOf(effect), 0);
}
