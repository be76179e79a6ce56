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

/** A sentence may name a command, as in "kafka-lab serve stops". It suggests one after a colon, or in brackets. */
const suggestion = new RegExp(
  `(?:: |\\(|\`|, or |, then )${program} (?!runs |simulates |has )[a-z{-]|: \\S+-start FILE`,
);

test('no sentence has a command that it suggests as text', () => {
  const madeUp = ['See: kafka-lab explain {0}', 'It has ended (kafka-lab log 1)', 'List them: kafka-topics --list'];
  expect(madeUp.filter((sentence) => suggestion.test(sentence))).toEqual(madeUp);
  expect(Object.keys(korean).filter((sentence) => suggestion.test(sentence))).toEqual([]);
});
