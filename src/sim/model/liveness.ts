import { hasOldEffect } from '../../base/oldEffects';
import { type ClusterNode, noLeader } from './cluster';
import type { ClusterView, Turn } from './turn';

/** Whether the node's process exists. It may be paused. */
export function hasProcess({ process }: { readonly process: string }): boolean {
  return process === 'running' || process === 'paused';
}

/** The process runs, and has not restarted since the node last registered. An incarnation is one run of a process. */
export function isSameIncarnation(node: ClusterNode): boolean {
  return node.process === 'running' && node.incarnationRegistered;
}

/**
 * The process runs, is the incarnation that registered last, and reaches the controller or ZooKeeper that keeps its
 * session.
 */
export function isHeartbeating(node: ClusterNode): boolean {
  return isSameIncarnation(node) && node.sessionCutSinceMs === undefined;
}

/** Cluster time (ms) of a broker's last heartbeat, if none has arrived since `blockedMs`. */
export function lastHeartbeatMs(node: ClusterNode, blockedMs: number): number {
  return isHeartbeating(node) ? blockedMs : Math.min(node.lastContactMs, blockedMs);
}

/** The broker may lead and serve. This stays true after its process has died, until its session expires. */
export function isConsideredAlive(node: ClusterNode): boolean {
  return node.registered && !node.fenced;
}

/** The process is dead or frozen, but the cluster has not noticed yet. */
export function isDownWithSession(node: ClusterNode): boolean {
  return node.process !== 'running' && isConsideredAlive(node);
}

/** The node is a broker, or a broker and a controller. */
export function isBroker(node: Pick<ClusterNode, 'role'>): boolean {
  return node.role !== 'controller';
}

/** The node is a KRaft controller, or a broker and a controller. */
export function isController(node: Pick<ClusterNode, 'role'>): boolean {
  return node.role !== 'broker';
}

function brokerIdsWhere(view: ClusterView, matches: (node: ClusterNode) => boolean): Set<number> {
  const brokers = view.nodes().filter((node) => isBroker(node) && matches(node));
  return new Set(brokers.map(({ id }) => id));
}

/** The brokers that the cluster considers alive. Returns a new set, which the caller may change. */
export function aliveBrokerIds(view: ClusterView): Set<number> {
  return brokerIdsWhere(view, isConsideredAlive);
}

/** Registered brokers, including fenced ones. Returns a new set, which the caller may change. */
export function registeredBrokerIds(view: ClusterView): Set<number> {
  return brokerIdsWhere(view, (node) => node.registered);
}

function isHeardByController(node: ClusterNode): boolean {
  return isConsideredAlive(node) && isSameIncarnation(node) && node.controllerCutSinceMs === undefined;
}

function isLinkedToController(node: ClusterNode): boolean {
  return isHeardByController(node) && node.metadataCutSinceMs === undefined;
}

/** Live brokers whose process runs and whose requests reach the active controller. They can change an ISR. */
export function heardBrokerIds(view: ClusterView): Set<number> {
  if (hasOldEffect(view, 'leaderMissesOwnIsrChanges')) return linkedBrokerIds(view);
  return brokerIdsWhere(view, isHeardByController);
}

/** Live brokers whose process runs and whose links to the active controller work in both directions. */
export function linkedBrokerIds(view: ClusterView): Set<number> {
  return brokerIdsWhere(view, isLinkedToController);
}

/** Those of `linkedBrokerIds` whose heartbeats arrive too. */
export function servingBrokerIds(view: ClusterView): Set<number> {
  return brokerIdsWhere(view, (node) => isLinkedToController(node) && isHeartbeating(node));
}

/** A follower needs a session to join an ISR. While that lasts, it may have lost ZooKeeper or the controller. */
export function canCatchUp(node: ClusterNode): boolean {
  const isCutOff = node.sessionCutSinceMs !== undefined && node.controllerCutSinceMs !== undefined;
  return isConsideredAlive(node) && isSameIncarnation(node) && !isCutOff;
}

/**
 * Adds a partition's live replicas outside the ISR to `turn.brokersToCatchUp`, so that they start to catch up. Does
 * nothing if the partition has no leader.
 */
export function collectLaggingFollowers(
  turn: Turn,
  alive: ReadonlySet<number>,
  leader: number,
  replicas: readonly number[],
  isr: readonly number[],
): void {
  if (leader === noLeader || isr.length === replicas.length) return;
  for (const id of replicas) if (alive.has(id) && !isr.includes(id)) turn.brokersToCatchUp.add(id);
}

/** Each search for timers asks for the voters, and nearly always with the same text. */
let lastVoterList: { readonly text: string | undefined; readonly ids: readonly number[] | undefined } | undefined;

/** The ids in controller.quorum.voters. Undefined if it has none. */
export function listedVoterIds(properties: ClusterNode['properties']): readonly number[] | undefined {
  const text = properties['controller.quorum.voters'];
  if (lastVoterList?.text !== text) lastVoterList = { text, ids: text?.match(/\d+(?=@)/g)?.map(Number) };
  return lastVoterList?.ids;
}

/** This row of `meta` exists only while a node that kafka-server-stop has signalled still runs. */
export const signalledMeta = 'signalledNodes';
