import { expect, test } from 'vitest';
import { rewordedCheckSentences } from '../../../src/base/text/korean/checkLines';
import { korean } from '../../../src/base/text/korean/sentences';
import { checkTranslatorFor, translatorFor } from '../../../src/base/text/language';
import type { Message } from '../../../src/base/text/phrase';

test('a lab rewords a check, and a pipe keeps the released text', () => {
  const line: Message = ['{0} is {1}', ['as the cluster sees it, broker {0}', 2], ['alive']];
  expect(checkTranslatorFor('ko')(line)).toBe('브로커 2의 상태(클러스터 기준): 정상');
  expect(translatorFor('ko')(line)).toBe('클러스터가 보는 브로커 2: 살아 있음');
  expect(checkTranslatorFor('en')(line)).toBe('as the cluster sees it, broker 2 is alive');
});

test('a reworded sentence has the values of the first translation', () => {
  const valuesOf = (text = '') => text.match(/\{\d\}/g)?.sort();
  for (const [sentence, text] of Object.entries(rewordedCheckSentences))
    expect(valuesOf(text), sentence).toEqual(valuesOf(korean[sentence]));
});
