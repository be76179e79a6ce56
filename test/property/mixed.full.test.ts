import { expect, onTestFinished, test } from 'vitest';
import { isLong, printFigure } from '../long';
import { seed } from '../seed';
import { Console } from './console';
import { knownClusters, mixedCluster } from './mixed/clusters';
import { falseClaims } from './mixed/judge';

/** KAFKA_LAB_SEED=n KAFKA_LAB_WALKS=1 repeats cluster n. */
const count = Number(process.env.KAFKA_LAB_WALKS ?? (isLong ? 200 : 0));
const numbers = count > 0 ? Array.from({ length: count }, (_, index) => seed + index) : [1, 2];

/** In this cluster, a safe fix brings back a record that counts as lost. */
const withReturningRecord = 876052804;

async function explained(lines) {
  const lab = new Console((path) => path.slice('plan:'.length));
  onTestFinished(() => lab.remove());
  // A random cluster refuses some writes and stops.
  for (const line of lines) await lab.outputOf(line.startsWith('kafka-') ? line : `kafka-lab ${line}`);
  return { lab, answer: JSON.parse(await lab.ok('kafka-lab explain --format json')).data };
}

test('what plain explain says holds for the whole of a cluster with several causes', {
  timeout: 400_000 + count * 30_000,
}, async () => {
  const tested = new Set<string>();
  const findings: string[] = [];
  const drawn = [withReturningRecord, ...numbers].map((each) => [each, mixedCluster(each)] as const);
  const clusters = [...Object.entries(knownClusters), ...drawn];
  for (const [name, lines] of clusters) {
    const { lab, answer } = await explained(lines);
    const found = await falseClaims(lab, answer, tested);
    if (found.length > 0) findings.push(`# cluster ${name}`, ...lines, ...found.map((text) => `# ${text}`));
  }
  printFigure(`${count} mixed clusters from number ${seed} were judged`);
  expect(findings.join('\n')).toBe('');
  expect(tested.size).toBe(8);
});

const planOf = (replicas) => JSON.stringify({ version: 1, partitions: [{ topic: 'pay', partition: 0, replicas }] });
const move = 'kafka-reassign-partitions --bootstrap-server localhost:9092 --execute --reassignment-json-file plan.json';

// Each change makes the answer wrong in a known way, which the judge must find.
test.each([
  [
    'an outage that ends hides one that lasts',
    ({ diagnoses }) => [{ ...diagnoses.find(({ endsAtMs }) => endsAtMs), outcome: undefined }],
    ['each troubled partition is in one group', 'the named troubles remain'],
  ],
  [
    'one throttle holds three topics',
    ({ diagnoses: [first] }) => [
      { ...first, repairs: [{ ...first.repairs[0], commands: first.repairs[0].commands.slice(0, 1) }] },
    ],
    ['a recovered partition needs no long wait'],
  ],
  [
    'new replicas need other racks',
    ({ diagnoses: [first] }) => {
      const plan = JSON.parse(first.repairs[0].plan);
      for (const each of plan.partitions) each.replicas = [...new Set([each.replicas[0], 1, 2, 3])].slice(0, 3);
      return [{ ...first, repairs: [{ ...first.repairs[0], plan: JSON.stringify(plan) }] }];
    },
    ['a safe fix weakens no protection'],
  ],
  [
    'waiting is enough',
    ({ diagnoses: [first] }) => [
      { ...first, repairs: [{ isSafe: true, commands: [move.split(' ')], plan: planOf([1, 2, 3, 4]) }] },
    ],
    ['saving time adds no replica'],
  ],
])('the judge finds a false claim: %s', async (name, falsify, claims) => {
  const { lab, answer } = await explained(knownClusters[name]!);
  const found = await falseClaims(lab, { diagnoses: falsify(answer) });
  expect(found.map((text) => text.split(':')[0])).toEqual(expect.arrayContaining(claims));
});

test.each([
  'one throttle holds three topics',
  'one throttle holds more topics than there are brokers',
  'each topic has a minimum of its own',
  'each of two stopped brokers is the last one of a partition',
  'new replicas need other racks',
])('the first fix is safe, and mends every partition of its cause: %s', async (name) => {
  const { diagnoses } = (await explained(knownClusters[name]!)).answer;
  const [{ troubles, repairs }] = diagnoses;
  expect(diagnoses).toHaveLength(1);
  expect(repairs[0]).toMatchObject({ isSafe: true, outcome: { recovered: troubles.length, later: [], remaining: [] } });
});
