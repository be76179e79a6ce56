import { killNode, startNode, stopNode } from '../../cluster/nodes';
import type { CommandCause } from '../../model/causes';
import { noLeader } from '../../model/cluster';
import { isBroker } from '../../model/liveness';
import type { ClusterSession } from '../../runtime/clusterSession';
import { CliRefusal } from '../context';
import { changeNodes, leadsPartitions, waitForJoin, waitForShutdown } from '../nodeChanges';
import { safeOrder, shrunkPartitions } from './order';
import { type Outage, OutageTracker } from './outages';
import { worstFirst } from './ranking';

/** The result of a rehearsal in which brokers are killed at the same time. */
export interface BrokerLoss {
  readonly brokers: readonly number[];
  /** Whether a controller can still elect leaders. */
  readonly hasController: boolean;
  readonly outages: readonly Outage[];
}

/** The result of one broker's restart in a rehearsal. */
export interface Restart {
  readonly broker: number;
  /** Cluster time (ms) from the stop until the broker has caught up, or until the wait for that has ended. */
  readonly durationMs: number;
  /** Whether the broker is still missing from an ISR after the restart, for example because a link is cut. */
  readonly staysBehind: boolean;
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
  /** Dead brokers that the user should start first, because their partitions cannot lose another replica. */
  readonly startFirst: readonly number[];
  /** Another order would interrupt fewer partitions, because lagging brokers would catch up earlier. */
  readonly hasBetterOrder: boolean;
}

/** Kills brokers at the same time, and waits until the cluster has settled. @throws CliRefusal for an unknown id */
export function loseBrokers(session: ClusterSession, cause: CommandCause, brokers: readonly number[]): BrokerLoss {
  const tracker = session.read((view) => new OutageTracker(view));
  changeNodes(session, cause, 'broker', brokers, killNode);
  session.settle();
  return session.read((view) => ({
    brokers,
    hasController: view.controller.isAvailable(view),
    outages: worstFirst(tracker.collectNew(view)),
  }));
}

/**
 * Restarts brokers one after another. After each restart, it waits for a limited time until the broker has caught up.
 * @param order their ids, or 'safe' for the result of `safeOrder`; default: all running brokers by id
 */
export function restartBrokers(
  session: ClusterSession,
  cause: CommandCause,
  order?: readonly number[] | 'safe',
): RollingRestart {
  const running = session.read((view) => view.nodes().filter((node) => isBroker(node) && node.process === 'running'));
  if (running.length === 0) throw new CliRefusal(['No broker is running. Start one: kafka-lab broker start 1']);
  const ids = running.map(({ id }) => id).sort((one, other) => one - other);
  const beginMs = session.currentTimeMs;
  // Settle first, so that the effects of earlier failures are not counted for the restarts.
  session.settle();
  if (!session.read((view) => view.controller.quorum.hasMajority(view)))
    throw new CliRefusal(['No controller is active, so a restarted broker cannot return. See: kafka-lab status']);
  const tracker = session.read((view) => new OutageTracker(view));
  const waitedMs = running.some(({ throttledSinceMs }) => throttledSinceMs !== null)
    ? session.currentTimeMs - beginMs
    : 0;
  const shrunkIsrs = session.read(shrunkPartitions);
  const restartOrder =
    order === 'safe'
      ? safeOrder(
          shrunkIsrs,
          ids,
          session.read((view) => view.activeController().id),
        )
      : (order ?? ids);
  const restarts = restartOrder.map((broker) => {
    // The controlled shutdown of a broker that leads partitions may take longer. `leaders` tells `waitForShutdown` so.
    const { leaders, startMs } = session.read((view) => ({
      leaders: leadsPartitions(view, broker) ? [broker] : [],
      startMs: view.nowMs,
    }));
    changeNodes(session, cause, 'broker', [broker], stopNode);
    waitForShutdown(session, leaders);
    changeNodes(session, cause, 'broker', [broker], startNode);
    waitForJoin(session, [broker]);
    return session.read((view) => ({
      broker,
      durationMs: view.nowMs - startMs,
      // `collectNew` returns the outages since its previous call.
      outages: worstFirst(tracker.collectNew(view)),
      staysBehind: tracker.isBehind(broker),
    }));
  });
  const outOfSyncIds = [...new Set(shrunkIsrs.flatMap(({ outOfSync }) => outOfSync))];
  return {
    restarts,
    waitedMs,
    startFirst: outOfSyncIds.filter((id) => !ids.includes(id)).sort((one, other) => one - other),
    // `safeOrder` moves the controller to the end. That does not count as better, so pass -1 (`noLeader`) as its id.
    hasBetterOrder: order !== 'safe' && safeOrder(shrunkIsrs, restartOrder, noLeader).join() !== restartOrder.join(),
  };
}
