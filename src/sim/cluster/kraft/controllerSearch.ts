// A node that is only a broker does not take part in elections. If its leader no longer answers, it asks the addresses
// in its own settings for the new one, and no others (KafkaRaftClient.maybeSendFetchToAnyBootstrap).

import { hasOldEffect } from '../../../base/oldEffects';
import { type ClusterNode, noLeader } from '../../model/cluster';
import { containerNetworkOf } from '../../model/containerNetwork';
import { type FaultOf, parseFault } from '../../model/faults';
import { isController, listedVoterIds } from '../../model/liveness';
import { controllerPort, portsIn } from '../../model/ports';
import { faultRecord } from '../../model/records';
import type { ClusterView, Turn } from '../../model/turn';
import { controllerIdsAt } from '../containers/connectionProblems';
import { hasQuorum, voters } from './quorum';

const bootstrapConfig = 'controller.quorum.bootstrap.servers';

/**
 * Starts the fault `unfound-controller` for each broker that cannot find the active controller, and ends it for the
 * others. Call it after an election, and after the start of a process.
 */
export function updateControllerSearches(turn: Turn, hasElection: boolean): void {
  if (!turn.controller.quorum.brokersUseKraft || hasOldEffect(turn, 'brokerFindsAnyController')) return;
  const searches = turn
    .faults()
    .map(parseFault)
    .filter((fault): fault is FaultOf<'unfound-controller'> => fault.kind === 'unfound-controller');
  const activeId = turn.activeController().id;
  const isRunning = (id: number) => turn.node(id)?.process === 'running';
  for (const search of searches) if (!turn.node(search.broker)) turn.emit(faultRecord(search, null));
  if (!hasQuorum(turn)) return;
  for (const broker of turn.nodes().filter(({ role }) => role === 'broker')) {
    const search = searches.find((each) => each.broker === broker.id);
    const hasAddress = staticVotersOf(turn, broker)?.includes(activeId) ?? true;
    const mayBeLost = !hasAddress || ((hasElection || search) && !askedControllers(turn, broker).some(isRunning));
    const lastLeader = mayBeLost ? (search?.lastLeader ?? previousLeader(turn)) : noLeader;
    // The broker also keeps asking the last leader that it knows.
    const isLost = !hasAddress || (lastLeader !== noLeader && !isRunning(lastLeader));
    if (search && !isLost) turn.emit(faultRecord(search, null));
    if (!search && isLost)
      turn.emit(faultRecord({ kind: 'unfound-controller', broker: broker.id, lastLeader }, turn.nowMs));
  }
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

/** The leader before the last election. It may be the present one. */
function previousLeader(view: ClusterView): number {
  const leaders: number[] = [];
  for (const { record } of view.history(['ControllerChangeRecord'])) {
    if (record.type === 'ControllerChangeRecord' && record.controllerId !== noLeader) leaders.push(record.controllerId);
  }
  return leaders.at(-2) ?? noLeader;
}
