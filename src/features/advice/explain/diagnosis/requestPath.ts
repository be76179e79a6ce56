import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { nextExpiryMs } from '../../../../sim/cluster/nodes';
import { effectiveMinIsr, hasActiveLeader } from '../../../../sim/log/replication';
import { noLeader, type Partition, targetReplicas } from '../../../../sim/model/cluster';
import { controllerProfile } from '../../../../sim/model/controllerProfile';
import { allowedLagMs, uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { hasStaleMetadata, isStillStarting, knowsEpoch, roundTripMs } from '../../../../sim/model/linkedNodes';
import { isCutBy } from '../../../../sim/model/links';
import {
  isBroker,
  isController,
  isHeartbeating,
  registeredBrokerIds,
  servingBrokerIds,
} from '../../../../sim/model/liveness';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { Reachability } from '../../../../sim/story/reachability';
import { clientPlace } from '../../../../storage/sessions/clientPlace';
import { hasEmptiedDisk } from '../../../common/command/cluster/replicaState';
import { lostMajority } from '../../../common/findings/effects';
import { storesState } from '../../../common/findings/internalTopics';
import { confirmsWrites, hangingFollowers } from '../../../common/obstacles/blockedWrites';
import { missedDecisions, nodeName, sessionObstacle } from '../../../common/obstacles/nodeObstacles';
import type { ObstacleKind } from '../../../common/obstacles/obstacle';
import { absenceOf, replicaObstacle, throttleObstacle } from '../../../common/obstacles/replicaObstacles';
import { unreachableBroker } from '../../../views/description/reach';
import { slowBrokerNotes } from '../cluster/broker';
import { leaderCandidates } from '../partition/nextLeader';
import { downVoters } from '../repairs/repairs';
import { copiedOutsideIsr } from './causes';
import { failedStartCause } from './causeWordings';
import type { Suspect } from './suspects';
import type { Symptom } from './symptoms';

// With several troubles there is no single cause. So this follows the failing request, and notes all that it meets.

/** What a request meets, besides a faulty condition or an `Obstacle`. */
type RuleKind =
  | ('small-isr' | 'hanging-followers' | 'live-session' | 'removed-replica' | 'only-replica' | 'empty-disk')
  | ('crash-leaves-elr' | 'outside-isr' | 'imported-outside-isr')
  | (typeof controllerKinds)[number];

const controllerKinds = ['no-majority', 'no-zookeeper', 'unknown-controller', 'no-active-controller'] as const;

/** One thing that stands in the way. */
export interface Clause {
  readonly kind: Suspect['kind'] | ObstacleKind | RuleKind;
  readonly text: Phrase;
  /** The name of a node of which the clause says only that it does not run. */
  readonly downNode?: Phrase;
}

/** What stands in the way of a symptom's request, in the order in which the request meets it. */
export interface Obstacles {
  readonly clauses: readonly Clause[];
  /** Those that are faulty conditions. The others are Kafka's rules, or need only time. */
  readonly causes: readonly Suspect[];
  /** A follower that an imported cluster keeps out of the ISR may be catching up in the real one. */
  readonly hasUnknownCause: boolean;
}

/** @param suspects those of `suspectsFor`. The result has the same objects */
export function obstaclesOf(view: StoredCluster, symptom: Symptom, suspects: readonly Suspect[]): Obstacles {
  const path = new RequestPath(view, suspects);
  path.follow(symptom);
  const clauses = [...path.clauses.values()];
  // The headline has said that no controller is active.
  const repeats = ({ kind }: Clause): boolean =>
    symptom.kind === 'no-controller' && clauses.length > 1 && kind === 'no-active-controller';
  const { causes, hasUnknownCause } = path;
  return { clauses: clauses.filter((clause) => !repeats(clause)), causes: [...causes], hasUnknownCause };
}

/** Whether it says that no controller can decide. */
export const isAboutController = ({ kind }: Clause): boolean => controllerKinds.some((each) => each === kind);

/** Why no unclean election has given the partition a leader. */
function uncleanRule(view: StoredCluster, { topic, leader }: Partition): Phrase {
  if (!uncleanElectionEnabled(view, topic)) return ['unclean elections are off'];
  const awaitsCheck = leader === noLeader && controllerProfile(view).uncleanElection === 'on-interval';
  return [
    awaitsCheck ? 'the periodic check for unclean elections is not due yet' : 'only an unclean election is possible',
  ];
}

const processKinds: readonly Suspect['kind'][] = ['changed-id', 'not-running', 'frozen', 'failed-dir', 'full-disk'];

class RequestPath {
  /** By their condition, or by their kind and node, so that an obstacle on two parts of the path is named once. */
  readonly clauses = new Map<Suspect | string, Clause>();
  readonly causes = new Set<Suspect>();
  hasUnknownCause = false;

  constructor(
    private readonly view: StoredCluster,
    private readonly suspects: readonly Suspect[],
  ) {}

  follow({ kind, partition, broker, from, hasReachedLeader }: Symptom): void {
    const brokerIds = this.view.nodes().flatMap((node) => (isBroker(node) ? node.id : []));
    if (partition && kind === 'deletion') this.deletion(partition);
    else if (partition && !hasActiveLeader(this.view, partition)) this.election(partition);
    else if (partition && kind === 'no-writes') this.write(partition, hasReachedLeader === true);
    else if (partition) this.replication(partition, kind === 'waiting-move');
    else if (kind === 'no-controller' || (kind === 'no-broker' && downVoters(this.view).length > 0)) this.controller();
    else if (kind === 'absent-node') this.membership(broker!);
    else if (kind === 'unreachable') {
      this.connection(from ?? 'clients', broker!);
      if (!this.process(broker!) && isStillStarting(this.view, this.view.node(broker!)!)) this.membership(broker!);
    } else if (kind === 'no-internal-topic' || kind === 'few-brokers') {
      this.meet(({ kind }) => kind === 'few-brokers' || kind === 'few-replicas');
      const registered = registeredBrokerIds(this.view);
      // Enough brokers would not help a setting that does not fit.
      if (this.causes.size === 0) for (const id of brokerIds) if (!registered.has(id)) this.membership(id);
    }
  }

  private deletion({ topic }: Partition): void {
    const partitions = this.view.partitions(this.view.topic(topic)!);
    this.controller();
    for (const id of new Set(partitions.flatMap(({ replicas }) => replicas))) this.membership(id);
  }

  private write(partition: Partition, hasReachedLeader: boolean): void {
    const { view } = this;
    const { leader, isr, replicas, topic } = partition;
    if (!hasReachedLeader) this.connection('clients', leader);
    this.meet(({ kind }) => kind === 'size-limit');
    if ((isInternalTopic(topic) ? storesState : confirmsWrites)(view, partition)) return;
    const minIsr = effectiveMinIsr(view, partition);
    if (this.meet(({ kind }) => kind === 'few-replicas')) return;
    if (isIsrTooSmall(isr, minIsr)) {
      this.note('small-isr', [
        'the ISR has {0}, but min.insync.replicas requires {1}',
        countPhrase(isr.length, 'broker'),
        minIsr,
      ]);
      for (const id of replicas) if (!isr.includes(id)) this.follower(partition, id);
    } else {
      const hanging = hangingFollowers(view, partition);
      this.note('hanging-followers', ['the leader waits for {0} in its ISR', brokersPhrase(hanging)]);
      for (const id of hanging) this.fetch(partition, id);
    }
    this.isrChange(leader);
  }

  /** @param isMove only the replicas that a reassignment waits for count */
  private replication(partition: Partition, isMove: boolean): void {
    const { isr, replicas, addingReplicas, leader } = partition;
    const awaited = isMove ? targetReplicas(partition) : replicas.filter((id) => !addingReplicas.includes(id));
    const behind = awaited.filter((id) => !isr.includes(id));
    for (const id of behind) this.follower(partition, id);
    this.isrChange(leader);
    if (isMove && behind.length === 0 && this.view.controller.isAvailable(this.view))
      this.meet(({ kind }) => kind === 'forgotten-move');
  }

  /** The way from a leader that does not answer, or from none, to the next one. */
  private election(partition: Partition): void {
    const { view } = this;
    const { leader, replicas, isr, elr } = partition;
    const leaderNode = view.node(leader);
    if (leaderNode) {
      this.connection('clients', leader);
      this.membership(leader, /* needsController */ false);
      if (nextExpiryMs(view, leaderNode) !== null)
        this.note('live-session', ['the session of broker {0} has not expired yet', leader]);
    }
    const candidates = leaderCandidates(partition).filter((id) => id !== leader);
    const isReady = (id: number) => !absenceOf(view, partition, id) && !sessionObstacle(view, view.node(id)!);
    // A broker that keeps its session is not replaced, so no other replica is on the way.
    const isReplaced = !leaderNode || !isHeartbeating(leaderNode) || view.isOffline(partition, leader);
    const lacksSuccessor = isReplaced && !candidates.some((id) => replicas.includes(id) && isReady(id));
    const awaited = leader === noLeader && candidates.length === 0 ? replicas : candidates;
    for (const id of lacksSuccessor ? awaited : []) {
      this.membership(id, /* needsController */ false);
      const node = view.node(id);
      if (node && hasEmptiedDisk(view, partition, node))
        this.note('empty-disk', ['the disk of broker {0} is empty', id], id);
    }
    this.controller();
    const removed = isr.filter((id) => !replicas.includes(id));
    if (removed.length > 0)
      this.note('removed-replica', [
        'a cancelled reassignment has removed the replica of {0} from the list',
        brokersPhrase(removed),
      ]);
    if (!lacksSuccessor || removed.length > 0) return;
    if (replicas.length === 1) this.note('only-replica', ['there is no other replica that could take over']);
    const stopped = elr.filter((id) => view.node(id)?.process === 'stopped');
    const killed = [...isr, ...elr].filter((id) => view.node(id)?.process === 'killed');
    if (stopped.length > 0 && killed.length > 0) {
      const sentence = 'after a crash, {0} must leave the ELR, so a clean election waits for {1}';
      this.note('crash-leaves-elr', [sentence, brokersPhrase(killed), brokersPhrase(stopped)]);
    }
    const behind = replicas.filter((id) => id !== leader && !awaited.includes(id) && servingBrokerIds(view).has(id));
    if (behind.length === 0) {
      // Without a listed leader, the clauses above have named the replicas that the election waits for.
      if (replicas.length > 1 && awaited.length === 0)
        this.note('only-replica', ['no other replica is in sync, so none can take over']);
      return;
    }
    const rule = uncleanRule(view, partition);
    const sentence =
      behind.length > 1 ? '{0} run, but are not in sync, and {1}' : '{0} runs, but is not in sync, and {1}';
    this.note('outside-isr', [sentence, brokersPhrase(behind), rule]);
  }

  /** What keeps a replica out of the ISR. */
  private follower(partition: Partition, id: number): void {
    const { view } = this;
    const isBlocked = [this.fetch(partition, id), this.session(id)].includes(true);
    if (view.node(id)?.process !== 'running') return;
    if (throttleObstacle(view, partition, id)) this.meet(({ kind }) => kind === 'throttle');
    const obstacle = replicaObstacle(view, partition, id);
    if (obstacle?.kind === 'catching-up' || (obstacle?.kind === 'joining' && !isBlocked))
      this.note(obstacle.kind, obstacle.text, id);
    const copied = !isBlocked && !obstacle && copiedOutsideIsr(view, partition, id);
    if (!copied) return;
    this.note('imported-outside-isr', copied, id);
    this.hasUnknownCause = true;
  }

  /** Whether something keeps a follower from fetching. */
  private fetch(partition: Partition, id: number): boolean {
    const { view } = this;
    const isAbsent = absenceOf(view, partition, id) !== undefined && this.process(id);
    const isSlow = this.meet(({ kind, nodes }) => kind === 'slow-follower' && nodes[0] === id);
    const isCutOff = view.node(id) !== undefined && this.connection(id, partition.leader);
    const isUninformed = !isAbsent && !knowsEpoch(view, partition, id) && this.session(id);
    return isAbsent || isSlow || isCutOff || isUninformed;
  }

  /** A leader changes its ISR through the controller, or with ZooKeeper through the znode. */
  private isrChange(leader: number): void {
    this.session(leader);
    this.controller();
  }

  /** What keeps a node from taking part in the cluster. */
  private membership(id: number, needsController = true): void {
    const isBlocked = [this.process(id), this.session(id)].includes(true);
    const node = this.view.node(id);
    const obstacle = node?.process === 'running' ? sessionObstacle(this.view, node) : undefined;
    if (obstacle?.kind === 'joining' && !isBlocked) this.note(obstacle.kind, obstacle.text, id);
    if (obstacle && needsController) this.controller();
  }

  private process(id: number): boolean {
    const isMissing = this.meet(({ kind, nodes }) => kind === 'missing-broker' && nodes.includes(id));
    const runs = this.view.node(id)?.process === 'running';
    // A full disk stops a broker only at its next write.
    const isMet = ({ kind, nodes }: Suspect) =>
      processKinds.includes(kind) && nodes[0] === id && !(kind === 'full-disk' && runs && !this.hasOfflineDir(id));
    return isMissing || this.meet(isMet);
  }

  private hasOfflineDir(id: number): boolean {
    return this.view.failedDirs(id).size > 0;
  }

  /** The links of a node's heartbeats and of the controller's decisions. */
  private session(id: number): boolean {
    const { view } = this;
    const node = view.node(id);
    if (!node) return false;
    const active = view.node(view.activeController().id);
    const { brokersUseKraft } = view.controller.quorum;
    const isCut = this.meet(
      ({ link }) =>
        link?.kind === 'cut' &&
        ((!brokersUseKraft && isCutBy(link, node, 'zookeeper')) ||
          (active !== undefined && (isCutBy(link, node, active) || isCutBy(link, active, node)))),
    );
    const isMisled = !brokersUseKraft && active !== undefined && active !== node && this.address(active.id, id);
    if (hasStaleMetadata(view, id) && node.process === 'running' && (isCut || isMisled))
      this.note('missed-decisions', missedDecisions(id).text, id);
    return isCut || isMisled;
  }

  private controller(): void {
    const { view } = this;
    if (view.controller.isAvailable(view)) return;
    const isWithoutZooKeeper = this.meet(({ kind }) => kind === 'zookeeper-down' || kind === 'zookeeper-emptied');
    const { brokersUseKraft } = view.controller.quorum;
    if (!brokersUseKraft && !isWithoutZooKeeper) {
      // Any broker with a session can be the controller.
      const running = view.nodes().filter((node) => isBroker(node) && node.process === 'running');
      const last = view.node(view.activeController().id);
      if (last) this.process(last.id);
      else if (running.length === 0 && this.causes.size === 0) for (const { id } of view.nodes()) this.process(id);
      for (const node of last ? [last] : running)
        this.meet(({ link }) => link?.kind === 'cut' && isCutBy(link, node, 'zookeeper'));
    }
    const voters = brokersUseKraft ? view.nodes().filter(isController) : [];
    for (const { id } of downVoters(view)) this.process(id);
    this.meet(({ kind }) => kind === 'no-voter-list');
    this.meet(
      ({ link }) => link?.kind === 'cut' && voters.some((one) => voters.some((other) => isCutBy(link, one, other))),
    );
    if (lostMajority(view).length > 0)
      this.note('no-majority', ['the quorum has no majority, so no leader or ISR can change']);
    else if (isWithoutZooKeeper) this.note('no-zookeeper', ['without ZooKeeper, no leader or ISR can change']);
    else if (knowledgeOf(view) && knowledgeOf(view)!.facts.activeController !== 'read')
      this.note('unknown-controller', [
        'the imported cluster has no active controller. It is unknown whether the real one has',
      ]);
    else this.note('no-active-controller', ['no controller is active, so no leader or ISR can change']);
  }

  /** The link to a broker, and the address that it advertises. */
  private connection(from: number | 'clients', to: number): boolean {
    const { view } = this;
    const [origin, target] = [from === 'clients' ? from : view.node(from)!, view.node(to)!];
    const isTooSlow =
      from === 'clients'
        ? slowBrokerNotes(view, [target]).length > 0
        : 2 * roundTripMs(view, from, to) > allowedLagMs(view, to);
    const isOnLink = ({ link }: Suspect): boolean =>
      link !== undefined &&
      (link.kind === 'cut' || isTooSlow) &&
      isCutBy({ isOutgoing: false, ...link, kind: 'cut' }, origin, target);
    return [this.meet(isOnLink), this.address(from, to)].includes(true);
  }

  private address(from: number | 'clients', to: number): boolean {
    const { view } = this;
    const origin = from === 'clients' ? clientPlace() : view.node(from)!;
    const isWrong = new Reachability(view).wrongAddress(origin, view.node(to)!) !== undefined;
    if (!isWrong || (from === 'clients' && unreachableBroker(view, to).length === 0)) return false;
    return this.meet(({ kind, nodes }) => kind === 'wrong-address' && nodes[0] === to);
  }

  /** Whether there is such a condition. */
  private meet(isMet: (suspect: Suspect) => boolean): boolean {
    const met = this.suspects.filter(isMet);
    for (const suspect of met) {
      this.causes.add(suspect);
      const { kind, text, nodes } = suspect;
      const isOnlyDown = kind === 'not-running' && !failedStartCause(this.view, suspect);
      this.clauses.set(suspect, { kind, text, ...(isOnlyDown && { downNode: nodeName(this.view, nodes[0]!) }) });
    }
    return met.length > 0;
  }

  private note(kind: Clause['kind'], text: Phrase, nodeId?: number): void {
    this.clauses.set(`${kind} ${nodeId}`, { kind, text });
  }
}
