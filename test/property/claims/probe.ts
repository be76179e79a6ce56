import { toBytes, toText } from '../../../src/base/bytes';
import { partitionOfKey } from '../../../src/base/jvm/murmur2';
import { partitionText, type TopicPartition } from '../../../src/base/protocol/topicPartition';
import type { Effect } from '../../../src/features/common/findings/effects';
import { forecastOf } from '../../../src/features/views/description/dryRun';
import type { Forecast } from '../../../src/features/views/description/forecast';
import type { ClusterOverview } from '../../../src/features/views/status/overview';
import { leaderLog } from '../../../src/sim/log/read';
import { hasActiveLeader } from '../../../src/sim/log/replication';
import { findPartition } from '../../../src/sim/model/findPartition';
import type { RecordWithFate } from '../../../src/sim/model/ledger';
import type { StoredCluster } from '../../../src/sim/model/storedCluster';
import { Reachability } from '../../../src/sim/story/reachability';
import { mayFail } from '../../uncheckedFailures';
import { Console } from '../console';
import { addressOf } from './layouts';

export type Status = ClusterOverview & { readonly effects?: readonly Effect[] };
export type Fates = ReadonlyMap<string, RecordWithFate>;

/** Longer than every timer that changes a leader or an ISR, ms. */
const longWaitMs = 12 * 60_000;

/** Longer than a walk's catch-up or throttled copy. A judge that waits only as long as a trial shares its error. */
const busyWaitMs = 3 * 3_600_000;

/** A consumer waits in real time for other members. This pace of the real-time clock ends that wait at once. */
const tickMs = 1000;

export const sorted = (values: readonly unknown[]) => values.toSorted().join();

/** Acts on a cluster, and sees what is true of one of its partitions. It uses no code of `explain` or `status`. */
export class Probe {
  constructor(
    readonly partition: TopicPartition,
    private readonly lab = new Console((path) => path.slice('plan:'.length), Infinity, tickMs),
  ) {}

  get name(): string {
    return partitionText(this.partition);
  }

  /** The same cluster, seen at another partition. */
  at(topic: string, partition: number): Probe {
    return new Probe({ topic, partition }, this.lab);
  }

  withCopy<T>(action: (copy: Probe) => Promise<T>): Promise<T> {
    return this.lab.withCopy((copy) => action(new Probe(this.partition, copy)));
  }

  remove(): void {
    this.lab.remove();
  }

  /** The command may fail. @throws Error if it reports a bug */
  async run(line: string, input?: string) {
    const answer = mayFail(await this.lab.run(line, input));
    if (answer.err.includes('bug in kafka-lab')) throw new Error(`${line}\n${answer.err}`);
    return answer;
  }

  async json(line: string) {
    return JSON.parse(await this.lab.ok(`kafka-lab ${line} --format json`)).data;
  }

  status(): Promise<Status> {
    return this.json('status');
  }

  check(text: string) {
    return this.run(`kafka-lab assert ${text.replaceAll(' ', '␠')}`);
  }

  read<T>(action: (view: StoredCluster) => T): T {
    return this.lab.withSession((session) => session.read(action));
  }

  forecast(): Promise<Forecast> {
    return this.lab.withContext((context) => forecastOf(context));
  }

  /** Moves the clock from change to change, and calls `look` after each instant with a change. */
  followChanges(look: (view: StoredCluster) => void): void {
    this.lab.withSession((session) => {
      const endMs = session.view.nowMs + longWaitMs;
      while (session.view.nowMs < endMs && session.advanceUntilChange(endMs - session.view.nowMs)) {
        session.advance(0);
        session.read(look);
      }
    });
  }

  get nowMs(): number {
    return this.read((view) => view.nowMs);
  }

  get exists(): boolean {
    return this.read((view) => findPartition(view, this.partition) !== undefined);
  }

  /** A broker keeps a request to delete the topic, and runs it when ZooKeeper or a controller returns. */
  get hasWaitingDeletion(): boolean {
    const requests = this.read((view) => view.forwardedRequests());
    return requests.some(({ apiKey, body }) => apiKey === 'DeleteTopics' && body.includes(`"${this.partition.topic}"`));
  }

  private get isBusy(): boolean {
    return this.read((view) => view.catchUpTimeMs() > 0 || view.nodes().some((node) => node.throttledSinceMs !== null));
  }

  get hasCutLinks(): boolean {
    return this.read((view) => view.cuts().length > 0);
  }

  /** A cut link or a wrong address can keep clients from a leader that runs. */
  get clientsReachLeader(): boolean {
    const { answers, leader } = this.state();
    return answers && this.read((view) => !new Reachability(view).whyUnreachable('here', view.node(leader)!));
  }

  state() {
    return this.read((view) => {
      const partition = findPartition(view, this.partition)!;
      const isMoving = partition.addingReplicas.length + partition.removingReplicas.length > 0;
      const answers = hasActiveLeader(view, partition);
      return { ...partition, isMoving, answers, log: leaderLog(view, partition), logs: view.replicaLogs(partition) };
    });
  }

  /** The partition's entries in the ledger. */
  written(): readonly RecordWithFate[] {
    const all = this.read((view) => {
      const topic = view.topic(this.partition.topic);
      return topic ? [...view.ledger.fates(topic)] : [];
    });
    return all.filter(({ partition }) => partition.partition === this.partition.partition);
  }

  /** The records by value. A retry can write a value twice. Then the copy that is not lost counts. */
  fates(): Fates {
    const lostFirst = this.written().toSorted((one, other) => Number(!one.lostBy) - Number(!other.lostBy));
    return new Map(lostFirst.map((each) => [toText(each.record.value ?? new Uint8Array()), each]));
  }

  /** By default, until the cluster has come to rest. */
  wait(ms = this.isBusy ? busyWaitMs : longWaitMs): void {
    this.lab.withSession((session) => session.advance(ms));
  }

  waitUntil(atMs: number): void {
    this.wait(Math.max(0, atMs - this.nowMs));
  }

  /** Waits until a leader answers. A first leader that fails at once, for example on a full disk, does not count. */
  waitForLeader(id: number): void {
    const partitionIn = (view) => findPartition(view, this.partition)!;
    this.lab.withSession((session) => {
      session.advanceUntil((view) => hasActiveLeader(view, partitionIn(view)), longWaitMs);
      session.advanceUntil((view) => partitionIn(view).leader === id, 60_000);
    });
  }

  /** Brings back all links, and all nodes but `except`. */
  async restore(except: readonly number[] = []): Promise<void> {
    await this.run('kafka-lab fault clear');
    const down = this.read((view) => view.nodes()).filter(
      ({ id, process }) => process !== 'running' && !except.includes(id),
    );
    // A broker can start only when the voters have their majority.
    for (const { id, process, role } of down.toSorted(
      (one, other) => +(one.role === 'broker') - +(other.role === 'broker'),
    )) {
      this.wait(20_000);
      const start = role === 'controller' ? 'controller start' : `broker start${role === 'broker' ? '' : ' --no-wait'}`;
      await this.run(`kafka-lab ${process === 'paused' ? 'fault resume' : start} ${id}`);
    }
    this.wait(45_000);
  }

  /** Lets only one of the replicas run. */
  async leaveOnly(id: number): Promise<void> {
    const others = this.state().replicas.filter((each) => each !== id);
    for (const other of others) await this.run(`kafka-lab broker kill ${other}`);
    await this.restore(others);
  }

  /** The values of a walk that a consumer gets from the leader. */
  async consume(isolation = 'read_uncommitted'): Promise<readonly string[]> {
    const options = `--partition ${this.partition.partition} --offset earliest --timeout-ms 1000`;
    const { out } = await this.run(`kafka-console-consumer ${this.target()} ${options} --isolation-level ${isolation}`);
    return out.match(/^[ab]\d+$/gm) ?? [];
  }

  /** Whether the leader confirms a write with acks=all at the first try. */
  confirmsWrite(): Promise<boolean> {
    return this.write('all', this.state().leader);
  }

  /** Whether the leader confirms a write with acks=all within delivery.timeout.ms. */
  confirmsRetriedWrite(): Promise<boolean> {
    return this.write('all', this.state().leader, 2 ** 31 - 1);
  }

  /**
   * Whether a producer that gets its metadata from this broker succeeds. It is not idempotent, because it would then
   * first need a producer id, which a broker without a controller may be unable to give.
   */
  async write(acks: '1' | 'all', broker: number, retries = 0): Promise<boolean> {
    const count = this.read((view) => view.partitionCount(view.topic(this.partition.topic)!));
    const key = [...'abcdefghijklm'].find((each) => partitionOfKey(toBytes(each), count) === this.partition.partition)!;
    const settings = [`acks=${acks}`, `retries=${retries}`, 'enable.idempotence=false', 'request.timeout.ms=30000'];
    const command = `kafka-console-producer ${this.target(broker)} --sync --property parse.key=true`;
    return (await this.run([command, ...settings].join(' --producer-property '), `${key}\tprobe\n`)).exitCode === 0;
  }

  target(broker = this.state().leader): string {
    return `--bootstrap-server ${addressOf(broker)} --topic ${this.partition.topic}`;
  }
}
