import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RecordWithFate } from '../../src/sim/model/ledger';
import { isLong } from '../long';
import { mayFail } from '../uncheckedFailures';
import { Console } from './console';
import { runFaultSteps } from './faultSteps';

const servers = '--bootstrap-server localhost:9092';

/**
 * Knows only what producers were told and what a consumer could read. The consumer reads before and after each removal,
 * and no broker fails in between. So a value that disappears at any other time is lost.
 */
class Judge {
  readonly acknowledged = new Set<string>();
  /** The values that a producer with acks=0 has counted as sent. */
  readonly sent = new Set<string>();
  readonly removed = new Set<string>();
  readable: readonly string[] = [];

  see(values: readonly string[], isAfterRemoval: boolean): void {
    if (isAfterRemoval) for (const value of this.readable) if (!values.includes(value)) this.removed.add(value);
    this.readable = values;
  }

  verdict(value: string): string {
    if (this.readable.includes(value)) return 'committed';
    return this.removed.has(value) ? 'removed' : 'lost';
  }
}

// Broker 1 has no replica and always runs, so that tools get an answer.
const broker = fc.integer({ min: 2, max: 4 });
const brokers = fc.uniqueArray(broker, { minLength: 1 }).map((ids) => ids.join(' '));
/** The arguments of `kafka-lab`. */
const fault = fc.oneof(
  brokers.map((ids) => `fault power-off ${ids}`),
  broker.map((id) => `broker kill ${id}`),
  broker.map((id) => `fault pause ${id}`),
  fc.constant('fault delay 2 3 1s'),
  fc
    .tuple(broker, fc.constantFrom('', ' clients', ' CONTROLLERS', ' 2', ' 3'))
    .map(([id, peer]) => `fault cut ${id}${peer}`),
);
const step = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      kind: fc.constant('accident' as const),
      acks: fc.constantFrom('0', '1', '-1'),
      retries: fc.constantFrom(0, 9),
      faults: fc.array(fc.tuple(fault, fc.constantFrom(0, 1, 2, 15)), { minLength: 1, maxLength: 2 }),
      /** The second at which frozen nodes and cut links recover. At 0 they stay for the next steps. */
      endsAt: fc.constantFrom(0, 4, 25, 50),
    }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('recover' as const) }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('write' as const), acks: fc.constantFrom('1', 'all') }) },
  {
    weight: 5,
    arbitrary: fc.record({
      kind: fc.constantFrom(...(['stop', 'kill', 'start', 'alone', 'alone', 'disk'] as const)),
      broker,
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant('move' as const),
      replicas: fc.uniqueArray(broker, { minLength: 1, maxLength: 2 }),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({ kind: fc.constantFrom(...(['cancel', 'retention', 'compaction', 'delete'] as const)) }),
  },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

const valueOf = ({ record }: RecordWithFate) => Buffer.from(record.value!).toString();

class Walk {
  readonly shell = new Console((path) => path.slice('plan:'.length));
  readonly judge = new Judge();
  private readonly reasons = new Map<string, number | undefined>();
  private writeCount = 0;
  private hasLeader = false;
  private canRead = false;
  /** A leader that is cut off from a follower and the controller cannot commit. Then unread records may still wait. */
  private hasCutLink = false;

  constructor(private readonly profile: string) {}

  async run(...lines: string[]): Promise<void> {
    for (const line of lines) expect(mayFail(await this.shell.run(line)).err).not.toContain('bug in kafka-lab');
  }

  async take(step: Step): Promise<void> {
    const isRemoval = step.kind === 'retention' || step.kind === 'compaction' || step.kind === 'delete';
    if (!this.canRead && (isRemoval || step.kind === 'write' || step.kind === 'accident')) return;
    await this.act(step);
    await this.waitForLeader();
    // During a removal, a preferred leader that is cut off from the clients can take over. The judge must still read.
    if (isRemoval && !this.canRead) {
      this.hasCutLink = false;
      await this.run('kafka-lab fault clear');
      await this.waitForLeader();
    }
    if (this.canRead) {
      const { out } = mayFail(
        await this.shell.run(
          `kafka-console-consumer ${servers} --topic t --partition 0 --offset earliest --timeout-ms 1000`,
        ),
      );
      this.judge.see(out.match(/^(v|\d+\.)\d+$/gm) ?? [], isRemoval);
    }
    if (!this.canRead && (this.hasLeader || step.kind === 'cancel')) await this.readReturnedValues();
    this.compare();
    if (this.canRead) await this.compareSummary();
  }

  private async waitForLeader(): Promise<void> {
    await this.run('kafka-lab clock advance 1m');
    const description = mayFail(await this.shell.run(`kafka-topics ${servers} --describe --topic t`));
    const leader = /Leader: (\d)/.exec(description.out)?.[1];
    this.hasLeader = leader !== undefined;
    this.canRead = leader !== undefined && (await this.answers(leader));
  }

  /**
   * Lost records can return where the judge cannot read: a cancellation puts a stopped replica with them into the ISR,
   * or an unclean election chooses a replica that is cut off from the clients. A read must prove their return.
   */
  private async readReturnedValues(): Promise<void> {
    const fates = this.shell.withSession((session) => session.read((view) => [...view.ledger.fates(view.topic('t')!)]));
    const committed = fates.filter(({ fate, removedBy }) => fate === 'committed' && !removedBy).map(valueOf);
    const returned = committed.filter((value) => this.reasons.get(value) !== undefined);
    if (returned.length === 0) return;
    await this.take(recover);
    expect(this.judge.readable).toEqual(expect.arrayContaining(returned));
  }

  /** False if the broker is cut off from the clients. */
  private async answers(id: string): Promise<boolean> {
    const address = `localhost:${9091 + Number(id)}`;
    return (await this.shell.run(`kafka-topics --bootstrap-server ${address} --list`)).exitCode === 0;
  }

  private async act(step: Step): Promise<void> {
    const plan = (fields: object) =>
      `plan:${JSON.stringify({ version: 1, partitions: [{ topic: 't', partition: 0, ...fields }] })}`;
    const reassign = `kafka-reassign-partitions ${servers} --reassignment-json-file`;
    const alter = `kafka-configs ${servers} --alter --entity-type topics --entity-name t`;
    const forAWhile = (name: string, value: string) =>
      this.run(
        `${alter} --add-config ${name}=${value}`,
        'kafka-lab clock advance 6m',
        `${alter} --delete-config ${name}`,
      );
    switch (step.kind) {
      case 'write': {
        const values = [`v${this.writeCount++}`, `v${this.writeCount++}`];
        const { exitCode } = await this.shell.run(
          `kafka-lab produce t ${values.join(' ')} --key k${this.writeCount % 3} --acks ${step.acks}`,
        );
        if (exitCode === 0) for (const value of values) this.judge.acknowledged.add(value);
        return;
      }
      case 'accident':
        return this.writeThrough(step);
      case 'recover':
        this.hasCutLink = false;
        return this.run(
          'kafka-lab fault clear',
          ...[2, 3, 4].flatMap((id) => [`kafka-lab fault resume ${id}`, `kafka-lab broker start ${id}`]),
        );
      case 'alone':
        for (const id of [2, 3, 4]) if (id !== step.broker) await this.run(`kafka-lab broker stop ${id}`);
        return this.run(
          `kafka-lab broker start ${step.broker}`,
          'kafka-lab clock advance 1m',
          `kafka-leader-election ${servers} --election-type unclean --all-topic-partitions`,
        );
      case 'disk':
        return this.run(`kafka-lab broker stop ${step.broker}`, `kafka-lab fault lose-disk ${step.broker}`);
      case 'move':
        return this.run(`${reassign} ${plan({ replicas: step.replicas })} --execute --additional`);
      case 'cancel':
        // KRaft cancels a move at the cost of records only if the topic allows unclean elections.
        return this.run(
          `${alter} --add-config unclean.leader.election.enable=true`,
          `${reassign} ${plan({ replicas: [2] })} --cancel --preserve-throttles`,
          `${alter} --delete-config unclean.leader.election.enable`,
        );
      case 'retention':
        return forAWhile('retention.ms', '400000');
      case 'compaction':
        return forAWhile('cleanup.policy', 'compact');
      case 'delete':
        return this.run(
          `kafka-delete-records ${servers} --offset-json-file ${plan({ offset: this.writeCount % 4 ? -1 : 3 })}`,
        );
      default:
        return this.run(`kafka-lab broker ${step.kind} ${step.broker}`);
    }
  }

  /** Writes for three seconds, while the faults strike. */
  private async writeThrough({ acks, retries, faults, endsAt }: Extract<Step, { kind: 'accident' }>): Promise<void> {
    const controllers = this.profile.endsWith('zk') ? 'zookeeper' : 'controllers';
    const ends = ['fault clear', ...[2, 3, 4].map((id) => `fault resume ${id}`)].map((end) => [end, endsAt] as const);
    for (const [words, second] of [...faults, ...(endsAt > 0 ? ends : [])])
      await this.run(`kafka-lab ${words.replace('CONTROLLERS', controllers)} --after ${second * 1000 + 500}ms`);
    this.hasCutLink = endsAt === 0 && (this.hasCutLink || faults.some(([words]) => words.startsWith('fault cut')));
    const { out } = mayFail(
      await this.shell.run(
        `kafka-verifiable-producer ${servers} --topic t --max-messages 60 --throughput 20 --repeating-keys 3 ` +
          `--acks ${acks} --value-prefix ${this.writeCount++} --producer.config plan:retries=${retries}`,
      ),
    );
    for (const [, value] of out.matchAll(/"producer_send_success".*"value":"(.*?)"/g))
      (acks === '0' ? this.judge.sent : this.judge.acknowledged).add(value!);
  }

  private async compareSummary(): Promise<void> {
    const { sent, readable, removed } = this.judge;
    const { out } = await this.shell.run('kafka-lab ledger t --summary --format json');
    const { missingWithAcks0, doubled = 0 } = JSON.parse(out).data.topics[0];
    const missing = [...sent].filter((value) => this.judge.verdict(value) === 'lost');
    if (this.hasCutLink) return expect(missingWithAcks0?.records ?? 0).toBeLessThanOrEqual(missing.length);
    expect(missingWithAcks0?.records ?? 0).toBe(missing.length);
    // A removal can take the first copy and leave the doubled one.
    if (removed.size === 0) expect(doubled).toBe(readable.length - new Set(readable).size);
  }

  private compare(): void {
    const [fates, [count = 0]] = this.shell.withSession((session) =>
      session.read(
        (view) => [[...view.ledger.fates(view.topic('t')!)], [...view.ledger.lostCounts().values()]] as const,
      ),
    );
    expect(count).toBe(fates.filter(({ fate }) => fate === 'lost').length);
    for (const each of fates.filter(({ fate }) => fate === 'lost'))
      expect(this.judge.acknowledged, 'only an acknowledged record can be lost').toContain(valueOf(each));
    // A retry may have written a value several times. The best fate of these copies counts.
    const rank = ({ fate, removedBy }: RecordWithFate) =>
      removedBy ? 2 : ['never acknowledged', 'lost', '', 'waiting', 'committed'].indexOf(fate);
    const byValue = new Map(fates.toSorted((a, b) => rank(a) - rank(b)).map((each) => [valueOf(each), each]));
    for (const value of this.judge.acknowledged) {
      const { fate, lostBy, removedBy } = byValue.get(value)!;
      const verdict = this.judge.verdict(value);
      if (fate === 'lost') expect(lostBy, value).toBeDefined();
      // If it cannot read, the judge knows only that a lost record has not returned.
      if (!this.canRead && this.reasons.get(value) === undefined) continue;
      if (this.hasCutLink && fate === 'waiting' && verdict === 'lost') continue;
      expect(removedBy ? 'removed' : fate, value).toBe(verdict);
      if (verdict === 'lost') expect(lostBy!.record, value).toBe(this.reasons.get(value) ?? lostBy!.record);
      this.reasons.set(value, verdict === 'lost' ? lostBy!.record : undefined);
    }
  }
}

const write: Step = { kind: 'write', acks: 'all' };
const alone = (broker: number): Step => ({ kind: 'alone', broker });
const accident = (acks: '0' | '1' | '-1', words: string, endsAt: 0 | 25 = 25): Step => ({
  kind: 'accident',
  acks,
  retries: 9,
  faults: [[words, 1]],
  endsAt,
});
const recover: Step = { kind: 'recover' };
const examples: [Step[]][] = [
  [[accident('-1', 'fault power-off 2 3'), recover, write]],
  [[accident('1', 'fault pause 2'), accident('0', 'fault cut 3 CONTROLLERS'), accident('0', 'fault cut 2 clients')]],
  [
    [
      alone(2),
      write,
      alone(3),
      write,
      write,
      { kind: 'retention' },
      { kind: 'stop', broker: 3 },
      { kind: 'start', broker: 2 },
    ],
  ],
  [[accident('1', 'fault cut 4 2', 0), { kind: 'move', replicas: [3, 4] }, alone(2), alone(4), { kind: 'cancel' }]],
  [[write, alone(3), recover, accident('1', 'fault cut 2 clients', 0), { kind: 'compaction' }, recover]],
  [[accident('0', 'fault cut 2 clients', 0), { kind: 'disk', broker: 3 }, alone(3), alone(2)]],
  [[alone(2), write, write, { kind: 'compaction' }, { kind: 'disk', broker: 2 }, alone(2)]],
  [
    [
      { kind: 'stop', broker: 3 },
      { kind: 'move', replicas: [2] },
      { kind: 'move', replicas: [3, 4] },
      alone(4),
      write,
      { kind: 'cancel' },
      alone(2),
    ],
  ],
];

test.each(['2.8-zk', '3.9-kraft', '4.3-kraft'])(
  'the ledger of %s agrees with producers and consumers',
  async (profile) => {
    const verdicts = new Set<string>();
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 5, maxLength: 30, size: 'max' }), async (steps) => {
        const walk = new Walk(profile);
        try {
          await walk.shell.ok(
            `kafka-lab init --seed 7 --brokers 4 --profile ${profile}`,
            `kafka-topics ${servers} --create --topic t --replica-assignment 2:3 ` +
              '--config segment.ms=1000 --config min.cleanable.dirty.ratio=0',
          );
          for (const each of [{ kind: 'start', broker: 2 } as const, write, ...steps]) await walk.take(each);
          for (const value of walk.judge.acknowledged) verdicts.add(walk.judge.verdict(value));
        } finally {
          walk.shell.remove();
        }
      }),
      { numRuns: isLong ? 60 : examples.length + 2, examples, endOnFailure: true },
    );
    expect([...verdicts].sort()).toEqual(['committed', 'lost', 'removed']);
  },
  600_000,
);

const cleanStep = fc.oneof(
  fc.tuple(fc.constantFrom('broker stop', 'broker start'), broker).map((words) => words.join(' ')),
  fc.constantFrom('produce', 'produce', 'clock advance 3s', 'clock advance 12s'),
);

/** The acknowledged values that a consumer does not get after these commands, when all brokers run again. */
async function valuesLostBy(profile: string, steps: readonly string[]): Promise<readonly string[]> {
  const walk = new Walk(profile);
  try {
    await walk.shell.ok(
      `kafka-lab init --seed 7 --brokers 4 --profile ${profile}`,
      `kafka-topics ${servers} --create --topic t --replica-assignment 2:3:4 --config min.insync.replicas=2`,
    );
    const { acknowledged } = walk.judge;
    for (const value of await runFaultSteps(walk.shell, 'all', steps)) acknowledged.add(value);
    await walk.take(recover);
    const lost = [...acknowledged].filter((value) => walk.judge.verdict(value) === 'lost');
    const check = await walk.shell.run(`kafka-lab assert records␠t␠lost␠${lost.length}`);
    expect(check.exitCode, check.out).toBe(0);
    return lost;
  } finally {
    walk.shell.remove();
  }
}

const lastReplicaFails = [
  'produce',
  'broker stop 4',
  'broker stop 3',
  'fault power-off 2',
  'clock advance 12s',
  'broker start 2',
];

test('without the ELR, the power failure of the last replica in the ISR loses records', async () => {
  expect(await valuesLostBy('3.9-kraft', lastReplicaFails)).toEqual(['v0']);
});

test.each(['4.1-kraft', '4.3-kraft'])(
  'in %s with acks=all, a minimum ISR of 2 and the ELR, one power failure among clean stops loses nothing',
  async (profile) => {
    const cleanSteps = fc.array(cleanStep, { maxLength: 8, size: 'max' });
    const steps = fc
      .tuple(cleanSteps, broker, cleanSteps)
      .map(([before, id, after]) => ['produce', ...before, `fault power-off ${id}`, ...after]);
    await fc.assert(
      fc.asyncProperty(steps, async (each) => void expect(await valuesLostBy(profile, each)).toEqual([])),
      { numRuns: isLong ? 300 : 16, examples: [[lastReplicaFails]] },
    );
  },
  600_000,
);
