import { spendWork, workUnitsPer } from '../../base/workBudget';
import { forwardRequest } from '../broker/forwardRequest';
import { endCatchUp } from '../cluster/catchUp';
import { nextForwardedRequest } from '../cluster/forwardedRequests';
import { joinIsrs, leaveIsrs, nextShrink } from '../cluster/isr';
import { nextExpiryMs, nextRegistrationMs, registerBroker } from '../cluster/nodes';
import { deleteEphemerals } from '../cluster/zookeeper/znodeChanges';
import { groupEvents } from '../coordinators/groupDeadlines';
import { transactionEvents } from '../coordinators/transactionEvents';
import { copyReplicas, nextCopyMs } from '../log/dirMoves';
import { fetchNewestWrites } from '../log/fastLoads';
import { catchUpEndMs } from '../model/catchUp';
import { controllerProfile } from '../model/controllerProfile';
import { controllerSetting, decidingController } from '../model/effectiveConfig';
import { canCatchUp, isBroker, signalledMeta } from '../model/liveness';
import { type QuotaUsage, quotaUsageOf } from '../model/quotaUsage';
import type { ClusterView, DueEvent } from '../model/turn';
import { unfetchedWrites } from '../model/unfetchedWrites';
import { isZooKeeperEmptied } from '../model/zooKeeperState';
import { runScheduledAction } from '../operations/schedule';
import { causeBroker, causeConfig } from './eventCauses';
import { faultEvents } from './faultEvents';
import { firstFetches } from './firstFetches';
import { controllerWaitEvents, signalEvents, startTimeouts } from './lifecycleEvents';
import { loadEvent } from './load';
import { logTaskEvents } from './logTasks';
import { beginThrottledFetches, throttledFetch } from './throttledFetches';
import { nextTickMs } from './ticks';

/**
 * Computes all due events from the cluster's state, earliest first. A due event is a timer: it changes the cluster
 * without a command. Events at the same time keep the order of the list below. A setting that is not a number gives the
 * time NaN. Such an event is dropped.
 * @param untilMs the caller runs no later event. So one empty event may replace later ones that are slow to find
 */
export function dueEvents(view: ClusterView, untilMs = Number.POSITIVE_INFINITY): DueEvent[] {
  spendWork(workUnitsPer.timerSearch);
  const events = [
    ...quorumElections(view),
    ...controllerWaitEvents(view),
    ...nodeEvents(view),
    ...startTimeouts(view),
    ...forwardedRequests(view),
    ...leaderBalance(view),
    ...uncleanElections(view),
    ...shellSessions(view),
    ...transactionEvents(view),
    ...allGroupEvents(view),
    ...faultEvents(view),
    ...firstFetches(view), // The first fetches of followers from a new leader.
    ...pausesOfLoads(view),
    ...dirMoves(view),
    ...logTaskEvents(view, untilMs),
    ...(view.loads().length > 0 ? [loadEvent(view)] : []), // The condition keeps most commands from loading the code.
    ...(view.meta(signalledMeta) ? signalEvents(view) : []),
    ...nextScheduledAction(view), // It comes last, like a command that is typed at that time.
  ];
  return events
    .filter(({ atMs }) => !Number.isNaN(atMs))
    .sort((a, b) => (a.atMs < b.atMs ? -1 : Number(a.atMs > b.atMs)));
}

function quorumElections(view: ClusterView): readonly DueEvent[] {
  const election = view.controller.quorum.nextElection(view);
  return election ? [election] : [];
}

function* nextScheduledAction(view: ClusterView): Iterable<DueEvent> {
  const scheduled = view.pendingActions()[0];
  if (!scheduled) return;
  yield {
    atMs: Math.max(scheduled.atMs, view.nowMs),
    cause: { kind: 'due', rule: 'scheduled', words: scheduled.words },
    run: (turn) => runScheduledAction(turn, scheduled),
  };
}

function* forwardedRequests(view: ClusterView): Iterable<DueEvent> {
  const request = nextForwardedRequest(view);
  if (!request) return;
  yield {
    atMs: view.nowMs,
    cause: { kind: 'due', rule: 'request-forwarded', apiKey: request.apiKey, ...causeBroker(request.brokerId) },
    run: (turn) => forwardRequest(turn, request),
  };
}

/** Ephemeral znodes of a zookeeper-shell are deleted when the shell's session times out. */
function* shellSessions(view: ClusterView): Iterable<DueEvent> {
  if (!view.controller.znodes.isUp(view) || isZooKeeperEmptied(view)) return;
  const expiryTimes = view.userCreatedZnodes().flatMap(({ expiresMs }) => (expiresMs === null ? [] : [expiresMs]));
  if (expiryTimes.length === 0) return;
  const atMs = Math.max(Math.min(...expiryTimes), view.nowMs);
  yield {
    atMs,
    cause: { kind: 'due', rule: 'shell-session-expired' },
    run: (turn) => deleteEphemerals(turn, ({ expiresMs }) => expiresMs <= turn.nowMs),
  };
}

/**
 * The timers of each broker: session expiry, removal from ISRs, registration, and catching up to join ISRs.
 * `causeBroker` adds the broker to a timer's cause. `causeConfig` adds the setting that decides the timer's time.
 */
function* nodeEvents(view: ClusterView): Iterable<DueEvent> {
  const { controller } = view;
  // Leaders send ISR changes to the controller (KIP-497), in ZooKeeper clusters too.
  const canChangeIsrs = controller.isAvailable(view);
  let quotaUsage: QuotaUsage | undefined;
  for (const node of view.nodes()) {
    if (!isBroker(node)) continue;
    const expiryMs = nextExpiryMs(view, node);
    if (expiryMs !== null) {
      yield {
        atMs: Math.max(expiryMs, view.nowMs),
        cause: {
          kind: 'due',
          rule: 'session-expired',
          ...causeBroker(node.id),
          ...causeConfig(view, controller.sessions.timeoutConfig, controller.sessions.timeoutOwner(view, node)),
        },
        run: (turn) => controller.sessions.end(turn, turn.node(node.id)!),
      };
      const shrink = nextShrink(view, node);
      // If only the link to the controller or ZooKeeper is cut, the broker still fetches.
      if (shrink && shrink.atMs < expiryMs && canChangeIsrs && node.sessionCutSinceMs === undefined)
        yield {
          atMs: shrink.atMs,
          cause: {
            kind: 'due',
            rule: 'stopped-fetching',
            ...causeBroker(node.id),
            ...causeConfig(view, 'replica.lag.time.max.ms', view.node(shrink.leaderId)),
          },
          run: (turn) => leaveIsrs(turn, node.id),
        };
    }
    const registrationMs = nextRegistrationMs(view, node);
    if (registrationMs !== null)
      yield {
        atMs: registrationMs,
        cause: {
          kind: 'due',
          rule: 'came-up',
          ...causeBroker(node.id),
          // This process has registered before, so the broker was not restarted.
          ...(node.incarnationRegistered && { wasRunning: true }),
        },
        run: (turn) => registerBroker(turn, turn.node(node.id)!),
      };
    // The condition keeps most commands from loading the code.
    const caughtUpMs = view.catchUpTimeMs() > 0 ? catchUpEndMs(view, node.id) : undefined;
    if (caughtUpMs !== undefined)
      yield {
        atMs: caughtUpMs,
        cause: { kind: 'due', rule: 'caught-up', throttled: false, ...causeBroker(node.id) },
        run: (turn) => endCatchUp(turn, node.id),
      };
    // The broker catches up on partitions where it is outside the ISR, except throttled ones.
    if (node.catchUpSinceMs !== null && canCatchUp(node) && canChangeIsrs) {
      const atMs = Math.max(node.catchUpSinceMs, view.nowMs);
      yield {
        atMs,
        cause: { kind: 'due', rule: 'caught-up', throttled: false, ...causeBroker(node.id) },
        run: (turn) => {
          turn.emit({ type: 'BrokerCatchUpRecord', brokerId: node.id, sinceMs: null });
          joinIsrs(turn, node.id);
          if (node.throttledSinceMs === null) beginThrottledFetches(turn, node.id);
        },
      };
    }
    if (node.throttledSinceMs === null) continue;
    quotaUsage ??= quotaUsageOf(view);
    yield* throttledFetch(view, node, quotaUsage);
  }
}

/** Each write of a fast load postpones this timer. So it is periodic, and `settle` does not wait for the load's end. */
function pausesOfLoads(view: ClusterView): readonly DueEvent[] {
  return unfetchedWrites(view).map(({ leader, untilMs }) => ({
    atMs: Math.max(untilMs, view.nowMs),
    cause: { kind: 'due', rule: 'load-paused', ...causeBroker(leader) },
    periodic: true,
    run: (turn) => fetchNewestWrites(turn, leader),
  }));
}

/** Brokers continue to copy replicas between their directories. Kafka calls an unfinished copy a future replica. */
function* dirMoves(view: ClusterView): Iterable<DueEvent> {
  for (const id of new Set(view.futureReplicas().map(({ brokerId }) => brokerId))) {
    const atMs = nextCopyMs(view, view.node(id)!);
    if (atMs !== undefined)
      yield {
        atMs: Math.max(atMs, view.nowMs),
        cause: { kind: 'due', rule: 'moved-directories', ...causeBroker(id) },
        run: (turn) => copyReplicas(turn, turn.node(id)!),
      };
  }
}

/** The session timeouts and rebalance deadlines of consumer groups. */
function* allGroupEvents(view: ClusterView): Iterable<DueEvent> {
  for (const { group, metadata } of view.groupsInMemory()) yield* groupEvents(view, group, metadata);
}

/**
 * The controller's periodic check for preferred leaders. `periodic: 'elects'` means that `kafka-lab settle` waits for
 * the check only if it would change a leader.
 */
function* leaderBalance(view: ClusterView): Iterable<DueEvent> {
  if (!controllerSetting(view, 'auto.leader.rebalance.enable') || !view.hasPartitionWithoutPreferredLeader()) return;
  const { controller } = view;
  if (!controller.isAvailable(view)) return;
  const intervalMs = controllerSetting(view, 'leader.imbalance.check.interval.seconds') * 1000;
  const firstCheckMs = controller.partitions.firstBalanceMs(view, intervalMs);
  yield {
    atMs: nextTickMs(firstCheckMs, intervalMs, view.nowMs),
    cause: {
      kind: 'due',
      rule: 'leader-imbalance-check',
      ...causeConfig(view, 'leader.imbalance.check.interval.seconds', decidingController(view)),
    },
    periodic: 'elects',
    run: controller.partitions.balanceLeaders,
  };
}

function* uncleanElections(view: ClusterView): Iterable<DueEvent> {
  if (controllerProfile(view).uncleanElection !== 'on-interval' || !view.hasPartitionWithoutLeader()) return;
  const { controller } = view;
  if (!controller.isAvailable(view)) return;
  const intervalMs = controllerSetting(view, 'unclean.leader.election.interval.ms');
  yield {
    atMs: nextTickMs(view.activeController().sinceMs + intervalMs, intervalMs, view.nowMs),
    cause: {
      kind: 'due',
      rule: 'unclean-election-check',
      ...causeConfig(view, 'unclean.leader.election.interval.ms', decidingController(view)),
    },
    periodic: 'elects',
    run: (turn) => controller.partitions.electUnclean(turn),
  };
}
