import { hasLogs } from '../cluster/fullDisks';
import { dropSlowFollower, nextLagShrink } from '../cluster/isr';
import { failDir } from '../cluster/replicaDirs';
import { hasActiveLeader, isFetchingFrom, isStepwise, replicate } from '../log/replication';
import { fetchesInSteps } from '../log/replicationThrottle';
import { slowFetch } from '../log/slowLinks';
import { nextFetchStep, runFetchStep } from '../log/stepwiseFetches';
import type { ClusterNode } from '../model/cluster';
import { type FaultReaders, readFault } from '../model/faults';
import { roundTripMs } from '../model/linkedNodes';
import { isCutBy } from '../model/links';
import { isBroker, isConsideredAlive } from '../model/liveness';
import { emptyLog } from '../model/log';
import { type BrokerDir, dirTargetFormat } from '../model/replicaDirs';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { causeBroker, causeConfig } from './eventCauses';
import { nextFetchMs, nextTickMs } from './ticks';

/**
 * The timers (due events) that the cluster's current faults cause. In a timer's `cause`, `causeBroker` adds the broker
 * that the timer is about, and `causeConfig` adds the setting that decides when it expires.
 */
export function faultEvents(view: ClusterView): readonly DueEvent[] {
  return view.faults().flatMap((fault) => [...(readFault(eventsByFault, fault, view) ?? [])]);
}

/** The timers for each kind of fault. 'nothing' means that this kind causes no timers. */
const eventsByFault: FaultReaders<[ClusterView], Iterable<DueEvent>> = {
  // The first wrong-address fault returns the events of all brokers. Later ones return none, to avoid duplicates.
  // `view.cuts()` lists the cut network links. A wrong address counts as a cut: an entry with `affectedPeer`.
  'wrong-address': ({ broker }, view) =>
    view.cuts().find(({ affectedPeer }) => affectedPeer)?.node === broker
      ? view.nodes().flatMap(({ id }) => lagEvent(view, id))
      : [],
  'slow-follower': ({ broker }, view) => lagEvent(view, broker),
  // The fault 'lose-ack' drops the response to the next write to a partition.
  'lose-ack': 'nothing',
  stepwise: (_, view) => stepEvent(view),
  'failed-dir': 'nothing',
  'full-disk': fullDiskEvents,
  'offline-dir': 'nothing',
  'zookeeper-down': 'nothing',
  'zookeeper-emptied': 'nothing',
  // `controllerWaitEvents` has the timers of these two, because they must run before the broker gets a new session.
  'unreported-dir': 'nothing',
  'pending-shutdown': 'nothing',
  // The broker gets no metadata updates, so it may miss the election of a leader.
  'unfound-controller': ({ broker }, view) => lagEvent(view, broker),
  // `nodeEvents` has the timer of a broker that is catching up.
  'catch-up-time': 'nothing',
  'catching-up': 'nothing',
  'copy-rate': 'nothing',
  'open-write': 'nothing',
  copying: 'nothing',
  // One timer writes all loads.
  load: 'nothing',
  // A broker may lag if it gets no metadata updates, or if the cut separates it from another broker.
  cut: (fault, view) =>
    brokers(view)
      .filter((node) => node.metadataCutSinceMs !== undefined || brokers(view).some((to) => isCutBy(fault, node, to)))
      .flatMap(({ id }) => lagEvent(view, id)),
  // The link between the broker `node` and `other` is slow. `other` is a broker id, 'clients' or 'all'.
  delay: ({ node, other }, view) =>
    brokers(view)
      .filter(({ id }) => other === 'all' || id === node || id === other)
      .flatMap(({ id }) => [...slowFetchEvent(view, id), ...lagEvent(view, id)]),
};

function brokers(view: ClusterView): readonly ClusterNode[] {
  return view.nodes().filter(isBroker);
}

/** The next fetch of a broker reaches its leader over a slow link. The follower may then return to the ISR. */
function slowFetchEvent(view: ClusterView, id: number): readonly DueEvent[] {
  const fetches = view.partitionsWithLogsOn(id).flatMap((partition) => {
    if (roundTripMs(view, id, partition.leader) === 0 || !isFetchingFrom(view, partition, id)) return [];
    const logs = view.replicaLogs(partition);
    const leader = logs.get(partition.leader);
    const next = leader && slowFetch(view, partition, leader, logs.get(id) ?? emptyLog(id));
    if (!next || !hasActiveLeader(view, partition)) return [];
    // Stepwise and throttled fetches have separate events.
    const hasOwnEvent = isStepwise(view, partition) || fetchesInSteps(view, partition, id);
    return hasOwnEvent ? [] : [{ partition, atMs: Math.max(next.atMs, view.nowMs) }];
  });
  if (fetches.length === 0) return [];
  const atMs = fetches.reduce((earliest, each) => Math.min(earliest, each.atMs), Number.POSITIVE_INFINITY);
  const run = (turn: Turn): void => {
    for (const { partition } of fetches.filter((each) => each.atMs === atMs)) {
      replicate(turn, partition);
      for (const replica of partition.replicas)
        if (!partition.isr.includes(replica)) turn.brokersToCatchUp.add(replica);
    }
  };
  return [{ atMs, cause: { kind: 'due', rule: 'fetched-slowly', ...causeBroker(id) }, run }];
}

/** If a follower lags for too long, its leaders remove it from the ISR. */
function lagEvent(view: ClusterView, broker: number): readonly DueEvent[] {
  const check = view.controller.isAvailable(view) ? nextLagShrink(view, broker) : undefined;
  if (!check) return [];
  return [
    {
      atMs: Math.max(check.atMs, view.nowMs),
      cause: {
        kind: 'due',
        rule: 'fell-behind',
        ...causeBroker(broker),
        ...causeConfig(view, 'replica.lag.time.max.ms', view.node(check.leaderId)),
      },
      run: (turn) => dropSlowFollower(turn, broker),
    },
  ];
}

/** After `kafka-lab replication stepwise`, followers fetch one at a time. This event is the next of these fetches. */
function stepEvent(view: ClusterView): readonly DueEvent[] {
  const step = nextFetchStep(view);
  if (!step) return [];
  const { before, after, partition } = step;
  return [
    {
      atMs: nextFetchMs(view, before.broker),
      cause: {
        kind: 'due',
        rule: 'fetched',
        ...causeBroker(before.broker),
        partition: `${partition.topic}-${partition.partition}`,
        fromOffset: after.fetchedOffset,
      },
      run: (turn) => void runFetchStep(turn),
    },
  ];
}

/**
 * LogManager writes checkpoint files 30 s after the broker's start, and then every minute. It writes them even into a
 * directory without logs, so such a directory fails at the next checkpoint.
 */
const firstCheckpointMs = 30_000;
const checkpointIntervalMs = 60_000;

/** A running broker's next write to a full disk fails. The broker then takes the directory offline. */
function fullDiskEvents(fullDir: BrokerDir, view: ClusterView): readonly DueEvent[] {
  const { broker: id, dir } = fullDir;
  const broker = view.node(id);
  if (broker?.process !== 'running' || view.failedDirs(id).has(dir)) return [];
  const fullSinceMs = view.faultSinceMs('full-disk', dirTargetFormat.write(fullDir))!;
  const checkpointMs = nextTickMs(broker.processSinceMs + firstCheckpointMs, checkpointIntervalMs, fullSinceMs);
  return [
    {
      atMs: isConsideredAlive(broker) && hasLogs(view, broker, dir) ? view.nowMs : Math.max(checkpointMs, view.nowMs),
      cause: { kind: 'due', rule: 'disk-full', ...causeBroker(id), dir },
      // 'offline-dir' is the kind of fault that a restart of the broker ends.
      run: (turn) => failDir(turn, turn.node(id)!, dir, 'offline-dir'),
    },
  ];
}
