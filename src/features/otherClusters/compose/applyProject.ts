import { profiles } from '../../../base/profiles/profiles';
import { isFailure } from '../../../base/protocol/errors';
import type { Message } from '../../../base/text/phrase';
import type { Waiting } from '../../../base/waiting';
import { atOnce } from '../../../base/waiting';
import { validateNewTopicConfigs } from '../../../sim/cluster/configs/validateTopicConfigs';
import { catalogOf, effectiveControllerConfigs } from '../../../sim/cluster/nodeConfigs';
import { createTopic } from '../../../sim/cluster/topics';
import { Addresses, inContainer } from '../../../sim/model/addresses';
import type { CommandCause } from '../../../sim/model/causes';
import { damagedProjectMessage } from '../../../sim/model/containers';
import { parseListeners } from '../../../sim/model/listeners';
import { hasProcess, servingBrokerIds } from '../../../sim/model/liveness';
import type { Turn } from '../../../sim/model/turn';
import { withoutZooKeeperSinceMs } from '../../../sim/model/zooKeeperState';
import { createContainers, startContainers } from '../../../sim/operations/containers';
import type { OperatedCluster } from '../../../sim/operations/operation';
import { createCluster, type NewCluster } from '../../../storage/files/createCluster';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { CliRefusal } from '../../common/command/context';
import { type PlannedContainer, type PlannedProject, projectText, storedProjectIn } from './plannedProject';
import type { PlannedTopic } from './plannedTopics';

/** What a cluster from a compose file needs besides the file. */
export type ClusterBasics = Pick<
  NewCluster,
  'seed' | 'clock' | 'timeZone' | 'hostNames' | 'startMs' | 'words' | 'control'
>;

/** The plan of the cluster that `init --compose` and `docker compose up` create. */
export function planOf(project: PlannedProject, basics: ClusterBasics): NewCluster {
  const withoutNodes = { brokers: 0, controllers: 0, combined: false, brokerConfigs: {} };
  return { ...basics, ...withoutNodes, profile: profiles[project.profile], compose: projectText(project) };
}

/**
 * Like `createCluster`. If the plan has a compose file, the file's containers start and create their topics.
 * @param populate replaces the start of all containers
 * @returns why topics are missing
 * @throws ClusterFileError, CliRefusal
 */
export function createPlannedCluster(
  path: string,
  plan: NewCluster,
  wallClock: () => number,
  mayReplace = false,
  populate?: (session: ClusterSession) => void,
): readonly Message[] {
  const project = storedProjectIn(plan.compose ?? '');
  if (!project) {
    if (plan.compose !== undefined) throw new CliRefusal(damagedProjectMessage('JSON'));
    createCluster(path, plan, wallClock, mayReplace);
    return [];
  }
  let problems: readonly Message[] = [];
  const startAll = (session: OperatedCluster) => {
    const cause: CommandCause = { kind: 'command', words: plan.words };
    atOnce(createContainers(session, cause, project));
    problems = atOnce(startPlanned(session, cause, project.containers));
  };
  const control = { clusterId: clusterIdOf(project) ?? plan.control?.clusterId };
  createCluster(path, { ...plan, control }, wallClock, mayReplace, populate ?? startAll);
  return problems;
}

/** The id with which the first controller formats its storage. */
function clusterIdOf({ containers }: PlannedProject): string | undefined {
  const nodes = containers.flatMap(({ program }) => (program.kind === 'kafka' ? [program] : []));
  return nodes.find(({ properties, clusterId }) => clusterId && properties['process.roles']?.includes('controller'))
    ?.clusterId;
}

/**
 * Starts containers and creates their topics. A container whose published port is taken does not start.
 * @returns why topics are missing
 */
export function* startPlanned(
  session: OperatedCluster,
  cause: CommandCause,
  containers: readonly PlannedContainer[],
): Waiting<readonly Message[]> {
  const names = containers.map(({ name }) => name);
  yield* startContainers(session, cause, names, { skipsTakenPorts: true });
  return containers.flatMap(({ name, topics = [] }) =>
    topics.flatMap((topic): Message[] => {
      const problem = session.change(cause, (turn) => createPlannedTopic(turn, name, topic));
      return problem ? [['{0} has not created the topic {1}: {2}', name, topic.name, problem]] : [];
    }),
  );
}

function createPlannedTopic(turn: Turn, container: string, topic: PlannedTopic): Message | undefined {
  const { name, partitions, replicationFactor, configs, bootstrap } = topic;
  if (turn.topic(name)) return undefined;
  if (servingBrokerIds(turn).size === 0) return ['no broker runs'];
  if (withoutZooKeeperSinceMs(turn) !== undefined) return ['the brokers have lost ZooKeeper'];
  if (bootstrap !== undefined && !reachesBroker(turn, container, bootstrap))
    return ['it reaches no broker through {0}', bootstrap];
  const outcome = createTopic(turn, { name, partitions, replicationFactor, configs, assignments: undefined }, () =>
    validateNewTopicConfigs(catalogOf(turn), new Map(Object.entries(configs)), effectiveControllerConfigs(turn)),
  );
  return isFailure(outcome) ? ['{0}', outcome.errorMessage ?? outcome.errorCode] : undefined;
}

/** A client needs the bootstrap address, and then the address that the broker advertises. */
function reachesBroker(turn: Turn, container: string, bootstrap: string): boolean {
  const addresses = new Addresses(turn);
  const origin = inContainer(container);
  return parseListeners(bootstrap.replace(/(^|,)(?:\w+:\/\/)?/g, '$1ANY://')).some((address) => {
    const { end } = addresses.route(origin, address);
    if (typeof end !== 'object' || end.name === undefined) return false;
    return hasProcess(end.node) && addresses.reaches(origin, end.node, end.name);
  });
}
