import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import type { Phrase, Translator } from '../../../../base/text/phrase';
import { nextExpiryMs } from '../../../../sim/cluster/nodes';
import { unsavedRecords } from '../../../../sim/log/pageCaches';
import { hasActiveLeader } from '../../../../sim/log/replication';
import { noLeader, type Partition } from '../../../../sim/model/cluster';
import { copyingSinceMs } from '../../../../sim/model/copyRate';
import { uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import { findPartition } from '../../../../sim/model/findPartition';
import { type Knowledge, knowledgeOf } from '../../../../sim/model/knowledge';
import { isHeartbeating, servingBrokerIds } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { existingPartition } from '../../../../sim/operations/operation';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { whyOutOfSync } from '../../../common/checks/reasons';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import type { CliContext } from '../../../common/command/context';
import { coordinatorEffects, type Effect, metadataOutage, moveObstacles } from '../../../common/findings/effects';
import { type ImpossibleTopic, impossibleTopics } from '../../../common/findings/internalTopics';
import { type LayoutRisk, layoutRisks } from '../../../common/findings/layoutRisks';
import { type Reassignment, reassignmentOf } from '../../../common/findings/reassignments';
import { type StaleLeader, staleLeaders } from '../../../common/findings/staleLeaders';
import { replicaObstacle } from '../../../common/obstacles/replicaObstacles';
import type { Forecast } from '../../../views/description/forecast';
import { noChange } from '../../../views/description/forecast';
import { linkWarnings, unreachableLeader } from '../cluster/broker';
import { type Causes, causesOf, copiedOutsideIsr } from '../diagnosis/causes';
import { type Diagnosis, diagnose } from '../diagnosis/diagnosis';
import { type Horizon, horizonOf } from '../diagnosis/horizon';
import { pendingNotes } from '../diagnosis/pendingNotes';
import { comingSymptom, keyedWrites, partitionSymptom } from '../diagnosis/symptoms';
import { type Words, withTrials } from '../diagnosis/trials';
import type { ExplainOptions } from '../options';
import { completeReplicas } from '../repairs/recordsAtRisk';
import { waitForLeader } from '../repairs/solutions';
import type { NewLeader, NextLeader } from './newLeader';
import { addressForElection, electionCommand, leaderCandidates, rebalanceBlockers } from './nextLeader';
import { partitionNotes } from './partitionNotes';
import { type Retention, retentionOf } from './retention';
import { type Recovery, tryWaitingWrite, type WriteStatus, writeStatus } from './writes';

// `--format json` prints the field names of the interfaces in this file.

/** A partition without a leader that answers clients: which brokers could lead it, and why the others cannot. */
export interface OfflineStatus {
  /** The last ISR that was not empty. */
  readonly lastInIsr: readonly number[];
  /** Brokers whose disks have all committed records. For a copy of a real cluster: the ISR and the ELR. */
  readonly mayLead: readonly number[];
  /** Live brokers whose replicas may lack records. Only an unclean election can choose them. */
  readonly outside: readonly number[];
  /** The value of unclean.leader.election.enable. `isTopics`: the topic sets it, and not the brokers. */
  readonly uncleanElection: { readonly value: string; readonly isTopics: boolean };
  readonly hasController: boolean;
  /** The listed leader sends no heartbeats, and its session will expire. */
  readonly isSessionExpiring: boolean;
  /** The leader has a session, but does not know that it was elected: a cut link blocks its metadata updates. */
  readonly isUninformed?: true;
}

/** Why the preferred replica, which is the first one, does not lead. */
export interface PreferredReplica extends Horizon {
  readonly broker: number;
  /** The broker is in sync, so a preferred election would make it the leader. */
  readonly could: boolean;
  /** An election needs an active controller. */
  readonly hasController: boolean;
  /** Why the broker is not in the ISR. Empty if it is in the ISR. */
  readonly because: readonly Phrase[];
  /** What keeps the controller from electing it by itself. */
  readonly obstacles?: readonly Phrase[];
  /** The words of the command for a preferred election. It works once the broker is in sync. */
  readonly election: readonly string[];
  /** The broker is in sync, but that command has failed on a copy. */
  readonly doesElectionFail?: true;
}

/** How much of a replica's log a power failure would leave. */
export interface DiskStatus {
  readonly broker: number;
  readonly endOffset: number;
  /** The records from this offset on are only in the page cache. */
  readonly diskEndOffset: number;
}

function diskStatus(view: StoredCluster, partition: Partition): readonly DiskStatus[] {
  const logs = view.replicaLogs(partition);
  const unsaved = unsavedRecords(view, partition.topicId).find(
    (each) => each.partition.partition === partition.partition,
  );
  // With ZooKeeper, an assignment may name a broker that has never existed.
  const brokers = partition.replicas.filter((id) => view.node(id));
  return brokers.map((broker) => {
    const { startOffset = 0, endOffset = 0 } = logs.get(broker) ?? {};
    return { broker, endOffset, diskEndOffset: Math.max(startOffset, unsaved?.firstOffsets.get(broker) ?? endOffset) };
  });
}

export interface WayOut extends NewLeader {
  readonly command: Words;
  /** Commands to run after the first one. */
  readonly then?: readonly Words[];
  /** The content of plan.json, which a command reads. */
  readonly plan?: string;
}

/** The explanation of a partition: the causes of its state, its problems, and what happens next. */
export interface PartitionAnswer extends Causes {
  readonly partition: Partition;
  readonly preferred?: PreferredReplica;
  readonly offline?: OfflineStatus;
  readonly writes: WriteStatus;
  readonly disks: readonly DiskStatus[];
  readonly reassignment?: Reassignment & {
    /** Why it has not ended. */
    readonly because: readonly Phrase[];
    readonly recovery?: Recovery;
  };
  readonly retention: Retention;
  readonly effects: readonly Effect[];
  readonly risks: readonly LayoutRisk[];
  /** Set if consumer groups cannot read, because the topic for their offsets cannot be created. */
  readonly impossibleTopic?: ImpossibleTopic;
  /** Brokers that still act as the leader although another leader was elected. */
  readonly staleLeaders?: readonly StaleLeader[];
  /** Why clients or followers cannot reach the leader. */
  readonly unreachable: readonly Phrase[];
  /** Warnings about slow links to the leader, and about replicas that get no metadata from the controller. */
  readonly linkWarnings: readonly Phrase[];
  /** Further causes: losses, open transactions, and an automatic creation. */
  readonly notes: readonly Phrase[];
  /** The next leader if the user does nothing. Undefined if that was not tried; null if none is elected. */
  readonly next?: NextLeader | null;
  /** The repairs of `diagnoses` that give an offline partition a leader again. */
  readonly waysOut?: readonly WayOut[];
  /** The obstacles and the tested repairs of its worst symptom, and of its reassignment. */
  readonly diagnoses: readonly Diagnosis[];
  /** Set if the cluster is a copy of a real one. */
  readonly copy?: Knowledge;
}

/**
 * Explains a partition. To find out what happens next, it runs commands and the clock in copies of the cluster.
 * @param translate translates the texts of events
 * @throws CliRefusal if the partition does not exist
 */
export async function explainPartition(
  context: CliContext,
  name: TopicPartition,
  translate: Translator,
  { format, all, forecast = noChange }: Pick<ExplainOptions, 'format' | 'all'> & { readonly forecast?: Forecast },
): Promise<PartitionAnswer> {
  const diagnoses = await diagnose(
    context,
    (view) => {
      const partitions = [existingPartition(view, name)];
      const [worst] = partitionSymptom(view, partitions, ['deletion', 'no-leader', 'no-writes', 'small-isr']);
      // An offline partition needs a leader first.
      const canMove = worst?.kind !== 'deletion' && worst?.kind !== 'no-leader';
      const symptoms = [
        ...(worst ? [worst] : []),
        ...(canMove ? partitionSymptom(view, partitions, ['waiting-move']) : []),
      ];
      return symptoms.length > 0 ? symptoms : comingSymptom(view, forecast, partitions);
    },
    { format },
  );
  const { answer, canTry } = context
    .open()
    .read((view) => ({ answer: inspectPartition(view, name, translate, diagnoses), canTry: allowsTrials(view) }));
  const { partition, writes } = answer;
  // The page gets the forecast for the preferred leader from `displacedLeaders`.
  const preferred = format === 'json' ? answer.preferred : undefined;
  const mayWritesFail =
    (format === 'json' || all) && ['refused', 'succeeds-later', 'fails-later', 'may-time-out'].includes(writes.outcome);
  if (!canTry || !(preferred || mayWritesFail)) return answer;
  return withTrials(context, async (runTrial) => {
    let result = answer;
    if (preferred) {
      const { next, ...horizon } = (await runTrial([], (copy) => waitForPreferred(copy, partition, preferred.broker)))!;
      const isElected = () =>
        runTrial([preferred.election], ({ view }) => findPartition(view, partition)?.leader === preferred.broker);
      const doesElectionFail = preferred.could && preferred.hasController && !(await isElected());
      result = {
        ...result,
        next,
        preferred: { ...preferred, ...horizon, ...(doesElectionFail && { doesElectionFail }) },
      };
    }
    if (!mayWritesFail) return result;
    const tried = writes.outcome !== 'refused' && (await runTrial([], (copy) => tryWaitingWrite(copy, partition)));
    const outcome = tried || writes.outcome;
    return {
      ...result,
      writes: { ...writes, outcome, ...(outcome !== 'succeeds-later' && recoveryIn(diagnoses, 'no-writes')) },
    };
  });
}

function waitForPreferred(
  copy: ClusterSession,
  partition: Partition,
  id: number,
): Horizon & { readonly next: NextLeader | null } {
  const next = waitForLeader(copy, partition, /* before */ undefined, (leader) => leader === id);
  return next ? { next } : { next: null, ...copy.read((view) => horizonOf(view, [partition], () => [id])) };
}

function recoveryIn(diagnoses: readonly Diagnosis[], symptom: Diagnosis['kind']): { readonly recovery?: Recovery } {
  const { endsAtMs, repairs, causes } = diagnoses.find(({ kind }) => kind === symptom) ?? {};
  // A throttled replica can need more time than a trial waits.
  if (endsAtMs === undefined || (endsAtMs === null && causes!.some(({ kind }) => kind === 'throttle'))) return {};
  const repair = repairs!.find(({ kind }) => kind === 'restore')?.commands;
  return { recovery: { endsAtMs, ...(repair && { repair }) } };
}

function inspectPartition(
  view: StoredCluster,
  name: TopicPartition,
  translate: Translator,
  diagnoses: readonly Diagnosis[],
): PartitionAnswer {
  const partition = existingPartition(view, name);
  const { topic, leader, replicas, isr } = partition;
  const causes = causesOf(view, partition, translate);
  const leaderNode = view.node(leader);
  const servingIds = servingBrokerIds(view);
  const [first] = replicas;
  const ownConfigs = view.configs('topic', topic);
  // A leader that is cut off from the controller still answers clients. Its partition is not offline.
  const isOffline = !hasActiveLeader(view, partition);
  const stale = staleLeaders(view, [partition]);
  const candidates = leaderCandidates(partition);
  const copy = knowledgeOf(view);
  const outOfSyncReasons = (id: number): readonly Phrase[] => {
    const obstacle = view.node(id)?.process === 'running' && replicaObstacle(view, partition, id)?.text;
    const reason = obstacle || copiedOutsideIsr(view, partition, id, causes);
    return reason ? [reason] : whyOutOfSync(view, partition, [id]);
  };
  const hasController = view.controller.isAvailable(view);
  const reassignment = reassignmentOf(partition);
  // The partition's own move has its section.
  const obstacles = reassignment ? [] : rebalanceBlockers(view);
  const impossibleTopic = impossibleTopics(view).find((each) => each.topic === offsetsTopic);
  return {
    diagnoses,
    partition,
    ...(copy && { copy }),
    ...causes,
    ...(reassignment && {
      reassignment: {
        ...reassignment,
        ...(!reassignment.notInSync.some((id) => isThrottled(view, id)) && recoveryIn(diagnoses, 'waiting-move')),
        because:
          reassignment.notInSync.length === 0
            ? moveObstacles(view, partition)
            : reassignment.notInSync.flatMap((id) =>
                isThrottled(view, id) && !replicaObstacle(view, partition, id)
                  ? [['a throttle limits how fast broker {0} copies the log', id] as const]
                  : outOfSyncReasons(id),
              ),
      },
    }),
    ...(impossibleTopic && !isOffline && { impossibleTopic }),
    ...(stale.length > 0 && { staleLeaders: stale }),
    linkWarnings: isOffline ? [] : [...linkWarnings(view, leader, replicas)],
    unreachable: unreachableLeader(view, leader, replicas),
    notes: [...keyedWrites(view, partition), ...partitionNotes(view, partition), ...pendingNotes(view, diagnoses)],
    writes: writeStatus(view, partition, isOffline),
    retention: retentionOf(view, partition),
    effects: [...metadataOutage(view), ...coordinatorEffects(view, [partition])],
    risks: layoutRisks(view, [partition]).filter(({ kind }) => kind === 'shared-rack'),
    disks: diskStatus(view, partition),
    ...(isOffline && {
      offline: {
        lastInIsr: isr.length > 0 ? isr : causes.lastIsr,
        mayLead: completeReplicas(view, partition),
        ...(leaderNode &&
          isHeartbeating(leaderNode) &&
          leaderNode.metadataCutSinceMs !== undefined && { isUninformed: true }),
        outside: replicas.filter((id) => servingIds.has(id) && !candidates.includes(id)),
        uncleanElection: {
          value: String(uncleanElectionEnabled(view, topic)),
          isTopics: ownConfigs.has('unclean.leader.election.enable'),
        },
        hasController,
        isSessionExpiring: leaderNode !== undefined && nextExpiryMs(view, leaderNode) !== null,
      },
    }),
    ...(!isOffline &&
      first !== undefined &&
      first !== leader && {
        preferred: {
          broker: first,
          could: isr.includes(first) && servingIds.has(first),
          hasController,
          because: isr.includes(first) ? [] : outOfSyncReasons(first),
          ...(obstacles.length > 0 && { obstacles }),
          election: electionCommand(addressForElection(view, leader), partition, 'PREFERRED'),
        },
      }),
    ...waysOutIn(diagnoses, partition),
  };
}

function waysOutIn(diagnoses: readonly Diagnosis[], { leader }: Partition): Pick<PartitionAnswer, 'next' | 'waysOut'> {
  const { next, repairs = [] } = diagnoses.find(({ kind }) => kind === 'no-leader') ?? {};
  if (next === undefined) return {};
  const needsNoCommand = leader !== noLeader && next?.lostCount === 0;
  if (needsNoCommand && repairs.length === 0) return { next };
  const waysOut: WayOut[] = [];
  for (const { commands, plan, newLeader } of repairs) {
    const [command, ...then] = commands;
    if (command && newLeader)
      waysOut.push({ command, ...(then.length > 0 && { then }), ...(plan && { plan }), ...newLeader });
  }
  return { next, waysOut };
}

function isThrottled(view: StoredCluster, id: number): boolean {
  const broker = view.node(id);
  return broker?.process === 'running' && broker.throttledSinceMs !== null && copyingSinceMs(view, id) === undefined;
}
