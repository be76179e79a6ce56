import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { koreanVariants } from './koreanWords';
import { pathsBelow } from './projectFiles';

const projectFolder = resolve(import.meta.dirname, '..');

/** Phrases that hide who does what, each with advice. Add a phrase only if it really confused readers. */
const vaguePhrases = [
  [/\bwho(?:ever)? asks\b/i, 'name the client, the command or the node'],
  [/\b(?:somebody|whoever)\b/i, 'name the user, the client, the broker or the controller'],
  [/\b(?:is|are) told\b/i, 'gets, prints or reports'],
  [/\bwhat of (?:it|them) (?:is|are)\b/i, 'name the part'],
  [/\bso (?:many|much) as\b/i, 'at most, or the number'],
] as const;

/** The paths below a folder of the project that match `ending`, relative to the project's folder. */
function filesIn(folder: string, ending: RegExp): readonly string[] {
  return pathsBelow(join(projectFolder, folder))
    .filter((name) => ending.test(name))
    .map((name) => join(folder, name));
}

const docsAndLabs = ['README.md', ...filesIn('docs', /\.md$/), ...filesIn('fixtures/labs', /\d-[\w-]+\.md$/)];

/**
 * Returns a message for each line that matches a pattern. Skips the `also:` lists in fixtures/explain, because they
 * hold the variants of a term that `kafka-lab explain` accepts.
 */
function findings(paths: readonly string[], patterns: readonly (readonly [RegExp, string])[]): readonly string[] {
  return paths.flatMap((path) =>
    readFileSync(join(projectFolder, path), 'utf8')
      .split('\n')
      .flatMap((line, index) =>
        patterns
          .filter(([pattern]) => pattern.test(line) && !/^ +also: \[/.test(line))
          .map(([pattern, better]) => `${path}:${index + 1}: ${pattern.exec(line)![0]} - write: ${better}`),
      ),
  );
}

test.each([
  ['docs and labs', docsAndLabs],
  ['source', filesIn('src', /\.tsx?$/)],
])('%s name the subject of a sentence', (_, paths) => {
  expect(findings(paths, vaguePhrases)).toEqual([]);
});

test('a camelCase name in backticks exists in the code, so that a rename leaves no old name behind', () => {
  const comment = /\/\*[\s\S]*?\*\/|(?:^|\s)\/\/.*$/gm;
  const read = (path: string) => readFileSync(join(projectFolder, path), 'utf8');
  const sources = ['src', 'test', 'scripts', 'bin'].flatMap((folder) => filesIn(folder, /\.(?:tsx?|[cm]js)$/));
  sources.push('vitest.config.mts');
  const namesInCode = new Set(sources.flatMap((path) => `${path} ${read(path).replace(comment, '')}`.match(/\w+/g)!));
  const prose = [
    ...sources.map((path) => [path, read(path).match(comment)?.join('\n') ?? ''] as const),
    ...filesIn('docs', /\.md$/).map((path) => [path, read(path)] as const),
  ];
  const unknown = prose.flatMap(([path, text]) =>
    Array.from(text.matchAll(/`(?:[a-z]\w*\.)*([a-z]+[A-Z]\w*)`/g), ([, name]) => name!)
      .filter((name) => !namesInCode.has(name))
      .map((name) => `${path}: ${name} - write today's name, or a name of Java without backticks`),
  );
  expect(unknown).toEqual([]);
});

test('Korean texts use one term for one thing', () => {
  // These files have what users may type.
  const withVariants = /(?:synonyms\.yaml|(?:queries|promptWords|answerWords)\.ts)$/;
  const paths = [
    'README.ko.md',
    ...filesIn('docs', /\.md$/),
    ...filesIn('fixtures', /\.(?:ko\.md|yaml)$/),
    ...filesIn('src/base/text/korean', /\.ts$/),
  ];
  const found = findings(paths, koreanVariants);
  const isAllowed = (finding: string) => withVariants.test(finding.split(':')[0]!);
  expect(found.filter(isAllowed)).toContainEqual(expect.stringContaining('카프카 - write: Kafka'));
  expect(found.filter((finding) => !isAllowed(finding))).toEqual([]);
});
