import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { korean, type Sentence } from '../../../src/base/text/korean/sentences';
import { translatorFor } from '../../../src/base/text/language';
import { helps } from '../../cli/helpTexts';
import { projectFolder } from '../../process/sandbox';
import { namesIn, pathsBelow } from '../../projectFiles';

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
    // The rewordings and the released texts are no part of `korean`: they replace its sentences on purpose.
    const tables = namesIn(folder)
      .filter((name) => !['checkLines.ts', 'released.ts'].includes(name))
      .map((name) => readFileSync(join(folder, name), 'utf8'));
    const keys = tables.flatMap((table) => table.match(/^ {2}(?:'(?:\\.|[^'])*'|"[^"]*"|\w+):/gm) ?? []);
    expect(keys).toHaveLength(Object.keys(korean).length);
  });

  test('are all used', () => {
    // The search must find these too. The last three fit template literals of the code, such as `{0} is ${state}`.
    const madeUp = ['Purple elephants dance on the moon', '{0} is purple', 'Elephants of {0}', '{0} elephants'];
    const unused = unusedSentences([...Object.keys(korean), ...madeUp]);
    expect(unused.slice(-madeUp.length)).toEqual(madeUp);
    const advice = 'No code uses these sentences. Reword or remove them in src/base/text/korean';
    expect(unused.slice(0, -madeUp.length), advice).toEqual([]);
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

function unusedSentences(sentences: readonly string[]): string[] {
  const folder = join(projectFolder, 'src');
  const code = pathsBelow(folder)
    .filter((path) => /\.tsx?$/.test(path) && !path.includes('korean'))
    .map((path) => readFileSync(join(folder, path), 'utf8'))
    .join('\n')
    .replaceAll(/^ *(?:\/\/|\/?\*).*/gm, '')
    // The help translates a description without this note.
    .replaceAll(/ \(default: [^()]*\)'/g, "'$&");
  // A key of a table counts as a string, because some code prints its keys.
  const stringOrKey = /(['"])(?=((?:\\.|.)*?)\1)|^ {2}(\w+):/gm;
  const strings = new Set(Array.from(code.matchAll(stringOrKey), (found) => found[2] ?? found[3]));
  // A template literal needs text of its own, and it can only insert numbers and strings that the code contains.
  const templates = Array.from(code.matchAll(/`([^`\n]*\$\{[^`\n]*)`/g), ([, text]) => text!.split(/\$\{[^}]*\}/))
    .filter((parts) => /\w\w|\w /.test(parts.join('')) || parts[0]!.startsWith('{0} '))
    .map((parts) => new RegExp(`^${parts.map((part) => part.replace(/[^\w ]/g, '\\$&')).join('(.+)')}$`));
  const canBeInserted = (value: string) => strings.has(value) || /^\d+$/.test(value);
  const isBuilt = (sentence: string) => templates.some((each) => each.exec(sentence)?.slice(1).every(canBeInserted));
  // The comments in examples and the texts of Commander, such as "Options:", are no complete strings in our code.
  const helpText = [...helps.values()].join('\n');
  const isInHelp = (sentence: string) =>
    helpText.includes(`# ${sentence}\n`) || (/:$|^\[|^display help/.test(sentence) && helpText.includes(sentence));
  return sentences.filter((sentence) => !strings.has(sentence) && !isInHelp(sentence) && !isBuilt(sentence));
}
