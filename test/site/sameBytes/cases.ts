import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { needsScriptClock, replayWith } from '../../conformance/replay';
import { answerOf } from '../../conformance/replayShell';
import { isByHand } from '../../conformance/sample';
import { readTranscript, recordings } from '../../conformance/transcript';
import { isLong } from '../../long';
import { projectFolder } from '../../process/sandbox';
import type { Tab } from './browserShell';
import { engineTraps } from './engineTraps';
import { playDrill, takeExam, takeLab } from './learner';
import { outputOf, Twins } from './twins';

/** One recording of each profile. */
const sampleRecordings = [
  '2.8-zk/unclean',
  '3.9-kraft/transactions',
  '3.9-zk/zookeeper-order',
  '4.1-kraft/elr',
  '4.3-kraft/unusual-names',
];

const languages = ['en', 'ko'];

function originalsIn(folder: 'labs' | 'drills'): readonly string[] {
  return readdirSync(join(projectFolder, 'fixtures', folder)).filter((name) => /^\d+-[^.]+\.md$/.test(name));
}

/** Each file in one language. With the next `turn`, each file has the other language. */
function inTurns(files: readonly string[], turn: number): readonly (readonly [file: string, language: string])[] {
  return files.map((file, index) => [file, languages[(index + turn) % languages.length]!]);
}

/** Each scenario in one of its profiles, because a browser differs from Node in the same way in all of them. */
function oneOfEachScenario(names: readonly string[], turn: number): readonly string[] {
  const scenarios = [...new Set(names.map((name) => basename(name)))];
  return scenarios.map((scenario, index) => {
    const recorded = names.filter((name) => basename(name) === scenario);
    return recorded[(index + turn) % recorded.length]!;
  });
}

/**
 * Defines the tests for one browser: a sample, or with KAFKA_LAB_LONG=1 every scenario, lab and drill.
 * @param turn gives each browser other profiles and languages
 */
export function testSameBytes(tab: () => Tab, turn: number): void {
  const options = { timeout: 600_000 };
  const open = () => Twins.open(tab());

  describe('a recording answers as real Kafka did, and exactly as on the command line', options, () => {
    const all = new Map(
      recordings()
        .filter((each) => !isByHand(each))
        .map((each) => [`${each.profile}/${each.name}`, each]),
    );
    test.each(isLong ? oneOfEachScenario([...all.keys()], turn) : sampleRecordings)('%s', async (name) => {
      const recording = all.get(name)!;
      const twins = await Twins.open(tab(), { usesScriptClock: needsScriptClock(readTranscript(recording.path)) });
      const { commands, differences } = await replayWith(recording, async (command, stdin) => {
        // Only the page's own `cat` can read the simulated disks (docs/guide/faults.md).
        const shells = command.startsWith('cat /var/kafka/') ? twins.browser : twins;
        return answerOf(await shells.print(command, stdin));
      });
      expect(commands).toBeGreaterThan(0);
      expect(differences).toEqual([]);
    });
  });

  describe('a lab', options, () => {
    const labs = isLong ? inTurns(originalsIn('labs'), turn) : [['04-a-broker-stops.md', 'ko'] as const];
    test.each(labs)('%s shows the real output in %s', async (file, language) => {
      const path = `/package/fixtures/labs/${file}`;
      const command = language === 'en' ? `run ${path}` : `lint ${path.replace(/md$/, `${language}.md`)}`;
      outputOf(await (await open()).browser.print(`kafka-lab lab ${command}`));
    });
    test.each(labs)('%s can be taken and handed in, in %s', (file, language) => takeLab(tab(), file, language));
  });

  describe('a drill', options, () => {
    const drills = isLong ? inTurns(originalsIn('drills'), turn) : [['11-forgotten-throttle.md', 'en'] as const];
    test.each(drills)('%s gives 100 points for its solution, in %s', async (file, language) =>
      playDrill(await open(), file, language),
    );
  });

  test.runIf(isLong)('an exam gets the same score on the command line', options, async () => takeExam(await open()));

  describe('the JavaScript engine does not show in', options, () => {
    test.each(Object.entries(engineTraps))('%s', async (_, commands) => {
      const twins = await open();
      for (const command of commands) await twins.succeed(command);
    });
  });
}
