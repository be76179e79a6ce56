import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { korean, type Sentence } from '../../../src/base/text/korean/sentences';
import { translatorFor } from '../../../src/base/text/language';
import { helps } from '../../cli/helpTexts';
import { projectFolder } from '../../process/sandbox';

const ko = translatorFor('ko');
const placeholdersOf = (sentence: string) => [...new Set(sentence.match(/\{\d\}/g))].sort();

describe('sentences in two languages', () => {
  test('have the same placeholders', () => {
    for (const [english, translation] of Object.entries(korean)) {
      expect(translation, english).not.toBe('');
      expect(placeholdersOf(translation), english).toEqual(placeholdersOf(english));
    }
  });

  test('are each in one table, so that no translation replaces another', () => {
    const folder = join(projectFolder, 'src/base/text/korean');
    const tables = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
    const keys = tables.flatMap((table) => table.match(/^ {2}(?:'(?:\\.|[^'])*'|"[^"]*"|\w+):/gm) ?? []);
    expect(keys).toHaveLength(Object.keys(korean).length);
  });

  test('are all used', () => {
    const code = ['base/text', 'cli', 'features', 'host', 'kafka', 'sim', 'site', 'storage']
      .map((room) => join(projectFolder, 'src', room))
      .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)))
      .filter((path) => /\.tsx?$/.test(path) && !path.includes('korean'))
      .map((path) => readFileSync(path, 'utf8'))
      .join('\n')
      // The code builds some sentences with a template literal, such as `{0} is ${node.process}`. Mark each inserted
      // expression, so that it matches any text below.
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
    // Two kinds of sentences are no complete string in our code, so look for them in the help: the comments in
    // examples, and the texts of the library Commander, such as "Options:".
    const helpText = [...helps.values()].join('\n');
    const isInHelp = (sentence: string) =>
      helpText.includes(`# ${sentence}\n`) || (/:$|^\[|^display help/.test(sentence) && helpText.includes(sentence));
    const unused = Object.keys(korean).filter(
      (sentence) =>
        ![`'${sentence}'`, `"${sentence}"`, `\n  ${sentence}:`].some((quoted) => code.includes(quoted)) &&
        !isInHelp(sentence) &&
        !templates.some((template) => template.test(sentence)),
    );
    expect(unused).toEqual([]);
  });

  test('a Korean particle fits the word before it, also after digits and Latin letters', () => {
    const notInIsr = (name: string) => ko(['Broker {0} is not in the ISR', name]);
    expect(
      ['1', '2', '3', '10', 'orders-5', '토픽', '주제'].map((name) => notInIsr(name).slice('브로커 '.length)),
    ).toEqual([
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

  test('every Korean particle follows a placeholder, so that one of its forms is chosen', () => {
    const texts = Object.keys(korean).map((sentence) => ko([sentence as Sentence]));
    expect(texts.filter((text) => /\{\p{Script=Hangul}/u.test(text))).toEqual([]);
  });

  test("braces in a user's text are not replaced", () => {
    expect(ko(['user {0}', '{0}{이/가}'])).toBe('사용자 {0}{이/가}');
  });
});
