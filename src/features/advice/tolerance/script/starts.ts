import { instantTransitions, lastWrites, reactions } from '../model/choices';
import { isCut, linksOf } from '../model/links';
import { presentState } from '../model/presentStates';
import { type Layout, layoutsOf, type Shape } from '../model/shape';
import {
  activeLeader,
  copyOf,
  idsOf,
  isDead,
  isUp,
  newSmallCluster,
  nodeOf,
  type SmallCluster,
  type SmallNode,
} from '../model/smallCluster';
import { isSilent, smallControllerOf } from '../model/smallControllers';
import type { Transition } from '../model/transitions';
import { type Episode, episodeOf, type Moment, momentAfter, type Start } from './episodes';
import { hasTimer, newTimeline } from './timeline';

/** The present states that a script can build on a new cluster. There may be none. */
export function builtStarts(shape: Shape): readonly Start[] {
  return layoutsOf(shape).flatMap((layout) => builtStart(layout) ?? []);
}

const maxSetUpStates = 3000;

/** Tries the faults that the present state shows, in every order. */
function builtStart(layout: Layout): Start | undefined {
  const wanted = presentState(layout);
  const hasFixedController = layout.shape.controllerPosition !== undefined;
  const wantedText = visibleText(wanted, hasFixedController);
  const first: Moment = { cluster: newSmallCluster(layout), timeline: newTimeline };
  const queue: (readonly Episode[])[] = [[]];
  const seen = new Set<string>();
  for (const setUp of queue) {
    const moment = momentAfter(first, setUp);
    if (visibleText(moment.cluster, hasFixedController) === wantedText && hasSessionOrderOf(wanted, moment.cluster)) {
      // The accident may not use a page cache that only the script has.
      const cluster = copyOf(moment.cluster);
      for (const { id, record, silentRank } of wanted.nodes)
        Object.assign(nodeOf(cluster, id)!, { record, silentRank });
      return { cluster, timeline: moment.timeline, setUp };
    }
    for (const transition of setUpTransitions(moment.cluster, wanted)) {
      const episode = episodeOf(moment, transition);
      const text = episode && `${visibleText(episode.after, true)} ${hasSessionOrderOf(wanted, episode.after)}`;
      if (!text || seen.has(text) || seen.size >= maxSetUpStates) continue;
      seen.add(text);
      queue.push([...setUp, episode]);
    }
  }
  return undefined;
}

/** Sessions that will end together can be built in any order. */
function hasSessionOrderOf(wanted: SmallCluster, built: SmallCluster): boolean {
  const isBefore = (cluster: SmallCluster, one: number, other: number): boolean =>
    nodeOf(cluster, one)!.silentRank < nodeOf(cluster, other)!.silentRank;
  const ids = idsOf(wanted.nodes);
  return ids.every((one) => ids.every((other) => !isBefore(wanted, one, other) || isBefore(built, one, other)));
}

/** What the survey can see of a state. */
function visibleText(cluster: SmallCluster, showsController: boolean): string {
  const { nodes, partition, isQuorumDown, hasRecord } = cluster;
  const { leader, isr, elr, lastKnownElr } = partition;
  const nodeTexts = nodes.map((node) => {
    const { id, process, hasSession, cutTo, isSlow, known, record } = node;
    const roles = [isr, elr, lastKnownElr].map((ids) => Number(ids.includes(id)));
    const lacksWatermark = node.lacksWatermark && process === 'running' && isr.includes(id);
    const view = process === 'running' &&
      !node.member.isSeparate && [known.leader, known.leaderEpoch === partition.leaderEpoch];
    return [process, hasSession, cutTo, isSlow, record === 'none', roles, view, lacksWatermark];
  });
  return [leader, isQuorumDown, hasRecord, showsController && cluster.controllerId, nodeTexts].join();
}

function setUpTransitions(cluster: SmallCluster, wanted: SmallCluster): readonly Transition[] {
  const instant = instantTransitions(cluster);
  if (instant.length > 0) return instant;
  const leader = activeLeader(cluster);
  const transitions: Transition[] = wanted.hasRecord && leader ? [{ kind: 'fill', ids: [leader.id] }] : [];
  transitions.push(...cluster.nodes.flatMap((node) => faultsToward(cluster, node, wanted)));
  if (wanted.nodes.some(({ lacksWatermark }) => lacksWatermark)) transitions.push(...lastWrites(cluster));
  if (wanted.isQuorumDown && !cluster.isQuorumDown) transitions.push({ kind: 'stop-quorum', ids: [] });
  return [...transitions, ...reactions(cluster).filter(({ repairs }) => !repairs?.length)];
}

function faultsToward(cluster: SmallCluster, node: SmallNode, wantedCluster: SmallCluster): readonly Transition[] {
  const controller = smallControllerOf(cluster);
  const wanted = nodeOf(wantedCluster, node.id)!;
  const { replicas, isr, leader } = wantedCluster.partition;
  const kinds: Transition['kind'][] = [];
  // A restart takes a replica out of the ISR, or passes the leadership on to a later replica.
  const isOutside = node.member.hasReplica && !isr.includes(node.id);
  const needsRestart =
    isOutside ||
    (node.member.hasReplica && replicas.indexOf(node.id) < replicas.indexOf(leader)) ||
    wanted.process === 'starting';
  if (node.process === 'running') {
    const stopsAtOnce =
      node.member.isSeparate || (controller.isAvailable(cluster) && !hasTimer(cluster) && !isSilent(cluster, node));
    if (wanted.process === 'paused') kinds.push('freeze');
    if (wanted.process === 'stopped' && stopsAtOnce) kinds.push('stop');
    if (wanted.process === 'killed' || needsRestart) kinds.push('crash');
  }
  if (isDead(node) && node.record !== 'none' && wanted.record === 'none') kinds.push('disk');
  const canStart = node.member.isVoter || !node.hasSession || cluster.facts.usesKraft;
  if (isDead(node) && needsRestart && canStart) kinds.push('start');
  if (wanted.isSlow && !node.isSlow) kinds.push('slow');
  const transitions = kinds.flatMap((kind): readonly Transition[] => {
    const transition: Transition = { kind, ids: [node.id] };
    // With ZooKeeper, the sessions of two brokers can end together or one after the other.
    return kind === 'crash' || kind === 'freeze' ? [{ ...transition, isAtOnce: true }, transition] : [transition];
  });
  const links = linksOf(cluster, node.id).filter(
    ([from, to]) => isCut(nodeOf(wantedCluster, from)!, to) && !isCut(nodeOf(cluster, from)!, to),
  );
  return links.length > 0 && isUp(node)
    ? [...transitions, { kind: 'cut', ids: [node.id], links, isAtOnce: true }]
    : transitions;
}
