// What the judges know of a cluster. It comes from commands, so they share no code with the sentences.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { toBytes } from '../../../src/base/bytes';
import { partitionOfKey } from '../../../src/base/jvm/murmur2';
import { profiles } from '../../../src/base/profiles/profiles';
import { type Folder, type RunOptions, runAtFixedTime } from './wallClock';

type Answer = Awaited<ReturnType<Folder['run']>>;

/** `late`: it is confirmed, but not at once. */
type WriteOutcome = 'confirmed' | 'late' | 'refused' | 'waited';

export interface Partition {
  readonly name: string;
  readonly topic: string;
  readonly number: number;
  /** Without a controller, this may be a broker that is gone. */
  readonly listedLeader: number | null;
  readonly leader: number | null;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  /** False if no broker surely knows it, or its topic is being deleted. Then `status` gives its leader and ISR. */
  readonly isDescribed: boolean;
  readonly configuredMinIsr: number;
  /** The number that acks=all needs in this release. */
  readonly minIsr: number;
  readonly logs: readonly { broker: number; startOffset: number; endOffset: number; highWatermark: number }[];
}

export interface Node {
  readonly id: number;
  readonly process: string;
  readonly address: string;
  readonly rack?: string | null;
  /** Only a broker has a session. */
  readonly state?: string;
  readonly votes?: boolean;
  readonly hasExited?: true;
}

/** An entry of `kafka-lab ledger`. */
export interface Written {
  readonly value: string;
  readonly partition: string;
  readonly offset: number | null;
  readonly leaderEpoch: number | null;
  readonly acks: string;
  readonly promised: string | null;
  readonly heldBy: readonly number[];
  readonly fate: string;
  readonly error?: string;
  readonly transaction?: string;
}

export interface Event {
  readonly offset: number;
  readonly timeMs: number;
  readonly kind: string;
  readonly node?: number;
  readonly subject: string;
  readonly what: string;
  readonly why: string;
  readonly cause;
  readonly reasons?;
  readonly isr?: readonly number[];
  readonly count: number;
}

export const isInternal = ({ topic }: Partition): boolean => topic.startsWith('__');
export const idsIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);

/** A cluster at one moment. Each question runs on a new copy, because a client may move the clock. */
export class Moment {
  /** Of `status --format json`, the judges read only what is stored, and nothing that it concludes. */
  stored!: {
    readonly profile: string;
    readonly nowMs: number;
    readonly clockMode: string;
    readonly controller: { readonly id: number | null; readonly epoch: number; readonly available: boolean };
    readonly faults: readonly { readonly kind: string; readonly target: string }[];
    readonly scheduled?: readonly { readonly command: string; readonly atMs: number; readonly problem?: string }[];
  };
  brokers: readonly Node[] = [];
  controllers: readonly Node[] = [];
  /** Also those of Kafka's own topics. */
  allPartitions: readonly Partition[] = [];
  private readonly files: ReadonlyMap<string, Buffer>;
  private readonly answers = new Map<string, Answer>();
  private readonly writes = new Map<string, WriteOutcome>();
  private readonly futures = new Map<string, Moment>();

  /** @param result of the command that has led to this moment */
  private constructor(
    { folder }: Folder,
    private readonly scratch: Folder,
    readonly result: Answer,
  ) {
    const home = join(folder, '.kafka-lab');
    this.files = new Map(readdirSync(home).map((name) => [name, readFileSync(join(home, name))]));
  }

  static async of(source: Folder, scratch: Folder, result: Answer): Promise<Moment> {
    const moment = new Moment(source, scratch, result);
    await moment.readState();
    return moment;
  }

  get nowMs(): number {
    return this.stored.nowMs;
  }

  /** Those of the user's topics. */
  get partitions(): readonly Partition[] {
    return this.allPartitions.filter((each) => !isInternal(each));
  }

  partition(name: string): Partition {
    return this.allPartitions.find((each) => each.name === name)!;
  }

  node(id: number): Node {
    return [...this.brokers, ...this.controllers].find((each) => each.id === id)!;
  }

  hasFault(kind: string): boolean {
    return this.stored.faults.some((each) => each.kind === kind);
  }

  /** The option for a tool, if a broker surely has the present metadata. Behind a cut link it may have old ones. */
  get server(): string | undefined {
    const broker = this.brokers.find(({ state }) => state === 'alive');
    const isDoubtful =
      this.hasFault('cut') || 'wrongAddresses' in this.stored || this.brokers.some(({ state }) => state === 'silent');
    return broker && this.stored.controller.available && !isDoubtful
      ? `--bootstrap-server ${broker.address}`
      : undefined;
  }

  async ask(line: string, options: RunOptions = {}): Promise<Answer> {
    const key = line + JSON.stringify(options);
    if (!this.answers.has(key)) this.answers.set(key, await this.runOnCopy(line, options));
    return this.answers.get(key)!;
  }

  /** What a terminal shows, with a row for each line. */
  async shown(line: string): Promise<string> {
    const { out, err } = await this.ask(line, { isTerminal: true, showsOutput: true, variables: { NO_COLOR: '1' } });
    return out + err;
  }

  async data(words: string) {
    return JSON.parse((await this.ask(`kafka-lab ${words} --format json`)).out).data;
  }

  /** What the cluster is like after this command. */
  async after(line: string, input = ''): Promise<Moment> {
    if (!this.futures.has(line + input))
      this.futures.set(
        line + input,
        await Moment.of(this.scratch, this.scratch, await this.runOnCopy(line, { input })),
      );
    return this.futures.get(line + input)!;
  }

  async later(ms: number): Promise<Moment> {
    return ms <= 0 ? this : this.after(`kafka-lab clock advance ${Math.round(ms)}ms`);
  }

  async eventsSince(earlier: Moment, option: '--all' | '' = '--all'): Promise<readonly Event[]> {
    const lastOffset = (await earlier.data('events --all')).at(-1)?.offset ?? -1;
    return (await this.data(`events ${option}`)).filter(({ offset }) => offset > lastOffset);
  }

  async records(): Promise<readonly Written[]> {
    return (await this.data('ledger')).records;
  }

  /** The acknowledged records that the ledger lists as lost. @param topics by default, those of the user */
  async lostRecords(topics = ''): Promise<readonly Written[]> {
    return (await this.data(`ledger ${topics}`.trim())).records.filter(({ fate }) => fate === 'lost');
  }

  /** One write of Kafka's producer, without a retry. It waits for at most two seconds. */
  async write(name: string, acks = 'all', broker = this.partition(name).listedLeader) {
    const { topic, number } = this.partition(name);
    const count = this.allPartitions.filter((each) => each.topic === topic).length;
    const keys = Array.from({ length: 200 }, (_, index) => `k${index}`);
    const key = keys.find((each) => partitionOfKey(toBytes(each), count) === number);
    const target = `--bootstrap-server ${this.node(broker ?? this.brokers[0]!.id).address} --topic ${topic}`;
    const producer = `kafka-console-producer ${target} --sync --timeout 0 --property parse.key=true`;
    const settings = [`acks=${acks}`, 'retries=0', 'enable.idempotence=false', 'request.timeout.ms=2000'];
    const line = [producer, ...settings, 'max.block.ms=1000'].join(' --producer-property ');
    if (!this.writes.has(line + key)) this.writes.set(line + key, await this.outcomeOf(line, `${key}\tprobe\n`));
    return this.writes.get(line + key)!;
  }

  /** After an election, the first write may wait for a follower's next fetch. */
  async takesWrite(name: string, acks = 'all', broker?: number): Promise<boolean> {
    return ['confirmed', 'late'].includes(await this.write(name, acks, broker));
  }

  /** Whether a broker answers Kafka's admin client at its own address. */
  async answersAt(address: string): Promise<boolean> {
    const line = `kafka-topics --bootstrap-server ${address} --list --command-config impatient.properties`;
    return (await this.ask(line)).exitCode === 0;
  }

  private async outcomeOf(producer: string, input: string): Promise<WriteOutcome> {
    const { exitCode, err } = await this.runOnCopy(producer, { input });
    if (exitCode !== 0) return /NotEnoughReplicas|RecordTooLarge/.test(err) ? 'refused' : 'waited';
    const clock = await runAtFixedTime(this.scratch, 'kafka-lab clock show --format json', {});
    return JSON.parse(clock.out).data.nowMs === this.nowMs || this.hasFault('delay') ? 'confirmed' : 'late';
  }

  private async runOnCopy(line: string, options: RunOptions): Promise<Answer> {
    const home = join(this.scratch.folder, '.kafka-lab');
    rmSync(home, { recursive: true, force: true });
    mkdirSync(home, { mode: 0o700 });
    for (const [name, bytes] of this.files) writeFileSync(join(home, name), bytes, { mode: 0o600 });
    // With a live clock, a tool would wait in real time.
    if (this.stored?.clockMode === 'live' && !/^kafka-lab (?:status|ledger|events|explain)/.test(line))
      await runAtFixedTime(this.scratch, 'kafka-lab clock manual', {});
    return runAtFixedTime(this.scratch, line, options);
  }

  private async readState(): Promise<void> {
    const status = await this.data('status --all');
    [this.stored, this.brokers, this.controllers] = [status, status.brokers, status.controllers];
    const described = this.server && (await this.ask(`kafka-topics ${this.server} --describe`)).out;
    const { strictMinIsr } = profiles[status.profile];
    const partitions = status.partitions.map((each): Partition => {
      const { topic, partition: number, replicas, elr, minIsr, logs } = each;
      const row = described ? describedRow(described, topic, number) : null;
      const { leader, isr } = row ?? each;
      const node = this.node(leader);
      const isGone = !node || (!['alive', 'silent'].includes(node.state!) && !isCutOff(node));
      return {
        ...{ name: `${topic}-${number}`, topic, number, replicas, isr: isr.toSorted(), elr, logs },
        isDescribed: row !== null,
        listedLeader: leader,
        leader: isGone ? null : leader,
        configuredMinIsr: minIsr,
        minIsr: strictMinIsr ? Math.min(minIsr, replicas.length) : minIsr,
      };
    });
    this.allPartitions = partitions.sort((one, other) => one.name.localeCompare(other.name));
  }
}

const isCutOff = ({ process, state }: Node): boolean => process === 'running' && state !== 'joining';

/** Null for a topic that is being deleted. */
function describedRow(text: string, topic: string, number: number) {
  const row = new RegExp(`Topic: ${topic}\tPartition: ${number}\tLeader: (\\w+)\t.*?Isr: ([\\d,]*)`).exec(text);
  return row && { leader: row[1] === 'none' ? null : Number(row[1]), isr: idsIn(row[2]!) };
}
