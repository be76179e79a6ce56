import { type ClusterNode, noLeader } from './cluster';
import type { Cut } from './faults';
import { cutSinceMs, isCutBy, type LinkEnd } from './links';
import { isBroker, lastHeartbeatMs } from './liveness';
import type { LoggedRecord } from './records';

/*
 * A message arrives only if its own link works.
 *
 * | Message                           | With ZooKeeper       | In KRaft             | Field                |
 * | heartbeats                        | broker to ZooKeeper  | broker to controller | sessionCutSinceMs    |
 * | requests, such as for a new ISR   | broker to controller | broker to controller | controllerCutSinceMs |
 * | the controller's decisions        | controller to broker | broker to controller | metadataCutSinceMs   |
 *
 * ZooKeeper's controller talks only to brokers with a session. So the end of a session stops the other two messages.
 */

/** The state that decides which nodes a broker can reach. */
export interface LinkState {
  readonly cuts: readonly Cut[];
  /** The active controller; undefined if there is none. */
  readonly controller: ClusterNode | undefined;
  /** Cluster time (ms) at which it became the active controller. */
  readonly controllerSinceMs: number;
  /** Brokers have their sessions with the controller (KRaft), not with ZooKeeper. */
  readonly isKraft: boolean;
  /** Cluster time (ms) since which ZooKeeper serves no broker. */
  readonly zooKeeperLostMs: number | undefined;
  /** The elections of controllers and the ends of sessions, newest first. They are slow to read. */
  readonly roleChanges: () => readonly LoggedRecord[];
  /** The offset of the history at which a link was cut. */
  readonly offsetOfCut: (cut: Cut) => number | undefined;
  /** The offset of the last election of a controller at this cluster time (ms). */
  readonly offsetOfElection: (timeMs: number) => number | undefined;
  readonly oldEffects: Readonly<
    Record<'messagesShareLinks' | 'laterCutRenewsMetadata' | 'decisionsOvertakeFaults', boolean>
  >;
}

/** With `offset`, it lies just before that record, because several decisions can have the same time. */
interface Moment {
  readonly timeMs: number;
  readonly offset?: number | undefined;
}

/** Since when each kind of message has not arrived. */
interface Blocks {
  readonly heartbeatsMs: number | undefined;
  readonly requestsMs: number | undefined;
  readonly decisions: Moment | undefined;
}

export function withBlockedMessages(node: ClusterNode, state: LinkState): ClusterNode {
  if (!isBroker(node)) return node;
  const { heartbeatsMs, requestsMs, decisions } = (state.isKraft ? blocksInKraft : blocksWithZooKeeper)(node, state);
  const sessionCut = earlier(at(heartbeatsMs), at(state.zooKeeperLostMs));
  if (!sessionCut && requestsMs === undefined && !decisions) return node;
  return {
    ...node,
    ...(sessionCut && {
      sessionCutSinceMs: sessionCut.timeMs,
      lastContactMs: lastHeartbeatMs(node, sessionCut.timeMs),
    }),
    ...(requestsMs !== undefined && { controllerCutSinceMs: requestsMs }),
    ...(decisions && { metadataCutSinceMs: decisions.timeMs }),
    ...(decisions?.offset !== undefined && { firstMissedOffset: decisions.offset }),
  };
}

function blocksInKraft(broker: ClusterNode, state: LinkState): Blocks {
  const sinceMs = state.controller && cutSinceMs(cutsSinceElection(state), broker, state.controller);
  const decisions = state.controller && beginOfSilence(broker, state.controller, state);
  const search = state.cuts.find(({ node, lacksController }) => lacksController && node === broker.id);
  if (!search) return { heartbeatsMs: sinceMs, requestsMs: sinceMs, decisions };
  const lostMs = Math.min(sinceMs ?? Infinity, search.sinceMs);
  return { heartbeatsMs: lostMs, requestsMs: lostMs, decisions: earlier(decisions, electionAt(search.sinceMs, state)) };
}

function blocksWithZooKeeper(broker: ClusterNode, state: LinkState): Blocks {
  const { controller, oldEffects } = state;
  const cuts = cutsSinceElection(state);
  const heartbeatsMs = cutSinceMs(cuts, broker, 'zookeeper');
  const toControllerMs = controller && cutSinceMs(cuts, broker, controller);
  const fromController = controller && beginOfSilence(controller, broker, state);
  if (oldEffects.messagesShareLinks) {
    const isRenewed = oldEffects.laterCutRenewsMetadata && fromController !== undefined;
    const decisions = isRenewed ? fromController : earlier(fromController, at(heartbeatsMs));
    return { heartbeatsMs, requestsMs: toControllerMs ?? heartbeatsMs, decisions };
  }
  const sessionEnd = heartbeatsMs === undefined ? undefined : endOfSession(broker, state);
  const lastHeard = earlier(fromController, beginOfUnheardControllers(broker, state));
  return { heartbeatsMs, requestsMs: toControllerMs ?? sessionEnd?.timeMs, decisions: earlier(lastHeard, sessionEnd) };
}

/** A cut between two nodes separates a broker from the controller no earlier than the election of that controller. */
function cutsSinceElection({ cuts, controllerSinceMs }: LinkState): readonly Cut[] {
  return cuts.map((cut) =>
    typeof cut.other === 'number' ? { ...cut, sinceMs: Math.max(cut.sinceMs, controllerSinceMs) } : cut,
  );
}

/** Since when `from` cannot connect to `to`. */
function beginOfCut(from: LinkEnd, to: LinkEnd, state: LinkState, cuts = state.cuts): Moment | undefined {
  const hasOffsets = !state.oldEffects.decisionsOvertakeFaults;
  return cuts
    .filter((cut) => isCutBy(cut, from, to))
    .map((cut): Moment => ({ timeMs: cut.sinceMs, offset: hasOffsets ? state.offsetOfCut(cut) : undefined }))
    .reduce<Moment | undefined>(earlier, undefined);
}

/** Since when the link that carries the present controller's decisions is cut. See `cutsSinceElection`. */
function beginOfSilence(from: LinkEnd, to: LinkEnd, state: LinkState): Moment | undefined {
  const begins = state.cuts.map((cut) => {
    const begin = beginOfCut(from, to, state, [cut]);
    if (!begin || typeof cut.other !== 'number' || begin.timeMs > state.controllerSinceMs) return begin;
    const election = electionAt(state.controllerSinceMs, state);
    return earlier(begin, election) === begin ? election : begin;
  });
  return begins.reduce(earlier, undefined);
}

/** The election of a controller at this cluster time (ms). Its first decisions have the same time. */
export function electionAt(timeMs: number, { offsetOfElection, oldEffects }: LinkState): Moment {
  return { timeMs, offset: oldEffects.decisionsOvertakeFaults ? undefined : offsetOfElection(timeMs) };
}

/** Undefined while the session lasts. A session that ended before the cut counts as ended by it. */
function endOfSession(broker: ClusterNode, state: LinkState): Moment | undefined {
  if (broker.registered) return undefined;
  const cut = beginOfCut(broker, 'zookeeper', state)!;
  const end = state
    .roleChanges()
    .find(({ record }) => record.type === 'UnregisterBrokerRecord' && record.brokerId === broker.id);
  return end && end.timeMs > cut.timeMs ? end : cut;
}

/** The last moment at which a controller reached the broker, if a cut is older than the present controller. */
function beginOfUnheardControllers(broker: ClusterNode, state: LinkState): Moment | undefined {
  const cutFrom = (id: number): Moment | undefined => beginOfCut({ id, role: 'broker' }, broker, state);
  if (state.cuts.length === 0) return undefined;
  const { controller, controllerSinceMs } = state;
  if (controller && (cutFrom(controller.id)?.timeMs ?? Infinity) > controllerSinceMs) return undefined;
  let begin: Moment | undefined;
  for (const election of state.roleChanges()) {
    const { record } = election;
    if (record.type !== 'ControllerChangeRecord' || record.controllerId === noLeader) continue;
    const cut = cutFrom(record.controllerId);
    if (!cut || cut.timeMs > election.timeMs || (cut.offset ?? -1) > election.offset) return earlier(begin, cut);
    begin = election;
  }
  return begin;
}

function at(timeMs: number | undefined): Moment | undefined {
  return timeMs === undefined ? undefined : { timeMs };
}

function earlier(one: Moment | undefined, other: Moment | undefined): Moment | undefined {
  if (!one || !other) return one ?? other;
  if (one.timeMs !== other.timeMs) return one.timeMs < other.timeMs ? one : other;
  return (one.offset ?? Infinity) <= (other.offset ?? Infinity) ? one : other;
}
