import { describe, expect, test } from 'vitest';
import { clusterViolations } from '../../src/sim/cluster/invariants';
import { tablesThatDifferFromReplay } from '../../src/storage/store/rebuild';
import { isLong } from '../long';
// biome-ignore lint/correctness/noUnresolvedImports: Biome does not see the exports of CommonJS.
import { peakMegabytes } from '../process/peakMemory.cjs';
import { seed as runSeed } from '../seed';
import { expectWithinTimeLimit } from '../soon';
import { testedProfiles } from '../testedProfiles';
import { createSampleData, oddCommand, optionsOf, runHere, seededRandom } from './oddArguments';
import { withCluster } from './walk';

const clusters = isLong ? 25 : 4;
const firstSeed = isLong ? runSeed : 0;
const commandsPerCluster = 40;

/** Maximum processor time of a command, ms. Most take a few milliseconds. */
const maxCpuMs = 2_000;
/** The test needs about 170 MB. The limit applies to the whole process, so this file is one of the `isolatedTests`. */
const maxMegabytes = 500;
/** Text that appears only if kafka-lab prints an internal error or an undefined value. */
const internalErrorText =
  /bug in kafka-lab|SQLITE|constraint failed|Cannot read prop|is not a function|\[object |\bat .*\.ts:\d/;

describe.each(testedProfiles)('%s', (profile) => {
  test('for random arguments a tool ends in time with its own message, and the cluster stays consistent', async () => {
    for (let seed = firstSeed; seed < firstSeed + clusters; seed++) {
      await withCluster({ profile, brokers: 3, seed }, async (session) => {
        await createSampleData(session);
        const options = await optionsOf(session);
        const draw = seededRandom(seed);
        for (let i = 0; i < commandsPerCluster; i++) {
          // A real command from a recording, with one to three words replaced at random.
          const command = oddCommand(draw, options);
          const description = `${command.tool} ${JSON.stringify(command.argv)} (seed ${seed}, command ${i})`;
          const { out, cpuMs } = await runHere(session, command).catch((error: unknown) => {
            throw new Error(`${description}: ${error}`, { cause: error });
          });
          expect(out, description).not.toMatch(internalErrorText);
          expectWithinTimeLimit(cpuMs, maxCpuMs, description);
        }
        expect(session.read((view) => [...clusterViolations(view)])).toEqual([]);
        expect(session.read(tablesThatDifferFromReplay)).toEqual([]);
      });
    }
    expect(peakMegabytes()).toBeLessThan(maxMegabytes);
  }, 600_000);
});
