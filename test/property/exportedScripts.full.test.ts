import { existsSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { digestsOf } from '../../src/features/course/share/rebuild';
import type { StoredCluster } from '../../src/sim/model/storedCluster';
import { isLong, printFigure } from '../long';
import { Sandbox } from '../process/sandbox';
import { mayFail } from '../uncheckedFailures';
import { planText, type Walk, walks } from './commands';
import { Console } from './console';

const [numRuns, length] = isLong ? [200, 30] : [16, 16];
/** Of the walks. A refusal is a right answer, but not a useful one. */
const maxRefusedShare = 0.1;

const stateOf = (view: StoredCluster) => ({
  partitions: view
    .topics()
    .flatMap((topic) => view.partitions(topic).map(({ leader, isr }) => [topic.name, leader, isr])),
  lost: [...view.ledger.lostCounts().values()],
  digest: digestsOf(view).check,
});

/** Runs the exported script in a real bash, and compares the two clusters. */
async function outcomeOf({ init, steps }: Walk): Promise<'same' | 'no cluster' | { refusal: string }> {
  // The real time of `typed` runs whenever a command reads it, and would use up the limit of an export.
  const [typed, exporting] = [new Console(planText, Infinity, 100), new Console()];
  const [scripted, sandbox] = [new Console(), new Sandbox()];
  try {
    if ((await typed.run(init)).exitCode !== 0) return 'no cluster';
    for (const { line, input, waitMs } of steps) {
      typed.wallMs += waitMs;
      mayFail(await typed.run(line, input));
    }
    // The live clock of this cluster must stand still from here on.
    await typed.ok('kafka-lab clock manual');
    exporting.restore(typed.save());
    const { exitCode, err } = await exporting.run('kafka-lab export --script walk.sh');
    const script = join(exporting.home, 'walk.sh');
    expect(existsSync(script), err).toBe(exitCode === 0);
    if (exitCode !== 0) return { refusal: err };
    const answer = sandbox.shell(`kafka-lab shell '${script}'`, { KAFKA_LAB_HOME: scripted.home });
    expect(answer.exitCode, answer.stdout + answer.stderr).toBe(0);
    const [expected, actual] = [typed, scripted].map((each) => each.withSession((session) => session.read(stateOf)));
    expect(actual).toEqual(expected);
    return 'same';
  } finally {
    for (const each of [typed, exporting, scripted, sandbox]) each.remove();
  }
}

test('the exported script of random commands gives the same cluster in bash', async () => {
  const refusals: string[] = [];
  let same = 0;
  for (const walk of fc.sample(walks(length), { numRuns, seed: 7 })) {
    const outcome = await outcomeOf(walk);
    if (outcome === 'same') same++;
    else if (outcome !== 'no cluster')
      refusals.push([walk.init, ...walk.steps.map(({ line }) => line), outcome.refusal].join('\n'));
  }
  printFigure(`${same} exported scripts give the same cluster, and ${refusals.length} exports are refused`);
  expect(refusals.length, refusals.join('\n')).toBeLessThanOrEqual(numRuns * maxRefusedShare);
  expect(same).toBeGreaterThan(numRuns / 3);
}, 1_800_000);
