import { LimitReached } from '../../../base/jvm/limit';
import { partitionText } from '../../../base/protocol/topicPartition';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { inScratchFolder } from '../../../host/files/scratchFolder';
import { join } from '../../../host/paths';
import type { ClusterNode } from '../../../sim/model/cluster';
import { noLeader } from '../../../sim/model/cluster';
import type { LossesByEpoch } from '../../../sim/model/lossesByEpoch';
import { addedLosses, highestLosses } from '../../../sim/model/lossesByEpoch';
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
import { nodeObstacle } from '../../common/obstacles/nodeObstacles';
import type { AlikePartitions } from './description';
import { describePartitions } from './description';
import type { PartitionEffect } from './effect';
import { fails } from './effect';

// What happens if nobody acts. No rule predicts it: the clock moves on a copy of the cluster.

/** A change of one partition. */
export interface ComingChange extends Pick<AlikePartitions, 'topic' | 'numbers'> {
  /** Cluster time, ms. */
  readonly atMs: number;
  /** Missing if it only loses records. */
  readonly effects?: { readonly before: PartitionEffect; readonly after: PartitionEffect };
  /** Set if a broker is elected at that time. */
  readonly election?: { readonly leader: number; readonly isUnclean: boolean };
  /** The acknowledged records that it loses at that time. */
  readonly lostRecords: number;
}

export interface Forecast {
  /** For each partition: its next change, its next failure after that, and its losses. The earliest comes first. */
  readonly changes: readonly ComingChange[];
  /** The cluster time (ms) after which nothing is known. Missing if the cluster has come to rest. */
  readonly knownUntilMs?: number;
}

export const noChange: Forecast = { changes: [] };

/** A throttled copy or a load changes the cluster for hours, and `status` must stay quick. */
const maxSteps = 40;

/**
 * It needs a copy only if the cluster has a trouble, and a timer that can change it.
 * @param opened the caller's session of that file, which saves opening it again
 */
export async function forecastOf(
  context: Pick<CliContext, 'path' | 'withCluster' | 'invocation'>,
  path = context.path,
  opened?: ClusterSession,
): Promise<Forecast> {
  // Nobody reads the screens of a replay.
  if (isReplayed(context.invocation)) return noChange;
  const look = (session: ClusterSession) =>
    session.read((view) => {
      const mayChange = hasChangingTimer(view) && hasTrouble(view);
      const canTry = mayChange && !session.isClockStopped && allowsQuickTrial(view, path);
      return { nowMs: view.nowMs, mayChange, canTry };
    });
  const { nowMs, mayChange, canTry } = opened ? look(opened) : context.withCluster(path, look);
  if (!mayChange) return noChange;
  const unknown: Forecast = { changes: [], knownUntilMs: nowMs };
  if (!canTry) return unknown;
  try {
    return await inScratchFolder('trial', async (folder) => {
      const copyPath = join(folder, 'forecast.db');
      copyForTrial(path, copyPath);
      return context.withCluster(copyPath, (copy) => {
        // The forecast is about the present state, like the trials of the fixes.
        if (copy.view.scheduledActions().length > 0) copy.change({ kind: 'command', words: [] }, cancelActions);
        return watchCopy(copy);
      });
    });
  } catch (error) {
    // The present state can be shown also if its future cannot be simulated.
    if ([ClusterFileError, EndlessEventsError, LimitReached].some((kind) => error instanceof kind)) return unknown;
    throw error;
  }
}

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

type State = Pick<AlikePartitions, 'topic' | 'effect' | 'leader' | 'isr'> & { readonly partition: number };

function statesIn(view: StoredCluster): ReadonlyMap<string, State> {
  const states = new Map<string, State>();
  for (const { topic, numbers, effect, leader, isr } of describePartitions(view)) {
    for (const partition of numbers) states.set(`${topic}-${partition}`, { topic, partition, effect, leader, isr });
  }
  return states;
}

const lossesIn = (view: StoredCluster): LossesByEpoch => byPartitionName(view, view.ledger.lossesByEpoch());

function uncleanlyElected(view: StoredCluster, firstOffset: number): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { record } of view.past.records({ type: 'PartitionChangeRecord', firstOffset })) {
    if (record.type !== 'PartitionChangeRecord' || !record.unclean) continue;
    const partition = view.partitionById(record.topicId, record.partitionId);
    if (partition) names.add(partitionText(partition));
  }
  return names;
}

function watchCopy(copy: ClusterSession): Forecast {
  const { view } = copy;
  const changes: ComingChange[] = [];
  const [changed, failed] = [new Set<string>(), new Set<string>()];
  let [states, losses] = [statesIn(view), lossesIn(view)];
  for (let step = 0; step < maxSteps; step++) {
    const firstOffset = view.past.nextOffset();
    if (!hasChangingTimer(view) || !waitOnCopy(copy, () => view.past.nextOffset() > firstOffset)) return { changes };
    // Further timers may be due at the same instant.
    copy.advance(0);
    const [newStates, newLosses] = [statesIn(view), lossesIn(view)];
    let unclean: ReadonlySet<string> | undefined;
    const lostCounts = addedLosses(losses, newLosses);
    for (const [name, { topic, partition, effect, leader }] of newStates) {
      const before = states.get(name);
      if (!before) continue;
      const isNew = effect !== before.effect;
      const isTold = isNew && (!changed.has(name) || (fails(effect) && !failed.has(name)));
      const lostRecords = lostCounts.get(name) ?? 0;
      if (!isTold && lostRecords === 0) continue;
      if (isTold) changed.add(name);
      if (isTold && fails(effect)) failed.add(name);
      const isElected = leader !== before.leader && leader !== noLeader;
      // Most elections stay in the ISR, and then the records need not be read.
      if (isElected && !before.isr.includes(leader)) unclean ??= uncleanlyElected(view, firstOffset);
      changes.push({
        topic,
        numbers: [partition],
        atMs: view.nowMs,
        ...(isTold && { effects: { before: before.effect, after: effect } }),
        ...(isElected && { election: { leader, isUnclean: unclean?.has(name) === true } }),
        lostRecords,
      });
    }
    [states, losses] = [newStates, highestLosses(losses, newLosses)];
  }
  return { changes, knownUntilMs: view.nowMs };
}

/** The changes that make requests fail, or that lose records. */
export const isHarmful = ({ effects, lostRecords }: ComingChange): boolean =>
  lostRecords > 0 || (effects !== undefined && fails(effects.after));
