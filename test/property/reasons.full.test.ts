import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { profiles } from '../../src/base/profiles/profiles';
import type { HistoryEntry } from '../../src/sim/model/history';
import { reasonSubjects } from '../../src/sim/model/reasons';
import { isLong, printFigure } from '../long';
import { seed } from '../seed';
import { ClusterPlayer } from '../sim/clusterPlayer';
import { faultsOfReasons, type SetUp } from './reasons/judge';

interface Story extends SetUp {
  readonly assignment: string;
  /** The short commands of a scenario file. The cluster may refuse them. */
  readonly steps: readonly string[];
}

/** None has its default, so a reason cannot be right by chance. */
const settings = {
  'replica.lag.time.max.ms': 6000,
  'broker.session.timeout.ms': 12_000,
  'zookeeper.session.timeout.ms': 13_000,
  'leader.imbalance.check.interval.seconds': 70,
};

class HistoryPlayer extends ClusterPlayer {
  history(): readonly HistoryEntry[] {
    return this.read((view) => [...view.past.records()]);
  }
}

async function historyOf({
  profile,
  assignment,
  minIsr,
  allowsUnclean,
  steps,
}: Story): Promise<readonly HistoryEntry[]> {
  const player = new HistoryPlayer();
  const configs = Object.entries(settings).map(([name, value]) => `--broker-config ${name}=${value}`);
  const topic = `topic t ${assignment} min.insync.replicas=${minIsr} unclean.leader.election.enable=${allowsUnclean}`;
  try {
    for (const line of [`init --clock manual --profile ${profile} --brokers 4 ${configs.join(' ')}`, topic]) {
      expect(await player.run(line)).toEqual([]);
      player.facts();
    }
    for (const step of steps) {
      await player.run(step);
      player.facts();
    }
    return player.history();
  } finally {
    player.remove();
  }
}

const story = (profile: string, steps: string, more: Partial<Story> = {}): Story => ({
  ...{ profile, assignment: '1:3:2', minIsr: 1, allowsUnclean: false, ...more },
  settings: { ...settings, 'unclean.leader.election.interval.ms': 300_000 },
  steps: steps.split(/\s*[;\n]\s*/),
});

const write = 'produce t x --partition 0 --acks 1';
const behind = `fault slow-follower 3; ${write}; clock advance 20s`;

/** Together they give the common kinds of reasons, so that this does not depend on a seed. */
const fixedStories = {
  lag: story('4.3-kraft', `${behind}; broker kill 1; clock advance 20s; broker start 1; clock advance 80s`),
  loss: story(
    '3.9-zk',
    `broker stop 3 2; ${write}; broker stop 1; broker start 2 3; elect t-0 unclean; broker start 1`,
  ),
  elr: story(
    '4.3-kraft',
    `broker stop 2 3; ${write}; broker start 2; broker stop 2 1; broker start 2; broker kill 2; clock advance 20s
    broker start 2; broker start 1`,
    { minIsr: 2 },
  ),
  lastLeader: story('4.3-kraft', 'fault power-off 1; clock advance 20s; broker start 1', { assignment: '1' }),
  oldRelease: story('2.8-zk', `${behind}; ${write}; move t-0 4,2; replication stepwise; ${write}; clock advance 9s`),
  quorum: story('3.9-kraft', 'controller stop 101; controller start 101; controller kill 102; clock advance 9s'),
};

describe('the judge finds a planted wrong reason', () => {
  const changing = (kind: string, change: (reason) => object | undefined) => (entry: HistoryEntry) => {
    const reasons = entry.record.reasons?.flatMap((each) => (each.kind === kind ? (change(each) ?? []) : each));
    return { ...entry, record: { ...entry.record, reasons } };
  };

  test('in each kind of fact', async () => {
    const planted = [
      ['lag', changing('first-in-isr', () => undefined), 'no reason for the leader'],
      ['lag', changing('first-in-isr', (each) => ({ ...each, passedOver: [] })), 'wrong'],
      ['lag', changing('first-in-isr', (each) => ({ ...each, replicas: [2, 3, 1] })), 'wrong'],
      ['lag', changing('first-in-isr', (each) => ({ ...each, kind: 'first-in-elr' })), 'wrong'],
      ['lag', changing('lagged', (each) => ({ ...each, config: { ...each.config, value: '30000' } })), 'wrong'],
      ['lag', changing('session-expired', (each) => ({ ...each, kind: 'stopped' })), 'wrong'],
      ['lag', changing('leader-imbalance-check', () => undefined), 'no reason for the timer'],
      ['lag', changing('watermark-after-shrink', (each) => ({ ...each, brokers: [2] })), 'wrong'],
      ['loss', changing('first-online', (each) => ({ ...each, allowedBy: 'setting' })), 'wrong'],
      ['loss', changing('diverged', (each) => ({ ...each, writers: [{ leader: 2, epoch: 0 }] })), 'wrong'],
      ['loss', changing('controller-race', (each) => ({ ...each, candidates: [1, 2, 3, 4] })), 'wrong'],
    ] as const;
    const histories = { lag: await historyOf(fixedStories.lag), loss: await historyOf(fixedStories.loss) };
    for (const [index, [name, plant, fault]] of planted.entries()) {
      expect(faultsOfReasons(fixedStories[name], histories[name].map(plant)).join(), `fault ${index}`).toContain(fault);
    }
  });
});

const broker = fc.integer({ min: 1, max: 4 });
const replicas = fc.uniqueArray(broker, { minLength: 2, maxLength: 4 });
const withBroker = (...commands: string[]) =>
  fc.tuple(fc.constantFrom(...commands), broker).map((each) => each.join(' '));
const step = fc.oneof(
  { weight: 5, arbitrary: withBroker('broker stop', 'broker kill', 'fault power-off', 'fault pause') },
  { weight: 6, arbitrary: withBroker('broker start', 'broker start', 'broker start', 'fault resume') },
  { weight: 2, arbitrary: withBroker('fault slow-follower', 'fault slow-follower', 'fault cut 1') },
  { weight: 4, arbitrary: fc.constant(write) },
  { weight: 5, arbitrary: fc.constantFrom('1s', '10s', '20s', '80s', '6m').map((time) => `clock advance ${time}`) },
  {
    weight: 2,
    arbitrary: fc.constantFrom('elect t-0 unclean', 'elect t-0 preferred', 'fault clear', 'cancel-move t-0 1'),
  },
  { weight: 1, arbitrary: replicas.map((ids) => `move t-0 ${ids}`) },
  { weight: 1, arbitrary: fc.constantFrom('controller kill 101', 'controller stop 103', 'controller start 101 103') },
);
const randomStories = fc
  .record({
    profile: fc.constantFrom(...Object.keys(profiles)),
    assignment: replicas.map((ids) => ids.join(':')),
    minIsr: fc.integer({ min: 1, max: 3 }),
    allowsUnclean: fc.boolean(),
    steps: fc.array(step, { minLength: 15, maxLength: 30 }),
  })
  .map(({ profile, steps, ...more }) => story(profile, steps.join(';'), more));

test(`each change has a reason whose facts were true, with seed ${seed}`, { timeout: 1_800_000 }, async () => {
  const counts = new Map<string, number>();
  for (const each of [
    ...Object.values(fixedStories),
    ...fc.sample(randomStories, { numRuns: isLong ? 400 : 8, seed }),
  ]) {
    const history = await historyOf(each);
    expect.soft(faultsOfReasons(each, history), JSON.stringify(each)).toEqual([]);
    for (const { kind } of history.flatMap(({ record }) => record.reasons ?? []))
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  // test/sim/story/reasons.test.ts has examples of these.
  const rare = [
    ...['first-leader', 'unclean-election-check', 'first-imbalance-check', 'unregistered', 'restarted', 'dir-failed'],
    ...['topic-deleted', 'forced-into-isr', 'elr-disabled', 'watermark-in-isr', 'majority-returned', 'migration'],
  ];
  expect(Object.keys(reasonSubjects).filter((kind) => !counts.has(kind) && !rare.includes(kind))).toEqual([]);
  printFigure(`true reasons: ${[...counts].map(([kind, count]) => `${count} ${kind}`).join(', ')}`);
});
