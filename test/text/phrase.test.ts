import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { korean } from '../../src/text/korean/sentences';
import { tellIn } from '../../src/text/language';
import { projectFolder } from '../process/sandbox';

const ko = tellIn('ko');
const placesOf = (sentence: string) => [...new Set(sentence.match(/\{\d\}/g))].sort();

describe('sentences in two languages', () => {
  test('have the same places', () => {
    for (const [english, translation] of Object.entries(korean)) {
      expect(translation, english).not.toBe('');
      expect(placesOf(translation), english).toEqual(placesOf(english));
    }
  });

  test('are all used', () => {
    const code = ['cli', 'labs', 'metrics', 'story', 'store', 'text']
      .map((room) => join(projectFolder, 'src', room))
      .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)))
      .filter((path) => path.endsWith('.ts') && !path.includes('korean'))
      .map((path) => readFileSync(path, 'utf8'))
      .join('\n')
      // Some sentences have inserted parts: `{0} is ${node.process}`.
      .replaceAll(/\$\{[^}]*\}/g, '\u0000');
    const templates = [...code.matchAll(/`([^`\n]*\u0000[^`\n]*)`/g)].map(
      ([, text]) =>
        new RegExp(
          `^${text!
            .split('\u0000')
            .map((part) => part.replace(/[^\w ]/g, '\\$&'))
            .join('.+')}$`,
        ),
    );
    const unsaid = Object.keys(korean).filter(
      (sentence) =>
        ![`'${sentence}'`, `"${sentence}"`, `\n  ${sentence}:`].some((quoted) => code.includes(quoted)) &&
        !templates.some((template) => template.test(sentence)),
    );
    expect(unsaid).toEqual([]);
  });

  test('a Korean particle fits the word before it, also after digits and Latin letters', () => {
    const leads = (name: string) => ko(['Broker {0} is not in its ISR', name]);
    expect(['1', '2', '3', '10', 'orders-5', '토픽', '주제'].map((name) => leads(name).slice(4))).toEqual([
      '1은 ISR에 없습니다',
      '2는 ISR에 없습니다',
      '3은 ISR에 없습니다',
      '10은 ISR에 없습니다',
      'orders-5는 ISR에 없습니다',
      '토픽은 ISR에 없습니다',
      '주제는 ISR에 없습니다',
    ]);
    expect(ko(['created with {0}, replication factor {1}', ['1 partition'], 1])).toContain('복제 계수 1로');
    expect(ko(['created with {0}, replication factor {1}', ['1 partition'], 3])).toContain('복제 계수 3으로');
  });

  test("braces in a user's text are not replaced", () => {
    expect(ko(['user {0}', '{0}{이/가}'])).toBe('사용자 {0}{이/가}');
  });
});
