import { hasActiveLeader } from '../../../../sim/log/replication';
import { type ClusterNode, noLeader, type Partition } from '../../../../sim/model/cluster';
import { uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import { findPartition } from '../../../../sim/model/findPartition';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { isConsideredAlive, isDownWithSession, isHeartbeating, servingBrokerIds } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { zooKeeperFailureOf, zooKeeperReturn } from '../../../../sim/story/zooKeeperFailure';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { causeOfLastElection } from '../../../common/checks/reasons';
import { waitOnCopy } from '../../../common/command/cluster/waitOnCopy';
import { suggestedAddress } from '../../../common/command/hints/suggestedServer';
import type { RunTrial, Words } from '../diagnosis/trials';
import { lossCount, type NewLeader, type NextLeader, noLostRecords } from '../partition/newLeader';
import {
  addressForElection,
  electionCommand,
  leaderCandidates,
  longWaitMs,
  noticeableMs,
} from '../partition/nextLeader';
import { servesAsWell, withoutIdleSteps } from './idleSteps';
import { aftermathOf, type Baseline, outageCount, tryFix } from './outcome';
import { replicaReplacement } from './reassignmentPlans';
import { lostSince, type RecordsBefore, risksOf } from './recordsAtRisk';
import type { Repair } from './repair';
import { commandsOf } from './repairSteps';
import { brokerRepair, commandsThatStart, downVoters, faultClearing, settleCommand, stepsWithPlan } from './repairs';

/** A repair that gives a partition a leader again. */
type Solution = Repair & { readonly newLeader: NewLeader; readonly waitMs: number };

/** Everything that can be tried for a partition without a leader. Each attempt is a list of commands. */
export interface SolutionPlan {
  /** Attempts that bring nodes and links back, the smallest first. `parts` names what each one restores. */
  readonly returns: readonly { readonly parts: readonly Part[]; readonly commands: readonly Words[] }[];
  /** The unclean election, if a running replica could win it. */
  readonly election: readonly Words[] | undefined;
  /** The move to other brokers, if those of all replicas are gone. */
  readonly replacement: Repair | undefined;
  readonly nowMs: number;
  /** The replicas on dead voters. The election starts them too. */
  readonly votingReplicas: readonly Part[];
  /** For each replica: how many acknowledged records it lacks, and attempts to elect it. The shortest comes first. */
  readonly forcedElections: readonly { readonly lacks: number; readonly attempts: readonly (readonly Words[])[] }[];
  /** The partition's records before any solution is tried. */
  readonly records: RecordsBefore;
  readonly hasEarlierLoss: boolean;
  /** For a copy of a real cluster: the brokers that have all committed records. */
  readonly completeInOriginal: readonly number[] | undefined;
}

/** A broker's id, or the faults that `kafka-lab fault clear` ends. */
type Part = number | 'faults';

/** The maximum number of sets of brokers that are tried for one partition. */
const maxTrials = 16;
/** A leader that fails sooner (ms), for example on a full disk, does not count. */
const lastingMs = 60_000;

/** Collects what can be tried for a partition without a leader. */
export function planSolutions(view: StoredCluster, partition: Partition, maxListedRecords: number): SolutionPlan {
  const replicas = partition.replicas.flatMap((id) => view.node(id) ?? []);
  const running = replicas.filter(({ id, process }) => process === 'running' && !view.isOffline(partition, id));
  const eligible = leaderCandidates(partition);
  const missing = replicas
    .filter((broker) => !running.includes(broker))
    .map(({ id }) => id)
    .sort((one, other) => Number(eligible.includes(other)) - Number(eligible.includes(one)));
  const [clearing, voters] = [faultClearing(view), downVoters(view)];
  // A voter that returns with its replica can win the election, although it has fewer records.
  const votingReplicas = missing.filter((id) => voters.some((voter) => voter.id === id));
  const restore = (parts: readonly Part[]) =>
    withoutSecondClear([
      ...(parts.includes('faults') ? clearing : []),
      ...zooKeeperReturn(view),
      ...commandsThatStart(voters.filter(({ id }) => parts.includes(id) || !votingReplicas.includes(id))),
      ...commandsOf(
        brokerRepair(
          view,
          partition,
          parts.filter((part) => part !== 'faults'),
        ),
      ),
    ]);
  const faults: readonly Part[] = clearing.length > 0 ? ['faults'] : [];
  const electVia = (id: number, restored: readonly Part[] = []): readonly Words[] => {
    const broker = view.node(id)!;
    const address = restored.includes('faults') ? suggestedAddress(view, broker) : addressForElection(view, id);
    // The controller refuses an election while a dead leader has its session, or a woken broker has none.
    const isRefused = partition.leader !== noLeader || broker.process === 'paused' || restored.includes('faults');
    // It can also choose another dead replica that has its session.
    const mustWait = isRefused || replicas.some((other) => other.id !== id && isDownWithSession(other));
    return [...(mustWait ? [settleCommand] : []), electionCommand(address, partition, 'UNCLEAN')];
  };
  const { records, lacks, hasEarlierLoss } = risksOf(view, partition, maxListedRecords);
  const serving = running.find(({ id }) => servingBrokerIds(view).has(id));
  const electable = [...eligible, ...partition.lastKnownElr];
  const waitsForEligible =
    view.controller.isAvailable(view) &&
    !uncleanElectionEnabled(view, partition.topic) &&
    electable.length > 0 &&
    electable.every((id) => missing.includes(id));
  const canHelp = (parts: readonly Part[]) => !waitsForEligible || electable.some((id) => parts.includes(id));
  return {
    returns: subsetsOf([...missing, ...faults])
      .filter(canHelp)
      .slice(0, maxTrials * (faults.length + 1))
      .map((parts) => ({ parts, commands: restore(parts) })),
    election: serving && [...restore(votingReplicas), ...electVia(serving.id)],
    replacement: serving ? undefined : replicaReplacement(view, partition),
    nowMs: view.nowMs,
    votingReplicas,
    forcedElections: replicas.map(({ id }) => {
      // An election takes the first running replica. The others can return once this one leads.
      const rivals = running.filter((other) => other.id !== id).map((other) => String(other.id));
      const stops = rivals.length > 0 ? [[], [['kafka-lab', 'broker', 'stop', ...rivals]]] : [[]];
      return {
        lacks: lacks.get(id) ?? 0,
        attempts: stops.flatMap((stop) =>
          subsetsOf([...faults, ...votingReplicas.filter((other) => other !== id)]).map((parts) => [
            ...stop,
            ...restore([...parts, id]),
            ...electVia(id, parts),
          ]),
        ),
      };
    }),
    records,
    hasEarlierLoss,
    completeInOriginal: knowledgeOf(view) && [...partition.isr, ...partition.elr],
  };
}

/**
 * Moves the clock of a copy until a leader answers that `accepts` returns true for.
 * @param before the records whose loss is reported
 */
export function waitForLeader(
  session: ClusterSession,
  name: Partition,
  before: RecordsBefore | undefined,
  accepts: (leader: number) => boolean = () => true,
): NextLeader | undefined {
  const hasLeader = () => {
    const partition = findPartition(session.view, name);
    return (
      partition !== undefined &&
      accepts(partition.leader) &&
      hasActiveLeader(session.view, partition) &&
      // A failed ZooKeeper gives no broker a session, but cannot replace a leader either.
      (keepsSession(session.view.node(partition.leader)!) || zooKeeperFailureOf(session.view) !== undefined)
    );
  };
  const isLeaderless = () => !hasActiveLeader(session.view, findPartition(session.view, name)!);
  for (let round = 0; round < name.replicas.length; round++) {
    if (!waitOnCopy(session, hasLeader)) return undefined;
    const elected = session.read((view) => {
      const partition = findPartition(view, name)!;
      return { leader: partition.leader, atMs: view.nowMs, cause: causeOfLastElection(view, partition) };
    });
    if (session.advanceUntil(isLeaderless, lastingMs)) continue;
    // At the election, a follower in the ISR may still have records that the leader lacks. It truncates them now.
    return { ...elected, ...(before ? session.read((view) => lostSince(view, name, before)) : noLostRecords) };
  }
  return undefined;
}

/** With ZooKeeper, such a broker stays the leader even if it cannot reach the controller. */
const keepsSession = (broker: ClusterNode): boolean => isConsideredAlive(broker) && isHeartbeating(broker);

/**
 * The repairs that give a partition a leader again, each tried on a copy of the cluster.
 * @param next what happens without a command. A solution must save records, or bring a leader sooner at the same price
 * @param named see `namedPartitions`
 */
export async function leaderRepairs(
  runTrial: RunTrial,
  partition: Partition,
  {
    returns,
    election,
    replacement,
    nowMs,
    votingReplicas,
    forcedElections,
    records,
    hasEarlierLoss,
    completeInOriginal,
  }: SolutionPlan,
  next: NextLeader | null,
  baseline: Baseline,
  named: ReadonlySet<string>,
): Promise<readonly Solution[]> {
  if (next?.lostCount === 0 && next.atMs - nowMs < noticeableMs) return [];
  const inspect = (copy: ClusterSession) => {
    const typedAtMs = copy.view.nowMs;
    const elected = waitForLeader(copy, partition, records);
    return (
      elected && {
        ...elected,
        waitMs: elected.atMs - typedAtMs,
        after: aftermathOf(copy, baseline.now, elected.atMs + longWaitMs),
      }
    );
  };
  const attempt = async (
    kind: Repair['kind'],
    commands: readonly Words[],
    plan?: string,
  ): Promise<Solution | undefined> => {
    const steps = { commands, ...(plan && { plan }) };
    const elected = commands.length > 0 && (await tryFix(runTrial, stepsWithPlan(steps), inspect));
    if (!elected) return undefined;
    const { leader, lost, lostCount, acknowledgedCount, atMs, waitMs, after, onTheWay } = elected;
    const isSooner = next && atMs <= next.atMs - noticeableMs && lostCount === next.lostCount;
    if (next && !isSooner && lostCount >= next.lostCount) return undefined;
    const newLeader: NewLeader = {
      leader,
      lost,
      lostCount,
      acknowledgedCount,
      ...(completeInOriginal?.includes(leader) === false && { mayLoseRealRecords: true }),
      ...(hasEarlierLoss && { hasEarlierLoss }),
      ...(completeInOriginal && { isInCopy: true }),
    };
    const judgement = await baseline.judge({ ...after, waitMs, onTheWay }, partition);
    const solution = {
      kind,
      ...steps,
      ...judgement,
      isSafe: judgement.isSafe && lostCount === 0 && !completeInOriginal,
      newLeader,
    };
    return solution;
  };
  const shortened = (whole: Solution): Promise<Solution> =>
    withoutIdleSteps(whole, async (commands, best) => {
      const shorter = await attempt(commands.some(isElection) ? 'unclean-election' : 'restore', commands);
      const doesAsMuch =
        shorter && servesAsWell(shorter, best, named, /* isOutageOnly */ true) && shorter.waitMs <= best.waitMs;
      return doesAsMuch ? shorter : undefined;
    });
  /** The brokers that were stopped for an election return, if the leader is there and no record depends on them. */
  const withRivalsBack = async (solution: Solution): Promise<Solution> => {
    const [[, noun, verb, ...ids] = []] = solution.commands;
    if (noun !== 'broker' || verb !== 'stop' || lossOf(solution) > 0 || solution.waitMs > 0) return solution;
    const longer = await attempt(solution.kind, [...solution.commands, ['kafka-lab', 'broker', 'start', ...ids]]);
    return longer && recordsOf(longer) === recordsOf(solution) ? longer : solution;
  };
  const returned = new Map<readonly Part[], Solution>();
  for (const { parts, commands } of returns) {
    // More commands must save more records.
    const smaller = [...returned].filter(([others]) => others.every((part) => parts.includes(part)));
    const lossToBeat = Math.min(...smaller.map(([, solution]) => lossOf(solution)));
    const solution = lossToBeat > 0 ? await attempt('restore', commands) : undefined;
    if (solution && lossOf(solution) < lossToBeat) returned.set(parts, await shortened(solution));
  }
  const found = [...returned.values()];
  // One broker may give this partition a leader, while others with the same obstacles need the rest too.
  const all = returns.at(-1)!;
  if (found.length > 0 && !returned.has(all.parts) && found.every(({ outcome }) => outageCount(outcome, named) > 0)) {
    const whole = await attempt('restore', all.commands);
    const fewestLeft = Math.min(...found.map(({ outcome }) => outageCount(outcome, named)));
    if (whole && lossOf(whole) === 0 && outageCount(whole.outcome, named) < fewestLeft)
      found.push(await shortened(whole));
  }
  const elected = election && (await attempt('unclean-election', election));
  const isQuorum = (parts: readonly Part[]) => parts.every((part) => votingReplicas.includes(part));
  // If the quorum's return elects a leader by itself, the election adds nothing.
  if (elected && ![...returned].some(([parts, each]) => isQuorum(parts) && lossOf(each) <= lossOf(elected)))
    found.push(await shortened(elected));
  // After a lost disk or a power failure, a replica outside the ISR can have more records than the next leader.
  const leastLoss = Math.min(
    ...[...found.map(({ newLeader }) => newLeader), ...(next ? [next] : [])].map((each) => each.acknowledgedCount),
  );
  for (const { attempts } of forcedElections.filter(({ lacks }) => lacks < leastLoss)) {
    for (const commands of attempts) {
      const solution = await attempt('unclean-election', commands);
      if (!solution || solution.newLeader.acknowledgedCount >= leastLoss) continue;
      found.push(await withRivalsBack(await shortened(solution)));
      break;
    }
  }
  const moved = replacement && (await attempt(replacement.kind, replacement.commands, replacement.plan));
  return moved ? [...found, moved] : found;
}

const isElection = ([name]: Words): boolean => name === 'kafka-leader-election';
const recordsOf = ({ newLeader, price, outcome }: Solution): string =>
  JSON.stringify([newLeader, price?.lostRecords, outcome?.deletedCopies]);

const lossOf = ({ newLeader }: Solution): number => lossCount(newLeader);

/** All sets of these parts, the smallest first. */
function subsetsOf(parts: readonly Part[]): readonly (readonly Part[])[] {
  let sets: (readonly Part[])[] = [[]];
  for (const part of parts) sets = [...sets, ...sets.map((set) => [...set, part])];
  return sets.sort((one, other) => one.length - other.length);
}

/** `fault clear` also ends the fault of each disk, so `fault clear 3` directly after it adds nothing. */
function withoutSecondClear(commands: readonly Words[]): readonly Words[] {
  const isClear = (words: Words): boolean => words[1] === 'fault' && words[2] === 'clear';
  const [first] = commands;
  if (!first || !isClear(first) || first.length > 3) return commands;
  return commands.filter((_, index) => index === 0 || !commands.slice(1, index + 1).every(isClear));
}
