import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { namedBlocks, page } from '../docs/realClusterPage';
import { isLong, printFigure } from '../long';
import { projectFolder } from '../process/sandbox';
import { seed } from '../seed';
import { judge, situations, stalledFollower, unreachedBroker } from './guideAnswers';

/** These trust Kafka's lists, which miss a broker that has just crashed, and are stale without a quorum. */
const trustingFunctions = `
empty() { list=$(kafka-topics --bootstrap-server $SERVERS --describe --$1-partitions) && [ -z "$list" ]; }
can_stop() { empty under-replicated && empty at-min-isr && empty under-min-isr; }
healthy() { empty unavailable && empty under-min-isr; }`;

const runs = isLong ? 500 : 24;
const timeout = 1_800_000;

async function findsWrongYes(functions, question, isOfKind, sampleSize = 3000) {
  for (const situation of fc.sample(situations, { numRuns: sampleSize, seed }).filter(isOfKind))
    if ((await judge(functions, situation))[question] === 'wrong yes') return true;
  return false;
}

test.each([
  ['canStop', 'a broker has just crashed', ({ steps }) => /broker kill \d+$/.test(steps.at(-1))],
  [
    'healthy',
    'the majority is lost',
    ({ options, steps }) => options.combined && /kill.*kill.*sleep/.test(steps.at(-1)),
  ],
])('the search finds the wrong yes of a trusting %s if %s', { timeout }, async (question, _, isOfKind) => {
  expect(await findsWrongYes(trustingFunctions, question, isOfKind), `seed ${seed}`).toBe(true);
});

test('the search finds a wrong yes if the stopped node still counts as a voter', { timeout }, async () => {
  const functions = namedBlocks().functions.replace('fresh && $1 != id', 'fresh');
  expect(await findsWrongYes(functions, 'canStop', ({ options }) => options.combined), `seed ${seed}`).toBe(true);
});

test('the search finds a wrong yes if nothing confirms the ISRs of a ZooKeeper broker', { timeout }, async () => {
  const functions = namedBlocks().functions.replace('then compare_with_zookeeper', 'then true');
  const hasOldMetadata = ({ steps, topics, askedBrokers: [, asked] }) =>
    steps.at(-1)?.includes(`cut 1 ${asked};`) &&
    topics[0].partitions.some((ids) => ids[0] === 1 && ids.includes(asked));
  expect(await findsWrongYes(functions, 'canStop', hasOldMetadata, 30_000), `seed ${seed}`).toBe(true);
});

test('the guide names the exceptions', () => {
  const text = readFileSync(join(projectFolder, page), 'utf8').replaceAll('\n', ' ');
  for (const excuse of [stalledFollower, unreachedBroker]) expect(text).toContain(excuse);
});

test("the guide's functions say no wrong yes", { timeout }, async () => {
  const { functions } = namedBlocks();
  const counts = { healthy: {}, canStop: {} };
  const wrong = [];
  for (const situation of fc.sample(situations, { numRuns: runs, seed })) {
    for (const [question, verdict] of Object.entries(await judge(functions, situation))) {
      counts[question][verdict] = (counts[question][verdict] ?? 0) + 1;
      if (['wrong yes', 'no without a reason'].includes(verdict))
        wrong.push(`${verdict} of ${question}: ${JSON.stringify(situation)}`);
    }
  }
  printFigure(`the guide's answers in ${runs} clusters: ${JSON.stringify(counts)}`);
  expect(wrong, `seed ${seed}`).toEqual([]);
  // Functions that always say no would pass too.
  for (const ofQuestion of Object.values(counts)) expect(ofQuestion['true yes']).toBeGreaterThan(runs / 5);
});
