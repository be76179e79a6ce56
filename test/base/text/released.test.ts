import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { releasedDrillPassages, releasedSentences } from '../../../src/base/text/korean/released';
import type { Sentence } from '../../../src/base/text/korean/sentences';
import { checkTranslatorFor, translatorFor } from '../../../src/base/text/language';
import { projectFolder } from '../../process/sandbox';
import { namesIn } from '../../projectFiles';

test("a pipe's Korean differs from a terminal's in each reworded sentence", () => {
  const [today, released] = [translatorFor('ko'), translatorFor('ko', { isReleased: true })];
  const sentences = Object.keys(releasedSentences) as Sentence[];
  expect(sentences.filter((sentence) => today([sentence]) === released([sentence]))).toEqual([]);
  expect(checkTranslatorFor('ko', { isReleased: true })(['You have finished the core path.'])).toContain('핵심 코스');
});

test('each reworded passage is in one place of the drills', () => {
  const folder = join(projectFolder, 'fixtures/drills');
  const drills = namesIn(folder)
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('\n');
  expect(releasedDrillPassages.filter(([today]) => drills.split(today).length !== 2)).toEqual([]);
});
