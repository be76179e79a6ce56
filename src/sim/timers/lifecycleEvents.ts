import { shutdownWaitMs, stopNode } from '../cluster/nodes';
import { setProcess, stoppingSinceMs } from '../cluster/processes';
import { canReportFailedDir, reportFailedDir } from '../cluster/replicaDirs';
import type { ClusterNode } from '../model/cluster';
import { parseFault } from '../model/faults';
import { reachesController } from '../model/linkedNodes';
import { isBroker } from '../model/liveness';
import type { BrokerDir } from '../model/replicaDirs';
import { forgetSignal, signalledNodes } from '../model/scriptedNodes';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { causeBroker, causeConfig } from './eventCauses';

/** The timers of running brokers that wait for the controller: to report a failed directory, or to shut down. */
export function controllerWaitEvents(view: ClusterView): readonly DueEvent[] {
  const reports: DueEvent[] = [];
  const shutdowns: DueEvent[] = [];
  for (const stored of view.faults()) {
    const fault = parseFault(stored);
    if (fault.kind !== 'unreported-dir' && fault.kind !== 'pending-shutdown') continue;
    const broker = view.node(fault.broker);
    if (broker?.process !== 'running') continue;
    if (fault.kind === 'pending-shutdown') shutdowns.push(shutdownEvent(view, broker, stored.sinceMs));
    else reports.push(...dirReportEvents(view, broker, fault, stored.sinceMs));
  }
  return [...reports, ...shutdowns.filter(({ atMs }) => atMs < Infinity)];
}

/** The end of the processes that one call of kafka-server-stop has signalled. */
export function signalEvents(view: ClusterView): readonly DueEvent[] {
  const running = signalledNodes(view).filter(({ id }) => view.node(id)?.process === 'running');
  const [first] = running;
  if (!first) return [];
  const ids = running.filter(({ endMs }) => endMs === first.endMs).map(({ id }) => id);
  const cause = { kind: 'due', rule: 'scheduled', words: first.words } as const;
  return [{ atMs: Math.max(first.endMs, view.nowMs), cause, run: (turn) => endSignalledNodes(turn, ids) }];
}

function endSignalledNodes(turn: Turn, ids: readonly number[]): void {
  // A broker asks the controller right after the signal. So it also stops if the controller has gone since then.
  const approvedIds = ids.filter((id) => shutdownWaitMs(turn, turn.node(id)!) > 0);
  for (const id of ids) {
    forgetSignal(turn, id);
    if (approvedIds.includes(id)) turn.controller.sessions.shutDown(turn, turn.node(id)!);
    else stopNode(turn, turn.node(id)!);
  }
}

/** The broker stops as soon as it reaches the controller, or when it gives up. */
function shutdownEvent(view: ClusterView, broker: ClusterNode, sinceMs: number): DueEvent {
  const waitMs = shutdownWaitMs(view, broker);
  return {
    atMs: Math.max(sinceMs + waitMs, view.nowMs),
    cause: { kind: 'due', rule: waitMs === 0 ? 'shutdown-approved' : 'shutdown-timed-out', ...causeBroker(broker.id) },
    run: (turn) => turn.controller.sessions.shutDown(turn, turn.node(broker.id)!),
  };
}

/** A KRaft broker that cannot report the directory in time shuts down (BrokerLifecycleManager). */
function* dirReportEvents(
  view: ClusterView,
  broker: ClusterNode,
  failed: BrokerDir,
  sinceMs: number,
): Iterable<DueEvent> {
  const { id } = broker;
  if (canReportFailedDir(view, broker)) {
    yield {
      atMs: view.nowMs,
      cause: { kind: 'due', rule: 'dir-reported', ...causeBroker(id) },
      run: (turn) => reportFailedDir(turn, failed),
    };
  } else if (view.controller.partitions.tracksReplicaDirs && stoppingSinceMs(view, id) === undefined) {
    const { config } = causeConfig(view, 'log.dir.failure.timeout.ms', broker);
    yield {
      atMs: Math.max(sinceMs + Number(config.value), view.nowMs),
      cause: { kind: 'due', rule: 'dir-unreported', ...causeBroker(id), dir: failed.dir, config },
      run: (turn) => void stopNode(turn, turn.node(id)!),
    };
  }
}

/** A starting broker exits if it cannot register in time. A node that is also a controller exits as a whole. */
export function* startTimeouts(view: ClusterView): Iterable<DueEvent> {
  for (const node of view.nodes()) {
    if (!isBroker(node) || node.process !== 'running' || node.incarnationRegistered) continue;
    const name = view.controller.sessions.startTimeoutConfig(view, node);
    if (name === undefined) continue;
    const { config } = causeConfig(view, name, node);
    yield {
      atMs: Math.max(node.processSinceMs + Number(config.value), view.nowMs),
      cause: { kind: 'due', rule: 'start-timed-out', ...causeBroker(node.id), config },
      run: (turn) => giveUpStart(turn, turn.node(node.id)!),
    };
  }
}

function giveUpStart(turn: Turn, broker: ClusterNode): void {
  // A broker that reads the metadata log loads its logs. It then writes markers without a broker epoch.
  const lacksCleanMarker = turn.controller.quorum.brokersUseKraft && reachesController(turn, broker.id);
  setProcess(turn, broker, 'stopped', { hasExitedWithError: true, ...(lacksCleanMarker && { lacksCleanMarker }) });
}
