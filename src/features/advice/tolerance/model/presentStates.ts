import { noLeader } from '../../../../sim/model/cluster';
import { type Layout, layoutsOf, type Shape } from './shape';
import {
  idsOf,
  isDead,
  newSmallCluster,
  nothingKnown,
  type SmallCluster,
  storeId,
  withLeaderAndIsr,
} from './smallCluster';
import { smallControllerOf } from './smallControllers';

/** The states in which a partition of this shape can be now. They differ in their controller. */
export function presentStates(shape: Shape): readonly SmallCluster[] {
  const states = layoutsOf(shape).map(presentState);
  if (shape.controllerPosition !== undefined) return states;
  const hasWorkingController = (cluster: SmallCluster): boolean => smallControllerOf(cluster).isAvailable(cluster);
  return states.some(hasWorkingController) ? states.filter(hasWorkingController) : states;
}

/** An old view has an epoch below this one. */
const presentEpoch = 100;

/** The state that the members' troubles and records describe. */
export function presentState(layout: Layout): SmallCluster {
  const { shape, positions } = layout;
  const cluster = newSmallCluster(layout);
  const { nodes, facts } = cluster;
  const idAt = (position: number): number => positions.indexOf(position) + 1 || noLeader;
  const { replicas } = cluster.partition;
  const idsIn = (membership: string) =>
    replicas.filter((id) => (nodes[id - 1]!.member.trouble?.membership ?? 'isr') === membership);
  const lastKnownElr = idsOf(nodes.filter(({ member }) => member.trouble?.isLastKnownLeader));
  const roles = { leader: idAt(shape.leaderPosition), isr: idsIn('isr'), elr: idsIn('elr'), lastKnownElr };
  cluster.partition = withLeaderAndIsr(replicas, roles, presentEpoch);
  cluster.hasRecord = nodes.some(({ member }) => member.record !== undefined);
  cluster.isQuorumDown = shape.isQuorumDown && cluster.controllerId === storeId;
  if (shape.controllerPosition !== undefined) cluster.controllerId = idAt(shape.controllerPosition);
  cluster.hasResigned = facts.usesKraft && cluster.controllerId === noLeader;
  for (const node of nodes) {
    const { trouble, record = 'none' } = node.member;
    node.record = record;
    node.lacksWatermark = node.member.lacksWatermark === true;
    node.known = cluster.partition;
    if (!trouble) continue;
    const { process, hasSession, silentRank, isSlow, oldView } = trouble;
    Object.assign(node, { process, hasSession, silentRank, isSlow });
    node.uncleanShutdown = process === 'killed' || process === 'starting';
    const isCutFromStore = trouble.isCutFromStore && (!facts.usesKraft || facts.voterIds.length === 0);
    for (const id of [...trouble.cutTo.map(idAt), ...(isCutFromStore ? [storeId] : [])])
      if (id !== noLeader) node.cutTo |= 1 << id;
    if (isDead(node) || process === 'starting') node.known = nothingKnown;
    else if (oldView) {
      const isr = oldView.isr.map(idAt).filter((id) => id !== noLeader);
      node.known = withLeaderAndIsr(
        replicas,
        { ...roles, leader: idAt(oldView.leader), isr },
        presentEpoch - oldView.age,
      );
    }
  }
  return cluster;
}
