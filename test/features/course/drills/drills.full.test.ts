import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { blindStrategyErrors } from '../../../../src/features/course/drills/lint/blindStrategies';
import { lintDrill, type Trial } from '../../../../src/features/course/drills/lint/lintDrill';
import { isLong } from '../../../long';
import { projectFolder } from '../../../process/sandbox';
import { namesIn } from '../../../projectFiles';
import { quietContext } from './quietContext';

const folder = join(projectFolder, 'fixtures', 'drills');
const originals = namesIn(folder).filter((name) => name.endsWith('.md') && !name.endsWith('.ko.md'));
const blindPasses = [];

/** One trial of level 1, and for every third drill one of its highest level. The number makes the drills take turns. */
function sampleOf(trials: readonly Trial[], number: number): readonly Trial[] {
  return (number % 3 === 0 ? [1, trials.at(-1)!.level] : [1]).map((level) => {
    const ofLevel = trials.filter((each) => each.level === level);
    return ofLevel[number % ofLevel.length]!;
  });
}

test.each(originals)(
  '%s and its translation work as written, and no shortcut passes',
  async (name) => {
    const select = (trials) => (isLong ? trials : sampleOf(trials, Number.parseInt(name, 10)));
    for (const each of [name, name.replace(/\.md$/, '.ko.md')]) {
      const path = join(folder, each);
      const verdict = await lintDrill(await quietContext(), path, readFileSync(path, 'utf8'), select);
      expect([...verdict.errors, ...verdict.warnings].map(({ message }) => english(message))).toEqual([]);
      if (each === name) blindPasses.push(verdict.blindPasses);
    }
  },
  600_000,
);

test('no blind strategy passes more than a quarter of the drills', () => {
  expect(blindStrategyErrors(blindPasses)).toEqual([]);
});
