import { english, type Translator } from '../../../base/text/phrase';
import { isSameVoter, voters } from '../../../sim/cluster/kraft/quorum';
import { type ClusterNode, noLeader } from '../../../sim/model/cluster';
import { projectOf } from '../../../sim/model/containers';
import type { ActiveFault } from '../../../sim/model/faults';
import { isPartOfCopying, type Knowledge, knowledgeOf } from '../../../sim/model/knowledge';
import { isBroker, isController } from '../../../sim/model/liveness';
import { controllerPort } from '../../../sim/model/ports';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { type WrongAddress, wrongAddresses } from '../../../sim/story/reachability';
import { type ZooKeeperFailure, zooKeeperFailureOf } from '../../../sim/story/zooKeeperFailure';
import { clientPlace } from '../../../storage/sessions/clientPlace';
import { type ClockMode, readClock } from '../../../storage/sessions/clock';
import { type BrokerOverview, brokerOverview, exitedNodeIds } from '../../common/findings/brokers';
import { type GroupOverview, shownGroups } from '../../common/findings/groups';
import {
  type ImpossibleTopic,
  type InternalTopicTrap,
  impossibleTopics,
  internalTopicTraps,
} from '../../common/findings/internalTopics';
import {
  overviewPartitions,
  type PartitionCounts,
  type PartitionOverview,
  type PartitionScope,
} from '../../common/findings/partitions';
import { type Reassignment, runningReassignments } from '../../common/findings/reassignments';
import { type StaleLeader, staleLeaders } from '../../common/findings/staleLeaders';
import { type ComposeAdvice, composeAdvice } from '../../otherClusters/composeAdvice/advice';
import { translatedAdvice } from '../../otherClusters/composeAdvice/adviceText';
import { type EventOverview, lastEvents } from './events';
import { type ScheduledOverview, scheduledOverviews } from './scheduled';

/**
 * An overview of the cluster at one moment. It is plain data that can be serialized as JSON. `kafka-lab status` prints
 * it as text (draw.ts) or with `--format json`. `watch` and the web page draw the same object
 * repeatedly. Times are cluster time in ms since the epoch.
 */
export interface ClusterOverview extends PartitionCounts {
  readonly profile: string;
  readonly kafkaVersion: string;
  readonly mode: 'zookeeper' | 'kraft';
  readonly clusterId: string;
  readonly nowMs: number;
  readonly clockMode: ClockMode;
  /**
   * `id` is null if there is no controller. With ZooKeeper, it is the id of a broker. `available` means that the
   * controller is active and can change metadata.
   */
  readonly controller: { readonly id: number | null; readonly epoch: number; readonly available: boolean };
  /** Missing unless ZooKeeper has failed under the brokers. */
  readonly zooKeeperFailure?: ZooKeeperFailure;
  /** Sorted by id. */
  readonly brokers: readonly BrokerOverview[];
  /** KRaft's controllers, sorted by id; empty with ZooKeeper. */
  readonly controllers: readonly {
    readonly id: number;
    readonly address: string;
    readonly process: ClusterNode['process'];
    readonly hasExited?: true;
    /** True for a voter of the quorum, false for an observer (KIP-853). */
    readonly votes: boolean;
  }[];
  /**
   * The partitions that `OverviewScope` selects. By default they are sorted by their worst problem and then by name.
   * The list has at most `maxPartitions` entries, but `partitionCount` and `problems` count all selected partitions.
   */
  readonly partitions: readonly PartitionOverview[];
  /** The counts for Kafka's internal topics that `OverviewScope` does not select. */
  readonly internal: PartitionCounts;
  /** Active faults from `kafka-lab fault` and `kafka-lab replication stepwise`. */
  readonly faults: readonly ActiveFault[];
  /** The time (ms) of `kafka-lab replication catch-up`. Missing if it is 0. */
  readonly catchUpMs?: number;
  /** The topics of `kafka-lab replication load`. Missing if there are none. */
  readonly loadedTopics?: readonly string[];
  /** Commands with `--after`, earliest first. Missing if there are none. */
  readonly scheduled?: readonly ScheduledOverview[];
  /** Brokers that still lead listed partitions although another leader was elected. Missing if there are none. */
  readonly staleLeaders?: readonly StaleLeader[];
  /** Advertised addresses at which their broker cannot be reached. Missing if there are none. */
  readonly wrongAddresses?: readonly (WrongAddress & { readonly text: string })[];
  /** Set if the cluster came from a compose file. */
  readonly compose?: ComposeAdvice<string>;
  /** Missing if no reassignment runs. */
  readonly reassignments?: readonly Reassignment[];
  /** Missing if Kafka has its own topics, or can create them. */
  readonly impossibleTopics?: readonly ImpossibleTopic[];
  /** Missing if there are none. */
  readonly internalTopicTraps?: readonly InternalTopicTrap[];
  /** Consumer groups, sorted by id, including those without a coordinator. */
  readonly groups: readonly GroupOverview[];
  /** The latest events, oldest first. */
  readonly events: readonly EventOverview[];
  /** Set if the cluster is a copy of a real one. */
  readonly copy?: Knowledge;
}

/** Selects what an overview contains. */
export interface OverviewScope extends PartitionScope {
  /** Number of latest events; none by default. */
  readonly events?: number;
  /** Translates the texts of events. The default is English. */
  readonly translate?: Translator;
}

/**
 * Makes an overview. It reads every partition once.
 * @param view the current state (from `ClusterSession.read`), or a past state
 * @param scope by default all partitions except those of internal topics, without events
 */
export function clusterOverview(view: StoredCluster, scope: OverviewScope = {}): ClusterOverview {
  // `roles` counts the partitions that each broker leads and stores.
  const { roles, internalRoles, ...partitions } = overviewPartitions(view, scope);
  const { id, epoch } = view.activeController();
  const nodes = view.nodes();
  const quorumVoters = voters(view);
  const stale = staleLeaders(view, partitions.partitions);
  const { translate = english } = scope;
  const badAddresses = wrongAddresses(view, clientPlace()).map((each) => ({ ...each, text: translate(each.text) }));
  const scheduled = scheduledOverviews(view, translate);
  const project = projectOf(view);
  const advice = project && composeAdvice(view, project);
  const copy = knowledgeOf(view);
  const events = scope.events === undefined ? [] : lastEvents(view, scope.events, scope.translate);
  const reassignments = runningReassignments(view);
  const impossible = impossibleTopics(view);
  const groups = shownGroups(view);
  const traps = [
    ...internalTopicTraps(
      view,
      groups.some(({ hasVanished }) => hasVanished),
    ),
  ];
  const zooKeeperFailure = zooKeeperFailureOf(view);
  const catchUpMs = view.catchUpTimeMs();
  const loadedTopics = view.loads().map(({ target }) => target);
  const exitedIds = exitedNodeIds(view);
  const exitOf = (node: ClusterNode) => (exitedIds.has(node.id) ? { hasExited: true as const } : {});
  const internalOf = ({ id }: ClusterNode) => {
    const internal = internalRoles.forBroker(id);
    return internal.replicas > 0 ? { internal } : {};
  };
  return {
    profile: view.profile.id,
    kafkaVersion: view.profile.kafkaVersion,
    mode: view.profile.mode,
    clusterId: view.clusterId,
    nowMs: view.nowMs,
    clockMode: readClock((name) => view.meta(name))?.mode ?? 'live',
    controller: { id: id === noLeader ? null : id, epoch, available: view.controller.isAvailable(view) },
    ...(zooKeeperFailure && { zooKeeperFailure }),
    brokers: nodes.filter(isBroker).map((node) => ({
      ...brokerOverview(view, node, roles.forBroker(node.id)),
      ...internalOf(node),
      ...exitOf(node),
    })),
    controllers: nodes.filter(isController).map((node) => ({
      id: node.id,
      address: `${node.host}:${controllerPort(node)}`,
      process: node.process,
      ...exitOf(node),
      votes: quorumVoters.some((voter) => isSameVoter(voter, node)),
    })),
    ...partitions,
    // Wrong addresses are stored as faults, but the overview has a separate field for them.
    faults: view.faults().filter(({ kind }) => kind !== 'wrong-address'),
    ...(catchUpMs > 0 && { catchUpMs }),
    ...(loadedTopics.length > 0 && { loadedTopics }),
    ...(scheduled.length > 0 && { scheduled }),
    ...(badAddresses.length > 0 && { wrongAddresses: badAddresses }),
    ...(advice && { compose: translatedAdvice(advice, translate) }),
    ...(stale.length > 0 && { staleLeaders: stale }),
    ...(reassignments.length > 0 && { reassignments }),
    ...(impossible.length > 0 && { impossibleTopics: impossible }),
    ...(traps.length > 0 && { internalTopicTraps: traps }),
    groups,
    events: events.filter(({ cause }) => !isPartOfCopying(cause)),
    ...(copy && { copy }),
  };
}
