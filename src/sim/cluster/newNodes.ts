import { randomUuid } from '../../base/jvm/uuid';
import type { Profile } from '../../base/profiles/profile';
import { settingIn } from '../../base/profiles/settingValues';
import type { ClusterNode } from '../model/cluster';
import type { ClusterPlan } from '../model/clusterPlan';
import { givenHostNames } from '../model/hostNames';
import { addressConfigs, brokerLocation, controllerListenerNames, endpointText, listenersIn } from '../model/listeners';
import { maxNodeId } from '../model/nodeIds';
import type { RandomGenerator } from '../model/randomGenerator';
import type { PlainRecord } from '../model/records';
import type { Turn } from '../model/turn';

/** The id of the first separate KRaft controller. A ZooKeeper cluster gets such controllers during its migration. */
export const firstControllerId = 101;
/** How many ids are reserved for controllers. */
export const maxControllers = 99;
export const maxBrokers = 1000;

/** Port of the first broker. The other brokers have the next ports. */
export const firstBrokerPort = 9092;
/** Port of the first controller. The other controllers have the next ports. */
export const firstControllerPort = 19092;

/** How long a new cluster has already been running, so that the controller's start-up tasks are done. */
const initialUptimeMs = 10_000;

export interface IdAndPort {
  readonly id: number;
  readonly port: number;
}

/** Cluster time (ms) at which the nodes of a new cluster started. */
export function upSinceMs(plan: ClusterPlan): number {
  return plan.startMs - initialUptimeMs;
}

/** The next broker id. It skips the default ids of the controllers. */
export function brokerIdAfter(id: number): number {
  return id + 1 === firstControllerId ? firstControllerId + maxControllers : id + 1;
}

/** Ids and ports of the first `count` brokers. Combined nodes (broker and controller) get such ids too. */
function brokerIdsAndPorts(firstPort: number, count: number, firstId = 1): readonly IdAndPort[] {
  const result: IdAndPort[] = [];
  for (let id = firstId; result.length < count; id = brokerIdAfter(id)) {
    result.push({ id, port: firstPort + id - firstId });
  }
  return result;
}

/**
 * Ids and ports of a new cluster's brokers. If the plan lists the ids, the ports have the same gaps as the ids. But if
 * two ids are as far apart as `firstBrokerPort` and `firstControllerPort`, or further, the ports are consecutive. This
 * keeps them away from the controllers' ports.
 */
export function plannedIdsAndPorts(
  { brokers: brokerCount, plannedBrokers, firstId: firstCountedId }: ClusterPlan,
  firstPort: number,
): readonly IdAndPort[] {
  if (!plannedBrokers) return brokerIdsAndPorts(firstPort, brokerCount, firstCountedId);
  const ids = plannedBrokers.map(({ id }) => id);
  const firstId = Math.min(...ids);
  const isSparse = Math.max(...ids) - firstId >= firstControllerPort - firstBrokerPort;
  return ids.map((id, index) => ({ id, port: firstPort + (isSparse ? index : id - firstId) }));
}

export function controllerIdsAndPorts(count: number, firstId = firstControllerId): readonly IdAndPort[] {
  return Array.from({ length: count }, (_, index) => ({ id: firstId + index, port: firstControllerPort + index }));
}

/** The id of the first separate controller. It differs from `firstControllerId` only if brokers use such ids. */
export function firstControllerIdBeside(brokers: readonly Pick<IdAndPort, 'id'>[]): number {
  const ids = brokers.map(({ id }) => id);
  const isFree = (first: number) => !ids.some((id) => id >= first && id < first + maxControllers);
  if (isFree(firstControllerId)) return firstControllerId;
  const afterBrokers = Math.max(firstControllerId + maxControllers - 1, ...ids) + 1;
  if (afterBrokers + maxControllers <= maxNodeId) return afterBrokers;
  let first = firstControllerId;
  while (!isFree(first)) first += maxControllers;
  return first;
}

/**
 * The records that add a node whose process is already running.
 * @param sinceMs the cluster time at which the process started
 */
export function* runningNodeRecords(
  turn: Turn,
  { id, port }: IdAndPort,
  role: ClusterNode['role'],
  properties: Readonly<Record<string, string>>,
  sinceMs: number,
  directoryId?: string,
): Iterable<PlainRecord> {
  yield {
    type: 'RegisterNodeRecord',
    id,
    role,
    ...(role === 'controller' ? { host: 'localhost', port } : brokerLocation(properties, port, givenHostNames(turn))),
    rack: settingIn(properties, 'broker.rack') ?? null,
    properties,
    ...(directoryId !== undefined && { directoryId }),
  };
  yield { type: 'NodeProcessRecord', id, process: 'running', sinceMs };
}

/** Configurations that a new cluster's controller stores as dynamic defaults of all brokers (resource name ''). */
export function* initialConfigs(
  { profile }: Turn,
  { brokerConfigs }: Pick<ClusterPlan, 'brokerConfigs'>,
): Iterable<PlainRecord> {
  for (const name of profile.initialDefaultBrokerConfigs) {
    const value = brokerConfigs[name] ?? profile.defaults[name];
    if (value !== undefined) yield { type: 'ConfigRecord', resourceType: 'broker', resourceName: '', name, value };
  }
}

/** Replaces {id}, {port} and {voters} in the values of a server.properties template. */
export function fillPlaceholders(
  properties: Readonly<Record<string, string>>,
  { id, port }: IdAndPort,
  voters: string,
): Readonly<Record<string, string>> {
  const fill = (text: string) =>
    text.replaceAll('{id}', String(id)).replaceAll('{port}', String(port)).replaceAll('{voters}', voters);
  return Object.fromEntries(Object.entries(properties).map(([name, value]) => [name, fill(value)]));
}

/**
 * Adapts a server.properties to a dynamic quorum (KIP-853): bootstrap servers replace controller.quorum.voters.
 * @param ports the ports of the existing controllers
 */
export function withQuorumBootstrapServers(
  { 'controller.quorum.voters': _, ...properties }: Readonly<Record<string, string>>,
  ports: readonly number[],
): Readonly<Record<string, string>> {
  return { 'controller.quorum.bootstrap.servers': ports.map((port) => `localhost:${port}`).join(), ...properties };
}

/** Removes the listener settings from broker properties, so that a separate controller can use the rest. */
export function withoutAddresses(properties: ClusterNode['properties']): ClusterNode['properties'] {
  return Object.fromEntries(Object.entries(properties).filter(([name]) => !addressConfigs.includes(name)));
}

/** Sets the CONTROLLER listener of a combined node to the port that the other nodes expect. */
export function withControllerListener(properties: ClusterNode['properties'], port: number): ClusterNode['properties'] {
  const brokerListeners = listenersIn(properties).bound.map(endpointText);
  const [name = 'CONTROLLER'] = controllerListenerNames(properties);
  return { ...properties, listeners: [...brokerListeners, `${name}://localhost:${port}`].join() };
}

export function votersText(controllers: readonly IdAndPort[]): string {
  return controllers.map(({ id, port }) => `${id}@localhost:${port}`).join();
}

/** A random id for a storage directory that is being formatted. */
export function newDirectoryId(random: RandomGenerator, profile: Profile): string {
  return randomUuid(() => random.bytes(16), profile.idsMayStartWithDash);
}
