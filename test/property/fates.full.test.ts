import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isLong } from '../long';
import { Console } from './console';

const servers = '--bootstrap-server localhost:9092';

/**
 * Knows only what producers were told and what a consumer could read. The consumer reads before and after each removal,
 * and no broker fails in between. So a value that disappears at any other time is lost.
 */
class Judge {
  readonly acknowledged = new Set<string>();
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
const step = fc.oneof(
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

class Walk {
  readonly shell = new Console((path) => path.slice('plan:'.length));
  readonly judge = new Judge();
  private readonly reasons = new Map<string, number | undefined>();
  private writeCount = 0;
  private canRead = false;

  async run(...lines: string[]): Promise<void> {
    for (const line of lines) expect((await this.shell.run(line)).err).not.toContain('bug in kafka-lab');
  }

  async take(step: Step): Promise<void> {
    const isRemoval = step.kind === 'retention' || step.kind === 'compaction' || step.kind === 'delete';
    if (!this.canRead && (isRemoval || step.kind === 'write')) return;
    await this.act(step);
    await this.run('kafka-lab clock advance 1m');
    const description = await this.shell.run(`kafka-topics ${servers} --describe --topic t`);
    this.canRead = /Leader: \d/.test(description.out);
    if (this.canRead) {
      const { out } = await this.shell.run(
        `kafka-console-consumer ${servers} --topic t --partition 0 --offset earliest --timeout-ms 1000`,
      );
      this.judge.see(out.match(/^v\d+$/gm) ?? [], isRemoval);
    }
    this.compare();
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

  private compare(): void {
    const [fates, [count = 0]] = this.shell.withSession((session) =>
      session.read(
        (view) => [[...view.ledger.fates(view.topic('t')!)], [...view.ledger.lostCounts().values()]] as const,
      ),
    );
    expect(count).toBe(fates.filter(({ fate }) => fate === 'lost').length);
    const byValue = new Map(fates.map((each) => [Buffer.from(each.record.value!).toString(), each]));
    for (const value of this.judge.acknowledged) {
      const { fate, lostBy, removedBy } = byValue.get(value)!;
      const verdict = this.judge.verdict(value);
      if (fate === 'lost') expect(lostBy, value).toBeDefined();
      // Without a leader, the judge knows only that a lost record has not returned.
      if (this.canRead || verdict === 'lost') expect(removedBy ? 'removed' : fate, value).toBe(verdict);
      if (verdict === 'lost') expect(lostBy!.record, value).toBe(this.reasons.get(value) ?? lostBy!.record);
      this.reasons.set(value, verdict === 'lost' ? lostBy!.record : undefined);
    }
  }
}

const write: Step = { kind: 'write', acks: 'all' };
const alone = (broker: number): Step => ({ kind: 'alone', broker });
const examples: [Step[]][] = [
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
        const walk = new Walk();
        try {
          await walk.run(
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
      { numRuns: isLong ? 60 : 8, examples, endOnFailure: true },
    );
    expect([...verdicts].sort()).toEqual(['committed', 'lost', 'removed']);
  },
  600_000,
);
