import { toText } from '../../../base/bytes';
import { findException, type JavaException } from '../../../base/jvm/exception';
import { partitionText } from '../../../base/protocol/topicPartition';
import { joinPhrases, type Message, type Phrase } from '../../../base/text/phrase';
import { fileSystem } from '../../../host/host';
import type { ToolResult } from '../../../host/interfaces/shell';
import { join } from '../../../host/paths';
import { setCopyRate } from '../../../sim/cluster/catchUp';
import { isCordoned } from '../../../sim/cluster/cordons';
import { parseReassignments, type ZnodeReassignment } from '../../../sim/cluster/zookeeper/reassignmentZnode';
import { canBeUsedUp, canBeUsedUpByWrites, isUsedUp } from '../../../sim/log/emptyAnswers';
import { missingBytes } from '../../../sim/log/partialCopy';
import { isBelowMinIsr } from '../../../sim/log/replication';
import { copyDurationMs, type ThrottledReplica } from '../../../sim/log/transfers';
import { Addresses } from '../../../sim/model/addresses';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import { copyRateOf } from '../../../sim/model/copyRate';
import { minInsyncReplicas } from '../../../sim/model/effectiveConfig';
import { findPartition } from '../../../sim/model/findPartition';
import { type Knowledge, knowledgeOf } from '../../../sim/model/knowledge';
import { hasStaleMetadata } from '../../../sim/model/linkedNodes';
import { addressText } from '../../../sim/model/listeners';
import { servingBrokerIds } from '../../../sim/model/liveness';
import { bootstrapServer } from '../../../sim/model/ports';
import type { Quota } from '../../../sim/model/quotaUsage';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView, Turn } from '../../../sim/model/turn';
import { overwriteConfig } from '../../../sim/operations/copiedState';
import { Reachability } from '../../../sim/story/reachability';
import { fileBytes } from '../../common/command/arguments/fileBytes';
import { partitionTotal } from '../../common/command/cluster/trialLimit';
import { type CliContext, CliRefusal, causeOf } from '../../common/command/context';
import { type RackTest, sharedRackTest } from '../../common/harm/sharedRack';
import { replicaObstacle } from '../../common/obstacles/replicaObstacles';
import { type Arrival, spaceRisks } from './diskSpace';
import type { Findings } from './findings';
import { lastJoinMs } from './joinTimes';
import { brokerRisks } from './risks';
import { withTemporaryCopy } from './temporaryCopy';
import { TestWrites, type WriteTarget } from './testWrites';
import { type Follower, listsThrottledReplicas, slowestFollower, throttleRisks } from './throttles';

// kafka-reassign-partitions executes the plan on a temporary copy. The rule of throttles gives its duration.

/** The bytes that a broker sends as a leader, and receives as a follower. */
interface Traffic {
  readonly broker: number;
  sentBytes: number;
  receivedBytes: number;
}

/** What a plan does to one partition. The inherited fields are the partition and its target replicas. */
export interface Move extends ZnodeReassignment {
  readonly replicasBefore: readonly number[];
  readonly leaderBefore: number;
  /** The leader after the reassignment. */
  readonly leader: number;
  /** The total bytes that the new replicas must copy. */
  readonly bytes: number;
  readonly isComplete: boolean;
  /** The brokers that an incomplete move waits for. */
  readonly waitsFor: readonly number[];
  /** The plan gives the partition fewer replicas than min.insync.replicas. */
  readonly isBelowMinIsr: boolean;
  /** The replicas are in fewer racks than before, and at least two of them share a rack. */
  readonly losesRack: boolean;
  /** The plan puts two replicas into one rack although another rack has none, and `losesRack` does not say so. */
  readonly sharesRack?: true;
  /** The new replicas raise the partition's minimum, so it refuses writes with acks=all until they have caught up. */
  readonly refusesWritesMeanwhile?: true;
}

/** What a plan does to the cluster. */
export interface Reassignment {
  readonly isComplete: boolean;
  /** Set if the plan completes, but its throttle is so low that writes to any topic can prevent that. */
  readonly canStall?: true;
  /** Bytes/s; null without a throttle. */
  readonly throttle: number | null;
  /** The rate (bytes/s) at which a simulated broker copies, if it decides the duration instead of a throttle. */
  readonly copyRate?: number;
  /** The time until the last replica has its copy; null without one of these rates, or if the plan never completes. */
  readonly durationMs: number | null;
  /** Set if new replicas must wait for more than their throttle. `durationMs` includes that. */
  readonly wait?: {
    /** The cluster time (ms) until the last of them is in sync, if nothing limits the copying. */
    readonly durationMs: number;
    readonly text: Phrase;
  };
  /** The busiest broker comes first. Running reassignments count too, because they share the throttle. */
  readonly brokers: readonly Traffic[];
  readonly partitions: readonly Move[];
  /** The replicas, such as "orders-0-3", whose broker lacks the log directory that the plan names. */
  readonly wrongLogDirs: readonly string[];
  readonly findings: Findings;
}

/** The tool and the controller need some time for any plan. A longer one (ms) is a wait. */
const minWaitMs = 5000;

/** The supported options of kafka-reassign-partitions. */
export interface ReassignOptions {
  readonly throttle?: number;
  readonly additional?: boolean;
}

/**
 * Lets kafka-reassign-partitions execute a plan on a temporary copy, so that the tool validates the plan.
 * @throws CliRefusal with the tool's message if it refuses the plan
 */
export function reassign(context: CliContext, file: string, options: ReassignOptions): Promise<Reassignment> {
  const plan = fileBytes(file);
  const { throttle = null, additional } = options;
  return withTemporaryCopy(context, async (copy) => {
    const { folder } = copy;
    const planFile = join(folder, 'plan.json');
    fileSystem().write(planFile, plan);
    const before = copy.use((session) => session.read((view) => surveyPlan(view, toText(plan), options)));
    const { server, plannedMoves, brokers, pace, late, begin, knowledge, faults, isLow, isTiny } = before;
    const {
      exitCode,
      texts,
      exception: failure,
    } = await context.runCall({
      folder,
      home: folder,
      name: 'kafka-reassign-partitions',
      argv: [
        '--bootstrap-server',
        server,
        '--execute',
        '--reassignment-json-file',
        planFile,
        ...(throttle ? ['--throttle', String(throttle)] : []),
        ...(additional ? ['--additional'] : []),
      ],
      input: new Uint8Array(),
    });
    const subject = failure?.subject;
    // The tool starts the moves between brokers first, and only then asks the brokers for the log directories.
    const wrongLogDirs = subject && 'replicaWithWrongDir' in subject ? [subject.replicaWithWrongDir] : [];
    if (exitCode !== 0 && wrongLogDirs.length === 0)
      throw refusalOf({ failure, message: toolMessage(texts) }, file, plan, before);
    const { partitions, waitMs, refusedWrites } = await copy.useLastTime((session) => {
      const refusing = session.read((view) => new Set(plannedMoves.filter((move) => hasBegunToRefuse(view, move))));
      // The duration is calculated, so the trial need not simulate hours of copying. This ends running moves too, so
      // it must follow the tool, which refuses a plan while another one runs. Only a trial shows whether a tiny
      // throttle lets the moves end.
      session.change(causeOf(context), (turn) => {
        setCopyRate(turn, undefined);
        if (throttle && !isTiny) liftThrottle(turn, throttle);
      });
      session.settle();
      const writes = new TestWrites(session, causeOf(context));
      writes.writeTo(session.read((view) => plannedMoves.flatMap(({ target }) => writeTargetOf(view, target) ?? [])));
      return session.read((view) => {
        const sharesRack = sharedRackTest(view, servingBrokerIds(view));
        const moves = plannedMoves.map((move) => ({
          ...moveOf(view, move, sharesRack),
          ...(refusing.has(move) && { refusesWritesMeanwhile: true as const }),
        }));
        if (throttle) faults.push(...tinyThrottleRisks(view, moves, throttle));
        const joinMs = lastJoinMs(view, late?.followers ?? [], begin.offset) ?? begin.nowMs;
        return { partitions: moves, waitMs: joinMs - begin.nowMs, refusedWrites: writes.refused };
      });
    });
    const isComplete = partitions.every((move) => move.isComplete);
    // A tiny throttle is part of the trial, so its time would count twice.
    const wait = late && isComplete && !isTiny && waitMs >= minWaitMs && { durationMs: waitMs, text: late.reason };
    const { copyMs, copyRate } = pace;
    const durationMs = isComplete && copyMs !== null ? Math.max(copyMs, wait ? waitMs + late.copyMs : 0) : null;
    const canStall = isComplete && isLow;
    const hasOutage = !isComplete || partitions.some((move) => isWeakened(move) || move.refusesWritesMeanwhile);
    const risks = [...wrongDirRisks(wrongLogDirs, knowledge), ...faults];
    return {
      isComplete,
      ...(canStall && { canStall }),
      throttle,
      ...(copyRate !== undefined && { copyRate }),
      durationMs,
      ...(wait && { wait }),
      brokers,
      partitions,
      wrongLogDirs,
      findings: { hasOutage, risks, refusedWrites, partitionCount: before.partitionCount },
    };
  });
}

/** What is known about a plan before it is executed. */
function surveyPlan(view: StoredCluster, plan: string, { throttle }: ReassignOptions) {
  const { arrivals, ...traffic } = planTraffic(view, parseReassignments(plan), throttle ?? null);
  const ids = new Set(traffic.plannedMoves.flatMap(({ target, before }) => [...target.replicas, before.leader]));
  const targetIds = new Set(traffic.plannedMoves.flatMap(({ target }) => target.replicas));
  // --throttle replaces the rates that the brokers have now.
  const keepsThrottles = !throttle && listsThrottledReplicas(view);
  const followers = traffic.plannedMoves.flatMap(newFollowers);
  const slowest = keepsThrottles ? slowestFollower(view, followers) : undefined;
  const knowledge = knowledgeOf(view);
  // The real partitions may have records of which a copy knows nothing.
  const hasData = traffic.brokers.length > 0 || (!!knowledge && followers.length > 0);
  return {
    ...traffic,
    server: reachableServer(view),
    begin: { nowMs: view.nowMs, offset: view.past.nextOffset() },
    isLow: !!throttle && hasData && canBeUsedUpByWrites(view, throttle),
    isTiny: !!throttle && canBeUsedUp(view, throttle),
    partitionCount: partitionTotal(view),
    knowledge,
    nodeIds: view.nodes().map(({ id }) => id),
    faults: [
      ...cordonRisks(view, targetIds),
      ...spaceRisks(view, arrivals, plan),
      ...brokerRisks(view, (id) => ids.has(id)),
      ...throttleRisks([slowest]),
    ],
  };
}

/** Whether a partition took writes with acks=all before the plan, and refuses them now that its move has begun. */
function hasBegunToRefuse(view: ClusterView, { target, wasBelowMinIsr }: PlannedMove): boolean {
  const partition = findPartition(view, target);
  return !!partition && !wasBelowMinIsr && partition.addingReplicas.length > 0 && isBelowMinIsr(view, partition);
}

/** Takes the limit from the brokers on which the tool has set this rate. */
function liftThrottle(turn: Turn, rate: number): void {
  for (const { id } of turn.nodes()) {
    for (const name of ['leader.replication.throttled.rate', 'follower.replication.throttled.rate']) {
      if (turn.configs('broker', String(id)).get(name) === String(rate))
        overwriteConfig(turn, 'broker', String(id), name, String(Number.MAX_SAFE_INTEGER));
    }
  }
}

/** Kafka refuses such a plan since 4.3.2. A copy cannot tell that release from 4.3.1, which ignores the cordon. */
function cordonRisks(view: ClusterView, targetIds: ReadonlySet<number>): readonly Phrase[] {
  const ids = view
    .nodes()
    .filter((node) => targetIds.has(node.id) && isCordoned(view, node))
    .map(({ id }) => id);
  if (ids.length === 0) return [];
  return [
    [
      'All log directories of broker {0} are cordoned. Since 4.3.2, Kafka refuses a plan that names it.',
      ids.join(', '),
    ],
  ];
}

function writeTargetOf(view: ClusterView, target: ZnodeReassignment): WriteTarget | undefined {
  const partition = findPartition(view, target);
  return partition && { ...partition, topic: view.topic(target.topic)! };
}

export function isWeakened(move: Move): boolean {
  const { losesRack, sharesRack, replicas, replicasBefore } = move;
  return move.isBelowMinIsr || losesRack || sharesRack || replicas.length < replicasBefore.length;
}

function wrongDirRisks(wrongLogDirs: readonly string[], knowledge: Knowledge | undefined): readonly Phrase[] {
  if (wrongLogDirs.length === 0) return [];
  const problem: Phrase = [
    'The reassignment starts. Only the log directory is wrong, so the tool fails for: {0}',
    wrongLogDirs.join(', '),
  ];
  if (!knowledge || knowledge.facts.logDirs === 'read') return [problem];
  return [
    ['{0}. {1}', problem, ['The imported cluster has its own directories, so the real broker may have this one.']],
  ];
}

/** The error message of kafka-reassign-partitions, in one line. */
function toolMessage(texts: ToolResult['texts']): string {
  // Before the message, the tool prints the old assignment and a line that ends with "during rollback". A stack trace
  // may follow the message. Stream 1 is standard output. Only a problem of the copy's file leaves it empty.
  const hasOutput = texts.some(({ stream }) => stream === 1);
  const printed = texts
    .filter(({ stream }) => stream === 1 || !hasOutput)
    .map(({ text }) => text)
    .join('')
    .split('during rollback\n')
    .at(-1)!;
  return printed
    .split(/\n(?:\w+\.)+\w+Exception/)[0]!
    .trim()
    .replaceAll(/\s+/g, ' ');
}

/** The error for a plan that kafka-reassign-partitions has not started. */
function refusalOf(
  { failure, message }: { readonly failure: JavaException | undefined; readonly message: string },
  file: string,
  plan: Uint8Array,
  { knowledge, nodeIds }: { readonly knowledge: Knowledge | undefined; readonly nodeIds: readonly number[] },
): CliRefusal {
  const timeout = findException(failure, 'TimeoutException');
  if (timeout)
    return new CliRefusal([
      'The plan was not tested, because a node does not answer (see kafka-lab status): {0}',
      `TimeoutException: ${timeout.message}`,
    ]);
  // If the first byte is not ASCII, the file probably begins with a byte order mark.
  const hint: Phrase = plan[0]! > 0x7f ? [' (save the file as UTF-8 without a byte order mark)'] : '';
  const refusal: Message = ['kafka-reassign-partitions refuses {0}{1}: {2}', file, hint, message];
  const unknownId =
    failure?.subject && 'unknownBrokerId' in failure.subject ? failure.subject.unknownBrokerId : undefined;
  const knowsAllBrokers = !knowledge || knowledge.facts.logDirs === 'read';
  if (knowsAllBrokers || unknownId === undefined || nodeIds.includes(unknownId)) return new CliRefusal(refusal);
  return new CliRefusal([
    '{0}. {1}',
    ['{0}. {1}', refusal, ['kafka-topics does not show a broker without replicas']],
    [
      'If broker {0} exists, import the cluster again with the output of {1}, or add a broker here: {2}',
      unknownId,
      'kafka-log-dirs --describe',
      'kafka-lab broker add',
    ],
  ]);
}

/**
 * The address of a broker that has current metadata, and that the tool can reach from this computer ('here'). If there
 * is none, it returns the cluster's usual bootstrap server.
 */
function reachableServer(view: ClusterView): string {
  const reachability = new Reachability(view);
  const broker = reachability.brokers.find(
    (each) => !hasStaleMetadata(view, each.id) && !reachability.whyUnreachable('here', each),
  );
  return broker ? addressText(new Addresses(view).bootstrapAddress('here', broker)) : bootstrapServer(view);
}

interface PlannedMove {
  readonly target: ZnodeReassignment;
  readonly before: Partition;
  readonly wasBelowMinIsr: boolean;
  readonly bytes: number;
}

function tinyThrottleRisks(view: ClusterView, moves: readonly Move[], rate: number): readonly Phrase[] {
  const leaders = new Set(
    moves.filter(({ isComplete, bytes }) => !isComplete && bytes > 0).map(({ leader }) => leader),
  );
  const leader = [...leaders].find((broker) => isUsedUp(view, { side: 'leader', broker, rate }));
  if (leader === undefined) return [];
  return [
    [
      'At {0} bytes per second, broker {1} sends no records, because its empty answers to followers use up that rate.',
      rate,
      leader,
    ],
  ];
}

function newFollowers({ target, before }: PlannedMove): readonly Follower[] {
  return target.replicas.filter((id) => !before.replicas.includes(id)).map((broker) => ({ partition: before, broker }));
}

/** The bytes that decide how long a broker needs. It sends and receives at the same time, with separate quotas. */
function loadOf({ sentBytes, receivedBytes }: Traffic): number {
  return Math.max(sentBytes, receivedBytes);
}

/** Computes the bytes that each move and each broker must copy, and the time for that, before the plan is executed. */
function planTraffic(view: StoredCluster, targets: readonly ZnodeReassignment[], rate: number | null) {
  // Nobody has read how fast the brokers of a real cluster copy.
  const copyRate = knowledgeOf(view) ? undefined : copyRateOf(view);
  const throttled: ThrottledReplica[] = [];
  const arrivals: Arrival[] = [];
  const traffic = new Map<number, Traffic>();
  const serving = servingBrokerIds(view);
  const trafficOf = (broker: number) =>
    traffic.get(broker) ?? traffic.set(broker, { broker, sentBytes: 0, receivedBytes: 0 }).get(broker)!;
  const addTraffic = (partition: Partition, brokerIds: readonly number[]) => {
    let sum = 0;
    for (const id of brokerIds) {
      if (!serving.has(id) || partition.isr.includes(id)) continue;
      const bytes = missingBytes(view, partition, id);
      arrivals.push({ partition, broker: id, bytes });
      if (bytes === 0) continue;
      trafficOf(partition.leader).sentBytes += bytes;
      trafficOf(id).receivedBytes += bytes;
      sum += bytes;
      const quotas: Quota[] = copyRate ? [{ side: 'machine', broker: id, rate: copyRate }] : [];
      if (rate) quotas.push({ side: 'follower', broker: id, rate }, { side: 'leader', broker: partition.leader, rate });
      if (quotas.length > 0) throttled.push({ partition, follower: id, quotas, missingBytes: bytes });
    }
    return sum;
  };
  const plannedMoves = targets.flatMap((target): PlannedMove[] => {
    const before = findPartition(view, target);
    if (!before) return [];
    return [
      { target, before, wasBelowMinIsr: isBelowMinIsr(view, before), bytes: addTraffic(before, target.replicas) },
    ];
  });
  const planned = new Set(targets.map(partitionText));
  for (const running of [...view.reassigningPartitions()].flat())
    if (!planned.has(partitionText(running))) addTraffic(running, running.addingReplicas);
  const copyMs = copyDurationMs(view, throttled);
  const isLimitedByMachine = copyRate !== undefined && copyRate <= (rate || copyRate) && copyMs >= 1000;
  return {
    plannedMoves,
    arrivals,
    pace: isLimitedByMachine ? { copyMs, copyRate } : { copyMs: rate ? copyMs : null },
    late: lateFollowers(view, plannedMoves, throttled),
    brokers: [...traffic.values()].sort((one, other) => loadOf(other) - loadOf(one) || one.broker - other.broker),
  };
}

/** The replicas that cannot begin to copy now, such as those on a broker that is catching up. */
function lateFollowers(view: StoredCluster, moves: readonly PlannedMove[], throttled: readonly ThrottledReplica[]) {
  const reasons = new Map<number, Phrase>();
  const followers = moves
    .flatMap(({ target, before }) =>
      target.replicas
        .filter((id) => !before.isr.includes(id))
        .map((broker): Follower => ({ partition: before, broker })),
    )
    .filter(({ partition, broker }) => {
      const obstacle = replicaObstacle(view, partition, broker);
      if (obstacle && obstacle.kind !== 'throttle') reasons.set(broker, obstacle.text);
      return obstacle && obstacle.kind !== 'throttle';
    });
  const reason = joinPhrases([...reasons.values()].slice(0, 3));
  const copyMs = copyDurationMs(
    view,
    throttled.filter(({ follower }) => reasons.has(follower)),
  );
  return reason === undefined ? undefined : { followers, reason, copyMs };
}

function moveOf(view: ClusterView, { target, before, bytes }: PlannedMove, sharesRack: RackTest): Move {
  const { replicas, leader, isr, addingReplicas } = findPartition(view, target) ?? before;
  const isComplete = replicas.join() === target.replicas.join() && addingReplicas.length === 0;
  const replicasBefore = before.replicas.filter((id) => !before.addingReplicas.includes(id));
  const neededBrokers = leader === noLeader ? replicasBefore : target.replicas.filter((id) => !isr.includes(id));
  // A broker without a known rack counts as a separate rack.
  const racks = (ids: readonly number[]) => new Set(ids.map((id) => view.node(id)?.rack ?? id)).size;
  const losesRack = racks(target.replicas) < Math.min(racks(replicasBefore), target.replicas.length);
  return {
    ...target,
    replicasBefore,
    leaderBefore: before.leader,
    leader,
    bytes,
    isComplete,
    waitsFor: isComplete ? [] : neededBrokers,
    // The first replica is the preferred leader, so it leads after the next preferred election.
    isBelowMinIsr: [leader, target.replicas[0]].some(
      (id) => target.replicas.length < minInsyncReplicas(view, target.topic, id),
    ),
    losesRack,
    ...(!losesRack && sharesRack(target.replicas) && !sharesRack(replicasBefore) && { sharesRack: true }),
  };
}
