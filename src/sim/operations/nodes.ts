import { settingIn } from '../../base/profiles/settingValues';
import { type Message, offeredCommand } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';
import type { Waiting } from '../../base/waiting';
import { checkServerProperties } from '../cluster/configs/checkServerProperties';
import { hasQuorum } from '../cluster/kraft/quorum';
import { fillPlaceholders, withControllerListener } from '../cluster/newNodes';
import { catalogOf } from '../cluster/nodeConfigs';
import { type Refusal, shutdownWaitMs, startNode, stopNode } from '../cluster/nodes';
import { stoppingSinceMs } from '../cluster/processes';
import { storeFailedStart } from '../cluster/zookeeper/dataLoss';
import { catchUpWaits } from '../model/catchUp';
import type { CommandCause } from '../model/causes';
import type { ClusterNode } from '../model/cluster';
import { projectOf } from '../model/containers';
import type { StartFailure } from '../model/failedActions';
import { externalListener, listenersIn } from '../model/listeners';
import { hasProcess, isBroker, isConsideredAlive, isController, isHeartbeating } from '../model/liveness';
import { withOldAddresses } from '../model/oldAddresses';
import { controllerPort } from '../model/ports';
import type { ClusterView, Turn } from '../model/turn';
import { forEachId, type OperatedCluster, RefusedOperation, type Role, unknownNode } from './operation';

/** Longest time (ms of cluster time) that `start` waits until a broker has joined and caught up. */
const joinLimitMs = 60_000;

/** Longest time (ms of cluster time) that `stop` waits for a broker that reaches no controller. */
const stopLimitMs = 3_600_000;

/** Duration of a controlled shutdown, ms of cluster time. */
const shutdownMs = 500;

type NodeChange = (turn: Turn, node: ClusterNode) => Refusal | undefined;

/**
 * Changes nodes in one transaction: all of them, or none.
 * @throws RefusedOperation if a node does not exist, or if `action` refuses the change
 */
export function changeNodes(
  session: OperatedCluster,
  cause: CommandCause,
  role: Role | 'node',
  ids: readonly number[],
  action: NodeChange,
): void {
  try {
    session.change(cause, (turn) => changeEachNode(turn, role, ids, action));
  } catch (error) {
    // The transaction was rolled back, so the node's log needs a transaction of its own.
    if (error instanceof RefusedStart) session.change(cause, (turn) => error.storeIn(turn));
    throw error;
  }
}

/** `changeNodes` inside a turn. */
export function changeEachNode(turn: Turn, role: Role | 'node', ids: readonly number[], action: NodeChange): void {
  forEachId(ids, (id) => {
    const refusal = action(turn, nodeWithRole(turn, role, id));
    // `failure` is set if Kafka's process would start, log this failure, and exit.
    if (refusal?.failure) throw new RefusedStart(refusal.message, id, refusal.failure);
    if (refusal) throw new RefusedOperation(refusal.message);
  });
}

/** @throws RefusedOperation if no node with this role has the id */
export function nodeWithRole(view: ClusterView, role: Role | 'node', id: number): ClusterNode {
  const hasRole = (node: ClusterNode) => role === 'node' || (role === 'broker' ? isBroker(node) : isController(node));
  const node = view.node(id);
  if (!node || !hasRole(node)) throw unknownNode(id, view.nodes().filter(hasRole), role);
  return node;
}

/** Kafka's process would start and then exit with an error. */
export class RefusedStart extends RefusedOperation {
  constructor(
    text: Message,
    readonly nodeId: number,
    readonly failure: StartFailure,
  ) {
    super(text);
  }

  storeIn(turn: Turn): void {
    storeFailedStart(turn, { nodeId: this.nodeId, ...this.failure });
  }
}

export function leadsPartitions(view: ClusterView, brokerId: number): boolean {
  for (const page of view.partitionsOnBroker(brokerId, 'leader')) if (page.length > 0) return true;
  return false;
}

/** The running brokers among these nodes (default: all) that wait for the controller to approve their shutdown. */
export function stoppingBrokerIds(view: ClusterView, ids?: readonly number[]): readonly number[] {
  const nodes = view.nodes().filter(({ id, process }) => process === 'running' && (ids?.includes(id) ?? true));
  return nodes.map(({ id }) => id).filter((id) => stoppingSinceMs(view, id) !== undefined);
}

/**
 * Moves the clock forward by the duration of a shutdown. That takes minutes for a broker that reaches no controller.
 * It does not wait for a broker that stops only when ZooKeeper returns.
 * @param leaders the brokers that led partitions before they were stopped
 * @param ids the nodes that were stopped. Default: all brokers that are shutting down
 */
export function* waitForShutdown(
  session: OperatedCluster,
  leaders: readonly number[],
  ids?: readonly number[],
): Waiting<void> {
  const haveStopped = (view: ClusterView): boolean =>
    stoppingBrokerIds(view, ids).every((id) => shutdownWaitMs(view, view.node(id)!) === Infinity);
  if (!session.read(haveStopped)) {
    yield* session.waits.until(haveStopped, stopLimitMs);
    return;
  }
  const controlledMs = session.read((view) => {
    // If such a broker no longer counts as alive, the controller has handled its shutdown and knows when it ends.
    const isControlled = leaders.some((id) => !isConsideredAlive(view.node(id)!));
    return isControlled ? view.controller.sessions.shutdownEndMs(view) - view.nowMs : 0;
  });
  yield* session.waits.sleep(Math.max(shutdownMs, controlledMs));
}

/**
 * Moves the clock forward until the brokers among these nodes have joined and caught up, at most by `joinLimitMs`. For
 * a node that is only a controller, it waits until the quorum has a leader that a majority follows (`hasQuorum`).
 * It does not wait for a large copy, or for the time of `kafka-lab replication catch-up`.
 */
export function* waitForJoin(session: OperatedCluster, ids: readonly number[]): Waiting<void> {
  yield* session.waits.until((view) => {
    const started = ids.map((id) => view.node(id)!).filter(hasProcess);
    // `catchUpSinceMs` is null once the broker has caught up with every leader that it can reach.
    const hasJoined = (node: ClusterNode) =>
      isConsideredAlive(node) && isHeartbeating(node) && node.catchUpSinceMs === null;
    // If too few controllers run to elect a leader, no broker can register, so do not wait.
    const isStuck = !view.controller.quorum.hasMajority(view);
    return isStuck || started.every((node) => (isBroker(node) ? hasJoined(node) : hasQuorum(view)));
  }, joinLimitMs);
}

/** Like `waitForJoin`, but it also waits until the broker has caught up, as a rolling restart must. */
export function* waitForCatchUp(session: OperatedCluster, id: number): Waiting<void> {
  yield* waitForJoin(session, [id]);
  for (const ms of catchUpWaits((action) => session.read(action), id)) yield* session.waits.sleep(ms);
}

/** Shuts nodes down cleanly. Returns a function that moves the clock forward until their processes have ended. */
export function beginShutdown(
  session: OperatedCluster,
  cause: CommandCause,
  role: Role,
  ids: readonly number[],
): () => Waiting<void> {
  // The shutdown of a broker that leads partitions can take longer.
  const leaderIds = session.read((view) => ids.filter((id) => leadsPartitions(view, id)));
  changeNodes(session, cause, role, ids, stopNode);
  return () => waitForShutdown(session, leaderIds, ids);
}

/** Settings that cannot be changed: the broker's identity, its log directories, and the addresses of its cluster. */
const fixedConfigs = [
  /^(?:broker\.id|node\.id|process\.roles)$/,
  /^(?:metadata\.)?log\.dirs?$/,
  /^controller\.(?:quorum|listener)\.|^zookeeper\.(?:connect$|metadata)/,
];

/**
 * A broker's server.properties with these changes.
 * @throws RefusedOperation if a setting is unknown or cannot be changed
 * @throws RefusedStart if the new lines are invalid
 */
export function changedProperties(
  view: ClusterView,
  broker: ClusterNode,
  changes: ClusterNode['properties'],
): ClusterNode['properties'] {
  const { id } = broker;
  const catalog = catalogOf(view);
  for (const name of Object.keys(changes)) {
    if (fixedConfigs.some((each) => each.test(name)))
      throw new RefusedOperation(['kafka-lab cannot change {0} of an existing broker', name]);
    if (!catalog.broker.has(name) && !name.startsWith('listener.name.') && changes[name] !== '')
      throw new RefusedOperation([
        '{0} is not a setting of brokers. Look for it with: {1}',
        name,
        shellLine`kafka-lab explain ${name}`,
      ]);
  }
  // The new values may contain the placeholders {id} and {port}. The placeholder {voters} is replaced with nothing.
  const merged = Object.entries({ ...broker.properties, ...fillPlaceholders(changes, broker, /* voters */ '') });
  const lines = Object.fromEntries(merged.filter(([name]) => changes[name] !== ''));
  // Without a compose file, the other nodes expect the controller at localhost.
  const properties =
    broker.role === 'combined' && !projectOf(view) ? withControllerListener(lines, controllerPort(broker)) : lines;
  const invalid = checkServerProperties(catalog, new Map(Object.entries(properties)));
  if (invalid)
    throw new RefusedStart(['broker {0} cannot start: {1}', id, invalid.message], id, {
      reason: 'invalid-setting',
      exceptionClass: invalid.exception,
      message: invalid.message,
    });
  return properties;
}

/**
 * Changes lines of a broker's server.properties and starts it. An empty value removes a line. If the broker refuses
 * to start, the caller must roll the transaction back, because the lines are already changed.
 * @returns the reason if the lines are valid but the broker cannot start, for example because its disk is full
 * @throws RefusedOperation if the broker runs, or if a setting is unknown or cannot be changed
 * @throws RefusedStart if the new lines are invalid
 */
export function startWithConfigs(
  turn: Turn,
  broker: ClusterNode,
  changes: ClusterNode['properties'],
): Refusal | undefined {
  const { id } = broker;
  if (broker.process === 'running')
    throw new RefusedOperation([
      'broker {0} reads server.properties only when it starts. Stop it first: {1}',
      id,
      offeredCommand('outage', ['broker', 'stop', id]),
    ]);
  return startNode(turn, withConfigs(turn, broker, changes));
}

/** Changes lines of a broker's server.properties, and returns the changed broker. @throws like `changedProperties` */
export function withConfigs(turn: Turn, broker: ClusterNode, changes: ClusterNode['properties']): ClusterNode {
  const { id } = broker;
  const properties = changedProperties(turn, broker, changes);
  // The broker gets the port of its new external listener. But a broker in a container keeps the port that the
  // container publishes.
  const port = broker.container
    ? undefined
    : externalListener(listenersIn(withOldAddresses(turn.profile, properties)))?.port;
  const rack = settingIn(properties, 'broker.rack') ?? null;
  turn.emit({
    type: 'NodeConfigRecord',
    id,
    properties,
    ...(port !== undefined && { port }),
    ...(rack !== broker.rack && { rack }),
  });
  return turn.node(id)!;
}
