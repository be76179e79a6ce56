// A node that is only a broker does not take part in elections. If its leader no longer answers, it asks the addresses
// in its own settings for the new one, and no others (KafkaRaftClient.maybeSendFetchToAnyBootstrap).

import { hasOldEffect } from '../../../base/oldEffects';
import { type ClusterNode, noLeader } from '../../model/cluster';
import { containerNetworkOf } from '../../model/containerNetwork';
import { type FaultOf, parseFault } from '../../model/faults';
import { isLinked } from '../../model/linkedNodes';
import { isController, listedVoterIds } from '../../model/liveness';
import { controllerPort, portsIn } from '../../model/ports';
import { faultRecord } from '../../model/records';
import type { ClusterView, Turn } from '../../model/turn';
import { controllerIdsAt } from '../containers/connectionProblems';
import { hasQuorum, voters } from './quorum';

type Search = FaultOf<'unfound-controller'>;

const bootstrapConfig = 'controller.quorum.bootstrap.servers';

/**
 * Starts the fault `unfound-controller` for each broker that cannot find the active controller, and ends it for the
 * others. Call it after an election, after the start of a process, and after the repair of a link.
 */
export function updateControllerSearches(turn: Turn, hasElection: boolean): void {
  if (!turn.controller.quorum.brokersUseKraft || hasOldEffect(turn, 'brokerFindsAnyController')) return;
  const searches = turn
    .faults()
    .map(parseFault)
    .filter((fault): fault is Search => fault.kind === 'unfound-controller');
  const activeId = turn.activeController().id;
  for (const search of searches) if (!turn.node(search.broker)) turn.emit(faultRecord(search, null));
  if (!hasQuorum(turn)) return;
  for (const broker of turn.nodes().filter(({ role }) => role === 'broker')) {
    const search = searches.find((each) => each.broker === broker.id);
    const hasAddress = staticVotersOf(turn, broker)?.includes(activeId) ?? true;
    const isLost = !hasAddress || findsNoLeader(turn, broker, search, hasElection);
    if (search && !isLost) turn.emit(faultRecord(search, null));
    if (!search && isLost) {
      const lastLeader = isNew(turn, broker) ? noLeader : previousLeader(turn).id;
      turn.emit(faultRecord({ kind: 'unfound-controller', broker: broker.id, lastLeader }, turn.nowMs));
    }
  }
}

/** @param search undefined if the broker has had no reason to search so far */
function findsNoLeader(
  view: ClusterView,
  broker: ClusterNode,
  search: Search | undefined,
  hasElection: boolean,
): boolean {
  if (!hasElection && !search && !isNew(view, broker)) return false;
  const asked = askedControllers(view, broker);
  if (asked.some((id) => canNameLeader(view, id, broker))) return false;
  // An address without any controller is a fault of its own.
  if (isNew(view, broker)) return asked.length > 0;
  const last = search ? { id: search.lastLeader, sinceMs: 0 } : previousLeader(view);
  if (last.id === noLeader) return false;
  if (!canNameLeader(view, last.id, broker)) return true;
  if (view.profile.keepsAskingLastLeader || hasOldEffect(view, 'brokerFindsUnlistedController')) return false;
  // Once a fetch from that leader has timed out, only a restart lets the broker try it again.
  return view.node(last.id)!.processSinceMs > Math.max(last.sinceMs, broker.processSinceMs);
}

/** A controller must hear of the leader from another voter, and the broker must reach it. */
function canNameLeader(view: ClusterView, id: number, broker: ClusterNode): boolean {
  if (view.node(id)?.process !== 'running') return false;
  if (hasOldEffect(view, 'cutOffControllerNamesLeader')) return true;
  const activeId = view.activeController().id;
  const hearsVoter = voters(view).some(
    (other) => other.id !== id && other.process === 'running' && isLinked(view, id, other.id),
  );
  // A broker that is cut off from the leader itself has that fault already.
  const reachesBroker = isLinked(view, broker.id, id) || !isLinked(view, broker.id, activeId);
  return id === activeId || (hearsVoter && reachesBroker);
}

/** A broker that has never registered knows no leader (KafkaRaftClient.pollUnattachedCommon). */
function isNew(view: ClusterView, broker: ClusterNode): boolean {
  return broker.brokerEpoch < 0 && !hasOldEffect(view, 'brokerFindsUnlistedController');
}

/** The brokers that can lose the active controller although the quorum works, because they name too few voters. */
export function brokersWithFewControllers(view: ClusterView): readonly number[] {
  if (!view.controller.quorum.brokersUseKraft) return [];
  const voterIds = voters(view).map(({ id }) => id);
  const countWithout = (ids: readonly number[]) => voterIds.filter((id) => !ids.includes(id)).length;
  const namesTooFew = (broker: ClusterNode) =>
    countWithout(staticVotersOf(view, broker) ?? voterIds) > 0 ||
    countWithout(askedControllers(view, broker)) > voterIds.length / 2;
  return view
    .nodes()
    .filter((node) => node.role === 'broker' && namesTooFew(node))
    .map(({ id }) => id);
}

/** In a static quorum, a broker sends heartbeats only to a voter of its own list (KafkaRaftClient.voterNode). */
function staticVotersOf(view: ClusterView, { properties }: ClusterNode): readonly number[] | undefined {
  return view.quorumVoters() === null ? listedVoterIds(properties) : undefined;
}

/** The ids of the controllers that a broker asks for the leader. */
function askedControllers(view: ClusterView, broker: ClusterNode): readonly number[] {
  const controllers = view.nodes().filter(isController);
  const servers = broker.properties[bootstrapConfig];
  if (!servers) return listedVoterIds(broker.properties) ?? controllers.map(({ id }) => id);
  const network = containerNetworkOf(view);
  const container = network?.containerOf(broker);
  if (network && container) return controllerIdsAt(network, container, servers);
  const ports = portsIn(servers);
  return controllers.filter((node) => ports.includes(controllerPort(node))).map(({ id }) => id);
}

/** The leader before the last election, and the time of its own. It may be the present one. */
function previousLeader(view: ClusterView): { readonly id: number; readonly sinceMs: number } {
  const leaders: { id: number; sinceMs: number }[] = [];
  for (const { record } of view.history(['ControllerChangeRecord'])) {
    if (record.type === 'ControllerChangeRecord' && record.controllerId !== noLeader)
      leaders.push({ id: record.controllerId, sinceMs: record.sinceMs });
  }
  return leaders.at(-2) ?? { id: noLeader, sinceMs: 0 };
}
