import type { Profile } from '../../../base/profiles/profile';
import type { Phrase } from '../../../base/text/phrase';
import { firstBrokerPort } from '../../../sim/cluster/newNodes';
import type { CommandCause } from '../../../sim/model/causes';
import type { ControllerPlan, PlannedBroker } from '../../../sim/model/clusterPlan';
import { importTimeMetaName, type Knowledge, knowledgeMetaName } from '../../../sim/model/knowledge';
import { bootstrapServer } from '../../../sim/model/ports';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { killNodesLongAgo } from '../../../sim/operations/copiedState';
import { importedSnapshotName, saveSnapshot } from '../../../storage/files/snapshots';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { deadNodes, deleteMarkedTopics, setPartitions } from './currentState';
import { knowledgeAbout, type UserChoice } from './knowledge';
import { assignLogDirs, setFailedDirsAndThrottledFetches, setLogs } from './logs';
import { plannedBrokers, plannedControllers } from './plan';
import { commitGroups, type Omissions, populateCluster } from './populate';
import { knowledgeTexts, omissionTexts, reportOf } from './report';
import { isListedByZooKeeper, type SavedCluster } from './savedCluster';

// Saved output (readSaved.ts) and a running cluster (running) both give a `SavedCluster`, which becomes ordinary
// records here. A copied log has only a size. Replication, throttles and kafka-log-dirs use it as if the records
// existed.

/** The plan for a simulated copy of a real cluster (`kafka-lab init --like`). */
export interface CopyPlan {
  readonly brokers: readonly PlannedBroker[];
  readonly controllerPlan: ControllerPlan;
  /** Turns a new cluster, whose brokers all run, into a copy of the original. */
  populate(session: ClusterSession): void;
  /** The sentences that tell the user about the finished copy. */
  report(): Iterable<Phrase>;
  /** The part of the report that says what the copy assumes or lacks. */
  gaps(): Iterable<Phrase>;
}

/** @param wallMs the real time of the import */
export function planCopy(
  cluster: SavedCluster,
  profile: Profile,
  cause: CommandCause,
  choice: UserChoice,
  wallMs: number,
): CopyPlan {
  const omissions: Omissions = { configs: new Set(), groups: new Set() };
  const keepsVoters = choice.controllers === undefined;
  const controllerPlan = plannedControllers(profile, cluster, keepsVoters);
  const deadIds = deadNodes(cluster, controllerPlan.voters ?? []);
  const named = plannedBrokers(profile, cluster);
  const hasUnnamedBroker =
    named.length > 0 && named.every(({ id }) => deadIds.includes(id)) && !isListedByZooKeeper(cluster);
  let assumedBroker = (named.at(-1)?.id ?? 0) + 1;
  while (controllerPlan.voters?.includes(assumedBroker)) assumedBroker++;
  const brokers = hasUnnamedBroker ? plannedBrokers(profile, cluster, [assumedBroker]) : named;
  const brokerIds = brokers.map(({ id }) => id);
  const knowledge: Knowledge = {
    ...knowledgeAbout(cluster, { profile, brokerIds, deadIds, voters: controllerPlan.voters, choice }),
    ...(hasUnnamedBroker && { assumedBroker }),
  };
  let bootstrapAddress = '';
  return {
    brokers,
    controllerPlan,
    populate(session) {
      // A clock that follows real time stands still during a transaction, so no timer changes a half-made copy.
      session.inOneTransaction(() => {
        session.change(cause, (turn) => {
          populateCluster(turn, cluster, omissions);
          assignLogDirs(turn, cluster);
          // The groups' offsets are appended to __consumer_offsets next, so its logs must be set first.
          setLogs(turn, cluster, (topic) => topic === offsetsTopic);
        });
        session.change(cause, (turn) => commitGroups(turn, cluster, omissions));
        session.change(cause, (turn) => killNodesLongAgo(turn, deadIds));
        session.change(cause, (turn) => setPartitions(turn, cluster));
        // Followers fetch after each change of their partition. The logs are set last, so that lagging followers keep
        // their lag.
        session.change(cause, (turn) => {
          setLogs(turn, cluster, (topic) => topic !== offsetsTopic);
          setFailedDirsAndThrottledFetches(turn, cluster);
          deleteMarkedTopics(turn, cluster);
          bootstrapAddress = bootstrapServer(turn);
        });
      });
      session.store.setMeta(knowledgeMetaName, JSON.stringify(knowledge));
      session.store.setMeta(importTimeMetaName, String(wallMs));
      // `kafka-lab reset` restores the snapshot from `saveCopy` only if it has the same `origin` as the cluster.
      session.store.setMeta('origin', `like ${session.view.clusterId} ${session.currentTimeMs}`);
    },
    *report() {
      yield* reportOf(cluster, profile, deadIds, omissions);
      yield* knowledgeTexts(knowledge);
      if (!bootstrapAddress.endsWith(`:${firstBrokerPort}`))
        yield ['The first broker is dead, so use --bootstrap-server {0}', bootstrapAddress];
    },
    gaps: () => [...omissionTexts(cluster, deadIds, omissions), ...knowledgeTexts(knowledge)],
  };
}

/** Saves the new copy for `kafka-lab reset`. */
export function saveCopy(path: string, wallClock: () => number): void {
  saveSnapshot(path, importedSnapshotName, wallClock);
}
