import type { ProfileId } from '../../src/base/profiles/profile';
import { setCatchUpTime } from '../../src/sim/cluster/catchUp';
import { cutLink, delayLink, repairLink } from '../../src/sim/cluster/linkChanges';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../src/sim/cluster/nodes';
import { runFetchStep } from '../../src/sim/log/stepwiseFetches';
import type { ClusterNode } from '../../src/sim/model/cluster';
import type { FaultKind } from '../../src/sim/model/faults';
import type { ClusterView, Turn } from '../../src/sim/model/turn';
import { TestCluster } from '../sim/cluster/testCluster';
import { type Clients, findLeader, IdempotentProducer, topic, write } from './promisesClients';
import { ElectionWatch } from './promisesElections';
import { checkCommittedOffset, Member, OffsetKeeper } from './promisesGroups';
import { Promises } from './promisesModel';
import { ask, ClientNetwork, type Work } from './promisesNetwork';
import { listOffset, Reader } from './promisesReaders';
import { brokers, type NodeAction, partitions, type Step, transactionalIds } from './promisesSteps';
import { Transactions } from './promisesTransactions';

const isolations = ['read_uncommitted', 'read_committed'] as const;

/** After this time, the session of a killed broker has expired in every release with default configurations. */
const sessionsEndMs = 20_000;

const nodeActions = { stop: stopNode, kill: killNode, start: startNode, pause: pauseNode, resume: resumeNode };

/**
 * A cluster of three brokers, with clients that check Kafka's promises. A promise is a guarantee of Kafka's
 * documentation, not a JavaScript Promise. `promises.broken` collects a sentence for each violation.
 *
 * Each client is a generator (`Work`) that `network` runs. `network.runUntilAllWait()` runs all clients until each
 * of them waits. `network.advance(ms)` also moves the cluster's clock. `network.working` counts the unfinished clients.
 */
export class PromisedWorld {
  private readonly lab: TestCluster;
  private readonly clients: Clients;
  private readonly network: ClientNetwork;
  readonly promises = new Promises(() => this.elections.checkNewElections());
  private readonly producers: readonly IdempotentProducer[];
  /** Commits increasing offsets for the group 'kept', which has no members. */
  private readonly keeper: OffsetKeeper;
  private readonly transactions: Transactions;
  private readonly readers: readonly Reader[];
  private readonly members = new Map<string, Member>();
  /** Finds unclean elections in the history. Such an election ends the promises about a partition's records. */
  private readonly elections: ElectionWatch;

  constructor(profile: ProfileId) {
    this.lab = new TestCluster(profile, 3, 1n, {
      'offsets.topic.num.partitions': '2',
      'transaction.state.log.num.partitions': '2',
      'group.initial.rebalance.delay.ms': '0',
    });
    this.lab.create(
      topic,
      ...partitions.map((at) => brokers.map((_, index) => brokers[(index + at) % brokers.length]!)),
    );
    this.network = new ClientNetwork(this.lab.session);
    this.clients = { network: this.network, promises: this.promises, brokers };
    const { skipsMarkersOfLeaderlessPartitions } = this.lab.session.view.profile;
    this.elections = new ElectionWatch(this.lab.session, this.promises, skipsMarkersOfLeaderlessPartitions);
    const { clients } = this;
    this.producers = partitions.map((partition) => new IdempotentProducer(clients, partition));
    this.keeper = new OffsetKeeper(clients, 'kept');
    const leaderAddsPartitionToTransaction = profile === '4.3-kraft';
    this.transactions = new Transactions(clients, leaderAddsPartitionToTransaction);
    this.readers = partitions.flatMap((partition) =>
      isolations.map((isolation) => new Reader(clients, partition, isolation)),
    );
  }

  /** Starts the clients that exist from the beginning. */
  begin(): void {
    for (const id of transactionalIds)
      this.network.start(this.transactions.run({ id, partitions, commitsOffset: true, pauseMs: 0, end: 'commit' }));
    this.network.start(this.keeper.commit());
    this.network.advance(1000);
  }

  /** Runs one step, and the clients' immediate reactions. */
  take(step: Step): void {
    this.act(step);
    this.network.runUntilAllWait();
  }

  /** Ends all faults, and lets the clients finish. */
  heal(): void {
    for (const id of brokers) {
      this.node('resume', id);
      this.node('start', id);
    }
    this.clearFaults();
    // ZooKeeper refuses a broker that restarts within its old session.
    for (let round = 0; round < 4; round++) {
      this.network.advance(20_000);
      for (const id of brokers) this.node('start', id);
    }
    for (const member of this.members.values()) member.leave();
    this.network.advance(200_000);
    if (this.network.working > 0) this.promises.broken.push(`${this.network.working} clients never finish`);
  }

  /** Reads everything again, and compares it with the promises. */
  check(): readonly string[] {
    const last = partitions.map((partition) =>
      isolations.map((isolation) => new Reader(this.clients, partition, isolation)),
    );
    for (const reader of [...this.readers, ...last.flat()]) this.network.start(reader.readToEnd());
    const transactionalGroups = transactionalIds.map((id) => Transactions.groupOf(id));
    for (const group of ['kept', ...transactionalGroups.filter((each) => !this.elections.mayLackMarkers(each))])
      this.network.start(checkCommittedOffset(this.clients, group));
    this.network.advance(30_000);
    if (this.network.working > 0) this.promises.broken.push(`${this.network.working} consumers never reach the end`);
    for (const partition of partitions) {
      const [uncommitted, committed] = last[partition]!;
      this.promises.checkLog(partition, uncommitted!.records, committed!.records);
      this.checkLedger(partition, uncommitted!);
    }
    return this.promises.broken;
  }

  remove(): void {
    this.lab.remove();
  }

  private act(step: Step): void {
    const { clients, network } = this;
    switch (step.kind) {
      case 'write':
        return network.start(withoutResult(write(clients, step.partition, step.acks)));
      case 'writeOnce': // A write of an idempotent producer.
        return this.producers[step.partition]!.send();
      case 'transaction':
        return network.start(this.transactions.run(step));
      case 'commit':
        return network.start(this.keeper.commit());
      case 'look':
        return this.startReading(step.partition);
      case 'member':
        return this.addOrRemoveMember(step.name);
      case 'deleteRecords':
        return network.start(this.deleteRecords(step.partition));
      case 'elect':
        return network.start(this.elect(step.type, step.partition));
      case 'node':
        return this.node(step.does, step.id);
      case 'slow':
        for (const id of step.ids) this.fault('slow-follower', String(id), true);
        return undefined;
      case 'cut':
        return this.cut(step.id, step.from, step.isOutgoing);
      case 'delay':
        return this.change((turn) => delayLink(turn, step));
      case 'failover':
        return this.failOver(step.id, step.fetches);
      case 'quick': // The opposite of 'slow'. It also ends the other faults of links and fetches.
        return this.clearFaults();
      case 'stepwise':
        return this.fault('stepwise', '', step.isOn);
      case 'catchUp':
        return this.change((turn) => setCatchUpTime(turn, step.ms));
      case 'fetch':
        return this.fetch(step.times);
      case 'advance':
        return network.advance(step.ms);
    }
  }

  /** Starts to read a partition with both isolation levels, and to read the committed offset of the group 'kept'. */
  private startReading(partition: number): void {
    for (const isolation of [0, 1]) this.network.start(this.readers[partition * 2 + isolation]!.readToEnd());
    this.network.start(checkCommittedOffset(this.clients, 'kept'));
  }

  /** The followers fetch this many times, one after the other. */
  private fetch(times: number): void {
    for (let time = 0; time < times; time++) this.change((turn) => runFetchStep(turn));
  }

  /**
   * Kills a broker, lets consumers read from the new leaders, and then restarts the broker.
   * @param fetches if it is not negative, this happens before the kill: producers write, followers fetch this many
   * times, and consumers read
   */
  private failOver(id: number, fetches: number): void {
    if (fetches >= 0) {
      for (const producer of this.producers) producer.send();
      this.network.runUntilAllWait();
      this.fetch(fetches);
      for (const partition of partitions) this.startReading(partition);
      this.network.runUntilAllWait();
    }
    this.node('kill', id);
    const led = (view: ClusterView) => [...view.partitionsOnBroker(id, 'leader')].flat();
    this.network.advance(sessionsEndMs, (view) => led(view).length === 0);
    for (const partition of partitions) this.startReading(partition);
    this.network.advance(2000);
    this.node('start', id);
    this.network.advance(2000);
  }

  private change(act: (turn: Turn) => unknown): void {
    this.lab.session.change({ kind: 'command', words: ['test'] }, (turn) => void act(turn));
  }

  private node(does: NodeAction, id: number): void {
    this.change((turn) => nodeActions[does](turn, turn.node(id) as ClusterNode));
    this.network.runUntilAllWait();
  }

  private fault(kind: FaultKind, target: string, isOn: boolean): void {
    this.change((turn) => {
      if ((turn.faultSinceMs(kind, target) !== undefined) !== isOn)
        turn.emit({ type: 'FaultRecord', kind, target, sinceMs: isOn ? turn.nowMs : null });
    });
  }

  private clearFaults(): void {
    for (const id of brokers) this.fault('slow-follower', String(id), false);
    this.fault('stepwise', '', false);
    this.change((turn) => setCatchUpTime(turn, 0));
    for (const { kind, target } of this.lab.session.read((view) => view.faults()))
      if (kind === 'delay') this.fault(kind, target, false);
    this.change((turn) => {
      for (const cut of turn.cuts()) repairLink(turn, cut);
    });
  }

  /**
   * Cuts the link between `node` and `from`.
   * @param from the other side. 'session' means the side that holds the node's session: the controllers or ZooKeeper
   */
  private cut(node: number, from: number | 'session' | 'clients' | 'all', isOutgoing: boolean): void {
    this.change((turn) => {
      const sessionHolder = turn.controller.quorum.brokersUseKraft ? 'controllers' : 'zookeeper';
      const other = from === 'session' ? sessionHolder : from;
      if (other !== node && turn.node(node)) cutLink(turn, { kind: 'cut', node, other, isOutgoing });
    });
  }

  private addOrRemoveMember(name: string): void {
    const there = this.members.get(name);
    if (there) {
      there.leave();
      this.members.delete(name);
      return;
    }
    const member = new Member(this.clients, 'joined');
    this.members.set(name, member);
    this.network.start(member.runUntilLeaving());
  }

  private *deleteRecords(partition: number): Work {
    const offset = (yield* listOffset(this.clients, partition, 'read_uncommitted', 'latest')) - 1;
    if (offset <= 0) return;
    this.promises.askDeletion(partition, offset);
    const leader = yield* findLeader(this.clients, partition);
    const topics = [{ name: topic, partitions: [{ partitionIndex: partition, offset }] }];
    yield* ask(leader, 'DeleteRecords', { topics, timeoutMs: 30_000 });
  }

  private *elect(electionType: 'preferred' | 'unclean', partition: number): Work {
    const node = this.lab.session.read((view) => brokers.find((id) => view.node(id)?.process === 'running'));
    const topicPartitions = [{ topic, partitions: [partition] }];
    if (node !== undefined) yield* ask(node, 'ElectLeaders', { electionType, topicPartitions, timeoutMs: 30_000 });
  }

  /**
   * Checks that the ledger lists exactly those records as lost that were acknowledged and are missing now. If a client
   * asked to delete records, the ledger may list fewer, because deleted records are missing too.
   */
  private checkLedger(partition: number, log: Reader): void {
    const valuesWith = (wanted: string) =>
      this.lab.session.read((view) =>
        [...view.ledger.fates(view.topic(topic)!)]
          .filter(({ fate, partition: { partition: at } }) => fate === wanted && at === partition)
          .map(({ record }) => Buffer.from(record.value ?? []).toString()),
      );
    // The ledger has a row for each attempt of a retried write. An earlier attempt can outlive the acknowledged one.
    const kept = new Set([...valuesWith('committed'), ...valuesWith('aborted')]);
    const lost = valuesWith('lost').filter((value) => !kept.has(value));
    // Any deletion includes the records before offset 1.
    const hasDeletion = this.promises.mayBeDeleted(partition, 1);
    const missing = this.promises.missing(partition, log.records);
    const wrong = hasDeletion ? lost.filter((value) => !missing.includes(value)) : lost;
    if (hasDeletion ? wrong.length > 0 : lost.toSorted().join() !== missing.toSorted().join())
      this.promises.broken.push(`partition ${partition}: the ledger says that ${lost} are lost, but ${missing} are`);
  }
}

function* withoutResult(work: Work<unknown>): Work {
  yield* work;
}
