import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pathsBelow } from '../projectFiles';
import { distantTests, projectFolder, testsFor, testsWithoutFolder } from './testsFor';

test.each([
  ['src/sim/rules/isr.ts', 'test/sim/rules/isr.test.ts'],
  ['src/features/views/events.ts', 'test/features/views/events.test.ts'],
  ['src/features/operations/undo.ts', 'test/property/undo.full.test.ts'],
  ['src/sim/model/logConfig.ts', 'test/conformance/replay.test.ts'],
  ['src/kafka/tools/get-offsets/options.ts', 'test/conformance/replay.test.ts'],
  ['src/features/common/command/replays/olderEffects.ts', 'test/kafka/parsing/optionalArguments.test.ts'],
  ['test/conformance/transcript.ts', 'test/kafka/parsing/recordedArguments.test.ts'],
  ['test/kafka/parsing/facts/wrongArguments.jsonl', 'test/kafka/parsing/wrongArguments.test.ts'],
  ['test/process/kill.full.test.ts', 'test/process/kill.full.test.ts'],
  ['docs/guide/faults.md', 'test/docs/examples.full.test.ts'],
])('a change of %s runs %s, and not everything', (path, expected) => {
  expect(testsFor(path, false)).toContain(expected);
  expect(testsFor(path, false)).not.toContain('test/scripts/markAddons.test.ts');
});

test.each(['src/entry/main.ts', 'src/features/new/run.ts', 'package.json'])('%s gets all of npm test', (path) => {
  expect(testsFor(path, false)).toContain('test/scripts/markAddons.test.ts');
  expect(testsFor(path, false).join()).not.toMatch(/\.(?:full|long)\./);
});

test('a source has a test folder or a row in testsWithoutFolder, unless every command runs it', () => {
  const sources = pathsBelow(join(projectFolder, 'src'))
    .filter((path) => /^(?:entry\/|features\/\w+\/(?:\w+\/)?)\w+\.ts$/.test(path))
    .map((path) => `src/${path}`);
  const withAllTests = sources.filter((path) => testsFor(path, false).includes('test/scripts/markAddons.test.ts'));
  expect(withAllTests.sort()).toEqual(['src/entry/commands.ts', 'src/entry/main.ts']);
});

test('--full adds the slow tests', () => {
  const slow = 'test/conformance/generated.full.test.ts';
  expect(testsFor('src/kafka/tools/topics/run.ts', false)).not.toContain(slow);
  expect(testsFor('src/kafka/tools/topics/run.ts', true)).toContain(slow);
});

test('the tables name only tests that exist', () => {
  const paths = pathsBelow(join(projectFolder, 'test')).map((path) => `test/${path}`);
  const starts = [distantTests, testsWithoutFolder].flatMap(Object.values).flat();
  expect(starts.filter((start) => !paths.some((path) => path.startsWith(start)))).toEqual([]);
});
