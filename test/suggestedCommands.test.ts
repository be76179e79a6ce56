import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesAt } from '../scripts/build/fingerprint.mjs';
import { korean } from '../src/base/text/korean/sentences';
import { projectFolder } from './process/sandbox';

// A command that kafka-lab suggests is made of words, so that a name in it stays text.

const program = /(?:kafka-lab|(?:kafka|zookeeper)-[a-z-]+(?<!kafka-lab)(?= [-$])|docker)/.source;

/** A template that begins with a command, has a value, and lacks the tag `suggested` or `shellLine`. */
const untagged = new RegExp(`(?<![\\w\`])\`${program} (?:[a-z-][^\`]*)?\\$\\{[^\`]*`, 'g');

/** These write help, or scripts for our own shell, from their own words. */
const writesOwnWords =
  /^src\/(?:kafka|host|cli\/(?!suggestions|guesses))|tolerance\/script\/|drills\/(?:incident|lint)\/|lesson\/story\.ts/;

/** A message begins with the program's name, or the template continues a line that the user has typed. */
const isNoSuggestion = /^`(?:kafka-lab (?:wrote|init:|log \$\{node\}:|\$\{(?:line|verb)\})|docker \$\{line\.)/;

test('no command is put together as a string', () => {
  const madeUp = 'see(`kafka-lab explain #{group}`, suggested`kafka-lab status #{topic}`)'.replaceAll('#', '$');
  expect(madeUp.match(untagged)).toHaveLength(1);
  const found = filesAt(projectFolder, 'src')
    .filter((path) => /\.tsx?$/.test(path) && !writesOwnWords.test(path.replaceAll('\\', '/')))
    .flatMap((path) => {
      const code = readFileSync(join(projectFolder, path), 'utf8').replaceAll(/\/\*[\s\S]*?\*\/|^\s*\/\/.*/gm, '');
      const templates = code.match(untagged) ?? [];
      return templates.filter((each) => !isNoSuggestion.test(each)).map((each) => `${path}: ${each}`);
    });
  expect(found).toEqual([]);
});

test('no sentence puts a value into a command that takes a group or a path', () => {
  const takesAnyText =
    /(?:kafka-lab (?:explain|lab (?:lint|run|new|report)|import|export|shell)|--(?:group|compose|like|\S+-file)) \{\d/;
  expect(takesAnyText.test('See: kafka-lab explain {0}')).toBe(true);
  expect(Object.keys(korean).filter((sentence) => takesAnyText.test(sentence))).toEqual([]);
});
