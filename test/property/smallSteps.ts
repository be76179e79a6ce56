import { expect } from 'vitest';
import { parseFault } from '../../src/sim/model/faults';
import { isStillStarting } from '../../src/sim/model/linkedNodes';
import { hasProcess, isBroker, isConsideredAlive, isController } from '../../src/sim/model/liveness';
import { endFault } from '../../src/sim/operations/repairs';
import { containsRecord, epochAt } from '../../src/sim/rules/lineage';
import { dueEvents } from '../../src/sim/timers/dueEvents';
import type { SeededRandom } from '../../src/storage/sessions/seededRandom';
import { mayFail } from '../uncheckedFailures';
import type { Console } from './console';

// Small steps on the whole simulator, for the partition orders-0. They know nothing of the search of `tolerance`: they
// wait for any time, start a broker at any moment, cut any links in either direction, and repair single links.

/** What both the simulator and the search's model show of a broker. */
export interface Sight {
  /** Such as "replica voter running session leader isr". */
  readonly roles: string;
  readonly lacksRecord: boolean;
}

/** The text of `Sight.roles`. A broker that is no voter does nothing before it has registered. */
export function rolesText({ process, ...flags }): string {
  const shown = { killed: 'down', stopped: 'down', starting: flags.voter ? 'starting' : 'down' }[process] ?? process;
  return [shown, ...Object.keys(flags).filter((name) => flags[name])].join(' ');
}

/** Where a walk is. */
export interface Position {
  readonly lines: readonly string[];
  readonly failureCount: number;
  readonly acknowledged?: { readonly epoch: number; readonly offset: number };
}

const cause = { kind: 'command', words: ['test'] } as const;
const waitsInSeconds = [1, 3, 7, 13, 50, 50];

export class SmallSteps {
  position: Position = { lines: [], failureCount: 0 };

  constructor(
    private readonly console: Console,
    private readonly random: SeededRandom,
    private readonly question: { readonly kind: string; readonly acks: string; readonly goal?: string },
  ) {}

  private oneOf<T>(items: readonly T[]): T {
    return items[this.random.nextInt(items.length)]!;
  }

  private note(line: string): void {
    this.position = { ...this.position, lines: [...this.position.lines, line] };
  }

  private async run(line: string) {
    this.note(line);
    const answer = mayFail(await this.console.run(line));
    expect(answer.err, this.position.lines.join('\n')).not.toContain('bug in kafka-lab');
    return answer;
  }

  private lab(words: string) {
    return this.run(`kafka-lab ${words}`);
  }

  state() {
    return this.console.withSession((session) =>
      session.read((view) => {
        const partition = view.partition(view.topic('orders')!, 0)!;
        const brokers = view.nodes().filter(isBroker);
        const usesKraft = view.controller.quorum.brokersUseKraft;
        return {
          brokers,
          partition,
          usesKraft,
          logs: view.replicaLogs(partition),
          nextTimerMs: dueEvents(view)
            .map(({ atMs }) => atMs - view.nowMs)
            .find((ms) => ms > 0 && ms <= 60_000),
          faults: view.faults().map(parseFault),
          controllerId: usesKraft && !view.controller.isAvailable(view) ? undefined : view.activeController().id,
          // A producer would wait for the port of a starting broker, and then write to another leader.
          leaders: brokers
            .filter((node) => node.process === 'running' && !isStillStarting(view, node))
            .filter(({ id }) => view.partitionKnownTo(id, partition)?.leader === id),
        };
      }),
    );
  }

  sights({ brokers, partition, logs, controllerId } = this.state()): readonly Sight[] {
    const { acknowledged } = this.position;
    return brokers.map((node) => {
      const { id } = node;
      const replica = partition.replicas.includes(id);
      // A process that is frozen before it has registered does as little as a dead one.
      const unregistered = node.process === 'running' ? 'starting' : 'stopped';
      const roles = rolesText({
        process: node.incarnationRegistered ? node.process : unregistered,
        replica,
        voter: isController(node),
        session: isConsideredAlive(node),
        controller: id === controllerId,
        leader: id === partition.leader,
        isr: partition.isr.includes(id),
        elr: partition.elr.includes(id),
        lastKnown: partition.lastKnownElr.includes(id),
      });
      const log = logs.get(id);
      const lacksRecord =
        replica && acknowledged !== undefined && !(log && containsRecord(log, acknowledged.epoch, acknowledged.offset));
      return { roles, lacksRecord };
    });
  }

  /** Takes one random step. It is a failure only while there are fewer than `maxFailures`. */
  async step(maxFailures: number): Promise<void> {
    const state = this.state();
    const { brokers, partition, faults, leaders, nextTimerMs, usesKraft } = state;
    // A follower may be a moment behind for free, but not for so long that it leaves the ISR.
    for (const fault of faults)
      if (fault.kind === 'slow-follower' && partition.isr.includes(fault.broker) && this.isHeldBack(fault.broker))
        this.end(fault);
    // ZooKeeper refuses a broker whose old session still exists.
    const down = brokers.filter((node) => !hasProcess(node) && (usesKraft || !node.registered));
    const frozen = brokers.filter(({ process }) => process === 'paused');
    const repairable = faults.filter(({ kind }) => kind === 'cut' || kind === 'slow-follower');
    const outside = partition.replicas.filter((id) => !partition.isr.includes(id));
    const moves: [weight: number | boolean, move: () => unknown][] = [
      [this.position.failureCount < maxFailures && 4, () => this.fail(state)],
      [nextTimerMs !== undefined && 4, () => this.lab(`clock advance ${nextTimerMs}ms`)],
      [repairable.length > 0 ? 4 : 2, () => this.lab(`clock advance ${this.oneOf(waitsInSeconds)}s`)],
      [down.length > 0 && 6, () => this.lab(`broker start ${this.oneOf(down).id} --no-wait`)],
      [frozen.length > 0, () => this.lab(`fault resume ${this.oneOf(frozen).id}`)],
      [repairable.length > 0, () => this.end(this.oneOf(repairable))],
      [leaders.length > 0 && (repairable.length > 0 ? 4 : 1), () => this.write(this.oneOf(leaders).id)],
      [outside.length > 0 && leaders.length > 0, () => this.lab(`fault slow-follower ${this.oneOf(outside)}`)],
      [leaders.length > 0 && partition.leader !== partition.replicas[0], () => this.prefer(leaders[0]!.port)],
    ];
    await this.oneOf(moves.flatMap(([weight, move]) => Array(Number(weight)).fill(move)))();
  }

  private isHeldBack(id: number): boolean {
    return this.position.lines.includes(`kafka-lab fault slow-follower ${id}`);
  }

  /** Holding a follower back is no failure, so it must not be the reason of a stop. */
  private releaseFollowers(): void {
    for (const fault of this.state().faults)
      if (fault.kind === 'slow-follower' && this.isHeldBack(fault.broker)) this.end(fault);
  }

  /** No command ends a single fault. */
  private end(fault): void {
    this.note(`# the end of ${JSON.stringify(fault)}`);
    this.console.withSession((session) => session.change(cause, (turn) => endFault(turn, fault)));
  }

  private prefer(port: number) {
    const options = '--election-type preferred --topic orders --partition 0';
    return this.run(`kafka-leader-election --bootstrap-server localhost:${port} ${options}`);
  }

  private async fail({ leaders }): Promise<void> {
    this.position = { ...this.position, failureCount: this.position.failureCount + 1 };
    if (this.random.nextInt(2) === 0) await this.lab(`clock advance ${this.oneOf([1, 3, 6])}s`);
    const isJustAfterWrite = this.question.goal === 'read' && leaders.length > 0 && this.random.nextInt(3) > 0;
    if (!isJustAfterWrite) return this.breakSomething();
    // Only in this mode do followers learn the high watermark one fetch late, as real ones always do.
    await this.lab('replication stepwise');
    await this.write(leaders[0].id);
    await this.breakSomething();
    await this.lab('replication settled');
  }

  private async breakSomething(): Promise<void> {
    const { brokers, partition, usesKraft } = this.state();
    const { kind } = this.question;
    const failure =
      kind === 'any' ? this.oneOf(['crash', 'power', 'disk', 'disk', 'freeze', 'cut', 'cut', 'cut']) : kind;
    // Most accidents need a failure of the leader.
    const leader = brokers.find(({ id }) => id === partition.leader);
    const { id, rack } = (this.random.nextInt(3) === 0 && leader) || this.oneOf<(typeof brokers)[0]>(brokers);
    const inRack = brokers.filter((each) => each.rack === rack).map((each) => each.id);
    const others = brokers.filter((each) => each.id !== id).map((each) => each.id);
    if (failure === 'crash' || failure === 'disk') await this.lab(`broker kill ${id}`);
    if (failure === 'disk') await this.lab(`fault lose-disk ${id}`);
    if (failure === 'power') await this.lab(`fault power-off ${id}`);
    if (failure === 'rack') await this.lab(`fault power-off ${inRack.join(' ')}`);
    if (failure === 'freeze') await this.lab(`fault pause ${id}`);
    if (failure !== 'cut') return;
    // Half of the cuts treat all peers alike.
    const common = this.random.nextInt(8);
    for (const other of others) {
      const cuts = [`${id} ${other}`, `${id} ${other} --outgoing`, `${other} ${id} --outgoing`, undefined];
      const words = common < 3 ? cuts[common] : this.oneOf(cuts);
      if (words) await this.lab(`fault cut ${words}`);
    }
    if (!brokers.some(isController) && this.random.nextInt(3) === 0)
      await this.lab(`fault cut ${id} ${usesKraft ? 'controllers' : 'zookeeper'}`);
    // A cut between followers and their leader shows only after a write.
    if (leader?.process === 'running' && this.random.nextInt(2) === 0) await this.lab('produce orders more --acks 0');
  }

  /** This producer needs no producer id, and asks only this broker. Returns whether it gets an acknowledgement. */
  async write(brokerId: number): Promise<boolean> {
    const { brokers, partition } = this.state();
    const { port } = brokers.find(({ id }) => id === brokerId)!;
    const isAhead = this.question.acks === '1' && this.random.nextInt(2) === 0;
    const followers = partition.isr.filter((id) => id !== brokerId);
    if (isAhead) for (const id of followers) await this.lab(`fault slow-follower ${id}`);
    const options = `--topic orders --max-messages 1 --acks ${this.question.acks === 'all' ? -1 : 1}`;
    const { out } = await this.run(`kafka-verifiable-producer --bootstrap-server localhost:${port} ${options}`);
    const offset = /send_success.*"offset":(\d+)/.exec(out)?.[1];
    if (offset === undefined) return false;
    const { logs, partition: now } = this.state();
    const epoch = epochAt(logs.get(brokerId)!, Number(offset)) ?? now.leaderEpoch;
    this.position = { ...this.position, acknowledged: { epoch, offset: Number(offset) } };
    return true;
  }

  /** Whether a record is lost after all repairs. */
  async hasLostRecord(): Promise<boolean> {
    await this.lab('fault clear');
    for (const { id, process } of this.state().brokers) if (process === 'paused') await this.lab(`fault resume ${id}`);
    await this.lab('clock advance 30s');
    for (const node of this.state().brokers) if (!hasProcess(node)) await this.lab(`broker start ${node.id} --no-wait`);
    await this.lab('clock advance 1m');
    return (await this.lab('assert no␠record␠lost')).exitCode !== 0;
  }

  /** Whether the leader gives no consumer the last acknowledged record, although the cluster has had time. */
  async haveReadsStopped(): Promise<boolean> {
    // Producers go on. The first write lets the ISR shrink, and Kafka 2.8 raises the high watermark only with the next.
    for (let round = 0; round < 2; round++) {
      await this.haveWritesStopped();
      this.releaseFollowers();
      await this.lab('clock advance 1m');
    }
    const { leaders, partition, logs } = this.state();
    if (!leaders.some(({ id }) => id === partition.leader)) return true;
    const [log, last] = [logs.get(partition.leader), this.position.acknowledged];
    // A record that the leader lacks is a loss.
    return !!last && !!log && containsRecord(log, last.epoch, last.offset) && log.highWatermark <= last.offset;
  }

  /** Whether writes fail although the cluster has had time. */
  async haveWritesStopped(): Promise<boolean> {
    this.releaseFollowers();
    // The first write makes the ISR shrink.
    for (let attempt = 0; attempt < 3; attempt++) {
      await this.lab('clock advance 1m');
      const { leaders, partition } = this.state();
      if (leaders.some(({ id }) => id === partition.leader) && (await this.write(partition.leader))) return false;
    }
    return true;
  }
}
