import fc from 'fast-check';
import type { TransactionPlan } from './promisesTransactions';

/** The ids of the brokers. In KRaft mode, the controllers have the ids 101 to 103. */
export const brokers = [1, 2, 3];
/** The partitions of the topic. */
export const partitions = [0, 1];
export const transactionalIds = ['x', 'y'];
const members = ['m0', 'm1', 'm2'];

/** An action on a node's process. */
export type NodeAction = 'stop' | 'kill' | 'start' | 'pause' | 'resume';

const partition = fc.constantFrom(...partitions);
const broker = fc.constantFrom(...brokers);
const step = <Kind extends string, Fields extends object>(
  kind: Kind,
  fields: { [K in keyof Fields]: fc.Arbitrary<Fields[K]> },
) => fc.record({ kind: fc.constant(kind), ...fields }) as unknown as fc.Arbitrary<{ readonly kind: Kind } & Fields>;

/** The kinds of steps, each as [relative frequency, generator]. A walk is a random sequence of steps. */
const steps = {
  write: [
    8,
    step<'write', { partition: number; acks: -1 | 0 | 1 }>('write', {
      partition,
      acks: fc.constantFrom(-1 as const, -1 as const, 0 as const, 1 as const),
    }),
  ],
  // An idempotent producer writes.
  writeOnce: [5, step<'writeOnce', { partition: number }>('writeOnce', { partition })],
  transaction: [
    5,
    step<'transaction', TransactionPlan>('transaction', {
      id: fc.constantFrom(...transactionalIds),
      partitions: fc.uniqueArray(partition, { maxLength: 2 }),
      commitsOffset: fc.boolean(),
      pauseMs: fc.constantFrom(0, 400, 2000),
      end: fc.constantFrom('commit' as const, 'commit' as const, 'commit' as const, 'abort' as const, 'crash' as const),
    }),
  ],
  // A client commits the next offset of a group.
  commit: [5, step<'commit', object>('commit', {})],
  // Consumers read the partition and the committed offset.
  look: [4, step<'look', { partition: number }>('look', { partition })],
  // The member joins the group, or leaves it if it has joined before.
  member: [2, step<'member', { name: string }>('member', { name: fc.constantFrom(...members) })],
  deleteRecords: [1, step<'deleteRecords', { partition: number }>('deleteRecords', { partition })],
  elect: [
    2,
    step<'elect', { type: 'preferred' | 'unclean'; partition: number }>('elect', {
      type: fc.constantFrom('preferred' as const, 'preferred' as const, 'unclean' as const),
      partition,
    }),
  ],
  node: [
    9,
    step<'node', { does: NodeAction; id: number }>('node', {
      does: fc.constantFrom(
        'stop' as const,
        'kill' as const,
        'kill' as const,
        'start' as const,
        'start' as const,
        'start' as const,
        'pause' as const,
        'resume' as const,
      ),
      id: broker,
    }),
  ],
  // A broker is killed and restarted. Before that, producers write and followers fetch `fetches` times; -1 skips both.
  failover: [
    5,
    step<'failover', { id: number; fetches: number }>('failover', {
      id: broker,
      fetches: fc.integer({ min: -1, max: 6 }),
    }),
  ],
  // These brokers become slow followers.
  slow: [
    4,
    step<'slow', { ids: readonly number[] }>('slow', { ids: fc.subarray(brokers, { minLength: 1, maxLength: 2 }) }),
  ],
  // Cuts the link between `id` and `from`. 'session' means the controllers or ZooKeeper, which hold the node's session.
  cut: [
    4,
    step<'cut', { id: number; from: number | 'session' | 'clients' | 'all'; isOutgoing: boolean }>('cut', {
      id: fc.constantFrom(...brokers, ...brokers, 101, 102),
      isOutgoing: fc.constantFrom(false, false, true),
      from: fc.constantFrom(
        1,
        2,
        3,
        101,
        103,
        'session' as const,
        'session' as const,
        'clients' as const,
        'all' as const,
      ),
    }),
  ],
  delay: [
    4,
    step<'delay', { node: number; other: number | 'all'; delayMs: number }>('delay', {
      node: broker,
      other: fc.constantFrom(1, 2, 3, 'all' as const),
      delayMs: fc.constantFrom(200, 3000, 12_000, 40_000),
    }),
  ],
  // Ends all faults of the steps slow, cut, delay and stepwise.
  quick: [1, step<'quick', object>('quick', {})],
  catchUp: [2, step<'catchUp', { ms: number }>('catchUp', { ms: fc.constantFrom(0, 5000, 45_000) })],
  // Turns stepwise replication on or off. The step `fetch` runs single fetches of followers.
  stepwise: [3, step<'stepwise', { isOn: boolean }>('stepwise', { isOn: fc.constantFrom(true, true, false) })],
  fetch: [3, step<'fetch', { times: number }>('fetch', { times: fc.integer({ min: 1, max: 6 }) })],
  advance: [
    8,
    step<'advance', { ms: number }>('advance', { ms: fc.constantFrom(10, 300, 1500, 9000, 20_000, 35_000) }),
  ],
} as const;

type Steps = typeof steps;
/** An action of a client, a fault, or a move of the clock. */
export type Step = {
  [Kind in keyof Steps]: Steps[Kind][1] extends fc.Arbitrary<infer Each> ? Each : never;
}[keyof Steps];

/**
 * Generates walks: random sequences of 3 to `maxLength` steps.
 * @param kinds the kinds of steps; default: all
 */
export function walks(
  maxLength: number,
  kinds = Object.keys(steps) as readonly (keyof Steps)[],
): fc.Arbitrary<readonly Step[]> {
  const choices = kinds.map((kind) => ({ weight: steps[kind][0], arbitrary: steps[kind][1] as fc.Arbitrary<Step> }));
  return fc.array(fc.oneof(...choices), { minLength: 3, maxLength, size: 'max' });
}
