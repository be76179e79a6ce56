import type { Message, Phrase } from '../../../base/text/phrase';
import { describeBrokerConfigs } from '../../../sim/cluster/configs/describeBrokerConfigs';
import { brokerConfigState, catalogOf } from '../../../sim/cluster/nodeConfigs';
import { clientPlaces } from '../../../sim/model/addresses';
import { type ClusterNode, noLeader } from '../../../sim/model/cluster';
import { isBroker, isConsideredAlive, isController } from '../../../sim/model/liveness';
import type { RecordOf } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { zooKeeperProcess } from '../../../sim/model/zooKeeperState';
import { causePhrase } from '../../../sim/story/causeText';
import { Reachability } from '../../../sim/story/reachability';
import { isSilent, zooKeeperFailureOf, zooKeeperProblem } from '../../../sim/story/zooKeeperFailure';
import { nodeProblem } from '../obstacles/nodeObstacles';
import type { SubjectKind } from './aspect';
import { NotFoundError } from './notFoundError';
import { isTooHigh, offendingIds, type Pattern, wantedIds } from './pattern';
import { realConfig } from './realView';
import { afterCause, causeOfLast, nodeProblems, undetectedFailure, whyLeadsSoMany } from './reasons';

function brokerOf(view: StoredCluster, id: number): ClusterNode {
  const node = view.node(id);
  if (!node || !isBroker(node)) throw new NotFoundError(['there is no broker {0}', id]);
  return node;
}

function explainBrokerState(view: StoredCluster, id: number): readonly Phrase[] {
  const problem = undetectedFailure(view, id) ?? nodeProblem(view, id);
  if (problem !== undefined) return [problem];
  const types = ['RegisterBrokerRecord', 'BrokerRegistrationChangeRecord'] as const;
  const cause = causeOfLast(view, types, ({ brokerId }) => brokerId === id);
  // `causePhrase` completes the sentence with the command or timer that made the change.
  return cause ? [['it changed to this state {0}', causePhrase(cause)]] : [];
}

/** Why nodes that could be the controller are not available. A broker in a KRaft cluster cannot be. */
function controllerProblems(view: StoredCluster): readonly Phrase[] {
  const zooKeeperFailure = zooKeeperFailureOf(view);
  if (zooKeeperFailure) return [zooKeeperProblem(zooKeeperFailure)];
  const candidates = view.nodes().filter(view.controller.sendsRequests ? isBroker : isController);
  return nodeProblems(
    view,
    candidates.map(({ id }) => id),
  );
}

function explainController(view: StoredCluster, pattern: Pattern): readonly Phrase[] {
  const { id, epoch } = view.activeController();
  if (id === noLeader) return controllerProblems(view);
  const problems = nodeProblems(view, [...new Set([...wantedIds(pattern), id])]);
  const isElection = (record: RecordOf<'ControllerChangeRecord'>) => record.epoch === epoch && !record.lostSinceMs;
  const cause = problems.length === 0 && causeOfLast(view, ['ControllerChangeRecord'], isElection);
  return cause ? [['node {0} became the controller {1}', id, afterCause(cause)]] : problems;
}

function countLed(view: StoredCluster, id: number): number {
  brokerOf(view, id); // Throws if there is no such broker.
  let count = 0;
  // The storage returns the partitions in several lists.
  for (const partitions of view.partitionsOnBroker(id, 'leader')) count += partitions.length;
  return count;
}

/** `silent`: the broker sends no heartbeats, but its session has not expired yet. `gone`: it is not registered. */
function sessionOf(view: StoredCluster, node: ClusterNode): string {
  if (isConsideredAlive(node)) return isSilent(view, node) ? 'silent' : 'alive';
  return node.registered ? 'fenced' : 'gone';
}

function brokerIdsWhere(view: StoredCluster, matches: (node: ClusterNode) => boolean): readonly number[] {
  return view.nodes().flatMap((node) => (isBroker(node) && matches(node) ? [node.id] : []));
}

/** Why a client cannot reach a broker; undefined if it can. `placeName` says where the client runs (ClientPlace). */
function whyUnreachable(view: StoredCluster, placeName: string, broker: ClusterNode): Phrase | undefined {
  const place = clientPlaces.find((each) => each === placeName);
  if (!place) throw new NotFoundError(['{0} is not a known place. Use here, inside or outside', placeName]);
  return new Reachability(view).whyUnreachable(place, broker);
}

function reachableBrokersLabel(placeName: string): Message {
  const place = clientPlaces.find((each) => each === placeName);
  return place ? [`brokers that can be reached from ${place}`] : ['brokers that can be reached from {0}', placeName];
}

const processStates = Object.fromEntries(
  ['running', 'stopped', 'killed', 'paused'].map((value) => [value, { aspect: 'process', value }]),
);

/** The aspects that brokers and controllers have in common: "node 101 stopped". */
export const nodeChecks: SubjectKind<number> = {
  aspects: {
    process: {
      kind: 'state',
      label: (id) => ['the process of node {0}', id],
      read: (view, id) => {
        const node = view.node(id);
        if (!node) throw new NotFoundError(['there is no node {0}', id]);
        return node.process;
      },
      readFromRealCluster: (cluster, id) => cluster.processState(id),
      explainFailure: (view, id) => nodeProblems(view, [id]),
    },
  },
  states: processStates,
};

/** The aspects of ZooKeeper: "zookeeper stopped". */
export const zooKeeperChecks: SubjectKind<undefined> = {
  aspects: {
    process: {
      kind: 'state',
      label: () => ['the process of ZooKeeper'],
      read: (view) => {
        const process = zooKeeperProcess(view);
        if (process === 'running' && !view.controller.znodes.isUp(view))
          throw new NotFoundError(['there is no ZooKeeper'], [['this cluster uses KRaft']]);
        return process;
      },
    },
  },
  states: processStates,
};

export const brokerChecks: SubjectKind<number> = {
  aspects: {
    process: {
      kind: 'state',
      label: (id) => ['the process of broker {0}', id],
      read: (view, id) => brokerOf(view, id).process,
      readFromRealCluster: (cluster, id) => cluster.processState(id),
      explainFailure: (view, id) => (brokerOf(view, id).process === 'running' ? [] : nodeProblems(view, [id])),
    },
    session: {
      kind: 'state',
      label: (id) => ['as the cluster sees it, broker {0}', id],
      // A broker that was removed from the cluster is not a node any more, but its events remain.
      read: (view, id) => (!view.node(id) && view.events.lastOfNode(id) ? 'gone' : sessionOf(view, brokerOf(view, id))),
      readFromRealCluster: (cluster, id) => cluster.sessionState(id),
      explainFailure: explainBrokerState,
    },
    leads: {
      kind: 'number',
      label: (id) => ['number of partitions that broker {0} leads', id],
      read: countLed,
      readFromRealCluster: async (cluster, id) => {
        const partitionLists = await Promise.all((await cluster.topics()).map((name) => cluster.partitions(name)));
        return partitionLists.flatMap((partitions) => partitions ?? []).filter(({ leader }) => leader === id).length;
      },
      explainFailure: (view, id, pattern) => whyLeadsSoMany(view, id, isTooHigh(countLed(view, id), pattern)),
    },
    epoch: {
      kind: 'number',
      label: (id) => ['epoch of broker {0}', id],
      read: (view, id) => brokerOf(view, id).brokerEpoch,
    },
    config: {
      kind: 'text',
      argument: 'required',
      label: (id, name) => ['{0} of broker {1}', name, id],
      read: (view, id, name) => {
        const state = brokerConfigState(view, brokerOf(view, id));
        const found = describeBrokerConfigs(catalogOf(view), state).find((each) => each.name === name);
        if (!found) throw new NotFoundError(['brokers have no setting {0}', name]);
        return found.value ?? '';
      },
      readFromRealCluster: (cluster, id, name) => realConfig(cluster, 'broker', String(id), name),
    },
    overrides: {
      kind: 'text',
      isPlural: true,
      label: (id) => ['own settings of broker {0}', id],
      // Only the names, because a broker's value may be a password.
      read: (view, id) => [...view.configs('broker', String(brokerOf(view, id).id)).keys()].sort().join(),
    },
  },
  states: {
    ...processStates,
    ...Object.fromEntries(['alive', 'silent', 'fenced', 'gone'].map((value) => [value, { aspect: 'session', value }])),
  },
};

export const brokersChecks: SubjectKind<undefined> = {
  aspects: {
    running: {
      kind: 'ids',
      isPlural: true,
      label: () => ['running brokers'],
      read: (view) => brokerIdsWhere(view, ({ process }) => process === 'running'),
      readFromRealCluster: async (cluster) => {
        const brokerIds = await cluster.brokers();
        const processes = await Promise.all(brokerIds.map((id) => cluster.processState(id)));
        return brokerIds.filter((_, index) => processes[index] === 'running');
      },
    },
    paused: {
      kind: 'ids',
      isPlural: true,
      label: () => ['paused brokers'],
      read: (view) => brokerIdsWhere(view, ({ process }) => process === 'paused'),
    },
    'reachable-from': {
      kind: 'ids',
      isPlural: true,
      argument: 'required',
      label: (_, place) => reachableBrokersLabel(place),
      read: (view, _, place) => brokerIdsWhere(view, (broker) => !whyUnreachable(view, place, broker)),
      explainFailure: (view, _, _pattern, place) =>
        view.nodes().flatMap((node): Phrase[] => {
          const reason = isBroker(node) && whyUnreachable(view, place, node);
          return reason ? [['broker {0}: {1}', node.id, reason]] : [];
        }),
    },
    alive: {
      kind: 'ids',
      isPlural: true,
      label: () => ['brokers with an active session'],
      read: (view) => brokerIdsWhere(view, isConsideredAlive),
      readFromRealCluster: (cluster) => cluster.aliveBrokers(),
      explainFailure: (view, _, pattern) => {
        const alive = brokerIdsWhere(view, isConsideredAlive);
        const { missing, extra } = offendingIds(alive, brokerIdsWhere(view, isBroker), pattern);
        return [...nodeProblems(view, missing), ...extra.map((id) => undetectedFailure(view, id))].filter(
          (reason) => reason !== undefined,
        );
      },
    },
  },
  states: {},
};

export const controllerChecks: SubjectKind<undefined> = {
  aspects: {
    id: {
      kind: 'id',
      nodeKind: 'controller',
      label: () => ['the active controller'],
      read: (view) => {
        const { id } = view.activeController();
        return id === noLeader ? null : id; // `noLeader`: there is no active controller.
      },
      readFromRealCluster: (cluster) => cluster.controller(),
      explainFailure: (view, _, pattern) => explainController(view, pattern),
    },
    epoch: {
      kind: 'number',
      label: () => ['controller epoch'],
      read: (view) => view.activeController().epoch,
    },
    // Whether the controller answers requests.
    answers: {
      kind: 'state',
      label: () => ['the controller'],
      read: (view) => (view.controller.isAvailable(view) ? 'available' : 'not available'),
      readFromRealCluster: async (cluster) => ((await cluster.controller()) === null ? 'not available' : 'available'),
      explainFailure: (view) => (view.controller.isAvailable(view) ? [] : controllerProblems(view)),
    },
  },
  states: { available: { aspect: 'answers', value: 'available' } },
};
