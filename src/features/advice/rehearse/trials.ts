import {
  fixedCommand,
  joinPhrases,
  nodePhrase,
  offeredCommand,
  offering,
  type Phrase,
} from '../../../base/text/phrase';
import { atOnce } from '../../../base/waiting';
import { voters } from '../../../sim/cluster/kraft/quorum';
import { killNode, startNode, stopNode } from '../../../sim/cluster/nodes';
import { hasReplicaOutsideIsr } from '../../../sim/model/catchUp';
import type { CommandCause } from '../../../sim/model/causes';
import { type ClusterNode, noLeader } from '../../../sim/model/cluster';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { hasProcess, isBroker, servingBrokerIds } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { changeNodes, leadsPartitions, waitForCatchUp, waitForShutdown } from '../../../sim/operations/nodes';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { CliRefusal } from '../../common/command/context';
import type { Findings } from './findings';
import { lastJoinMs } from './joinTimes';
import { safeOrder, shrunkPartitions } from './order';
import { type Outage, OutageTracker } from './outages';
import { worstFirst } from './ranking';
import { brokerRisks, catchUpRisks, outageRisks, reassignmentRisks, surveyPartitions } from './risks';
import { TestWrites } from './testWrites';
import {
  followersOn,
  hasThrottleAddedTime,
  listsThrottledReplicas,
  slowestFollower,
  type ThrottledFollower,
  throttleRisks,
} from './throttles';

/** The result of a rehearsal in which brokers are killed at the same time. */
export interface BrokerLoss {
  readonly brokers: readonly number[];
  /** The separate controllers on the machines of a lost rack. Missing if there are none. */
  readonly controllers?: readonly number[];
  /** Whether a controller can still elect leaders. */
  readonly hasController: boolean;
  readonly findings: Findings;
  readonly outages: readonly Outage[];
  /** The partitions that no other broker had in sync. */
  readonly onlyCopies: readonly string[];
}

/** The result of one broker's restart in a rehearsal. */
export interface Restart {
  readonly broker: number;
  /** Cluster time (ms) from the stop until the broker has caught up, or until the wait for that has ended. */
  readonly durationMs: number;
  /** Whether the broker is still missing from an ISR after the restart, for example because a link is cut. */
  readonly staysBehind: boolean;
  /** No controller can be active while the broker is down. */
  readonly losesController: boolean;
  /** It has needed the time of `kafka-lab replication catch-up`. A broker with nothing to copy does not. */
  readonly hasWaited?: true;
  readonly outages: readonly Outage[];
}

/** The result of a rehearsal in which brokers restart one after another. */
export interface RollingRestart {
  readonly restarts: readonly Restart[];
  /**
   * How long (cluster time, ms) the first restart waited for brokers whose catch-up was slowed by a replication
   * throttle. It is 0 if there was no such broker.
   */
  readonly waitedMs: number;
  /** The brokers that have caught up before the first restart. */
  readonly waitedFor?: {
    readonly brokers: readonly number[];
    /** The cluster time (ms) until that restart. */
    readonly durationMs: number;
    /** The time until the last of them was in sync. Missing if that is the same. */
    readonly inSyncMs?: number;
  };
  /** The cluster time (ms) before the first restart, if a running broker is still outside an ISR after it. */
  readonly settledMs?: number;
  /** The time (ms) of `kafka-lab replication catch-up`. Missing if it is 0. */
  readonly catchUpMs?: number;
  /** Dead brokers that the user should start first, because their partitions or the quorum cannot lose another one. */
  readonly startFirst: readonly number[];
  /** The same for frozen brokers, which cannot be started. Missing if there are none. */
  readonly resumeFirst?: readonly number[];
  /** Another order would interrupt fewer partitions, because lagging brokers would catch up earlier. */
  readonly hasBetterOrder: boolean;
  readonly findings: Findings;
}

/** The running controllers that an imported cluster has on the machines of these brokers. */
function controllersBeside(view: ClusterView, brokerIds: readonly number[]): readonly number[] {
  const ids = new Set(brokerIds.flatMap((id) => knowledgeOf(view)?.controllersBeside?.[id] ?? []));
  return voters(view)
    .filter((node) => ids.has(node.id) && !isBroker(node) && hasProcess(node))
    .map(({ id }) => id);
}

/**
 * Kills brokers at the same time, and waits until the cluster has settled.
 * @param machineIds those of the brokers whose whole machine fails
 * @throws CliRefusal for an unknown id
 */
export function loseBrokers(
  session: ClusterSession,
  cause: CommandCause,
  brokers: readonly number[],
  machineIds: readonly number[] = [],
): BrokerLoss {
  const controllers = session.read((view) => controllersBeside(view, machineIds));
  const tracker = session.read((view) => new OutageTracker(view));
  const survey = session.read((view) => surveyPartitions(view, brokers));
  // A broker outside all ISRs does not replace a lost broker, so its faults do not matter.
  const canReplace = (id: number): boolean => survey.inSyncIds.has(id) && !brokers.includes(id);
  const risks = [
    ...outageRisks(survey),
    ...session.read((view) => [...brokerRisks(view, canReplace), ...catchUpRisks(view, brokers)]),
  ];
  changeNodes(session, cause, 'broker', brokers, killNode);
  if (controllers.length > 0) changeNodes(session, cause, 'controller', controllers, killNode);
  session.settle();
  const writes = new TestWrites(session, cause);
  writes.writeTo(session.read((view) => tracker.changedSinceLastCall(view)));
  return session.read((view) => {
    const hasController = view.controller.isAvailable(view);
    const outages = worstFirst(tracker.outagesSinceLastCall(view));
    const hasOutage = !hasController || outages.some(isWorseThanElection);
    return {
      brokers,
      ...(controllers.length > 0 && { controllers }),
      hasController,
      outages,
      findings: { hasOutage, risks, refusedWrites: writes.refused, partitionCount: survey.partitionCount },
      onlyCopies: survey.onlyCopies,
    };
  });
}

/** Every death of a leader makes clients wait for an election. That alone is no harm, as long as they retry. */
function isWorseThanElection(outage: Outage): boolean {
  const { withoutLeaderMs, belowMinIsrMs, waitsForDead, overdueWaitMs, lostRecords, hasUncleanElection } = outage;
  const failsWrites = withoutLeaderMs === null || belowMinIsrMs !== 0 || waitsForDead || overdueWaitMs !== undefined;
  return failsWrites || lostRecords > 0 || hasUncleanElection;
}

function canHaveController(view: ClusterView): boolean {
  const { quorum } = view.controller;
  return quorum.brokersUseKraft ? quorum.hasMajority(view) : servingBrokerIds(view).size > 0;
}

function controllerRisks(restarts: readonly Restart[], stoppedVoters: readonly ClusterNode[]): readonly Phrase[] {
  const ids = restarts.filter(({ losesController }) => losesController).map(({ broker }) => broker);
  if (ids.length === 0) return [];
  const toStart = joinPhrases(
    stoppedVoters.map(({ role, id }) => nodePhrase(role, id)),
    '{0}, {1}',
  );
  const names = ids.join(', ');
  if (!toStart)
    return [
      ['The cluster has no controller while one of these brokers restarts: {0}. It has too few controllers.', names],
    ];
  const sentence = stoppedVoters.some(({ process }) => process === 'paused')
    ? 'A voter is away, so each of these brokers loses the KRaft quorum when it restarts: {0}. Bring {1} back first.'
    : 'A voter is down, so each of these brokers loses the KRaft quorum when it restarts: {0}. Start {1} first.';
  return [[sentence, names, toStart]];
}

/**
 * Restarts brokers one after another. After each restart, it waits for a limited time until the broker has caught up.
 * @param order their ids, or 'safe' for the result of `safeOrder`; default: all running brokers by id
 */
export function restartBrokers(
  session: ClusterSession,
  cause: CommandCause,
  order: readonly number[] | 'safe' | undefined,
  onProgress: (done: number, total: number) => void,
): RollingRestart {
  const running = session.read((view) => view.nodes().filter((node) => isBroker(node) && node.process === 'running'));
  if (running.length === 0) {
    const first = session.read((view) => view.nodes().find(isBroker));
    const verb = first?.process === 'paused' ? ['fault', 'resume'] : ['broker', 'start'];
    const command = first
      ? offeredCommand('recovery', [...verb, first.id])
      : offering('recovery', 'kafka-server-start FILE');
    throw new CliRefusal(['No broker is running. Start one: {0}', command]);
  }
  const ids = running.map(({ id }) => id).sort((one, other) => one - other);
  const beginMs = session.currentTimeMs;
  const firstOffset = session.read((view) => view.past.nextOffset());
  const before = session.read((view) => ({
    survey: surveyPartitions(view),
    moves: reassignmentRisks(view),
  }));
  const behindBefore = ids.filter((id) => before.survey.outOfSyncIds.has(id));
  const lagging = session.read((view) => behindBefore.flatMap((id) => [...followersOn(view, id)]));
  // Settle first, so that the effects of earlier failures are not counted for the restarts.
  session.settle();
  if (!session.read((view) => view.controller.quorum.hasMajority(view)))
    throw new CliRefusal([
      'No controller is active, so a restarted broker cannot return. See: {0}',
      fixedCommand`kafka-lab status`,
    ]);
  const tracker = session.read((view) => new OutageTracker(view));
  const { faults, stoppedVoters, caughtUpIds, isAnyBehind } = session.read((view) => {
    const behindNow = new Set(ids.filter((id) => hasReplicaOutsideIsr(view, id)));
    return {
      isAnyBehind: behindNow.size > 0,
      faults: brokerRisks(view, () => true),
      stoppedVoters: voters(view).filter(({ process }) => process !== 'running'),
      caughtUpIds: behindBefore.filter((id) => !behindNow.has(id)),
    };
  });
  const settledMs = session.currentTimeMs - beginMs;
  const caughtUp = lagging.filter(({ broker }) => caughtUpIds.includes(broker));
  const inSyncMs = session.read((view) => lastJoinMs(view, caughtUp, firstOffset) ?? view.nowMs) - beginMs;
  const catchUpMs = session.read((view) => view.catchUpTimeMs());
  const wasThrottled = running.some(({ throttledSinceMs }) => throttledSinceMs !== null);
  const waitedMs = wasThrottled && session.read((view) => hasThrottleAddedTime(view, firstOffset)) ? settledMs : 0;
  const shrunkIsrs = session.read(shrunkPartitions);
  const restartOrder =
    order === 'safe'
      ? safeOrder(
          shrunkIsrs,
          ids,
          session.read((view) => view.activeController().id),
        )
      : (order ?? ids);
  const writes = new TestWrites(session, cause);
  const hasMoves = before.moves.length > 0;
  // The throttle of an unfinished reassignment is not forgotten, and that reassignment is a risk already.
  const mayBeThrottled = !hasMoves && session.read(listsThrottledReplicas);
  const throttled: (ThrottledFollower | undefined)[] = [];
  const restarts = restartOrder.map((broker, done) => {
    onProgress(done, restartOrder.length);
    // The controlled shutdown of a broker that leads partitions may take longer. `leaders` tells `waitForShutdown` so.
    const { leaders, startMs } = session.read((view) => ({
      leaders: leadsPartitions(view, broker) ? [broker] : [],
      startMs: view.nowMs,
    }));
    changeNodes(session, cause, 'broker', [broker], stopNode);
    atOnce(waitForShutdown(session, leaders));
    const losesController = !session.read(canHaveController);
    writes.writeTo(session.read((view) => tracker.changedSinceLastCall(view)));
    if (mayBeThrottled) throttled.push(session.read((view) => slowestFollower(view, followersOn(view, broker))));
    changeNodes(session, cause, 'broker', [broker], startNode);
    const startedMs = session.currentTimeMs;
    atOnce(waitForCatchUp(session, broker));
    return session.read((view) => ({
      broker,
      durationMs: view.nowMs - startMs,
      outages: worstFirst(tracker.outagesSinceLastCall(view)),
      staysBehind: tracker.isBehind(broker),
      losesController,
      ...(catchUpMs > 0 && view.nowMs - startedMs >= catchUpMs && { hasWaited: true as const }),
    }));
  });
  const neededIds = new Set(shrunkIsrs.flatMap(({ outOfSync }) => outOfSync));
  if (restarts.some(({ losesController }) => losesController)) {
    for (const { id } of stoppedVoters.filter(isBroker)) neededIds.add(id);
  }
  const risks: Phrase[] = [
    ...controllerRisks(restarts, stoppedVoters),
    ...before.moves,
    ...outageRisks(before.survey),
    ...faults,
    ...throttleRisks(throttled),
  ];
  if (hasMoves && session.read(reassignmentRisks).length === 0)
    risks.push(['This result applies only after the reassignment has finished.']);
  if (!hasMoves && caughtUpIds.length > 0)
    risks.push(['Broker {0} is still catching up. Wait until it is in sync.', caughtUpIds.join(', ')]);
  const hasOutage = restarts.some(({ outages, staysBehind }) => outages.length > 0 || staysBehind);
  const absent = session.read((view) => view.nodes().filter(({ id }) => neededIds.has(id) && !ids.includes(id)));
  const absentIds = (areFrozen: boolean): number[] =>
    absent
      .flatMap(({ id, process }) => ((process === 'paused') === areFrozen ? id : []))
      .sort((one, other) => one - other);
  const waitedFor = { brokers: caughtUpIds, durationMs: settledMs, ...(inSyncMs < settledMs && { inSyncMs }) };
  return {
    findings: { hasOutage, risks, refusedWrites: writes.refused, partitionCount: before.survey.partitionCount },
    restarts,
    waitedMs,
    ...(caughtUpIds.length > 0 && settledMs > 0 && { waitedFor }),
    ...(isAnyBehind && settledMs > 0 && { settledMs }),
    ...(catchUpMs > 0 && { catchUpMs }),
    startFirst: absentIds(false),
    ...(absentIds(true).length > 0 && { resumeFirst: absentIds(true) }),
    // `safeOrder` moves the controller to the end. That does not count as better, so pass -1 (`noLeader`) as its id.
    hasBetterOrder: order !== 'safe' && safeOrder(shrunkIsrs, restartOrder, noLeader).join() !== restartOrder.join(),
  };
}
