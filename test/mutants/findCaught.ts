// Running all tests for each mutant would take days. So a test file runs with all remaining mutants switched on. If a
// test fails, it runs again with halves of them, down to single mutants. One mutant can hide another, so a mutant may
// wrongly survive, but it never wrongly counts as caught.
import type { Mutant } from './mutatedCopy';
import type { Outcome, TestProcess, Tests } from './testProcess';

/** After this time we suspect that a test hangs, and compare it with a run without mutants. */
const suspiciousMs = 20_000;
const longestTestMs = 180_000;

/** Runs a test file, and returns the mutants that one of its tests catches. */
export async function findCaught(vitest: TestProcess, file: string, mutants: readonly Mutant[]): Promise<Mutant[]> {
  const caught: Mutant[] = [];
  const except: number[] = [];
  let from = 0;
  let needsEarlierTests = false;
  while (caught.length < mutants.length) {
    const remaining = mutants.filter((mutant) => !caught.includes(mutant));
    const { result, test, reached } = await vitest.run({ file, from, except }, remaining, suspiciousMs);
    if (result === 'passed') break;
    const to = test?.index ?? from;
    const runUnchanged = () => vitest.run({ file, from, to, except }, [], longestTestMs);
    from = needsEarlierTests ? 0 : to;
    let unchanged = await runUnchanged();
    if (unchanged.result !== 'passed') {
      // The test needs earlier tests, or a mutant has left a wrong value in the process.
      vitest.stop();
      from = 0;
      unchanged = await runUnchanged();
      needsEarlierTests ||= unchanged.result === 'passed' && to > 0;
    }
    if (unchanged.result !== 'passed') {
      console.log(`Left out, because it fails without a mutant: ${file} ${test?.name ?? ''}`);
      if (!unchanged.test) break;
      from = needsEarlierTests ? 0 : to;
      except.push(to);
      continue;
    }
    const tests = { file, from, to, except };
    // Most mutants break a test as soon as they run, so the latest one is tried first.
    let found = await bisect(vitest, tests, reached.slice(-1), unchanged);
    if (found.length === 0) found = await bisect(vitest, tests, remaining, unchanged);
    caught.push(...found);
    // Otherwise the test runs again, because the caught mutants may have hidden others.
    if (found.length === 0) except.push(to);
  }
  return caught;
}

/** The mutants with which the tests fail or hang, if no other mutant is switched on. */
async function bisect(
  vitest: TestProcess,
  tests: Tests,
  suspects: readonly Mutant[],
  unchanged: Outcome,
): Promise<readonly Mutant[]> {
  if (suspects.length === 0) return [];
  const { result, reached } = await vitest.run(tests, suspects, 3 * unchanged.tookMs + 3000);
  if (result === 'passed') return [];
  // If a hang has ended the process, this run also loads the sources into the new one.
  if (suspects.length === 1 || result === 'hung') {
    if ((await vitest.run(tests, [], longestTestMs)).result !== 'passed') {
      vitest.stop();
      if ((await vitest.run(tests, [], longestTestMs)).result !== 'passed') return [];
    }
    if (suspects.length === 1) return reached;
  }
  const half = Math.ceil(reached.length / 2);
  return [
    ...(await bisect(vitest, tests, reached.slice(0, half), unchanged)),
    ...(await bisect(vitest, tests, reached.slice(half), unchanged)),
  ];
}
