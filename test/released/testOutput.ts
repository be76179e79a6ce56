import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder } from '../process/sandbox';
import { runnerOfRelease, runToday } from './runners';
import { runScript } from './script';

// README.md in this folder explains these variables.
const { KAFKA_LAB_RELEASE: releaseFolder, CORRECT: correctedCommand, BECAUSE: reason } = process.env;

const corrections = readFileSync(join(projectFolder, 'docs/reference/corrections.md'), 'utf8');
const run = releaseFolder ? runnerOfRelease(resolve(releaseFolder)) : runToday;

const releasedProfiles = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.1-kraft', '4.3-kraft', '4.4-kraft'];
const scriptRuns = [
  ...releasedProfiles.map((profile) => ({ script: 'everyday', profile, name: profile })),
  ...['drills', 'handIns', 'links'].map((script) => ({ script, profile: '4.3-kraft', name: script })),
];
const runs = scriptRuns.flatMap((each) => ['en', 'ko'].map((language) => ({ ...each, language })));

const correctionNote = /^# corrected: (.*)\n/gm;
const withoutNotes = (block: string) => block.replace(correctionNote, '');
const readBlocks = (path: string) => readFileSync(path, 'utf8').split(/(?<=\n)\n(?=\$ )/);
const writeBlocks = (path: string, blocks: readonly string[]) => writeFileSync(path, blocks.join('\n'));

/** Returns today's block with a note if the command was selected and its output changed. */
function withCorrection(stored: string, today: string): string {
  const isSelected = new RegExp(correctedCommand!).test(stored.slice('$ '.length, stored.indexOf('\n')));
  if (!isSelected || withoutNotes(stored) === today) return stored;
  const notes = new Set([...(stored.match(correctionNote) ?? []), `# corrected: ${reason}\n`]);
  return today + [...notes].join('');
}

/** The profiles share most of their code and sentences, so `npm test` runs only the oldest and the default one. */
const isCore = ({ name, language }: (typeof runs)[number]) =>
  language === 'en' && ['2.8-zk', '4.3-kraft', 'links'].includes(name);

/** Defines a test for each run of a script in this part. */
export function testReleasedOutput(part: 'core' | 'others'): void {
  test.each(runs.filter((each) => isCore(each) === (part === 'core')))(
    '$script prints what the release printed: $profile, $language',
    ({ script, profile, name, language }) => {
      const path = join(import.meta.dirname, 'output', `${name}.${language}.txt`);
      const today = runScript(run, script, profile, language);
      if (releaseFolder) writeBlocks(path, today);
      if (correctedCommand) {
        expect(Boolean(reason) && corrections.includes(reason!), 'BECAUSE must quote a line of corrections.md').toBe(
          true,
        );
        const corrected = readBlocks(path).map((block, index) => withCorrection(block, today[index]!));
        writeBlocks(path, corrected);
      }

      const stored = readBlocks(path);
      const released = stored.map(withoutNotes);
      const hasChanged = (_: string, index: number) => released[index] !== today[index];
      expect(today.filter(hasChanged).join('\n'), 'Released output changed. See test/released/README.md').toBe(
        released.filter(hasChanged).join('\n'),
      );
      const reasons = Array.from(stored.join('').matchAll(correctionNote), ([, words]) => words!);
      expect(
        reasons.filter((words) => !corrections.includes(words)),
        'Corrections without a line in corrections.md',
      ).toEqual([]);
    },
    // With a release, each command is a process.
    releaseFolder ? 0 : undefined,
  );
}
