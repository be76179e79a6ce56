import { whyOutOfSync } from '../../labs/checks/reasons';
import { effectiveMinIsr, isFetchingFrom, isServed } from '../../log/replication';
import { noLeader, type Partition } from '../../model/cluster';
import { minInsyncReplicas, topicConfig } from '../../model/effectiveConfig';
import { isHeartbeating, servingBrokerIds } from '../../model/liveness';
import type { StoredCluster } from '../../model/storedCluster';
import type { TopicPartition } from '../../protocol/topicPartition';
import { english, type Phrase, type Tell } from '../../text/phrase';
import type { CliContext } from '../context';
import { type StaleLeader, staleLeaders } from '../overview/staleLeaders';
import { existingPartition } from '../partitionName';
import { linkWarnings, unreachableLeader } from './broker';
import { type Causes, causesOf } from './causes';
import { diskRepair } from './diskRepair';
import { electionCommand, mayLead, type NextLeader, nextLeader } from './prospects';
import { withTrials } from './trials';
import { type Plan, planWaysOut, tryWaysOut, type WayOut } from './waysOut';

/** In clusters with more partitions, `explain` does not try commands in a copy: copying takes too long. */
const triedUpTo = 5000;

/** Whether the partition accepts writes, and the reason. */
export interface Writes {
  /** All writes are refused, even those with acks=1. */
  readonly areRefused: boolean;
  /** Writes with acks=all are refused. */
  readonly areRefusedWithAll: boolean;
  /** Followers in the ISR that do not fetch. Writes with acks=all wait for them. */
  readonly waitFor: readonly number[];
  readonly minIsr: number;
  /** The topic has its own min.insync.replicas, and does not use the brokers' value. */
  readonly isTopics: boolean;
  /** Brokers with a replica outside the ISR, and the command that brings each one back. */
  readonly missing: readonly {
    readonly broker: number;
    readonly remedy: Remedy;
    /** Commands that repair its disks before it starts. */
    readonly repair?: readonly (readonly string[])[];
  }[];
}

/** `start`: its process ended. `resume`: it is frozen. `clear`: a fault stops its fetches. `settle`: it fetches. */
type Remedy = 'start' | 'resume' | 'clear' | 'settle';

function remedyFor(view: StoredCluster, broker: number): Remedy {
  const process = view.node(broker)?.process;
  if (process === 'paused') return 'resume';
  if (process !== 'running') return 'start';
  return view.faults().some(({ kind }) => kind !== 'wrong-address') ? 'clear' : 'settle';
}

/** A partition without a running leader: which brokers could lead it, and why the others cannot. */
export interface Offline {
  /** The last ISR that was not empty. */
  readonly lastInIsr: readonly number[];
  readonly mayLead: readonly number[];
  /** Running replicas that lack records. */
  readonly outside: readonly number[];
  readonly uncleanElection: { readonly value: string; readonly isTopics: boolean };
  readonly hasController: boolean;
  /** The leader has its session, but has not heard of its election. */
  readonly isUninformed?: true;
}

/** Why the preferred replica, which is the first one, does not lead. */
export interface Preferred {
  readonly broker: number;
  /** It may lead, and a preferred election would make it the leader. */
  readonly could: boolean;
  readonly because: readonly Phrase[];
  /** The command that makes it the leader once it may lead. */
  readonly election: readonly string[];
}

/** The whole answer about a partition: why it is as it is, why it is not otherwise, and what happens next. */
export interface PartitionAnswer extends Causes {
  readonly partition: Partition;
  readonly preferred?: Preferred;
  readonly offline?: Offline;
  readonly writes: Writes;
  readonly staleLeaders?: readonly StaleLeader[];
  /** Why clients or followers cannot reach the leader. */
  readonly unreachable: readonly Phrase[];
  readonly linkWarnings: readonly Phrase[];
  /** The next leader if the user does nothing. Undefined if that was not tried; null if nothing changes. */
  readonly next?: NextLeader | null;
  readonly waysOut?: readonly WayOut[];
}

/**
 * Explains a partition. It tries in copies of the cluster what will happen to it.
 * @param tell puts events into words
 * @throws CliRefusal
 */
export async function explainPartition(
  context: CliContext,
  name: TopicPartition,
  tell: Tell,
): Promise<PartitionAnswer> {
  const { answer, plan, isTried } = context.open().read((view) => look(view, name, tell));
  const { partition, preferred, offline } = answer;
  if (!isTried || !(preferred || offline)) return answer;
  return withTrials(context, async (tryOut) => {
    const isOther = (leader: number) =>
      preferred ? leader === preferred.broker : leader !== noLeader && leader !== partition.leader;
    const next = (await nextLeader(tryOut, partition, isOther)) ?? null;
    // If another broker replaces a dead leader by itself, no command is needed.
    if (!plan || (partition.leader !== noLeader && next)) return { ...answer, next };
    return { ...answer, next, waysOut: await tryWaysOut(tryOut, partition, plan) };
  });
}

function look(
  view: StoredCluster,
  name: TopicPartition,
  tell: Tell,
): { readonly answer: PartitionAnswer; readonly plan: Plan | undefined; readonly isTried: boolean } {
  const partition = existingPartition(view, name);
  const { topic, leader, replicas, isr } = partition;
  const causes = causesOf(view, partition, tell);
  const leading = view.node(leader);
  const serving = servingBrokerIds(view);
  const [first] = replicas;
  const ownConfigs = view.configs('topic', topic);
  const minIsr = minInsyncReplicas(view, topic, leader);
  // A leader without its controller still answers clients.
  const isOffline = !serving.has(leader) && !isServed(view, partition);
  const stale = staleLeaders(view, [partition]);
  const candidates = mayLead(partition);
  const answer: PartitionAnswer = {
    partition,
    ...causes,
    ...(stale.length > 0 && { staleLeaders: stale }),
    linkWarnings: isOffline ? [] : [...linkWarnings(view, leader, replicas)],
    unreachable: unreachableLeader(view, leader, replicas),
    writes: {
      areRefused: isOffline,
      areRefusedWithAll: isOffline || isr.length < effectiveMinIsr(view, partition),
      waitFor: isOffline ? [] : isr.filter((id) => id !== leader && !isFetchingFrom(view, partition, id)),
      minIsr,
      isTopics: ownConfigs.has('min.insync.replicas'),
      missing: replicas
        .filter((broker) => !isr.includes(broker))
        .map((broker) => {
          const node = view.node(broker);
          const repair = node ? diskRepair(view, partition, node) : [];
          return repair.length > 0 ? { broker, remedy: 'start', repair } : { broker, remedy: remedyFor(view, broker) };
        }),
    },
    ...(isOffline && {
      offline: {
        lastInIsr: isr.length > 0 ? isr : causes.lastIsr,
        mayLead: candidates,
        ...(leading && isHeartbeating(leading) && leading.newsCutSinceMs !== undefined && { isUninformed: true }),
        outside: replicas.filter((id) => serving.has(id) && !candidates.includes(id)),
        uncleanElection: {
          value: topicConfig(view, topic, 'unclean.leader.election.enable'),
          isTopics: ownConfigs.has('unclean.leader.election.enable'),
        },
        hasController: view.controller.isAvailable(view),
      },
    }),
    ...(!isOffline &&
      first !== undefined &&
      first !== leader && {
        preferred: {
          broker: first,
          could: isr.includes(first) && serving.has(first),
          because: isr.includes(first) ? [] : whyOutOfSync(view, partition, [first]),
          election: electionCommand(view.node(leader)!, partition, 'PREFERRED'),
        },
      }),
  };
  const partitions = view.topics().reduce((sum, each) => sum + view.partitionCount(each), 0);
  const isTried = partitions <= triedUpTo;
  return { answer, isTried, plan: isTried && isOffline ? planWaysOut(view, partition) : undefined };
}

/** The answer as data, with English sentences. */
export function partitionData({ explanations, preferred, ...answer }: PartitionAnswer) {
  return {
    ...answer,
    linkWarnings: answer.linkWarnings.map(english),
    unreachable: answer.unreachable.map(english),
    explanations: explanations.map(({ about, chain }) => ({ about: english(about), chain })),
    ...(preferred && { preferred: { ...preferred, because: preferred.because.map(english) } }),
  };
}
